//! Consensus and total order broadcast, each built from the other.

use super::broadcast::total_order;
use crate::broadcasts::Word;
use crate::drawn::{self, adversarial};
use crate::{Definition, Premise, consensus};
use contract::service::{Consensus, FifoTotalOrderBroadcast};

/// Consensus from total order broadcast.
pub fn consensus_from_total_order() -> Definition<Consensus<Word>> {
    Definition::new("consensus-from-total-order", "Consensus from total order broadcast")
        .owing(consensus::guarantees())
        .given(Premise::NoCrash, &["consensus::termination_without_crash"])
        .drawing(drawn::proposals)
        .against(adversarial::proposals)
        .at_least(1)
}

/// Total order broadcast from consensus.
pub fn total_order_from_consensus() -> Definition<FifoTotalOrderBroadcast<Word>> {
    total_order("total-order-from-consensus", "Total order broadcast from consensus")
}
