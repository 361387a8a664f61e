//! A shop and a payments service.

use distsys::draw::annotations::{Annotations, Events};
use distsys::generals::sale::{PAYMENTS, SHOP, Word};
use distsys::generals::{Done, Order, Sale, Trade};
use distsys::layer::{Layer, MILLIS};
use distsys::scenarios::generals::trade_style;
use distsys::sim::{Fate, Node, PacketId, Script, Trace, What, World};
use distsys::spec::sale;
use tests::golden;
use zoo::broken::sale_forgets_the_refund;

/// Returns the trace of one order on a calm network with these exceptions.
fn order(sold_out: bool, fates: impl IntoIterator<Item = (PacketId, Fate)>) -> Trace<Trade> {
    order_at(Trade::both(), sold_out, fates)
}

fn order_at<N: Node + Layer<Implements = Sale>>(
    nodes: Vec<N>,
    sold_out: bool,
    fates: impl IntoIterator<Item = (PacketId, Fate)>,
) -> Trace<N> {
    let script = Script { fates: fates.into_iter().collect(), ..Script::calm() };
    let mut world = World::new(0, nodes).with_script(script);
    world.request_at(0, SHOP, Order { number: 1, sold_out });
    world.run().unwrap();
    world.trace()
}

fn done(trace: &Trace<Trade>) -> Vec<Done> {
    let done = trace.records.iter().filter_map(|record| match record.what {
        What::Deliver { indication } => Some(indication),
        _ => None,
    });
    done.collect()
}

fn to_payments(ordinal: u64) -> PacketId {
    PacketId { from: SHOP, to: PAYMENTS, ordinal, copy: 0 }
}

/// The shop sends six requests without an answer and gives up; then the first request arrives.
fn late_charge() -> impl Iterator<Item = (PacketId, Fate)> {
    let lost = (2..=6).map(|ordinal| (to_payments(ordinal), Fate::Lost));
    lost.chain([(to_payments(1), Fate::After(vec![400 * MILLIS]))])
}

#[test]
fn recorded_a_late_charge_takes_the_money_if_the_refund_was_not_recorded() {
    let trace = order_at(sale_forgets_the_refund::Trade::both(), false, late_charge());
    assert!(sale::settlement(&trace).is_err());
}

#[test]
fn a_shop_asks_again_until_it_knows() {
    let answer = PacketId { from: PAYMENTS, to: SHOP, ordinal: 1, copy: 0 };
    let trace = order(false, [(answer, Fate::Lost)]);
    assert_eq!(done(&trace), [Done::Charged(1), Done::Dispatched(1)]);
    let caption = "The response is lost, so the shop retries. The service confirms the payment \
                   without charging the card again.";
    let trace = trace.text();
    let run = Events::of(&trace);
    let marks = Annotations::new()
        .label(&run.sends().at(SHOP), "charge order 1")
        .label(&run.sends().at(PAYMENTS), "paid")
        .label(&run.deliveries().at(PAYMENTS), "charges the card")
        .label(&run.timeouts(), "retry")
        .instant(&run.at(PAYMENTS).receipts().last(), "already paid");
    golden::check_figure("sale-asks-again", caption, &trace, &trade_style(), &marks);
}

#[test]
fn a_charge_can_be_undone_even_if_it_comes_after_the_refund() {
    let trace = order(false, late_charge());
    golden::pin(done(&trace), [Done::CalledOff(1)]);
    assert_eq!(sale::settlement(&trace), Ok(()));
    let last = trace.records.iter().rev().find_map(|record| match record.what {
        What::Send { packet, .. } => Some(packet),
        _ => None,
    });
    golden::pin(last, Some(Word::NotPaid(1)));
    let caption = "The refund request overtakes a delayed charge request. The service has \
                   recorded the refund, so it refuses the charge.";
    let trace = trace.text();
    let run = Events::of(&trace);
    let (charges, arrivals) = (run.sends().containing("Charge"), run.at(PAYMENTS).receipts());
    let marks = Annotations::new()
        .omit(&charges.without(&charges.nth(0)))
        .omit(&run.timeouts().without(&run.timeouts().last()))
        .label(&charges.nth(0), "charge order 1")
        .label(&run.sends().containing("Refund"), "refund order 1")
        .label(&run.sends().at(PAYMENTS), "not paid")
        .label(&run.timeouts().last(), "gives up")
        .instant(&arrivals.nth(0), "records the refund")
        .instant(&arrivals.nth(1), "refuses the charge");
    golden::check_figure("sale-late-charge", caption, &trace, &trade_style(), &marks);
}

#[test]
fn goods_that_are_sold_out_are_paid_back() {
    let trace = order(true, []);
    assert_eq!(done(&trace), [Done::Charged(1), Done::Refunded(1), Done::CalledOff(1)]);
    let caption = "The goods are sold out, so the shop undoes the charge with a refund. The \
                   generals cannot undo an attack.";
    let trace = trace.text();
    let run = Events::of(&trace);
    let marks = Annotations::new()
        .label(&run.requests(), "order 1")
        .label(&run.sends().at(SHOP).nth(0), "charge order 1")
        .label(&run.deliveries().at(PAYMENTS).nth(0), "charges the card")
        .label(&run.sends().at(PAYMENTS).nth(0), "paid")
        .label(&run.sends().at(SHOP).nth(1), "refund order 1")
        .label(&run.deliveries().at(PAYMENTS).nth(1), "refunds the card")
        .label(&run.sends().at(PAYMENTS).nth(1), "refunded")
        .instant(&run.at(SHOP).receipts().nth(0), "sold out");
    golden::check_figure("sale-refund", caption, &trace, &trade_style(), &marks);
}
