//! Tests of the machinery that runs, checks and draws algorithms.

#[path = "check/main.rs"]
mod check;
#[path = "determinism/main.rs"]
mod determinism;
#[path = "draw/main.rs"]
mod draw;
#[path = "faults.rs"]
mod faults;
#[path = "lab/main.rs"]
mod lab;
#[path = "runs/main.rs"]
mod runs;
#[path = "scenarios.rs"]
mod scenarios;
#[path = "simulator/main.rs"]
mod simulator;
#[path = "systematic/main.rs"]
mod systematic;
#[path = "trial.rs"]
mod trial;
#[path = "zoo/main.rs"]
mod zoo;
