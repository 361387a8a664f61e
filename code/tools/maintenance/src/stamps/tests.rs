//! Edits copies of the files that the committed stamps list.

use notes::fixture::Fixture;

use super::*;

const LOCK: &str = "code/Cargo.lock";

/// A copy of a module and its real inputs, with a fresh stamp: the committed one may be stale during a change.
struct Built(Fixture, Module);

impl Built {
    fn new(module: Module) -> Self {
        let (project, copy) = (Project::find().unwrap(), Fixture::new(&[(module.stamp, "")]));
        let stamp = fs::read_to_string(project.root().join(module.stamp)).unwrap();
        let lock = fs::read_to_string(project.root().join(LOCK)).unwrap();
        let as_locked = |input: &str| {
            let (name, _) = input.strip_prefix(PACKAGE)?.split_once('@')?;
            let (_, rest) = lock.rsplit_once(&format!("name = \"{name}\"\nversion = \""))?;
            Some(format!("{PACKAGE}{name}@{}", rest.split_once('"')?.0))
        };
        let stamp = Stamp::parse(stamp.split_once('\n').unwrap().1);
        let inputs = stamp.0.keys().map(String::as_str);
        let files: BTreeSet<_> =
            inputs.map(|input| as_locked(input).unwrap_or(input.into())).collect();
        for file in files.iter().map(String::as_str).chain([LOCK]) {
            let to = copy.project().root().join(file);
            fs::create_dir_all(to.parent().unwrap()).unwrap();
            if let Ok(bytes) = fs::read(project.root().join(file)) {
                fs::write(to, bytes).unwrap();
            }
        }
        module.write(copy.project(), &files).unwrap();
        Self(copy, module)
    }

    /// Makes these edits, and returns why the module is then stale. `edit` gets the name and the text of each file.
    fn after(&self, files: &[&str], edit: impl Fn(&str, &str) -> String) -> String {
        let path = |file: &str| self.0.project().root().join(file);
        let before: Vec<_> = files.iter().map(|file| fs::read(path(file)).ok()).collect();
        for (file, bytes) in files.iter().zip(&before) {
            let text = String::from_utf8_lossy(bytes.as_deref().unwrap_or_default());
            fs::write(path(file), edit(file, &text)).unwrap();
        }
        let why = self.1.why_stale(self.0.project()).unwrap_or_default();
        for (file, bytes) in files.iter().zip(before) {
            match bytes {
                Some(bytes) => fs::write(path(file), bytes).unwrap(),
                None => fs::remove_file(path(file)).unwrap(),
            }
        }
        why
    }

    fn assert_notices(&self, files: &[&str]) {
        let edit = |file: &str, text: &str| match file.rsplit('.').next().unwrap() {
            "rs" => format!("{text}const EDITED: u8 = 1;\n"),
            "toml" => format!("edited = 1\n{text}"),
            _ => text.lines().take(1).collect(),
        };
        for files in files.chunks(NAMED) {
            let why = self.after(files, edit);
            assert!(files.iter().all(|file| why.contains(file)), "{files:?}: {why}");
        }
    }
}

/// Inputs of the labs and of the grader: code, embedded data, manifests, a build script that may be added, and the compiler's flags.
const OF_BOTH: [&str; 9] = [
    "code/src/algorithms/link/retransmit.rs",
    "code/src/histories/history/linearizability/search.rs",
    "code/src/figures/transcript.rs",
    "code/src/figures/svg/looks.css",
    "code/src/search/guided/injection.rs",
    "code/Cargo.toml",
    "code/src/simulator/Cargo.toml",
    "code/src/simulator/build.rs",
    "code/tools/maintenance/src/labs/build.rs",
];

#[test]
fn the_labs_are_stale_after_an_edit_of_any_input_or_of_a_module() {
    let own = [
        "code/zoo/build.rs",
        "code/web/lab/generated/consensus.js",
        "code/web/lab/generated/common.js",
    ];
    Built::new(LABS).assert_notices(&[&OF_BOTH[..], &own].concat());
}

#[test]
fn the_grader_for_python_is_stale_after_an_edit_of_any_input_or_of_itself() {
    let own = ["code/grader/known-runs.jsonl", "code/python/bridge/src/lib.rs", PYTHON.path];
    Built::new(PYTHON).assert_notices(&[&OF_BOTH[..], &own].concat());
}

#[test]
fn the_viewer_is_stale_after_an_edit_of_its_pictures_or_of_itself() {
    Built::new(VIEWER).assert_notices(&[
        "code/live/viewer/src/run.rs",
        "code/live/lab/src/catalogue/boards.rs",
        "code/src/figures/transcript.rs",
        "code/src/scenarios/raft/labels.rs",
        VIEWER.path,
    ]);
}

#[test]
fn only_the_packages_and_profiles_of_a_module_make_it_stale() {
    for module in MODULES {
        let (runs_all_topics, built) = (module.key.is_none(), Built::new(module));
        let after = |file, old: &str, new: &str| {
            built.after(&[file], |_, text| {
                assert!(text.contains(old), "{old}");
                text.replace(old, new)
            })
        };
        let updated = |name: &str| {
            let entry = format!("name = \"{name}\"\nversion = \"");
            after(LOCK, &entry, &format!("{entry}9"))
        };
        assert!(updated("serde").contains("package serde@"));
        assert_eq!(updated("criterion"), "");
        assert_eq!(after("code/Cargo.toml", "walkdir = \"", "walkdir = \"9"), "");
        assert_eq!(
            after("code/Cargo.toml", "[profile.quick]", "[profile.quick]\nrpath = true"),
            ""
        );
        assert_ne!(after("code/Cargo.toml", "[profile.lab]", "[profile.lab]\nrpath = true"), "");
        assert_ne!(after("code/Cargo.toml", "serde_json = \"", "serde_json = \"9"), "");
        let other_topic = built.0.project().code().join("src/algorithms/generals/oral.rs");
        assert_eq!(other_topic.exists(), runs_all_topics);
    }
}

#[test]
fn comments_and_line_endings_make_nothing_stale() {
    let comment = |file: &str, text: &str| {
        if file.ends_with(".rs") {
            format!("//! New.\n{} // new", text.replacen("{\n", "{ /* new */\n", 1))
        } else {
            format!("# New.\n{}", text.replacen("]\n", "] # new\n", 1))
        }
    };
    let files: Vec<_> = OF_BOTH.into_iter().filter(|it| !it.ends_with(".css")).collect();
    let files: Vec<_> =
        files.into_iter().filter(|it| !it.ends_with("simulator/build.rs")).collect();
    let edit = |file: &str, text: &str| comment(file, text).replace('\n', "\r\n");
    assert_eq!(Built::new(PYTHON).after(&files, edit), "");
}

#[test]
fn a_stamp_that_no_build_has_written_is_refused() {
    let fixture = Fixture::new(&[("a.rs", ""), ("b.rs", ""), (LABS.stamp, "")]);
    LABS.write(fixture.project(), &["a.rs".into(), "b.rs".into()].into()).unwrap();
    let built = Built(fixture, LABS);
    assert_eq!(built.after(&[], |_, _| String::new()), "");
    for lines in [0, 1, 2] {
        let cut = |_: &str, text: &str| text.split_inclusive('\n').take(lines).collect();
        assert!(built.after(&[LABS.stamp], cut).contains("not written by a build"), "{lines}");
    }
}
