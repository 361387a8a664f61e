//! The stable storage of a node when it starts.

use crate::identity::Start;
use crate::server::stores;
use crate::store::{Place, Store};
use crate::wire::Real;
use contract::layer::*;

pub(crate) struct Recovered<N: Real> {
    pub(crate) store: Store,
    pub(crate) stable: N::Stable,
    /// Number of earlier starts.
    pub(crate) starts: u64,
}

impl<N: Real> Recovered<N> {
    /// Reads the stable storage, and records the new start there. Returns `None` for a node that
    /// has run before, if its algorithm assumes that a crashed node never comes back.
    pub(crate) fn open(place: &Place, start: Start) -> Result<Option<Self>, String> {
        let (mut store, entries) = Store::open(place, &start)?;
        let (mut stable, mut starts) = (N::Stable::default(), 0);
        for entry in entries {
            match stores::<N>(&entry)? {
                None => starts += 1,
                Some(stores) => {
                    stores.into_iter().flatten().for_each(|change| stable.apply(change));
                }
            }
        }
        if starts > 0 && N::MODEL.nodes == Nodes::CrashStop {
            return Ok(None);
        }
        store.begin(start)?;
        Ok(Some(Recovered { store, stable, starts }))
    }
}

/// The reason why [`Recovered::open`] returns `None`.
pub(crate) const STOPPED: &str = "this algorithm is made for nodes that do not come back after a crash (its model is \
    crash-stop): the others go on without this one";
