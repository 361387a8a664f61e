//! Files that the pages include, and traces to compare with those of WebAssembly.

use super::{after, labs, opened};
use distsys::sim::FaultMenu;
use lab::Action;
use lab::State;
use sha2::{Digest, Sha256};
use tests::golden;

#[test]
fn the_picture_on_a_page_is_the_first_run_of_its_lab() {
    for (chapter, lab) in labs() {
        assert!(lab.menu.parse::<FaultMenu>().is_ok(), "{}: {}", lab.name, lab.menu);
        assert!(lab.opening.is_none_or(|menu| menu.parse::<FaultMenu>().is_ok()), "{}", lab.name);
        let page = lab.page(chapter).expect("it can be drawn");
        assert!(!page.contains("\n\n"), "a blank line would end it in Markdown");
        golden::check(&format!("lab-{}.html", lab.name), &page);
    }
}

#[test]
fn explorers_and_the_puzzle_are_pictures_first() {
    for chapter in lab::CHAPTERS {
        for explorer in chapter.explorers {
            let page = explorer.page(chapter);
            assert!(!page.contains("\n\n"), "a blank line would end it in Markdown");
            golden::check(&format!("lab-{}.html", explorer.name), &page);
        }
    }
    golden::check("lab-linearizable.html", &lab::puzzle_page(&lab::labs::REGISTER));
}

#[test]
fn every_lab_can_be_broken_and_only_where_there_is_a_zoo() {
    for (chapter, lab) in labs() {
        let question = format!(r#"{{"Open":{{"lab":"{}"}}}}"#, lab.name);
        let has_mutants = |chapter| !lab::answer(chapter, &question).contains("\"twins\":[]");
        // The generals need no bug to fail.
        assert_eq!(has_mutants(chapter), lab.name != "two-generals", "{}", lab.name);
        assert!(!has_mutants(&chapter.without_zoo()), "{}", lab.name);
    }
}

/// This holds for labs with editors too, because a search ignores typed text.
#[test]
fn a_run_that_a_search_finds_breaks_a_guarantee_where_it_is_shown() {
    let mutants = [
        ("fifo-link", "fifo-on-arrival"),
        ("text", "text-identifier-used-again"),
        ("transformation", "transformation-mine-first"),
    ];
    for (name, mutant) in mutants {
        let (chapter, _) = opened(name);
        let ask = |question: String| {
            let answer = lab::answer(chapter, &question);
            let ok = answer.strip_prefix("{\"ok\":").and_then(|ok| ok.strip_suffix('}'));
            ok.unwrap_or_else(|| panic!("{name}: {answer}")).to_string()
        };
        let hunt = format!(r#"{{"lab":"{name}","subject":"{mutant}","from":0,"seeds":10}}"#);
        let found = ask(format!(r#"{{"Hunt":{hunt}}}"#));
        let shown = ask(format!(r#"{{"Show":{{"state":{found}}}}}"#));
        assert!(shown.contains(r#""verdict":"broken""#), "{name}");
    }
}

#[test]
fn aimed_faults_break_a_mutant_and_the_rounds_add_up_otherwise() {
    let aim = |subject: &str, tried: &serde_json::Value| {
        let aim = serde_json::json!({ "lab": "fifo-link", "subject": subject, "seed": 0, "events": 3000, "tried": tried });
        let answer = lab::answer(opened("fifo-link").0, &format!(r#"{{"Aim":{aim}}}"#));
        serde_json::from_str::<serde_json::Value>(&answer).unwrap()["ok"].take()
    };
    assert!(aim("fifo-on-arrival", &().into())["found"].is_object());
    let first = aim("fifo-link", &().into());
    let (runs, second) =
        (first["tried"]["runs"].as_u64().unwrap(), aim("fifo-link", &first["tried"]));
    assert!(second["found"].is_null());
    assert!(second["says"].as_str().unwrap().contains(&format!("tried {} runs", 2 * runs)));
}

/// `cargo book labs --check` plays the same runs in WebAssembly.
#[test]
fn the_traces_of_the_labs_have_these_hashes() {
    let mut lines = String::new();
    for (chapter, lab) in labs() {
        for seed in [lab.seed, 17, 23] {
            let state = after(chapter, State::of(lab), &[Action::Seed(seed)]);
            let trace = state.saved("json", chapter).expect("a trace is plain data");
            let hash: String =
                Sha256::digest(trace).iter().map(|byte| format!("{byte:02x}")).collect();
            lines += &format!("{} {} {seed} {hash}\n", chapter.name, lab.name);
        }
    }
    golden::check("lab-traces.txt", &lines);
}
