//! The first commands of a reader in a fresh clone.

use std::process::Command;

use crate::PAGE;
use crate::clone::{Clone, Cost, Server, cost, until};
use benches::{Figure, Section};

type Step = fn(&Clone) -> Result<Cost, String>;

/// The commands, each with its limit in seconds of processor time.
const STEPS: [(&str, f64, Step); 3] = [
    ("exercise 4", 50.0, |clone| clone.book(&["exercise", "4"])),
    ("the first page of `mdbook serve`", 47.0, |clone| {
        first_page(&mut clone.serve_with_mdbook(&[])?)
    }),
    ("the site of `cargo book build`", 200.0, |clone| {
        cost(clone.cargo(&["book", "build"]).env("DISTSYS_PYODIDE", "none"), &[0])
    }),
];

/// What a reader of `cargo book serve` does after its first page, each with its limit and the text that replaces `while`. The
/// first edit has a recorded verdict.
const EDITS: [(&str, f64, &str); 2] = [
    ("the verdict on README's edit under `cargo book serve`", 180.0, "if"),
    ("the first verdict of `cargo book serve` on another edit", 450.0, "let _other = 0; if"),
];

pub(crate) fn measure() -> Result<(), String> {
    let clone = Clone::new()?;
    let mut section = Section::new(
        "Each command is typed in a fresh clone without any compiled crates. The crates were downloaded before. An \
         installed mdBook is available only for the measurement of `mdbook serve`. The verdicts are asked for in Chromium, \
         and count from the server's start, without the browser's processor time.",
        "cargo run --manifest-path code/Cargo.toml -p benches --bin waiting -- --first-minute --record",
        Vec::new(),
    );
    for (name, most, step) in STEPS {
        add(&mut section, (name, most), &clone.forget().and_then(|()| step(&clone))?);
    }
    clone.forget()?;
    let mut server = clone.serve()?;
    let mut total = first_page(&mut server)?;
    add(&mut section, ("the first page of `cargo book serve`", 166.0), &total);
    for (name, most, text) in EDITS {
        let Cost { wall, cpu } = server.cost_of(|address| reject_in_browser(address, text))?;
        total = Cost { wall: total.wall + wall, cpu: total.cpu + cpu };
        add(&mut section, (name, most), &total);
    }
    section.finish("first-minute")
}

fn add(section: &mut Section, (name, most): (&str, f64), Cost { wall, cpu }: &Cost) {
    eprintln!("{name}: {cpu:.1} s of processor time");
    section.figures.push(Figure::new(name, "s", vec![*wall]));
    section.add_with_limit(processor_time(name, *cpu), most);
}

pub(crate) fn measure_test() -> Result<(), String> {
    let clone = Clone::new()?;
    let mut section = Section::new(
        "The tests also start in a fresh clone.",
        "cargo run --manifest-path code/Cargo.toml -p benches --bin waiting -- --first-test --record",
        Vec::new(),
    );
    let name = "`cargo book test`";
    let Cost { wall, cpu } = cost(&mut clone.cargo(&["book", "test"]), &[0])?;
    section.add_with_limit(Figure::new(name, "s", vec![wall]), 300.0);
    section.add_with_limit(processor_time(name, cpu), 600.0);
    let disk = Figure::new("`code/target` after this test", "GB", vec![clone.gigabytes()?]);
    section.add_with_limit(disk, 2.0);
    section.finish("first-test")
}

fn processor_time(name: &str, seconds: f64) -> Figure {
    Figure::new(&format!("{name}: processor time"), "CPU s", vec![seconds])
}

/// Makes an edit of exercise 4 in a browser, and waits for its verdict.
fn reject_in_browser(address: &str, text: &str) -> Result<(), String> {
    let mut node = Command::new("node");
    node.current_dir(shell::package_folder().join("../tests/browser"));
    let said = shell::output_of(node.args(["first-verdict.mjs", address, text]));
    // Without a browser, the script succeeds too, and says that it was skipped.
    match said.map_err(|error| format!("node first-verdict.mjs: {error}"))?.trim() {
        "rejected" => Ok(()),
        other => Err(other.to_owned()),
    }
}

fn first_page(server: &mut Server) -> Result<Cost, String> {
    until(server, PAGE, |page| page.contains("FIFO"))
}
