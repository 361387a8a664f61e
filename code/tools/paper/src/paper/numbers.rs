//! The page numbers of link targets, read from a PDF that Chromium has written.

use std::collections::BTreeMap;

/// Returns the number of the page for each target. Chromium compresses only the pages' contents, so the rest can be
/// read as text.
pub(super) fn numbers(pdf: &[u8]) -> BTreeMap<String, usize> {
    let text = String::from_utf8_lossy(pdf);
    let mut pages = BTreeMap::new();
    let mut targets = BTreeMap::new();
    for object in text.split("endobj") {
        let Some((head, body)) = object.split_once(" 0 obj") else { continue };
        let id = head.rsplit(char::is_whitespace).next().unwrap_or_default();
        let body = body.trim_start();
        if body.starts_with("<</Type /Page\n") {
            pages.insert(id, pages.len() + 1);
        }
        for (name, page) in targets_in(body) {
            targets.insert(name, page);
        }
    }
    let number = |(name, page)| Some((decoded(name), *pages.get(page)?));
    targets.into_iter().filter_map(number).collect()
}

/// Returns the entries of a dictionary of targets, as in `/name [7 0 R /XYZ 6 826 0]`: the name and the object of the
/// page.
fn targets_in(body: &str) -> Vec<(&str, &str)> {
    let parts: Vec<_> = body.split(" 0 R /XYZ ").collect();
    let entries = parts.iter().take(parts.len() - 1).filter_map(|part| {
        let (before, page) = part.rsplit_once(" [")?;
        Some((before.rsplit_once('/')?.1, page))
    });
    entries.collect()
}

/// Returns a name without its escapes: `#2e` is a full stop.
fn decoded(name: &str) -> String {
    let mut parts = name.split('#');
    let mut bytes = parts.next().unwrap_or_default().as_bytes().to_vec();
    for part in parts {
        let code = part.get(..2).and_then(|code| u8::from_str_radix(code, 16).ok());
        bytes.extend(code);
        bytes.extend(part.get(2..).unwrap_or_default().as_bytes());
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn targets_get_the_numbers_of_their_pages() {
        let pdf = b"%PDF-1.4\n2 0 obj\n<</Type /Page\n/Tabs /S>>\nendobj\n7 0 obj\n<</Type /Page\n/A 6 0 R>>\nendobj\n\
            12 0 obj\n<</Type /Pages\n/Kids [2 0 R 7 0 R]>>\nendobj\n\
            13 0 obj\n<</x [7 0 R /XYZ 6 826.16998 0]\n/y#2ez [2 0 R /XYZ 6 20 0]>>\nendobj\n";
        let expected = [("x".to_owned(), 2), ("y.z".to_owned(), 1)];
        assert_eq!(numbers(pdf), BTreeMap::from(expected));
    }
}
