//! Remembers which tests have passed, for `mdbook test` and for `cargo book test`.
//!
//! A pass is a result in a [`Store`]. Its name is a hash of the test's own code and of its surroundings, so after any
//! change the test has another name, and runs again. A failure is never stored.

mod surroundings;
#[cfg(test)]
mod tests;

use std::path::Path;
use std::{env, fs, io};

use anyhow::{Context as _, Result};
use cache::{Store, hash, hash_of_file};
use front::course::is_of_the_course;
use front::owner;
use front::project::Project;

pub(crate) use surroundings::MODULE_PATH;
use surroundings::{Change, Surroundings, is_course_code, reaches_outside};

/// The environment variable that makes every test run again.
pub const FRESH: &str = "DISTSYS_FRESH";

/// The folder of all passes, below that of all build results. It has a folder for each version of the course's code.
const FOLDER: &str = "passes";

/// The number of versions whose passes are kept, so that they count again when a setting is changed back.
const VERSIONS: usize = 8;

/// A test of Rust on a page, or of the owner's crate.
pub struct Test<'a> {
    /// The name of its page.
    pub page: &'a str,
    /// Its code and its options.
    pub text: &'a str,
    /// The files from which it takes code, named from the root of the notebook.
    pub files: Vec<&'a str>,
}

/// The identity of a test with all its inputs. The default is that of a test which is never remembered.
#[derive(Clone, Debug, Default)]
pub struct Key {
    /// The store of its pass, and its name there.
    entry: Option<(Store, String)>,
    /// Whether the test may depend on the owner's files.
    is_owner_s: bool,
}

impl Key {
    /// Returns the number of tests that have passed under this key, if a pass is remembered.
    pub fn remembered(&self) -> Option<usize> {
        let (store, name) = self.entry.as_ref()?;
        store.load(name, name)
    }
}

/// The passes that hold for the notebook as it is now. The default remembers nothing.
#[derive(Default)]
pub struct Passes(Option<(Project, Surroundings)>);

/// Returns whether [`FRESH`] is set.
pub fn is_fresh_run() -> bool {
    env::var_os(FRESH).is_some_and(|value| !value.is_empty() && value != "0")
}

impl Passes {
    /// Forgets all passes if [`FRESH`] is set. Merely ignoring them would let an old pass outlive a new failure.
    pub fn forget_if_asked(project: &Project) -> Result<()> {
        if !is_fresh_run() {
            return Ok(());
        }
        let folder = project.target().join(FOLDER);
        match fs::remove_dir_all(&folder) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed.with_context(|| format!("cannot empty {}", folder.display())),
        }
    }

    /// Reads the notebook's files. `crates` are the compiler's arguments that name the compiled crates.
    pub fn open(project: &Project, crates: &[String]) -> Result<Self> {
        let surroundings = Surroundings::read(project, crates)?;
        Ok(Self(Some((project.clone(), surroundings))))
    }

    /// Returns the key of a test. One that may read what no key covers, such as any file on the disk, is never remembered.
    pub fn key(&self, test: &Test<'_>) -> Key {
        // A module with a `#[path]` may be a file anywhere.
        self.key_unless(test, |code| reaches_outside(code) || code.contains(MODULE_PATH))
    }

    /// Like [`key`](Self::key), for a test that has all its modules among its files.
    pub fn key_with_modules(&self, test: &Test<'_>) -> Key {
        self.key_unless(test, reaches_outside)
    }

    fn key_unless(&self, test: &Test<'_>, may_read_anything: fn(&str) -> bool) -> Key {
        let Test { page, text, files } = test;
        let Some((project, surroundings)) = &self.0 else { return Key::default() };
        let read = |file: &&str| shell::read_text(project.root().join(file)).unwrap_or_default();
        let mut code: Vec<_> = files.iter().map(read).collect();
        code.push((*text).to_owned());
        let uses_own_code = code.iter().any(|it| it.contains(owner::CRATE))
            || !files.iter().all(|file| is_course_code(file));
        let is_elsewhere = |file: &&str| Path::new(file).has_root() || file.starts_with("../");
        if code.iter().any(|code| may_read_anything(code))
            || files.iter().any(is_elsewhere)
            || uses_own_code && surroundings.own_code_reaches_outside
        {
            return Key::default();
        }
        let is_owner_s = uses_own_code || !is_of_the_course(page);
        let own_files = if is_owner_s { &surroundings.own } else { "" };
        Key { is_owner_s, ..self.named(&hash(&(page, files, code, own_files))) }
    }

    /// Returns the key of a compiled program of the course's tests. It must read no files but the course's code.
    pub fn key_of_program(&self, program: &Path, options: &str) -> Key {
        self.named(&hash(&(hash_of_file(program), options)))
    }

    /// Remembers passes, each with its number of tests.
    pub fn note(&self, passes: impl IntoIterator<Item = (Key, usize)>) {
        let Some((project, surroundings)) = &self.0 else { return };
        let mut passes: Vec<_> = passes.into_iter().collect();
        passes.retain(|(key, _)| key.entry.is_some());
        if passes.is_empty() {
            return;
        }
        // If a file was saved meanwhile, the tests may have seen other code than their keys describe.
        match surroundings.change(project) {
            Change::None => {}
            // An owner's program may write a file in every run, which must not cost the course its passes.
            Change::Own => passes.retain(|(key, _)| !key.is_owner_s),
            Change::Course => return,
        }
        for (key, count) in passes {
            let Some((store, name)) = key.entry else { continue };
            store.save(&name, &name, &count);
        }
        Store::keep_newest(&project.target().join(FOLDER), VERSIONS);
    }

    fn named(&self, name: &str) -> Key {
        let Some((project, surroundings)) = &self.0 else { return Key::default() };
        let store = Store(project.target().join(FOLDER).join(&surroundings.course));
        Key { entry: Some((store, name.to_owned())), is_owner_s: false }
    }
}
