//! The HTTP server and its routes.

use std::fs;
use std::hash::{DefaultHasher, Hasher as _};
use std::io;
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, PoisonError, RwLock};
use std::time::Duration;

use anyhow::{Error, Result};
use loopback::{Answer, Guard, Refusal, answer, json_of, random_hex, refuse, secure, set, text};
use oxhttp::model::header::{CONNECTION, HeaderValue};
use oxhttp::model::{Body, Method, Request};
use oxhttp::{ListeningServer, Server};

use super::downloads::{self, MakeDownloads};
use super::evaluate::{Evaluator, Limits};
use super::judge::Judge;
use super::labs::{CompileRun, Labs};
use super::library::CompileCrates;
use super::runs::Runs;
use super::{files, page, python};

/// The time after which an open page is told that it has not changed. Its thread may belong to a
/// page that is gone.
const LONGEST_WAIT: Duration = Duration::from_secs(60);

/// Configuration of a server.
#[derive(Clone)]
pub struct Setup {
    /// The port to listen on.
    pub port: u16,
    /// The program that runs one snippet when called with [`super::EVALUATE`].
    pub helper: PathBuf,
    /// The parent of each program's private folder.
    pub scratch: PathBuf,
    /// Compiles the crates that snippets use.
    pub compile_crates: Arc<CompileCrates>,
    /// Compiles the program of a `{{#run}}`.
    pub compile_run: Arc<CompileRun>,
    /// Makes the page for printing and the deck.
    pub make_downloads: Arc<MakeDownloads>,
    /// Judges edited algorithms. Without it, they get only their quick runs.
    pub judge: Option<Judge>,
    /// Limits of the programs that it runs.
    pub limits: Limits,
}

/// The notebook as it is being served.
pub struct Notebook {
    port: u16,
    guard: Guard,
    evaluator: Arc<Evaluator>,
    runs: Runs,
    labs: Labs,
    /// The folder of the pages, once they are built.
    pages: RwLock<Option<PathBuf>>,
    make_downloads: Arc<MakeDownloads>,
    /// Whether these pages have their downloads. It is locked while they are made, so that no build reuses the folder.
    has_downloads: Mutex<bool>,
    start: String,
    /// The number of changes to files that every page uses.
    changes: AtomicU64,
    /// The number of times that pages have been replaced, and the signal for those that wait for
    /// the next.
    replacements: Mutex<u64>,
    replaced: Condvar,
}

/// Listens on the notebook's port and answers requests, each connection on a thread of its own.
pub fn start(notebook: &Arc<Notebook>) -> io::Result<ListeningServer> {
    let port = notebook.port;
    let notebook = Arc::clone(notebook);
    Server::new(move |request| notebook.handle(request)).bind((Ipv4Addr::LOCALHOST, port)).spawn()
}

impl Notebook {
    /// Creates a notebook that has no pages yet.
    pub fn new(setup: Setup) -> Result<Self> {
        let evaluator = Arc::new(Evaluator::new(setup.clone())?);
        Ok(Notebook {
            port: setup.port,
            guard: Guard::new().map_err(Error::msg)?,
            labs: Labs::new(&setup),
            make_downloads: setup.make_downloads,
            has_downloads: Mutex::new(false),
            runs: Runs::new(Arc::clone(&evaluator), setup.judge),
            evaluator,
            pages: RwLock::default(),
            start: random_hex().map_err(Error::msg)?,
            changes: AtomicU64::new(0),
            replacements: Mutex::new(0),
            replaced: Condvar::new(),
        })
    }

    /// Returns the server's port.
    pub fn port(&self) -> u16 {
        self.port
    }

    /// Serves the pages in this folder from now on. Open pages reload if they, or files that every page uses, have
    /// changed.
    pub fn show(&self, pages: PathBuf, concerns_all: bool) {
        let mut has_downloads = self.has_downloads.lock().unwrap_or_else(PoisonError::into_inner);
        *has_downloads = false;
        *self.pages.write().unwrap_or_else(PoisonError::into_inner) = Some(pages);
        self.changes.fetch_add(concerns_all.into(), Ordering::SeqCst);
        self.wake_pages();
    }

    /// Lets the open pages look at their versions again.
    pub(super) fn wake_pages(&self) {
        *self.replacements.lock().unwrap_or_else(PoisonError::into_inner) += 1;
        self.replaced.notify_all();
    }

    /// Compiles the crate that snippets use, in the background.
    pub fn prepare_library(&self) {
        self.evaluator.prepare_library();
    }

    /// Stops the programs of the live labs, because their code has changed.
    pub(crate) fn stop_labs(&self) {
        self.labs.stop();
    }

    /// Answers one request.
    fn handle(&self, request: &mut Request<Body>) -> Answer {
        let mut answer = self.answer(request).unwrap_or_else(|refusal| refuse(&refusal));
        if request.method() == Method::HEAD {
            *answer.body_mut() = Body::empty();
        }
        secure(answer)
    }

    fn answer(&self, request: &mut Request<Body>) -> Result<Answer, Refusal> {
        self.guard.check_host(request.headers())?;
        let is_reading = matches!(*request.method(), Method::GET | Method::HEAD);
        match request.uri().path() {
            "/evaluate.json" if request.method() == Method::POST => self.evaluate(request),
            "/edit.json" if request.method() == Method::POST => self.edit(request),
            "/evaluate.json" => Err(Refusal { status: 405, reason: "use POST" }),
            path if path.starts_with("/ask/") && request.method() == Method::POST => {
                self.ask(request)
            }
            _ if !is_reading => Err(Refusal { status: 405, reason: "use GET" }),
            path => Ok(match path.strip_prefix("/notebook-version") {
                Some(page) => {
                    let version = self.version_after(page, request.uri().query());
                    // The reader may have left the page by now. If the server kept that connection
                    // open for another request, it would print an error.
                    request.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
                    text(200, version)
                }
                None => python::pyodide_file(path).unwrap_or_else(|| self.file(path)),
            }),
        }
    }

    /// Runs the code in the request.
    fn evaluate(&self, request: &mut Request<Body>) -> Result<Answer, Refusal> {
        self.guard.check_page(request.headers())?;
        let body = json_of(request)?;
        let question = serde_json::from_str(&body)
            .map_err(|_| Refusal { status: 400, reason: "expected JSON with \"code\"" })?;
        let reply = self.evaluator.evaluate(question).as_of_playground().to_string();
        Ok(answer(200, "application/json", reply))
    }

    /// Starts, follows or stops a run of *Edit and run*.
    fn edit(&self, request: &mut Request<Body>) -> Result<Answer, Refusal> {
        self.guard.check_page(request.headers())?;
        let order = serde_json::from_str(&json_of(request)?).map_err(|_| Refusal {
            status: 400,
            reason: "expected JSON with \"start\", \"news\" or \"stop\"",
        })?;
        Ok(answer(200, "application/json", self.runs.answer(order).to_string()))
    }

    /// Passes the question of a live lab to its program.
    fn ask(&self, request: &mut Request<Body>) -> Result<Answer, Refusal> {
        self.guard.check_page(request.headers())?;
        let lab = request.uri().path().trim_start_matches("/ask/").to_owned();
        let body: serde_json::Value = serde_json::from_str(&json_of(request)?).unwrap_or_default();
        let expected =
            Refusal { status: 400, reason: "expected JSON with \"run\" and \"question\"" };
        let run = body["run"].as_str().ok_or(expected)?;
        Ok(answer(200, "application/json", self.labs.ask(&lab, run, &body["question"].to_string())))
    }

    /// Returns a file of the book, or its page for unknown addresses.
    fn file(&self, path: &str) -> Answer {
        if self.pages().is_none() {
            return text(503, "The notebook is being built: load again in a moment.\n".to_owned());
        }
        if downloads::are_needed_for(path)
            && let Err(error) = self.add_downloads()
        {
            return text(500, format!("{error:#}\n"));
        }
        let Some((status, file, content)) = self.read(path) else {
            return text(404, "There is no such page.\n".to_owned());
        };
        if file.ends_with(python::FRAME) {
            return python::frame(content);
        }
        let content_type = files::content_type(&file);
        if !content_type.starts_with("text/html") {
            return answer(status, content_type, content);
        }
        let version = self.version(&content);
        let page = page::dress(&String::from_utf8_lossy(&content), self.guard.token(), &version);
        page::warn_about_scripts(path, &page.html);
        let mut answer = answer(status, content_type, page.html);
        set(&mut answer, "content-security-policy", &page.policy);
        answer
    }

    /// Makes the downloads of the current pages, unless they have them.
    fn add_downloads(&self) -> Result<()> {
        let mut has_downloads = self.has_downloads.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(pages) = self.pages().filter(|_| !*has_downloads) {
            (self.make_downloads)(&pages)?;
            *has_downloads = true;
        }
        Ok(())
    }

    /// Returns the folder of the pages, once they are built.
    fn pages(&self) -> Option<PathBuf> {
        self.pages.read().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Reads the file for a path, and returns it with the HTTP status.
    fn read(&self, path: &str) -> Option<(u16, PathBuf, Vec<u8>)> {
        let pages = self.pages()?;
        let found = files::find(&pages, path).map(|file| (200, file));
        let (status, file) = found.or_else(|| Some((404, files::find(&pages, "/404.html")?)))?;
        let content = fs::read(&file).ok()?;
        Some((status, file, content))
    }

    /// Returns the version of the page that this path leads to. If the asker has `seen` that
    /// version, it first waits for new pages, so that an open page need not keep asking.
    fn version_after(&self, path: &str, seen: Option<&str>) -> String {
        let current = || self.read(path).map_or_default(|(.., content)| self.version(&content));
        let replacements = || self.replacements.lock().unwrap_or_else(PoisonError::into_inner);
        let before = *replacements();
        let version = current();
        if seen != Some(&version) {
            return version;
        }
        drop(self.replaced.wait_timeout_while(replacements(), LONGEST_WAIT, |now| *now == before));
        current()
    }

    /// Returns a version that changes with the page, with the files that all pages use, and with every start, so that
    /// no open page is out of date.
    fn version(&self, page: &[u8]) -> String {
        let mut hasher = DefaultHasher::new();
        hasher.write(page);
        let changes = self.changes.load(Ordering::SeqCst);
        format!("{}-{changes}-{:x}", self.start, hasher.finish())
    }
}
