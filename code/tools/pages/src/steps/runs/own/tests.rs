use notes::fixture::Fixture;

use super::super::output::LINES_OF_A_FAILURE;
use super::*;
use crate::index::exercises::{Run, Sources, Target};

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
        let Target::Program(program, arguments) = &run.target else { panic!("{run:?}") };
        let cache = Cache::open(project, true);
        OwnRun { page: PAGE, program, arguments, input: run.input.as_deref() }
            .html(&cache, &Sources::new(&cache).of_run(&run))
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
            .contains("fails: EOFError: it asks for more input")
    );
    if cfg!(target_os = "linux") {
        assert!(Exercise::new("bytes(3 << 30)").built("main.py").contains("fails: MemoryError"));
    }
}

#[test]
#[ignore = "needs Python"]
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

#[test]
#[ignore = "needs Python"]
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

#[test]
#[ignore = "needs Python"]
fn an_exception_that_is_caught_passes_even_if_its_traceback_is_printed() {
    for body in [
        "try: fail()\nexcept AssertionError: traceback.print_exc()",
        "print('Exception in thread Thread-1:\\nTraceback (most recent call last):', file=sys.stderr)",
        "threading.Thread(target=sys.exit).start()",
        "async def main(): task = asyncio.create_task(asyncio.sleep(9)); assert isinstance(task, asyncio.Task) and task.cancel()\nasyncio.run(main())",
        "with futures.ThreadPoolExecutor() as pool: print(pool.submit(fail).exception())",
        "with multiprocessing.Pool(1) as pool:\n  try: pool.map(fail, [1, 2])\n  except AssertionError: pass",
        "async def main(): await asyncio.gather(fail_later(), asyncio.to_thread(fail), return_exceptions=True)\nasyncio.run(main())",
    ] {
        let shown = with_failing_functions(body);
        assert!(shown.starts_with("<p"), "{body}: {shown}");
    }
}

#[test]
#[ignore = "needs Python"]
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
