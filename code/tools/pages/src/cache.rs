//! Results that are kept from one build to the next, so that a save costs what it has changed.
//!
//! A result is stored with a hash of its arguments, and with the hash of each [`Input`] that was read to make it. It is
//! used again only if all these are unchanged. So whoever reads a file inside [`Cache::get`] must name it with
//! [`Cache::depend_on`]; [`Inputs`] records the other questions. `tools/book/tests/stale.rs` tests the whole.

mod inputs;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::{env, fs};

use ::cache::Store;
use anyhow::Result;
use front::programs::PREPROCESSOR;
use front::project::Project;

pub(crate) use ::cache::{Kept, hash, kept};
pub(crate) use inputs::{Input, Inputs};

/// The folder of all results, below that of all build results. Deleting it does no harm.
pub(crate) const FOLDER: &str = "pages";

/// The kept results of a notebook, as one build sees them.
pub(crate) struct Cache<'a> {
    pub(crate) inputs: Inputs<'a>,
    /// The folder of the results, and the version of this program. Without them, nothing is kept.
    store: Option<(Store, String)>,
    /// Whether the site is for publishing. An owner's program may read any file, so only a server shows its last output.
    pub(crate) reruns_programs: bool,
}

impl<'a> Cache<'a> {
    /// Creates a cache that keeps nothing.
    pub(crate) fn none(project: &'a Project) -> Self {
        Self { inputs: Inputs::new(project), store: None, reruns_programs: false }
    }

    /// Opens the results of the preprocessor. Builds with and without `solutions` share none.
    pub(crate) fn open(project: &'a Project, solutions: bool) -> Self {
        let store = || {
            // A tool that is compiled together with the preprocessor makes the same results.
            let program =
                env::var_os(PREPROCESSOR).map_or_else(env::current_exe, |it| Ok(it.into())).ok()?;
            let file = fs::metadata(&program).ok()?;
            let copy = if solutions { "shown" } else { "hidden" };
            let name = format!("{}-{copy}", program.file_stem()?.display());
            let folder = project.target().join(FOLDER).join(name);
            fs::create_dir_all(&folder).ok()?;
            Some((Store(folder), format!("{} {:?}", file.len(), file.modified().ok()?)))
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

    /// Says that the result which is being made comes from a program that may read environment variables.
    pub(crate) fn depend_on_environment(&self) {
        self.inputs.asked.borrow_mut().insert(Input::Environment);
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
        let Some((store, program)) = &self.store else { return make() };
        let key = hash(&(program, name, arguments));
        let load_or_make = || {
            if let Some((states, result)) = store.load(name, &key)
                && self.adopt(states)
            {
                return Ok(result);
            }
            // The inputs of an outdated result do not count.
            self.inputs.asked.take();
            let result = make().inspect_err(|_| self.keep_nothing())?;
            let Some(states) = self.states() else { return Ok(result) };
            let entry = (states, result);
            store.save(name, &key, &entry);
            Ok(entry.1)
        };
        self.inputs.of(load_or_make).0
    }

    /// Returns the state of each input that has been read, unless one cannot be relied on.
    fn states(&self) -> Option<States> {
        let inputs = BTreeSet::clone(&self.inputs.asked.borrow());
        inputs.into_iter().map(|input| Some((self.inputs.state(&input)?, input))).collect()
    }

    /// Returns whether the inputs of a stored result are unchanged. If so, they count as read.
    fn adopt(&self, states: States) -> bool {
        let holds =
            states.iter().all(|(state, input)| self.inputs.state(input).as_ref() == Some(state));
        if holds {
            self.inputs.asked.borrow_mut().extend(states.into_iter().map(|(_, input)| input));
        }
        holds
    }
}

/// Inputs, each after its state.
type States = Vec<(String, Input)>;
