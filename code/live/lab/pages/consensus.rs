//! The labs of chapter 6, for its pages.
lab::exports!(answer, lab::labs::CONSENSUS.without_zoo());
