//! Tests of the searches. Those that need mutants are in `code/tests/machinery/systematic`.

mod changes;
mod guided;
mod parallel;
mod scaled;
mod trial;
mod verdicts;
