//! Processor time and peak memory of `check-history`, as people install it, on long histories of objects.

mod made;

use benches::{Figure, Section, children};
use made::Object;
use std::error::Error;
use std::fs::{self, File};
use std::io::{BufWriter, Write as _};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Duration;

const ROUNDS: usize = 5;

/// Name, object, model and number of operations of each history.
const HISTORIES: [(&str, Object, &str, u64); 3] = [
    ("a queue, 100,000 operations", Object::Queue, "queue", 100_000),
    ("a register with unique values, 1,000,000", Object::UniqueRegister, "register", 1_000_000),
    ("a register with five values, 1,000,000", Object::RepeatingRegister, "register", 1_000_000),
];

/// Name, unit and limit of each measurement.
const MEASURED: [(&str, &str, f64); 2] = [("time", "s", 5.0), ("memory", "MB", 500.0)];

fn main() -> Result<(), Box<dyn Error>> {
    if !cfg!(target_os = "linux") {
        println!("skipped: time and memory of another program are read from Linux's /proc");
        return Ok(());
    }
    let program = built()?;
    let file = program.with_file_name("objects-bench.edn");
    let mut section = Section::new(
        "The table shows the processor time and peak memory that `check-history` needs for a linearizable history of \
         five clients. This includes reading the file, finding an order and replaying it. The queue's history has \
         unique values, empty dequeues, timeouts and a final drain.",
        "cargo run --manifest-path code/Cargo.toml -p benches --bin objects -- --record",
        Vec::new(),
    );
    for (name, object, model, operations) in HISTORIES {
        let mut to = BufWriter::new(File::create(&file)?);
        made::write(object, operations, &mut to)?;
        to.flush()?;
        let runs = (0..ROUNDS).map(|_| checked(&program, &file, model, operations));
        let runs: Vec<[f64; 2]> = runs.collect::<Result<_, _>>()?;
        for (at, (what, unit, most)) in MEASURED.into_iter().enumerate() {
            let runs = runs.iter().map(|run| run[at]).collect();
            section.add_with_limit(Figure::new(&format!("{name}: {what}"), unit, runs), most);
        }
    }
    fs::remove_file(file)?;
    Ok(section.finish("objects")?)
}

/// Builds `check-history` and returns its path.
fn built() -> Result<PathBuf, Box<dyn Error>> {
    let code = shell::package_folder().join("..");
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["build", "--release", "-p", "check-history"]).current_dir(code);
    Ok(shell::build(&mut cargo)?)
}

/// Checks the file, and returns the seconds and the megabytes that this took.
fn checked(
    program: &Path,
    file: &Path,
    model: &str,
    operations: u64,
) -> Result<[f64; 2], Box<dyn Error>> {
    let before = children()?;
    let mut command = Command::new(program);
    let mut child = command.arg(file).args(["--model", model]).stdout(Stdio::piped()).spawn()?;
    // The peak only grows, so the last reading counts. It is gone once the program has ended.
    let mut peak = 0.0;
    while child.try_wait()?.is_none() {
        peak = peak_megabytes(child.id()).unwrap_or(peak);
        std::thread::sleep(Duration::from_millis(2));
    }
    let verdict = String::from_utf8(child.wait_with_output()?.stdout)?;
    if !verdict.starts_with("linearizable")
        || !verdict.contains(&format!(" {operations} operations"))
    {
        return Err(format!("check-history printed: {verdict}").into());
    }
    Ok([children()? - before, peak])
}

fn peak_megabytes(process: u32) -> Option<f64> {
    let status = fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let kibibytes = status.split_once("VmHWM:")?.1.split_whitespace().next()?;
    Some(kibibytes.parse::<f64>().ok()? * 1024.0 / 1e6)
}
