//! The labs of sections 2.1, 3.3 and 4.1 with the broken variants.
lab::exports!(answer, lab::labs::EVENTS);
