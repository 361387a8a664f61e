//! The labs of section 8.1, for its pages.
lab::exports!(answer, lab::labs::CASES.without_zoo());
