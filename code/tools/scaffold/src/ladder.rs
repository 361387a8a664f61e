//! Output of `cargo book new` without a name: the way from a FIFO link to Raft, the reader's
//! progress, and all other templates.

use crate::folders::quoted;
use crate::projects::OwnProject;
use templates::{LADDER, TEMPLATES, Template};

/// Returns the text for a reader with these projects.
pub(crate) fn ladder(projects: &[OwnProject]) -> String {
    let mut text = String::from("From a FIFO link to Raft, step by step:\n\n");
    let mut next = None;
    for (number, (name, teaches)) in (1..).zip(LADDER) {
        let Ok(template) = Template::named(name) else { continue };
        let best = projects.iter().filter(|it| it.template == template).max_by_key(|it| it.passed);
        let steps = template.steps.len();
        let state = match best {
            Some(OwnProject { passed, .. }) if *passed >= steps => "done".to_string(),
            Some(OwnProject { passed, .. }) => format!("{passed} of {steps} steps"),
            None => format!("{steps} steps"),
        };
        if state != "done" {
            next = next.or(Some((name, best)));
        }
        text += &format!("  {number}. {name:<20} {state:<14} {teaches}\n");
    }
    text += "\n";
    text += &match next {
        Some((_, Some(OwnProject { folder, .. }))) => {
            format!("Go on: cargo book grade {}\n", quoted(folder))
        }
        Some((name, None)) => format!("Next: cargo book new {name} ../my-{name}\n"),
        None => "You have built all of them.\n".to_string(),
    };
    let others = TEMPLATES.iter().filter(|it| LADDER.iter().all(|(name, _)| *name != it.name));
    let (on_raft, others): (Vec<_>, Vec<_>) = others.partition(|it| it.topic() == "raft");
    text += "\nAfter Raft (`cargo book new NAME FOLDER`):\n\n";
    text += &list(&on_raft);
    text += "\nWhat else you can build:\n\n";
    text + &list(&others)
}

fn list(templates: &[&Template]) -> String {
    let line = |Template { name, title, steps, .. }: &&Template| {
        format!("  {name:<26} {title}, in {} steps\n", steps.len())
    };
    templates.iter().map(line).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::path::PathBuf;

    fn project(name: &str, passed: usize) -> OwnProject {
        let template = Template::named(name).unwrap();
        OwnProject { folder: PathBuf::from(format!("/x/{name}")), template, passed }
    }

    #[test]
    fn it_says_how_far_the_reader_is_and_what_comes_next() {
        let steps = project("fifo-link", 0).template.steps.len();
        let says = |projects: &[OwnProject], state: &str, next: &str| {
            let text = ladder(projects);
            assert!(text.contains(&format!("1. fifo-link            {state} ")), "{text}");
            assert!(text.contains(&format!("\n{next}\n")), "{text}");
        };
        says(&[], &format!("{steps} steps"), "Next: cargo book new fifo-link ../my-fifo-link");
        says(
            &[project("fifo-link", steps), project("fifo-link", 2)],
            "done",
            "Next: cargo book new fifo-link-recovery ../my-fifo-link-recovery",
        );
        says(
            &[project("fifo-link", 2), project("raft", 1)],
            &format!("2 of {steps} steps"),
            "Go on: cargo book grade /x/fifo-link",
        );
    }

    #[test]
    fn every_template_is_in_it_once() {
        let text = ladder(&[]);
        let after_raft = text.split("After Raft").nth(1).unwrap();
        assert!(after_raft.find("key-value-store") < after_raft.find("What else"), "{text}");
        for Template { name, .. } in TEMPLATES {
            let lines =
                text.lines().map(|line| line.trim_start_matches(|c: char| !c.is_alphabetic()));
            let lines = lines.filter(|line| line.split(' ').next() == Some(name));
            assert_eq!(lines.count(), 1, "{name}");
        }
    }
}
