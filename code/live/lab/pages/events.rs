//! The labs of sections 2.1, 3.3 and 4.1, for their pages.
lab::exports!(answer, lab::labs::EVENTS.without_zoo());
