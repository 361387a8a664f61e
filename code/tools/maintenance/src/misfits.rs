//! Stacks of layers that do not fit: the compiler rejects them, and its first line names the missing service. Pages
//! show both.

use std::fs;
use std::path::Path;

use anyhow::Result;
use front::project::Project;
use notes::page::files_below;
use notes::problem::Problem;
use snippets::externs::Externs;

use checks::CheckResult;

/// The programs, each beside a file with the line that the compiler must print.
const FOLDER: &str = "tests/misfits";

/// Compiles each of the programs, which must fail as its page says.
pub(crate) fn check(project: &Project, externs: &Externs) -> Result<CheckResult> {
    let (mut passed, mut problems) = (0, Vec::new());
    let out = project.target().join("misfits");
    for program in files_below(&project.code().join(FOLDER), "rs")? {
        match compare(&program, externs, &out) {
            Ok(()) => passed += 1,
            Err(what) => problems.push(Problem::new(&project.name_of(&program), what)),
        }
    }
    Ok(CheckResult::Counted(passed, problems))
}

fn compare(program: &Path, externs: &Externs, out: &Path) -> Result<(), String> {
    let page = program.with_extension("stderr");
    let expected = fs::read_to_string(&page).map_err(|e| format!("{}: {e}", page.display()))?;
    let output = Project::rustc()
        .arg(program)
        .args(["--edition", "2024", "--emit", "metadata", "--out-dir"])
        .arg(out)
        .args(externs.arguments())
        .output()
        .map_err(|error| format!("cannot start rustc: {error}"))?;
    judge(output.status.success(), &String::from_utf8_lossy(&output.stderr), expected.trim_end())
}

/// Whether the compiler has failed, with this line first.
fn judge(compiles: bool, said: &str, expected: &str) -> Result<(), String> {
    let first = said.lines().next().unwrap_or_default();
    match (compiles, first == expected) {
        (true, _) => Err("compiles, though its layers do not fit".into()),
        (false, false) => {
            Err(format!("fails with\n    {first}\nbut the page shows\n    {expected}"))
        }
        (false, true) => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::judge;

    #[test]
    fn a_misfit_must_fail_for_the_reason_on_its_page() {
        let weak = "error[E0277]: the service `A` is too weak";
        assert_eq!(judge(false, &format!("{weak}\n --> a.rs:1:1\n"), weak), Ok(()));
        assert!(judge(true, "", weak).unwrap_err().starts_with("compiles"));
        let other = judge(false, "error[E0425]: cannot find function `f`\n", weak).unwrap_err();
        assert!(other.contains("`f`") && other.contains(weak), "{other}");
    }
}
