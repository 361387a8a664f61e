//! Plants a secret in each kind of private place and a marker in each kind of public one, builds the notebook as its owner
//! would, and searches all that the build has made.
//!
//! No output may have anything of a private page, a comment or a private file.
#![cfg(test)]

mod places;
mod stock;

use std::collections::BTreeMap;
use std::fs;
use std::io::{Cursor, Read as _};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

use front::project::{Project, list_files};
use notes::fixture::Fixture;
use notes::stock::shuffled;
use places::{FRONT_MATTER, LESSON, PICTURES, PLACES};
use walkdir::WalkDir;

/// The parts of the real notebook without which none can be built.
const REAL: [&str; 3] =
    ["code/src/algorithms", "code/zoo/originals.txt", "code/tools/pages/cards.json"];

/// The one copy of the tool. Other tests rebuild it meanwhile, and a second copy would remove the first.
static TOOL: LazyLock<PathBuf> =
    LazyLock::new(|| shell::private(shell::program!("paper").as_ref()).unwrap());

/// The texts of the files below a folder, by their paths. A folder has an empty text.
type Texts = BTreeMap<String, String>;

struct Notebook {
    fixture: Fixture,
    markers: Vec<String>,
}

impl Notebook {
    /// Creates a notebook with every place. The seed chooses their order, their syntax and their line endings.
    fn new(seed: u64) -> Self {
        let command = format!("'{}' preprocess", TOOL.display());
        let titles = format!("{command} titles");
        let book = format!(
            "[book]\nsrc = '.staged/mdbook'\n[build]\nextra-watch-dirs = ['src']\n\
             [preprocessor.notebook]\ncommand = {command:?}\nafter = ['links']\n\
             also-publish = ['place13/.well-known', 'place13/.nojekyll']\n\
             [preprocessor.chapter-titles]\ncommand = {titles:?}\nrenderers = ['html']\n\
             [output.html]\ntheme = 'code/web/theme'\n"
        );
        let fixture = Fixture::new(&[
            ("book.toml", &book),
            (".staged/mdbook/SUMMARY.md", ""),
            (".gitignore", include_str!("../../../../../.gitignore")),
            // The tool recognises its notebook by these two.
            ("code/tools/front/src/course.rs", ""),
            ("code/tools/pages/Cargo.toml", ""),
            ("code/web/theme/.keep", ""),
            ("code/src/lib.rs", ""),
            ("src/introduction.md", TABLES),
            ("src/glossary.md", TERMS),
        ]);
        let mut notebook = Self { fixture, markers: Vec::new() };
        let real = Project::find().unwrap();
        let mut files = Vec::new();
        REAL.iter().for_each(|part| list_files(&real.root().join(part), &mut files));
        for (file, ..) in files {
            notebook.write(&real.name_of(&file), &fs::read_to_string(&file).unwrap());
        }
        let mut order: Vec<_> = (0..PLACES.len()).collect();
        order.sort_by_key(|number| stamp::sha256(format!("{seed} {number}"), 8));
        let lines: String = order.into_iter().map(|number| notebook.plant(number, seed)).collect();
        notebook.write(
            "src/SUMMARY.md",
            &format!("[Start](introduction.md)\n\n{lines}\n[Glossary](glossary.md)\n"),
        );
        notebook
    }

    /// Writes the files of a place, and returns its lines for SUMMARY.md.
    fn plant(&mut self, number: usize, seed: u64) -> String {
        let one_of = |all: &[&str]| shuffled(all, 1, (seed * 100 + number as u64).pow(2));
        let marker = format!("marker{number}x");
        let folder = format!("place{number}");
        let filled = |text: &str| {
            text.replace("PRIVATE", &one_of(&FRONT_MATTER))
                .replace("PICTURE", &one_of(&PICTURES))
                .replace("LESSON", LESSON)
                .replace("SECRET", &format!("zsecret{number}x"))
                .replace("ANSWER", "zanswer")
                .replace("MARKER", &marker)
                .replace("DIR", &folder)
        };
        for (name, text) in PLACES[number].files {
            self.write(
                &format!("src/{folder}/{}", filled(name)),
                &filled(text).replace('\n', &one_of(&["\n", "\r\n"])),
            );
            self.markers.extend(text.contains("MARKER").then(|| marker.clone()));
        }
        filled(PLACES[number].summary)
    }

    /// Adds the real Rust workspace, from which the command for PDFs compiles the program that numbers their pages.
    fn add_workspace(&self) {
        let real = Project::find().unwrap();
        let is_source =
            |it: &walkdir::DirEntry| it.file_name() != "target" && it.file_name() != "node_modules";
        for entry in WalkDir::new(real.code()).into_iter().filter_entry(is_source) {
            let file = entry.unwrap().into_path();
            if file.extension().is_some_and(|it| it == "rs" || it == "toml" || it == "lock") {
                self.write(&real.name_of(&file), &fs::read_to_string(&file).unwrap());
            }
        }
    }

    fn root(&self) -> &Path {
        self.fixture.project().root()
    }

    fn write(&self, name: &str, text: &str) {
        fs::create_dir_all(self.root().join(name).with_file_name("")).unwrap();
        fs::write(self.root().join(name), text).unwrap();
    }

    /// Types a command of `mdbook` or `paper`, and returns whether it succeeds, and its messages.
    fn run(&self, words: &str, variables: &[(&str, &str)]) -> (bool, String) {
        let output = self.command(words).envs(variables.iter().copied()).output().unwrap();
        (
            output.status.success(),
            String::from_utf8_lossy(&[output.stderr, output.stdout].concat()).into(),
        )
    }

    fn command(&self, words: &str) -> Command {
        let (program, arguments) = words.split_once(' ').unwrap();
        let mut command = match program {
            "paper" => Command::new(&*TOOL),
            other => Command::new(other),
        };
        command.args(arguments.split(' ')).current_dir(self.root());
        command.env("CARGO_MANIFEST_DIR", self.root().join("code/tools/pages"));
        command.env("DISTSYS_PYODIDE", "none").env("DISTSYS_SOLUTIONS", "shown");
        command
    }

    #[track_caller]
    fn succeeds(&self, words: &str, variables: &[(&str, &str)]) -> String {
        let (succeeds, said) = self.run(words, variables);
        assert!(succeeds, "{said}");
        said
    }

    fn texts(&self, folder: &str) -> Texts {
        let entries = WalkDir::new(self.root().join(folder)).into_iter().map(Result::unwrap);
        entries.map(|it| (self.fixture.project().name_of(it.path()), text_of(it.path()))).collect()
    }
}

const TABLES: &str = "# Start\n\n<!-- generated: chapters -->\n<!-- end -->\n\n<!-- generated: sections -->\n<!-- end -->\n\n\
    <!-- generated: exercises -->\n<!-- end -->\n";
const TERMS: &str = "# Glossary\n\n<!-- generated: glossary -->\n<!-- end -->\n";

/// The setting with which `cargo book serve` starts mdBook.
const PREVIEW: [(&str, &str); 1] = [("MDBOOK_PREPROCESSOR__NOTEBOOK__PREVIEW", "true")];

fn text_of(file: &Path) -> String {
    let mut bytes = fs::read(file).unwrap_or_default();
    if bytes.starts_with(b"%PDF") {
        bytes.extend(Command::new("pdftotext").arg(file).arg("-").output().unwrap().stdout);
    } else if let Ok(mut deck) = zip::ZipArchive::new(Cursor::new(bytes.clone())) {
        for index in 0..deck.len() {
            deck.by_index(index).unwrap().read_to_end(&mut bytes).unwrap();
        }
    }
    String::from_utf8_lossy(&bytes).into()
}

/// Returns the files that have a word in their paths or their texts, each with what follows the word.
fn having(word: &str, texts: &Texts) -> Vec<String> {
    let place = |(name, text): (&String, &String)| {
        let (_, rest) = name.split_once(word).or_else(|| text.split_once(word))?;
        Some(format!("{name}: {}", rest.chars().take(20).collect::<String>()))
    };
    texts.iter().filter_map(place).collect()
}

fn search_the_site(command: &str, seed: u64) {
    println!("seed {seed}");
    let notebook = Notebook::new(seed);
    if command == "paper pdf" {
        notebook.add_workspace();
    }
    let notes = notebook.texts("src");
    // A server has shown the private pages, and has left their cards and bundles behind.
    notebook.succeeds("mdbook build", &PREVIEW);
    let previewed = having("zsecret0x", &notebook.texts("book")).join("\n");
    for output in
        ["cards.js", "prose.js", "glossary.html", "introduction.html", "print.html", "toc"]
    {
        assert!(previewed.contains(output), "{output} could not leak:\n{previewed}");
    }
    let solutions = if seed.is_multiple_of(2) { "hidden" } else { "shown" };
    let said = notebook.succeeds(command, &[("DISTSYS_SOLUTIONS", solutions)]);
    let folder = match command {
        "mdbook build" => "book",
        "mdbook build -d elsewhere" => "elsewhere",
        _ => "code/target/book",
    };
    notebook
        .succeeds(&format!("paper cards {folder}/alone.apkg"), &[("DISTSYS_SOLUTIONS", solutions)]);
    let site = notebook.texts(folder);
    assert_eq!(having("zsecret", &site), [""; 0]);
    assert_eq!(having("zanswer", &site).is_empty(), solutions == "hidden");
    for marker in &notebook.markers {
        assert!(!having(marker, &site).is_empty(), "{marker} is lost:\n{said}");
    }
    let list = fs::read_to_string(notebook.root().join("code/target/left-out.txt")).unwrap();
    let note = format!(
        "leaves out {} files and folders of src/. code/target/left-out.txt",
        list.lines().count()
    );
    assert!(said.contains(&note), "{said}");
    for line in ["src/place12/unused.pdf\t", "src/place0/zsecret0x.md\tbecause of front matter"] {
        assert!(list.contains(line), "{list}");
    }
    assert!(!list.contains(".well-known") && list.contains(".demo/\tapart from"), "{list}");
    let mut after = notebook.texts("src");
    // There is no repository that could hold the rules for git.
    after.remove("src/.gitignore");
    assert_eq!(after, notes);
}

#[needs::tools(mdbook)]
#[test]
fn a_site_has_every_marker_and_no_secret() {
    (0..support::effort::seeds(12, 100)).for_each(|seed| search_the_site("paper build", seed));
}

#[needs::tools(mdbook)]
#[test]
#[ignore = "slow"]
fn its_pdfs_have_no_secret_either() {
    search_the_site("paper pdf", 0);
}

#[needs::tools(mdbook)]
#[test]
fn a_page_is_prepared_for_its_readers() {
    let notebook = Notebook::new(0);
    let page = "{{#title A \"tab\"}}\n\n```rust\nprintln!(\"{}\", {{seed}});\n```\n\n\
        <details class=\"solution\">zanswer</details>\n";
    notebook.write("src/place5/a.md", page);
    notebook.succeeds("mdbook build", &[("DISTSYS_SOLUTIONS", "hidden"), ("DISTSYS_SEED", "23")]);
    let page = text_of(&notebook.root().join("book/place5/a.html"));
    let main = page.split_once("<main>").unwrap().1.split_once("</main>").unwrap().0;
    assert!(main.contains(", 23);") && !main.contains("zanswer"), "{main}");
    assert!(main.contains("<script>"), "its Run button needs a script");
    assert!(page.contains("<title>A &quot;tab&quot;</title>"));
}

#[needs::tools(mdbook)]
#[test]
fn a_picture_that_cannot_be_drawn_stops_a_copy_with_hidden_solutions() {
    let notebook = Notebook::new(0);
    for page in ["{{#run}}\n", "```spacetime\nB receives m\n```\n"] {
        notebook.write("src/place5/a.md", page);
        let (succeeds, said) = notebook.run("mdbook build", &[("DISTSYS_SOLUTIONS", "hidden")]);
        assert!(!succeeds && said.contains("a picture cannot be drawn"), "{said}");
    }
}

#[needs::tools(mdbook, python)]
#[test]
fn a_failed_build_leaves_the_earlier_site() {
    let notebook = Notebook::new(0);
    notebook.succeeds("paper build", &[]);
    let site = notebook.texts("code/target/book");
    notebook.write("src/place5/a.md", "{{#run main.py}}\n");
    notebook.write("src/place5/main.py", "raise SystemExit(1)");
    let (succeeds, said) = notebook.run("paper build", &[]);
    assert!(!succeeds && said.contains("still has the earlier site"), "{said}");
    assert!(notebook.texts("code/target/book") == site);
}

#[needs::tools(mdbook)]
#[test]
fn a_site_without_solutions_has_no_edit_links_and_is_marked() {
    let notebook = Notebook::new(0);
    for (solutions, is_hidden) in [("shown", false), ("hidden", true)] {
        let repository = ("DISTSYS_REPOSITORY", "https://example.org/notes");
        notebook.succeeds("paper build", &[repository, ("DISTSYS_SOLUTIONS", solutions)]);
        assert_eq!(having(repository.1, &notebook.texts("code/target/book")).is_empty(), is_hidden);
        let site = notebook.root().join("code/target/book");
        assert_eq!(pages::output::stage::hides_solutions(&site), is_hidden);
    }
}

#[needs::tools(mdbook)]
#[test]
fn a_doubt_stops_every_build_and_a_preview_shows_it() {
    let notebook = Notebook::new(0);
    notebook.write("src/place5/a.md", "# A\n\nText %% to do\n");
    let error = "src/place5/a.md:3: this";
    for command in ["mdbook build", "paper build", "paper cards a.apkg"] {
        let (succeeds, said) = notebook.run(command, &[]);
        assert!(!succeeds && said.contains(error), "{command}: {said}");
    }
    notebook.succeeds("mdbook build", &PREVIEW);
    let pages = notebook.texts("book");
    assert!(pages["book/place5/a.html"].contains(error));
    assert!(pages["book/place0/zsecret0x.html"].contains("<strong>Private.</strong>"));
}

#[needs::tools(mdbook)]
#[test]
fn only_a_preview_has_the_pages_that_an_import_has_held_back() {
    let notebook = Notebook::new(0);
    let record = r#"{"paths": ["v/home/"], "pages": ["v/home/visa.md"]}"#;
    notebook.write("own/private/held-back.json", record);
    notebook.write("own/private/attachments/v/scans/scan.png", "");
    notebook.write("src/v/home/visa.md", "zheldback ![[scan.png]]\n");
    notebook.succeeds("mdbook build", &PREVIEW);
    let page = &notebook.texts("book")["book/v/home/visa.html"];
    assert!(page.contains("<strong>Private.</strong>") && page.contains("v/scans/scan.png"));
    assert!(notebook.root().join("book/v/scans/scan.png").exists());
    notebook.succeeds("paper build", &[]);
    assert_eq!(having("zheldback", &notebook.texts("code/target/book")), [""; 0]);
}
