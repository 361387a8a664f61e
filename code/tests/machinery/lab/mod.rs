//! The live labs: requests from a page, and the answers.

mod addresses;
mod counterexample;
mod goals;
mod hands;
mod known;
mod oracles;
mod pages;
mod random;
mod reader;
mod records;
mod running;
mod texts;

use distsys::node::NodeId;
use distsys::sim::hand::Move;
use distsys::sim::{EventId, Fault, What};
use lab::{Action, CHAPTERS, Chapter, Lab, State};

/// Returns every lab with its chapter.
fn labs() -> impl Iterator<Item = (&'static Chapter, &'static Lab)> {
    CHAPTERS.iter().flat_map(|chapter| chapter.labs.iter().map(move |lab| (chapter, lab)))
}

/// Returns the lab of that name in the state in which its page opens it.
fn opened(name: &str) -> (&'static Chapter, State) {
    let (chapter, lab) = labs().find(|(_, lab)| lab.name == name).expect("a lab");
    (chapter, State::of(lab))
}

/// Returns the state after these actions.
fn after(chapter: &Chapter, state: State, actions: &[Action]) -> State {
    actions.iter().fold(state, |state, action| {
        state.after(action.clone(), chapter).unwrap_or_else(|error| panic!("{action:?}: {error}"))
    })
}

#[test]
fn every_value_of_every_control_can_be_chosen() {
    for (chapter, lab) in labs() {
        let state = State::of(lab);
        let view = state.view(chapter).expect("it can be shown");
        assert!(!view.controls.is_empty(), "{}", lab.name);
        for control in view.controls {
            for value in control.values {
                let name = control.name.to_string();
                let action = if control.fault {
                    Action::Fault(name, value.clone())
                } else {
                    Action::Parameter(name, value.parse().expect("a number"))
                };
                let next = state.after(action, chapter).unwrap_or_else(|error| {
                    panic!("{}: {} = {value}: {error}", lab.name, control.name)
                });
                let shown = next.view(chapter).expect("it can be shown");
                let now = shown.controls.into_iter().find(|now| now.name == control.name);
                assert_eq!(now.map(|now| now.value), Some(value), "{}: {}", lab.name, control.name);
            }
        }
    }
}

#[test]
fn every_rival_can_be_shown_beside_its_lab() {
    for (chapter, lab) in labs() {
        for rival in lab.rivals {
            let both = after(chapter, State::of(lab), &[Action::Beside(Some(rival.to_string()))]);
            assert_eq!(both.view(chapter).err(), None, "{}", lab.name);
        }
    }
}

#[test]
fn the_first_run_of_every_lab_keeps_all_guarantees() {
    for (chapter, lab) in labs() {
        let played = State::of(lab).play(chapter).expect("it can be played");
        let over = played.over || lab.typed;
        assert!(
            played.assumptions.liveness.is_none() && over && played.trouble.is_none(),
            "{}",
            lab.name
        );
        assert!(played.verdicts.iter().all(|(_, broken)| broken.is_none()), "{}", lab.name);
        assert!(played.trace.records.len() > 10, "{}", lab.name);
    }
}

#[test]
fn a_run_that_is_taken_over_goes_on_as_it_would_have() {
    for (chapter, lab) in labs() {
        let state = State::of(lab);
        let taken = after(chapter, state.clone(), &[Action::TakeOver(Some(9)), Action::Rest]);
        let (alone, by_hand) = (state.play(chapter), taken.play(chapter));
        let [alone, by_hand] =
            [alone, by_hand].map(|played| played.expect("it can be played").trace);
        let common = alone.records.len().min(by_hand.records.len());
        assert_eq!(alone.records[..common], by_hand.records[..common], "{}", lab.name);
    }
}

#[test]
fn a_reader_can_drop_delay_and_copy_packets_and_crash_nodes() {
    let (chapter, state) = opened("fifo-link");
    let state = after(chapter, state, &[Action::TakeOver(Some(2))]);
    let packet = |state: &State| {
        let pending = state.play(chapter).expect("it can be played").pending;
        pending.into_iter().map(|event| event.id).find(|id| matches!(id, EventId::Packet(_)))
    };
    let mut state = state;
    while packet(&state).is_none() {
        state = after(chapter, state, &[Action::Move(Move::Next)]);
    }
    let id = packet(&state).expect("a packet is in flight");
    let doubled = after(chapter, state.clone(), &[Action::Move(Move::Duplicate(id.clone()))]);
    let dropped = after(chapter, state, &[Action::Move(Move::Drop(id.clone()))]);
    let pending = |state: &State| state.play(chapter).expect("it can be played").pending.len();
    assert_eq!(pending(&doubled), pending(&dropped) + 2);
    let error = dropped.after(Action::Move(Move::Take(id)), chapter).expect_err("it is gone");
    assert!(error.contains("is not pending"), "{error}");
}

#[test]
fn what_is_promised_for_the_end_is_judged_only_when_nobody_is_cut_off() {
    let (chapter, state) = opened("raft");
    let link = |up| [1, 2].map(|node| Action::Link(NodeId(0), NodeId(node), up));
    let cut = after(chapter, state, &[&[Action::TakeOver(None)][..], &link(false)].concat());
    let healed = after(chapter, cut.clone(), &[&link(true)[..], &[Action::Rest]].concat());
    let open = |state: &State| {
        let view = state.view(chapter).expect("it can be shown");
        assert!(view.verdicts.iter().all(|judged| judged.verdict != "broken"));
        view.verdicts.iter().filter(|judged| judged.verdict == "open").count()
    };
    assert!(open(&after(chapter, cut, &[Action::Rest])) > 0);
    assert_eq!(open(&healed), 0);
}

#[test]
fn an_arrow_that_is_drawn_to_another_time_arrives_then() {
    let (chapter, state) = opened("fifo-link");
    let sent = |state: &State| {
        let trace = state.play(chapter).expect("it can be played").trace;
        let first = trace.records.iter().position(|it| matches!(it.what, What::Send { .. }));
        (first.expect("something is sent"), trace)
    };
    let (record, _) = sent(&state);
    let at = 77_000_000;
    let (record, trace) = sent(&after(chapter, state, &[Action::Arrive(record, at)]));
    let What::Send { id: sent, .. } = &trace.records[record].what else { panic!("a packet") };
    let arrived = trace.records.iter().find(|it| match &it.what {
        What::Receive { id, .. } => id == sent,
        _ => false,
    });
    assert_eq!(arrived.map(|record| record.at), Some(at));
}

#[test]
fn an_event_is_shown_with_what_could_have_led_to_it() {
    let (chapter, state) = opened("fifo-link");
    let trace = state.play(chapter).expect("it can be played").trace;
    let delivery = trace.records.iter().position(|it| matches!(it.what, What::Deliver { .. }));
    let detail =
        state.look(delivery.expect("something is delivered"), chapter).expect("it is there");
    assert!(
        detail.past.iter().any(|&record| matches!(trace.records[record].what, What::Send { .. }))
    );
    assert!(
        detail.lines.iter().any(|line| line.is == "new"),
        "the receiver counts what it delivered"
    );
}

#[test]
fn a_message_that_waits_in_an_unfinished_run_is_not_called_lost() {
    let (chapter, state) = opened("causal-broadcast");
    let take = |state: State, id| after(chapter, state, &[Action::Move(Move::Take(id))]);
    let arrives = |state: State, way: &str, message: &str| {
        let pending = state.play(chapter).expect("it can be played").pending;
        let wanted = |event: &&distsys::sim::PendingEvent| {
            event.id.to_string().starts_with(way) && event.what.contains(message)
        };
        let found = pending.iter().find(wanted).expect("it is in flight").id.clone();
        take(state, found)
    };
    let state = after(chapter, state, &[Action::TakeOver(None)]);
    let state = arrives(take(state, EventId::Request(0)), "A>B", "a1");
    let state = arrives(take(state, EventId::Request(1)), "B>C", "b1");
    let view = state.view(chapter).expect("it can be shown");
    let words = view.transcript.words.into_iter().map(|(_, words)| words).collect::<String>();
    assert!(words.contains("has not delivered it yet"), "{words}");
    assert!(!words.contains("never delivers"), "{words}");
    let last = view.stages[0].scenes.iter().rfind(|scene| scene.node == 2);
    assert_eq!(last.expect("C is on the stage").waits, ["b1"]);
}

#[test]
fn replicas_that_agree_on_a_map_show_the_same_on_the_stage() {
    let (chapter, state) = opened("map-crdt");
    let view = state.view(chapter).expect("it can be shown");
    let last = |node| view.stages[0].scenes.iter().rfind(|scene| scene.node == node);
    let [a, b] = [0, 1].map(|node| last(node).expect("it is on the stage").has.clone());
    assert_eq!(a, b);
    assert_eq!(a, ["time: 11:00", "title: Lunch"]);
}

#[test]
fn whoever_waits_for_a_coordinator_that_is_down_is_not_told_that_all_is_well() {
    let (chapter, state) = opened("two-phase-commit");
    let crash = Action::Move(Move::Fault(Fault::Crash(NodeId(1))));
    let mut state = after(chapter, state, &[Action::TakeOver(None)]);
    for _ in 0..12 {
        state = after(chapter, state, &[Action::Move(Move::Next)]);
    }
    let view = after(chapter, state, &[crash, Action::Rest]).view(chapter);
    let verdicts = view.expect("it can be shown").verdicts;
    let ends = verdicts.iter().find(|it| it.name.contains("after_recovery")).expect("it is told");
    assert_eq!(ends.verdict, "open");
    assert!(ends.why.as_ref().is_some_and(|why| why.contains("coordinator")), "{ends:?}");
}

#[test]
fn a_fault_strikes_when_and_where_a_reader_says_and_the_rest_stays() {
    let (chapter, state) = opened("fifo-link");
    let crash = |node| Action::Strike(20_000_000, vec![Fault::Crash(NodeId(node))]);
    let crashes = |state: &State| {
        let trace = state.play(chapter).expect("it can be played").trace;
        let crashes = trace.records.iter().filter(|it| matches!(it.what, What::Crash { .. }));
        crashes.map(|it| (it.at, it.node.0)).collect::<Vec<_>>()
    };
    let struck = after(chapter, state.clone(), &[crash(1), crash(0)]);
    assert_eq!(crashes(&struck), [(20_000_000, 1), (20_000_000, 0)]);
    let [before, now] = [&state, &struck].map(|it| it.play(chapter).expect("it is played").trace);
    let early = before.records.iter().take_while(|it| it.at < 20_000_000).count();
    assert_eq!(before.records[..early], now.records[..early]);
    assert_eq!(crashes(&after(chapter, struck, &[Action::Seed(4)])), []);
}

#[test]
fn a_small_module_has_the_scenario_of_every_lab() {
    for (chapter, lab) in labs() {
        let [small, whole] = [chapter.without_zoo(), *chapter].map(|chapter| {
            let shown = move || {
                let view = State::of(lab).view(&chapter).expect("it can be shown");
                let scenario = chapter.scenario(lab.scenario).expect("it has the scenario");
                (scenario.title, serde_json::to_string(&view).expect("JSON"))
            };
            // Each thread remembers its own runs, so both chapters play.
            std::thread::scope(|scope| scope.spawn(shown).join().expect("no panic"))
        });
        assert_eq!(small, whole, "{}", lab.name);
        let rivals = lab.rivals.iter().filter(|name| chapter.scenario(name).is_err());
        assert_eq!(rivals.count(), 0, "{} has unknown rivals", lab.name);
    }
}
