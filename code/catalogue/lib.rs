//! The catalogue of the algorithms, with a file for each topic.
//!
//! The tables of the course, the zoo, the graded projects, the judges and the viewer all read it.
//! It is plain data, because the preprocessor must not wait for any algorithm to compile.

#[macro_use]
pub mod boundary;

mod broadcast;
mod clock;
mod commit;
mod consensus;
mod crdt;
mod detector;
mod generals;
mod link;
mod quorum;
mod raft;
mod replication;
mod rpc;
mod spanner;
mod transform;

use boundary::Boundary;

/// The topics. Within a lesson, the tables of the course list the algorithms in this order.
const TOPICS: &[&[Algorithm]] = &[
    rpc::ALGORITHMS,
    link::ALGORITHMS,
    generals::ALGORITHMS,
    detector::ALGORITHMS,
    clock::ALGORITHMS,
    broadcast::ALGORITHMS,
    quorum::ALGORITHMS,
    replication::ALGORITHMS,
    consensus::ALGORITHMS,
    raft::ALGORITHMS,
    commit::ALGORITHMS,
    transform::ALGORITHMS,
    crdt::ALGORITHMS,
    spanner::ALGORITHMS,
];

/// An entry of the catalogue.
#[derive(Debug)]
pub struct Algorithm {
    /// Its name in the tables.
    pub title: &'static str,
    /// The lesson that teaches it, if it is an algorithm of the lectures.
    pub lesson: Option<Lesson>,
    /// Its files, below `code/src/algorithms`.
    pub files: &'static [&'static str],
    /// The scenarios in which a changed copy of one of these files is judged.
    pub places: &'static [Place],
}

/// A page of the course.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Lesson {
    /// The section of the lectures, such as "2.4".
    pub section: &'static str,
    /// The index among the pages of that section.
    pub page: usize,
}

impl Lesson {
    const fn first_of(section: &'static str) -> Self {
        Self { section, page: 0 }
    }

    const fn second_of(section: &'static str) -> Self {
        Self { section, page: 1 }
    }
}

/// One module in one scenario. A mutant, a reader's edit or a builder's code can take its place.
#[derive(Debug, PartialEq, Eq)]
pub struct Place {
    /// The module's file, below `code/src/algorithms`. A `mod.rs` stands for its whole folder.
    pub module: &'static str,
    /// The name of the scenario.
    pub scenario: &'static str,
    /// The expression that makes the scenario, with the names of `distsys::scenarios` in scope.
    /// `{name}` stands for the scenario's name in quotes, and `{mutant}` for the module.
    pub made_by: &'static str,
    /// The expression for a graded project, if that owes other guarantees than the course's design.
    for_project: Option<&'static str>,
    /// The types that the judge of a published site needs. Without them, it plays the quick runs.
    pub boundary: Option<Boundary>,
    /// The way in which a report draws the runs.
    pub look: Look,
}

impl Place {
    const USUAL: Self = Self {
        module: "",
        scenario: "",
        made_by: "",
        for_project: None,
        boundary: None,
        look: Look::General,
    };

    /// Returns the place of a file in a scenario.
    pub fn of(file: &str, scenario: &str) -> Option<&'static Self> {
        let has_file = |place: &Self| match place.module.strip_suffix("mod.rs") {
            Some(folder) => file.starts_with(folder),
            None => file == place.module,
        };
        places().find(|place| place.scenario == scenario && has_file(place))
    }

    /// Returns the expression with which the code of a builder or a reader is judged.
    pub fn graded(&self) -> &'static str {
        self.for_project.unwrap_or(self.made_by)
    }
}

/// The labels and the board that suit a scenario. `live/viewer/src/looks.rs` draws each.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    /// The general labels.
    General,
    /// The same, with the headers that the layer adds to its packets.
    Headers,
    /// The same, with a board of the messages that each node holds back.
    Buffers,
    /// The labels of time servers.
    PhysicalClock,
    /// The labels of Lamport and vector timestamps.
    LogicalClock,
    /// The labels of reads and writes.
    Register,
    /// The labels of anti-entropy.
    Store,
    /// The labels of terms and logs.
    Raft,
    /// The labels of atomic commitment, with the role of each node.
    Commit,
    /// The labels of shared maps and texts.
    SharedData,
    /// The labels of transactions and their timestamps.
    Transaction,
    /// The labels of intervals of time.
    TrueTime,
}

impl Look {
    /// Returns the look of a scenario.
    pub fn of(scenario: &str) -> Self {
        places().find(|place| place.scenario == scenario).map_or(Self::General, |place| place.look)
    }
}

/// Returns all algorithms, topic by topic.
pub fn algorithms() -> impl Iterator<Item = &'static Algorithm> {
    TOPICS.iter().copied().flatten()
}

/// Returns the places of all algorithms.
pub fn places() -> impl Iterator<Item = &'static Place> {
    algorithms().flat_map(|algorithm| algorithm.places)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_place_is_listed_once_and_with_the_algorithm_that_has_its_file() {
        for algorithm in algorithms() {
            for place in algorithm.places {
                assert!(algorithm.files.contains(&place.module), "{place:?}");
                let first = Place::of(place.module, place.scenario);
                assert!(first.is_some_and(|first| std::ptr::eq(first, place)), "{place:?}");
                assert_eq!(place.look, Look::of(place.scenario), "{place:?}");
            }
        }
    }

    #[test]
    fn a_file_in_a_module_s_folder_has_the_place_of_that_module() {
        assert_eq!(Place::of("raft/course/log.rs", "raft").unwrap().module, "raft/course/mod.rs");
        assert_eq!(Place::of("raft/beyond/reads.rs", "raft"), None);
    }
}
