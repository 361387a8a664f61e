//! How long people wait for the notebook: from a fresh clone to a first result, and from an edit to a verdict.
//!
//! The program clones the repository into a temporary folder, gives cargo an empty home there, and then does the same
//! as a reader, in the same order. Crates are downloaded before the clock starts. With `--tests`, it times `cargo book
//! test` as well. Linux only: it reads the processor time of child processes from `/proc`.

use benches::{Figure, Section, below, children};
use std::fs;
use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};
use tempfile::TempDir;

const FIFO: &str = "code/src/algorithms/link/fifo.rs";
const RAFT: &str = "code/src/algorithms/raft/course";
const PAGE: &str = "src/ch02-models/2.4-fault-tolerance.md";
const WRITE: &str = "src/write.md";
const EXAMPLE: &str = "code/examples/chandy_lamport.rs";
const HISTORY: &str = "code/tests/fuzz/corpus/edn/lines";
const PORT: u16 = 4_321;

fn main() -> Result<(), String> {
    let clone = Clone::new()?;
    let mut rows = Vec::new();
    let mut row = |name: &str, cost: Result<Cost, String>| -> Result<(), String> {
        let Cost { wall, cpu } = cost?;
        eprintln!("{name}: {wall:.1} s, {cpu:.1} s of processor time");
        rows.push(Figure::new(name, "s", vec![wall]));
        rows.push(Figure::new(&format!("{name}: processor time"), "CPU s", vec![cpu]));
        Ok(())
    };
    row("fresh clone → exercise 4 prints its verdict", clone.book(&["exercise", "4"]))?;
    clone.edit(FIFO, "self.next_received[from] += 1;", "self.next_received[from] += 2;")?;
    row("one line of the FIFO link changed → exercise 4 again", clone.book(&["exercise", "4"]))?;
    clone.edit(FIFO, "self.next_received[from] += 2;", "self.next_received[from] += 1;")?;
    row("`cargo book cluster --help`", clone.book(&["cluster", "--help"]))?;
    row(
        "`cargo book check FILE`, first time",
        clone.book(&["check", HISTORY, "--model", "register"]),
    )?;
    row("`cargo book cluster raft`, first time", clone.book(&["cluster", "raft"]))?;
    own_algorithms(&clone, &mut row)?;
    pages(&clone, &mut row)?;
    examples(&clone, &mut row)?;
    let mut limited = Vec::new();
    if std::env::args().any(|argument| argument == "--tests") {
        limited = tests(&clone, &mut row)?;
    }
    let mut section = Section::new(
        "A reader types these commands one after the other, in a fresh clone without any compiled crates. The \
         crates were downloaded before. If other programs run on the machine, the processor time says more than the \
         time on the clock.",
        "cargo run --manifest-path code/Cargo.toml -p benches --bin waiting -- --tests --record",
        rows,
    );
    limited.into_iter().for_each(|(figure, most)| section.add_with_limit(figure, most));
    section.finish("waiting")
}

/// The commands of an owner who has served the notebook before, so that the library is compiled.
fn examples(
    clone: &Clone,
    row: &mut impl FnMut(&str, Result<Cost, String>) -> Result<(), String>,
) -> Result<(), String> {
    for command in ["run", "test"] {
        let mut cargo = clone.cargo(&[command, "--example", "chandy_lamport"]);
        let cost = cost(cargo.current_dir(clone.root().join("code")), &[0]);
        row(&format!("then `cargo {command} --example chandy_lamport`"), cost)?;
    }
    row("then `cargo book build`", clone.book(&["build"]))
}

/// The tests, from a fresh clone and after an edit. Returns the figures that have a limit, with their limits.
fn tests(
    clone: &Clone,
    row: &mut impl FnMut(&str, Result<Cost, String>) -> Result<(), String>,
) -> Result<Vec<(Figure, f64)>, String> {
    clone.forget()?;
    let (first, disk) = (cost(&mut clone.cargo(&["book", "test"]), &[0])?, clone.gigabytes()?);
    // After an edit, all checks are made, but the recorded outputs of some snippets are stale.
    clone.edit(FIFO, "BTreeMap::new()", "BTreeMap::default()")?;
    row("one line changed → `cargo book test` again", clone.book(&["test"]))?;
    clone.book(&["test", "link"])?;
    clone.edit(FIFO, "BTreeMap::default()", "BTreeMap::new()")?;
    row("one line changed → `cargo book test link` again", clone.book(&["test", "link"]))?;
    let name = "fresh clone → `cargo book test`";
    Ok(vec![
        (Figure::new(name, "s", vec![first.wall]), 300.0),
        (Figure::new(&format!("{name}: processor time"), "CPU s", vec![first.cpu]), 600.0),
        (Figure::new("`code/target` after this test", "GB", vec![disk]), 2.0),
    ])
}

/// The commands of builders, who write algorithms of their own.
fn own_algorithms(
    clone: &Clone,
    row: &mut impl FnMut(&str, Result<Cost, String>) -> Result<(), String>,
) -> Result<(), String> {
    row(
        "`cargo book new fifo-link`, `cargo test` → the first verdict",
        clone.new_project("fifo-link", "link"),
    )?;
    row("the same for a Raft", clone.new_project("raft", "raft"))?;
    row("the Raft is written → `cargo test` passes all steps", clone.write_raft("raft"))
}

/// The commands of people who read the notebook in a browser, or write its pages.
fn pages(
    clone: &Clone,
    row: &mut impl FnMut(&str, Result<Cost, String>) -> Result<(), String>,
) -> Result<(), String> {
    clone.forget()?;
    let mut server = clone.serve()?;
    let first_page = until(&mut server, PAGE, |page| page.contains("FIFO"));
    row("fresh clone, no mdBook installed → `cargo book serve` shows the first page", first_page)?;
    clone.edit(PAGE, "\n## ", "\n## Edited just now: ")?;
    let edited = until(&mut server, PAGE, |page| page.contains("Edited just now"));
    row("a page changed → the browser can show it", edited)?;
    own_pages(clone, &mut server, row)?;
    server.child.kill().and_then(|()| server.child.wait()).map_err(|error| error.to_string())?;
    clone.edit(PAGE, "\n## Edited just now: ", "\n## ")
}

/// The edits that the page *Write in this notebook* describes.
fn own_pages(
    clone: &Clone,
    server: &mut Server,
    row: &mut impl FnMut(&str, Result<Cost, String>) -> Result<(), String>,
) -> Result<(), String> {
    let (right, wrong) = ("&& !self.marked[from]", "&& self.balance > 0");
    let (diagram, edited) = ("\n\n```spacetime\n", "\n\n```spacetime\nA: edited just now\n");
    let edits = [
        (
            "a diagram changed → the browser can show it",
            WRITE,
            diagram,
            edited,
            ">edited just now<",
        ),
        (
            "an example changed for the first time → its picture",
            EXAMPLE,
            right,
            wrong,
            "the snapshot counts 3",
        ),
        (
            "an example changed → its picture",
            EXAMPLE,
            wrong,
            "&& !(self.marked[from])",
            "This run satisfies every guarantee",
        ),
    ];
    for (name, file, old, new, shown) in edits {
        server.rest()?;
        clone.edit(file, old, new)?;
        row(name, until(server, WRITE, |page| page.contains(shown)))?;
    }
    clone.edit(WRITE, edited, diagram)?;
    clone.edit(EXAMPLE, "&& !(self.marked[from])", right)
}

/// The wait, in seconds.
struct Cost {
    wall: f64,
    cpu: f64,
}

/// A clone of the repository, and a cargo that knows nothing yet.
struct Clone(TempDir);

/// The server of the notebook.
struct Server {
    child: Child,
}

impl Server {
    /// Waits until the server has finished what the last edit started, as it has when a writer saves the next one.
    fn rest(&self) -> Result<(), String> {
        loop {
            let before = below(self.child.id())?;
            sleep(Duration::from_secs(2));
            if below(self.child.id())? - before < 0.4 {
                return Ok(());
            }
        }
    }
}

impl Clone {
    fn new() -> Result<Self, String> {
        let clone = Clone(TempDir::with_prefix("waiting-").map_err(|error| error.to_string())?);
        let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
        let mut git = Command::new("git");
        run(git.args(["clone", "--quiet"]).arg(root).arg(clone.root()))?;
        run(clone
            .cargo(&["fetch", "--quiet", "--manifest-path", "code/Cargo.toml"])
            .stdin(Stdio::null()))?;
        Ok(clone)
    }

    fn root(&self) -> PathBuf {
        self.0.path().join("notebook")
    }

    fn cargo(&self, arguments: &[&str]) -> Command {
        let mut cargo = Command::new("cargo");
        // Cargo has set variables for this program, which name another folder.
        for (name, _) in std::env::vars_os() {
            if name.to_string_lossy().starts_with("CARGO") {
                cargo.env_remove(name);
            }
        }
        // Hides an installed mdBook, which would shorten the wait.
        let path = std::env::var_os("PATH").unwrap_or_default();
        let folders = std::env::split_paths(&path).filter(|folder| !folder.join("mdbook").exists());
        cargo.env("PATH", std::env::join_paths(folders).unwrap_or(path.clone()));
        cargo
            .args(arguments)
            .current_dir(self.root())
            .env("CARGO_HOME", self.0.path().join("home"));
        cargo
    }

    /// Deletes everything that was compiled.
    fn forget(&self) -> Result<(), String> {
        fs::remove_dir_all(self.root().join("code/target")).map_err(|error| error.to_string())
    }

    /// Returns the disk space that the build results take.
    fn gigabytes(&self) -> Result<f64, String> {
        let du = Command::new("du").arg("-sk").arg(self.root().join("code/target")).output();
        let printed = du.map_err(|error| format!("cannot start du: {error}"))?.stdout;
        let printed = String::from_utf8_lossy(&printed);
        let kibibytes = printed.split('\t').next().and_then(|size| size.parse::<f64>().ok());
        kibibytes.map(|size| size * 1024.0 / 1e9).ok_or_else(|| format!("du printed {printed:?}"))
    }

    /// Returns the cost of a command. A broken guarantee does not count as a failure here.
    fn book(&self, arguments: &[&str]) -> Result<Cost, String> {
        cost(&mut self.cargo(&[&["book"], arguments].concat()), &[0, 1])
    }

    /// Starts a project in this folder beside the notebook, and grades it as it is.
    fn new_project(&self, template: &str, folder: &str) -> Result<Cost, String> {
        let folder = self.0.path().join(folder);
        let made = self.book(&["new", template, &folder.to_string_lossy()])?;
        let graded = cost(self.cargo(&["test"]).current_dir(&folder), &[1, 101])?;
        Ok(Cost { wall: made.wall + graded.wall, cpu: made.cpu + graded.cpu })
    }

    /// Writes the worked solution into a project, and grades it.
    fn write_raft(&self, folder: &str) -> Result<Cost, String> {
        let (worked, folder) = (self.root().join(RAFT), self.0.path().join(folder));
        let with_path = |error: std::io::Error| format!("{}: {error}", worked.display());
        for file in fs::read_dir(&worked).map_err(with_path)? {
            let file = file.map_err(with_path)?;
            let name = file.file_name().to_string_lossy().replace("mod.rs", "lib.rs");
            let text =
                fs::read_to_string(file.path()).map_err(with_path)?.replace("crate::", "distsys::");
            fs::write(folder.join("src").join(name), text).map_err(with_path)?;
        }
        cost(self.cargo(&["test"]).current_dir(&folder), &[0])
    }

    fn edit(&self, file: &str, old: &str, new: &str) -> Result<(), String> {
        let path = self.root().join(file);
        let text = fs::read_to_string(&path).map_err(|error| format!("{file}: {error}"))?;
        if !text.contains(old) {
            return Err(format!("{file} has no {old:?}"));
        }
        fs::write(&path, text.replacen(old, new, 1)).map_err(|error| format!("{file}: {error}"))
    }

    fn serve(&self) -> Result<Server, String> {
        let mut command = self.cargo(&["book", "serve", "--port", &PORT.to_string()]);
        command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
        let child = command.spawn().map_err(|error| format!("cannot start cargo: {error}"))?;
        Ok(Server { child })
    }
}

/// Returns the cost of a command that must end with one of the statuses in `wanted`.
fn cost(command: &mut Command, wanted: &[i32]) -> Result<Cost, String> {
    command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(Stdio::null());
    let (start, spent) = (Instant::now(), children()?);
    let status = command.status().map_err(|error| format!("cannot start cargo: {error}"))?;
    match status.code() {
        Some(code) if wanted.contains(&code) => {
            Ok(Cost { wall: start.elapsed().as_secs_f64(), cpu: children()? - spent })
        }
        _ => Err(format!("{command:?}: {status}")),
    }
}

fn run(command: &mut Command) -> Result<(), String> {
    let status = command.status().map_err(|error| format!("{command:?}: {error}"))?;
    if status.success() { Ok(()) } else { Err(format!("{command:?}: {status}")) }
}

/// Returns the cost until the page is as `wanted`.
fn until(server: &mut Server, name: &str, wanted: impl Fn(&str) -> bool) -> Result<Cost, String> {
    let (start, spent) = (Instant::now(), below(server.child.id())?);
    while !page(name).is_ok_and(|page| wanted(&page)) {
        if let Ok(Some(status)) = server.child.try_wait() {
            return Err(format!("cargo book serve: {status}"));
        }
        sleep(Duration::from_millis(50));
    }
    let cpu = below(server.child.id())? - spent;
    Ok(Cost { wall: start.elapsed().as_secs_f64(), cpu })
}

/// The page, as the server sends it now.
fn page(name: &str) -> std::io::Result<String> {
    let mut server = TcpStream::connect(("127.0.0.1", PORT))?;
    let path = name.trim_start_matches("src/").replace(".md", ".html");
    write!(server, "GET /{path} HTTP/1.1\r\nHost: 127.0.0.1:{PORT}\r\nConnection: close\r\n\r\n")?;
    let mut answer = Vec::new();
    server.read_to_end(&mut answer)?;
    Ok(String::from_utf8_lossy(&answer).into_owned())
}
