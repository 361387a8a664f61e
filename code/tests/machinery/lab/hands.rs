//! Steps of a reader with single packets and events, and the part of a run that is drawn.

use super::{after, labs, opened};
use distsys::sim::What;
use lab::{Action, State};

fn sentences(chapter: &lab::Chapter, state: &State) -> usize {
    state.view(chapter).expect("it can be shown").transcript.words.len()
}

#[test]
fn each_step_shows_something_new() {
    for name in ["raft", "fifo-link", "causal-broadcast"] {
        let (chapter, state) = opened(name);
        let mut state = after(chapter, state, &[Action::TakeOver(None)]);
        for step in 0..6 {
            let next = after(chapter, state.clone(), &[Action::Step]);
            let (old, new) = (sentences(chapter, &state), sentences(chapter, &next));
            assert!(new > old, "{name}: step {step} shows nothing");
            state = next;
        }
    }
}

#[test]
fn a_packet_can_be_doubled() {
    let (chapter, state) = opened("fifo-link");
    let played = |state: &State| state.play(chapter).expect("it can be played").trace.records;
    let arrivals = |state: &State, record: usize| {
        let records = played(state);
        let What::Send { id: sent, .. } = &records[record].what else { panic!("a packet") };
        let same = |what: &What<_>| match what {
            What::Receive { id, .. } => {
                (id.from, id.to, id.ordinal) == (sent.from, sent.to, sent.ordinal)
            }
            _ => false,
        };
        records.iter().filter(|record| same(&record.what)).count()
    };
    let sent = played(&state).iter().position(|it| matches!(it.what, What::Send { .. }));
    let sent = sent.expect("something is sent");
    let doubled = after(chapter, state.clone(), &[Action::Double(sent)]);
    assert_eq!(arrivals(&doubled, sent), 2);
    assert_eq!(arrivals(&after(chapter, state, &[Action::Lose(sent)]), sent), 0);
}

#[test]
fn a_lab_shows_one_layer_or_everything() {
    let mut more = Vec::new();
    for (chapter, lab) in labs() {
        let state = State::of(lab);
        let all = after(chapter, state.clone(), &[Action::Everything(true)]);
        let [few, many] = [&state, &all].map(|state| sentences(chapter, state));
        assert!(many >= few, "{}", lab.name);
        more.extend((many > few).then_some(lab.name));
        let back = after(chapter, all, &[Action::Everything(false)]);
        assert_eq!(back, state);
    }
    assert!(more.contains(&"fifo-link") && more.contains(&"raft"), "{more:?}");
}

#[test]
fn whoever_has_voted_is_in_doubt_on_the_stage_until_it_hears_the_decision() {
    let (chapter, state) = opened("two-phase-commit");
    let view = state.view(chapter).expect("it can be shown");
    let of_c = view.stages[0].scenes.iter().filter(|scene| scene.node == 2);
    let mut doubts: Vec<usize> = of_c.map(|scene| scene.doubts.len()).collect();
    doubts.dedup();
    assert_eq!(doubts, [0, 1, 0]);
}
