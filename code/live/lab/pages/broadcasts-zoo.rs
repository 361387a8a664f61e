//! The labs of chapter 4 with the broken variants.
lab::exports!(answer, lab::labs::BROADCASTS);
