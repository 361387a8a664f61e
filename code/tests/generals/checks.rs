//! The shop and the payments service, explored exhaustively over links that lose, duplicate and
//! reorder packets.

use distsys::generals::sale::{PAYMENTS, SHOP, Trade};
use distsys::generals::{Done, Order, Sale};
use distsys::layer::Layer;
use distsys::sim::trace::What;
use distsys::spec::sale;
use model_checker::{Bounds, Explorable, Explored, GlobalState};
use model_checks::{assert_proved, ends_in, ends_with, search};
use tests::golden;
use zoo::broken::{sale_charges_again, sale_forgets_the_refund, sale_just_gives_up};

/// Returns a system with one order, of goods that may turn out to be sold out.
fn order<N: Explorable + Layer<Implements = Sale>>(nodes: Vec<N>, sold_out: bool) -> Explored<N> {
    let mut system = Explored::new(nodes).asking(SHOP, Order { number: 1, sold_out });
    system.recovery = false;
    system
        .always("goods are paid", |_, now| sale::goods_are_paid(&now.seen).is_ok())
        .always("nobody pays twice", |_, now| sale::nobody_pays_twice(&now.seen).is_ok())
        .always("settlement", |all, now| ends_with(all, now, sale::settlement))
        .sometimes("called off before it was paid", |_, now| {
            has_indicated(now, Done::CalledOff(1)) && !has_indicated(now, Done::Charged(1))
        })
}

fn has_indicated<N: Explorable + Layer<Implements = Sale>>(
    now: &GlobalState<N>,
    done: Done,
) -> bool {
    let is_it =
        |what: &What<N>| matches!(what, What::Deliver { indication } if *indication == done);
    now.seen.records.iter().any(|record| is_it(&record.what))
}

#[test]
fn the_shop_settles_every_order_whatever_is_lost_or_late() {
    let sent = order(Trade::both(), false).sometimes("goods for money", |_, now| {
        has_indicated(now, Done::Charged(1)) && has_indicated(now, Done::Dispatched(1))
    });
    let sold_out = order(Trade::both(), true).sometimes("money back", |_, now| {
        has_indicated(now, Done::Charged(1)) && has_indicated(now, Done::Refunded(1))
    });
    for (system, situations) in [(sent, 20), (sold_out, 19)] {
        let report = search(system);
        assert_proved(&report);
        golden::pin(report.situations, situations);
    }
}

#[test]
fn if_the_payments_service_stops_goods_are_still_paid() {
    let mut system = order(Trade::both(), false).crashing(PAYMENTS, 1);
    system.properties.retain(|claim| claim.name != "settlement");
    let system = system.sometimes("paid, and nobody will ever know", |all, now| {
        let is_down = now.hosts[PAYMENTS].state.is_none();
        is_down
            && ends_in(all, now, |end| {
                has_indicated(end, Done::Charged(1)) && !has_indicated(end, Done::Dispatched(1))
            })
    });
    let report = search(system);
    assert_proved(&report);
    golden::pin(report.situations, 58);
}

#[test]
fn recorded_the_check_rejects_a_shop_that_forgets_charges_again_or_gives_up() {
    use sale_charges_again::Trade as ChargesAgain;
    use sale_forgets_the_refund::Trade as Forgets;
    use sale_just_gives_up::Trade as GivesUp;
    assert_eq!(broken(order(ChargesAgain::both(), false), 6), ["nobody pays twice", "settlement"]);
    assert_eq!(broken(order(Forgets::both(), true), 8), ["nobody pays twice", "settlement"]);
    assert_eq!(broken(order(GivesUp::both(), false), 12), ["settlement"]);
}

/// Returns the claims that fail within this number of steps. The search needs a bound, because some
/// mutants may charge forever.
fn broken<N: Explorable + Layer<Implements = Sale>>(
    system: Explored<N>,
    steps: u32,
) -> Vec<&'static str>
where
    Explored<N>: Send + Sync,
    GlobalState<N>: Send + Sync,
{
    let short = Bounds { steps: Some(steps), ..Bounds::default() };
    search(system.bounded(short)).broken.into_keys().collect()
}
