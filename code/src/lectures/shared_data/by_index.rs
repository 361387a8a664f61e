//! Shows the error that results from broadcasting edits unchanged.

use contract::layer::*;
use contract::service::{Deliver, Edit, ReliableBroadcast, SharedText, Shows};

/// Applies every edit at the index that it contains, wherever it comes from. The drawing of section 8.1 shows why this
/// is wrong.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ByIndex {
    text: Vec<char>,
}

impl ByIndex {
    /// Creates a node with this text.
    pub fn holding(text: &str) -> Self {
        ByIndex { text: text.chars().collect() }
    }
}

impl Layer for ByIndex {
    type Implements = SharedText;
    type Uses = ReliableBroadcast<Edit>;
    type Timer = NoTimer;
    type Stable = ();
    const MODEL: Model = Model::any_links(Nodes::CrashStop, Timing::Asynchronous);

    fn on_request(&mut self, edit: Edit, ctx: &mut Context<Self>) {
        ctx.broadcast(edit);
    }

    fn on_receive(&mut self, Deliver { msg, .. }: Deliver<Edit>, ctx: &mut Context<Self>) {
        let length = self.text.len();
        match msg {
            Edit::Insert { index, value } => self.text.insert(length.min(index as usize), value),
            Edit::Delete { index } if index < length as u64 => {
                self.text.remove(index as usize);
            }
            Edit::Delete { .. } => {}
        }
        ctx.indicate(Shows { text: self.text.iter().collect() });
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}
