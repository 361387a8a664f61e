//! Tests of the contract that need no runtime. Those of the simulator check that it keeps its side of the contract.

mod composition;
mod model;
mod order;
mod services;
