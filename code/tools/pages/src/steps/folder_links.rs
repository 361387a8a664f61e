//! Makes each link to a folder without a README lead to a file, because a site cannot list a folder.

use anyhow::Result;
use front::course::is_of_the_course;
use notes::document::{Document, Edits};

use crate::index::public::linked_folder;
use crate::read::Vault;
use crate::read::dialects::{address, retarget, targets};

pub(super) fn edits(page: &Document, vault: &Vault<'_>) -> Result<Edits> {
    let (mut edits, path) = (Edits::default(), page.below_src());
    if is_of_the_course(page.name()) {
        return Ok(edits);
    }
    for (target, bytes) in targets(page) {
        if let Some(file) = linked_folder::file_for(vault, path, &target)? {
            retarget(page.text(), bytes, &target, address(path, &file), &mut edits);
        }
    }
    Ok(edits)
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;
    use crate::index::public::marked;

    #[needs::tools(git)]
    #[test]
    fn a_link_to_a_folder_leads_to_its_public_program_or_its_first_page() {
        let cases = [
            ("[py](py)", "[py](../log/py/main.py)"),
            ("[a](./rs/)", "[a](../log/rs/src/main.rs)"),
            ("[go]: <my go>", "[go]: <../log/my%20go/node.go>"),
            ("[a](two)", "[a](../log/two/src/bin/x.rs)"),
            ("[a](notes)", "[a](../log/notes/b.md)"),
            ("[a](told/)", "[a](../log/told/public.py)"),
            ("[a](draft) [b](ignored) [c](own/)", "[a](draft) [b](ignored) [c](own/)"),
        ];
        let text = cases.map(|(link, _)| link).join("\n\n");
        let summary = "- [L](log/README.md)\n- [B](log/notes/b.md)\n- [A](log/notes/a.md)\n- [O](log/own/README.md)\n";
        let empty = "py/a.py py/main.py rs/build.rs rs/src/main.rs notes/a.md notes/b.md notes/main.py told/main.py \
            told/public.py draft/README.md draft/main.py ignored/main.py own/README.md own/main.py \
            two/src/lib.rs two/src/bin/x.rs";
        let empty: Vec<_> = empty.split(' ').map(|file| format!("src/log/{file}")).collect();
        let mut files = vec![
            ("src/SUMMARY.md", summary),
            (".gitignore", "ignored/\n"),
            ("src/log/README.md", &text),
            ("src/log/my go/node.go", ""),
            ("src/log/diary.md", "---\npublish: false\n---\nSee told/main.py.\n"),
        ];
        files.extend(empty.iter().map(|file| (file.as_str(), "")));
        let fixture = Fixture::new(&files);
        marked::keep_from_git(fixture.project()).unwrap();
        let page = Document::new("src/log/README.md", &text);
        let shown = page.edited(&edits(&page, &Vault::new(fixture.project())).unwrap());
        assert_eq!(shown.text(), cases.map(|(_, link)| link).join("\n\n"));
    }
}
