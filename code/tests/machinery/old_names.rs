//! Names from the first release, which existing programs use, still work.

#![allow(deprecated, reason = "that is what is tested")]

use distsys::clock::logical::Step;
use distsys::node::names::B;
use distsys::subject::{Part, Promise, Run, Subject, links, subjects};
use distsys::{commit, draw, link, quorum, raft, replication, rpc, runs, sim, spec};

/// Old names of the content and the changes of stable storage.
type Stored = (
    (quorum::abd::Kept<u64>, quorum::abd::Step<u64>),
    (quorum::abd_multi_writer::Kept<u64>, quorum::abd_multi_writer::Step<u64>),
    (quorum::read_write::Kept<u64>, quorum::read_write::Step<u64>),
    (commit::two_phase::Kept, commit::two_phase::Step),
    (link::durable::Kept<u64>, link::durable::Step<u64>),
    (raft::Kept<u64>, raft::Step<u64>),
    (replication::retry::Kept, replication::retry::Step),
    rpc::dedup::Step<u64>,
);

#[test]
fn old_names_go_on_working() {
    let named = |subjects: Vec<Subject>| subjects.into_iter().find(|it| it.name == "fifo-link");
    let fifo = named(subjects()).expect("it is there");
    let promises: &[Promise] = &fifo.promises;
    assert_eq!(promises.len(), named(links::subjects()).expect("it is a link").promises.len());
    let run = Run::new(&fifo, 1);
    let trace: sim::Trace<sim::Text> = run.report(&fifo).expect("it can be run").trace;
    assert!(draw::figure("id", "caption", &trace, &draw::Style::default()).contains("<svg"));
    assert_ne!(Step::Send { to: B, msg: "m" }, Step::Local);
    let _ = (Part::default(), None::<Stored>, None::<spec::Violation>);
    let _ = runs::by_hand::ByHand::<link::Direct<u64>>::strike;
    let _ = runs::by_hand::ByHand::<link::Direct<u64>>::under_way;
    // Used by the tests in projects created by `cargo book new`.
    assert_eq!(zoo::twins_of("fifo-link").len(), zoo::mutants_of("fifo-link").len());
}

#[test]
fn the_runs_of_raft_have_the_nodes_that_they_had() {
    let old: runs::by_hand::ByHand<raft::Raft<&str>> =
        runs::raft::puzzle::past().expect("it can be played");
    let new = distsys::lectures::raft::puzzle::past().expect("it can be played");
    assert_eq!(old.trace().text(), new.trace().text());
    let _: runs::raft::Run = old;
}

/// Variants cannot be imported through a type alias, so the old name of an enum must be a re-export.
#[allow(unused_imports, reason = "the test is that they compile")]
mod variants {
    use distsys::clock::logical::Step::*;
    use distsys::commit::two_phase::Step::*;
    use distsys::link::durable::Step::*;
    use distsys::quorum::abd::{Packet::*, Step::*};
    use distsys::quorum::abd_multi_writer::Step::*;
    use distsys::quorum::read_write::{Packet::*, Step::*};
    use distsys::raft::Step::*;
    use distsys::replication::retry::Step::*;
    use distsys::rpc::dedup::Step::*;
}
