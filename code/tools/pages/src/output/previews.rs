//! What the head says about pages: a link preview with the title, the first paragraph and a picture, and which pages are optional.

use figures::drawing::escape;
use serde_json::{Value, json};

use crate::index::opening::Opening;

/// The picture of all previews, below `src/`.
const PICTURE: &str = "preview.png";

/// The path under which mdBook renders a page, and its opening.
pub(crate) type Rendered<'a> = (String, &'a Opening);

/// Returns the template for these pages, in the order of the book. `address` is that of the site, if it is known.
pub(crate) fn template(pages: &[Rendered<'_>], address: Option<&str>) -> String {
    let mut text = tag("type", "website") + &tag("site_name", "{{ book_title }}");
    // A preview is made on another site, so only whole addresses are of use.
    if let Some(address) = address {
        text += &tag("image", &literal(&format!("{address}/{PICTURE}")));
        text += "<meta name=\"twitter:card\" content=\"summary_large_image\">\n";
    }
    let entry = |(path, Opening { title, paragraph, .. }): &Rendered<'_>| {
        let url = address.map(|address| format!("{address}/{}", address_of(path)));
        json!([title, paragraph, &url].map(|text| text.as_deref().map(literal)))
    };
    // mdBook renders the first page a second time, as index.html.
    let index = pages.first().map(|first| ("index.md".to_owned(), entry(first)));
    let table: Value =
        pages.iter().map(|page| (page.0.clone(), entry(page))).chain(index).collect();
    let or = |number: u8, other: &str| {
        format!(
            "{{{{#if this.[{number}]}}}}{{{{{{this.[{number}]}}}}}}{{{{else}}}}{{{{@root.{other}}}}}{{{{/if}}}}"
        )
    };
    let tags = tag("title", &or(0, "chapter_title")) + &tag("description", &or(1, "description"));
    let url = address.map_or_default(|_| tag("url", "{{{this.[2]}}}"));
    // One table, because Handlebars takes seconds to read a condition for each of some hundred pages.
    text + &format!("{{{{#with (lookup {table} path)}}}}\n{tags}{url}{{{{/with}}}}\n")
}

/// Returns a tag for each page that is beyond the course, so that the sidebar can leave it out.
pub(crate) fn beyond_the_course(pages: &[Rendered<'_>]) -> String {
    let addresses = pages.iter().filter(|it| it.1.is_beyond).map(|it| literal(&address_of(&it.0)));
    addresses
        .map(|it| format!("<meta name=\"beyond-the-course\" content=\"{it}\">\n"))
        .collect::<Vec<_>>()
        .concat()
}

fn address_of(path: &str) -> String {
    let file = path.trim_start_matches("./").trim_end_matches(".md").replace('\\', "/");
    format!("{}.html", file.replace(' ', "%20"))
}

fn tag(property: &str, content: &str) -> String {
    format!("<meta property=\"og:{property}\" content=\"{content}\">\n")
}

/// Escapes a text for an attribute, and for Handlebars.
fn literal(text: &str) -> String {
    escape(text).replace('{', "&#123;")
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::document::Document;

    #[test]
    fn only_a_site_with_an_address_has_a_picture_and_no_text_is_a_template() {
        let page = Opening::of(&Document::of("# `\"{{a}}\"`\n"));
        let pages = [("my a.md".to_owned(), &page)];
        let published = template(&pages, Some("https://example.org/notes"));
        for wanted in [
            tag("image", "https://example.org/notes/preview.png"),
            r#""my a.md":["&quot;&#123;&#123;a}}&quot;",null,"https://example.org/notes/my%20a.html"]"#.into(),
        ] {
            assert!(published.contains(&wanted), "{wanted} is not in {published}");
        }
        let local = template(&pages, None);
        assert!(!local.contains("og:image") && !local.contains("og:url"), "{local}");
    }
}
