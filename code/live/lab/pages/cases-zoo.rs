//! The labs of section 8.1 with the broken variants.
lab::exports!(answer, lab::labs::CASES);
