//! Skips a test on a machine that lacks its tools.
//!
//! Rust's test harness cannot skip a test once it has started, so the tools are looked for while
//! the test is compiled.

use std::env;
use std::path::PathBuf;
use std::process::Command;

use proc_macro::{TokenStream, TokenTree};

/// With this variable no test is skipped, so that one without its tools fails. `.ci/run` sets it.
const NO_SKIPS: &str = "DISTSYS_NO_SKIPS";

/// The variable that names the Python to use.
const PYTHON: &str = "PYTHON";

/// Ignores a test, and says why, if one of these tools is missing. It stands above `#[test]`, as in
/// `#[needs::tools(git, mdbook)]`.
#[proc_macro_attribute]
pub fn tools(names: TokenStream, test: TokenStream) -> TokenStream {
    // A crate that mentions a variable is compiled again when the variable changes.
    let mut before = format!(
        "const _: [Option<&str>; 2] = [option_env!({NO_SKIPS:?}), option_env!({PYTHON:?})];"
    );
    let names = names.into_iter().filter(|token| matches!(token, TokenTree::Ident(_)));
    let missing = names.map(|name| name.to_string()).find_map(|name| {
        let (description, mut probe) = tool(&name);
        (env::var_os(NO_SKIPS).is_none() && !succeeds(&mut probe)).then_some(description)
    });
    if let Some(tool) = missing {
        let reason = format!("needs {tool}; once it is there, run `cargo clean -p needs`");
        // A slow test has an `ignore` of its own, and only the first one counts.
        before += &format!("#[allow(unused_attributes)] #[ignore = {reason:?}]");
    }
    let before: TokenStream = before.parse().expect("these are Rust's tokens");
    before.into_iter().chain(test).collect()
}

/// Returns how to describe a tool, and a command that succeeds if it is there.
fn tool(name: &str) -> (String, Command) {
    let python = env::var(PYTHON).unwrap_or_else(|_| "python3".into());
    match name {
        "curl" | "git" | "mdbook" | "node" | "rustup" => {
            (format!("{name} on the PATH"), command(name, &["--version"]))
        }
        "python" => (format!("Python 3 on the PATH or in {PYTHON}"), command(&python, &["-V"])),
        "anki" | "pytest" | "wasmtime" => (
            format!("the Python package {name} ({PYTHON} names the interpreter)"),
            command(&python, &["-c", &format!("import {name}")]),
        ),
        "releases" => (
            "the releases in git's history".into(),
            command("git", &["cat-file", "-e", &last_release().unwrap_or_default()]),
        ),
        "namespaces" => (
            "network namespaces (Linux, root and iproute2)".into(),
            command("unshare", &["--net", "ip", "link"]),
        ),
        _ => panic!("there is no tool `{name}`: add it to the crate `needs`"),
    }
}

fn command(program: &str, arguments: &[&str]) -> Command {
    let mut command = Command::new(program);
    command.args(arguments).env_remove("GIT_DIR");
    command
}

fn succeeds(command: &mut Command) -> bool {
    command.output().is_ok_and(|output| output.status.success())
}

/// Returns the commit of the last release of the notebook whose test is being compiled.
fn last_release() -> Option<String> {
    let package = PathBuf::from(env::var_os("CARGO_MANIFEST_DIR")?);
    let read = |folder: &std::path::Path| std::fs::read_to_string(folder.join(".ci/releases")).ok();
    Some(package.ancestors().find_map(read)?.lines().last()?.to_owned())
}
