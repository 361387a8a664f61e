//! What a reader first waits for in a fresh clone, beside the same commands of an earlier release.

use crate::PAGE;
use crate::clone::{Clone, Cost, Server, cost, until};
use benches::{Figure, Section, Wanted};

/// The release that the notebook is compared with.
const RELEASE: &str = "af0492c4";

/// The most processor time that a command may take, as a multiple of that release's.
const MOST: f64 = 1.25;

type Step = fn(&Clone) -> Result<Cost, String>;

const STEPS: [(&str, Step); 3] = [
    ("exercise 4", |clone| clone.book(&["exercise", "4"])),
    ("the first page of `mdbook serve`", |clone| first_page(clone.serve_with_mdbook(&[])?)),
    ("the first page of `cargo book serve`", |clone| first_page(clone.serve()?)),
];

pub(crate) fn measure() -> Result<(), String> {
    let (now, release) = (Clone::new("HEAD")?, Clone::new(RELEASE)?);
    let mut section = Section::new(
        &format!(
            "Each command is typed in a fresh clone without any compiled crates, and the first three also in the \
             release `{RELEASE}`. The crates were downloaded before. Only `mdbook serve` finds an installed mdBook."
        ),
        "cargo run --manifest-path code/Cargo.toml -p benches --bin waiting -- --first-minute --record",
        Vec::new(),
    );
    for (name, step) in STEPS {
        let Cost { wall, cpu } = now.forget().and_then(|()| step(&now))?;
        let before = release.forget().and_then(|()| step(&release))?;
        eprintln!("{name}: {cpu:.1} s of processor time, and {:.1} s in {RELEASE}", before.cpu);
        let (ours, theirs) = (format!("{name}: processor time"), format!("{name} in {RELEASE}"));
        section.figures.push(Figure::new(name, "s", vec![wall]));
        section.figures.push(Figure::new(&ours, "CPU s", vec![cpu]));
        section.figures.push(Figure::new(&theirs, "CPU s", vec![before.cpu]));
        section.claim(&format!("{name} has not crept"), &ours, &theirs, Wanted::AtMost(MOST));
    }
    // In that release this command ran all tests, so it has absolute limits instead of a ratio.
    let (name, test) = ("`cargo book test`", ["book", "test"]);
    let Cost { wall, cpu } = now.forget().and_then(|()| cost(&mut now.cargo(&test), &[0]))?;
    section.add_with_limit(Figure::new(name, "s", vec![wall]), 300.0);
    section
        .add_with_limit(Figure::new(&format!("{name}: processor time"), "CPU s", vec![cpu]), 600.0);
    let disk = Figure::new("`code/target` after this test", "GB", vec![now.gigabytes()?]);
    section.add_with_limit(disk, 2.0);
    section.finish("first-minute")
}

fn first_page(mut server: Server) -> Result<Cost, String> {
    until(&mut server, PAGE, |page| page.contains("FIFO"))
}
