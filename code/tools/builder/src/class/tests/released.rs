//! A folder of results in version 1.
//!
//! Release `00d825d5` graded the class in `tests/format-1`. The teacher then edited `grades.csv` and Al's report, added
//! `notes.txt`, and graded again, which wrote `grades-2.csv`. Never write these files anew.

use super::*;
use std::collections::BTreeMap;

/// Returns the contents of every file below `folder`, including hidden ones, by its path from `root`.
fn files_below(root: &Path, folder: &str) -> BTreeMap<String, String> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(root.join(folder)).unwrap().map(Result::unwrap) {
        let name = format!("{folder}/{}", entry.file_name().display());
        if entry.path().is_dir() {
            files.extend(files_below(root, &name));
        } else {
            files.insert(name, fs::read_to_string(entry.path()).unwrap());
        }
    }
    files
}

fn desk() -> Desk {
    let stored = shell::package_folder().join("tests/format-1");
    let desk = Desk::with("class", &[]);
    for (name, text) in ["class", "out"].iter().flat_map(|it| files_below(&stored, it)) {
        desk.write(&name, text.as_bytes());
    }
    desk
}

#[test]
fn the_marks_of_version_1_keep_their_meaning() {
    let desk = desk();
    let output = Output::open(&desk.at("class"), Some(&desk.at("out"))).unwrap();
    for (report, result, passed, note) in [
        ("al-290bf4672571", "failed", Some(0), "step 4"),
        ("bo-6921a6c358c2", "not graded", None, "the file is empty"),
        ("di-b6c4255c44aa", "passed", Some(5), ""),
    ] {
        let grade = marks::Grade::of(link(), &output.marks(report).unwrap());
        assert_eq!((grade.result, grade.passed), (result, passed), "{report}");
        assert!(grade.note.contains(note), "{report}: {}", grade.note);
    }
}

#[test]
fn a_later_grading_loses_nothing_of_version_1() {
    let desk = desk();
    let before = files_below(desk.0.path(), "out");
    desk.write("class/ed/main.py", GOOD);
    // The grader has changed since, so the three earlier programs are graded again too.
    assert_eq!(desk.grade().graded, 4);

    for (name, old) in &before {
        let new = desk.read(name);
        match name.as_str() {
            "out/.grading/tables.txt" => assert!(new.starts_with(old), "{name}: {new}"),
            "out/grades-2.csv" | "out/files.csv" => {
                let students = new.lines().skip(1).filter_map(|row| row.split([',', '/']).next());
                assert!(students.eq(["al", "bo", "cy", "di", "ed"]), "{name}: {new}");
            }
            _ => assert_eq!(&new, old, "{name}"),
        }
    }
    // Cy handed in no code, so that report depends on no grader and still applies.
    assert!(desk.read("out/grades-2.csv").contains("cy-181bb1882808/report.txt"));
}
