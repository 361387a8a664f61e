//! Inputs of the fuzzer's target `check`, and each of them with one word replaced.

#[path = "../../../../tests/fuzz/command.rs"]
mod command;

#[test]
fn every_input_is_judged_or_refused() {
    let corpus = shell::code_folder().join("tests/fuzz/corpus/check").display().to_string();
    for file in std::fs::read_dir(corpus).unwrap() {
        let text = std::fs::read_to_string(file.unwrap().path()).unwrap();
        command::check(text.as_bytes());
        let words: Vec<&str> = text.split(' ').collect();
        for at in (1..words.len()).filter(|at| {
            [":process", ":type", ":value", ":time"].iter().any(|it| words[at - 1].ends_with(it))
        }) {
            for word in ["nil", "0", "2", ":info", ":fail", "[1 nil]"] {
                command::check(
                    [&words[..at], &[word], &words[at + 1..]].concat().join(" ").as_bytes(),
                );
            }
        }
    }
}
