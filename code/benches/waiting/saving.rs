//! What a save costs, beside the same save in the same pages without our preprocessor: the floor.

use std::cell::Cell;
use std::fs;
use std::thread::sleep;
use std::time::Duration;

use crate::PAGE;
use crate::clone::{Clone, cost, until};
use benches::{Figure, Section, Wanted, by_turns};

/// The most processor time that a save may take under stock mdBook, as a multiple of the floor.
const MOST: f64 = 1.5;
const ROUNDS: usize = 5;
const OWN_PAGES: usize = 500;
/// The variables with which mdBook reads the pages itself, and does not start our preprocessor.
const WITHOUT: [(&str, &str); 2] =
    [("MDBOOK_BOOK__SRC", "src"), ("MDBOOK_PREPROCESSOR__NOTEBOOK__RENDERERS", "[]")];

/// A function that changes one word in a clone, and returns the new one.
type Save<'a> = &'a dyn Fn(&Clone) -> Result<String, String>;

pub(crate) fn measure() -> Result<(), String> {
    let (ours, plain, saves) = (Clone::new()?, Clone::new()?, Cell::new(0));
    let mut section = Section::new(
        "One word of a lesson is changed. The floor is the same save in a second clone, whose mdBook does not start \
         our preprocessor. An owner's page has formulas, wiki links, callouts and a question.",
        "cargo run --manifest-path code/Cargo.toml -p benches --bin waiting -- --saving --record",
        Vec::new(),
    );
    let save = |clone: &Clone| {
        let word = format!("Saved{}", saves.replace(saves.get() + 1));
        clone.edit(PAGE, "\n\n", &format!("\n\n{word} ")).map(|()| word)
    };
    for notebook in ["the course".to_owned(), format!("with {OWN_PAGES} pages of an owner")] {
        if !section.figures.is_empty() {
            add_own_pages(&ours, &plain)?;
        }
        for (command, measure) in [("serve", served as Measure), ("build", built)] {
            let name = format!("{notebook}: `mdbook {command}`");
            let floor = format!("{name}, the floor");
            let contestants = vec![
                (&*floor, measure(&plain, &WITHOUT, &save)?),
                (&*name, measure(&ours, &[], &save)?),
            ];
            section.figures.extend(by_turns("CPU s", ROUNDS, contestants));
            section.claim(
                &format!("{name} is near its floor"),
                &name,
                &floor,
                Wanted::AtMost(MOST),
            );
        }
        section.figures.extend(with_our_tool(&ours, &notebook, &|| save(&ours))?);
        eprintln!(
            "{notebook}: {:?}",
            section.figures.iter().map(|it| it.median).collect::<Vec<_>>()
        );
    }
    section.finish("saving")
}

/// A function that returns the processor time of the next save, each time that it is called.
type Contestant<'a> = Box<dyn FnMut() -> f64 + 'a>;
/// A function that prepares such a contestant, for an mdBook with these variables.
type Measure =
    for<'a> fn(&'a Clone, &'a [(&'a str, &'a str)], Save<'a>) -> Result<Contestant<'a>, String>;

fn served<'a>(
    clone: &'a Clone,
    variables: &'a [(&str, &str)],
    save: Save<'a>,
) -> Result<Contestant<'a>, String> {
    let mut server = clone.serve_with_mdbook(variables)?;
    until(&mut server, PAGE, |page| page.contains("FIFO"))?;
    Ok(Box::new(move || {
        // The server must have looked at the files before they change.
        sleep(Duration::from_secs(2));
        server.rebuild(|| save(clone)).expect("the server builds the site")
    }))
}

fn built<'a>(
    clone: &'a Clone,
    variables: &'a [(&str, &str)],
    save: Save<'a>,
) -> Result<Contestant<'a>, String> {
    let mut mdbook = clone.command("mdbook");
    mdbook.arg("build").envs(variables.iter().copied());
    Ok(Box::new(move || {
        save(clone).and_then(|_| cost(&mut mdbook, &[0])).expect("mdBook builds the site").cpu
    }))
}

/// Measures `cargo book build`, and the wait for a page under `cargo book serve`. Both use the installed mdBook.
fn with_our_tool(
    clone: &Clone,
    notebook: &str,
    save: &dyn Fn() -> Result<String, String>,
) -> Result<[Figure; 2], String> {
    let build = |_| {
        let mut cargo = clone.command("cargo");
        save()
            .and_then(|_| cost(cargo.args(["book", "build"]).env("DISTSYS_PYODIDE", "none"), &[0]))
    };
    // The first round compiles.
    let builds = (0..4).map(build).map(|cost| Ok(cost?.cpu)).collect::<Result<Vec<_>, String>>()?;
    let mut server = clone.serve_with_installed_mdbook()?;
    until(&mut server, PAGE, |page| page.contains("FIFO"))?;
    let wait = |_| {
        let word = server.rest().and_then(|_| save())?;
        Ok(until(&mut server, PAGE, |page| page.contains(&word))?.wall)
    };
    let waits = (0..ROUNDS).map(wait).collect::<Result<_, String>>()?;
    Ok([
        Figure::new(&format!("{notebook}: `cargo book build`"), "CPU s", builds[1..].to_vec()),
        Figure::new(&format!("{notebook}: `cargo book serve` has the page"), "s", waits),
    ])
}

fn add_own_pages(ours: &Clone, plain: &Clone) -> Result<(), String> {
    let write = |clone: &Clone, number: usize| {
        let folder = clone.root().join(format!("src/notes/week {}", number / 20));
        fs::create_dir_all(&folder)?;
        fs::write(folder.join(format!("Note {number}.md")), own_page(number))
    };
    let written =
        (0..OWN_PAGES).try_for_each(|number| write(ours, number).and(write(plain, number)));
    written.map_err(|error| error.to_string())?;
    ours.book(&["import", "--all", "src/notes"])?;
    let [from, to] = [ours, plain].map(|clone| clone.root().join("src/SUMMARY.md"));
    fs::copy(from, to).map(drop).map_err(|error| error.to_string())
}

/// Returns a page of 3 kB.
fn own_page(number: usize) -> String {
    let part = |part: usize| {
        let other = (number * 7 + part) % OWN_PAGES;
        format!(
            "## Part {part}\n\nA write needs $w_{part}$ of the $n$ replicas, and a read needs $r$ of them. The two quorums \
             overlap if $r + w > n$, as [[Note {other}#Part 1]] shows for case {number}. A replica that has missed a write \
             ==returns a stale value==, so the client compares the *timestamps* and repairs it.\n\n\
             - The client retries after a timeout.\n- Each retry carries the same identifier.\n\n\
             > [!note] In practice\n> Most stores keep three replicas, and tolerate the failure of one.\n\n"
        )
    };
    let question = format!(
        "<summary>Do the quorums of case {number} overlap?</summary>\n\nYes, in one replica."
    );
    let parts: String = (1..=6).map(part).collect();
    format!(
        "---\ntags: [quorums]\n---\n# Note {number}\n\n{parts}<details class=\"check\">\n{question}\n\n</details>\n"
    )
}
