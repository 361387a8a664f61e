//! What a reader first waits for in a fresh clone, beside the same commands of an earlier release.

use crate::PAGE;
use crate::clone::{Clone, Cost, Server, cost, until};
use benches::{Figure, Section, Wanted};

/// The release that the notebook is compared with.
const RELEASE: &str = "af0492c4";

/// The most processor time that a command may take, as a multiple of that release's.
const MOST: f64 = 1.25;

type Step = fn(&Clone) -> Result<Cost, String>;

/// README's test command comes last, because its disk space is measured afterwards.
const STEPS: [(&str, Step); 4] = [
    ("exercise 4", |clone| clone.book(&["exercise", "4"])),
    ("the first page of `mdbook serve`", |clone| first_page(clone.serve_with_mdbook()?)),
    ("the first page of `cargo book serve`", |clone| first_page(clone.serve()?)),
    ("`cargo book test`", |clone| cost(&mut clone.cargo(&["book", "test"]), &[0])),
];

pub(crate) fn measure() -> Result<(), String> {
    let (now, release) = (Clone::new("HEAD")?, Clone::new(RELEASE)?);
    let mut section = Section::new(
        &format!(
            "Each command is typed in a fresh clone without any compiled crates, first in this version and then in \
             the release `{RELEASE}`, whose `cargo book test` ran all tests. The crates were downloaded before. \
             Only `mdbook serve` finds an installed mdBook."
        ),
        "cargo run --manifest-path code/Cargo.toml -p benches --bin waiting -- --first-minute --record",
        Vec::new(),
    );
    for (name, step) in STEPS {
        let Cost { wall, cpu } = now.forget().and_then(|()| step(&now))?;
        let before = release.forget().and_then(|()| step(&release))?;
        eprintln!("{name}: {cpu:.1} s of processor time, and {:.1} s in {RELEASE}", before.cpu);
        let (ours, theirs) = (format!("{name}: processor time"), format!("{name} in {RELEASE}"));
        // README promises these five minutes for the tests, and less for the others.
        section.add_with_limit(Figure::new(name, "s", vec![wall]), 300.0);
        section.add_with_limit(Figure::new(&ours, "CPU s", vec![cpu]), 600.0);
        section.figures.push(Figure::new(&theirs, "CPU s", vec![before.cpu]));
        section.claim(&format!("{name} has not crept"), &ours, &theirs, Wanted::AtMost(MOST));
    }
    let disk = Figure::new("`code/target` after this test", "GB", vec![now.gigabytes()?]);
    section.add_with_limit(disk, 2.0);
    section.finish("first-minute")
}

fn first_page(mut server: Server) -> Result<Cost, String> {
    until(&mut server, PAGE, |page| page.contains("FIFO"))
}
