//! The students and the solutions that are found in a download.

use super::*;
use crate::class::choice::Choice;
use crate::class::download::{Content, Entry};
use std::collections::BTreeSet;
use std::path::Component;

/// Returns a line for each student, with the files to grade or the start of the reason why there are none.
fn students(desk: &Desk, name: &str) -> Vec<String> {
    let (entries, mut lines) = (download::read(&desk.at(name)).unwrap(), Vec::new());
    for submission in Class::of(name, &entries).unwrap().submissions.values() {
        let choice = Choice::of(submission, &HANDOUTS);
        let files = match &choice.solution {
            Ok(it) => {
                assert_ne!(it.source.files[it.source.language.main_file()], BAD, "{}", it.main);
                it.source.files.keys().cloned().collect::<Vec<_>>().join(" ")
            }
            Err(reason) => reason.split(' ').take(2).collect::<Vec<_>>().join(" "),
        };
        let students = submission.students.iter();
        lines
            .extend(students.map(|it| format!("{}|{}|{files}|{}", it.name, it.id, choice.remarks)));
    }
    lines
}

/// Checks a download as a folder and as a zip file, each of them also inside another folder.
#[track_caller]
fn check(files: &Files, expected: &[&str]) {
    let (unpacked, packed) = (Desk::with("lab-submissions", files), Desk::with("", &[]));
    packed.write("lab-submissions.zip", &zip(files));
    assert_eq!(students(&unpacked, "lab-submissions"), expected);
    assert_eq!(students(&packed, "lab-submissions.zip"), expected);
    assert_eq!(students(&unpacked, ""), expected);
    assert_eq!(students(&packed, ""), expected);
}

#[test]
fn moodle_with_and_without_folders() {
    let project = zip(&[("p\\main.py", GOOD), ("__MACOSX/p/main.py", BAD)]);
    let files: &Files = &[
        ("Zoë Ng_1_assignsubmission_file/main.py", GOOD),
        ("Zoë Ng_1_assignsubmission_onlinetext/onlinetext.html", b""),
        ("Zoë Ng_2_assignsubmission_file_/p.ZIP", &project),
        ("Al B._3_assignsubmission_file_link.py", GOOD),
        ("Al B._3_assignsubmission_file_util.py", b"x = 1"),
        ("Cy_4_assignsubmission_onlinetext_onlinetext.html", b""),
    ];
    check(
        files,
        &["Al B.|3|main.py util.py|", "Cy|4|no file|", "Zoë Ng|1|main.py|", "Zoë Ng|2|main.py|"],
    );
}

#[test]
fn canvas_with_late_resubmitted_and_stray_files() {
    let files: &Files = &[
        ("LATE_anon_x7Yz1_5_main.py", GOOD),
        ("bobo_LATE_12_902_main-1.py", GOOD),
        ("bobo_LATE_12_903_util-2.py", b"x = 1"),
        ("cy_13_text.html", b""),
        ("main.py", GOOD),
    ];
    let anonymous = "anon_x7Yz1|anon_x7Yz1|main.py|late";
    check(files, &[anonymous, "bobo|12|main.py util.py|late", "cy|13|no file|", "main||main.py|"]);
}

#[test]
fn blackboard_with_attempts_and_receipts() {
    let files: &Files = &[
        ("Lab_1_a_ng_attempt_2026-01-02-10-00-00_main.py", BAD),
        ("Lab_1_a_ng_attempt_2026-01-03-09-00-00.txt", b"Name: Al Ng (a_ng)\r\n"),
        ("Lab_1_a_ng_attempt_2026-01-03-09-00-00_main(1).py", GOOD),
        ("Lab_1_b_ng_attempt_2026-01-03-09-00-00.txt", b"Name: Bo Ng (b_ng)\r\n"),
        ("Lab_1_cy_attempt_2026-01-03-09-00-00_lib.rs", GOOD),
    ];
    check(
        files,
        &["Al Ng|a_ng|main.py|the last of 2 attempts", "Bo Ng|b_ng|no file|", "cy|cy|lib.rs|"],
    );
}

#[test]
fn gradescope_with_a_group() {
    let metadata = br#"---
submission_1:
  :submitters:
  - :name: "Zo\xEB"
    :sid: '007'
  - :name: Bo
    :sid:
    :email: bo@example.org
  :created_at: &1 2026-01-02 10:00:00.000000000 Z
submission_2:
  :submitters:
  - :name: Cy
    :sid: 9
"#;
    check(
        &[("export/submission_metadata.yml", metadata), ("export/submission_1/main.py", GOOD)],
        &[
            "Zoë|007|main.py|a group of 2",
            "Bo|bo@example.org|main.py|a group of 2",
            "Cy|9|no file|",
        ],
    );
}

#[test]
fn github_classroom_with_whole_projects() {
    let files: &Files = &[
        ("lab-al-ng/src/lib.rs", b"mod log;"),
        ("lab-al-ng/src/log/mod.rs", b"use distsys;"),
        ("lab-al-ng/src/main.rs", b"use distsys; fn main() {}"),
        ("lab-al-ng/tests/own.rs", b"use distsys;"),
        ("lab-al-ng/target/CACHEDIR.TAG", b""),
        ("lab-al-ng/target/lib.rs.d/lib.rs", BAD),
        ("lab-bo/distsys/main.py", GOOD),
        ("lab-bo/distsys/distsys/grader.wasm.gz", b""),
        ("lab-bo/distsys/distsys/start.py", BAD),
        ("lab-cy/.git/HEAD", b""),
    ];
    check(files, &["al-ng|al-ng|lib.rs log/mod.rs|", "bo|bo|main.py|", "cy|cy|no file|"]);
}

#[test]
fn a_choice_between_different_files_is_left_to_the_teacher() {
    let files: &Files = &[
        ("a/main.py", GOOD),
        ("a/main (1).py", BAD),
        ("b/main.py", GOOD),
        ("b/util.py", b"x = 1"),
        ("b/util-1.py", b"x = 2"),
        ("c/main.py", b"from link import Fifo"),
        ("c/link.py", GOOD),
        ("c/test_link.py", BAD),
        ("d/lab_1_2_main.py", GOOD),
        ("d.zip", &zip(&[("main.py", GOOD)])),
    ];
    let copy = "d||main.py|left out lab_1_2_main.py (not used)";
    check(
        files,
        &["a||unclear which|", "b||unclear which|", "c||link.py main.py test_link.py|", copy],
    );
}

#[test]
fn different_files_with_one_name_in_a_zip_file_are_left_to_the_teacher() {
    let mut class = zip(&[
        ("differs/MAIN.py", BAD),
        ("repeats/MAIN.py", GOOD),
        ("single/main.py", GOOD),
        ("differs/main.py", GOOD),
        ("repeats/main.py", GOOD),
        ("spells/main.py", GOOD),
        ("spells\\main.py", BAD),
    ]);
    // `ZipWriter` refuses to repeat a name.
    while let Some(start) = class.windows(4).position(|it| it == b"MAIN") {
        class[start..][..4].make_ascii_lowercase();
    }
    let desk = Desk::with(".", &[("class.zip", &class)]);
    let expected = [
        "differs||cannot read|",
        "repeats||main.py|",
        "single||main.py|",
        "spells||unclear which|",
    ];
    assert_eq!(students(&desk, "class.zip"), expected);
    assert_eq!(students(&desk, ""), expected);
}

#[test]
fn an_untouched_handout_gives_way_to_a_solution() {
    let code = Project::find().unwrap().code();
    let python = shell::read_text(code.join("python/projects/fifo-link/starter.py")).unwrap();
    let python = format!("\u{feff}{}", python.replace('\n', "\r\n"));
    let rust = link().given(&code).unwrap();
    let files: &Files = &[
        ("a/main.py", python.as_bytes()),
        ("a/mine.py", GOOD),
        ("b/lib.rs", include_bytes!("released-handout.rs.txt")),
        ("b/main.py", GOOD),
        ("c/lib.rs", rust.as_bytes()),
        ("d/main.py", python.as_bytes()),
        ("d/mine.rar", b""),
    ];
    let expected = [
        "a||main.py|left out main.py (the untouched handout)",
        "b||main.py|left out lib.rs (the untouched handout)",
        "c||lib.rs|only the untouched handout",
        "d||cannot read|",
    ];
    check(files, &expected);
}

#[test]
fn students_without_code_keep_their_rows() {
    let desk = Desk::with("class", &[("a.zip", b"damaged"), ("b.pdf", b""), (".DS_Store", b"")]);
    for name in ["class/j.doe", "class/j.roe"] {
        fs::create_dir(desk.at(name)).unwrap();
    }
    let expected = ["a||cannot read|", "b||no file|", "j.doe||no file|", "j.roe||no file|"];
    assert_eq!(students(&desk, "class"), expected);
    check(&[("Al_1_assignsubmission_file/grader.wasm.gz", b"")], &["Al|1|no file|"]);
}

#[test]
fn the_project_is_that_of_the_majority() {
    let (raft, link): (&[u8], &[u8]) = (b"class A(RaftNode):", b"class A(FifoLink):");
    let desk = Desk::with("class", &[("a.py", raft), ("b.py", link), ("c.py", link)]);
    let (project, entries) = (Project::find().unwrap(), download::read(&desk.at("class")).unwrap());
    let usual = |entries| usual_template(&project, &Class::of("", entries).unwrap());
    assert_eq!(usual(&entries).unwrap().name, "fifo-link");
    assert!(usual(&entries[..2]).is_err());
}

#[test]
fn no_file_is_lost_and_no_copy_leaves_its_folder_whatever_the_names() {
    let mut random = fastrand::Rng::with_seed(4);
    let pieces =
        ["a/", "é", "/", "../", "C:", "b.zip/", "c_1_2_", "D_3_assignsubmission_file", "main"];
    for _ in 0..200 {
        let paths = (0..8).map(|_| format!("x{}.py", random_text(&mut random, &pieces)));
        let entries: Vec<_> = paths
            .collect::<BTreeSet<_>>()
            .into_iter()
            .map(|path| Entry {
                path,
                content: Content::Read(if random.bool() { GOOD } else { b"x" }.into()),
            })
            .collect();
        let class = Class::of("class", &entries).unwrap();
        let mut listed: Vec<_> = class.unassigned.iter().map(|it| &it.path).collect();
        for submission in class.submissions.values() {
            listed.extend(submission.uploads.iter().map(|it| &it.entry.path));
            for name in
                Choice::of(submission, &HANDOUTS).source().iter().flat_map(|it| it.files.keys())
            {
                assert!(Path::new(name).components().all(|it| matches!(it, Component::Normal(_))));
            }
        }
        listed.sort();
        assert!(listed.into_iter().eq(entries.iter().map(|it| &it.path)));
    }
}

#[test]
fn the_file_with_the_required_name_is_graded() {
    let files: &Files = &[
        ("a_1_1_main.py", GOOD),
        ("a_1_2_main_old.py", BAD),
        ("b_2_3_lib.rs", GOOD),
        ("b_2_4_old.rs", b"use distsys;"),
        ("c_3_5_main-5b1e7c1a-3f0d-4c58-9a41-0d6f2e8b7a11.py", b"import link"),
        ("c_3_6_link-0c9d2f44-71aa-4e0b-8d35-123456789012.py", GOOD),
        ("d_4_7_main.py", GOOD),
        ("d_4_8_same.py", GOOD),
    ];
    let expected = [
        "a|1|main.py|left out main_old.py (not used)",
        "b|2|lib.rs|left out old.rs (not used)",
        "c|3|link.py main.py|",
        "d|4|main.py|left out same.py (not used)",
    ];
    check(files, &expected);
}

#[test]
fn code_that_was_saved_as_text_is_graded_unless_there_is_a_proper_file() {
    let files: &Files = &[
        ("a_1_1_main.py.txt", GOOD),
        ("b_2_2_lib.rs-1.TXT", GOOD),
        ("c_3_3_link.py", GOOD),
        ("c_3_4_main.py.txt", BAD),
        ("d_4_5_main.py", GOOD),
        ("d_4_6_util.py (1).txt", b"x = 1"),
    ];
    check(
        files,
        &[
            "a|1|main.py|",
            "b|2|lib.rs|",
            "c|3|main.py|left out main.py.txt (not used)",
            "d|4|main.py util.py|",
        ],
    );
}

#[test]
fn the_note_on_a_submission_without_code_names_its_contents_and_a_remedy_that_works() {
    for (file, contents, remedy) in [
        ("al_1_link.html", "a link", "al_1_0_main.py"),
        ("al_LATE_1_text.html", "online text", "al_LATE_1_0_main.py"),
        ("al_1_2_code.pdf", "code.pdf", "al_1_2_main.py"),
        (
            "Al_1_assignsubmission_onlinetext_onlinetext.html",
            "online text",
            "Al_1_assignsubmission_onlinetext_main.py",
        ),
        ("al.ipynb", "al.ipynb", "al.py"),
    ] {
        let desk = Desk::with("class", &[(file, b"")]);
        desk.grade();
        let table = desk.read("out/grades.csv");
        assert!(table.contains(&format!("only {contents}.")) && table.contains(remedy), "{table}");
        desk.write(&format!("class/{remedy}"), GOOD);
        assert_eq!((desk.grade().graded, students(&desk, "class").len()), (1, 1), "{file}");
    }
}

#[test]
fn namesakes_are_shown_with_their_ids_but_keep_their_folders() {
    let desk = Desk::with(
        "class",
        &[("al_1_4_main.py", GOOD), ("al_2_5_main.py", GOOD), ("bo_3_6_main.py", GOOD)],
    );
    let entries = download::read(&desk.at("class")).unwrap();
    let class = Class::of("class", &entries).unwrap();
    let choices = class.submissions.values().map(|it| Choice::of(it, &HANDOUTS));
    assert!(choices.map(|it| grading::distinct_names(&it, &class)).eq(["al (1)", "al (2)", "bo"]));
    desk.grade();
    assert_eq!(desk.read("out/grades.csv").matches(",al-").count(), 2);
}
