//! `cargo book cluster`: runs an algorithm as processes on this machine, and injects faults.

pub mod algorithms;
pub mod client;
pub mod commands;
pub mod drawing;
mod history;
pub mod key_value;
mod leader;
mod names;
pub mod object;
pub mod options;
pub mod processes;
pub mod project;
pub mod prompt;
pub mod proxy;
pub mod shared_map;
pub mod soak;
pub mod speed;
mod trouble;
pub mod two_phase;
pub mod view;
mod words;

use crate::log::say;
use crate::server;
use algorithms::Algorithm;
use commands::Commands;
use figures::svg;
use options::{One, Options, Task, help};
use processes::{Cluster, Plan, addresses_in};
use std::ffi::OsString;
use std::io::Read as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Runs the command that the arguments describe, for one of these algorithms. The first argument is
/// the name of the program.
pub fn main(
    algorithms: &[Algorithm],
    arguments: impl IntoIterator<Item = OsString>,
) -> Result<(), String> {
    command(algorithms, arguments).map_err(|failure| failure.message)
}

/// The end of a command that did not succeed.
#[derive(Debug, PartialEq, Eq)]
pub struct Failure {
    /// The exit status: 2 if a history could not be decided, and otherwise 1.
    pub status: u8,
    /// The reason.
    pub message: String,
}

impl<T: Into<String>> From<T> for Failure {
    fn from(message: T) -> Self {
        Failure { status: 1, message: message.into() }
    }
}

fn command(
    algorithms: &[Algorithm],
    arguments: impl IntoIterator<Item = OsString>,
) -> Result<(), Failure> {
    let Some(options) = Options::parse(algorithms, arguments)? else {
        print!("{}", help(algorithms));
        return Ok(());
    };
    let algorithm = algorithms.iter().find(|it| it.name == options.algorithm);
    let algorithm = algorithm.ok_or("there is no such algorithm")?;
    let done = match &options.task {
        Task::Node(one) => node(algorithm, &options, one),
        Task::Client => {
            let folder = options.folder.clone().ok_or("say where the cluster runs: --dir DATA")?;
            if processes::runs_in(&folder) == Some(false) {
                return Err(format!(
                    "no node runs in {}: start its cluster first",
                    folder.display()
                )
                .into());
            }
            prompt::read(&algorithm.commands, None, &addresses_in(&folder)?, &folder)
        }
        Task::Prompt => {
            let (cluster, folder) = start(this_program()?, &options)?;
            prompt::with_view(&algorithm.commands, cluster, &folder)
        }
        Task::Soak(_) | Task::Speed if algorithm.commands != Commands::Map => Err(format!(
            "--soak and --speed need a map, but {} has its own commands",
            algorithm.name
        )),
        Task::Soak(seconds) => return break_it(&options, *seconds),
        Task::Speed => speed::report(&this_program()?, &options),
        Task::Draw(picture) => draw(algorithm, &options, picture),
    };
    Ok(done?)
}

/// Starts a cluster of processes of this program on this machine, and returns it with the folder of
/// its files.
pub fn start(program: PathBuf, options: &Options) -> Result<(Cluster, PathBuf), String> {
    let folder = options.folder.clone().unwrap_or_else(|| {
        std::env::temp_dir().join(format!("distsys-{}-{}", options.algorithm, std::process::id()))
    });
    let mut more = Vec::new();
    let flags = [
        (options.record, "--record"),
        (!options.disk.sync, "--no-fsync"),
        (options.datagrams, "--udp"),
        (options.intent == server::Intent::Upgrade, "--upgrade"),
    ];
    more.extend(flags.into_iter().filter(|(is_on, _)| *is_on).map(|(_, flag)| flag.to_string()));
    let plan = Plan {
        algorithm: options.algorithm.clone(),
        nodes: options.nodes,
        folder: folder.clone(),
        options: more,
    };
    Ok((Cluster::start(program, plan)?, folder))
}

fn this_program() -> Result<PathBuf, String> {
    std::env::current_exe().map_err(|error| format!("cannot find this program: {error}"))
}

/// Injects faults into a cluster for `seconds`, and checks the history of its clients.
fn break_it(options: &Options, seconds: u64) -> Result<(), Failure> {
    if options.algorithm != "raft" {
        return Err("--soak works for raft only".into());
    }
    let (mut cluster, folder) = start(this_program()?, options)?;
    let time = Duration::from_secs(seconds);
    let seed = std::process::id().into();
    let report = soak::soak(&mut cluster, &folder, time, seed)
        .map_err(|error| trouble::with_disk(error, &folder))?;
    println!("{report}");
    println!("The history is in {}.", folder.join("history.json").display());
    report.outcome()
}

/// Draws a recorded run, and reports whether the simulator repeats it exactly.
fn draw(algorithm: &Algorithm, options: &Options, picture: &Path) -> Result<(), String> {
    let folder = options.folder.as_ref().ok_or("say where the run was recorded: --dir DATA")?;
    let replay = (algorithm.replay)(folder)?;
    let play = picture.with_extension("json");
    let written =
        std::fs::write(picture, svg(&drawing::without_clocks(replay.trace), &drawing::style()));
    written
        .and_then(|()| std::fs::write(&play, &replay.play))
        .map_err(|error| format!("cannot write {}: {error}", picture.display()))?;
    match replay.difference {
        None => {
            println!(
                "{} events: in the simulator every node goes through the same states",
                replay.events
            );
            Ok(())
        }
        Some(difference) => Err(format!(
            "{} shows the run as it was recorded, but the simulator goes another way. The algorithm may have been \
             changed or corrected since the run was recorded, for example by a newer release; otherwise it is not \
             deterministic. The first difference: {difference}",
            picture.display()
        )),
    }
}

/// Runs one node.
fn node(algorithm: &Algorithm, options: &Options, one: &One) -> Result<(), String> {
    let One { me, peers, listen, began, with_parent } = one.clone();
    if with_parent {
        std::thread::spawn(|| {
            // Standard input ends when the parent process does.
            let _ = std::io::stdin().read_to_end(&mut Vec::new());
            std::process::exit(0)
        });
    }
    if !listen.ip().is_loopback() {
        say(format_args!(
            "warning: {listen} can be reached from other machines, and this node believes whoever connects: \
             use it on networks of your own only"
        ));
    }
    let folder = options.folder.clone().ok_or("say where the node keeps its files: --dir DATA")?;
    std::fs::create_dir_all(&folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let runs = server::Options {
        me,
        listen,
        addresses: peers,
        folder,
        intent: options.intent,
        disk: options.disk,
        record: options.record,
        datagrams: options.datagrams,
        began,
    };
    match (algorithm.node)(&runs)? {}
}
