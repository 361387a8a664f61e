//! The labs of chapter 5 with the broken variants.
lab::exports!(answer, lab::labs::REPLICATION);
