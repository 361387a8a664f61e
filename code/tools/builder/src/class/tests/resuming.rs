//! The folder of the results, in a first run and in later ones.

use super::*;

fn desk() -> Desk {
    Desk::with("class", &[("al/main.py", GOOD), ("bo/lib.rs", BAD)])
}

#[test]
fn the_tables_have_every_student_and_every_file() {
    let files = [("al_007_1_main.py", GOOD), ("bo_8_2_a.py", GOOD), ("bo_8_3_b.py", BAD)];
    let desk = Desk::with("class", &files);
    desk.write("class/index.html", b"");
    desk.grade();
    let table = desk.read("out/grades.csv");
    let [header, al, bo] = table.lines().collect::<Vec<_>>()[..] else { panic!("{table}") };
    assert!(
        header.starts_with("\u{feff}submission,language,result,steps passed,steps,note,report,")
    );
    assert!(al.starts_with("al_007_1_main.py,Python,passed,5,5,,"), "{al}");
    assert!(al.ends_with("/report.txt,al,'007,al_007_1_main.py,"), "{al}");
    assert!(desk.read(&format!("out/{}", al.split(',').nth(6).unwrap())).contains("al: passed"));
    assert!(bo.contains(",not graded,,5,\"unclear which file to grade: bo_8_2_a.py or "), "{bo}");
    assert!(desk.read("out/files.csv").lines().skip(1).eq([
        "al_007_1_main.py,al,'007,graded",
        "bo_8_2_a.py,bo,8,not used",
        "bo_8_3_b.py,bo,8,not used",
        "index.html,,,no submission"
    ]));
}

#[test]
fn an_interrupted_grading_is_resumed() {
    let desk = desk();
    let mut grader = StandIn { interrupt_after: Some(1), ..StandIn::default() };
    assert!(desk.grade_with(&desk.settings(false, 10), &mut grader).is_err());
    let table = desk.read("out/grades.csv");
    assert!(table.contains("al,Python,passed,5,") && table.contains("bo,Rust,not graded,,"));
    assert_eq!(desk.grade().graded, 1);
    let table = desk.read("out/grades.csv");
    assert!(table.contains("bo,Rust,failed,0,"));
    assert!(!desk.grade().is_prepared);
    assert_eq!(desk.read("out/grades.csv"), table);
}

#[test]
fn only_changed_code_options_or_graders_cause_a_new_grading() {
    let desk = desk();
    desk.grade();
    for (changed, graded) in [
        ("class/al/essay.pdf", 0),
        ("class/al/util.py", 1),
        ("class/al/main.py", 1),
        ("class/aa/main.py", 1),
        ("code/python/distsys/__pycache__/node.pyc", 0),
        ("code/python/distsys/grader.wasm.gz", 2),
        ("code/grader/src/lib.rs", 1),
    ] {
        desk.write(changed, b"new");
        assert_eq!(desk.grade().graded, graded, "{changed}");
    }
    for settings in [desk.settings(true, 10), desk.settings(false, 11)] {
        let mut grader = StandIn::default();
        desk.grade_with(&settings, &mut grader).unwrap();
        assert_eq!(grader.graded, 3);
    }
}

#[test]
fn the_teachers_files_and_edits_stay() {
    let desk = desk();
    desk.grade();
    let table = desk.read("out/grades.csv");
    let report = format!("out/{}", table.split(',').find(|it| it.ends_with(".txt")).unwrap());
    let edited = ["out/grades.csv", "out/notes.txt", &report];
    for name in edited {
        desk.write(name, b"mine");
    }
    desk.write("out/grades-2.csv", table.as_bytes());
    desk.write("class/al/main.py", BAD);
    desk.grade();
    assert_eq!(edited.map(|name| desk.read(name)), ["mine"; 3]);
    assert_eq!(desk.read("out/grades-2.csv"), table);
    assert!(desk.read("out/grades-3.csv").contains("al,Python,failed,0,"));
}

#[test]
fn results_stay_out_of_the_class_and_of_foreign_folders() {
    let desk = desk();
    desk.write("class-grades/grades.csv", b"");
    for _ in 0..2 {
        assert_eq!(
            Output::open(&desk.at("class"), None).unwrap().folder,
            desk.at("class-grades-2")
        );
    }
    for out in ["class-grades", "class/new/out"] {
        assert!(Output::open(&desk.at("class"), Some(&desk.at(out))).is_err(), "{out}");
    }
}

#[test]
fn a_grading_locks_its_folder() {
    let desk = desk();
    let output = Output::open(&desk.at("class"), None).unwrap();
    let journal = File::open(output.cache().join("tables.txt")).unwrap();
    assert!(matches!(journal.try_lock(), Err(fs::TryLockError::WouldBlock)));
}
