//! The puzzle of chapter 7, for its page.
lab::exports!(answer_simple, lab::labs::REGISTER);
