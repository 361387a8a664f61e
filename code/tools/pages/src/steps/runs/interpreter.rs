//! Finds the owner's Python.

use std::env;
use std::path::{self, PathBuf};
use std::process::{Command, Stdio};
use std::sync::OnceLock;

/// The environment variable that names an interpreter, as it does for `cargo book grade`.
const VARIABLE: &str = "PYTHON";

/// The names under which Linux, macOS and Windows install Python.
const NAMES: [&str; 3] = ["python3", "python", "py"];

/// Prints the interpreter's own path, the dates of the folders from which it imports, and its version. Python 2 and the
/// placeholder of the Microsoft Store fail.
const PROBE: &str = "import os, sys
dates = [os.stat(it).st_mtime_ns for it in sys.path if it.endswith('-packages') and os.path.isdir(it)]
sys.stdout.buffer.write(f'{sys.executable}\\n{dates}\\n{sys.version}'.encode())";

/// Prints where the module in its argument comes from.
const LOCATE: &str = "import importlib.util, sys
spec = importlib.util.find_spec(sys.argv[1])
print('missing' if not spec else 'package' if '-packages' in str(spec) else 'standard')";

/// The place from which an interpreter loads a module.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// Every Python has it.
    StandardLibrary,
    /// It has been installed, as with pip.
    Package,
    /// It cannot be imported.
    Missing,
}

/// An interpreter that starts.
#[derive(Clone, Debug)]
pub struct Python {
    /// Its whole path, which stays right in another folder.
    pub program: PathBuf,
    /// Its version, with the details of its build.
    pub version: String,
    /// A text that changes when a package is installed, upgraded or removed.
    pub packages: String,
}

impl Python {
    /// Returns the interpreter that `PYTHON` names, or else the first on the PATH. The error says what to do.
    pub fn find() -> Result<&'static Self, String> {
        static FOUND: OnceLock<Option<Python>> = OnceLock::new();
        let chosen = env::var_os(VARIABLE).filter(|name| !name.is_empty()).map(PathBuf::from);
        let found = FOUND.get_or_init(|| match &chosen {
            Some(program) => Self::probe(program.clone()),
            None => NAMES.iter().find_map(|name| Self::probe(name.into())),
        });
        found.as_ref().ok_or_else(|| match chosen {
            Some(program) => format!(
                "Python 3 is needed, but {}, which the variable {VARIABLE} names, does not start it",
                program.display()
            ),
            None => format!(
                "Python 3 is needed, but neither `python3` nor `python` starts it: install it, or set the variable {VARIABLE} to its path"
            ),
        })
    }

    fn probe(program: PathBuf) -> Option<Self> {
        let mut command = Command::new(program);
        let output = command.args(["-c", PROBE]).stdin(Stdio::null()).output().ok()?;
        let said = String::from_utf8(output.stdout).ok().filter(|_| output.status.success())?;
        let (program, rest) = said.split_once('\n')?;
        let (packages, version) = rest.split_once('\n')?;
        let program = path::absolute(program).ok()?;
        Some(Self { program, version: version.into(), packages: packages.into() })
    }

    /// Says where a module is installed, without loading it.
    pub fn origin_of(&self, module: &str) -> Origin {
        let mut python = Command::new(&self.program);
        // The current folder must not count, and the root of a file system has no modules.
        let nowhere = self.program.ancestors().last().unwrap_or(&self.program);
        python.args(["-c", LOCATE, module]).current_dir(nowhere);
        match shell::output_of(&mut python).as_deref().map(str::trim) {
            Ok("missing") => Origin::Missing,
            Ok("package") => Origin::Package,
            _ => Origin::StandardLibrary,
        }
    }
}
