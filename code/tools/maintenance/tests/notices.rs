//! Checks that the compiled labs come with their licence notices.

use std::fs;

use front::project::Project;

#[test]
fn every_third_party_crate_in_the_labs_has_a_notice() {
    let project = Project::find().unwrap();
    let mut cargo = project.cargo("tree");
    // Macros and build scripts only run in the compiler.
    cargo.args([
        "--package=lab",
        "--package=page_judge",
        "--package=viewer",
        "--edges=normal,no-proc-macro",
        "--target=wasm32-unknown-unknown",
    ]);
    cargo.args(["--prefix=none", "--format={p}|{l}", "--color=never"]);
    let tree = shell::output_of(&mut cargo).unwrap();
    // Cargo prints the folder of the notebook's own packages in brackets.
    let crates = tree.lines().filter_map(|line| line.rsplit_once('|'));
    let crates: Vec<_> = crates.filter(|(package, _)| !package.ends_with(')')).collect();
    assert!(crates.iter().any(|(package, _)| package.starts_with("serde ")), "{tree}");

    let notices = fs::read_to_string(project.web().join("lab/NOTICES.txt")).unwrap();
    for (package, licence) in crates {
        let name = package.split(' ').next().unwrap();
        assert!(
            notices.lines().any(|line| line.starts_with(&format!("{name} <"))),
            "the labs contain {name}: add its address and its copyright lines to code/web/lab/NOTICES.txt"
        );
        assert!(
            licence.contains("MIT") && !licence.contains("AND"),
            "{name} is under {licence}, but code/web/lab/NOTICES.txt says that every crate is used under MIT"
        );
    }
}
