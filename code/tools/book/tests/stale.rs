//! After any edit, a build with the results of earlier builds equals a build without them, byte for byte.
//!
//! The notebook is a copy of the real one, with a few of its pages and some of an owner. `DISTSYS_SEED` chooses the
//! order of the edits and the accidents that go with them, and `DISTSYS_ROUNDS` how often each edit is made.
//! Without `DISTSYS_FULL=1`, only a sample of the edits is made.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io::{BufRead as _, BufReader};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

use front::project::{Project, list_files};
use notes::fixture::Fixture;
use rustix::process::{Pid, Signal, kill_process_group};

use crate::tool::TOOL;

const LESSON: &str = "src/ch02-models/2.4-fifo-links.md";
const FIFO: &str = "code/src/algorithms/link/fifo.rs";

/// The parts of the real notebook that its pages are made from.
const REAL: &str = "LICENSE-MIT src/ch02-models/2.4-fifo-links.md src/glossary.md src/zoo/links.md src/zoo/runs \
    src/python/fifo-link.md code/web/lab/NOTICES.txt code/web/lab/generated/sources.txt code/src code/tests/golden code/python/distsys \
    code/python/projects code/grader/templates code/zoo/originals.txt code/tools/pages/cards.json code/tools/pages/sources.txt \
    code/examples/ex04_fifo_link/main.rs code/examples/ex05_fifo_recovery/main.rs \
    code/python/fifo/main.py code/my_code/src src/my-code.md code/tools/snippets/recorded.json";

const OWN: [(&str, &str); 15] = [
    (
        "code/Cargo.toml",
        "[package]\nname = \"tiny\"\nedition = \"2024\"\n[lib]\npath = \"tiny.rs\"\n[workspace]\n",
    ),
    ("code/tiny.rs", "pub const WORD: &str = \"old\";"),
    (
        "code/examples/drawn.rs",
        r##"fn main() { std::fs::write(std::env::var("NOTEBOOK_FIGURE").unwrap(), format!(r#"{{"html":"old {}"}}"#, tiny::WORD)).unwrap(); }"##,
    ),
    // The tool recognises its notebook by these two.
    ("code/tools/front/src/course.rs", ""),
    ("code/tools/pages/Cargo.toml", ""),
    ("code/web/theme/.keep", ""),
    ("own/cards.json", r#"{"own/a/q": {"question": "Is it old?", "see": "one"}}"#),
    (
        "src/SUMMARY.md",
        "- [FIFO](ch02-models/2.4-fifo-links.md)\n- [A](n/a.md)\n- [B](n/b.md)\n- [R](n/run.md)\n- [C](n/c.md)\n\n\
         [Zoo](zoo/links.md)\n[Python](python/fifo-link.md)\n[Mine](my-code.md)\n[Review](review.md)\n[Glossary](glossary.md)\n",
    ),
    (
        "src/n/a.md",
        "# A\n\n[[b#Part]] [[Nickname]] [[c]] ![[p.svg]] {{seed}}\n\n## One\n\nIt is old.\n\n## Two\n\nSo is this.\n\n\
         {{#include part.txt:x}}\n\n<details class=\"check\"><summary>Is it old?</summary>\n\nYes, see ![[p.svg]].\n\n</details>\n\n\
         ### Exercise 30\n\n> [!success]- Answer\n> SECRET\n>\n> ```rust\n> use distsys::clock::*;\n> ```\n",
    ),
    (
        "src/n/b.md",
        "---\naliases: [Nickname]\n---\n# B\n\n## Part {#old}\n\nA <dfn id=\"t\" title=\"Old.\">term</dfn>.\n\n### Exercise 31\n",
    ),
    // Only in a comment may an included file be missing.
    ("src/n/c.md", "# C\n\n### Exercise 32\n\n<!-- {{#include aside.txt}} -->\n"),
    ("src/n/aside.txt", "Later."),
    ("src/n/run.md", "# R\n\n{{#run drawn}}\n"),
    ("src/n/part.txt", "\nANCHOR: x\nAn old part, $\\nope$.\nANCHOR_END: x\n"),
    (
        "src/review.md",
        "<details class=\"solution\"><summary>Exercise 4: Why?</summary>\n\nSECRET\n\n</details>\n",
    ),
];

/// An edit, which its next turn undoes.
#[derive(Clone, Copy, Debug)]
enum Edit {
    /// Exchanges two texts in a file.
    Text(&'static str, &'static str, &'static str),
    /// Exchanges two names of a file.
    Name(&'static str, &'static str),
    /// Sets or removes a variable.
    Setting(&'static str, &'static str),
}

/// The folders in which a build writes: its cache, its stage and its site.
const WRITTEN: [&str; 3] = ["code/target/pages", ".staged/mdbook", "site"];

const HIDDEN: (&str, &str) = ("DISTSYS_SOLUTIONS", "hidden");

const EDITS: [Edit; 26] = [
    Edit::Text(LESSON, "One of our shop", "Two of our shop"),
    Edit::Text(LESSON, "fifo.rs:receive}}", "fifo.rs:request}} "),
    Edit::Text("src/n/part.txt", "An old", "A  new"),
    Edit::Text("src/n/part.txt", "\nANCHOR: x", "\n \nANCHOR:  x"),
    Edit::Text("src/n/b.md", "{#old}", "{#new}"),
    Edit::Text("src/n/b.md", "Nickname", "Surname!"),
    Edit::Text("src/n/b.md", "Old.", "New."),
    Edit::Text("src/n/b.md", "Exercise 31", "Exercise 32"),
    Edit::Text("own/cards.json", "\"one\"", "\"two\""),
    Edit::Text(FIFO, "self.next_received[from] += 1;", "self.next_received[from] += 2;"),
    Edit::Text(
        "code/src/algorithms/clock/vector.rs",
        "count <= other.0[node]",
        "other.0[node] >= count",
    ),
    Edit::Text("code/my_code/src/versions.rs", "old < new", "new > old"),
    Edit::Text("src/SUMMARY.md", "[Zoo](zoo/links.md)", "[No zoo]()"),
    Edit::Text("code/examples/drawn.rs", "\"old ", "\"new "),
    Edit::Text("code/python/projects/fifo-link/starter.py", "class ", "class  "),
    Edit::Text("code/tests/golden/zoo-riddles.jsonl", "\"FIFO link\"", "\"Fifo link\""),
    Edit::Text("code/web/lab/generated/sources.txt", "link/retransmit.rs ", "link/retransmit.rs_"),
    Edit::Text("code/zoo/originals.txt", "link/direct.rs ", "link/direct.rs _"),
    Edit::Text("src/SUMMARY.md", "- [C](n/c.md)", "- [Gone]()"),
    Edit::Name("src/n/p.svg", "src/far/p.svg"),
    Edit::Name("src/n/aside.txt", "deleted.txt"),
    Edit::Name("code/tools/snippets/recorded.json", "deleted.json"),
    Edit::Setting("DISTSYS_SEED", "7"),
    Edit::Setting("DISTSYS_ADDRESS", "https://example.org/notes"),
    Edit::Setting(HIDDEN.0, HIDDEN.1),
    Edit::Setting(HIDDEN.0, HIDDEN.1),
];

type Settings = BTreeMap<&'static str, &'static str>;
/// The files of a site by their paths, and the build's warnings.
type Site = BTreeMap<PathBuf, Vec<u8>>;

struct Notebook(Fixture);

impl Notebook {
    fn new() -> Self {
        let command = format!("'{}' preprocess", TOOL.display());
        let book = format!(
            "[book]\nsrc = \".staged/mdbook\"\n\
             [preprocessor.notebook]\ncommand = {command:?}\nafter = [\"links\"]\nrenderers = [\"html\"]\n\
             [output.html]\ntheme = \"code/web/theme\"\n"
        );
        let more = [
            ("book.toml", &*book),
            ("src/n/p.svg", "<svg/>"),
            ("src/far/.keep", ""),
            (".staged/mdbook/SUMMARY.md", ""),
        ];
        let (copy, real) =
            (Self(Fixture::new(&[&OWN[..], &more].concat())), Project::find().unwrap());
        let mut files = Vec::new();
        REAL.split_whitespace().for_each(|part| list_files(&real.root().join(part), &mut files));
        for (file, ..) in files {
            let to = copy.path(&real.name_of(&file));
            fs::create_dir_all(to.with_file_name("")).unwrap();
            fs::copy(file, to).unwrap();
        }
        copy
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.project().root().join(name)
    }

    fn edit(&self, edit: Edit, keeps_date: bool) {
        match edit {
            Edit::Text(file, a, b) => {
                let file = self.path(file);
                // The file may be deleted at present.
                let Ok(text) = fs::read_to_string(&file) else { return };
                let date = fs::metadata(&file).unwrap().modified().unwrap();
                fs::write(
                    &file,
                    if text.contains(b) { text.replacen(b, a, 1) } else { text.replacen(a, b, 1) },
                )
                .unwrap();
                if keeps_date {
                    File::options().write(true).open(file).unwrap().set_modified(date).unwrap();
                }
            }
            Edit::Name(a, b) => {
                let (a, b) = (self.path(a), self.path(b));
                if a.exists() { fs::rename(a, b) } else { fs::rename(b, a) }.unwrap();
            }
            Edit::Setting(..) => {}
        }
    }

    fn mdbook(&self, settings: &Settings, site: &str) -> Command {
        let mut mdbook = Command::new("mdbook");
        mdbook.args(["build", "--dest-dir", site]).current_dir(self.path("."));
        for name in [
            "CARGO_TARGET_DIR",
            "CARGO_BUILD_BUILD_DIR",
            "DISTSYS_SEED",
            "DISTSYS_ADDRESS",
            HIDDEN.0,
        ] {
            mdbook.env_remove(name);
        }
        mdbook.env("CARGO_MANIFEST_DIR", self.path("code/tools/pages")).envs(settings);
        mdbook
    }

    fn build(&self, settings: &Settings, site: &str) -> Site {
        let output = self.mdbook(settings, site).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.success(), "{said}");
        let warnings: Vec<_> =
            said.lines().filter(|line| line.starts_with("warning: src")).collect();
        let mut files = Site::from([("warnings".into(), warnings.join("\n").into_bytes())]);
        read(&self.path(site), Path::new(""), &mut files);
        files
    }

    fn build_clean(&self, settings: &Settings) -> Site {
        for made in ["code/target", ".staged", "code/web/theme"] {
            let _ = fs::remove_dir_all(self.path(made));
        }
        fs::create_dir(self.path("code/web/theme")).unwrap();
        pages::output::stage::create(self.0.project(), "mdbook").unwrap();
        self.build(settings, "site")
    }

    /// Kills a build as soon as it has changed something in this folder.
    fn kill_a_build(&self, settings: &Settings, folder: &str) {
        let files = || {
            let mut files = Vec::new();
            list_files(&self.path(folder), &mut files);
            files
        };
        let before = files();
        let mut mdbook = self.mdbook(settings, "site");
        let mut mdbook = mdbook.process_group(0).stderr(Stdio::null()).spawn().unwrap();
        while files() == before {
            if mdbook.try_wait().unwrap().is_some() {
                return;
            }
            std::thread::sleep(Duration::from_millis(5));
        }
        kill_process_group(Pid::from_child(&mdbook), Signal::KILL).unwrap();
        mdbook.wait().unwrap();
    }
}

fn read(site: &Path, below: &Path, files: &mut Site) {
    for entry in fs::read_dir(site.join(below)).unwrap().map(Result::unwrap) {
        match fs::read(entry.path()) {
            Ok(bytes) => drop(files.insert(below.join(entry.file_name()), bytes)),
            Err(_) => read(site, &below.join(entry.file_name()), files),
        }
    }
}

#[track_caller]
fn assert_same(site: &Site, clean: &Site, after: &str) {
    let differ: Vec<_> =
        site.keys().chain(clean.keys()).filter(|it| site.get(*it) != clean.get(*it)).collect();
    assert!(differ.is_empty(), "after {after}, these differ from a clean build: {differ:?}");
}

fn toggle(settings: &mut Settings, (name, value): (&'static str, &'static str)) {
    if settings.remove(name).is_none() {
        settings.insert(name, value);
    }
}

#[needs::tools(mdbook)]
#[test]
fn sampled_edits_and_accidents_leave_no_stale_page() {
    let number = |name| std::env::var(name).map_or(1, |it| it.parse().unwrap());
    let mut state: u64 = number("DISTSYS_SEED");
    let mut below = |bound: usize| {
        state =
            state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % bound
    };
    let (used, clean, mut settings) = (Notebook::new(), Notebook::new(), Settings::new());
    let sample: Vec<_> = support::sample::of(EDITS).collect();
    let mut edits = sample.repeat(number("DISTSYS_ROUNDS") as usize);
    let (mut last, mut effects) = (used.build(&settings, "site"), 0);
    for turn in 0..edits.len() {
        let (edit, keeps_date) = (edits.remove(below(edits.len())), turn % 2 == 0 || below(2) == 0);
        used.edit(edit, keeps_date);
        clean.edit(edit, keeps_date);
        if let Edit::Setting(name, value) = edit {
            toggle(&mut settings, (name, value));
        }
        if turn % 3 == 0 {
            used.kill_a_build(&settings, WRITTEN[turn / 3 % WRITTEN.len()]);
        }
        // A second build at once has the same settings, or the other choice of solutions.
        let mut second = settings.clone();
        if turn % 8 == 1 {
            toggle(&mut second, HIDDEN);
        }
        let (site, wanted) = std::thread::scope(|scope| {
            let other = (turn % 4 == 1).then(|| scope.spawn(|| used.build(&second, "other")));
            let site = scope.spawn(|| used.build(&settings, "site"));
            let wanted = clean.build_clean(&settings);
            if let Some(other) = other {
                let wanted = if second == settings { &wanted } else { &clean.build_clean(&second) };
                assert_same(
                    &other.join().unwrap(),
                    wanted,
                    &format!("{edit:?} and two builds at once"),
                );
            }
            (site.join().unwrap(), wanted)
        });
        assert_same(&site, &wanted, &format!("{edit:?}"));
        let has_secret =
            site.values().any(|bytes| String::from_utf8_lossy(bytes).contains("SECRET"));
        assert_eq!(has_secret, !settings.contains_key(HIDDEN.0), "after {edit:?}");
        effects += usize::from(site != last);
        last = site;
    }
    assert!(effects * 4 >= sample.len() * 3, "only {effects} edits have changed the site");
}

#[needs::tools(mdbook, python)]
#[test]
fn a_program_that_fails_with_another_variable_fails_the_build() {
    let notebook = Notebook::new();
    let nodes = r#"std::env::var("NODES").unwrap()"#;
    for (file, name, program) in [
        ("src/n/nodes.py", "nodes.py", "import os\nassert os.environ['NODES'] == '3'".to_owned()),
        ("code/examples/nodes.rs", "nodes", format!("fn main() {{ assert!({nodes} == \"3\") }}")),
    ] {
        fs::write(notebook.path(file), program).unwrap();
        fs::write(notebook.path("src/n/run.md"), format!("# R\n\n{{{{#run {name}}}}}\n")).unwrap();
        notebook.build(&[("NODES", "3")].into(), "site");
        let failed = notebook.mdbook(&[("NODES", "4")].into(), "site").output().unwrap();
        let said = String::from_utf8_lossy(&failed.stderr);
        assert!(!failed.status.success() && said.contains("src/n/run.md has failed"), "{said}");
    }
}

#[needs::tools(mdbook, python)]
#[test]
fn a_build_shows_what_a_program_prints_now_whichever_file_it_reads() {
    let notebook = Notebook::new();
    let program =
        "import os\nprint(open(os.path.join(os.pardir, os.pardir, 'far' + 'away')).read())";
    fs::write(notebook.path("src/n/far.py"), program).unwrap();
    fs::write(notebook.path("src/n/run.md"), "# R\n\n{{#run far.py}}\n").unwrap();
    for word in ["earlier", "later"] {
        fs::write(notebook.path("faraway"), word).unwrap();
        let site = notebook.build(&Settings::new(), "site");
        let page = String::from_utf8_lossy(&site[Path::new("n/run.html")]);
        assert!(page.contains(&format!(">{word}<")), "{word}");
    }
}

#[needs::tools(mdbook)]
#[test]
fn a_build_fails_for_as_long_as_an_included_file_is_missing() {
    let notebook = Notebook::new();
    fs::write(notebook.path("src/SUMMARY.md"), "- [A](n/a.md)\n").unwrap();
    for is_there in [false, true, false] {
        notebook.edit(Edit::Name("src/n/part.txt", "deleted.txt"), true);
        let output = notebook.mdbook(&Settings::new(), "site").output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.status.success(), is_there, "{said}");
        assert_eq!(said.contains("an include of src/n/a.md has failed"), !is_there, "{said}");
    }
}

#[needs::tools(mdbook)]
#[test]
fn a_comment_in_a_list_of_the_summary_drops_no_page() {
    let notebook = Notebook::new();
    let summary = "- [A](n/a.md)\n    - [B](n/b.md)\n<!-- - [R](n/run.md) -->\n    - [C](n/c.md)\n";
    fs::write(notebook.path("src/SUMMARY.md"), summary).unwrap();
    let site = notebook.build(&Settings::new(), "site");
    assert_eq!(
        ["n/c.html", "n/run.html"].map(|page| site.contains_key(Path::new(page))),
        [true, false]
    );
}

#[needs::tools(mdbook)]
#[test]
fn a_build_with_solutions_waits_while_one_without_is_rendered() {
    let (notebook, hidden) = (Notebook::new(), Settings::from([HIDDEN]));
    // mdBook waits for the end of the preprocessor's output, which a second process holds open.
    let held = "(until [ -e go ]; do sleep 0.05; done) & exec \"$0\" preprocess";
    let mut first = notebook.mdbook(&hidden, "site");
    first.env(
        "MDBOOK_PREPROCESSOR__NOTEBOOK__COMMAND",
        format!("sh -c '{held}' '{}'", TOOL.display()),
    );
    let mut first = first.spawn().unwrap();
    while !notebook.path(".staged/mdbook/bundles/cards.js").exists() {
        assert_eq!(first.try_wait().unwrap(), None);
        std::thread::sleep(Duration::from_millis(20));
    }
    let mut second =
        notebook.mdbook(&Settings::new(), "other").stderr(Stdio::piped()).spawn().unwrap();
    let mut said = BufReader::new(second.stderr.take().unwrap()).lines();
    said.find(|line| line.as_ref().unwrap().starts_with("Waiting"));
    fs::write(notebook.path("go"), "").unwrap();
    assert!(first.wait().unwrap().success() && second.wait().unwrap().success());
    let cards =
        |site: &str| fs::read_to_string(notebook.path(site).join("bundles/cards.js")).unwrap();
    assert!(!cards("site").contains("SECRET") && cards("other").contains("SECRET"));
}
