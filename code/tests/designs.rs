//! The tests of the course's examples other than exercises, in one program. `cargo book test` compiles any example that
//! is not listed here by itself.
//!
//! Each design of a practice problem is one file that a reader can copy and change. It takes only its interface and its
//! guarantees from `problems/`, so a flawed design repeats much of the correct one.

#![allow(dead_code, reason = "each example has a `main`")]

mod released;

#[path = "../examples"]
mod examples {
    mod ch06_paxos;
    mod chandy_lamport;
    mod craft_abd;
    mod craft_jobs;
    mod craft_state_machine;
    mod craft_two_phase;
    mod lease_fenced;
    mod lease_unfenced;
    mod p1_recalls;
    mod p1_recalls_flawed;
    mod p2_auction;
    mod p2_auction_fixed_leader;
    mod p2_auction_flawed;
    mod p3_drones;
    mod p3_drones_flawed;
    mod p4_flat_swap;
    mod p4_flat_swap_flawed;
    mod p5_box_office;
    mod p5_box_office_flawed;
    mod p6_prices;
    mod p6_prices_flawed;
    mod p7_depot_log;
    mod p7_depot_log_flawed;
    mod p8_bike_key;
    mod p8_bike_key_flawed;
}
