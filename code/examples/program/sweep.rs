//! `cargo book sweep`: many runs of a scenario, each with its seed, on one machine or on many.

use distsys::scenarios::{Run, scenarios};
use distsys::search::Sweep;
use lexopt::{Arg, Parser, ValueExt};
use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;

const USAGE: &str = "\
Runs an algorithm with many seeds, and counts dangerous situations and broken guarantees.

Usage: cargo book sweep SCENARIO [--seeds 0..1000] [--faults MENU] [--with NAME=VALUE]…
                                 [--shard K/N] [--out FILE]
       cargo book sweep --merge FILE…

  --seeds FROM..TO   which seeds (0..1000)
  --faults MENU      the faults, in one line; without it, those of the scenario's own searches
  --with NAME=VALUE  a parameter of the scenario, such as nodes=5
  --shard K/N        only every N-th seed, starting with the K-th (1/1), to share the work among N machines
  --out FILE         write the result into FILE, as JSON
  --merge FILE…      combine such results into the one that a single machine would have found
";

/// The command line.
#[derive(Default)]
struct Options {
    scenario: Option<String>,
    seeds: Option<Range<u64>>,
    faults: Option<String>,
    parameters: Vec<(String, u64)>,
    shard: Option<(u64, u64)>,
    out: Option<PathBuf>,
    merge: Vec<PathBuf>,
}

fn main() -> ExitCode {
    shell::end_when_output_closes();
    match sweep() {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::from(3)
        }
    }
}

/// Runs the sweep that the arguments ask for. Returns whether all guarantees were kept.
fn sweep() -> Result<bool, String> {
    let Some(options) = Options::parse(Parser::from_env())? else {
        print!("{USAGE}");
        return Ok(true);
    };
    let sweep = match options.merge.as_slice() {
        [] => options.run()?,
        files => {
            let mut parts = files.iter().map(|file| {
                let cannot = |what: String| format!("{}: {what}", file.display());
                let text = shell::read_text(file).map_err(|error| cannot(error.to_string()))?;
                serde_json::from_str::<Sweep>(&text).map_err(|error| cannot(error.to_string()))
            });
            let first = parts.next().ok_or("say which files to merge")??;
            parts.try_fold(first, |merged, part| merged.merge(part?))?
        }
    };
    if let Some(file) = &options.out {
        let text = serde_json::to_string(&sweep).map_err(|error| error.to_string())?;
        std::fs::write(file, text)
            .map_err(|error| format!("cannot write {}: {error}", file.display()))?;
    }
    print!("{sweep}");
    Ok(sweep.first.is_none())
}

impl Options {
    fn parse(mut parser: Parser) -> Result<Option<Self>, String> {
        let mut options = Options::default();
        let told = |error: lexopt::Error| error.to_string();
        while let Some(argument) = parser.next().map_err(told)? {
            let name = match argument {
                Arg::Short('h') | Arg::Long("help") => return Ok(None),
                Arg::Value(name) if options.scenario.is_none() => {
                    options.scenario = Some(name.to_string_lossy().into_owned());
                    continue;
                }
                Arg::Long(name) => name.to_string(),
                other => return Err(other.unexpected().to_string()),
            };
            if name == "merge" {
                options.merge.extend(parser.values().map_err(told)?.map(PathBuf::from));
                continue;
            }
            let value = parser.value().and_then(ValueExt::string).map_err(told)?;
            options.set(&name, value)?;
        }
        Ok(Some(options))
    }

    fn set(&mut self, name: &str, value: String) -> Result<(), String> {
        let two = |by: &str| {
            let (first, second) = value.split_once(by)?;
            Some((first.parse::<u64>().ok()?, second.parse::<u64>().ok()?))
        };
        match name {
            "seeds" => {
                let seeds = two("..").filter(|(from, to)| from < to);
                let (from, to) = seeds.ok_or("--seeds takes a range such as 0..1000")?;
                self.seeds = Some(from..to);
            }
            "shard" => {
                let shard = two("/").filter(|(shard, of)| (1..=*of).contains(shard));
                self.shard =
                    Some(shard.ok_or("--shard takes a part such as 2/8, from 1/8 to 8/8")?);
            }
            "with" => {
                let parameter = value
                    .split_once('=')
                    .and_then(|(name, value)| Some((name.to_string(), value.parse().ok()?)));
                self.parameters.push(parameter.ok_or("--with takes a parameter such as nodes=5")?);
            }
            "faults" => self.faults = Some(value),
            "out" => self.out = Some(value.into()),
            _ => return Err(format!("there is no option --{name}; try `cargo book sweep --help`")),
        }
        Ok(())
    }

    fn run(&self) -> Result<Sweep, String> {
        let all = scenarios();
        let names = || all.iter().map(|scenario| scenario.name).collect::<Vec<_>>().join(", ");
        let scenario = all.iter().find(|scenario| Some(scenario.name) == self.scenario.as_deref());
        let scenario = scenario.ok_or_else(|| format!("say which algorithm: {}", names()))?;
        let runs = match &self.faults {
            Some(menu) => vec![Run::new(scenario, 0).with_faults(menu.parse()?)],
            None => scenario.hunts(),
        };
        let with = |run: Run| {
            self.parameters.iter().fold(run, |run, (name, value)| run.with(name, *value))
        };
        let runs: Vec<_> = runs.into_iter().map(with).collect();
        let (shard, of) = self.shard.unwrap_or((1, 1));
        let seeds = self.seeds.clone().unwrap_or(0..1_000);
        let own = (seeds.end - seeds.start).saturating_sub(shard - 1).div_ceil(of);
        let progress = shell::Progress::new("seeds", own);
        Sweep::with_progress(scenario, &runs, seeds, shard, of, || progress.advance())
    }
}
