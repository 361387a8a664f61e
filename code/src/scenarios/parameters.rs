//! The numbers that can be set for a run of a scenario.

use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// Number that can be set for a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Parameter {
    /// Name.
    pub name: &'static str,
    /// Description.
    pub about: &'static str,
    /// Default value.
    pub default: u64,
    /// Smallest valid value.
    pub least: u64,
    /// Largest valid value.
    pub most: u64,
}

/// Values of all parameters of a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Parameters(pub BTreeMap<String, u64>);

impl Parameters {
    /// Returns the value of a parameter, or 0 if the scenario does not have it.
    pub fn get(&self, name: &str) -> u64 {
        self.0.get(name).copied().unwrap_or(0)
    }
    /// Returns the number of nodes.
    pub fn nodes(&self) -> u32 {
        self.get("nodes") as u32
    }
    /// Returns the value of a parameter that counts nodes, where 0 stands for all nodes.
    pub(crate) fn some_nodes(&self, name: &str) -> u32 {
        match self.get(name) as u32 {
            0 => self.nodes(),
            some => some.min(self.nodes()),
        }
    }
}
