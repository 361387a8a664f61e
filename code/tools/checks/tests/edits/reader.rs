//! Reads the steps of an example from its page, follows them in a copy, and compares their results.

use front::project::Project;
use notes::page::Page;

use crate::copy::Copy;
use crate::server::Server;

/// What a page says about one of its code blocks.
#[derive(Debug)]
enum Action {
    Type,
    Append { file: String },
    Insert { file: String, above: String },
    ExpectInTerminal,
    ExpectOnPage,
    ExpectFromRun,
}

/// The code blocks under one heading, each with its text.
#[derive(Debug)]
pub(crate) struct Step(Vec<(Action, String)>);

impl Step {
    pub(crate) fn count_commands(&self) -> usize {
        let typed = self.0.iter().filter(|(action, _)| matches!(action, Action::Type));
        typed.flat_map(|(_, text)| text.lines()).count()
    }

    pub(crate) fn ends_with_a_result(&self) -> bool {
        use Action::{ExpectFromRun, ExpectInTerminal, ExpectOnPage};
        matches!(self.0.last(), Some((ExpectFromRun | ExpectInTerminal | ExpectOnPage, _)))
    }
}

/// Returns a step for each section of a page that has code blocks, and whose heading `is_followed`.
pub(crate) fn steps(name: &str, is_followed: impl Fn(&str) -> bool) -> Vec<Step> {
    let project = Project::find().unwrap();
    let page = Page::read(&project, &project.root().join(name)).unwrap();
    let page = page.with_includes(&project);
    let (mut steps, mut end) = (Vec::new(), 0);
    let mut is_in_step = false;
    for fence in page.fences() {
        let prose = page.text()[end..fence.bytes.start].replace('\r', "");
        end = fence.bytes.end;
        if let Some((_, section)) = prose.rsplit_once("\n##") {
            let heading = section.lines().next().unwrap().trim_start_matches(['#', ' ']);
            is_in_step = is_followed(heading);
            steps.extend(is_in_step.then(|| Step(Vec::new())));
        }
        if !is_in_step {
            continue;
        }
        let paragraph = prose.trim_end().rsplit("\n\n").next().unwrap().replace('\n', " ");
        let action = action(&fence.info, &paragraph)
            .unwrap_or_else(|| panic!("{name}: this test cannot follow {paragraph:?}"));
        steps.last_mut().unwrap().0.push((action, fence.code.replace("\\{{#", "{{#")));
    }
    steps
}

/// Interprets a block by its language and the paragraph before it.
fn action(language: &str, paragraph: &str) -> Option<Action> {
    let after = |words| Some(paragraph.split_once(words)?.1.split_once('`')?.0.to_owned());
    Some(match language {
        "sh" => Action::Type,
        "text" if paragraph.contains("press *Run*") => Action::ExpectFromRun,
        "text" if paragraph.contains("the page shows") => Action::ExpectOnPage,
        "text" if paragraph.contains("prints") => Action::ExpectInTerminal,
        _ => match after("above the heading `") {
            Some(above) => Action::Insert { file: after(" to `")?, above },
            None => Action::Append { file: after("Create `").or_else(|| after("the end of `"))? },
        },
    })
}

/// Returns whether the output has the expected lines in their order. In each, one `…` may stand for
/// any text.
fn has_lines(output: &str, expected: &str) -> bool {
    let mut rest = output.lines();
    expected.lines().all(|expected| {
        rest.any(|line| match expected.split_once('…') {
            Some((start, end)) => line.strip_prefix(start).is_some_and(|it| it.ends_with(end)),
            None => line == expected,
        })
    })
}

/// A reader who follows the steps of a page.
pub(crate) struct Reader<'a> {
    copy: &'a Copy,
    server: Option<Server>,
    /// The reader's page, below `src/` and without its extension.
    page: String,
    /// The texts that this page has shown.
    shown: Vec<String>,
    /// The output of the last block of commands.
    output: String,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(copy: &'a Copy) -> Self {
        Reader { copy, server: None, page: String::new(), shown: Vec::new(), output: String::new() }
    }

    /// Follows a step, and panics if its result differs from the page's.
    pub(crate) fn follow(&mut self, step: &Step) {
        for (action, text) in &step.0 {
            match action {
                Action::Type => self.output = text.lines().map(|line| self.type_in(line)).collect(),
                Action::Append { file } => self.append(file, text),
                Action::Insert { file, above } => self.copy.edit(file, |old| {
                    assert!(old.contains(above), "{file} lacks {above:?}");
                    old.replacen(above, &format!("{text}{above}"), 1)
                }),
                Action::ExpectInTerminal => expect(&self.output, text),
                Action::ExpectOnPage => {
                    match &self.server {
                        Some(server) => drop(server.page_with(&self.address(), text.trim())),
                        None => self.expect_on_site(text.trim()),
                    }
                    self.shown.push(text.trim().into());
                }
                Action::ExpectFromRun => expect(&self.run_last_snippet(), text),
            }
        }
    }

    /// Follows the last step, stops the server, and returns the output. The site must have the
    /// reader's page.
    pub(crate) fn publish(mut self, step: &Step) -> String {
        self.follow(step);
        self.shown.iter().for_each(|text| self.expect_on_site(text));
        self.output
    }

    fn expect_on_site(&self, text: &str) {
        let page = shell::read_text(self.copy.site().join(self.address())).unwrap();
        assert!(page.contains(text), "the manual promises\n{text}\nbut the page is\n{page}");
    }

    fn address(&self) -> String {
        format!("{}.html", self.page).replace("/README.html", "/index.html")
    }

    fn append(&mut self, file: &str, text: &str) {
        self.copy.edit(file, |old| old + text);
        if let Some(page) = file.strip_prefix("src/").and_then(|it| it.strip_suffix(".md")) {
            self.page = page.into();
        }
    }

    /// Types a command, and returns its output.
    fn type_in(&mut self, command: &str) -> String {
        let Some(options) = command.strip_prefix("cargo book serve") else {
            return self.copy.enter(command);
        };
        // A test must neither open a browser nor take the usual port.
        let arguments = format!("book serve{}", options.replace("--open", "--port 0"));
        let (server, output) = Server::start(self.copy.cargo("", &arguments));
        self.server = Some(server);
        output
    }

    fn run_last_snippet(&self) -> String {
        let path = self.copy.path(&format!("src/{}.md", self.page));
        let page = Page::read(self.copy.project(), &path).unwrap();
        let snippet = page.document().fences().pop().unwrap();
        self.server.as_ref().unwrap().run(&self.address(), &snippet.code)
    }
}

fn expect(output: &str, expected: &str) {
    assert!(has_lines(output, expected), "the manual promises\n{expected}but got\n{output}");
}

#[test]
fn a_result_must_match_whole_lines_in_their_order() {
    assert!(has_lines("first\nat port 3000.\n", "at port ….\n"));
    assert!(!has_lines("at port 3000!\n", "at port ….\n"));
    assert!(!has_lines("it is 31\n", "it is 3\n"));
    assert!(!has_lines("diary\nPublic:\nquorums\n", "Public:\ndiary\n"));
}
