//! Instructions for each message, in the simulator and in the bare loop. Unlike time, their number does not depend on
//! the load of the machine, so a small loss shows. The program runs itself under Valgrind, which counts them.

use benches::{Figure, Section, Wanted};
use std::error::Error;
use std::hint::black_box;
use std::process::Command;
use std::{env, fs};
use workloads::{bursts, heap, ours};

/// A name, and a function that plays a seed for some rounds and returns the number of messages delivered.
type Program = (&'static str, fn(u64, u32) -> u64);

const PROGRAMS: [Program; 3] = [
    ("bare heap loop", heap::run),
    ("ours", |seed, rounds| ours::run(seed, black_box(bursts::NODES), rounds, false)),
    ("ours, with a trace", |seed, rounds| ours::run(seed, black_box(bursts::NODES), rounds, true)),
];

/// Greatest ratios to the bare loop, at most 3 % above those of Rust 1.95 on x86-64. If the simulator gets faster, or a new
/// compiler changes the counts, set them 3 % above the new ratios.
const LIMITS: [(&str, f64); 2] = [("ours", 3.44), ("ours, with a trace", 3.97)];

/// Rounds of bursts in a run: 10,000 messages.
const ROUNDS: u32 = 40;
/// Runs that are counted.
const RUNS: u64 = 5;

fn main() -> Result<(), Box<dyn Error>> {
    if let [_, option, name, runs] = &env::args().collect::<Vec<_>>()[..]
        && option == "--play"
    {
        let (_, run) = PROGRAMS.iter().find(|it| it.0 == name).ok_or("no such program")?;
        println!("{}", (0..runs.parse()?).map(|seed| run(seed, black_box(ROUNDS))).sum::<u64>());
        return Ok(());
    }
    if !cfg!(target_arch = "x86_64") {
        println!("skipped: the limits for the simulator's instructions are those of x86-64");
        return Ok(());
    }
    if Command::new("valgrind").arg("--version").output().is_err() {
        println!("skipped: counting the simulator's instructions needs valgrind");
        return Ok(());
    }
    let figures = PROGRAMS.iter().map(|(name, _)| per_message(name)).collect::<Result<_, _>>()?;
    let mut section = Section::new(
        "The same work, in five runs of 10,000 messages. Valgrind counts the instructions that are executed for each \
         message that is delivered.",
        "cargo bench --manifest-path code/Cargo.toml -p workloads -- --record",
        figures,
    );
    for (name, most) in LIMITS {
        let claim = format!("{name}: instructions, compared with the bare heap loop");
        section.claim(&claim, name, "bare heap loop", Wanted::AtMost(most));
    }
    Ok(section.finish("instructions")?)
}

/// Returns the instructions for each message, without those that start the program.
fn per_message(name: &str) -> Result<Figure, Box<dyn Error>> {
    let ((start, _), (all, delivered)) = (count(name, 0)?, count(name, RUNS)?);
    let sent = bursts::messages(bursts::NODES, ROUNDS) * RUNS;
    if !bursts::is_plausible(delivered, sent) {
        return Err(format!("{name}: {delivered} of {sent} messages arrived").into());
    }
    Ok(Figure::new(name, "instructions a message", vec![(all - start) as f64 / delivered as f64]))
}

/// Plays this many runs under Valgrind. Returns the numbers of instructions and of messages delivered.
fn count(name: &str, runs: u64) -> Result<(u64, u64), Box<dyn Error>> {
    let profile = format!("{}/instructions.cachegrind", shell::scratch_folder().display());
    let output = Command::new("valgrind")
        .args(["--tool=cachegrind", "--cache-sim=no"])
        .arg(format!("--cachegrind-out-file={profile}"))
        .arg(env::current_exe()?)
        .args(["--play", name, &runs.to_string()])
        .output()?;
    if !output.status.success() {
        return Err(format!("valgrind failed: {}", String::from_utf8_lossy(&output.stderr)).into());
    }
    let text = fs::read_to_string(&profile)?;
    let summary = text.lines().find_map(|line| line.strip_prefix("summary:"));
    let instructions = summary.ok_or(format!("{profile} has no summary"))?.trim().parse()?;
    Ok((instructions, String::from_utf8(output.stdout)?.trim().parse()?))
}
