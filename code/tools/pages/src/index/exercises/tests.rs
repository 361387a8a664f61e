use std::{env, fs, process};

use super::*;
use crate::course::Exercises;

/// A notebook in a temporary folder.
struct Notebook(Project);

impl Notebook {
    fn new(name: &str, files: &[(&str, &str)]) -> Self {
        let root = env::temp_dir().join(format!("script-{name}-{}", process::id()));
        for (name, text) in files {
            fs::create_dir_all(root.join(name).with_file_name("")).unwrap();
            fs::write(root.join(name), text).unwrap();
        }
        Self(Project::at(&root))
    }

    fn shown(&self, script: Result<Script, String>) -> String {
        script.map_or_else(
            |error| error,
            |script| format!("{} {:?}", self.0.name_of(&script.file), script.arguments),
        )
    }
}

impl Drop for Notebook {
    fn drop(&mut self) {
        fs::remove_dir_all(self.0.root()).unwrap();
    }
}

#[test]
fn a_path_is_read_as_people_type_it_and_a_scenario_keeps_its_name() {
    let files = ["src/n/main.py", "src/n/ex 1/main.py", "src/n/ex2/main.py", "src/n/raft/main.py"];
    let notebook = Notebook::new("paths", &files.map(|name| (name, "")));
    let named = |words| {
        Script::named(&notebook.0, "src/n/a.md", words).map(|script| notebook.shown(script))
    };
    for (words, expected) in [
        ("main.py 3 'a b' $c", r#"src/n/main.py ["3", "a b", "$c"]"#),
        (".", "src/n/main.py []"),
        ("ex 1/main.py x.py", r#"src/n/ex 1/main.py ["x.py"]"#),
        ("\"ex 1\" -v", r#"src/n/ex 1/main.py ["-v"]"#),
        ("ex2", "src/n/ex2/main.py []"),
        ("..\\n\\ex2\\main.py", "src/n/ex2/main.py []"),
        ("raft/", "src/n/raft/main.py []"),
        ("ex3/", "there is no file src/n/ex3/main.py: the path is relative to the page"),
        ("mian.py", "there is no file src/n/mian.py: the path is relative to the page"),
        ("main.py '<' 1", r#"src/n/main.py ["<", "1"]"#),
        (
            "main.py < in.txt",
            "no shell runs this line, so `<` does not work: let the program open the file, or put the sign in quotes",
        ),
        ("main.py 'a", "a quotation mark is not closed"),
    ] {
        assert_eq!(named(words).as_deref(), Some(expected), "{words}");
    }
    assert_eq!(["raft --seed 3", "ring --caption main.py", ""].map(named), [None, None, None]);
}

#[test]
fn an_exercise_is_found_by_its_directive_its_folder_or_its_page() {
    let sheet = "## Exercise 23\n### Result\n{{#run b.py 7}}\n## Exercise 26\n`{{#run b.py}}`\n## End\n{{#run b.py}}";
    let notebook = Notebook::new(
        "exercises",
        &[
            (
                "src/SUMMARY.md",
                "- [A](log/a.md)\n- [B](log/ex24/README.md)\n- [C](ring/README.md)\n",
            ),
            ("src/log/a.md", sheet),
            ("src/log/b.py", ""),
            ("src/log/main.py", ""),
            ("src/log/ex24/README.md", "# No number"),
            ("src/log/ex24/main.py", ""),
            ("src/log/Exercise 25/main.py", ""),
            ("src/ring/README.md", "# Exercise 27"),
            ("src/ring/main.py", ""),
        ],
    );
    let exercises = Exercises::read(&notebook.0).unwrap();
    let found = [23, 24, 25, 26, 27].map(|number| {
        let script = Script::of_exercise(&notebook.0, &exercises, number).transpose();
        script.map(|script| notebook.shown(script)).unwrap_or_default()
    });
    let expected = [
        r#"src/log/b.py ["7"]"#,
        "src/log/ex24/main.py []",
        "src/log/Exercise 25/main.py []",
        "",
        "src/ring/main.py []",
    ];
    assert_eq!(found, expected);
}

#[test]
fn a_program_has_its_python_and_the_files_that_it_names() {
    let notebook = Notebook::new(
        "files",
        &[
            ("e/main.py", "from net.link import send  # not my diary.txt\nopen('in.csv')"),
            ("e/other.py", ""),
            ("e/net/link.py", "glob(\"data/*\")"),
            ("e/in.csv", ""),
            ("e/data/1.txt", ""),
            ("e/diary.txt", ""),
            ("e/old/a.py", ""),
            ("e/net/venv/pyvenv.cfg", ""),
            ("e/net/venv/a.py", ""),
        ],
    );
    let files = Script::in_folder(&notebook.0.root().join("e")).unwrap().files();
    let names: Vec<_> = files.iter().map(|file| notebook.0.name_of(file)).collect();
    assert_eq!(names, ["e/data/1.txt", "e/in.csv", "e/main.py", "e/net/link.py", "e/other.py"]);
}
