//! Spares a reader's tests the mutants that they do not play.

use front::project::Project;
use front::{examples, owner};

use super::originals;

/// Returns Cargo's option that leaves most mutants out of the zoo, unless the owner's code may need the whole of it.
///
/// The option makes a second build of the zoo. An owner's examples and the tests of an edited algorithm get the whole one
/// anyway, so with them it would only cost time.
pub fn option(project: &Project) -> Option<&'static str> {
    let folder = project.root().join(owner::FOLDER);
    let manifest = shell::read_text(folder.join("Cargo.toml")).ok()?;
    let has_examples = !examples::own(project).is_empty()
        || examples::all(project).iter().any(|(_, file)| file.starts_with(&folder));
    let mut files = Vec::new();
    shell::list_files(&folder, &mut files);
    // `notebook` has the functions that play a mutant by its name.
    let may_play_mutants = files.iter().any(|(file, ..)| {
        let text = shell::read_text(file).unwrap_or_default();
        text.contains("zoo") || text.contains("notebook::")
    });
    // Cargo accepts the option only for a dependency, and an owner may have removed this one.
    let is_shared = manifest.lines().any(|line| line.starts_with("shared_build"));
    let is_changed =
        !owner::modules_in_library(project).is_empty() || !originals::edited(project).is_empty();
    (is_shared && !is_changed && !has_examples && !may_play_mutants)
        .then_some("--features=shared_build/small_zoo")
}

#[cfg(test)]
mod tests {
    use notes::fixture::Fixture;

    use super::*;

    #[test]
    fn the_zoo_is_whole_as_soon_as_the_owner_s_code_may_play_a_mutant() {
        let manifest = ("code/my_code/Cargo.toml", "[dev-dependencies]\nshared_build = {}\n");
        let is_small = |file| option(Fixture::new(&[manifest, file]).project()).is_some();
        assert!(is_small(("code/my_code/src/lib.rs", "use distsys::link;")));
        assert!(!is_small(("code/my_code/tests/a.rs", "use notebook::broken;")));
        assert!(!is_small(("code/my_code/examples/ring.rs", "")));
        assert!(!is_small((originals::FILE, "algorithms/link/fifo.rs another-hash")));
        assert!(!is_small(("code/examples/ring.rs", "")));
        assert!(!is_small(("code/my_code/Cargo.toml", "[package]")));
    }
}
