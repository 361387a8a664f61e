//! A submission that does not compile, and must not get the grade of the one before it.
