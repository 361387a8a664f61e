//! Data of a page's Run buttons: a script, the recorded outputs of its snippets, and for each snippet a file with the
//! part of the crate that it uses.
//!
//! The files are named by their contents, so equal ones are stored once and a page never loads an old one.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use anyhow::{Result, anyhow};
use front::course::is_of_the_course;
use front::owner;
use front::project::Project;
use notes::document::{Document, Edits, Fence};
use serde_json::{Value, json};
use stamp::sha256;

use crate::bundle::tokens::tokens_of_piece;
use crate::bundle::{Bundle, Library, Sources};
use crate::continued;
use crate::editable::{self, Placed};
use crate::playground::{self, LOCAL_ONLY, NARROW, Verdicts};
use crate::program::{ends_with_result, has_only_tests, unhidden};
use crate::recorded::{self, Recordings, hash_of};

/// The folder of the files, below that of the notes.
pub const FOLDER: &str = "bundles";

const SCRIPT: &str = include_str!("run.js");

/// Keeps the reader's edits of snippets.
const EDITS: &str = include_str!("edits.js");

/// Opens the editors of `{{#edit}}`.
const OPEN: &str = include_str!("editable/open.js");

/// The greatest number of bytes of the library that a program may reach. The Playground has 10 s and 512 MB to compile
/// and run it, and above this size it has no chance.
pub const MOST: usize = 260_000;

/// Whole modules are sent while the bundle stays below this many bytes.
const MOST_WITH_MODULES: usize = 200_000;

/// How much a bundle has beyond what its program reaches.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Breadth {
    /// Nothing.
    Reached,
    /// What the editor of `{{#edit}}` adds to a program.
    Editor,
    /// Also every public function of the types that the program uses.
    Types,
    /// For a snippet: those functions, and the rest of the modules that it uses, if they fit.
    Modules,
}

impl Breadth {
    /// Returns the least breadth with which the same kind of program runs.
    pub(crate) fn narrowest(self) -> Self {
        match self {
            Breadth::Reached | Breadth::Modules => Breadth::Reached,
            Breadth::Editor | Breadth::Types => Breadth::Editor,
        }
    }
}

/// The lines of each file that only hidden solutions show.
pub type Secrets = BTreeMap<PathBuf, BTreeSet<usize>>;

/// The data of one snippet's button.
#[derive(Default)]
pub struct Button {
    /// The words to add after the opening fence, each with its comma. mdBook makes a class of each.
    pub words: String,
    /// The name and the text of the file with its part of the crate.
    pub bundle: Option<(String, String)>,
    /// The hash and the output of its recording.
    pub recorded: Option<(String, String)>,
}

cache::kept!(Button { words, bundle, recorded });

/// What a published page has for a snippet.
pub(crate) struct Sent {
    pub(crate) hash: String,
    /// Its part of the crate, or why that cannot go to the Playground.
    pub(crate) bundle: Result<String, String>,
    /// If that part is more than the program uses: the rest alone, and the words for which an edit needs the whole.
    narrow: Option<Value>,
    pub(crate) recorded: Option<String>,
}

/// A generator of buttons. It reads each of its files when a snippet first needs it.
pub struct Buttons<'a> {
    project: &'a Project,
    secrets: Secrets,
    secrets_hash: String,
    /// The library without and with the owner's crate, so that a mistake in that spoils no snippet of the course.
    libraries: [OnceCell<Result<Library<'static, 'static>>>; 2],
    recordings: OnceCell<Result<Recordings>>,
    verdicts: OnceCell<Verdicts>,
}

impl<'a> Buttons<'a> {
    /// Creates a generator that has read nothing yet.
    pub fn new(project: &'a Project) -> Self {
        let (secrets, secrets_hash, libraries, recordings, verdicts) = Default::default();
        Self { project, secrets, secrets_hash, libraries, recordings, verdicts }
    }

    /// Keeps these lines out of all bundles. A snippet that needs one of them cannot run on the Playground.
    pub fn withholding(self, secrets: Secrets) -> Self {
        Self { secrets_hash: sha256(format!("{secrets:?}"), 16), secrets, ..self }
    }

    /// Returns a text that changes with the lines that are withheld.
    pub fn secrets_hash(&self) -> &str {
        &self.secrets_hash
    }

    /// Returns whether lines of the file with this name are withheld.
    pub(crate) fn is_secret(&self, file: &str) -> bool {
        self.secrets.contains_key(&self.project.root().join(file))
    }

    /// Returns whether a bundle has none of the lines that are withheld.
    pub(crate) fn may_send(&self, bundle: &Bundle<'_, '_, '_>) -> bool {
        !bundle.has_any(&self.secrets)
    }

    /// Returns whether the button of a snippet depends on the library's sources.
    pub fn needs_library(code: &str) -> bool {
        code.contains("distsys") || code.contains(owner::CRATE)
    }

    /// Returns the button of a snippet, as it is compiled, on the page with this name.
    pub fn of(&self, page: &str, code: &str, breadth: Breadth) -> Result<Button> {
        let Sent { hash, mut bundle, mut narrow, recorded } = self.sent(page, code, breadth)?;
        let verdict = self.verdicts.get_or_init(|| playground::verdicts(self.project)).get(&hash);
        if verdict.is_some_and(|words| words.contains(NARROW)) {
            (bundle, narrow) = (self.sent(page, code, breadth.narrowest())?.bundle, None);
        }
        let mut button =
            Button { words: verdict.cloned().unwrap_or_default(), ..Button::default() };
        match bundle {
            Err(_) => button.words = LOCAL_ONLY.into(),
            Ok(bundle) if bundle.is_empty() => {}
            Ok(bundle) => {
                let (name, file) = script_of(&bundle, narrow.as_ref());
                button.words += &format!(",library-{name}");
                button.bundle = Some(file);
            }
        }
        if has_only_tests(code) || ends_with_result(code) {
            button.words += ",unwrapped";
        }
        if let Some(output) = recorded {
            button.words += &format!(",recorded-{hash}");
            button.recorded = Some((hash, output));
        }
        Ok(button)
    }

    /// Returns the declarations of the library's items that some code can use, except those of hidden solutions.
    pub(crate) fn declarations(&self, code: &str) -> Option<String> {
        let reached = self.reached(code).ok().flatten()?;
        Some(reached.declarations(&|file| self.secrets.contains_key(file)))
    }

    /// Returns the hash of a program and of all code that it reaches.
    pub(crate) fn hash(&self, code: &str) -> String {
        let reached = self.reached(code).ok().flatten();
        hash_of(code, &reached.map_or_default(|it| it.text()))
    }

    /// Returns whether a program prints verdicts as data in its page.
    pub(crate) fn prints_verdicts(&self, code: &str, breadth: Breadth) -> bool {
        breadth.narrowest() == Breadth::Editor
            && matches!(self.reached(code), Ok(Some(reached)) if reached.checks_a_harness())
    }

    /// Returns whether a program of the course has run with exactly the code that it reaches now.
    pub fn is_recorded(&self, page: &str, code: &str) -> bool {
        self.recording(page, &self.hash(code)).is_ok_and(|it| it.is_some())
    }

    fn recording(&self, page: &str, hash: &str) -> Result<Option<String>> {
        if !is_of_the_course(page) {
            return Ok(None);
        }
        let recordings = self.recordings.get_or_init(|| recorded::read(self.project));
        let recordings = recordings.as_ref().map_err(|error| anyhow!("{error:#}"))?;
        Ok(recordings.get(hash).and_then(|it| it.output.clone()))
    }

    /// Bundles a program.
    pub(crate) fn sent(&self, page: &str, code: &str, breadth: Breadth) -> Result<Sent> {
        let reached = self.reached(code);
        let text = reached.iter().flatten().next().map_or_default(Bundle::text);
        let bundles = match reached {
            Ok(Some(_)) if text.len() > MOST => {
                let [size, most] = [text.len(), MOST].map(|bytes| bytes.div_ceil(1000));
                Err(format!(
                    "it needs {size} kB of `distsys`, and only {most} kB compile there in time"
                ))
            }
            Ok(Some(reached)) if breadth.narrowest() == Breadth::Editor => {
                self.widened(&reached.for_editor(), breadth, code)
            }
            Ok(Some(reached)) => self.widened(&reached, breadth, code),
            Ok(None) => Ok((String::new(), None)),
            Err(why) => Err(why),
        };
        let hash = hash_of(code, &text);
        let narrow = bundles.as_ref().ok().and_then(|(_, narrow)| narrow.clone());
        let bundle = bundles.map(|(text, _)| text);
        Ok(Sent { recorded: self.recording(page, &hash)?, hash, bundle, narrow })
    }

    /// Returns what a program reaches of the library, if it uses it.
    fn reached(&self, code: &str) -> Result<Option<Bundle<'_, 'static, 'static>>, String> {
        let has_own = code.contains(owner::CRATE);
        let read = || {
            // The library borrows both for the rest of the build, with which the process ends.
            let sources = Box::leak(Box::new(Sources::read(&self.project.code())?));
            if has_own {
                sources.add_own_crate(self.project)?;
            }
            Ok(Library::new(Box::leak(Box::new(sources.tree()?))))
        };
        match Self::needs_library(code)
            .then(|| self.libraries[usize::from(has_own)].get_or_init(read))
        {
            // Code that is not Rust goes to the compiler alone, which says what is wrong with it.
            Some(Ok(library)) => Ok(library.bundle(code).ok()),
            Some(Err(error)) => Err(format!("its code cannot be sent with it: {error:#}")),
            None => Ok(None),
        }
    }

    /// Returns the widest bundle that fits and gives no solution away, and what [`Sent::narrow`] is for this `code`.
    fn widened(
        &self,
        reached: &Bundle<'_, '_, '_>,
        breadth: Breadth,
        code: &str,
    ) -> Result<(String, Option<Value>), String> {
        let modules = (breadth == Breadth::Modules).then(|| reached.clone().with_modules());
        let fits =
            |it: &Bundle<'_, '_, '_>| self.may_send(it) && it.text().len() <= MOST_WITH_MODULES;
        let types = || (breadth != breadth.narrowest()).then(|| reached.clone().with_types());
        let Some(wide) = modules.filter(fits).or_else(|| types().filter(|it| self.may_send(it)))
        else {
            let text = self.may_send(reached).then(|| (reached.text(), None));
            return text.ok_or_else(|| "it needs the code of a hidden solution".to_owned());
        };
        let mut lacks = wide.names_beyond(reached);
        for token in tokens_of_piece(code) {
            lacks.remove(token.text);
        }
        Ok((wide.text(), Some(json!({ "text": reached.text(), "lacks": lacks }))))
    }
}

/// Returns the name under which `run.js` loads a bundle, and the name and the text of its file, which may also
/// have a `narrow` form of it.
pub fn script_of(bundle: &str, narrow: Option<&Value>) -> (String, (String, String)) {
    let narrow = narrow.map(Value::to_string);
    let name = sha256([bundle, narrow.as_deref().unwrap_or("null")].concat(), 16);
    // It is a script, so that pages opened from disk can load it.
    let stores = |field, json: String| {
        format!("((window.notebook ??= {{}}).{field} ??= {{}})[\"{name}\"] = {json};\n")
    };
    let text = stores("bundles", json!(bundle).to_string())
        + &narrow.map_or_default(|json| stores("narrow", json));
    let file = (format!("{name}.js"), text);
    (name, file)
}

/// A program that readers can run.
pub struct Runnable {
    /// The line of the page at which it stands.
    pub line: usize,
    /// The words after the fence of a snippet.
    pub info: String,
    /// The code as it is compiled.
    pub code: String,
    /// The breadth of its bundle.
    pub breadth: Breadth,
    /// Whether the reader has to complete it, so that it fails as it stands.
    pub is_starter: bool,
    /// Whether its page keeps it from the Playground.
    pub is_local: bool,
}

/// Returns the snippets with a Run button that are meant to compile, and the programs of `{{#edit}}`.
pub fn programs(project: &Project, page: &Document) -> Vec<Runnable> {
    let page = &page.edited(&continued::edits(page));
    let (mut all, line) = (Vec::new(), |at| page.origin(at).line_of_page);
    for fence in runnable(page) {
        if !["compile_fail", "ignore", "no_run"].iter().any(|it| fence.says(it)) {
            let (line, code) = (line(fence.bytes.start), unhidden(&fence.code));
            all.push(Runnable {
                line,
                info: fence.info,
                code,
                breadth: Breadth::Modules,
                is_starter: false,
                is_local: false,
            });
        }
    }
    for Placed { bytes, editor } in editable::editors(page) {
        if let Ok(editor) = editor
            && let Ok(program) = editor.program(project, false, &|_| ())
        {
            let (line, code, is_starter) =
                (line(bytes.start), program.joined(), editor.starter.is_some());
            all.push(Runnable {
                line,
                info: String::new(),
                code,
                breadth: Breadth::Types,
                is_starter,
                is_local: editor.is_local,
            });
        }
    }
    all
}

/// Returns the blocks of a page that readers can run.
pub fn runnable(page: &Document) -> Vec<Fence> {
    let (mut fences, tests) = (page.fences(), page.page_tests());
    fences.retain(|it| has_button(it) && !tests.iter().any(|test| test.contains(&it.bytes.start)));
    fences
}

/// Makes the Run buttons of a page work. `button` returns the data for the code of each snippet, and `playground`
/// is the address of another compiler than the Rust Playground.
pub fn edits(
    page: &Document,
    playground: Option<&str>,
    button: &mut dyn FnMut(&str) -> Result<Button>,
) -> Result<Edits> {
    let (fences, mut edits, mut outputs) =
        (runnable(page), Edits::default(), serde_json::Map::new());
    let open = if page.directives(editable::DIRECTIVE).is_empty() { "" } else { OPEN };
    if fences.is_empty() && open.is_empty() {
        return Ok(edits);
    }
    edits.add(continued::edits(page));
    let compiled = runnable(&page.edited(&edits));
    for (fence, Fence { code, .. }) in fences.into_iter().zip(compiled) {
        let Button { words, bundle, recorded } = button(&unhidden(&code))?;
        let opening = page.text()[fence.bytes.clone()].lines().next().unwrap_or_default();
        edits.insert(fence.bytes.start + opening.len(), words);
        edits.files.extend(bundle);
        if let Some((_, output)) = recorded.as_ref().filter(|_| fence.says("editable")) {
            let (at, label) = place_of_output(page, &fence);
            edits.insert(
                at,
                format!("\n{}{}", page.margin(fence.bytes.start), shown(label, output)),
            );
        }
        outputs.extend(recorded.map(|(hash, output)| (hash, json!(output))));
    }
    // Printed text must not end the script.
    let outputs = json!(outputs).to_string().replace('<', "\\u003c");
    let recorded =
        format!("Object.assign((window.notebook ??= {{}}).recorded ??= {{}}, {outputs});");
    let address = playground.map(|it| format!(" notebook.playground = {};", json!(it)));
    let address = address.unwrap_or_default().replace('<', "\\u003c");
    let script = format!("<script>\n{recorded}{address}\n{SCRIPT}{EDITS}{open}</script>\n");
    if page.ends_in_code() {
        edits.insert(0, script + "\n");
    } else {
        edits.append(&format!("\n\n{script}"));
    }
    Ok(edits)
}

/// Returns where the recorded output of a snippet goes, and its label. If the answer to a *Try it* follows the snippet, the
/// output would give it away, so it goes to the end of that fold.
fn place_of_output(page: &Document, fence: &Fence) -> (usize, &'static str) {
    let trimmed = |end: usize| page.text()[..end].trim_end().len();
    let end = trimmed(fence.bytes.end);
    let next = page.folds().into_iter().find(|it| trimmed(it.element.open.start) == end);
    match next.filter(|it| it.element.tag.has_class("answer")).and_then(|it| it.body) {
        Some(body) => (trimmed(body.end), "Output of the unedited program"),
        None => (end, "Output"),
    }
}

/// Returns an output as one line of HTML. It begins with a comment, so that Markdown ends the block with that line.
fn shown(label: &str, output: &str) -> String {
    let text = notes::html::escaped(output.trim_end()).replace('\n', "&#10;");
    format!(
        "<!-- output --><div class=\"recorded\"><p class=\"quiet-note\">{label}:</p>\
         <pre><code class=\"language-text\">{text}</code></pre></div>"
    )
}

/// Returns whether mdBook gives this block a Run button.
pub(crate) fn has_button(fence: &Fence) -> bool {
    let words = fence.info.split([',', ' ', '\t']).filter(|word| !word.is_empty());
    let words: Vec<_> = words.collect();
    let has_none = ["ignore", "noplayground", "noplaypen"].iter().any(|word| words.contains(word));
    words.first() == Some(&"rust") && (!has_none || words.contains(&"mdbook-runnable"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::bundle::tests::CRATE;
    use notes::fixture::Fixture;

    const PAGE: &str = "src/introduction.md";

    fn with_buttons(buttons: &Buttons<'_>, page: &str) -> String {
        let page = Document::of(page);
        page.edited(
            &edits(&page, None, &mut |code| buttons.of(PAGE, code, Breadth::Modules)).unwrap(),
        )
        .text()
        .to_owned()
    }

    fn has_buttons(page: &str) -> bool {
        !runnable(&Document::of(page)).is_empty()
    }

    #[test]
    fn only_a_page_with_a_snippet_to_run_has_buttons() {
        assert!(has_buttons("```rust,editable\nlet x = 1;\n```\n"));
        assert!(!has_buttons("```rust,noplayground\nlet x = 1;\n```\n\n```text\nx\n```\n"));
        assert!(!has_buttons("<div class=\"page-test\">\n\n```rust\n```\n\n</div>\n"));
        assert!(has_buttons("> ~~~rust\tignore mdbook-runnable\n> ~~~\n"));
        assert!(!has_buttons("```should_panic,rust\n```\n"), "the first word is the language");
    }

    #[test]
    fn no_snippet_stops_the_build() {
        let fixture = Fixture::new(&CRATE);
        let buttons = Buttons::new(fixture.project());
        let pieces = "use |distsys|distsys::|::|link|Fifo|*|;|,|{}|()|{a}|[]|<|>|impl |for |as |self|\
            super|crate|mod |fn |match |=>|#|!|.|'|\"|\\|r#|/*|{|)|ü|\n| |let |=|$|macro_rules!";
        let pieces: Vec<_> = pieces.split('|').collect();
        for seed in 0..5_000 {
            let code = notes::stock::shuffled(&pieces, 1 + seed as usize % 8, seed);
            for code in [format!("use distsys::link;\n{code}"), format!("{code} distsys")] {
                let page = with_buttons(&buttons, &format!("```rust\n{code}\n```\n"));
                assert!(page.contains(&code));
            }
        }
    }

    #[test]
    fn a_fence_that_is_never_closed_does_not_show_the_script() {
        let fixture = Fixture::new(&CRATE);
        let buttons = Buttons::new(fixture.project());
        let page = with_buttons(&buttons, "# Title\n\n```rust\nlet a = 1;\n");
        assert_eq!(Document::of(&page).fences()[0].code, "let a = 1;\n");
        assert!(page.contains(SCRIPT));
    }

    #[test]
    fn a_snippet_names_the_file_with_its_part_of_the_crate() {
        let fixture = Fixture::new(&CRATE);
        let buttons = Buttons::new(fixture.project());
        let snippet = "```rust\n# use distsys::link::Fifo;\n```\n";
        let page = with_buttons(
            &buttons,
            &format!("{snippet}\n{snippet}\n```rust\nfn main() {{}}\n```\n"),
        );
        let (name, text) = buttons
            .of(PAGE, "use distsys::link::Fifo;\n", Breadth::Modules)
            .unwrap()
            .bundle
            .unwrap();
        let class = format!("```rust,library-{}\n", name.strip_suffix(".js").unwrap());
        assert_eq!(page.matches(&class).count(), 2, "{page}");
        assert!(text.contains("mod distsys") && !page.contains("mod distsys"), "{page}");
    }

    #[test]
    fn a_page_has_the_recordings_that_fit_its_snippets() {
        let hash = hash_of("print!(\"</script>\");\n", "");
        let recorded =
            json!({ &hash: { "page": "src/a.md", "output": ["</script>"] } }).to_string();
        let fixture = Fixture::new(&[("code/src/lib.rs", ""), (recorded::FILE, &recorded)]);
        let buttons = Buttons::new(fixture.project());
        let page = with_buttons(&buttons, "```rust\nprint!(\"</script>\");\n```\n");
        assert!(page.starts_with(&format!("```rust,recorded-{hash}\n")), "{page}");
        assert!(page.contains(&format!(r#""{hash}":"\u003c/script>""#)), "{page}");
        let page =
            with_buttons(&buttons, "```rust,editable\nprint!(\"</script>\");\n```\n# Next\n");
        assert!(page.contains(">&lt;/script&gt;</code></pre></div>\n# Next"), "{page}");
        assert_eq!(Document::of(&page).headings().len(), 1);
        let edited = "```rust,editable\nprint!(\"2\");\n```\n";
        assert!(with_buttons(&buttons, edited).starts_with(&format!("{edited}\n")));
    }
}
