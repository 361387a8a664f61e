//! The labs of chapter 2, for its pages.
lab::exports!(answer, lab::labs::MODELS.without_zoo());
