//! Projects in the owner's log. Such a project lies below `src/`, and its README is its page.

use anyhow::{Context, Result};
use front::course::{OWN_PAGES_END, is_of_the_course, item_in};
use front::project::Project;
use std::path::Path;

/// The file that a builder fills in, in a project in Python.
pub(crate) const IN_PYTHON: &str = "main.py";
/// The same in a project in Rust.
pub(crate) const IN_RUST: &str = "src/lib.rs";

/// Returns whether a folder, whose path is absolute, is in the log.
pub fn contains(project: &Project, folder: &Path) -> bool {
    folder.parent().is_some_and(|parent| parent.starts_with(project.src()))
}

/// Returns the path by which a project names the notebook's folder `code`. In the log it is relative, so that it holds in a clone.
pub fn path_to_code(project: &Project, folder: &Path) -> String {
    match folder.strip_prefix(project.root()) {
        Ok(below) if contains(project, folder) => "../".repeat(below.iter().count()) + "code",
        _ => project.code().display().to_string(),
    }
}

/// Puts the grade and the file `code` at the top of a new project's README, and lists that page
/// under this title, if the project is in the log.
pub(crate) fn add(project: &Project, folder: &Path, title: &str, code: &str) -> Result<()> {
    if !contains(project, folder) {
        return Ok(());
    }
    let readme = folder.join("README.md");
    let page = project.name_of(&readme);
    let language = if code == IN_PYTHON { "python" } else { "rust,ignore" };
    // The code may have fences of three backticks.
    let listing = format!("````{language}\n{{{{#include {code}}}}}\n````");
    let top = format!("\n\n{{{{#run .}}}}\n\n## My code\n\n{listing}\n\n## The task\n\n");
    rewrite(&readme, |text| text.replacen("\n\n", &top, 1))?;
    let below_src = page.strip_prefix("src/").unwrap_or(&page);
    rewrite(&project.src().join("SUMMARY.md"), |text| with_page(text, title, below_src))?;
    println!(
        "The page {page} shows the project's grade and your code, and is now listed in src/SUMMARY.md."
    );
    Ok(())
}

fn rewrite(file: &Path, change: impl Fn(&str) -> String) -> Result<()> {
    shell::read_text(file)
        .and_then(|text| shell::replace(file, change(&text)))
        .with_context(|| file.display().to_string())
}

/// Returns the text of SUMMARY.md with a line for the page, unless it has one.
fn with_page(summary: &str, title: &str, page: &str) -> String {
    let mut lines: Vec<_> = summary.lines().collect();
    if lines.iter().any(|line| item_in(line).flatten().as_deref() == Some(page)) {
        return summary.to_owned();
    }
    let target = if page.contains([' ', '(', ')']) { format!("<{page}>") } else { page.into() };
    let item = format!("- [{title}]({target})");
    let nested;
    if let Some((at, indentation)) = place_among_neighbours(&lines, page) {
        nested = indentation + &item;
        lines.insert(at, &nested);
    } else {
        let heading = lines.iter().position(|line| line.trim_end() == OWN_PAGES_END);
        let after_items = lines.iter().rposition(|line| item_in(line).is_some()).map(|at| at + 1);
        let at = heading.or(after_items).unwrap_or(lines.len());
        lines.splice(at..at, [&*item, ""]);
    }
    let line_break = if summary.contains("\r\n") { "\r\n" } else { "\n" };
    lines.join(line_break) + line_break
}

/// Returns the line and the indentation that put a page after the owner's other pages in the
/// nearest folder that has any.
fn place_among_neighbours(lines: &[&str], page: &str) -> Option<(usize, String)> {
    let listed = lines.iter().enumerate().filter_map(|(at, line)| Some((at, item_in(line)??)));
    let own: Vec<_> =
        listed.filter(|(_, page)| !is_of_the_course(&format!("src/{page}"))).collect();
    let mut folders = Path::new(page).ancestors().take_while(|folder| *folder != Path::new(""));
    folders.find_map(|folder| {
        let mut inside = own.iter().filter(|(_, page)| Path::new(page).starts_with(folder));
        let (first, first_page) = inside.next()?;
        let last = inside.next_back().map_or(first, |(at, _)| at);
        let line = lines[*first];
        let indentation = &line[..line.len() - line.trim_start().len()];
        let is_parent = Path::new(first_page) == folder.join("README.md");
        Some((last + 1, format!("{indentation}{}", if is_parent { "  " } else { "" })))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    #[test]
    fn only_a_project_in_the_log_has_a_relative_path() {
        let project = Project::at(Path::new("/book"));
        assert_eq!(path_to_code(&project, Path::new("/book/src/log/a")), "../../../code");
        assert!(Path::new(&path_to_code(&project, Path::new("/book/code/target/a"))).has_root());
    }

    #[test]
    fn a_project_in_a_listed_log_is_listed_inside_it() {
        let log = "- [Log](log/README.md)\n  - [One](log/1/README.md)\n";
        let listed = with_page(&format!("{log}- [B](b.md)\n"), "Raft", "log/raft/README.md");
        assert_eq!(listed, format!("{log}  - [Raft](log/raft/README.md)\n- [B](b.md)\n"));
    }

    #[test]
    fn a_project_s_readme_becomes_a_listed_page_with_its_grade_and_its_code() {
        let root = tempfile::tempdir().unwrap();
        let project = Project::at(root.path());
        let (folder, summary) = (project.src().join("my raft"), project.src().join("SUMMARY.md"));
        fs::create_dir_all(&folder).unwrap();
        fs::write(&summary, format!("- [A](a.md)\r\n\r\n{OWN_PAGES_END}\r\n")).unwrap();
        for _ in 0..2 {
            fs::write(folder.join("README.md"), "# Raft\n\nTask\n\nMore\n").unwrap();
            add(&project, &folder, "Raft", IN_RUST).unwrap();
        }
        let listed =
            format!("- [A](a.md)\r\n\r\n- [Raft](<my raft/README.md>)\r\n\r\n{OWN_PAGES_END}\r\n");
        assert_eq!(fs::read_to_string(summary).unwrap(), listed);
        let page = fs::read_to_string(folder.join("README.md")).unwrap();
        let code = "## My code\n\n````rust,ignore\n{{#include src/lib.rs}}\n````";
        let task = "## The task\n\nTask\n\nMore\n";
        assert_eq!(page, ["# Raft", "{{#run .}}", code, task].join("\n\n"));
    }
}
