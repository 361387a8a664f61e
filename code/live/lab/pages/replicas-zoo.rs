//! The labs of chapter 7 with the broken variants.
lab::exports!(answer, lab::labs::REPLICAS);
