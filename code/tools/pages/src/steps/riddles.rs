//! The pages of the zoo: a guarantee, a run in which it is broken, and, folded away, the line that is wrong.

use std::collections::BTreeMap;

use figures::drawing::escape;
use front::project::Project;
use notes::document::{Document, Edits};
use notes::html;

use crate::cache::Cache;
use crate::index::zoo::change::Patch;
use crate::index::zoo::{Zoo, pictures};

/// Text at the top of each page. On paper there is nothing to unfold.
const INTRODUCTION: &str = "
<p class=\"on-paper\">The riddles of the zoo are for the screen.</p>

<div class=\"riddles\">

Each riddle is about a mutant: an algorithm of this notebook with one mistake in it. The picture shows a run in which the mutant breaks a
guarantee, or the part of the run that matters. <span class=\"word-fault\">Red words</span> show where this happens, so crashes and other faults are not red here. What is wrong in the code? Make a guess, and then unfold the
answer. In the answer, − marks the lines of the notebook, and + the lines of the mutant.

A label that has no room is shortened or left out. To see its full text, select the arrow or the event, or step through the run with the
left and right arrow keys.
";

/// Loads the script on a page of the zoo. The page for printing is in the root, and keeps the images.
const SCRIPT: &str = "<script>addEventListener('DOMContentLoaded', () => { \
    if (path_to_root) document.head.appendChild(document.createElement('script')).src = path_to_root + 'lab/riddles.js'; })</script>";

/// The file with the texts of all riddles, one JSON object a line. The test that draws the pictures writes it.
const TEXTS: &str = "code/tests/golden/zoo-riddles.jsonl";

/// The texts that stand above a mutant's picture, escaped for HTML.
struct Texts {
    /// The algorithm.
    scenario: String,
    guarantee: String,
    /// The result of the run.
    outcome: String,
}

impl Texts {
    /// Returns the texts of all mutants, by their names.
    fn read(project: &Project) -> Result<BTreeMap<String, Self>, String> {
        let file =
            shell::read_text(project.root().join(TEXTS)).map_err(|e| format!("{TEXTS}: {e}"))?;
        let texts = |(number, line)| {
            Self::of(line)
                .ok_or_else(|| format!("{TEXTS}:{number} is no riddle: run `cargo book bless`"))
        };
        (1..).zip(file.lines()).map(texts).collect()
    }

    fn of(line: &str) -> Option<(String, Self)> {
        let mut fields: BTreeMap<String, String> = serde_json::from_str(line).ok()?;
        let text = |name: &str| fields.get(name).map(|text| escape(text));
        let texts = Self {
            scenario: text("scenario")?,
            guarantee: text("guarantee")?,
            outcome: text("outcome")?,
        };
        Some((fields.remove("mutant")?, texts))
    }
}

/// The properties of a run's picture that a page needs to embed it.
struct Picture {
    /// Description of the picture, for readers who do not see it.
    description: String,
    width: String,
    height: String,
    /// Height of its layout for a phone, which the page keeps free until `riddles.js` has loaded that.
    narrow_height: String,
}

impl Picture {
    fn read(project: &Project, name: &str) -> Result<Self, String> {
        let svg =
            shell::read_text(project.root().join(name)).map_err(|e| format!("{name}: {e}"))?;
        Self::of(&svg)
            .ok_or_else(|| format!("{name} does not say what it shows: run `cargo book bless`"))
    }

    fn of(svg: &str) -> Option<Self> {
        let (_, rest) = svg.split_once("<desc ")?.1.split_once('>')?;
        let [width, height] =
            html::attributes(svg.lines().next()?, &["width", "height"]).try_into().ok()?;
        let narrow = svg.lines().rfind(|line| line.starts_with("<svg"))?;
        let narrow_height = html::attributes(narrow, &["height"]).pop()?;
        Some(Self { description: rest.split_once('<')?.0.to_owned(), width, height, narrow_height })
    }
}

/// Adds the riddles to a page of the zoo, algorithm by algorithm.
pub(super) fn edits(page: &Document, zoo: &Zoo, cache: &Cache<'_>) -> Result<Edits, String> {
    let (project, mut edits) = (cache.project(), Edits::default());
    if !Zoo::has_riddles(page.below_src()) {
        return Ok(edits);
    }
    let modules =
        Zoo::mutants_of(page.below_src()).map(|it| format!("code/src/algorithms/{}", it.module));
    cache.depend_on(&modules.collect::<Vec<_>>());
    cache.depend_on(&[TEXTS, pictures::PUBLIC, pictures::STORED]);
    let mut scenarios: Vec<(String, String)> = Vec::new();
    let (all, mut counts) = (Texts::read(project)?, BTreeMap::new());
    for change in zoo.riddles(page.below_src()) {
        let name = change.mutant.name;
        let texts =
            all.get(name).ok_or_else(|| format!("{TEXTS} lacks {name}: run `cargo book bless`"))?;
        let (file, address) = pictures::of(project, name);
        let picture = Picture::read(project, &file)?;
        edits.files.extend(pictures::copy(project, name));
        let count = counts.entry(&texts.scenario).or_insert(0);
        *count += 1;
        let riddle = riddle(zoo.place_of(change), change, texts, &picture, &address, *count);
        match scenarios.iter_mut().find(|(scenario, _)| *scenario == texts.scenario) {
            Some((_, riddles)) => *riddles += &riddle,
            None => scenarios.push((texts.scenario.clone(), riddle)),
        }
    }
    let parts = scenarios.iter().map(|(scenario, riddles)| format!("\n## {scenario}\n{riddles}"));
    let parts = parts.collect::<String>();
    edits.append(&format!("\n{INTRODUCTION}{parts}\n{SCRIPT}\n</div>\n"));
    Ok(edits)
}

fn riddle(
    place: Option<String>,
    Patch { mutant, diff, .. }: &Patch,
    Texts { scenario, guarantee, outcome }: &Texts,
    picture: &Picture,
    address: &str,
    number: usize,
) -> String {
    let Picture { description, width, height, narrow_height } = picture;
    let name = mutant.name;
    let mut text = format!(
        "\n### Riddle {number} {{#{name}}}\n\n\
             <p><strong>{scenario}</strong><br><span class=\"word-delivery\">Guaranteed:</span> {guarantee}.<br>\
             <span class=\"word-fault\">Here:</span> {outcome}</p>\n\
             <figure class=\"run riddle\" style=\"--narrow-height: {narrow_height}px\"><div class=\"run-box\"><a href=\"{address}\">\
             <img src=\"{address}\" width=\"{width}\" height=\"{height}\" loading=\"lazy\" alt=\"{description}\">\
             </a></div></figure>\n\n\
             <details>\n<summary>Which line is wrong?</summary>\n\n{}.\n\n```diff\n{diff}```\n",
        capitalised(mutant.bug)
    );
    if let Some(place) = place {
        text += &format!("\n[The page that explains this code](../{place})\n");
    }
    text + "\n</details>\n"
}

/// Capitalises the first letter.
pub(crate) fn capitalised(text: &str) -> String {
    let (first, rest) = text.split_at(text.chars().next().map_or(0, char::len_utf8));
    first.to_uppercase() + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_texts_of_a_riddle_may_contain_anything() {
        let line = r#"{"guarantee":"order. Here: too","mutant":"m","outcome":"a < b.","scenario":"FIFO link"}"#;
        let (mutant, Texts { scenario, guarantee, outcome }) = Texts::of(line).unwrap();
        assert_eq!(
            [mutant, scenario, guarantee, outcome],
            ["m", "FIFO link", "order. Here: too", "a &lt; b."]
        );
        assert!(Texts::of(r#"{"mutant":"m"}"#).is_none());
    }

    #[test]
    fn a_picture_has_a_size_and_a_description() {
        let svg = "<svg class=\"x\" width=\"12\" height=\"34\">\n<desc id=\"d\">Two nodes.</desc>\n<svg width=\"5\" height=\"67\">\n</svg>\n</svg>\n";
        let picture = Picture::of(svg).unwrap();
        assert_eq!(
            [picture.width, picture.height, picture.narrow_height, picture.description],
            ["12", "34", "67", "Two nodes."]
        );
        assert!(Picture::of("<svg>\n<title id=\"t\">Something else</title>\n").is_none());
    }
}
