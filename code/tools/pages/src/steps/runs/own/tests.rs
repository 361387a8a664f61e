use notes::fixture::Fixture;

use super::super::output::LINES_OF_A_FAILURE;
use super::*;
use crate::index::exercises::{Sources, Suites};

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
        let file = self.0.project().src().join(name);
        fs::create_dir_all(file.with_file_name("")).unwrap();
        fs::write(file, text).unwrap();
    }

    /// Returns the page's HTML or the error, as a new build finds it.
    fn built(&self, words: &str) -> String {
        let project = self.0.project();
        let run = Run::read(project, PAGE, words).unwrap();
        let cache = Cache::open(project, true);
        OwnRun::of(PAGE, &run)
            .unwrap()
            .html(&cache, &Sources::new(&cache).of_run(&run))
            .unwrap_or_else(|error| format!("{error:#}"))
    }

    fn runs(&self) -> u64 {
        fs::metadata(self.0.project().root().join("runs")).unwrap().len()
    }
}

#[needs::tools(python)]
#[test]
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
    let runs = exercise.runs();
    exercise.write("ex/.env", "NODES=4");
    exercise.built("main.py '$HOME; a'");
    assert_eq!(exercise.runs(), runs + 1);
    assert!(!exercise.0.project().src().join("ex/__pycache__").exists());
}

#[needs::tools(python)]
#[test]
fn a_module_in_the_folder_above_counts_if_the_script_looks_there() {
    let exercise = Exercise::new("import sys\nsys.path.append('..')\nimport common");
    for word in ["old", "new"] {
        exercise.write("common.py", &format!("print('{word}')"));
        assert!(exercise.built("main.py").contains(word));
    }
}

#[needs::tools(python)]
#[test]
fn a_script_that_writes_a_new_file_in_each_run_comes_to_rest() {
    for ending in ["", "raise ValueError"] {
        let exercise = Exercise::new(&format!("open(f'{{len(os.listdir())}}.log', 'w')\n{ending}"));
        (0..4).for_each(|_| drop(exercise.built("main.py")));
        assert_eq!(exercise.runs(), 2);
    }
}

#[needs::tools(python)]
#[test]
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

#[needs::tools(python)]
#[test]
fn a_script_has_limits() {
    let error = Exercise::new("while True: print('x' * 100_000)").built("main.py");
    assert!(error.starts_with("src/ex/main.py fails: it was stopped after printing 64 MB"));
    assert!(error.len() < 100_000);
    assert!(
        Exercise::new("input()")
            .built("main.py")
            .contains("fails: EOFError: it asks for more input")
    );
    let greedy = Exercise::new("import time\nkept = b'x' * (3 << 30)\ntime.sleep(30)");
    assert!(greedy.built("main.py").contains("fails: it was stopped after using 2 GB of memory"));
}

#[needs::tools(python)]
#[test]
fn a_script_gets_its_input_and_runs_again_when_that_changes() {
    let exercise = Exercise::new("print(int(input()) + 1)");
    for (input, output) in [("1\n", ">2<"), ("41\r\n", ">42<")] {
        exercise.write("in.txt", input);
        let shown = exercise.built("main.py < ../in.txt");
        assert!(shown.contains(output) && shown.contains("main.py &lt; in.txt"), "{shown}");
    }
}

/// Returns the output of a script whose `main` has this body, and which has the functions `fail` and `fail_later`.
fn with_failing_functions(body: &str) -> String {
    let start = "import asyncio, concurrent.futures as futures, multiprocessing, subprocess, sys, threading, traceback\n\
                 def fail(*_): assert False, 'out of order'\nasync def fail_later(): fail()\n";
    let main = body.replace('\n', "\n    ");
    Exercise::new(&format!("{start}if __name__ == '__main__':\n    {main}\n")).built("main.py")
}

#[needs::tools(python)]
#[test]
fn an_uncaught_exception_fails_wherever_it_happens() {
    for body in [
        "threading.Thread(target=fail).start()",
        "multiprocessing.Process(target=fail).start()",
        "multiprocessing.get_context('spawn').Process(target=fail).start()",
        "with multiprocessing.Pool(1) as pool: pool.apply_async(fail).wait()",
        "async def main(): asyncio.create_task(fail_later()); await asyncio.sleep(0)\nasyncio.run(main())",
        "kept = []\nasync def main(): kept.append(asyncio.create_task(fail_later())); await asyncio.sleep(0)\nasyncio.run(main())",
        "async def main(): task = asyncio.create_task(fail_later()); await asyncio.sleep(0); task.cancel()\nasyncio.run(main())",
        "with futures.ThreadPoolExecutor() as pool: pool.submit(fail)",
        "with futures.ProcessPoolExecutor(1) as pool: pool.submit(fail)",
        "with futures.ThreadPoolExecutor() as pool: pool.submit(int).add_done_callback(fail)",
        "import atexit; atexit.register(fail)",
        "has_failed = threading.Event()\nasync def main(): task = asyncio.create_task(fail_later()); await asyncio.wait([task]); has_failed.set(); await asyncio.sleep(99)\nthreading.Thread(target=asyncio.run, args=[main()], daemon=True).start()\nhas_failed.wait()",
        "subprocess.run([sys.executable, '-c', 'assert False, \"out of order\"'])",
    ] {
        let error = with_failing_functions(body);
        assert!(
            error.starts_with("src/ex/main.py fails: AssertionError: out of order, uncaught in"),
            "{body}: {error}"
        );
        let home = std::env::home_dir().unwrap();
        assert!(!error.contains(&format!("{}/", home.display())), "{error}");
    }
}

#[needs::tools(python)]
#[test]
fn an_exception_that_is_caught_or_ignored_passes_even_if_its_traceback_is_printed() {
    for body in [
        "try: fail()\nexcept AssertionError: traceback.print_exc()",
        "print('Exception in thread Thread-1:\\nTraceback (most recent call last):', file=sys.stderr)",
        "threading.Thread(target=sys.exit).start()",
        "with futures.ThreadPoolExecutor() as pool: pool.submit(open, 'a straggler')",
        "go = threading.Event()\nfor _ in range(300): threading.Thread(target=go.wait).start()\ngo.set()",
        "async def main(): task = asyncio.create_task(asyncio.sleep(9)); assert isinstance(task, asyncio.Task) and task.cancel()\nasyncio.run(main())",
        "with futures.ThreadPoolExecutor() as pool: print(pool.submit(fail).exception())",
        "with multiprocessing.Pool(1) as pool:\n  try: pool.map(fail, [1, 2])\n  except AssertionError: pass",
        "async def main(): await asyncio.gather(fail_later(), asyncio.to_thread(fail), return_exceptions=True)\nasyncio.run(main())",
    ] {
        let shown = with_failing_functions(body);
        assert!(shown.starts_with("<p"), "{body}: {shown}");
    }
}

#[needs::tools(python)]
#[test]
fn a_script_s_own_module_may_have_the_name_of_a_watched_one() {
    let exercise = Exercise::new("import socketserver, queue\nprint(socketserver.A + queue.B)");
    exercise.write("ex/socketserver.py", "A = 1");
    exercise.write("ex/queue.py", "B = 2");
    assert!(exercise.built("main.py").contains(">3<"));
}

#[test]
fn a_package_is_built_outside_the_pages_and_runs_again_only_after_a_change() {
    let exercise = Exercise::new("");
    fs::remove_file(exercise.0.project().src().join("ex/main.py")).unwrap();
    exercise.write("ex/Cargo.toml", "[package]\nname = \"tokens\"\nedition = \"2021\"\n");
    let with_main = |body: &str| {
        let counts = "let runs = Path::new(\"..\").join(\"..\").join(\"runs\"); write(&runs, read_to_string(&runs).unwrap() + \".\").unwrap();";
        exercise.write(
            "ex/src/main.rs",
            &format!("use std::{{fs::*, path::Path}};\nfn main() {{ {counts}\n{body} }}"),
        );
        exercise.built(". 7")
    };
    let prints = "println!(\"{:?}\", std::env::args().nth(1))";
    for _ in 0..2 {
        let shown = with_main(prints);
        assert!(
            shown.contains("cargo run -- 7") && shown.contains("Some(&quot;7&quot;)"),
            "{shown}"
        );
    }
    assert_eq!(exercise.runs(), 1);
    assert!(!exercise.0.project().src().join("ex/target").exists());
    for (body, says) in [
        ("missing()", "src/ex: `tokens` does not compile:\nerror[E0425]"),
        ("panic!(\"too late\")", "src/ex fails: too late"),
        (
            "let _ = std::thread::spawn(|| panic!(\"lost\")).join();",
            "src/ex fails: a thread or a child has panicked at src/main.rs:3:31: lost",
        ),
        ("let _ = std::panic::catch_unwind(|| panic!(\"on purpose\"));", "<p"),
        ("eprintln!(\"thread 'main' panicked at src/main.rs:1:1:\\nas an example\")", "<p"),
    ] {
        let shown = with_main(body);
        assert!(shown.starts_with(says), "{body}: {shown}");
    }
}

#[needs::tools(rustup)]
#[test]
fn a_package_gets_the_toolchain_that_its_file_names() {
    let exercise = Exercise(Fixture::new(&[(PAGE, "")]));
    exercise.write("ex/Cargo.toml", "[package]\nname = \"own\"\nedition = \"2021\"\n");
    exercise.write("ex/src/main.rs", "fn main() {}");
    exercise.write("rust-toolchain.toml", "[toolchain]\nchannel = \"my-own\"\n");
    let error = exercise.built(".");
    assert!(error.contains("toolchain 'my-own'"), "{error}");
}

impl Exercise {
    /// Returns the problems that a test of the page finds.
    fn tested(&self) -> Vec<String> {
        let project = self.0.project();
        let (suites, passes) = (Suites::of(project).unwrap(), snippets::passes::Passes::default());
        let outcome = super::super::check(project, &self.0.pages(), &suites, &passes);
        outcome.iter().flat_map(|of_page| &of_page.problems).map(ToString::to_string).collect()
    }
}

#[test]
fn the_tests_of_a_package_run_with_its_page() {
    let exercise = Exercise(Fixture::new(&[(PAGE, "# A library\n")]));
    exercise.write("ex/Cargo.toml", "[package]\nname = \"clock\"\nedition = \"2021\"\n");
    exercise
        .write("ex/src/lib.rs", "#[test] fn ticks() {}\n#[test] fn tocks() { panic!(\"late\") }");
    let problems = exercise.tested().concat();
    assert!(problems.starts_with("src/ex/README.md:1: src/ex fails: test tocks\n"), "{problems}");
    assert!(problems.contains("late"), "{problems}");
    exercise.write("ex/src/lib.rs", "#[test] fn ticks() {}");
    assert_eq!(exercise.tested(), [""; 0]);
    for words in [".", "--tests ."] {
        assert!(exercise.built(words).contains(">test ticks ... ok<"), "{words}");
    }
    exercise.write("ex/tests/common.rs", "pub fn helper() {}");
    assert_eq!(exercise.tested(), [""; 0]);
    assert!(!exercise.0.project().src().join("ex/target").exists());
}

#[test]
fn a_package_passes_without_tests_and_fails_with_a_false_doc_test() {
    let exercise = Exercise(Fixture::new(&[(PAGE, "# A library\n")]));
    exercise.write("ex/Cargo.toml", "[package]\nname = \"clock\"\nedition = \"2021\"\n");
    exercise.write("ex/src/lib.rs", "");
    assert_eq!(exercise.built("."), NO_TEST_LISTED);
    exercise.write("ex/src/lib.rs", "/// ```\n/// panic!();\n/// ```\npub fn tick() {}");
    let problems = exercise.tested().concat();
    assert!(problems.contains("fails: test src/lib.rs - tick (line 1)"), "{problems}");
}

#[test]
fn a_program_gets_cargo_s_configuration_and_is_not_compiled_again_after_a_move() {
    let main =
        "fn main() { let unused = 1; print!(\"{} {:?}\", cfg!(lossy), std::env::var(\"NODES\")) }";
    let exercise = Exercise(Fixture::new(&[
        (PAGE, ""),
        ("src/ex/Cargo.toml", "[package]\nname = \"flags\"\nedition = \"2021\"\n"),
        ("src/ex/src/main.rs", main),
        ("src/ex/.cargo/config.toml", "build.rustflags = ['--cfg', 'lossy']"),
    ]));
    for nodes in [3, 5] {
        exercise.write(".cargo/config.toml", &format!("env.NODES = '{nodes}'"));
        let shown = exercise.built(".");
        assert!(shown.contains(&format!(">true Ok(&quot;{nodes}&quot;)<")), "{shown}");
    }
    let moved = Exercise(Fixture::new(&[]));
    fs::remove_dir_all(moved.0.project().root()).unwrap();
    fs::rename(exercise.0.project().root(), moved.0.project().root()).unwrap();
    assert!(moved.built(".").contains(">true "));
    let build_folders = fs::read_dir(moved.0.project().target().join("packages")).unwrap();
    assert_eq!(build_folders.count(), 1);
}

#[needs::tools(python)]
#[test]
fn the_tests_in_python_run_with_their_page() {
    let case = "import unittest\nclass Clock(unittest.TestCase):\n  def test_a(self): ";
    for (file, text, says) in [
        ("test_a.py", "from main import N\ndef test_a(): assert N == 1", ""),
        ("test_a.py", "def test_a(): pass\ndef test_b(): assert 0", "fails: test test_b\n"),
        ("tests/test_a.py", "from main import N\ndef test_a(): assert N == 2", "test test_a\n"),
        ("checks.py", &format!("{case}self.fail()"), "test_a\n"),
        ("a_test.py", &format!("{case}self.skipTest('later')"), "no test ran"),
        ("test_a.py", "def check(): assert 0", "no test ran"),
        ("test_a.py", "async def test_a(): assert 0", "test_a"),
        ("test_a.py", "import missing\ndef test_a(): pass", "missing"),
        ("test_network.py", "raise SystemExit('a script, which runs only if a page says so')", ""),
    ] {
        let exercise = Exercise::new("N = 1");
        exercise.write(&format!("ex/{file}"), text);
        let problems = exercise.tested().concat();
        assert!(
            problems.contains(says) && problems.is_empty() == says.is_empty(),
            "{text}: {problems}"
        );
    }
    let exercise = Exercise::new("");
    exercise.write("ex/test_a.py", "def test_a(): pass");
    assert!(exercise.built("test_a.py").contains(">test test_a ... ok<"));
}

#[needs::tools(pytest)]
#[test]
fn a_test_may_use_the_features_of_pytest() {
    let exercise = Exercise::new("");
    exercise.write("ex/conftest.py", "import pytest\n@pytest.fixture\ndef limit(): return 2");
    let test = "import pytest\n@pytest.mark.parametrize('n', [1, 2])\ndef test_a(n, limit): assert n < limit";
    exercise.write("ex/test_a.py", test);
    let problems = exercise.tested().concat();
    assert!(problems.contains("fails: test test_a[2]\n"), "{problems}");
}

#[needs::tools(wasmtime)]
#[test]
fn an_unfinished_project_shows_its_grade_and_is_graded_again_only_after_a_change() {
    let exercise = Exercise(Fixture::new(&[(PAGE, "")]));
    let (project, code) = (exercise.0.project(), shell::code_folder());
    starters::write(&code, "fifo-link", &project.src().join("ex")).unwrap();
    starters::write(&code, "fifo-link", &project.code().join("python")).unwrap();
    fs::copy(code.join("python/submission.py"), project.code().join("python/submission.py"))
        .unwrap();
    exercise.write("ex/README.md", "{{#run .}}\n");
    let shown = exercise.built(".");
    assert!(shown.contains("steps passed") && shown.contains('✗'), "{shown}");
    assert!(shown.contains("The broken guarantee") && !shown.contains("--hint"), "{shown}");
    // Without the grader, only a kept grade can be shown.
    fs::remove_file(project.code().join("python/submission.py")).unwrap();
    exercise.write("ex/notes.txt", "Nearly there.");
    assert_eq!(exercise.built("."), shown);
    exercise.write("ex/main.py", "class Fifo(");
    assert!(exercise.built(".").contains("could not be graded. <code>cargo book grade src/ex<"));
    assert_eq!(exercise.tested(), [""; 0]);
}

#[needs::tools(python)]
#[test]
fn only_programs_that_cannot_meet_each_other_run_ahead_of_their_pages() {
    let programs = [
        ("computes.py", "import heapq\nfrom helper import A\nprint(A)", true),
        ("fails.py", "assert False", true),
        ("listens.py", "def serve():\n    import socket", false),
        ("imports.py", "import listens", false),
        ("reads.py", "open('helper.py')", false),
        ("plain/src/main.rs", "fn main() {}", true),
        ("sends/src/main.rs", "use std::{io, net::UdpSocket};\nfn main() {}", false),
        ("depends/src/main.rs", "fn main() {}", false),
    ];
    let exercise = Exercise::new("");
    exercise.write("ex/helper.py", "A = 'computed'");
    for (name, more) in [("plain", ""), ("sends", ""), ("depends", "tokio = '1'")] {
        let manifest = format!("[package]\nname = '{name}'\n[workspace]\n[dependencies]\n{more}");
        exercise.write(&format!("ex/{name}/Cargo.toml"), &manifest);
    }
    for (file, code, _) in programs {
        exercise.write(&format!("ex/{file}"), code);
    }
    let project = exercise.0.project();
    let runs =
        programs.map(|(file, ..)| (PAGE.to_owned(), Run::read(project, PAGE, file).unwrap()));
    let ahead = Ahead::default();
    ahead.run(&Cache::none(project), &runs);
    let done = runs.each_ref().map(|(page, run)| ahead.take(&OwnRun::of(page, run).unwrap()));
    assert_eq!(done.each_ref().map(Option::is_some), programs.map(|(.., is_alone)| is_alone));
    let [Some(Ok(computed)), Some(Err(_)), ..] = done else { panic!("{done:?}") };
    assert!(computed.contains("computed") && !project.src().join("ex/__pycache__").exists());
}
