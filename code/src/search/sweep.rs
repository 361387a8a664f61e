//! Sweeps: many runs of a scenario, divided among machines, with results that can be merged.

use crate::Tally;
use scenarios::{Run, Scenario};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::Range;

/// Result of some shards of a sweep.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Sweep {
    /// The runs, except for their seeds.
    pub runs_like: Vec<Run>,
    /// Seeds of the whole sweep.
    pub seeds: Range<u64>,
    /// Number of shards in the sweep.
    pub of: u64,
    /// Shards that are counted here, from 1.
    pub shards: BTreeSet<u64>,
    runs: u64,
    promised: u64,
    errors: u64,
    marks: BTreeMap<String, (u64, u64)>,
    broken: BTreeMap<String, (u64, u64)>,
    /// The first seed that breaks a guarantee within the model, and that guarantee.
    pub first: Option<(u64, String)>,
}

impl Sweep {
    /// Executes one shard.
    pub fn of(
        scenario: &Scenario,
        runs: &[Run],
        seeds: Range<u64>,
        shard: u64,
        of: u64,
    ) -> Result<Self, String> {
        Self::with_progress(scenario, runs, seeds, shard, of, || {})
    }

    /// Executes one shard, and calls `after_seed` when all runs of a seed are done.
    pub fn with_progress(
        scenario: &Scenario,
        runs: &[Run],
        seeds: Range<u64>,
        shard: u64,
        of: u64,
        mut after_seed: impl FnMut(),
    ) -> Result<Self, String> {
        let mut sweep = Sweep {
            runs_like: runs.to_vec(),
            seeds: seeds.clone(),
            of,
            shards: [shard].into(),
            runs: 0,
            promised: 0,
            errors: 0,
            marks: BTreeMap::new(),
            broken: BTreeMap::new(),
            first: None,
        };
        for seed in seeds.skip(shard as usize - 1).step_by(of as usize) {
            for run in runs {
                sweep.add(&Tally::of(scenario, run, [seed])?, seed);
            }
            after_seed();
        }
        Ok(sweep)
    }

    fn add(&mut self, tally: &Tally, seed: u64) {
        let broken = tally.broken.iter().find(|(_, (within, _))| *within > 0);
        if let (None, Some((guarantee, _))) = (&self.first, broken) {
            self.first = Some((seed, guarantee.to_string()));
        }
        self.runs += tally.runs;
        self.promised += tally.promised;
        self.errors += tally.errors;
        add(&mut self.marks, tally.marks.iter().map(|(name, counts)| (name.to_string(), *counts)));
        add(
            &mut self.broken,
            tally.broken.iter().map(|(name, counts)| (name.to_string(), *counts)),
        );
    }

    /// Merges two results of one sweep. Fails if they belong to different sweeps or have a shard in
    /// common.
    pub fn merge(mut self, other: Sweep) -> Result<Self, String> {
        if (&self.runs_like, &self.seeds, self.of) != (&other.runs_like, &other.seeds, other.of) {
            return Err("these are shards of different sweeps".to_string());
        }
        if let Some(twice) = self.shards.intersection(&other.shards).next() {
            return Err(format!("shard {twice}/{} occurs twice", self.of));
        }
        self.shards.extend(other.shards);
        self.runs += other.runs;
        self.promised += other.promised;
        self.errors += other.errors;
        add(&mut self.marks, other.marks);
        add(&mut self.broken, other.broken);
        self.first = [self.first, other.first].into_iter().flatten().min();
        Ok(self)
    }
}

fn add(
    counts: &mut BTreeMap<String, (u64, u64)>,
    more: impl IntoIterator<Item = (String, (u64, u64))>,
) {
    for (name, (one, other)) in more {
        let count = counts.entry(name).or_default();
        *count = (count.0 + one, count.1 + other);
    }
}

/// Formats the counts like a [`Tally`], and lists the missing shards.
impl fmt::Display for Sweep {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        writeln!(f, "{} runs, {} within the model", self.runs, self.promised)?;
        for (mark, (runs, times)) in &self.marks {
            writeln!(f, "{mark:<36} {times} times in {runs} runs")?;
        }
        for (guarantee, (within, beyond)) in &self.broken {
            writeln!(f, "BROKEN {guarantee:<29} in {within} runs, in {beyond} beyond the model")?;
        }
        if self.errors > 0 {
            writeln!(f, "{} runs could not be finished", self.errors)?;
        }
        if let Some((seed, guarantee)) = &self.first {
            writeln!(f, "the first seed that breaks a guarantee is {seed}: {guarantee}")?;
        }
        let missing = (1..=self.of).filter(|shard| !self.shards.contains(shard));
        let missing: Vec<_> = missing.map(|shard| shard.to_string()).collect();
        if !missing.is_empty() {
            writeln!(f, "without these shards of {}: {}", self.of, missing.join(", "))?;
        }
        Ok(())
    }
}
