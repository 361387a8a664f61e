//! Makes a failing run small.

use crate::task::is_about_the_code;
use crate::worked;
use distsys::scenarios::{Run, Scenario};
use distsys::search;
use templates::Template;

/// Returns the smallest run found that breaks the guarantee.
pub(crate) fn smallest(
    scenario: &Scenario,
    template: &str,
    run: &Run,
    guarantee: &str,
) -> Result<Run, String> {
    // A panic or nondeterminism is a bug in any run, so no comparison with the worked solution is needed.
    let small = match is_about_the_code(guarantee) {
        true => search::shrink(scenario, run, guarantee),
        false => {
            search::shrink_beside(scenario, &worked(Template::named(template)?)?, run, guarantee)
        }
    };
    small.map(|small| small.run)
}
