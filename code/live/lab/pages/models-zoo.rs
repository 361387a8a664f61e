//! The labs of chapter 2 with the broken variants.
lab::exports!(answer, lab::labs::MODELS);
