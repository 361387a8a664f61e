//! The grader, tried on the solutions and their mistakes. The tests are one program, because each contains all solutions.

mod likeness;
#[cfg(all(test, feature = "raft_alone"))]
mod load;
#[cfg(feature = "requirements")]
#[cfg(test)]
mod marks;
#[cfg(all(feature = "crdt", feature = "quorum", feature = "raft", feature = "replication"))]
mod mistakes;
#[cfg(feature = "requirements")]
#[cfg(test)]
mod promises;
#[cfg(test)]
mod reports;
#[cfg(feature = "requirements")]
mod requirements;
#[cfg(feature = "requirements")]
#[cfg(test)]
mod searches;
#[cfg(all(test, feature = "raft_alone"))]
mod settling;
#[cfg(test)]
mod shortcuts;
#[cfg(feature = "requirements")]
#[cfg(test)]
mod steps;
mod verdicts;
