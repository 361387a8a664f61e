//! A fresh clone of the notebook, and the cost of the commands that are typed in it.

use benches::{below, children};
use std::ffi::OsString;
use std::fs;
use std::io::{Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};
use tempfile::{NamedTempFile, TempDir};

/// The wait, in seconds.
pub(crate) struct Cost {
    pub(crate) wall: f64,
    pub(crate) cpu: f64,
}

/// A clone of the repository, and a cargo that knows nothing yet.
pub(crate) struct Clone(TempDir);

/// The server of the notebook.
pub(crate) struct Server {
    child: Child,
    port: u16,
    /// Its messages.
    log: NamedTempFile,
}

impl Drop for Server {
    /// Also stops the compiler that the server has started, which would disturb the next measurement.
    fn drop(&mut self) {
        let _ = Command::new("pkill")
            .args(["-KILL", "--session", &self.child.id().to_string()])
            .status();
        let _ = self.child.wait();
    }
}

impl Server {
    /// Starts a command that begins with `setsid`, so that all of its processes have a session of their own.
    fn start(mut command: Command) -> Result<Self, String> {
        let free = TcpListener::bind(("127.0.0.1", 0)).and_then(|it| it.local_addr());
        let port = free.map_err(|error| format!("there is no free port: {error}"))?.port();
        let log = NamedTempFile::new().map_err(|error| error.to_string())?;
        let messages = log.reopen().map_err(|error| error.to_string())?;
        command.args(["--port", &port.to_string()]);
        command.stdin(Stdio::null()).stdout(Stdio::null()).stderr(messages);
        command
            .spawn()
            .map(|child| Server { child, port, log })
            .map_err(|error| format!("{command:?}: {error}"))
    }

    /// Returns what the server spends while `visit` uses its address.
    pub(crate) fn cost_of(
        &self,
        visit: impl FnOnce(&str) -> Result<(), String>,
    ) -> Result<Cost, String> {
        let (start, spent) = (Instant::now(), below(self.child.id())?);
        visit(&format!("http://127.0.0.1:{}/", self.port))?;
        Ok(Cost { wall: start.elapsed().as_secs_f64(), cpu: below(self.child.id())? - spent })
    }

    /// Waits until the server has finished what the last edit started, as it has when a writer saves the next one.
    pub(crate) fn rest(&self) -> Result<(), String> {
        loop {
            let before = below(self.child.id())?;
            sleep(Duration::from_secs(2));
            if below(self.child.id())? - before < 0.4 {
                return Ok(());
            }
        }
    }

    /// Returns the processor time from a `save` until mdBook says that it has written the whole site again.
    pub(crate) fn rebuild(
        &mut self,
        save: impl Fn() -> Result<String, String>,
    ) -> Result<f64, String> {
        let builds = |log: &NamedTempFile| {
            fs::read_to_string(log).unwrap_or_default().matches("book written").count()
        };
        let (before, spent) = (builds(&self.log), below(self.child.id())?);
        save()?;
        while builds(&self.log) == before {
            if let Ok(Some(status)) = self.child.try_wait() {
                return Err(format!("the server has ended: {status}"));
            }
            sleep(Duration::from_millis(10));
        }
        Ok(below(self.child.id())? - spent)
    }
}

impl Clone {
    pub(crate) fn new() -> Result<Self, String> {
        let clone = Clone(TempDir::with_prefix("waiting-").map_err(|error| error.to_string())?);
        let root = shell::package_folder().join("../..");
        let mut git = Command::new("git");
        run(git.args(["clone", "--quiet"]).arg(root).arg(clone.root()))?;
        if let Some(commit) = std::env::args().skip_while(|it| it != "--commit").nth(1) {
            run(clone.command("git").args(["checkout", "--quiet", &commit]))?;
        }
        run(clone
            .cargo(&["fetch", "--quiet", "--manifest-path", "code/Cargo.toml"])
            .stdin(Stdio::null()))?;
        Ok(clone)
    }

    pub(crate) fn root(&self) -> PathBuf {
        self.0.path().join("notebook")
    }

    pub(crate) fn cargo(&self, arguments: &[&str]) -> Command {
        let mut cargo = self.command("cargo");
        cargo.args(arguments).env("PATH", path_without_mdbook());
        cargo
    }

    pub(crate) fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        // Cargo has set variables for this program, which name another folder.
        for (name, _) in std::env::vars_os() {
            if name.to_string_lossy().starts_with("CARGO") {
                command.env_remove(name);
            }
        }
        command.current_dir(self.root()).env("CARGO_HOME", self.0.path().join("home"));
        command
    }

    /// Deletes everything that was compiled or built.
    pub(crate) fn forget(&self) -> Result<(), String> {
        run(self.command("git").args(["clean", "--quiet", "-ffdX"]))
    }

    /// Returns the disk space that the build results take.
    pub(crate) fn gigabytes(&self) -> Result<f64, String> {
        let du = Command::new("du").arg("-sk").arg(self.root().join("code/target")).output();
        let printed = du.map_err(|error| format!("cannot start du: {error}"))?.stdout;
        let printed = String::from_utf8_lossy(&printed);
        let kibibytes = printed.split('\t').next().and_then(|size| size.parse::<f64>().ok());
        kibibytes.map(|size| size * 1024.0 / 1e9).ok_or_else(|| format!("du printed {printed:?}"))
    }

    /// Returns the cost of a command. A broken guarantee does not count as a failure here.
    pub(crate) fn book(&self, arguments: &[&str]) -> Result<Cost, String> {
        cost(&mut self.cargo(&[&["book"], arguments].concat()), &[0, 1])
    }

    /// Starts a project in this folder beside the notebook, and grades it as it is.
    pub(crate) fn new_project(&self, template: &str, folder: &str) -> Result<Cost, String> {
        let folder = self.0.path().join(folder);
        let made = self.book(&["new", template, &folder.to_string_lossy()])?;
        let graded = cost(self.cargo(&["test"]).current_dir(&folder), &[1, 101])?;
        Ok(Cost { wall: made.wall + graded.wall, cpu: made.cpu + graded.cpu })
    }

    pub(crate) fn edit(&self, file: &str, old: &str, new: &str) -> Result<(), String> {
        let path = self.root().join(file);
        let text = fs::read_to_string(&path).map_err(|error| format!("{file}: {error}"))?;
        if !text.contains(old) {
            return Err(format!("{file} has no {old:?}"));
        }
        fs::write(&path, text.replacen(old, new, 1)).map_err(|error| format!("{file}: {error}"))
    }

    pub(crate) fn serve(&self) -> Result<Server, String> {
        let mut command = self.command("setsid");
        command.args(["cargo", "book", "serve"]).env("PATH", path_without_mdbook());
        Server::start(command)
    }

    pub(crate) fn serve_with_installed_mdbook(&self) -> Result<Server, String> {
        let mut command = self.command("setsid");
        command.args(["cargo", "book", "serve"]);
        Server::start(command)
    }

    pub(crate) fn serve_with_mdbook(&self, variables: &[(&str, &str)]) -> Result<Server, String> {
        let mut command = self.command("setsid");
        command
            .args(["mdbook", "serve", "--hostname", "127.0.0.1"])
            .envs(variables.iter().copied());
        Server::start(command)
    }
}

/// Returns the PATH without an installed mdBook, which would shorten the wait.
fn path_without_mdbook() -> OsString {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let folders = std::env::split_paths(&path).filter(|folder| !folder.join("mdbook").exists());
    std::env::join_paths(folders).unwrap_or(path.clone())
}

/// Returns the cost of a command that must end with one of the statuses in `wanted`.
pub(crate) fn cost(command: &mut Command, wanted: &[i32]) -> Result<Cost, String> {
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
pub(crate) fn until(
    server: &mut Server,
    name: &str,
    wanted: impl Fn(&str) -> bool,
) -> Result<Cost, String> {
    let (start, spent) = (Instant::now(), below(server.child.id())?);
    while !page(server.port, name).is_ok_and(|page| wanted(&page)) {
        if let Ok(Some(status)) = server.child.try_wait() {
            return Err(format!("the server has ended: {status}"));
        }
        sleep(Duration::from_millis(50));
    }
    let cpu = below(server.child.id())? - spent;
    Ok(Cost { wall: start.elapsed().as_secs_f64(), cpu })
}

/// The page, as the server sends it now.
fn page(port: u16, name: &str) -> std::io::Result<String> {
    let mut server = TcpStream::connect(("127.0.0.1", port))?;
    let path = name.trim_start_matches("src/").replace(".md", ".html");
    write!(server, "GET /{path} HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nConnection: close\r\n\r\n")?;
    let mut answer = Vec::new();
    server.read_to_end(&mut answer)?;
    Ok(String::from_utf8_lossy(&answer).into_owned())
}
