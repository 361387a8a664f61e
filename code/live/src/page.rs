//! The page and the files that it loads.

use crate::project;
use distsys::scenarios::Run;
use lab::Chapter;
use std::fs;
use std::path::Path;
use templates::Template;

/// Folder `code/` of the notebook, which contains the scripts and styles of all labs.
const CODE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

/// Folders in addresses, and the corresponding folders below `code/`.
const FOLDERS: [(&str, &str); 3] =
    [("lab", "web/lab"), ("theme", "web/theme"), ("page", "live/page")];

/// Content security policy of the page.
pub(crate) const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; \
     connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// Returns the HTML of the page. It is created for each request, because it names the run that
/// failed last in the tests.
pub(crate) fn page(chapter: &Chapter, first: Option<&Run>, token: &str) -> Result<String, String> {
    let lab = chapter.labs.first().ok_or("there is no lab")?;
    let title = Template::of_scenario(lab.scenario).map_or(lab.scenario, |template| template.title);
    let first = first.and_then(|run| project::address(chapter, run.clone()));
    Ok(include_str!("../page/page.html")
        .replace("{{token}}", token)
        .replace("{{first}}", &first.unwrap_or_default())
        .replace("{{title}}", title)
        .replace("{{lab}}", lab.name)
        .replace("{{failure}}", &failure(chapter, lab.scenario).unwrap_or_default()))
}

/// Returns the message about the step that failed last, if one did.
fn failure(chapter: &Chapter, scenario: &str) -> Option<String> {
    let (step, run) = grader::last_failure()?;
    let name = Template::of_scenario(scenario).ok()?.steps.get(step)?.name;
    let address = project::address(chapter, run)?;
    let number = step + 1;
    Some(format!(
        "<p class=\"failed\">Your last <code>cargo test</code> failed at step {number}, \u{201c}{name}\u{201d}. \
         <a id=\"failing-run\" href=\"{address}\">Show the run that failed</a></p>"
    ))
}

/// Returns a file that the page loads, with its type.
pub(crate) fn file(path: &str) -> Option<(&'static str, Vec<u8>)> {
    let (folder, name) = path.strip_prefix('/')?.split_once('/')?;
    let (_, below) = FOLDERS.iter().find(|(known, _)| *known == folder)?;
    let (stem, ending) = name.rsplit_once('.')?;
    let kind = match ending {
        "js" => "text/javascript; charset=utf-8",
        "css" => "text/css; charset=utf-8",
        _ => return None,
    };
    // Such a name cannot lead out of the folder.
    if !stem.chars().all(|letter| letter.is_ascii_alphanumeric() || letter == '-') {
        return None;
    }
    Some((kind, fs::read(Path::new(CODE).join(below).join(name)).ok()?))
}
