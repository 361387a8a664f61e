// The tests of this folder's answer.

use super::*;

fn states(updates: &[Set]) -> Vec<(Values, u32)> {
    let mut states = BTreeMap::new();
    explore(Values::new(), updates, &mut states);
    states.into_iter().collect()
}

#[test]
fn all_orders_lead_to_the_updates_with_the_greatest_timestamps() {
    let greatest = Values::from([('x', ((1, 'C'), 5)), ('y', ((2, 'B'), 4))]);
    assert_eq!(states(&UPDATES), [(greatest, 120)]);
}

#[test]
fn with_equal_timestamps_the_order_matters() {
    assert_eq!(states(&[((1, 'C'), 'x', 3), ((1, 'C'), 'x', 5)]).len(), 2);
}
