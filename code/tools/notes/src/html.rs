//! Minimal helpers for HTML.

/// Returns the values of the named attributes, in document order.
pub fn attributes(html: &str, names: &[&str]) -> Vec<String> {
    let mut values = Vec::new();
    for (at, _) in html.match_indices("=\"") {
        let name = html[..at].rsplit(|c: char| c.is_whitespace()).next().unwrap_or_default();
        let value = html[at + 2..].split('"').next().unwrap_or_default();
        if names.contains(&name) {
            values.push(value.to_owned());
        }
    }
    values
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn attributes_are_found_by_name() {
        let html = "<a class=\"x\" href=\"y.md\"><img\nsrc=\"z.png\" data-src=\"no\">";
        assert_eq!(attributes(html, &["href", "src"]), ["y.md", "z.png"]);
    }
}
