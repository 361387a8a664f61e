//! The broken variants of the algorithms, for `--zoo` and `--replay`.

use super::Scene;
use distsys::scenarios::Scenario;

pub use zoo::Mutant;

/// Prints the name of each broken variant, its mistake, and the guarantee that it breaks.
pub(crate) fn list() {
    for mutant in zoo::mutants() {
        println!("{:<34} {}", mutant.name, mutant.bug);
        println!("{:34} breaks {}", "", mutant.breaks);
    }
}

/// The algorithm with the mistake in it. Ends the program if this variant was not compiled.
pub(crate) fn scenario(mutant: &Mutant) -> Result<Scenario, String> {
    mutant.scenario().map_err(|why| match mutant.misfit() {
        Some(_) => why,
        None => std::process::exit(crate::NEEDS_MORE.into()),
    })
}

/// The smallest run found in which the variant breaks its guarantee.
pub(crate) fn caught(mutant: &'static Mutant) -> Result<Scene, String> {
    scenario(mutant)?;
    let seeds = 100;
    let Some((run, _)) = mutant.hunt(seeds)? else {
        return Err(format!("{} broke no guarantee with {seeds} seeds", mutant.name));
    };
    let run = mutant.smallest(&run)?;
    Ok(Scene { title: mutant.bug, run })
}
