//! Rebuilds pages when their sources change: first the edited ones, then all.

use std::cell::Cell;
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use loopback::Snapshot;

use super::changes::Changes;
use super::pages::Builder;
use super::server::Notebook;

/// Watches the files for ever. A failed build leaves the old pages in place. `built` is the files' state before the
/// first build, since they may have changed in the meantime.
pub(super) fn rebuild_on_change(
    root: &Path,
    mut built: Snapshot,
    builder: &mut Builder,
    notebook: &Arc<Notebook>,
) {
    // Whether files that every page uses have changed since the last complete build.
    let mut concerns_all = false;
    let mut is_complete = true;
    let mut changes = Changes::new();
    loop {
        let seen = if is_complete {
            changes.after(&built)
        } else {
            // The editor may not have saved all files yet.
            std::thread::sleep(Snapshot::GLANCE);
            built.again()
        };
        if seen != built {
            println!("Files have changed: building again …");
            if code_has_changed(root, &built, &seen) {
                notebook.stop_labs();
                notebook.prepare_library();
            }
            match edited(root, &built, &seen) {
                Some(pages) => show_first(root, builder, &pages),
                None => concerns_all = true,
            }
            notebook.wake_pages();
            built = seen;
        }
        is_complete = match builder.build(&has_changed_since(&built)) {
            Ok(Some(pages)) => {
                notebook.show(pages, std::mem::take(&mut concerns_all));
                true
            }
            Ok(None) => false,
            Err(error) => {
                eprintln!("{error:#}. The pages stay as they were.");
                true
            }
        };
    }
}

/// Returns a function that reports whether files have changed. It scans all of them at most once per interval, however often it is
/// called.
fn has_changed_since(built: &Snapshot) -> impl Fn() -> bool {
    let looked = Cell::new(Instant::now());
    move || {
        if looked.get().elapsed() < Snapshot::INTERVAL {
            return built.has_edited_page();
        }
        let has_changed = built.again() != *built;
        looked.set(Instant::now());
        has_changed
    }
}

/// Builds and shows these pages before the other pages, which may depend on them.
fn show_first(root: &Path, builder: &Builder, pages: &[String]) {
    if pages.is_empty() {
        return;
    }
    // If this fails, the full build fails too and reports the error.
    if builder.build_only(pages, first_page(root).as_deref()).is_ok() {
        println!("New: {}. The search index and the other pages follow.", pages.join(", "));
    }
}

/// Returns the first page in SUMMARY.md, which mdBook also writes to index.html.
fn first_page(root: &Path) -> Option<String> {
    let summary = shell::read_text(root.join("src/SUMMARY.md")).ok()?;
    let (_, rest) = summary.split_once("](")?;
    Some(rest.split_once(')')?.0.trim_start_matches("./").to_owned())
}

/// Returns the pages that were edited, or that embed or run a file that was, as in `ch01/page.md`; nothing if other files changed,
/// too.
fn edited(root: &Path, before: &Snapshot, now: &Snapshot) -> Option<Vec<String>> {
    if !before.paths().eq(now.paths()) {
        return None;
    }
    let mut changed = before.changes(now);
    let source = root.join("src");
    let is_page = |path: &Path| {
        path.starts_with(&source)
            && path.extension().is_some_and(|extension| extension == "md")
            && !path.ends_with("SUMMARY.md")
    };
    let code: Vec<_> =
        changed.extract_if(.., |path| path.extension().is_some_and(|e| e == "rs")).collect();
    if !changed.iter().all(|path| is_page(path)) {
        return None;
    }
    for page in now.paths().filter(|path| !code.is_empty() && is_page(path)) {
        let text = shell::read_text(page).unwrap_or_default();
        let mut names = code.iter().filter_map(|path| path.file_stem()?.to_str());
        let is_shown = |name| {
            [format!("{name}.rs"), format!("#run {name}")].iter().any(|it| text.contains(it))
        };
        if names.any(is_shown) && !changed.contains(&page) {
            changed.push(page);
        }
    }
    let name = |path: &Path| Some(path.strip_prefix(&source).ok()?.to_str()?.replace('\\', "/"));
    changed.into_iter().map(name).collect()
}

/// Scans the files of the notes, of the code and of the owner's theme.
pub(super) fn look(root: &Path) -> Snapshot {
    Snapshot::of(
        ["book.toml", "src", "code", pages::output::theme::OWN].map(|name| root.join(name)).into(),
    )
    .without(root.join(pages::paths::HEAD))
}

/// Returns whether a file of the code has changed.
fn code_has_changed(root: &Path, before: &Snapshot, now: &Snapshot) -> bool {
    before.changes(now).iter().any(|path| path.starts_with(root.join("code")))
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    struct Folder(tempfile::TempDir);

    impl Folder {
        fn new() -> Self {
            let root = tempfile::tempdir().unwrap();
            for folder in ["src/sub", "code/src", "code/target", "code/tests/browser/node_modules"]
            {
                fs::create_dir_all(root.path().join(folder)).unwrap();
            }
            Folder(root)
        }

        fn write(&self, name: &str, text: &str) {
            fs::write(self.0.path().join(name), text).unwrap();
        }
    }

    #[test]
    fn a_change_is_seen_in_the_notes_and_in_the_code_but_not_in_what_tools_make() {
        let folder = Folder::new();
        let root = folder.0.path();
        let empty = look(root);
        for made in ["code/target/x", "code/tests/browser/node_modules/x", "src/.swap", "x"] {
            folder.write(made, "");
        }
        fs::create_dir_all(root.join(pages::paths::HEAD).parent().unwrap()).unwrap();
        folder.write(pages::paths::HEAD, "");
        assert!(look(root) == empty && empty.again() == empty);
        folder.write("src/page.md", "");
        let with_page = look(root);
        assert!(with_page != empty && !code_has_changed(root, &empty, &with_page));
        folder.write("src/page.md", "longer");
        assert!(with_page.changes(&look(root)) == [root.join("src/page.md")]);
        folder.write("code/src/lib.rs", "");
        let with_code = look(root);
        assert!(code_has_changed(root, &with_page, &with_code));
        fs::remove_file(root.join("code/src/lib.rs")).unwrap();
        assert!(code_has_changed(root, &with_code, &look(root)));
    }

    #[test]
    fn only_the_pages_that_were_edited_or_show_edited_code_come_first() {
        let folder = Folder::new();
        let root = folder.0.path();
        folder.write("src/SUMMARY.md", "# S\n\n[One](./one.md)\n- [Two](sub/two.md)\n");
        folder.write("src/one.md", "one");
        folder.write("src/sub/two.md", "{{#include ../../code/src/fifo.rs}}");
        folder.write("code/src/fifo.rs", "");
        folder.write("src/style.css", "");
        assert_eq!(first_page(root).as_deref(), Some("one.md"));
        let edited_by = |name: &str| {
            let before = look(root);
            let text = fs::read_to_string(root.join(name)).unwrap_or_default();
            folder.write(name, &(text + " more"));
            edited(root, &before, &look(root))
        };
        assert_eq!(edited_by("src/one.md"), Some(vec!["one.md".to_owned()]));
        assert_eq!(edited_by("code/src/fifo.rs"), Some(vec!["sub/two.md".to_owned()]));
        folder.write("src/runs.md", "{{#run ring --seed 3}}");
        folder.write("code/src/ring.rs", "");
        assert_eq!(edited_by("code/src/ring.rs"), Some(vec!["runs.md".to_owned()]));
        for concerns_all in ["src/SUMMARY.md", "src/style.css", "src/new.md"] {
            assert_eq!(edited_by(concerns_all), None, "{concerns_all}");
        }
    }
}
