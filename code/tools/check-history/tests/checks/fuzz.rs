//! Inputs of the fuzzer's target `check`, and each of them with one word replaced.

#[path = "../../../../tests/fuzz/command.rs"]
mod command;

use support::sample;

#[test]
fn every_input_is_judged_or_refused() {
    let corpus = shell::code_folder().join("tests/fuzz/corpus/check").display().to_string();
    for file in std::fs::read_dir(corpus).unwrap() {
        let text = std::fs::read_to_string(file.unwrap().path()).unwrap();
        let mut cases = 0..;
        command::check(text.as_bytes());
        let words: Vec<&str> = text.split(' ').collect();
        for at in (1..words.len()).filter(|at| {
            [":process", ":type", ":value", ":time"].iter().any(|it| words[at - 1].ends_with(it))
        }) {
            let replacements = ["nil", "0", "2", ":info", ":fail", "[1 nil]"];
            for word in
                replacements.into_iter().filter(|_| cases.next().is_some_and(sample::includes))
            {
                command::check(
                    [&words[..at], &[word], &words[at + 1..]].concat().join(" ").as_bytes(),
                );
            }
        }
    }
}
