//! The starters of *Solve it in Rust* are the files of the graded projects.

use std::fs;
use std::path::Path;

use templates::Template;
use tests::golden;

const PROJECTS: [&str; 5] =
    ["fifo-link", "fifo-link-recovery", "lamport-total-order", "abd", "multi-value-map"];

const HOW: &str = "\
//
// Over a link, `ctx.send(to, packet)` sends, and over a broadcast, `ctx.broadcast(packet)`. A
// packet is one value of the type in `Uses`. `ctx.me` is this node, a `PerNode` is indexed by a
// node, and what you `println!` appears below its event.
";

#[test]
fn a_starter_is_the_file_of_its_project_under_its_requirements() {
    let code = shell::code_folder();
    for name in PROJECTS {
        let template = Template::named(name).unwrap();
        let about =
            fs::read_to_string(code.join(format!("grader/templates/about/{name}.md"))).unwrap();
        let required =
            about.split("## What is required").nth(1).unwrap().split("\n## ").next().unwrap();
        let items: String = required.split("\n- ").skip(1).map(as_comment).collect();
        let given = template.given(&code).unwrap();
        let (_, body) = given.split_once("#![allow(unused)]\n").unwrap();
        let head = "// Fill in each TODO, or use a design of your own: only the type's name and `new` must stay.";
        let file = Path::new(template.sources[0]).file_name().unwrap();
        golden::check_file(
            &code.join("harnesses/starters").join(file),
            &format!("{head}\n//\n{items}{HOW}{body}"),
        );
    }
}

/// Returns an item of a list as a comment whose lines fit the editor.
fn as_comment(item: &str) -> String {
    let mut lines = vec![String::from("// -")];
    for word in item.split_whitespace() {
        if lines[lines.len() - 1].len() + word.len() > 92 {
            lines.push("//  ".into());
        }
        lines.last_mut().unwrap().extend([" ", word]);
    }
    lines.join("\n") + "\n"
}
