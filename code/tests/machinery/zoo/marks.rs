//! Annotations for the lessons' figures in which the cause of the harm is not an event of the run.

use distsys::draw::Style;
use distsys::draw::annotations::{Annotations, Events};
use distsys::node::names::{A, B, C};
use distsys::sim::printed::Printed;
use distsys::sim::{Text, Trace, What};

/// Returns the annotations of this mutant's figure, and adapts its style to them.
pub(super) fn of(mutant: &str, trace: &Trace<Text>, style: &mut Style) -> Annotations {
    let run = Events::of(trace);
    let annotations = match mutant {
        "raft-vote-in-memory" => forgotten_vote(&run),
        "two-phase-tells-before-it-writes" => {
            style.names = ["client", "coordinator", "A", "B"].map(String::from).to_vec();
            style.marked.clear();
            unstored_decision(&run)
        }
        _ => return Annotations::new(),
    };
    assert_eq!(annotations.missing(trace, style), [""; 0], "in {mutant}");
    annotations
}

/// Shows only the requests that B answers, and the two leaders that result.
fn forgotten_vote(run: &Events) -> Annotations {
    let requests = run.on_link(A, B).sends().containing("VoteRequest");
    let request = Printed::parse(requests.value().unwrap()).unwrap();
    let term: u64 = request.find_field("c_term").unwrap().number().unwrap();
    let leader = format!("leader, term {term}");
    let facts = run.matching(|record| matches!(record.what, What::Facts { .. }));
    Annotations::new()
        .omit(&run.on_link(A, C))
        .omit(&run.on_link(C, A))
        .omit(&run.matching(|record| matches!(record.what, What::Cut { .. })))
        .label(&recoveries(run), "vote forgotten")
        .label(&facts.at(A).last(), &leader)
        .label(&facts.at(C).last(), &leader)
}

/// Shows the votes and the two decisions, and marks the participants' different outcomes.
fn unstored_decision(run: &Events) -> Annotations {
    let outcomes = run.deliveries().containing("Ended");
    let crash = run.matching(|record| matches!(record.what, What::Crash { .. }));
    Annotations::new()
        .omit(&run.requests())
        .omit(&run.sends().containing("Work"))
        .omit(&run.containing("Ack"))
        .omit(&run.deliveries().containing("Decided"))
        .label(&run.deliveries().containing("Ready"), "ready")
        .label(&crash, "crash before storing commit")
        .label(&recoveries(run), "no decision on disk")
        .wrong(&outcomes)
}

fn recoveries<'a>(run: &Events<'a>) -> Events<'a> {
    run.matching(|record| matches!(record.what, What::Recover))
}
