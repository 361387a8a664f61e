//! The texts and files of the projects for Python. Steps and requirements are those of the Rust project.

mod progress;
mod reference;
mod wording;

use std::fs;
use std::path::Path;

use anyhow::{Context as _, Error, Result, ensure};
use templates::{Template, python_names};

pub use progress::progress;
pub use reference::class_of;

/// The path of the compiled grader, in a project and below `code/python`.
pub const MODULE: &str = "distsys/grader.wasm.gz";

/// A project as a reader gets it.
pub struct Starter {
    /// The Rust project.
    pub template: &'static Template,
    /// The text of `main.py`.
    pub code: String,
    /// The requirements, the guarantees and the methods of the service, as Markdown.
    pub manual: String,
    /// The text of `README.md`.
    pub readme: String,
    /// The design of a practice problem that is flawed on purpose.
    pub flawed: Option<String>,
}

impl Starter {
    /// Reads a practice problem from the notebook's folder `code`.
    pub fn of_problem(code: &Path, name: &str) -> Result<Self> {
        let template = Template::of_problem(name).with_context(|| format!("no problem {name}"))?;
        let own = |file: &str| read(code, &format!("python/problems/{file}"));
        let manual = format!("## The methods\n\n{}", own("manual.md")?);
        // The module has no solution from which to take a hint.
        let readme = readme(code, template, &manual)?;
        let readme = readme.split_inclusive('\n').filter(|line| !line.contains("--hint")).collect();
        let flawed = Some(own(&format!("{name}/flawed.py"))?);
        Ok(Starter { template, code: own(&format!("{name}/starter.py"))?, manual, readme, flawed })
    }

    /// Reads a project from the notebook's folder `code`.
    pub fn read(code: &Path, name: &str) -> Result<Self> {
        let names = python_names();
        ensure!(
            names.contains(&name),
            "{name} is no project for Python; there are {}",
            names.join(", ")
        );
        let template = Template::named(name).map_err(Error::msg)?;
        let of_rust = |folder: &str| read(code, &format!("grader/templates/{folder}/{name}.md"));
        let own = |file: &str| read(code, &format!("python/projects/{file}"));
        let wording = format!("{name}/wording.txt");
        let about = wording::translated(&of_rust("about")?, &own(&wording)?).context(wording)?;
        let library =
            read(code, "python/distsys/node.py")? + &read(code, "python/distsys/services.py")?;
        let class = reference::class_of(&library, name)
            .with_context(|| format!("no class in services.py has `_project = {name:?}`"))?;
        let starter = own(&format!("{name}/starter.py"))?;
        let manual = format!(
            "{about}\n\n## The guarantees\n\n{}\n## The methods\n\n{}\n{}",
            of_rust("guarantees")?,
            own("rules.md")?,
            reference::tables(&library, class, &starter),
        );
        let readme = readme(code, template, &manual)?;
        Ok(Starter { template, code: starter, manual, readme, flawed: None })
    }
}

fn readme(code: &Path, template: &Template, manual: &str) -> Result<String> {
    let own = |file: &str| read(code, &format!("python/projects/{file}"));
    let steps =
        (1..).zip(template.steps).map(|(n, it)| format!("{n}. **{}**: {}", it.name, it.wanted));
    Ok(own("README.md.txt")?
        .replace("{title}", template.title)
        .replace("{terminal}", own("terminal.md")?.trim_end())
        .replace("{steps}", &steps.collect::<Vec<_>>().join("\n"))
        .replace("{manual}", manual.trim_end()))
}

/// Returns the text files that all projects have, each with its path.
pub fn common_files(code: &Path) -> Result<Vec<(String, String)>> {
    let mut files = vec![
        (".gitignore".to_owned(), "/grade/\n/.venv/\n__pycache__/\n".to_owned()),
        ("distsys/LICENSE-MIT".to_owned(), read(code, "../LICENSE-MIT")?),
        ("distsys/NOTICES.txt".to_owned(), read(code, "web/lab/NOTICES.txt")?),
    ];
    for entry in fs::read_dir(code.join("python/distsys")).context("code/python/distsys")? {
        let path = format!("distsys/{}", entry?.file_name().display());
        if path.ends_with(".py") || path.ends_with("py.typed") {
            files.push((path.clone(), read(code, &format!("python/{path}"))?));
        }
    }
    files.sort();
    Ok(files)
}

/// Writes a new project into a folder.
pub fn write(code: &Path, name: &str, folder: &Path) -> Result<()> {
    let starter = Starter::read(code, name)?;
    let own = [("main.py".to_owned(), starter.code), ("README.md".to_owned(), starter.readme)];
    let failed = || format!("cannot write {}", folder.display());
    fs::create_dir_all(folder.join("distsys")).with_context(failed)?;
    for (path, text) in common_files(code)?.into_iter().chain(own) {
        fs::write(folder.join(path), text).with_context(failed)?;
    }
    fs::copy(code.join("python").join(MODULE), folder.join(MODULE)).map(drop).context(MODULE)
}

fn read(code: &Path, path: &str) -> Result<String> {
    Ok(shell::read_text(code.join(path))
        .with_context(|| format!("code/{path}"))?
        .replace("\r\n", "\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_manual_has_all_requirements_of_the_rust_project_and_no_rust() {
        let code = shell::code_folder();
        let required = |text: &str| text.split("## ").nth(2).unwrap().matches("\n- ").count();
        let services = read(&code, "python/distsys/services.py").unwrap();
        for name in python_names() {
            let starter = Starter::read(&code, name).unwrap();
            let about = read(&code, &format!("grader/templates/about/{name}.md")).unwrap();
            assert!(
                required(&about) > 2 && required(&starter.manual) == required(&about),
                "{name}"
            );
            for rust in [".rs", "ctx", "u64", "Some(", "`Uses`", "cargo", "Fact::", "Request::"] {
                assert!(!starter.readme.contains(rust), "{name}: {rust}");
            }
            let (open, _) = starter.manual.split_once("<details>").unwrap();
            assert!(open.contains("| `on_receive(") && !open.contains("| `time_of_day("), "{name}");
            let class = reference::class_of(&services, name).unwrap();
            assert!(starter.code.contains(&format!("({class}):")), "{name}");
            assert_eq!(
                starter.manual.matches("| `store(key, value)` | Writes").count(),
                1,
                "{name}"
            );
        }
    }
}
