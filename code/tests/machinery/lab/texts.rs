//! Editors of a shared text: no typed character is lost, and the notes about the text are right.

use super::{after, opened};
use distsys::node::NodeId;
use distsys::service::Edit;
use lab::{Action, Chapter, State};

/// Returns the action of a reader who types a text at a node, starting at index `from`.
pub(super) fn types(node: u32, from: u64, text: &str) -> Action {
    let insert = |(index, value)| Edit::Insert { index, value };
    Action::Type(NodeId(node), (from..).zip(text.chars()).map(insert).collect())
}

fn texts(chapter: &Chapter, state: &State) -> Vec<String> {
    state.view(chapter).expect("it can be shown").texts.expect("a lab with editors")
}

#[test]
fn no_key_is_lost_however_much_is_typed_on_both_sides_of_a_cut() {
    const PARAGRAPH: &str = "It was the best of times, it was the worst of times; ";
    for name in ["text", "transformation"] {
        let (chapter, mut state) = opened(name);
        let mut length = 2;
        for _ in 0..14 {
            state = after(chapter, state, &[types(0, length, PARAGRAPH)]);
            length += PARAGRAPH.len() as u64;
        }
        let whole = texts(chapter, &state);
        assert_eq!(whole[0], format!("hi{}", PARAGRAPH.repeat(14)), "{name}");
        assert_eq!(whole[0], whole[1], "{name}");
        state = after(chapter, state, &[Action::Connect(NodeId(0), false)]);
        for _ in 0..3 {
            state = after(chapter, state, &[types(0, 0, PARAGRAPH), types(1, length, PARAGRAPH)]);
        }
        let apart = texts(chapter, &state);
        assert_ne!(apart[0], apart[1], "{name}: a node that is cut off hears nothing");
        state = after(chapter, state, &[Action::Connect(NodeId(0), true)]);
        let together = texts(chapter, &state);
        assert_eq!(together[0], together[1], "{name}");
        assert_eq!(together[0].len(), 2 + 20 * PARAGRAPH.len(), "{name}");
        let view = state.view(chapter).expect("it can be shown");
        let kept = view.verdicts.iter().all(|judged| judged.verdict == "kept");
        assert!(kept, "{name}: {:?}", view.verdicts);
    }
}

#[test]
fn two_equal_letters_are_two_characters() {
    for name in ["text", "transformation"] {
        let (chapter, mut state) = opened(name);
        for (index, letter) in (2..).zip([" ", "t", "h", "e", "r", "e"]) {
            state = after(chapter, state, &[types(0, index, letter)]);
        }
        let view = state.view(chapter).expect("it can be shown");
        assert_eq!(view.texts, Some(vec!["hi there".to_string(); 2]));
        assert!(view.verdicts.iter().all(|judged| judged.verdict != "broken"), "{name}");
        let words = view.transcript.words.iter().map(|(_, text)| text.as_str()).collect::<String>();
        assert!(words.contains("\"hi the\""), "the run has the letters that were typed: {words}");
    }
}

#[test]
fn an_editor_that_is_cut_off_for_a_while_is_no_reason_to_guarantee_nothing() {
    let (chapter, state) = opened("text");
    let cut = after(chapter, state, &[Action::Connect(NodeId(1), false), types(0, 2, "!")]);
    let healed = after(chapter, cut.clone(), &[Action::Connect(NodeId(1), true)]);
    for (state, verdict) in [(cut, "open"), (healed, "kept")] {
        let view = state.view(chapter).expect("it can be shown");
        assert_eq!(view.notes.join(" "), "", "{verdict}");
        let same = view.verdicts.iter().find(|it| it.name == "shared_text::convergence");
        assert_eq!(same.map(|it| it.verdict), Some(verdict));
    }
}

#[test]
fn a_text_that_was_typed_key_by_key_fits_into_an_address() {
    let (chapter, mut state) = opened("text");
    for index in 0..200 {
        state = after(chapter, state, &[types(1, 2 + index, "x")]);
    }
    let back = |at| Action::Type(NodeId(1), vec![Edit::Delete { index: at }]);
    state =
        after(chapter, state, &[back(150), back(149), back(148), types(0, 0, "\u{1f600}\"'\n")]);
    let address = state.address();
    assert!(address.len() < 2_000, "{} letters", address.len());
    assert_eq!(State::from_address(&address, chapter), Ok(state.clone()));
    assert_eq!(texts(chapter, &state)[1], format!("\u{1f600}\"'\nhi{}", "x".repeat(197)));
}

/// An address in the old format, which lists every edit by itself.
#[test]
fn an_older_address_with_typed_text_opens_the_same_run() {
    let (chapter, _) = opened("text");
    let old = r#"{"lab":"text","run":{"version":1,"subject":"text","parameters":{"nodes":2},"faults":{},"seed":1},"typed":{"now":120000000,"edits":[[0,0,{"Insert":{"index":0,"value":"h"}}],[0,0,{"Insert":{"index":1,"value":"i"}}],[60000000,1,{"Insert":{"index":2,"value":"!"}}]]}}"#;
    let state = State::read(old, chapter).expect("it is still understood");
    assert_eq!(texts(chapter, &state), ["hi!", "hi!"]);
}

#[test]
fn the_diagram_follows_a_long_text_and_interleaving_is_named() {
    let (chapter, state) = opened("text");
    let long = after(chapter, state.clone(), &[types(0, 2, &"x".repeat(80)), types(1, 82, "Z")]);
    let view = long.view(chapter).expect("it can be shown");
    assert!(view.transcript.words.iter().any(|(_, says)| says.contains("insert Z")));
    let (apart, together) = (Action::Connect(NodeId(1), false), Action::Connect(NodeId(1), true));
    for (place, is_interleaved) in [(2, true), (0, false)] {
        let actions =
            [apart.clone(), types(0, 2, "Alice"), types(1, place, "Robert"), together.clone()];
        let view = after(chapter, state.clone(), &actions).view(chapter).expect("it can be shown");
        assert_eq!(view.notes.concat().contains("interleaved"), is_interleaved, "{:?}", view.texts);
    }
}
