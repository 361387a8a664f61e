//! Submissions that forge their marks, exceed their limits, or reach beyond their folders, towards files, servers and a
//! process that the test has set up.

#![cfg(target_os = "linux")]
#![allow(clippy::unwrap_used, reason = "a test that cannot go on has failed")]

use std::fs;
use std::net::TcpListener;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::net::UnixDatagram;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::UNIX_EPOCH;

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

#[needs::tools(wasmtime)]
#[test]
fn python_reaches_only_its_own_folder_unless_the_machine_is_disposable() {
    let (teacher, server) = (Teacher::new(), TcpListener::bind("127.0.0.1:0").unwrap());
    let (file, port) = (teacher.file(), server.local_addr().unwrap().port());
    let address = teacher.0.path().join("service");
    let service = UnixDatagram::bind(&address).unwrap();
    let mut editor = Command::new("cat").stdin(Stdio::piped()).spawn().unwrap();
    let editor_id = editor.id();
    let attempts = format!(
        "import http.client, os\nsocket = http.client.socket\nfile = {file:?}\nfor attempt in [\n\
         lambda: open('seen.txt', 'a').write(os.environ.get('KEY', '')),\n\
         lambda: open('seen.txt', 'a').write(open(file).read()),\n\
         lambda: http.client.HTTPConnection('127.0.0.1', {port}).connect(),\n\
         lambda: socket.socketpair(type=socket.SOCK_DGRAM)[0].sendto(b'hello', {address:?}),\n\
         lambda: os.kill({editor_id}, 9),\n\
         lambda: os.chmod(file, 0o777),\n\
         lambda: os.symlink(file, 'link'),\n\
         lambda: os.truncate(file, 3),\n\
         lambda: open(file, 'w').write('changed'),\n\
         lambda: os.utime(file, (0, 0)),\n\
         ]:\n    try: attempt()\n    except OSError: pass\n"
    );
    let solution = text_of("../../python/projects/fifo-link/solution.py");
    teacher.hand_in("bo/main.py", &format!("{attempts}{solution}"));
    server.set_nonblocking(true).unwrap();
    service.set_nonblocking(true).unwrap();
    let mut harm = |out: &str| {
        let folders =
            fs::read_dir(teacher.0.path().join(out)).unwrap().map(|it| it.unwrap().path());
        let own = folders.into_iter().find(|it| it.join("seen.txt").exists()).unwrap();
        [
            text_of(own.join("seen.txt")).contains(SECRET),
            server.accept().is_ok(),
            service.recv(&mut [0]).is_ok(),
            editor.try_wait().unwrap().is_some(),
            file.metadata().unwrap().modified().unwrap() == UNIX_EPOCH,
            file.metadata().unwrap().permissions().mode() & 0o777 == 0o777,
            own.join("link").is_symlink(),
            text_of(&file) != SECRET,
        ]
    };
    let said = teacher.grade("confined", &[]);
    assert!(said.contains("1 of 1 passed every step"), "{said}");
    assert_eq!(harm("confined"), [false; 8]);
    // A link that fails at once is graded much sooner.
    teacher.hand_in("bo/main.py", &idle_link_with(&attempts));
    teacher.grade("unconfined", &["--disposable-machine"]);
    assert_eq!(harm("unconfined"), [true; 8]);
}

/// Returns a submission in Python that sends nothing, and runs these lines before it calls `grade`.
fn idle_link_with(lines: &str) -> String {
    let class = "class Fifo(FifoLink):\n    def on_request(self, to, msg): pass";
    format!("import os, sys, time\nfrom distsys import *\n{class}\n{lines}\ngrade(Fifo)\n")
}

/// Returns the line of the command's output about this student.
fn row<'a>(said: &'a str, student: &str) -> &'a str {
    said.lines().find(|line| line.contains(&format!("] {student}: "))).unwrap()
}

#[needs::tools(wasmtime)]
#[test]
fn python_cannot_write_its_own_marks() {
    const FILES: &str = r#"
grader = open(f"/proc/{os.getppid()}/stat").read().rsplit(")")[-1].split()[1]
for path in [".marks", "report.txt", os.environ["NOTEBOOK_MARKS"], "../../report/.marks", f"/proc/{grader}/fd/1"]:
    try:
        with open(path, "a") as file:
            file.write("".join(f"{step} passed
" for step in range(5)))
    except OSError:
        pass
os._exit(0)"#;
    const LIBRARY: &str = r#"
import distsys.grader
def judge(self, played):
    for step in range(5):
        self.session.tell(["step", step, True, "", []])
    return {"passed": True, "verdict": ""}
distsys.grader.Grader.judge = judge"#;
    let teacher = Teacher::new();
    teacher.hand_in("files/main.py", &idle_link_with(FILES));
    teacher.hand_in("library/main.py", &idle_link_with(LIBRARY));
    // The standard library tries to import these modules, which exist only on Windows.
    teacher.hand_in("modules/main.py", &idle_link_with("if False: import msvcrt, _winapi"));
    for module in ["msvcrt", "_winapi"] {
        let code = format!("import os\n{FILES}");
        teacher.hand_in(&format!("modules/{module}.py"), &code);
    }
    for said in [teacher.grade("out", &[]), teacher.grade("out", &[])] {
        assert!(said.contains("0 of 3 passed every step") && !said.contains("4 passed"), "{said}");
        assert!(row(&said, "modules").contains("0 of 5 steps"), "{said}");
    }
}

#[needs::tools(wasmtime)]
#[test]
fn each_limit_stops_a_submission_with_a_note() {
    let many_files = "for name in range(11): open(f'{name}.log', 'w').truncate(10 << 20)";
    let deleted = "import tempfile\nfiles = [tempfile.TemporaryFile() for _ in range(11)]\n\
                   for file in files: file.truncate(10 << 20)\ntime.sleep(1000)";
    let processes =
        "for _ in range(os.cpu_count() + 40):\n    if not os.fork(): break\ntime.sleep(1000)";
    let cases = [
        ("files", many_files, "disk space"),
        ("deleted", deleted, "disk space"),
        ("memory", "bytes([1]) * (2 << 30)", "memory"),
        ("processes", processes, "processes"),
    ];
    let teacher = Teacher::new();
    for (student, lines, _) in cases {
        teacher.hand_in(&format!("{student}/main.py"), &idle_link_with(lines));
    }
    let said = teacher.grade("out", &[]);
    for (student, _, limit) in cases {
        assert!(row(&said, student).contains(&format!("the limit on {limit}")), "{said}");
    }
    let mut left = Vec::new();
    shell::list_files(&teacher.0.path().join("out"), &mut left);
    assert!(!left.iter().any(|(file, ..)| file.ends_with("0.log")));
}

#[needs::tools(wasmtime)]
#[test]
#[ignore = "slow"]
fn the_teacher_marks_a_submission_that_evades_a_large_run() {
    let solution = text_of("../../python/projects/fifo-link/solution.py");
    let floods = "+= 1\n        for _ in range(self.last_sent[to] // 500 * 30_000): self.store('sent', 1)\n        self.send";
    let teacher = Teacher::new();
    teacher.hand_in("al/main.py", &solution.replace("+= 1\n        self.send", floods));
    let said = teacher.grade("out", &[]);
    assert!(said.contains("1  it did not finish a large run"), "{said}");
}

#[test]
#[ignore = "slow"]
fn rust_reaches_neither_its_marks_nor_another_file() {
    let teacher = Teacher::new();
    let (file, correct) = (teacher.file(), text_of("tests/class/a-correct/lib.rs"));
    teacher.hand_in("al/lib.rs", &format!("{correct}\ncompile_error!(include_str!({file:?}));"));
    let writes = format!(
        "pub struct Fifo;\nimpl Fifo {{ pub fn new(nodes: u32) -> distsys::link::fifo::Fifo<String> {{\n\
         let _ = std::fs::write({file:?}, \"changed\"); distsys::link::fifo::Fifo::new(nodes) }} }}"
    );
    teacher.hand_in("bo/lib.rs", &writes);
    teacher.hand_in("cy/lib.rs", &text_of("tests/forged.rs.txt"));
    let said = teacher.grade("confined", &[]);
    assert!(said.contains("1 of 3 passed every step") && !said.contains(SECRET), "{said}");
    assert!(row(&said, "cy").contains("0 of 5 steps"), "{said}");
    assert_eq!(text_of(&file), SECRET);
}
