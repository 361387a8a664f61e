//! The tests of each folder of algorithms, for `cargo book test TOPIC` and `cargo book mutants`.

/// The test program with random runs of all algorithms.
pub const SURVIVAL: &str = "survival";

/// The tests of a folder in `code/src/algorithms`.
#[derive(Clone, Copy, Debug)]
pub struct Topic {
    /// The programs with its scripts, model checks and exercises.
    pub programs: &'static [&'static str],
    /// Parts of the names of its tests, in these programs and in [`SURVIVAL`].
    pub tests: &'static [&'static str],
}

const TOPICS: [(&str, &[&str], &[&str]); 14] = [
    ("broadcast", &["broadcasts_and_quorums"], &["broadcast::", "broadcasts::"]),
    ("clock", &["links_and_clocks"], &["physical::", "logical::", "clocks::"]),
    ("commit", &["broadcasts_and_quorums"], &["commit::"]),
    ("consensus", &["broadcasts_and_quorums"], &["consensus::"]),
    ("crdt", &["replicated_data"], &["crdt::", "shared_data::"]),
    ("detector", &["links_and_clocks"], &["detector::", "detectors::"]),
    ("generals", &["links_and_clocks"], &["generals::"]),
    ("link", &["links_and_clocks"], &["links::", "authenticated::"]),
    ("quorum", &["broadcasts_and_quorums"], &["quorum::", "quorums::", "registers::"]),
    ("raft", &["consensus_by_raft"], &["raft::", "raft_runs::"]),
    (
        "replication",
        &["replicated_data", "broadcasts_and_quorums"],
        &["replication::", "retries::", "stores::", "replicated::", "registers::"],
    ),
    ("rpc", &["links_and_clocks"], &["rpc::"]),
    ("spanner", &["replicated_data"], &["transactions"]),
    ("transform", &["replicated_data"], &["crdt::", "shared_data::"]),
];

impl Topic {
    /// Returns the topic of the folder with this name.
    pub fn named(name: &str) -> Result<Self, String> {
        let found = TOPICS.iter().find(|(folder, ..)| *folder == name);
        found.map(|&(_, programs, tests)| Topic { programs, tests }).ok_or_else(|| {
            let names = TOPICS.map(|(folder, ..)| folder).join(", ");
            format!("there is no topic {name:?}; choose one of {names}")
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::fs;

    fn source(program: &str) -> String {
        fs::read_to_string(format!("../../tests/{program}.rs")).unwrap()
    }

    fn has_module(topic: Topic, name: &str) -> bool {
        topic.programs.iter().any(|program| source(program).contains(&format!("mod {name};")))
    }

    #[test]
    fn a_topic_runs_the_tests_of_each_algorithm_in_its_folder() {
        for algorithm in front::course::ALGORITHMS {
            let module = algorithm.tests.split(['/', '.']).next().unwrap();
            for file in algorithm.code {
                let topic = Topic::named(file.split('/').next().unwrap()).unwrap();
                let is_named = topic.tests.iter().any(|name| name.trim_end_matches(':') == module);
                assert!(
                    is_named && has_module(topic, module),
                    "{file}: {module} is not in {topic:?}"
                );
            }
        }
    }

    #[test]
    fn every_folder_of_algorithms_has_tests_in_both_programs() {
        let folders = fs::read_dir("../../src/algorithms").unwrap().map(Result::unwrap);
        for folder in folders.filter(|entry| entry.path().is_dir()) {
            let topic = Topic::named(folder.file_name().to_str().unwrap()).unwrap();
            let modules = || topic.tests.iter().map(|name| name.trim_end_matches(':'));
            let is_own = |name| has_module(topic, name);
            let is_random = |name| source(SURVIVAL).contains(&format!(" {name}: Trial"));
            assert!(modules().any(is_own) && modules().any(is_random), "{topic:?}");
            assert!(modules().all(|name| is_own(name) || is_random(name)), "{topic:?}");
        }
    }
}
