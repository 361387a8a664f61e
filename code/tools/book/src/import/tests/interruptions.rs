//! An import that ends in the middle of its copying. Nothing that would tidy up gets to run.

use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};

use super::commits::{repository, staged};
use super::*;

/// Copies all that is due, and ends before anything else is stored.
fn interrupted(fixture: &Fixture) {
    let project = fixture.project();
    let (from, name, is_inside) = find(project, &project.root().join("v")).unwrap();
    let mut import = Import {
        books: Vec::new(),
        project,
        from: from.clone(),
        name,
        is_inside,
        showing_comments: BTreeSet::new(),
        report: Vec::new(),
    };
    let copy_and_end = |hashes: &mut Hashes| -> Result<()> {
        let selection = selection::files(&mut import, &BTreeSet::from(["a.md".into()]))?;
        copy::run(&mut import, &selection, hashes)?;
        resume_unwind(Box::new("interrupted"))
    };
    assert!(
        catch_unwind(AssertUnwindSafe(|| record::update(project, &from, copy_and_end))).is_err()
    );
}

#[needs::tools(git)]
#[test]
fn git_gets_nothing_private_and_the_next_import_completes_the_work() {
    let fixture = repository(&[("v/diary.md", &format!("{DRAFT}SECRET"))]);
    for version in ["one", "two"] {
        write(&fixture, "v/a.md", version);
        interrupted(&fixture);
        assert!(read(&fixture, "src/v/diary.md").contains("SECRET"));
        let commit = staged(&fixture);
        assert!(!commit.contains("SECRET") && !commit.contains("diary"), "{commit}");
    }
    write(&fixture, "src/v/.unfinished-1.md", "SECRET");
    write(&fixture, "v/a.md", "three");
    let report = import(&fixture, "v").0;
    assert!(!report.contains("warning") && !report.contains("unfinished"), "{report}");
    assert!(staged(&fixture).contains("+three"));
    assert_eq!(files_below(&fixture.project().src().join("v"), &mut Vec::new()).unwrap().len(), 2);
}

#[test]
fn the_owner_s_files_are_replaced_and_never_rewritten() {
    let fixture = imported();
    let (root, files) = (fixture.project().root(), ["src/SUMMARY.md", "own/imports.json"]);
    let before = files.map(|file| read(&fixture, file));
    // A second name of a file keeps the old text only if nothing is written into that file.
    let links = files.map(|file| file.replace('/', "-"));
    for (file, link) in files.iter().zip(&links) {
        fs::hard_link(root.join(file), root.join(link)).unwrap();
    }
    write(&fixture, "v/b.md", "");
    import(&fixture, "v");
    assert!(files.iter().zip(&before).all(|(file, old)| read(&fixture, file) != *old));
    assert_eq!(links.map(|link| read(&fixture, &link)), before);
}
