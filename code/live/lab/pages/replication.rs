//! The labs of chapter 5, for its pages.
lab::exports!(answer, lab::labs::REPLICATION.without_zoo());
