//! Explorers: pictures that follow a few sliders, for topics without a run of nodes.
//!
//! An explorer runs the course's algorithm and returns `Facts`, which its script in `code/web/lab/explorers` animates. The
//! still picture is for print, and for pages without scripts.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A picture with sliders.
#[derive(Clone, Copy, Serialize)]
pub struct Explorer {
    /// Its name, on pages.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// Its sliders.
    pub sliders: &'static [Slider],
    /// Makes the picture for these values, in the order of the sliders.
    #[serde(skip)]
    pub show: fn(&[i64]) -> Rendering,
}

/// A number that a reader sets.
#[derive(Clone, Copy, Serialize)]
pub struct Slider {
    /// Its label.
    pub name: &'static str,
    /// Its unit, if it has one; or names for its values, with `|` between them.
    pub unit: &'static str,
    /// The least value.
    pub least: i64,
    /// The largest value.
    pub most: i64,
    /// From one value to the next.
    pub step: i64,
    /// The value at first.
    pub start: i64,
}

/// A picture with its texts.
#[derive(Clone, Debug, Serialize)]
pub struct Rendering {
    /// The still picture: an SVG element.
    pub svg: String,
    /// The result, in a sentence or two.
    pub says: String,
    /// The data of the live picture.
    pub(crate) facts: Option<Facts>,
}

/// The results that an explorer's script draws.
#[derive(Clone, Debug, Serialize)]
#[serde(untagged)]
pub(crate) enum Facts {
    /// The clock's reading in milliseconds after midnight, every 10 ms from 2 s before the leap second to 2 s after it.
    Leap { readings: Vec<i64> },
    /// The clock's error in microseconds, every 5 s and after any correction; and its last error if it were never
    /// corrected.
    Drift { errors: Vec<i64>, queries: Vec<Query>, uncorrected: i64 },
    /// The round in which each node delivers the message, if it does, and all packets.
    Gossip { heard: Vec<Option<u64>>, packets: Vec<Packet> },
    /// The probabilities that a write and a read find their quorum, in parts per million.
    Quorums { write: u32, read: u32 },
}

/// A query to the time server.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Query {
    pub(crate) second: u64,
    /// How far the clock is ahead before the correction, in microseconds.
    pub(crate) error: i64,
    /// The client's estimate of `error`.
    pub(crate) estimate: i64,
    pub(crate) stepped: bool,
}

/// A packet, which travels from the end of `round` to the end of the next one.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Packet {
    pub(crate) from: u32,
    pub(crate) to: u32,
    pub(crate) round: u64,
    pub(crate) lost: bool,
}

/// The values of the sliders, by their names.
#[derive(Clone, Debug, Default, Deserialize)]
pub(crate) struct Values(BTreeMap<String, i64>);

impl Explorer {
    /// Returns the picture for these values. Missing values and values out of range are replaced by the nearest
    /// possible ones.
    pub(crate) fn render(&self, values: &Values) -> Rendering {
        let value = |slider: &Slider| {
            let value = values.0.get(slider.name).copied().unwrap_or(slider.start);
            value.clamp(slider.least, slider.most)
        };
        (self.show)(&self.sliders.iter().map(value).collect::<Vec<_>>())
    }
}
