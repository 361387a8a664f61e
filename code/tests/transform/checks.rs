//! A small system explored exhaustively, with every order of edits and deliveries.

use distsys::broadcast::{Fifo, LamportOrder};
use distsys::layer::Layer;
use distsys::node::names::{A, B};
use distsys::service::Edit;
use distsys::transform::ServerOrder;
use model_checks::{editing, explore, unfailing};
use tests::golden;

#[test]
fn operational_transformation_converges_in_every_order() {
    let lower = || LamportOrder::new(2).over(Fifo::new(2).over(unfailing(2)));
    let edits = [
        (A, Edit::Insert { index: 0, value: 'a' }),
        (A, Edit::Delete { index: 0 }),
        (B, Edit::Insert { index: 0, value: 'b' }),
    ];
    let size = explore(editing(ServerOrder::new(2).over(lower()), &edits));
    golden::pin(size, 553);
}
