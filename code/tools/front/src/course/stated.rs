//! What a page states about its place in the course.

use super::exercises::Exercise;
use super::markdown::{headings, outside_code, prose};

/// Start of the comment in which a page says what its chapter is about.
const TOPICS: &str = "<!-- topics of the chapter:";

/// All that the outline of the course takes from a page.
#[derive(Clone, Debug, Default)]
pub struct Stated {
    /// The number in its first heading, such as "2.4".
    pub number: Option<String>,
    /// Address of the first video on YouTube that it links.
    pub video: Option<String>,
    /// What its chapter is about.
    pub topics: Option<String>,
    pub exercises: Vec<Exercise>,
}

cache::kept!(Stated { number, video, topics, exercises });

impl Stated {
    /// Reads the `text` of the page with this path below `src/`.
    pub fn on(page: &str, text: &str) -> Self {
        let headings = headings(text);
        let first_word = headings.first().and_then(|it| it.text.split_whitespace().next());
        let is_number =
            |it: &&str| it.contains('.') && it.split('.').all(|n| n.parse::<u32>().is_ok());
        Self {
            number: first_word
                .map(|it| it.trim_end_matches('.'))
                .filter(is_number)
                .map(str::to_owned),
            video: text.contains("youtu").then(|| video(text)).flatten(),
            topics: text.contains(TOPICS).then(|| topics(text)).flatten(),
            exercises: headings.iter().filter_map(|it| Exercise::under(it, page)).collect(),
        }
    }
}

fn video(text: &str) -> Option<String> {
    let is_end = |c: char| c.is_whitespace() || "()<>[]\"'|`".contains(c);
    let mut words = prose(text).into_iter().flat_map(|(_, line)| line.split(is_end));
    let starts =
        ["https://www.youtube.com/watch?", "https://youtube.com/watch?", "https://youtu.be/"];
    words.find(|word| starts.iter().any(|start| word.starts_with(start))).map(str::to_owned)
}

fn topics(text: &str) -> Option<String> {
    let comment = |(_, line): (usize, &str)| {
        Some(line.trim().strip_prefix(TOPICS)?.strip_suffix("-->")?.trim().to_owned())
    };
    outside_code(text).into_iter().find_map(comment)
}
