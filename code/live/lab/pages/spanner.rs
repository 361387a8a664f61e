//! The lab of section 8.2, for its page.
lab::exports!(answer, lab::labs::SPANNER.without_zoo());
