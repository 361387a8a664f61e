//! What an edit makes stale, in a copy of the real notebook.

use notes::fixture::Fixture;
use walkdir::WalkDir;

use super::*;

/// The kinds for which the stale files are found within this program.
const KINDS: [Kind; 6] =
    [Kind::Patches, Kind::Stamp, Kind::Map, Kind::Outputs, Kind::Runs, Kind::Golden];

fn copy() -> Fixture {
    let (real, copy) = (Project::find().unwrap(), Fixture::new(&[]));
    for folder in [real.src(), real.code()] {
        let all = WalkDir::new(folder)
            .into_iter()
            .filter_entry(|entry| !front::project::is_folder_of_a_tool(entry.path()));
        for file in all.flatten().filter(|entry| entry.file_type().is_file()) {
            let path = copy.project().root().join(real.name_of(file.path()));
            fs::create_dir_all(path.with_file_name(""))
                .and_then(|()| fs::copy(file.path(), path))
                .unwrap();
        }
    }
    copy
}

#[test]
fn a_comment_makes_nothing_stale_and_an_edit_only_what_runs_it() {
    let copy = copy();
    let project = copy.project();
    let generated = Generated::of(project).unwrap();
    let writers = &generated.derived().unwrap().1;
    generated.keys().unwrap().store(&writers.iter().collect::<Vec<_>>(), writers).unwrap();
    let after = |edit: &dyn Fn(String) -> String| {
        let file = project.code().join("src/algorithms/generals/oral.rs");
        fs::write(&file, edit(fs::read_to_string(&file).unwrap())).unwrap();
        let generated = Generated::of(project).unwrap();
        KINDS.map(|kind| generated.stale(kind).unwrap())
    };
    assert_eq!(after(&|text| text.replace("\nimpl ", "\n// A remark.\nimpl ")).concat(), []);

    let [patches, stamp, map, outputs, runs, golden] = after(&|text| text + "const _: u8 = 1;\n");
    assert_eq!([patches.len(), stamp.len(), map.len(), runs.len()], [0, 1, 0, 0]);
    assert!(
        !outputs.is_empty() && outputs.iter().all(|stale| stale.file.contains("generals")),
        "{outputs:?}"
    );
    let tests = &golden[0].what;
    assert!(
        tests.contains(" generals,")
            && tests.contains("machinery zoo::")
            && !tests.contains(" raft,"),
        "{tests}"
    );
    assert!(
        [&stamp[0], &outputs[0], &golden[0]]
            .iter()
            .all(|stale| stale.what.ends_with("`cargo book bless`"))
    );
}

#[test]
fn a_test_that_writes_through_a_helper_or_a_macro_is_blessed() {
    let writers = Writer::all(&Project::find().unwrap()).unwrap();
    let names: Vec<_> = writers.iter().map(Writer::name).collect();
    for name in ["guarantees detector::", "machinery zoo::topics::", "programs"] {
        assert!(names.iter().any(|found| found == name), "{name} is not among {names:?}");
    }
    assert!(!names.iter().any(|name| name.starts_with("edits")), "it only names the function");
}
