//! Registers: the runs of the lecture, random runs with faults, small systems explored
//! exhaustively, and mutants; and which of them are linearizable.

mod checks;
mod exercises;
mod runs;
mod scripts;
