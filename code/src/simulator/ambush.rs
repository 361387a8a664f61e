//! Crashes whose point is chosen once the effects of the event are known. A point that is drawn blindly rarely lies
//! between two effects that matter.

use crate::pending::CrashPoint;
use crate::{Node, World};
use contract::layer::{Effect, NodeId};

/// A crash that the fault generator has prepared for the next event of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ambush {
    /// Whether it strikes only where the node has sent or indicated something, and is about to store.
    pub only_before_store: bool,
    /// Selects one of several points.
    pub choice: u16,
}

impl<N: Node> World<N> {
    /// Sets or removes the ambush for a node, unless another crash is planned for it. Returns whether it did.
    #[doc(hidden)]
    pub fn set_ambush(&mut self, node: NodeId, ambush: Option<Ambush>) -> bool {
        let planned = &mut self.hosts[node.0 as usize].crash_within;
        let is_free = matches!(planned, None | Some(CrashPoint::Ambush(_)));
        if is_free {
            *planned = ambush.map(CrashPoint::Ambush);
        }
        is_free
    }

    /// Chooses a point among the effects that are about to be carried out. `steps` has the sizes of the atomic writes.
    #[cold]
    pub(crate) fn point_of(
        &self,
        ambush: Ambush,
        steps: &std::collections::VecDeque<usize>,
    ) -> Option<CrashPoint> {
        let (mut points, mut done, mut has_shown) = (Vec::new(), 0, false);
        let (mut writes, mut rest_of_write) = (0, 0);
        for effect in &self.effects {
            let is_store = matches!(effect, Effect::Store(_));
            if is_store && rest_of_write > 0 {
                rest_of_write -= 1;
                continue;
            }
            rest_of_write = if is_store {
                steps.get(writes).unwrap_or(&usize::MAX).saturating_sub(1)
            } else {
                0
            };
            writes += usize::from(is_store);
            let shows = matches!(effect, Effect::Request(_) | Effect::Indicate(_));
            if !ambush.only_before_store && (shows || is_store) {
                points.push(done + 1);
            } else if is_store && has_shown {
                points.push(done);
            }
            (done, has_shown) = (done + 1, has_shown || shows);
        }
        // A crash after a single packet or indication is no different from one between two events.
        let is_worth_it = points.len() > usize::from(writes == 0);
        if is_worth_it {
            Some(CrashPoint::After(points[usize::from(ambush.choice) % points.len()]))
        } else {
            None
        }
    }
}
