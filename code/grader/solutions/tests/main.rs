//! The grader, tried on the solutions and their mistakes. The tests are one program, because each contains all solutions.

mod advice;
mod likeness;
mod verdicts;
