//! Physical clocks and their synchronization.

mod checks;
mod correction;
mod estimate;
mod outage;
mod programs;
mod quartz;
mod smear;
mod sync;
mod utc;
