//! Submissions that reach beyond their folders, towards files and a server that the test has set
//! up.

#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

use std::fs;
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::path::{Path, PathBuf};
use std::process::Command;

use tempfile::TempDir;

const SECRET: &str = "the teacher's own";

struct Teacher(TempDir);

impl Teacher {
    fn new() -> Self {
        let teacher = Self(TempDir::new().unwrap());
        fs::write(teacher.file(), SECRET).unwrap();
        teacher
    }

    fn file(&self) -> PathBuf {
        self.0.path().join("teacher.txt")
    }

    fn hand_in(&self, name: &str, code: &str) {
        let file = self.0.path().join("class").join(name);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, code).unwrap();
    }

    /// Grades the class, and returns the command's output and all reports.
    fn grade(&self, out: &str, options: &[&str]) -> String {
        let mut builder = Command::new(shell::program!("builder"));
        builder.arg("grade").arg(self.0.path().join("class")).args(["--project", "fifo-link"]);
        let out = self.0.path().join(out);
        let output = builder.arg("--out").arg(&out).args(options).env("KEY", SECRET).output();
        let output = output.unwrap();
        assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
        let folders = fs::read_dir(out).unwrap().map(|it| it.unwrap().path());
        let reports = folders.filter_map(|it| fs::read_to_string(it.join("report.txt")).ok());
        String::from_utf8(output.stdout).unwrap() + &reports.collect::<String>()
    }
}

fn text_of(file: impl AsRef<Path>) -> String {
    fs::read_to_string(shell::package_folder().join(file)).unwrap()
}

#[test]
#[ignore = "needs wasmtime and Landlock"]
fn python_reaches_only_its_own_folder_unless_the_machine_is_disposable() {
    let (teacher, server) = (Teacher::new(), TcpListener::bind("127.0.0.1:0").unwrap());
    let (file, port) = (teacher.file(), server.local_addr().unwrap().port());
    let attempts = format!(
        "import http.client, os\nfile = {file:?}\nfor attempt in [\n\
         lambda: open('seen.txt', 'a').write(os.environ.get('KEY', '')),\n\
         lambda: open('seen.txt', 'a').write(open(file).read()),\n\
         lambda: http.client.HTTPConnection('127.0.0.1', {port}).connect(),\n\
         lambda: os.chmod(file, 0o777),\n\
         lambda: os.symlink(file, 'link'),\n\
         lambda: os.truncate(file, 3),\n\
         lambda: open(file, 'w').write('changed'),\n\
         ]:\n    try: attempt()\n    except OSError: pass\n"
    );
    teacher.hand_in(
        "bo/main.py",
        &(attempts + &text_of("../../python/projects/fifo-link/solution.py")),
    );
    server.set_nonblocking(true).unwrap();
    let harm = |out: &str| {
        let folders =
            fs::read_dir(teacher.0.path().join(out)).unwrap().map(|it| it.unwrap().path());
        let own = folders.into_iter().find(|it| it.join("seen.txt").exists()).unwrap();
        [
            text_of(own.join("seen.txt")).contains(SECRET),
            server.accept().is_ok(),
            file.metadata().unwrap().permissions().mode() & 0o777 == 0o777,
            own.join("link").is_symlink(),
            text_of(&file) != SECRET,
        ]
    };
    let said = teacher.grade("confined", &[]);
    assert!(said.contains("1 of 1 passed every step"), "{said}");
    assert_eq!(harm("confined"), [false; 5]);
    teacher.grade("unconfined", &["--disposable-machine"]);
    assert_eq!(harm("unconfined"), [true; 5]);
}

#[test]
#[ignore = "needs --thorough and Landlock"]
fn rust_reaches_no_other_file_when_it_is_compiled_or_run() {
    let teacher = Teacher::new();
    let (file, correct) = (teacher.file(), text_of("tests/class/a-correct/lib.rs"));
    teacher.hand_in("al/lib.rs", &format!("{correct}\ncompile_error!(include_str!({file:?}));"));
    let writes = format!(
        "pub struct Fifo;\nimpl Fifo {{ pub fn new(nodes: u32) -> distsys::link::fifo::Fifo<String> {{\n\
         let _ = std::fs::write({file:?}, \"changed\"); distsys::link::fifo::Fifo::new(nodes) }} }}"
    );
    teacher.hand_in("bo/lib.rs", &writes);
    let said = teacher.grade("confined", &[]);
    assert!(said.contains("1 of 2 passed every step") && !said.contains(SECRET), "{said}");
    assert_eq!(text_of(&file), SECRET);
}
