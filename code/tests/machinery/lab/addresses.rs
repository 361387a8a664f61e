//! Addresses are untrusted input: each one opens a lab or gives a message.

use super::{after, labs, opened};
use distsys::node::NodeId;
use distsys::sim::random::{Draws, Purpose, below, draws};
use distsys::sim::{Fault, What};
use lab::{Action, State, answer, chapter_of};
use tests::effort;

#[test]
fn an_address_gives_the_state_back() {
    for (chapter, lab) in labs() {
        let state = after(chapter, State::of(lab), &[Action::Seed(5), Action::TakeOver(Some(7))]);
        let address = state.address();
        assert!(address.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_:".contains(&byte)));
        assert_eq!(chapter_of(&address).expect("a lab").name, chapter.name);
        assert_eq!(State::from_address(&address, chapter), Ok(state));
    }
}

#[test]
fn nonsense_is_refused_with_a_reason() {
    let (chapter, state) = opened("fifo-link");
    let whole = state.address();
    let refused =
        |address: &str| State::from_address(address, chapter).expect_err("it is nonsense");
    assert_eq!(refused("fifo-link"), "it names no lab");
    assert_eq!(refused(&whole.replace('e', "%")), "it is truncated or has been altered");
    for end in whole.len() - 40..whole.len() - 1 {
        assert_eq!(refused(&whole[..end]), "it is truncated or has been altered");
    }
    let error = |text: &str| State::read(text, chapter).expect_err("it is nonsense");
    let text = serde_json::to_string(&state).expect("plain data");
    assert!(error(&text.replace("\"version\":1", "\"version\":9")).contains("version 9"));
    assert!(error(&text.replace("\"nodes\":2", "\"nodes\":26")).contains("has room for"));
    assert!(error(&text.replace("\"lab\"", "\"<img>\"")).contains("unknown field"));
    assert!(error(&" ".repeat(140_000)).contains("longer than"));
}

/// Returns the text with some random changes, such as pieces of real addresses.
fn changed(text: &str, draws: &mut Draws) -> String {
    const PIECES: [&str; 16] = [
        "0",
        "9",
        "18446744073709551615",
        "-1",
        "\"",
        "{",
        "}",
        "[",
        "]",
        "null",
        "\"Next\"",
        "A>B#1",
        "%",
        "1e9",
        "true",
        ",",
    ];
    let mut bytes = text.as_bytes().to_vec();
    for _ in 0..=below(draws, 3) {
        let at = below(draws, bytes.len() as u64) as usize;
        let end = (at + below(draws, 4) as usize).min(bytes.len());
        let piece = PIECES[below(draws, PIECES.len() as u64) as usize];
        bytes.splice(at..end, piece.bytes());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Limit for the events and records of a lab's run, whatever its address says.
const MOST: usize = 12_000;

#[test]
fn no_address_keeps_a_page_busy() {
    for (chapter, lab) in labs() {
        for menu in ["delay=4s", "delay=heavy:100s loss=90%", "until=86000s pauses=20 flapping=20"]
        {
            let mut state = State::of(lab);
            state.run.faults = menu.parse().expect("a menu");
            let played = state.play(chapter).expect("it is played as far as it goes");
            let (events, records) = (played.events, played.records);
            assert!(events.max(records) < MOST, "{}, {menu}: {events} events", lab.name);
            let told = state.view(chapter).expect("it can be shown").notes.join(" ");
            assert_eq!(told.contains("was stopped after"), played.trouble.is_some(), "{told}");
        }
        let mut state = State::of(lab);
        state.run.faults = "flapping=10000".parse().expect("a menu");
        let error = state.check(chapter).expect_err("that is too much");
        assert!(error.contains("has room for 20"), "{error}");
    }
}

#[test]
fn whatever_an_address_holds_the_page_is_answered() {
    let tries = if effort::thorough() { 20_000 } else { 40 };
    for (place, (chapter, lab)) in labs().enumerate() {
        let first = State::of(lab);
        let states = [
            first.clone(),
            after(chapter, first.clone(), &[Action::TakeOver(Some(6)), Action::Rest]),
            after(chapter, first.clone(), &[Action::Beside(Some(lab.scenario.to_string()))]),
            after(chapter, first, &[Action::Strike(5_000_000, vec![Fault::Pause(NodeId(0))])]),
        ];
        let texts = states.map(|state| serde_json::to_string(&state).expect("plain data"));
        for number in 0..tries {
            let mut draws = draws(number, Purpose::Swarm, place as u64, 0);
            let text = changed(&texts[number as usize % 4], &mut draws);
            if let Ok(state) = State::read(&text, chapter) {
                // A run that ends in an error is shown with a message.
                drop(state.view(chapter));
            }
        }
        let question = format!(r#"{{"Open":{{"lab":"{}","address":"<script>"}}}}"#, lab.name);
        let answer = answer(chapter, &question);
        assert!(answer.contains("\"trouble\":\"it names no lab\""), "{answer}");
    }
}

/// Each line was written by the modules of a release: its commit, an address, and the first indications of that run,
/// each with its node and its microsecond.
#[test]
fn addresses_of_all_releases_open_their_runs() {
    let mut changed = Vec::new();
    for line in include_str!("released.txt").lines() {
        let words: Vec<_> = line.split(' ').collect();
        let [release, address, then @ ..] = &words[..] else { panic!("{line}") };
        let chapter = chapter_of(address).expect("the lab exists");
        let state = State::from_address(address, chapter).expect(line);
        state.view(chapter).expect(line);
        let records = state.play(chapter).expect(line).trace.records;
        let told = records.iter().filter(|it| matches!(it.what, What::Deliver { .. }));
        let now: Vec<_> = told.take(8).map(|it| format!("{}@{}", it.node, it.at / 1_000)).collect();
        if now != then {
            changed.push(format!("{release} {}: {then:?} became {now:?}", state.lab));
        }
    }
    assert!(changed.is_empty(), "{}", changed.join("\n"));
}
