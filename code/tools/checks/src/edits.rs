//! Which further tests an owner's edits of the library call for.
//!
//! An edited algorithm gets all tests of its topic's behaviour, and a swarm test of every scenario that runs it.

use std::collections::BTreeSet;

use front::project::Project;
use pages::index::originals;
use pages::index::sources::{Key, SourceMap};

/// The tests of behaviour that are run after an edit.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Edits {
    /// The topics whose test targets are run, without their recordings.
    pub(crate) topics: BTreeSet<String>,
    /// The scenarios that get a large swarm, the search and their graders.
    pub(crate) scenarios: Vec<String>,
}

impl Edits {
    /// Returns the tests for all edits, or for one topic and its edits. Returns `None` if the library is as it was recorded.
    pub(crate) fn find(project: &Project, topic: Option<&str>) -> Option<Self> {
        let files = originals::edited(project);
        (!files.is_empty()).then(|| Self::of(files, &SourceMap::read(project), topic))
    }

    fn of(mut files: Vec<String>, map: &SourceMap, topic: Option<&str>) -> Self {
        files.retain(|file| topic.is_none() || topic_of(file) == topic);
        let runs_an_edit = |name: &&str| {
            let unused = map.unused_by(Key::Scenario(name));
            files.iter().any(|file| !unused.contains(file))
        };
        let topics = files.iter().filter_map(|file| topic_of(file)).chain(topic);
        Edits {
            topics: topics.map(String::from).collect(),
            scenarios: map.scenarios().filter(runs_an_edit).map(String::from).collect(),
        }
    }

    /// Says what is tested, and what is not.
    pub(crate) fn announce(&self) {
        println!(
            "The library has been edited, so its behaviour is tested, but not compared with the course's recordings; --all compares it."
        );
        if !self.scenarios.is_empty() {
            println!(
                "These scenarios run your code, and get many more random runs, the searches and their graders: {}.",
                self.scenarios.join(", ")
            );
        }
    }
}

/// Returns the topic of an algorithm's file.
fn topic_of(file: &str) -> Option<&str> {
    Some(file.strip_prefix("code/src/algorithms/")?.split_once('/')?.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn after(file: &str, topic: Option<&str>) -> Edits {
        let map = SourceMap::read(&Project::find().unwrap());
        Edits::of(vec![format!("code/src/{file}")], &map, topic)
    }

    #[test]
    fn an_edit_selects_its_topic_and_every_scenario_that_runs_it() {
        let edits = after("algorithms/raft/beyond/mod.rs", None);
        assert_eq!(edits, after("algorithms/raft/beyond/mod.rs", Some("raft")));
        assert_eq!(Vec::from_iter(&edits.topics), ["raft"]);
        let scenarios = "key-value raft-check-quorum raft-members raft-options raft-practical replicated-object replicated-object-once small-spanner-raft";
        assert_eq!(edits.scenarios.join(" "), scenarios);
    }

    #[test]
    fn another_topic_does_not_run_the_edited_scenarios() {
        let link = Edits { topics: ["link".to_owned()].into(), scenarios: Vec::new() };
        assert_eq!(after("algorithms/clock/ntp.rs", Some("link")), link);
    }

    #[test]
    fn an_edit_of_the_engine_selects_all_scenarios() {
        assert!(after("contract/stack.rs", None).scenarios.len() >= 60);
    }
}
