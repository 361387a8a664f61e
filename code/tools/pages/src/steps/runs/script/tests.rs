use notes::fixture::Fixture;

use super::*;

const PAGE: &str = "src/ex/README.md";

/// Counts its runs in a file outside its folder.
const COUNTS: &str =
    "import os\nopen(os.path.join(os.pardir, os.pardir, 'runs'), 'a').write('.')\n";

struct Exercise(Fixture);

impl Exercise {
    fn new(main: &str) -> Self {
        let files = [(PAGE, ""), ("src/ex/main.py", &format!("{COUNTS}{main}")), ("runs", "")];
        Self(Fixture::new(&files))
    }

    fn write(&self, name: &str, text: &str) {
        fs::write(self.0.project().src().join(name), text).unwrap();
    }

    /// Returns the page's HTML or the error, as a new build finds it.
    fn built(&self, words: &str) -> String {
        let project = self.0.project();
        let script = Script::named(project, PAGE, words).unwrap().unwrap();
        html(&Cache::open(project, true), PAGE, &script)
            .unwrap_or_else(|error| format!("{error:#}"))
    }

    fn runs(&self) -> u64 {
        fs::metadata(self.0.project().root().join("runs")).unwrap().len()
    }
}

#[test]
#[ignore = "needs Python"]
fn a_script_runs_again_after_a_change_in_its_folder_and_only_then() {
    let exercise =
        Exercise::new("import sys, words\nprint(words.A, open('b.txt').read(), sys.argv[1:])");
    exercise.write("ex/words.py", "A = 'ä<b>'");
    exercise.write("ex/b.txt", "old");
    let shown = exercise.built("main.py '$HOME; a'");
    assert!(shown.contains("ä&lt;b&gt; old [") && shown.contains("$HOME; a"), "{shown}");
    exercise.write("ex/README.md", "More prose.");
    assert_eq!((exercise.built("main.py '$HOME; a'"), exercise.runs()), (shown, 1));
    exercise.write("ex/b.txt", "new");
    assert!(exercise.built("main.py '$HOME; a'").contains("new ["));
    exercise.write("ex/words.py", "A = 'ö<b>'");
    assert!(exercise.built("main.py '$HOME; a'").contains("ö&lt;b&gt; new ["));
    assert!(!exercise.0.project().src().join("ex/__pycache__").exists());
}

#[test]
#[ignore = "needs Python"]
fn a_module_in_the_folder_above_counts_if_the_script_looks_there() {
    let exercise = Exercise::new("import sys\nsys.path.append('..')\nimport common");
    for word in ["old", "new"] {
        exercise.write("common.py", &format!("print('{word}')"));
        assert!(exercise.built("main.py").contains(word));
    }
}

#[test]
#[ignore = "needs Python"]
fn a_script_that_writes_a_new_file_in_each_run_comes_to_rest() {
    for ending in ["", "raise ValueError"] {
        let exercise = Exercise::new(&format!("open(f'{{len(os.listdir())}}.log', 'w')\n{ending}"));
        (0..4).for_each(|_| drop(exercise.built("main.py")));
        assert_eq!(exercise.runs(), 2);
    }
}

#[test]
#[ignore = "needs Python"]
fn a_failure_has_its_traceback_after_any_amount_of_output_and_is_tried_again() {
    let exercise =
        Exercise::new("print('\\x1b[31mline\\x1b[0m\\n' * 300_000)\nassert 1 > 2, 'so wrong'");
    let error = exercise.built("main.py");
    assert!(error.starts_with("src/ex/main.py fails: AssertionError: so wrong\n… "), "{error}");
    assert!(error.contains("\nline\n") && error.contains("File \"main.py\", line 4"), "{error}");
    assert!(error.lines().count() <= LINES_OF_A_FAILURE + 2);
    exercise.built("main.py");
    assert_eq!(exercise.runs(), 2);
}

#[test]
#[ignore = "needs Python"]
fn a_script_has_limits() {
    let error = Exercise::new("while True: print('x' * 100_000)").built("main.py");
    assert!(error.starts_with("src/ex/main.py fails: it was stopped after printing 64 MB"));
    assert!(error.len() < 100_000);
    assert!(
        Exercise::new("input()")
            .built("main.py")
            .contains("fails: EOFError: a page gives it no input")
    );
    if cfg!(target_os = "linux") {
        assert!(Exercise::new("bytes(3 << 30)").built("main.py").contains("fails: MemoryError"));
    }
}

#[test]
fn arguments_are_split_as_the_crate_shlex_does() {
    for seed in 0..5000 {
        let text = notes::stock::shuffled(&["a", "é", " ", "\t", "'", "\"", "\\", "$"], 8, seed);
        assert_eq!(front::script::split(&text), shlex::split(&text), "{text:?}");
    }
}
