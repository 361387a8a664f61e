//! The attribute in a tiny crate, whose Python does not exist.
#![cfg(test)]

use std::path::Path;
use std::process::Command;
use std::{env, fs};

const TESTS: &str = r#"
#[needs::tools(python)] #[test] fn quick() { panic!() }
#[needs::tools(python)] #[test] #[ignore = "slow"] fn long() { panic!() }
"#;

#[test]
fn a_missing_tool_is_named_and_skips_its_tests_unless_skips_are_forbidden() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("needs");
    let needs = env::var("CARGO_MANIFEST_DIR").unwrap();
    let manifest = format!(
        "package = {{ name = 'tiny', edition = '2024' }}\nlib.path = 'lib.rs'\n\
         dependencies.needs.path = {needs:?}\n[workspace]\n"
    );
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("Cargo.toml"), manifest).unwrap();
    fs::write(folder.join("lib.rs"), TESTS).unwrap();
    let said_with = |variables: &[(&str, &str)]| {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(["test", "--lib", "--target-dir", "target"]).current_dir(&folder);
        cargo.env_remove("DISTSYS_NO_SKIPS").env("PYTHON", "no-such-python");
        String::from_utf8(cargo.envs(variables.iter().copied()).output().unwrap().stdout).unwrap()
    };

    let said = said_with(&[]);
    assert_eq!(said.matches("... ignored, needs Python 3").count(), 2, "{said}");
    let said = said_with(&[("DISTSYS_NO_SKIPS", "1")]);
    assert!(said.contains("quick ... FAILED") && said.contains("long ... ignored, slow"), "{said}");
    // Any program that succeeds can stand for Python.
    let said = said_with(&[("PYTHON", env!("CARGO"))]);
    assert!(said.contains("quick ... FAILED"), "{said}");
}
