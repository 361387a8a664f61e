//! The names of the zoo where it is left out: there are no broken variants then.

use distsys::scenarios::Scenario;

/// A broken variant, if there were one.
#[derive(Clone, Copy, Debug)]
#[allow(missing_docs, reason = "as in the zoo")]
pub struct Mutant {
    pub name: &'static str,
    pub bug: &'static str,
    pub module: &'static str,
    pub old: &'static str,
    pub new: &'static str,
    pub scenario: &'static str,
}

/// The broken variants of a topic.
#[derive(Clone, Copy, Debug)]
pub struct Topic {
    /// None.
    pub mutants: &'static [Mutant],
}

/// Makes the scenario of a broken variant.
pub type Maker = fn(&'static str) -> Option<Scenario>;

/// The topic of that name, which is empty.
pub const fn topic(_: &str) -> Topic {
    Topic { mutants: &[] }
}

/// The functions that make the broken variants of each topic, for modules without them.
#[allow(missing_docs, reason = "as in the zoo")]
pub mod broken {
    macro_rules! makers {
        ($($topic:ident)*) => {
            $(pub fn $topic(_: &'static str) -> Option<distsys::scenarios::Scenario> {
                None
            })*
        };
    }
    makers! { broadcasts commit detectors links logical quorum raft raft_logs registers shared_data transactions }
}
