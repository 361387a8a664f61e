use notes::fixture::Fixture;

use super::*;
use crate::index::public::{Files, Publication};

const PRIVATE: &str = "---\npublish: false\n---\n";

fn shown(project: &Project, run: &Run) -> String {
    let input = run.input.iter().map(|file| format!(" < {}", project.name_of(file)));
    let target = match &run.target {
        Target::Program(program, arguments) => {
            format!("{} {arguments:?}", project.name_of(program.file()))
        }
        Target::Named(words) => format!("named {words}"),
    };
    target + &input.collect::<String>()
}

/// Answers a question about the public pages of a notebook.
fn asked<T>(files: &[(&str, &str)], ask: impl FnOnce(&Project, &Exercises<'_>) -> T) -> T {
    let fixture = Fixture::new(files);
    let public = Publication::of(fixture.project()).unwrap().project;
    let outline = Outline::read(&public, true).unwrap();
    ask(&public, &Exercises::of(&outline))
}

/// Returns the code and the data of the first run, below `src/`.
fn needed(files: &[(&str, &str)]) -> [Vec<String>; 2] {
    asked(files, |project, exercises| {
        let Needs { code, data, .. } = exercises.needs(&exercises.runs[0].run);
        [code, data]
            .map(|files| files.iter().map(|file| project.name_of(file)[4..].to_owned()).collect())
    })
}

fn decided(files: &[(&str, &str)]) -> Files {
    let fixture = Fixture::new(files);
    Files::of_owner(fixture.project(), &mut Names::new(fixture.project().root())).unwrap()
}

#[test]
fn a_path_is_read_as_people_type_it_and_a_scenario_keeps_its_name() {
    let files = [
        "main.py",
        "ex 1/main.py",
        "ex2/main.py",
        "raft/main.py",
        "in put.txt",
        "alone.rs",
        "dice/Cargo.toml",
        "dice/src/main.rs",
        "none/a.py",
    ];
    let files = files.map(|name| format!("src/n/{name}"));
    let fixture = Fixture::new(&files.each_ref().map(|name| (&**name, "")));
    let project = fixture.project();
    for (words, expected) in [
        ("main.py 3 'a b' $c #1", r##"src/n/main.py ["3", "a b", "$c", "#1"]"##),
        (".", "src/n/main.py []"),
        ("ex 1/main.py x.py", r#"src/n/ex 1/main.py ["x.py"]"#),
        ("\"ex 1\" -v", r#"src/n/ex 1/main.py ["-v"]"#),
        ("ex2", "src/n/ex2/main.py []"),
        ("..\\n\\ex2\\main.py", "src/n/ex2/main.py []"),
        ("raft/", "src/n/raft/main.py []"),
        ("dice 6", r#"src/n/dice/src/main.rs ["6"]"#),
        ("dice/Cargo.toml", "src/n/dice/src/main.rs []"),
        ("raft --seed 3", "named raft --seed 3"),
        ("ring --caption main.py", "named ring --caption main.py"),
        ("ring --caption \"a < b\"", "named ring --caption \"a < b\""),
        ("main.py '<' 1", r#"src/n/main.py ["<", "1"]"#),
        ("main.py 1 < \"in put.txt\"", r#"src/n/main.py ["1"] < src/n/in put.txt"#),
        ("ring < in put.txt", "named ring < src/n/in put.txt"),
        ("main.py < in.txt", "there is no file src/n/in.txt: the path is relative to the page"),
        ("ex3/", "there is no file src/n/ex3: the path is relative to the page"),
        ("mian.py", "there is no file src/n/mian.py: the path is relative to the page"),
        ("none", "src/n/none has neither a main.py nor a Cargo.toml: name the file to run"),
        (
            "alone.rs",
            "src/n/alone.rs is neither Python nor a part of a Cargo package: for Rust, type `cargo init` in its folder",
        ),
        (
            "main.py > out.txt",
            "no shell runs this line, so `>` does not work: let the program open the file, or put the sign in quotes",
        ),
        ("main.py 'a", "a quotation mark is not closed"),
    ] {
        let run = Run::read(project, "src/n/a.md", words);
        assert_eq!(run.map_or_else(|error| error, |run| shown(project, &run)), expected, "{words}");
    }
}

#[test]
fn arguments_are_split_as_the_crate_shlex_does() {
    for seed in 0..5000 {
        let text = notes::stock::shuffled(&["a", "é", " ", "\t", "'", "\"", "\\", "$"], 8, seed);
        assert_eq!(split(&text), shlex::split(&text), "{text:?}");
    }
}

#[test]
fn any_words_give_a_run_or_a_message() {
    let fixture = Fixture::new(&[("src/a.py", "")]);
    for seed in 0..3000 {
        let words =
            notes::stock::shuffled(&["a.py", " ", " < ", "é", "'", "\"", "\\", "../"], 6, seed);
        match Run::read(fixture.project(), "src/a.md", &words) {
            Ok(run) => {
                assert!(run.program().is_none_or(|program| program.file().is_file()), "{words:?}");
            }
            Err(message) => assert!(!message.is_empty()),
        }
    }
}

#[test]
fn a_program_has_what_it_imports_and_the_files_that_it_names() {
    let main = "from net.link import send  # not 'diary.txt'\nimport secrets\nopen('in.csv')\nprint('...waiting')\nrun(['python3', 'node.py'])";
    let [code, data] = needed(&[
        ("src/l/e/README.md", "{{#run main.py --log=out.log}}"),
        ("src/l/e/main.py", main),
        ("src/l/e/node.py", ""),
        ("src/l/e/other.py", ""),
        ("src/l/e/net/__init__.py", "from . import wire"),
        ("src/l/e/net/wire.py", ""),
        ("src/l/e/net/link.py", "glob(\"data/*\")"),
        ("src/l/e/net/unused.py", ""),
        ("src/l/e/in.csv", ""),
        ("src/l/e/out.log", ""),
        ("src/l/e/data/1.txt", ""),
        ("src/l/e/data/.env", ""),
        ("src/l/e/diary.txt", ""),
        ("src/l/secrets.py", ""),
        ("src/l/work/deploy.py", ""),
    ]);
    let modules = ["main", "net/__init__", "net/link", "net/wire", "node"];
    assert_eq!(code, modules.map(|module| format!("l/e/{module}.py")));
    assert_eq!(data, ["l/e/data/1.txt", "l/e/in.csv", "l/e/out.log"]);
}

#[test]
fn a_shared_module_is_found_however_the_path_is_extended() {
    for (start, module) in [
        ("sys.path.append('..')\nimport net", "l/net.py"),
        ("sys.path.insert(0, os.path.dirname(os.path.dirname(__file__)))\nimport net", "l/net.py"),
        ("sys.path.append(os.path.join('..', 'lib'))\nimport net", "l/lib/net.py"),
        (
            "LIB = Path(__file__).parents[1] / 'lib'\nsys.path += [str(LIB)]\nfrom net import N",
            "l/lib/net.py",
        ),
        ("from lib import net", "l/lib/net.py"),
        ("from ..lib.net import N", "l/lib/net.py"),
        ("sys.path.append('..')\nimportlib.import_module('net')", "l/net.py"),
    ] {
        let files = [
            ("src/l/e/README.md", "{{#run a.py}}"),
            ("src/l/e/a.py", start),
            ("src/l/net.py", ""),
            ("src/l/lib/net.py", ""),
        ];
        assert_eq!(needed(&files)[0], ["l/e/a.py", module], "{start}");
    }
}

#[test]
fn a_package_has_its_modules_its_dependencies_and_its_workspace_but_not_its_other_programs() {
    let [code, data] = needed(&[
        ("src/l/e/README.md", "{{#run src/bin/a.rs}}"),
        ("src/l/Cargo.toml", "[workspace]\nmembers = [\"e\", \"net\"]"),
        ("src/l/Cargo.lock", ""),
        ("src/l/e/Cargo.toml", "[dependencies]\nnet = { path = \"../net\" }"),
        (
            "src/l/e/src/bin/a.rs",
            "const A: &str = include_str!(\"a.txt\"); fn main() { read(\"in.txt\") } // \"marks.txt\"",
        ),
        ("src/l/e/src/bin/a.txt", ""),
        ("src/l/e/src/bin/b.rs", ""),
        ("src/l/e/src/lib.rs", ""),
        ("src/l/e/in.txt", ""),
        ("src/l/e/marks.txt", ""),
        ("src/l/net/Cargo.toml", ""),
        ("src/l/net/src/lib.rs", ""),
    ]);
    let expected = [
        "Cargo.toml",
        "e/Cargo.toml",
        "e/src/bin/a.rs",
        "e/src/bin/a.txt",
        "e/src/lib.rs",
        "net/Cargo.toml",
        "net/src/lib.rs",
    ];
    assert_eq!(code, expected.map(|file| format!("l/{file}")));
    assert_eq!(data, ["l/Cargo.lock", "l/e/in.txt"]);
}

#[test]
fn a_bare_name_holds_back_only_the_code_to_which_it_leads() {
    let todo = format!(
        "{PRIVATE}Tidy up main.py, net.py, old.py, main.rs, lost.py and ex3/draft.py.\n\n{{{{#run main.py}}}}"
    );
    let files = decided(&[
        ("src/l/README.md", ""),
        ("src/l/todo.md", &todo),
        ("src/l/net.py", ""),
        ("src/l/old.py", ""),
        ("src/l/work/lost.py", ""),
        ("src/l/ex1/README.md", "%% Is main.rs better? %%"),
        ("src/l/ex1/main.py", "import sys; sys.path.append('..'); import net"),
        ("src/l/ex2/README.md", ""),
        ("src/l/ex2/Cargo.toml", ""),
        ("src/l/ex2/src/main.rs", ""),
        ("src/l/ex3/README.md", "%%\n{{#run first.py}}\n%%"),
        ("src/l/ex3/draft.py", ""),
        ("src/l/ex3/first.py", ""),
        ("src/l/ex4/README.md", PRIVATE),
        ("src/l/ex4/main.py", ""),
        ("src/l/ex4/hints/README.md", ""),
    ]);
    let private = ["ex3/draft.py", "ex3/first.py", "ex4/main.py", "old.py", "work/lost.py"];
    assert_eq!(files.private, private.map(|file| format!("l/{file}")).into());
    assert!(files.code.sources.contains("src/l/net.py"));
}

#[test]
fn the_programs_that_no_page_runs_come_with_their_lines() {
    let files = [
        ("src/l/a/README.md", "{{#run main.py}}\n\n%%\n{{#run my ask.py}}\n%%"),
        ("src/l/a/main.py", "import clock\nclock.tick()"),
        ("src/l/a/clock.py", "if __name__ == '__main__':\n    tick()"),
        ("src/l/a/my ask.py", "import words\nprint(input())"),
        ("src/l/a/words.py", "print('loaded')"),
        ("src/l/a/unused.py", "def f(): pass"),
        ("src/l/b/README.md", ""),
        ("src/l/b/Cargo.toml", ""),
        ("src/l/b/src/main.rs", "mod clock; fn main() {}"),
        ("src/l/b/src/clock.rs", ""),
        ("src/l/c/README.md", PRIVATE),
        ("src/l/c/main.py", "print()"),
    ];
    let lines = asked(&files, |_, exercises| exercises.unrun());
    let lines: Vec<_> =
        lines.iter().map(|unrun| format!("{} {}", unrun.page, unrun.line)).collect();
    assert_eq!(
        lines,
        ["l/a/README.md {{#run \"my ask.py\" < input.txt}}", "l/b/README.md {{#run .}}"]
    );
}

#[test]
fn an_exercise_is_found_by_its_directive_its_folder_or_its_page() {
    let sheet = "## Exercise 23\n### Result\n{{#run b.py 7}}\n## Exercise 26\n`{{#run b.py}}`\n\n%%\n{{#run b.py}}\n%%\n## Exercise 2";
    let files = [
        ("src/log/a.md", sheet),
        ("src/log/b.py", ""),
        ("src/log/ex24/README.md", "# No number"),
        ("src/log/ex24/main.py", ""),
        ("src/log/Exercise 25/main.py", ""),
        ("src/ring/README.md", "# Exercise 27"),
        ("src/ring/main.py", ""),
        ("src/log/ex01/README.md", "# Exercise 1"),
        ("src/log/ex01/clocks.py", "print()"),
        ("src/log/tokens/README.md", "{{#run .}}"),
        ("src/log/tokens/Cargo.toml", ""),
    ];
    let found: Vec<_> = asked(&files, |project, exercises| {
        let line = |own: &OwnExercise| {
            format!("{}: {}", own.name, own.runs.first().map_or_default(|run| shown(project, run)))
        };
        exercises.list().iter().map(line).collect()
    });
    let expected = [
        "log/ex01: src/log/ex01/clocks.py []",
        "log/a.md#2: ",
        r#"23: src/log/b.py ["7"]"#,
        "24: src/log/ex24/main.py []",
        "25: src/log/Exercise 25/main.py []",
        "26: ",
        "27: src/ring/main.py []",
        "log/tokens: src/log/tokens/Cargo.toml []",
    ];
    assert_eq!(found, expected);
}

#[test]
fn each_suggested_line_runs_the_folder_that_it_names() {
    let files = [
        ("code/src/scenarios/lib.rs", r#"const LABEL: &str = "echo";"#),
        ("src/l/README.md", ""),
        ("src/l/echo/Cargo.toml", ""),
        ("src/l/echo/src/main.rs", "fn main() {}"),
        ("src/l/raft/Cargo.toml", ""),
        ("src/l/raft/src/main.rs", "fn main() {}"),
    ];
    asked(&files, |project, exercises| {
        let read = |words: &str| Run::read(project, "src/l/README.md", words).unwrap();
        let unrun = exercises.unrun();
        assert_eq!(unrun.len(), 2);
        for Unrun { program, line, .. } in unrun {
            let words = line.trim_start_matches("{{#run ").trim_end_matches("}}");
            assert_eq!(read(words).program(), Some(&program), "{line}");
        }
        assert!(read("echo").program().is_some(), "only a scenario's name comes before a folder");
    });
}

#[test]
fn a_graded_project_is_one_program_and_its_grader_is_no_test() {
    let manifest =
        "[dependencies]\ndistsys.path = '/home/ann/code'\ngrader.path = '../../code/grader'";
    let files = [
        ("code/grader/Cargo.toml", ""),
        ("src/a/README.md", ""),
        ("src/a/Cargo.toml", manifest),
        ("src/a/src/main.rs", "fn main() { stdin() }"),
        ("src/a/src/live.rs", "fn main() {}"),
        ("src/a/tests/grade.rs", "fn main() {}"),
        ("src/b/README.md", ""),
        ("src/b/main.py", "import distsys"),
        ("src/b/distsys/__init__.py", "input()"),
        ("src/b/distsys/worker.py", "main()"),
        ("src/b/distsys/grader.wasm.gz", ""),
    ];
    asked(&files, |project, exercises| {
        let lines: Vec<_> = exercises.unrun().into_iter().map(|unrun| unrun.line).collect();
        assert_eq!(lines, ["{{#run .}}", "{{#run main.py}}"]);
        for page in ["src/a/README.md", "src/b/README.md"] {
            let run = Run::read(project, page, ".").unwrap();
            assert_eq!(run.task, Task::Grade);
            assert!(exercises.needs(&run).files().all(|file| file.starts_with(project.src())));
        }
        assert!(exercises.unportable()[0].1.contains("`cargo book grade src/a`"));
        assert_eq!(Suites::of(project).unwrap().programs().count(), 0);
    });
}

#[test]
fn a_build_renews_the_index_which_has_a_row_for_each_public_program() {
    use crate::output::exercise_index::{FILE, renew};

    let fixture = Fixture::new(&[
        (
            "src/w/README.md",
            "# Exercises 10 and 12\n\n{{#run a.py}}\n\n{{#run a.py 2}}\n\n{{#run test_a.py}}",
        ),
        ("src/w/a.py", "print()"),
        ("src/w/b.py", "print()"),
        ("src/w/test_a.py", "def test_a(): pass"),
        ("src/secret/README.md", PRIVATE),
        ("src/secret/main.py", "print()"),
    ]);
    let rows = || -> Vec<String> {
        renew(fixture.project());
        let text = shell::read_text(fixture.project().root().join(FILE)).unwrap();
        text.lines().filter(|line| line.contains("../src/")).map(Into::into).collect()
    };
    let row = |file: &str| {
        format!(
            "| 10, 12 | [w/README.md: {file}](../src/w/README.md) | [{file}](../src/w/{file}) | cargo book exercise w/{file} |"
        )
    };
    assert_eq!(rows(), [row("a.py"), row("b.py")]);
    std::fs::write(fixture.project().src().join("w/c.py"), "print()").unwrap();
    assert_eq!(rows(), [row("a.py"), row("b.py"), row("c.py")]);
}

#[test]
fn a_folder_with_nothing_but_tests_is_an_exercise() {
    let files = [("src/ex31/README.md", "# Clocks"), ("src/ex31/test_a.py", "def test_a(): pass")];
    let list = asked(&files, |_, exercises| exercises.list());
    assert_eq!(list.iter().map(|own| own.number).collect::<Vec<_>>(), [Some(31)]);
    assert_eq!(list[0].runs[0].task, Task::Test);
}

#[test]
fn each_package_is_tested_and_listed_once() {
    let sheet = "## Exercise 23\n\n{{#run ring/}}\n\n## Exercise 24\n";
    let files = [
        ("src/a/README.md", sheet),
        ("src/a/Cargo.toml", "[workspace]"),
        ("src/a/ring/Cargo.toml", ""),
        ("src/a/ring/src/main.rs", "fn main() {}"),
        ("src/b/README.md", "# Exercise 25"),
        ("src/b/Cargo.toml", ""),
        ("src/b/src/lib.rs", ""),
    ];
    asked(&files, |project, exercises| {
        let suites = exercises.suites();
        let tested = suites.programs().map(|(_, program)| project.name_of(program.folder()));
        assert_eq!(tested.collect::<Vec<_>>(), ["src/a/ring", "src/b"]);
        let rows: Vec<_> =
            exercises.list().iter().map(|own| (own.number, own.runs.len())).collect();
        assert_eq!(rows, [(Some(23), 1), (Some(24), 0), (Some(25), 1)]);
    });
}
