//! What Cargo does in the folders in which an owner is likely to be.

use front::project::Project;

#[test]
fn each_folder_has_a_way_to_the_help() {
    let project = Project::find().unwrap();
    // The tests' own profile has a `cargo-book` that other tests are running, which a build must not replace.
    for (folder, command) in [("code", "run --profile front"), ("src", "book help")] {
        let mut cargo = shell::cargo();
        cargo.args(command.split(' ')).current_dir(project.root().join(folder));
        let output = cargo.output().unwrap();
        assert!(String::from_utf8_lossy(&output.stdout).contains("cargo book"), "{output:?}");
    }
}
