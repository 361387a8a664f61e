//! Operations on one register that a reader moves about: are they linearizable?

use crate::model::chapter::Chapter;
use crate::model::puzzle::{Block, Judgement};
use crate::views::page::LOADER;
use distsys::draw::history;
use distsys::history::linearizability::{Budget, Linearizability, OperationOf, linearizable};
use distsys::history::objects::{CasCall, CasRegister, CasReturn};
use distsys::history::{Moment, Operation};
use distsys::service::OpId;

/// The most operations that are judged.
const MOST: usize = 12;

/// A register that holds 0 at first.
fn register() -> CasRegister<u64> {
    CasRegister::holding(0).with_get_and_set()
}

/// The operations that the boxes stand for.
fn operations(blocks: &[Block]) -> Vec<OperationOf<CasRegister<u64>>> {
    let moment = |at: u64| Moment { position: at, at };
    let operation = |(number, block): (u64, &Block)| Operation {
        // People count from 1.
        op: OpId { client: block.client + 1, number },
        node: None,
        call: if block.writes { CasCall::Write(block.value) } else { CasCall::Read },
        result: Some(if block.writes { CasReturn::Written } else { CasReturn::Read(block.value) }),
        invoked: moment(block.from),
        returned: Some(moment(block.to)),
    };
    (0..).zip(blocks).map(operation).collect()
}

/// Returns the text that a page includes: the first operations as a picture, with the verdict.
pub fn page(chapter: &Chapter) -> String {
    let (object, operations) = (register(), operations(&FIRST));
    let verdict = linearizable(&object, &operations, Budget::default());
    let window = history::window(&object, &operations, &verdict);
    let picture =
        history::figure("lab-linearizable-static", "Are these operations linearizable?", &window);
    format!(
        "<div class=\"lab run\" id=\"lab-linearizable\" data-puzzle=\"linearizable\" data-chapter=\"{}\">\n{picture}</div>\n{LOADER}",
        chapter.name
    )
}

/// Whether these operations on a register that holds 0 at first are linearizable.
pub fn judge(blocks: &[Block]) -> Result<Judgement, String> {
    if blocks.len() > MOST || blocks.iter().any(|block| block.to <= block.from) {
        return Err(format!("an operation ends after it begins, and there are {MOST} at most"));
    }
    let operations = operations(blocks);
    let object = register();
    let verdict = linearizable(&object, &operations, Budget::default());
    let (order, misfit) = match &verdict {
        Linearizability::Linearizable(order) => (order.as_slice(), None),
        Linearizability::NotLinearizable(rejection) => {
            (rejection.order.as_slice(), Some(rejection.operation))
        }
        Linearizability::NotDecided(_) => {
            return Err("there are too many orders to try".to_string());
        }
    };
    let order = order.iter().map(|point| (point.operation, point.before)).collect();
    Ok(Judgement { linearizable: misfit.is_none(), order, misfit })
}

/// The first operations: a get that returns an old value, after one that returned the new value. `puzzle.js` has the
/// same.
const FIRST: [Block; 3] = [
    Block { client: 0, value: 1, writes: true, from: 4, to: 30 },
    Block { client: 1, value: 1, writes: false, from: 8, to: 14 },
    Block { client: 2, value: 0, writes: false, from: 18, to: 24 },
];
