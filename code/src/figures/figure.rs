//! Figures for the notebook: a picture that scrolls, a caption, and a folded transcript.

use super::drawing::{COLOURS, CSS, escape, identifier};
use super::plot::CSS as LINES;
use super::svg::inline;
use super::transcript::transcript;
use super::{Style, Text, Trace};

#[cfg(feature = "histories")]
use super::history::CSS as BARS;
#[cfg(not(feature = "histories"))]
const BARS: &str = "";

/// Returns the HTML of a figure. `id` must be unique on the page and on the page that contains all pages.
///
/// The HTML contains no blank lines, because Markdown would end it there.
pub fn figure(id: &str, caption: &str, trace: &Trace<Text>, style: &Style) -> String {
    let id = identifier(id);
    let title = if style.title.is_empty() { caption } else { &style.title };
    let style = Style { title: title.to_string(), ..style.clone() };
    let (title, caption) = (escape(title), escape(caption));
    let mut html = format!("<figure class=\"run\" id=\"{id}\">\n");
    html += &format!(
        "<div class=\"run-box\" tabindex=\"0\" role=\"region\" aria-label=\"Picture: {title}\">\n"
    );
    html += &inline(&id, trace, &style);
    html += &format!("</div>\n<figcaption>{caption}</figcaption>\n");
    html += "<details>\n<summary>The same run in words</summary>\n<ol>\n";
    for sentence in transcript(trace, &style) {
        html += &format!("<li data-index=\"{}\">{}</li>\n", sentence.index, escape(&sentence.text));
    }
    html + "</ol>\n</details>\n</figure>\n"
}

/// Puts another picture into the same kind of figure. `svg` must not contain blank lines.
pub fn framed(id: &str, svg: &str, caption: &str) -> String {
    let (id, caption) = (identifier(id), escape(caption));
    format!(
        "<figure class=\"run\" id=\"{id}\">\n<div class=\"run-box\" tabindex=\"0\" role=\"region\" aria-label=\"Picture: {caption}\">\n{svg}\n</div>\n\
         <figcaption>{caption}</figcaption>\n</figure>\n",
        svg = svg.trim_end()
    )
}

/// Makes a picture for a page independent of the page, by adding its styles and a background.
pub fn alone(svg: &str) -> String {
    let (start, rest) = svg.split_once('>').unwrap_or((svg, ""));
    let mut start = start.replacen("class=\"run-svg\"", "class=\"run-svg run-alone\"", 1);
    if !start.contains("xmlns=") {
        start = start.replacen("<svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"", 1);
    }
    let bars = if svg.contains("\"hist-") { BARS } else { "" };
    let paper = "<rect class=\"run-paper\" width=\"100%\" height=\"100%\"/>";
    format!("{start}>\n<style>\n{COLOURS}{CSS}{LINES}{bars}</style>\n{paper}{rest}")
}
