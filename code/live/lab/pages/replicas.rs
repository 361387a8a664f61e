//! The labs of chapter 7, for its pages.
lab::exports!(answer, lab::labs::REPLICAS.without_zoo());
