//! Compiles programs of the notebook and runs them.

use std::ffi::OsString;
use std::io::{self, IsTerminal as _};
use std::path::PathBuf;
use std::process::{Command, Stdio};

use crate::project::Project;

/// Compiles the program that these arguments of `cargo build` select, and returns the path of a
/// copy that later builds leave alone. Shows cargo's progress.
pub fn compile(
    project: &Project,
    arguments: &[&str],
    variables: &[(&str, OsString)],
) -> Result<PathBuf, String> {
    let mut cargo = project.cargo("build");
    cargo.args(arguments).envs(variables.iter().map(|(name, value)| (name, value)));
    shell::private(&shell::build(&mut cargo)?)
}

/// Replaces this process by a program.
pub(crate) fn become_program(mut program: Command) -> Result<(), String> {
    let error = shell::replace_process(&mut program);
    Err(format!("cannot start {}: {error}", program.get_program().display()))
}

/// Runs a program and returns its exit status. If its output goes to a program that stops reading,
/// such as `head`, the program is killed; otherwise it would panic.
pub fn print(mut program: Command) -> Result<i32, String> {
    let cannot_start = |error| format!("cannot start the program: {error}");
    if io::stdout().is_terminal() {
        let status = program.status().map_err(cannot_start)?;
        return Ok(status.code().unwrap_or(1));
    }
    let mut child = program.stdout(Stdio::piped()).spawn().map_err(cannot_start)?;
    if let Some(mut said) = child.stdout.take()
        && io::copy(&mut said, &mut io::stdout()).is_err()
    {
        let _ = child.kill();
        return Ok(0);
    }
    let status = child.wait().map_err(|error| format!("the program is lost: {error}"))?;
    Ok(status.code().unwrap_or(1))
}

#[cfg(all(test, unix))]
mod tests {
    use super::*;

    /// The test starts itself as a second process, because a process that becomes another program
    /// cannot report a result.
    #[test]
    fn the_started_program_is_the_same_process() {
        const AGAIN: &str = "DISTSYS_BECOMES_A_SHELL";
        if std::env::var_os(AGAIN).is_some() {
            let mut shell = Command::new("sh");
            shell.args(["-c", "echo process $$"]);
            become_program(shell).unwrap();
        }
        let name = "compile::tests::the_started_program_is_the_same_process";
        let mut test = Command::new(std::env::current_exe().unwrap());
        test.args(["--exact", name, "--nocapture"]).env(AGAIN, "1").stdout(Stdio::piped());
        let test = test.spawn().unwrap();
        let wanted = format!("process {}\n", test.id());
        let said = test.wait_with_output().unwrap().stdout;
        assert!(String::from_utf8_lossy(&said).contains(&wanted));
    }
}
