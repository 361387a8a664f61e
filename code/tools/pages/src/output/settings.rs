//! Settings for a teacher's copy of the notebook: environment variables (`DISTSYS_…`), or else the keys of
//! `[preprocessor.notebook]` in book.toml.

use std::env;

use anyhow::{Result, anyhow, bail};

/// The settings of one copy of the notebook.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Settings {
    /// The repository that edit links point to: `https://github.com/me/notes`.
    pub(crate) repository: Option<String>,
    /// The path it is published at: `/notes/`.
    pub(crate) site_url: Option<String>,
    /// Address of the published copy, such as `https://me.example.org/notes`. Files that are read elsewhere link back
    /// to it.
    pub address: Option<String>,
    /// Whether the solutions are left out of the site.
    pub hides_solutions: bool,
    /// Seed of every exercise that is run without `--seed`.
    pub seed: Option<u64>,
    /// Address of the service that compiles readers' edits, unless it is the Rust Playground.
    pub playground: Option<String>,
}

impl Settings {
    /// Reads the settings from the environment, or else from `in_book`, which looks up keys of
    /// `[preprocessor.notebook]`.
    pub fn with_keys(in_book: impl Fn(&str) -> Option<String>) -> Result<Self> {
        let in_environment = |name: &str| env::var(variable(name)).ok().filter(|v| !v.is_empty());
        Self::from(|name| in_environment(name).or_else(|| in_book(name)))
    }

    /// Returns the settings, looked up one by one.
    fn from(look_up: impl Fn(&str) -> Option<String>) -> Result<Self> {
        let hides_solutions = match look_up("solutions").as_deref() {
            None | Some("shown") => false,
            Some("hidden") => true,
            Some(other) => {
                bail!("solutions are \"shown\" or \"hidden\", not \"{other}\"");
            }
        };
        let seed = look_up("seed").map(|seed| {
            seed.parse().map_err(|_| anyhow!("a seed is a whole number, not \"{seed}\""))
        });
        let playground = look_up("playground").map(|url| url.trim_end_matches('/').to_owned());
        if let Some(url) = playground
            .as_ref()
            .filter(|url| !url.starts_with("https://") && !url.starts_with("http://"))
        {
            bail!("the address of a playground begins with https://, but \"{url}\" does not");
        }
        Ok(Self {
            playground,
            repository: look_up("repository").map(|url| url.trim_end_matches('/').to_owned()),
            site_url: look_up("site-url"),
            address: look_up("address").map(|url| url.trim_end_matches('/').to_owned()),
            hides_solutions,
            seed: seed.transpose()?,
        })
    }

    /// Returns the settings as environment variables for mdBook.
    pub fn for_mdbook(&self) -> Vec<(&'static str, String)> {
        let mut variables = Vec::new();
        // The sources have the solutions.
        if let Some(repository) = self.repository.as_ref().filter(|_| !self.hides_solutions) {
            let edit = format!("{repository}/edit/main/{{path}}");
            variables.push(("MDBOOK_OUTPUT__HTML__GIT_REPOSITORY_URL", repository.clone()));
            variables.push(("MDBOOK_OUTPUT__HTML__EDIT_URL_TEMPLATE", edit));
        }
        if let Some(site_url) = &self.site_url {
            variables.push(("MDBOOK_OUTPUT__HTML__SITE_URL", site_url.clone()));
        }
        variables
    }
}

/// Returns the variable that overrides the key `name`.
fn variable(name: &str) -> String {
    format!("DISTSYS_{}", name.to_uppercase().replace('-', "_"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn settings(pairs: &[(&str, &str)]) -> Result<Settings> {
        let find = |name: &str| pairs.iter().find(|pair| pair.0 == name);
        Settings::from(|name| find(name).map(|pair| pair.1.to_owned()))
    }

    #[test]
    fn nothing_set_means_no_edit_links_and_solutions_shown() {
        let nothing = settings(&[]).unwrap();
        assert_eq!(nothing, Settings::default());
        assert!(nothing.for_mdbook().is_empty());
    }

    #[test]
    fn edit_links_lead_to_the_repository_that_is_set() {
        let fork = settings(&[("repository", "https://example.org/me/notes/")]).unwrap();
        let edit = "https://example.org/me/notes/edit/main/{path}";
        assert!(fork.for_mdbook().iter().any(|(_, value)| value == edit));
        assert_eq!(Settings { hides_solutions: true, ..fork }.for_mdbook(), []);
    }

    #[test]
    fn a_value_that_makes_no_sense_is_refused() {
        assert!(settings(&[("solutions", "hide")]).is_err());
        assert!(settings(&[("seed", "seven")]).is_err());
        assert!(settings(&[("playground", "play.example.org")]).is_err());
        assert!(settings(&[("solutions", "hidden")]).unwrap().hides_solutions);
    }
}
