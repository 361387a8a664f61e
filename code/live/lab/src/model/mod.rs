//! The data of the labs: their definitions, their state, and the result of playing it. Nothing here plays a run.

mod address;
pub(crate) mod assumptions;
pub(crate) mod board;
pub(crate) mod challenge;
pub(crate) mod chapter;
pub(crate) mod controls;
pub(crate) mod explorer;
pub(crate) mod intervention;
pub(crate) mod lab;
pub(crate) mod packets;
pub(crate) mod played;
pub(crate) mod puzzle;
pub(crate) mod search;
pub(crate) mod state;
pub(crate) mod typed;
