//! Chapter 3: clocks.

use super::Chapter;
use crate::catalogue::explore::{LEAP_SECOND, SYNCHRONISED};

/// The explorers of chapter 3.
pub const TIME: Chapter = Chapter {
    name: "time",
    labs: &[],
    explorers: &[SYNCHRONISED, LEAP_SECOND],
    scenarios: Vec::new,
    opened: Vec::new,
    judge: None,
    zoo: None,
};
