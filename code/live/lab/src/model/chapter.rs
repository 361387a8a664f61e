//! A chapter: the labs that share a compiled module, and their scenarios.

use super::explorer::Explorer;
use super::lab::Lab;
use super::puzzle::Judge;
use super::search::Zoo;
use distsys::scenarios::Scenario;

/// The labs of a chapter, which share a file.
#[derive(Clone, Copy)]
pub struct Chapter {
    /// Name of its files.
    pub name: &'static str,
    /// Its labs.
    pub labs: &'static [Lab],
    /// Its explorers.
    pub explorers: &'static [Explorer],
    /// The scenarios that they are about.
    pub scenarios: fn() -> Vec<Scenario>,
    /// The scenarios with which its labs open. Until a reader compares or breaks them, a page needs no others.
    pub opened: fn() -> Vec<Scenario>,
    /// Judges the operations of the puzzle, if there is one.
    pub judge: Option<Judge>,
    /// The broken variants. A page loads them only when a reader asks for them.
    pub zoo: Option<Zoo>,
}

impl Chapter {
    /// Returns the chapter with the scenarios of its labs only: without their rivals and the broken variants.
    pub const fn without_zoo(self) -> Self {
        Chapter { zoo: None, scenarios: self.opened, ..self }
    }

    /// The lab of that name.
    pub fn lab(&self, name: &str) -> Result<&'static Lab, String> {
        let names = || self.labs.iter().map(|lab| lab.name).collect::<Vec<_>>().join(", ");
        let found = self.labs.iter().find(|lab| lab.name == name);
        found.ok_or_else(|| format!("there is no lab {name:?} here; there are {}", names()))
    }

    /// Returns the broken variants of its algorithms, each with the function that makes it.
    pub(crate) fn mutants(&self) -> impl Iterator<Item = (&'static zoo::Mutant, zoo::Maker)> {
        let topics = self.zoo.map_or(&[][..], |zoo| zoo.topics).iter();
        topics.flat_map(|(topic, maker)| topic.mutants.iter().map(|mutant| (mutant, *maker)))
    }

    /// The explorer of that name.
    pub fn explorer(&self, name: &str) -> Result<&'static Explorer, String> {
        let found = self.explorers.iter().find(|explorer| explorer.name == name);
        found.ok_or_else(|| format!("there is no explorer {name:?} here"))
    }

    /// The scenario of that name, which may be a mutant.
    pub fn scenario(&self, name: &str) -> Result<Scenario, String> {
        let found = (self.scenarios)().into_iter().find(|scenario| scenario.name == name);
        let found = found.or_else(|| {
            let (mutant, maker) = self.mutants().find(|(mutant, _)| mutant.name == name)?;
            maker(mutant.name)
        });
        found.ok_or_else(|| format!("there is no algorithm {name:?} here"))
    }
}
