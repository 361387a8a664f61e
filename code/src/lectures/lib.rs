//! The runs that the lectures draw, as scripted runs of the simulator.
//!
//! `cargo book run R4.3` shows one, and the pages show their pictures. The lecture's drawings have
//! no time scale. Here one unit of a drawing is 10 ms, so that the smallest relevant difference, a
//! tenth of a unit, is 1 ms. Some packets are delayed further, so that their arrows clear the labels.
//!
//! Each run has the name under which the lectures draw it:
//!
//! ```
//! use distsys::lectures::CourseRun;
//!
//! let run = CourseRun::named("R4.3").unwrap();
//! assert!(!(run.play)().trace.records.is_empty());
//! assert!(run.svg().contains(run.id));
//! ```

#![cfg_attr(no_sources, doc(html_no_source))]

mod annotations;
pub mod broadcasts;
pub mod by_hand;
pub mod causality;
pub mod clocks;
pub mod commit;
pub mod cones;
pub mod days;
pub mod flp;
pub mod generals;
pub mod practice;
pub mod quorums;
pub mod raft;
pub mod registers;
pub mod remote_state;
pub mod replicated;
mod rpc;
pub mod shared_data;
pub mod transactions;
mod unfailing;
mod via_a_user;

use contract::layer::Request;
use contract::node::{MILLIS, NodeId};
use figures::annotations::Annotations;
use figures::figure::{alone, framed};
use figures::{Style, svg};
use simulator::{Fate, Node, PacketId, Script, Text, Trace, TraceOf, WorldOf};

/// A run that the lectures draw.
#[derive(Clone, Copy, Debug)]
pub struct CourseRun {
    /// Name of the run, such as "R4.3", with a letter if the lecture draws several versions, as in
    /// "R2.1a".
    pub id: &'static str,
    /// Title.
    pub title: &'static str,
    /// Sentences that say what to look at. They name the run if a page refers to it by its name.
    pub caption: &'static str,
    /// Plays the run.
    pub play: fn() -> Played,
}

/// Result of a run and how to draw it.
#[derive(Clone, Debug)]
pub struct Played {
    /// Trace of the run.
    pub trace: Trace<Text>,
    /// Options for drawing it.
    pub style: Style,
    /// Picture that replaces the space-time diagram, if there is one: SVG of the class `run-svg`
    /// for a page, without its own styles.
    pub picture: Option<String>,
}

impl CourseRun {
    /// Returns the run with this name. The error lists all names.
    pub fn named(id: &str) -> Result<CourseRun, String> {
        let same = |run: &CourseRun| run.id.eq_ignore_ascii_case(id);
        runs().into_iter().find(same).ok_or_else(|| {
            let ids: Vec<_> = runs().iter().map(|run| run.id).collect();
            format!("there is no run {id:?}; there are {}", ids.join(", "))
        })
    }

    /// Returns the picture as an SVG file.
    pub fn svg(&self) -> String {
        let Played { trace, style, picture } = (self.play)();
        let style = Style { title: format!("{}: {}", self.id, self.title), ..style };
        picture.map_or_else(|| svg(&trace, &style), |picture| alone(&picture))
    }

    /// Returns what the figure adds to the picture of the run, if anything.
    #[doc(hidden)]
    pub fn annotations(&self) -> Option<Annotations> {
        annotations::of(self.id, &(self.play)().trace)
    }

    /// Returns the picture with its caption, as HTML for a page.
    pub fn figure(&self) -> String {
        let Played { trace, style, picture } = (self.play)();
        if let Some(svg) = picture {
            return framed(self.id, &svg, self.caption);
        }
        let annotations = annotations::of(self.id, &trace).unwrap_or_default();
        annotations.figure(self.id, self.caption, &trace, &style)
    }
}

impl Played {
    /// Creates the result of a run that is drawn as a space-time diagram.
    pub fn new(trace: Trace<Text>, style: Style) -> Self {
        Played { trace, style, picture: None }
    }
}

/// Returns all runs in the order of the lectures.
pub fn runs() -> Vec<CourseRun> {
    [
        rpc::RUNS,
        generals::RUNS,
        clocks::RUNS,
        causality::RUNS,
        broadcasts::RUNS,
        remote_state::RUNS,
        quorums::RUNS,
        replicated::RUNS,
        raft::RUNS,
        commit::RUNS,
        registers::RUNS,
        registers::AVAILABILITY,
        shared_data::RUNS,
        transactions::RUNS,
    ]
    .concat()
}

/// Plays a run in which applications make these requests, each at its time in milliseconds. What has not arrived after
/// `most` milliseconds is lost.
fn scripted<N: Node>(
    nodes: Vec<N>,
    script: Script,
    requests: impl IntoIterator<Item = (u64, NodeId, Request<N::Implements>)>,
    most: u64,
) -> TraceOf<N::Implements> {
    let mut world = WorldOf::new(0, nodes).with_script(script);
    for (ms, node, request) in requests {
        world.request_at(ms * MILLIS, node, request);
    }
    let _ended = world.run_until(most * MILLIS);
    world.trace()
}

/// Returns a calm script in which each of these packets arrives at the given time, in milliseconds
/// of the run, or is lost. The third component is the number of the packet on its link, from 1.
pub fn arrivals(packets: &[(NodeId, NodeId, u64, Option<u64>)]) -> Script {
    let fate = |&(from, to, ordinal, at): &(NodeId, NodeId, u64, Option<u64>)| {
        let fate = at.map_or(Fate::Lost, |ms| Fate::At(vec![ms * MILLIS]));
        (PacketId { from, to, ordinal, copy: 0 }, fate)
    };
    Script { fates: packets.iter().map(fate).collect(), ..Script::calm() }
}
