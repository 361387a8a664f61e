//! The pages of the zoo: a guarantee, a run in which it is broken, and, folded away, the line that is wrong.

use std::collections::BTreeMap;
use std::fs;

use front::project::Project;
use notes::html;

use super::change::Patch;
use super::{Zoo, pictures};

/// Text at the top of each page. On paper there is nothing to unfold.
const INTRODUCTION: &str = "
<p class=\"on-paper\">The riddles of the zoo are for the screen.</p>

<div class=\"riddles\">

Each riddle is about a mutant: an algorithm of this notebook with one mistake in it. The picture shows a run in which the mutant breaks a
guarantee, or the part of the run that matters. Red words show where this happens. What is wrong in the code? Make a guess, and then unfold the
answer. In the answer, − marks the lines of the notebook, and + the lines of the mutant.

If you click on a picture, it opens on a page of its own, and explains everything that you point at.
";

/// The texts in a run's picture from which its riddle is made.
struct Picture {
    /// The algorithm.
    scenario: String,
    guarantee: String,
    /// The result of the run.
    outcome: String,
    /// Description of the picture, for readers who do not see it.
    description: String,
    width: String,
    height: String,
}

impl Picture {
    fn read(project: &Project, name: &str) -> Result<Self, String> {
        let svg =
            fs::read_to_string(project.root().join(name)).map_err(|e| format!("{name}: {e}"))?;
        Self::of(&svg)
            .ok_or_else(|| format!("{name} does not say what it shows: run `cargo book bless`"))
    }

    fn of(svg: &str) -> Option<Self> {
        let inside = |element: &str| {
            let (_, rest) = svg.split_once(&format!("<{element} "))?.1.split_once('>')?;
            Some(rest.split_once('<')?.0.to_owned())
        };
        let title = inside("title")?;
        let (scenario, rest) = title.split_once(". Guaranteed: ")?;
        let (guarantee, outcome) = rest.split_once(". Here: ")?;
        let [width, height] =
            html::attributes(svg.lines().next()?, &["width", "height"]).try_into().ok()?;
        Some(Self {
            scenario: scenario.to_owned(),
            guarantee: guarantee.to_owned(),
            outcome: outcome.to_owned(),
            description: inside("desc")?,
            width,
            height,
        })
    }
}

impl Zoo {
    /// Returns the riddles of one page, algorithm by algorithm.
    pub(super) fn riddles(&self, project: &Project, page: &str) -> Result<String, String> {
        let mut scenarios: Vec<(String, String)> = Vec::new();
        let mut counts = BTreeMap::new();
        for change in self.changes.iter().filter(|change| change.page == page) {
            let (file, address) = pictures::of(project, change.mutant.name);
            let picture = Picture::read(project, &file)?;
            let count = counts.entry(picture.scenario.clone()).or_insert(0);
            *count += 1;
            let riddle = self.riddle(change, &picture, &address, *count);
            match scenarios.iter_mut().find(|(scenario, _)| *scenario == picture.scenario) {
                Some((_, riddles)) => *riddles += &riddle,
                None => scenarios.push((picture.scenario, riddle)),
            }
        }
        let parts =
            scenarios.iter().map(|(scenario, riddles)| format!("\n## {scenario}\n{riddles}"));
        let parts = parts.collect::<String>();
        Ok(format!("{INTRODUCTION}{parts}\n</div>\n"))
    }

    fn riddle(
        &self,
        Patch { mutant, diff, .. }: &Patch,
        picture: &Picture,
        address: &str,
        number: usize,
    ) -> String {
        let Picture { scenario, guarantee, outcome, description, width, height } = picture;
        let name = mutant.name;
        let mut text = format!(
            "\n### Mutant {number} {{#{name}}}\n\n\
             <p><strong>{scenario}</strong><br>Guaranteed: {guarantee}.<br>Here: {outcome}</p>\n\
             <figure class=\"run\"><div class=\"run-box\"><a href=\"{address}\">\
             <img src=\"{address}\" width=\"{width}\" height=\"{height}\" loading=\"lazy\" alt=\"{description}\">\
             </a></div></figure>\n\n\
             <details>\n<summary>Which line is wrong?</summary>\n\n{}.\n\n```diff\n{diff}```\n",
            capitalised(mutant.bug)
        );
        if let Some(place) = self.lines.place_of(mutant) {
            text += &format!("\n[The page that explains this code](../{place})\n");
        }
        text + "\n</details>\n"
    }
}

/// Capitalises the first letter.
pub(super) fn capitalised(text: &str) -> String {
    let (first, rest) = text.split_at(text.chars().next().map_or(0, char::len_utf8));
    first.to_uppercase() + rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_picture_says_what_was_promised_and_what_came_of_it() {
        let svg = "<svg class=\"x\" width=\"12\" height=\"34\">\n\
                   <title id=\"t\">FIFO link. Guaranteed: order. Here: a &lt; b.</title>\n\
                   <desc id=\"d\">Two nodes.</desc>\n</svg>\n";
        let picture = Picture::of(svg).unwrap();
        let told = [&picture.scenario, &picture.guarantee, &picture.outcome, &picture.description];
        assert_eq!(told, ["FIFO link", "order", "a &lt; b.", "Two nodes."]);
        assert_eq!([picture.width, picture.height], ["12", "34"]);
        assert!(Picture::of("<svg>\n<title id=\"t\">Something else</title>\n").is_none());
    }
}
