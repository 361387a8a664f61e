//! `cargo book serve`: the notebook on this machine, with live reload and Run buttons.
//!
//! The server runs the code that its pages send. So it accepts code only from them: it listens on 127.0.0.1 only, and
//! [`loopback::Guard`] rejects every page but its own. A program runs in a process of its own (`sandbox.rs`) with limits
//! on time, memory and output, and leaves no child behind.

mod changes;
mod downloads;
mod evaluate;
mod files;
mod judge;
mod labs;
mod library;
mod page;

mod pages;
mod python;
mod remote;
mod runs;
mod sandbox;
mod server;
mod watch;

use std::net::TcpListener;
use std::path::PathBuf;
use std::sync::Arc;

use anyhow::{Context as _, Result, anyhow};
use loopback::open_browser;
use oxhttp::ListeningServer;
use pages::Builder;

pub use downloads::MakeDownloads;
pub use evaluate::Limits;
pub use judge::Judge;
pub use labs::CompileRun;
pub use library::CompileCrates;
pub use pages::BuildPages;
pub use sandbox::evaluate_in_this_process;
pub use server::{Notebook, Setup, start};

/// The first port to try when none is asked for: the one of `mdbook serve`.
const DEFAULT_PORT: u16 = 3000;
/// The number of further ports to try if the default port is taken.
const PORTS_TO_TRY: u16 = 20;
/// The hidden command by which the server starts itself again to run one program.
pub const EVALUATE: &str = "evaluate-in-this-process";

/// The options and build functions of `cargo book serve`.
pub struct Options {
    /// The port to listen on; without one, the first free port from 3000.
    pub port: Option<u16>,
    /// The page to open in a browser, if any: empty for the first one.
    pub open: Option<String>,
    /// The folder with book.toml.
    pub root: PathBuf,
    /// Folder for the built pages and crates.
    pub target: PathBuf,
    /// Builds the pages.
    pub build_pages: Box<BuildPages>,
    /// Compiles the crates that snippets use.
    pub compile_crates: Box<CompileCrates>,
    /// Compiles the program of a `{{#run}}`.
    pub compile_run: Box<CompileRun>,
    /// Makes the page for printing and the deck.
    pub make_downloads: Box<MakeDownloads>,
    /// Judges edited algorithms.
    pub judge: Judge,
}

/// Builds and serves the notebook until it is interrupted.
pub fn run(options: Options) -> Result<()> {
    let helper = std::env::current_exe().context("cannot find the program that is running")?;
    let scratch = options.target.join("snippets");
    let compile_crates: Arc<CompileCrates> = options.compile_crates.into();
    let compile_run: Arc<CompileRun> = options.compile_run.into();
    let make_downloads: Arc<MakeDownloads> = options.make_downloads.into();
    // The server listens first, so that it holds the port while it builds.
    let (notebook, server) = listen(options.port, &|port| {
        Notebook::new(Setup {
            port,
            helper: helper.clone(),
            scratch: scratch.clone(),
            compile_crates: Arc::clone(&compile_crates),
            compile_run: Arc::clone(&compile_run),
            make_downloads: Arc::clone(&make_downloads),
            judge: Some(options.judge.clone()),
            limits: Limits::default(),
        })
    })?;
    println!("Building the notebook …");
    // The folders are this port's own: a second server must not disturb the first.
    let folder = options.target.join("serve").join(format!("port-{}", notebook.port()));
    let mut builder = Builder::new(&folder, options.build_pages);
    let root = options.root;
    let seen = watch::look(&root);
    let pages = builder.build(&|| false)?.context("the build ended early")?;
    notebook.show(pages, true);

    let address = format!("http://127.0.0.1:{}/", notebook.port());
    println!("The notebook is at {address} (Ctrl-C ends it).");
    if let Some(page) = options.open {
        open_browser(&format!("{address}{page}"));
    }
    notebook.prepare_library();
    std::thread::spawn(move || watch::rebuild_on_change(&root, seen, &mut builder, &notebook));
    server.join().context("the server stopped")
}

/// Serves on the port asked for, or on the first free one.
fn listen(
    port: Option<u16>,
    notebook: &dyn Fn(u16) -> Result<Notebook>,
) -> Result<(Arc<Notebook>, ListeningServer)> {
    if let Some(port) = port {
        // As elsewhere, 0 stands for any free port.
        let port = if port == 0 { free_port().unwrap_or(0) } else { port };
        let notebook = Arc::new(notebook(port)?);
        let server = start(&notebook).map_err(|error| {
            anyhow!(
                "cannot listen on port {port}: {error}; choose another with --port, or leave it out"
            )
        })?;
        return Ok((notebook, server));
    }
    for port in DEFAULT_PORT..=DEFAULT_PORT + PORTS_TO_TRY {
        let notebook = Arc::new(notebook(port)?);
        if let Ok(server) = start(&notebook) {
            if port != DEFAULT_PORT {
                println!("{}", moved_to(port));
            }
            return Ok((notebook, server));
        }
    }
    let last = DEFAULT_PORT + PORTS_TO_TRY;
    Err(anyhow!("the ports {DEFAULT_PORT} to {last} are all taken; choose one with --port"))
}

/// Returns the message for a server that does not get the default port.
fn moved_to(port: u16) -> String {
    format!(
        "Port {DEFAULT_PORT} is taken: using {port}.\n\
         Your browser keeps your progress for each port separately, so the progress of port {DEFAULT_PORT} does not show here.\n\
         It is back when you use port {DEFAULT_PORT} again, and the page Review can save it to a file for another port."
    )
}

/// Returns a port that is free now.
pub fn free_port() -> std::io::Result<u16> {
    Ok(TcpListener::bind(("127.0.0.1", 0))?.local_addr()?.port())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn listen_on(port: Option<u16>) -> Result<(Arc<Notebook>, ListeningServer)> {
        listen(port, &|port| {
            Notebook::new(Setup {
                port,
                helper: PathBuf::new(),
                scratch: std::env::temp_dir(),
                compile_crates: Arc::new(|| Ok(Vec::new())),
                compile_run: Arc::new(|_| Err(anyhow!("there are no runs"))),
                make_downloads: Arc::new(|_| Ok(())),
                judge: None,
                limits: Limits::default(),
            })
        })
    }

    #[test]
    fn a_second_start_uses_another_port() {
        let (one, two) = (listen_on(None).unwrap(), listen_on(None).unwrap());
        assert_ne!(one.0.port(), two.0.port());
    }

    #[test]
    fn a_taken_port_is_an_error_only_for_who_asked_for_it() {
        let (taken, _server) = listen_on(None).unwrap();
        let error = listen_on(Some(taken.port())).err().unwrap().to_string();
        let port = format!("port {}", taken.port());
        assert!(error.contains(&port) && error.contains("--port"), "{error}");
        assert!(listen_on(None).is_ok());
    }
}
