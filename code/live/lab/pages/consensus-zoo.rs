//! The labs of chapter 6 with the broken variants.
lab::exports!(answer, lab::labs::CONSENSUS);
