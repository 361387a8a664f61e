//! The intention that indexes cannot preserve, as section 8.1 describes it.

use distsys::broadcast::{Fifo, LamportOrder};
use distsys::layer::Layer;
use distsys::layer::names::{A, B, C};
use distsys::service::Edit;
use distsys::sim::World;
use distsys::transform::ServerOrder;
use model_checks::unfailing;

#[test]
fn recorded_insertions_around_a_deleted_character_change_places() {
    let order = LamportOrder::new(3).over(Fifo::new(3).over(unfailing(3)));
    let mut world = World::new(1, vec![ServerOrder::holding(3, "x").over(order); 3]);
    world.request(A, Edit::Delete { index: 0 });
    world.request(B, Edit::Insert { index: 1, value: ')' });
    world.request(C, Edit::Insert { index: 0, value: '(' });
    world.run().unwrap();
    assert_eq!([A, B, C].map(|node| world.node(node).unwrap().upper.text()), [")("; 3]);
}
