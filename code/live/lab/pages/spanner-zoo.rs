//! The lab of section 8.2 with the broken variants.
lab::exports!(answer, lab::labs::SPANNER);
