//! Results that are kept from one build to the next, so that a save costs what it has changed.
//!
//! A result is stored with a hash of its arguments, and with the hash of each [`Input`] that was read to make it. It is
//! used again only if all these are unchanged. So whoever reads a file inside [`Cache::get`] must name it with
//! [`Cache::depend_on`]; [`Inputs`] records the other questions. `tools/book/tests/stale.rs` tests the whole.

mod inputs;
mod kept;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::Result;
use front::files::replace;
use front::project::Project;
use xxhash_rust::xxh64::Xxh64;

pub(crate) use inputs::{Input, Inputs};
pub(crate) use kept::{Kept, kept};

/// The folder of all results, below that of all build results. Deleting it does no harm.
pub(crate) const FOLDER: &str = "pages";

/// The kept results of a notebook, as one build sees them.
pub(crate) struct Cache<'a> {
    pub(crate) inputs: Inputs<'a>,
    /// The folder of the results, and the version of this program. Without them, nothing is kept.
    store: Option<(PathBuf, String)>,
}

impl<'a> Cache<'a> {
    /// Creates a cache that keeps nothing.
    pub(crate) fn none(project: &'a Project) -> Self {
        Self { inputs: Inputs::new(project), store: None }
    }

    /// Opens the results of this program. Builds with and without `solutions` share none.
    pub(crate) fn open(project: &'a Project, solutions: bool) -> Self {
        let store = || {
            let program = env::current_exe().ok()?;
            let file = fs::metadata(&program).ok()?;
            let copy = if solutions { "shown" } else { "hidden" };
            let name = format!("{}-{copy}", program.file_stem()?.display());
            let folder = project.target().join(FOLDER).join(name);
            fs::create_dir_all(&folder).ok()?;
            Some((folder, format!("{} {:?}", file.len(), file.modified().ok()?)))
        };
        Self { store: store(), ..Self::none(project) }
    }

    pub(crate) fn keeps_results(&self) -> bool {
        self.store.is_some()
    }

    pub(crate) fn project(&self) -> &'a Project {
        self.inputs.project
    }

    /// Says that the result which is being made depends on these files or folders.
    pub(crate) fn depend_on(&self, paths: &[impl AsRef<str>]) {
        let inputs = paths.iter().map(|path| Input::Files(path.as_ref().into()));
        self.inputs.asked.borrow_mut().extend(inputs);
    }

    /// Says that the result which is being made must not be used again.
    pub(crate) fn keep_nothing(&self) {
        self.inputs.asked.borrow_mut().insert(Input::Failure);
    }

    /// Says that the result depends on what is now in a folder, apart from these files or folders.
    pub(crate) fn depend_on_all_but(&self, folder: &str, others: &BTreeSet<String>) {
        let inside = format!("{folder}/");
        if others.iter().any(|path| path.starts_with(&inside)) {
            for entry in
                fs::read_dir(self.project().root().join(folder)).into_iter().flatten().flatten()
            {
                let name = entry.file_name().to_string_lossy().into_owned();
                if name != "target" && !name.starts_with('.') {
                    self.depend_on_all_but(&(inside.clone() + &name), others);
                }
            }
        } else if !others.contains(folder) {
            self.depend_on(&[folder]);
        }
    }

    /// Returns the result with this `name`, which `make` computes from the `arguments` and from its inputs. Each name
    /// has one result at a time. A result that uses another also has that one's inputs.
    pub(crate) fn get<T: Kept>(
        &self,
        name: &str,
        arguments: &[&str],
        make: impl FnOnce() -> Result<T>,
    ) -> Result<T> {
        let Some((folder, program)) = &self.store else { return make() };
        let (file, key) =
            (folder.join(hash(&[name])), hash(&[&[program, name], arguments].concat()));
        self.inputs.of(|| self.load(&file, &key).map_or_else(|| self.make(&file, &key, make), Ok)).0
    }

    fn load<T: Kept>(&self, file: &Path, key: &str) -> Option<T> {
        T::read(&mut self.valid(&fs::read_to_string(file).ok()?, key)?)
    }

    fn make<T: Kept>(&self, file: &Path, key: &str, make: impl FnOnce() -> Result<T>) -> Result<T> {
        // The inputs of an outdated result do not count.
        self.inputs.asked.take();
        let result = make();
        if result.is_err() {
            self.keep_nothing();
        }
        if let (Ok(result), Some(mut text)) = (&result, self.heading(key)) {
            result.write(&mut text);
            // A result that cannot be stored is made again.
            let _ = replace(file, text);
        }
        result
    }

    /// Returns the start of a result's file: its key, and the state of each input that has been read.
    fn heading(&self, key: &str) -> Option<String> {
        let inputs = BTreeSet::clone(&self.inputs.asked.borrow());
        let states = inputs.into_iter().map(|input| Some((self.inputs.state(&input)?, input)));
        let mut text = String::new();
        (key.to_owned(), states.collect::<Option<Vec<_>>>()?).write(&mut text);
        Some(text)
    }

    /// Returns the rest of a result's file, if its heading still holds.
    fn valid<'t>(&self, mut stored: &'t str, key: &str) -> Option<&'t str> {
        let (stored_key, states): (String, Vec<(String, Input)>) = Kept::read(&mut stored)?;
        let holds =
            |(state, input): &(String, Input)| self.inputs.state(input).as_ref() == Some(state);
        (stored_key == key && states.iter().all(holds)).then(|| {
            self.inputs.asked.borrow_mut().extend(states.into_iter().map(|(_, input)| input));
            stored
        })
    }
}

pub(crate) fn hash(parts: &[&str]) -> String {
    let mut hasher = Xxh64::new(0);
    for part in parts {
        hasher.update(&part.len().to_le_bytes());
        hasher.update(part.as_bytes());
    }
    format!("{:x}", hasher.digest())
}
