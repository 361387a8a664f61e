//! Cargo rebuilds programs while they run, as `cargo book test` does beside `cargo book serve`.

use std::path::Path;
use std::process::Command;

/// On Windows the program stays until its command ends, and its file is locked meanwhile.
#[test]
fn the_alias_starts_a_program_that_the_tests_do_not_rebuild() {
    let program = shell::program!("cargo-book");
    let of_the_tests = Path::new(&program).parent().and_then(Path::file_name);
    for folder in shell::package_folder().ancestors().skip(2).take(2) {
        let mut cargo = Command::new(env!("CARGO"));
        cargo.args(["--color=never", "book", "help"]).env("CARGO_TERM_QUIET", "false");
        let output = cargo.current_dir(folder).output().unwrap();
        let said = String::from_utf8(output.stderr).unwrap();
        assert!(output.status.success(), "{said}");
        let (_, started) = said.rsplit_once("Running `").expect(&said);
        let started = started.rsplit(['/', '\\']).nth(1).expect(&said);
        assert_ne!(Some(started.as_ref()), of_the_tests, "in {}", folder.display());
    }
}

#[test]
#[cfg(unix)]
fn the_tool_can_start_itself_again_after_cargo_has_removed_it() {
    use std::os::unix::fs::PermissionsExt as _;
    use std::{fs, process};

    let folder = std::env::temp_dir().join(format!("replaced-{}", process::id()));
    fs::create_dir_all(&folder).unwrap();
    let tool = "[ $1 = serve ] && rm \"$TOOL\" && exec \"$0\" preprocess; echo $1";
    let cargo = r#"echo "{\"executable\":\"$TOOL\"}""#;
    for (name, script) in [("book", tool), ("cargo", cargo)] {
        fs::write(folder.join(name), format!("#!/bin/sh\n{script}\n")).unwrap();
        fs::set_permissions(folder.join(name), fs::Permissions::from_mode(0o755)).unwrap();
    }
    let mut front = Command::new(shell::program!("cargo-book"));
    front.env("CARGO", folder.join("cargo")).env("TOOL", folder.join("book"));
    let output = front.env("CARGO_TARGET_DIR", &folder).arg("serve").output().unwrap();
    fs::remove_dir_all(folder).unwrap();
    assert_eq!(output.stdout, b"preprocess\n", "{}", String::from_utf8_lossy(&output.stderr));
}
