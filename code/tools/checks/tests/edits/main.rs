//! An owner edits a copy of the real notebook, and types the commands of the manual. `DISTSYS_EDITS` sets the seed.
//!
//! A plain `cargo book test` passes after harmless edits of lessons and algorithms. The zoo has no mutants of a module that
//! differs from `zoo/originals.txt`, so it compiles whenever the library does.

#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

mod copy;
mod manual;
mod reader;
mod server;
mod small;
mod sources;
mod tutorial;

use std::path::Path;
use std::{env, fs};

use copy::{Copy, TURN, files, target};
use front::course::LESSONS;
use notes::page::sources_below;
use notes::stock::shuffled;
use reader::Reader;

const FIFO: &str = "code/src/algorithms/link/fifo.rs";

/// The topics whose edits are tested. Those of the others are only compiled, because `topic-tests` and `swarm` play the same runs.
const TESTED: [&str; 2] = ["clock", "link"];

/// Adds notes that break the house rules before a heading of each lesson, and to a summary.
fn annotate(copy: &Copy, seed: u64) {
    let long = format!(
        "```rust\nlet mut sum = 0;\n{}println!(\"{{sum}}\");\n```\n\n",
        "sum += 1;\n".repeat(130)
    );
    let notes = [
        "## My note\n\nI read this as a Vec<T>.\n\n",
        "```rust,ignore\nsend(half_an_idea)\n```\n\n",
        "```\nA -> B\n```\n\n",
        "```text,pseudocode\non anything\n```\n\n",
        "```rust\nprintln!(\"{}\", distsys::layer::NodeId(rand::random_range(0..3)));\n```\n\n",
        &long,
    ];
    for (note, lesson) in notes.iter().cycle().skip(seed as usize % notes.len()).zip(LESSONS) {
        let note = format!("\n{note}## Check yourself");
        copy.edit(&format!("src/{lesson}"), |text| text.replacen("\n## Check yourself", &note, 1));
    }
    copy.edit("src/ch05-replication/summary.md", |text| text + &"\nQuorums overlap.\n".repeat(99));
}

/// Adds statements to the algorithms of the topics that are `wanted`, and renames private methods, which the zoo's patches may call.
fn refactor(copy: &Copy, seed: u64, wanted: impl Fn(&str) -> bool) {
    let project = copy.project();
    let mut draws = (seed * 100_000..).map(|seed| shuffled(&["yes", ""], 1, seed) == "yes");
    let files = sources_below(&project.code().join("src/algorithms")).unwrap();
    let all: String = files.iter().map(|file| fs::read_to_string(file).unwrap()).collect();
    let topic = |file: &Path| project.name_of(file).split('/').nth(3).unwrap().to_owned();
    for file in files.into_iter().filter(|file| wanted(&topic(file))) {
        copy.edit(&project.name_of(&file), |old| {
            let mut new = String::new();
            for line in old.lines() {
                let is_statement = line.starts_with("        ctx.") && line.ends_with(");");
                let is_edited = is_statement && draws.next().unwrap();
                new.extend([
                    line,
                    if is_edited { "\n        let _me = ctx.me; // Mine.\n" } else { "\n" },
                ]);
            }
            for name in private_methods(&old) {
                let calls = old.matches(&format!("self.{name}(")).count();
                let is_only_called_here =
                    calls > 0 && all.matches(&format!(".{name}(")).count() == calls;
                let is_unique = all.matches(&format!("fn {name}(")).count() == 1
                    && !all.contains(&format!("::{name}"));
                if is_only_called_here && is_unique && draws.next().unwrap() {
                    new = new.replace(&format!("fn {name}("), &format!("fn my_{name}("));
                    new = new.replace(&format!("self.{name}("), &format!("self.my_{name}("));
                }
            }
            new
        });
    }
}

/// Makes harmless edits in the topics that are [`TESTED`].
fn refactor_tested_topics(copy: &Copy, seed: u64) {
    refactor(copy, seed, |topic| TESTED.contains(&topic));
    copy.edit("code/src/algorithms/clock/lamport.rs", |text| text + "const _MINE: u8 = 0;\n");
    copy.edit(FIFO, |text| {
        text.replace("last_sent", "counter") + &"// A long comment.\n".repeat(350)
    });
}

/// Returns the names of the private methods in a file. Those of a trait look the same, but cannot be renamed.
fn private_methods(code: &str) -> impl Iterator<Item = &str> {
    let is_of_trait = |line: &str| line.starts_with("impl") && line.contains(" for ");
    let own = code.split("\n}\n").filter(move |item| !item.lines().any(is_of_trait));
    own.flat_map(str::lines).filter_map(|it| Some(it.strip_prefix("    fn ")?.split_once("(&")?.0))
}

/// Follows the manual's examples of a module and an algorithm, both in the owner's crate and in the library itself.
fn extend(copy: &Copy) {
    for (folder, package) in [("code", "distsys"), ("code/my_code", "my_code")] {
        assert!(
            copy.cargo(folder, &format!("add -p {package} itertools")).status().unwrap().success()
        );
        copy.edit(&format!("{folder}/src/lib.rs"), |text| text + "pub mod voting;\n");
        copy.edit(&format!("{folder}/src/voting/mod.rs"), |_| include_str!("voting.rs").into());
    }
    copy.edit("code/src/voting/mod.rs", |text| {
        text + "/// ```text\n/// a -> b\n/// ```\npub use crate::clock::VectorTime;\n"
    });
    copy.edit("code/examples/timeout.rs", |_| "fn main() { rand::random_range(150..300); }".into());
    let algorithm = fs::read_to_string(copy.path("code/examples/chandy_lamport.rs")).unwrap();
    copy.edit("code/my_code/examples/snapshot.rs", |_| algorithm);
    copy.edit("src/SUMMARY.md", |text| {
        text.split_inclusive('\n').filter(|it| !it.contains("(python/")).collect()
    });
    copy.edit("src/SUMMARY.md", |text| {
        text.replace("# Study and", "- [Mine](mine.md)\n\n# Study and")
    });
    let page = "# Mine\n```rust\nitertools::max(distsys::voting::majorities(5)); my_code::voting::majorities(3);\n```\n\
        ```rust\n{{#include ../code/examples/chandy_lamport.rs}}\n```\n{{#run snapshot}}\n";
    copy.edit("src/mine.md", |_| page.into());
}

/// Mistakes that need a large run, a rare fault or a scenario other than the topic's first: the file, its text, and the
/// replacement.
const SUBTLE: [[&str; 3]; 4] = [
    ["commit/two_phase.rs", "kept.ready.contains_key(&other)", "kept.ended.contains_key(&other)"],
    ["raft/beyond/mod.rs", "self.inbox.expected.clear();", ""],
    ["replication/merkle.rs", "for digits in 0..DIGITS {", "for digits in 0..1 {"],
    ["rpc/connection.rs", "self.open.range((from, 0)..=(from, u64::MAX))", "self.open.iter()"],
];

#[test]
#[ignore = "slow"]
fn a_subtle_mistake_fails_its_topic_and_no_other() {
    let _turn = TURN.lock();
    let copy = Copy::new();
    for [file, old, new] in SUBTLE {
        copy.edit(&format!("code/src/algorithms/{file}"), |text| text.replace(old, new));
    }
    copy.book("test detector", 0);
    for [file, ..] in SUBTLE {
        let said = copy.book(&format!("test {}", file.split_once('/').unwrap().0), 1);
        assert!(said.contains("FAILED  tests:"), "{said}");
    }
}

#[test]
#[ignore = "slow"]
fn harmless_edits_fail_only_the_house_rules_and_a_broken_guarantee_fails_the_test() {
    let _turn = TURN.lock();
    let (copy, seed) = (Copy::new(), env::var("DISTSYS_EDITS").map_or(1, |it| it.parse().unwrap()));
    annotate(&copy, seed);
    refactor_tested_topics(&copy, seed);
    extend(&copy);
    // The tutorial shares this copy, and its last step is the only build of the site.
    let (mut reader, mut steps) = (Reader::new(&copy), tutorial::steps());
    let build = steps.pop().unwrap();
    steps.iter().for_each(|step| reader.follow(step));
    let before = files(copy.project());
    let said = ["test", "bless --own", "exercise 4"].map(|command| copy.book(command, 0)).concat()
        + &reader.publish(&build);
    for check in ["tests of your crate", "tests of your modules"] {
        assert!(said.lines().any(|line| line.starts_with("ok") && line.contains(check)), "{said}");
    }
    assert!(said.contains("skipped ex11") && !said.contains("cargo book bless"), "{said}");
    assert!(
        said.contains("src/mine.md:5: on a published page") && !said.contains("src/mine.md:2"),
        "{said}"
    );
    assert!(files(copy.project()) == before, "a command has rewritten a file of the course");
    let lesson = fs::read_to_string(target().join("book/ch02-models/2.4-fifo-links.html")).unwrap();
    assert!(lesson.contains("were recorded before the changes to"));

    let said = copy.book("test --house-rules", 1);
    for rule in ["registry", "coverage", "languages", "built pages", "recorded"] {
        assert!(said.contains(&format!("FAILED  {rule}")), "{rule}:\n{said}");
    }

    copy.edit(FIFO, |text| text.replace("while let", "if let"));
    for folder in ["code", "code/my_code"] {
        copy.edit(&format!("{folder}/src/voting/mod.rs"), |text| {
            text.replace("n / 2 + 1", "n / 2")
        });
    }
    refactor(&copy, seed, |topic| !TESTED.contains(&topic));
    let said = copy.book("test link", 1);
    assert!(said.contains("FAILED  tests:") && said.contains("reliable_link::delivery"), "{said}");
    let topics = front::names::topics(copy.project()).known.into_iter();
    let targets: String = topics.map(|topic| format!(" --test={topic}")).collect();
    let test = "test --manifest-path code/Cargo.toml";
    copy.type_in(&format!("{test} --no-run --test=designs --test=solved{targets}"), 0);
    let said = copy.type_in(&format!("{test} --no-fail-fast --lib -p distsys -p my_code"), 101);
    assert!(said.contains("panicked at src/voting/mod.rs:"), "{said}");
    assert!(said.contains("panicked at my_code/src/voting/mod.rs:"), "{said}");
}
