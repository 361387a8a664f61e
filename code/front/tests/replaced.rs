//! The tool is replaced while it runs, as `cargo book test` does beside `cargo book serve`.

#![cfg(unix)]

use std::fs;
use std::os::unix::fs::PermissionsExt as _;
use std::process::{self, Command};

#[test]
fn the_tool_can_start_itself_again_after_cargo_has_removed_it() {
    let folder = std::env::temp_dir().join(format!("replaced-{}", process::id()));
    fs::create_dir_all(&folder).unwrap();
    let tool = "[ $1 = serve ] && rm \"$TOOL\" && exec \"$0\" preprocess; echo $1";
    let cargo = r#"echo "{\"executable\":\"$TOOL\"}""#;
    for (name, script) in [("book", tool), ("cargo", cargo)] {
        fs::write(folder.join(name), format!("#!/bin/sh\n{script}\n")).unwrap();
        fs::set_permissions(folder.join(name), fs::Permissions::from_mode(0o755)).unwrap();
    }
    let mut front = Command::new(env!("CARGO_BIN_EXE_cargo-book"));
    front.env("CARGO", folder.join("cargo")).env("TOOL", folder.join("book"));
    let output = front.env("CARGO_TARGET_DIR", &folder).arg("serve").output().unwrap();
    fs::remove_dir_all(folder).unwrap();
    assert_eq!(output.stdout, b"preprocess\n", "{}", String::from_utf8_lossy(&output.stderr));
}
