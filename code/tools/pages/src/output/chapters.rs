//! `mdbook test`, chapter by chapter.
//!
//! mdBook cannot pass the crates on to rustdoc, and it does not tell a preprocessor which chapters it will test. So each
//! chapter is replaced by one small test, which starts this program again with a *job*: to report on that page.
//!
//! The first job runs the snippets of its own page, which is all that `--chapter` needs. A second job shows that the
//! whole book is being tested. It runs the snippets of all the owner's remaining pages together, or of all the course's,
//! because rustdoc then compiles them as one program, and leaves their results for the later jobs.
//!
//! A chapter whose passes are all remembered gets no test, because even that would take a third of a second to compile.
//!
//! mdBook ends with the name of the last chapter, a hundred lines below most failures. So one more chapter comes last. Its name
//! counts the tests, and its job repeats the failures.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::{SystemTime, UNIX_EPOCH};
use std::{env, fs, process, slice};

use anyhow::{Context as _, Result, anyhow, ensure};
use front::owner;
use front::project::Project;
use notes::dialects::visible;
use notes::document::Document;
use notes::include::{Verdict, warn};
use notes::page::Page;
use notes::problem::Problem;
use serde_json::{Value, json};
use snippets::editable::Recorded;
use snippets::passes::{FRESH, Key, Passes, is_fresh_run};
use snippets::{Snippet, editable, own_crate, snippets_of};

use crate::index::exercises::Suites;
use crate::index::imported::{Imported, PLAIN_BLOCKS_ARE_TEXT};
use crate::index::public::{doubts, uncommitted};
use crate::index::small_zoo;
use crate::steps::diagrams;
use crate::steps::runs;
use crate::steps::runs::environment::{self, HANDED_ON};

/// The environment variable by which a chapter's test passes on its job. Its name is unlike those of the settings, which
/// are part of a remembered pass's key.
const JOB: &str = "BOOK_CHAPTER_JOB";

/// The file of the added chapter.
pub(crate) const LAST: &str = "all-pages.md";
/// The greatest number of lines of a failure that the last chapter repeats.
const REPEATED: usize = 6;

/// What mdBook tests.
pub(crate) struct StandIns {
    /// The text in the place of each page.
    pub(crate) texts: Vec<String>,
    pub(crate) last: LastChapter,
}

/// The chapter that sums up.
pub(crate) struct LastChapter {
    pub(crate) title: String,
    pub(crate) text: String,
}

/// The messages about each page that has been tested, by its name, and those about the owner's crate, by its folder.
type Results = BTreeMap<String, Vec<String>>;

/// The order to report on one page.
struct Job {
    /// That page, and those after it that may be tested with it. The last chapter has none.
    pages: Vec<String>,
    /// The compiler's arguments that name the crates.
    crates: Vec<String>,
    /// The `[rust] edition` of book.toml.
    edition: Option<String>,
    /// Whether the page answers for the tests of the owner's crate.
    has_own_crate: bool,
    /// The file of the results that all jobs share.
    results: PathBuf,
}

/// Returns what mdBook tests in the place of the `pages`. `crates` are the compiler's arguments that
/// name the crates.
pub(crate) fn stand_ins(
    project: &Project,
    pages: &[Page],
    crates: &[String],
    edition: Option<&str>,
) -> Result<StandIns> {
    let program = env::current_exe().context("cannot find this program")?;
    // mdBook runs the tests in a temporary folder, which it deletes. No other run uses this name.
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default();
    let results = format!("results-{}-{}.json", process::id(), now.as_nanos());
    let whole: Vec<_> = pages.iter().map(|page| page.with_includes(project)).collect();
    let shown: Vec<_> = whole.iter().map(visible).collect();
    let imported = Imported::read(project)?;
    let suites = Suites::of(project)?;
    let is_own_crate_unused = !shown.iter().any(uses_own_crate);
    let passes = Passes::open(project, crates)?;
    let own_crate = owner::has_crate(project).then(|| own_crate::key(&passes).remembered());
    let is_own_crate_due = own_crate == Some(None);
    let mut remembered = own_crate.flatten().unwrap_or(0);
    let uncompiled = own_crate::uncompiled(project, &shown, crates)?;
    let (mut snippet_count, mut due_pages) = (0, 0);
    let stand_in = |(i, (page, whole)): (usize, (&Page, &Document))| {
        warn(&includes(page, whole).warnings);
        // mdBook shows nothing of a test that passes, so this cannot wait for the job.
        let all = in_rust(&shown[i], &imported);
        warn(&snippets::left_to_their_crates(project, &all));
        let has_own_crate =
            is_own_crate_due && (uses_own_crate(&shown[i]) || is_own_crate_unused && i == 0);
        let snippets = for_jobs(&all, crates, edition);
        snippet_count += all.iter().filter(|snippet| !snippet.info.contains("ignore")).count();
        let mut keys: Vec<_> = snippets.iter().map(|snippet| snippet.key(&passes)).collect();
        keys.extend(editable::keys(project, &shown[i], &passes));
        keys.extend(runs::key(project, page, &suites, &passes));
        let counts: Vec<_> = keys.iter().filter_map(Key::remembered).collect();
        remembered += counts.iter().sum::<usize>();
        let has_mistakes = !mistakes(project, page, whole).is_empty()
            || uncompiled.iter().any(|it| it.file == page.name);
        if !has_own_crate && counts.len() == keys.len() && !has_mistakes {
            return for_mdbook(all, crates);
        }
        due_pages += 1;
        let names = pages[i..].iter().map(|page| &page.name);
        let names: Vec<_> =
            names.filter(|it| owner::has_page(it) == owner::has_page(&page.name)).collect();
        let job = json!({
            "pages": names, "crates": crates, "edition": edition, "own": has_own_crate, "results": results,
        });
        for_mdbook(all, crates) + &starter(project, &program, &job.to_string())
    };
    let texts = pages.iter().zip(&whole).enumerate().map(stand_in).collect();
    if remembered > 0 {
        eprintln!(
            "note: {remembered} of the notebook's tests have passed with the same inputs, and are remembered. {FRESH}=1 runs them again."
        );
    }
    let job = json!({ "pages": [], "crates": [], "results": results });
    let last = LastChapter {
        title: format!("In all: {} pages with {snippet_count} snippets", pages.len()),
        text: if due_pages > 0 {
            starter(project, &program, &job.to_string())
        } else {
            String::new()
        },
    };
    Ok(StandIns { texts, last })
}

/// Returns the blocks of a page that count as Rust.
fn in_rust(page: &Document, imported: &Imported) -> Vec<Snippet> {
    let has_text_blocks = imported.says(PLAIN_BLOCKS_ARE_TEXT, page.below_src());
    snippets_of(page)
        .into_iter()
        .filter(|snippet| !has_text_blocks || !snippet.info.trim().is_empty())
        .collect()
}

/// Returns those of `all` snippets of a page that a job tests.
fn for_jobs(all: &[Snippet], crates: &[String], edition: Option<&str>) -> Vec<Snippet> {
    let snippets = all.iter().filter(|snippet| !snippet.needs_search_path(crates));
    snippets.map(|snippet| snippet.clone().in_edition(edition)).collect()
}

/// Returns whether a page includes a file of the owner's crate, or has a snippet that names it.
fn uses_own_crate(page: &Document) -> bool {
    let mut files = page.includes().into_iter().flat_map(|it| &it.read);
    files.any(|file| Path::new(file).starts_with(owner::FOLDER))
        || snippets_of(page).iter().any(|snippet| snippet.code.contains(owner::CRATE))
}

/// Returns the snippets that mdBook must test itself, each at its line, because only mdBook knows its option `-L`.
fn for_mdbook(mut snippets: Vec<Snippet>, crates: &[String]) -> String {
    let mut text = String::new();
    snippets.retain(|snippet| snippet.needs_search_path(crates));
    for snippet in &snippets {
        text += &"\n".repeat(snippet.line.saturating_sub(text.lines().count() + 1));
        text += &snippet.block();
    }
    text + &snippets.iter().filter_map(Snippet::block_of_tests).collect::<String>()
}

/// Returns a test that starts `program` as mdBook has started it, but with a job.
fn starter(project: &Project, program: &Path, job: &str) -> String {
    let package = project.code().join("tools/pages");
    let (arguments, variables) = (Vec::from_iter(env::args().skip(1)), environment::hash(project));
    // rustdoc names a test after its heading. In an older edition, it compiles one program for a test instead of two.
    format!(
        "\n# all checks together\n```rust,edition2021\n\
         let arguments: &[&str] = &{arguments:?};\n\
         let status = std::process::Command::new({program:?})\n\
         .args(arguments).env({JOB:?}, {job:?}).env({HANDED_ON:?}, {variables:?}).env(\"CARGO_MANIFEST_DIR\", {package:?})\n\
         .status().expect(\"the notebook's preprocessor can be started\");\n\
         std::process::exit(status.code().unwrap_or(1));\n\
         ```\n"
    )
}

/// Does the job if a chapter's test has started this program. Otherwise returns `None`.
pub(crate) fn run_job(project: &Project) -> Option<Result<()>> {
    let job: Value = serde_json::from_str(&env::var(JOB).ok()?).ok()?;
    let list = |key: &str| serde_json::from_value::<Vec<String>>(job[key].clone()).ok();
    let job = Job {
        pages: list("pages")?,
        crates: list("crates")?,
        edition: job["edition"].as_str().map(str::to_owned),
        has_own_crate: job["own"] == true,
        results: env::current_dir().ok()?.join(job["results"].as_str()?),
    };
    // Cargo looks for its configuration from the current folder upwards, and mdBook has chosen a temporary one.
    env::set_current_dir(project.root()).ok()?;
    Some(job.report(project))
}

impl Job {
    /// Prints the problems of its page, and fails if that has any.
    fn report(&self, project: &Project) -> Result<()> {
        let earlier = fs::read(&self.results).unwrap_or_default();
        let mut results: Results = serde_json::from_slice(&earlier).unwrap_or_default();
        let Some(page) = self.pages.first() else { return repeat_failures(&results) };
        if !results.contains_key(page) {
            let names = if results.is_empty() { slice::from_ref(page) } else { &self.pages };
            results.extend(self.tested(project, names)?);
        }
        let mut messages = results[page].clone();
        if self.has_own_crate && !results.contains_key(owner::FOLDER) {
            let passes = Passes::open(project, &self.crates)?;
            let outcome =
                own_crate::test(project, &self.crates, &passes, small_zoo::option(project))?;
            let failures: Vec<_> = outcome.problems.iter().map(Problem::to_string).collect();
            messages.extend(failures.clone());
            results.insert(owner::FOLDER.into(), failures);
        }
        // Without the file, each job runs its own page.
        let _ = fs::write(&self.results, json!(results).to_string());
        match messages.as_slice() {
            [] => Ok(()),
            messages => Err(anyhow!("{page} fails its test:\n{}", messages.join("\n"))),
        }
    }

    /// Runs the snippets of the pages with these names.
    fn tested(&self, project: &Project, names: &[String]) -> Result<Results> {
        let read = |name: &String| Page::read(project, &project.root().join(name));
        let pages = names.iter().map(read).collect::<Result<Vec<_>, _>>()?;
        let whole: Vec<_> = pages.iter().map(|page| page.with_includes(project)).collect();
        let passes = Passes::open(project, &self.crates)?;
        let (imported, edition) = (Imported::read(project)?, self.edition.as_deref());
        let shown: Vec<_> = whole.iter().map(visible).collect();
        let ours = shown
            .iter()
            .flat_map(|page| for_jobs(&in_rust(page, &imported), &self.crates, edition));
        let mut failures =
            snippets::run(project, &ours.collect::<Vec<_>>(), &self.crates, &passes)?.problems;
        let recorded = if is_fresh_run() { Recorded::RunsAgain } else { Recorded::Counts };
        failures.extend(editable::test(project, &shown, &self.crates, &passes, recorded)?.problems);
        failures.extend(own_crate::uncompiled(project, &shown, &self.crates)?);
        let of_runs = runs::check(project, &pages, &Suites::of(project)?, &passes);
        let messages = |((page, whole), of_runs): ((&Page, &Document), snippets::Outcome)| {
            let mut mistakes = mistakes(project, page, whole);
            mistakes.extend(of_runs.problems);
            let failures = failures.iter().filter(|failure| failure.file == page.name);
            mistakes.iter().chain(failures).map(Problem::to_string).collect()
        };
        Ok(names.iter().cloned().zip(pages.iter().zip(&whole).zip(of_runs).map(messages)).collect())
    }
}

/// Fails with the first lines of each failure, if there are any.
fn repeat_failures(results: &Results) -> Result<()> {
    let brief = |message: &String| {
        let lines = message.lines().filter(|line| !line.trim().is_empty());
        lines.take(REPEATED).collect::<Vec<_>>().join("\n")
    };
    let failures: Vec<_> = results.values().flatten().map(brief).collect();
    ensure!(
        failures.is_empty(),
        "{} failed, as shown in full above:\n{}",
        failures.len(),
        failures.join("\n")
    );
    Ok(())
}

/// Returns the mistakes of a page that fail its test without any compiling.
pub fn mistakes(project: &Project, page: &Page, whole: &Document) -> Vec<Problem> {
    let shown = visible(whole);
    let in_clone = uncommitted::of_page(project, whole, &shown);
    [
        includes(page, whole).failures,
        diagrams::check(&shown).1,
        doubts::of_page(project, whole),
        in_clone,
    ]
    .concat()
}

fn includes(page: &Page, whole: &Document) -> Verdict {
    whole.includes().map_or_default(|includes| Verdict::of(page, includes))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_chapter_counts_the_failures_and_repeats_their_causes() {
        let mut results = Results::from([("src/a.md".into(), vec![])]);
        assert!(repeat_failures(&results).is_ok());
        results
            .insert("src/b.md".into(), vec![format!("src/b.md:7: fails{}", "\nmore".repeat(50))]);
        let said = repeat_failures(&results).unwrap_err().to_string();
        assert!(
            said.starts_with("1 failed")
                && said.contains("src/b.md:7")
                && said.lines().count() < 10
        );
    }
}
