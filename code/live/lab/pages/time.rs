//! The explorers of chapter 3, for its pages.
lab::exports!(answer_simple, lab::labs::TIME);
