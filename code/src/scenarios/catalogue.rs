//! List of all scenarios of the notebook.

use crate::Scenario;

/// Returns all scenarios of the notebook.
pub fn scenarios() -> Vec<Scenario> {
    // The type is spelled out, because the list is empty if no topic is switched on.
    let all: &[fn() -> Vec<Scenario>] = &[
        #[cfg(feature = "rpc")]
        crate::rpc::scenarios,
        #[cfg(feature = "links")]
        crate::links::scenarios,
        #[cfg(feature = "auth")]
        crate::authenticated::scenarios,
        #[cfg(feature = "generals")]
        crate::generals::scenarios,
        #[cfg(feature = "detectors")]
        crate::detectors::scenarios,
        #[cfg(feature = "clocks")]
        crate::clocks::scenarios,
        #[cfg(feature = "logical")]
        crate::logical::scenarios,
        #[cfg(feature = "broadcasts")]
        crate::broadcasts::scenarios,
        #[cfg(feature = "shared_data")]
        crate::shared_data::scenarios,
        #[cfg(feature = "quorums")]
        crate::quorums::scenarios,
        #[cfg(feature = "commit")]
        crate::commit::scenarios,
        #[cfg(feature = "consensus")]
        crate::consensus::scenarios,
        #[cfg(feature = "raft_alone")]
        crate::raft::scenarios,
        #[cfg(feature = "registers")]
        crate::registers::scenarios,
        #[cfg(feature = "transactions")]
        crate::transactions::scenarios,
        #[cfg(feature = "spanner")]
        crate::spanner::scenarios,
        #[cfg(feature = "replicated")]
        crate::replicated::scenarios,
        #[cfg(feature = "stores")]
        crate::stores::scenarios,
    ];
    all.iter().flat_map(|topic| topic()).collect()
}
