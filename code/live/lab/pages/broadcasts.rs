//! The labs of chapter 4, for its pages.
lab::exports!(answer, lab::labs::BROADCASTS.without_zoo());
