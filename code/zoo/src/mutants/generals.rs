// Mutants of Generals, chapter 2.

use super::{Mutant, Topic};

/// The topic.
pub(super) const TOPIC: Topic = Topic { name: "generals", mutants: MUTANTS };

const MUTANTS: &[Mutant] = mutants! {
    in "generals/oral.rs" of "oral-messages" {
        "oral-believes-the-commander" breaks "generals::agreement": "a general simply obeys the commander, and ignores what the other generals report",
            - "me => self.obtained(me, &[FIRST]),"
            + "_ => self.heard.get(&vec![FIRST]).copied().unwrap_or(Plan::Retreat),";
        "oral-believes-the-others" breaks "generals::obedience": "a general counts what the others report, but not what it heard itself",
            - "majority(std::iter::once(told).chain(reports))"
            + "majority(reports)";
        "oral-any-name" breaks "generals::obedience": "a general does not check that a report really comes from the general named in it",
            - " && path.last() == Some(&from)"
            + "";
        "oral-waits-for-the-commander" breaks "generals::decision": "a general does not decide unless the commander has told it something",
            - "        if round > self.traitors {"
            + "        if round > self.traitors && !self.heard.contains_key(&vec![FIRST]) {
            return;
        }
        if round > self.traitors {";
    }
    in "generals/sale.rs" of "sale" {
        "sale-forgets-the-refund" breaks "sale::settlement": "the payments service forgets an order when it refunds it, so a delayed charge still takes the money",
            - "here.insert(number, false) == Some(true)"
            + "here.remove(&number) == Some(true)";
        "sale-charges-again" breaks "sale::nobody_pays_twice": "the payments service charges the card every time it is asked",
            - "            if !here.contains_key(&number) {
                ctx.indicate(Done::Charged(number));
            }"
            + "            ctx.indicate(Done::Charged(number));";
        "sale-goods-first" breaks "sale::goods_are_paid": "the shop dispatches the goods as soon as it has asked for the money, and does not wait for the answer",
            - "            orders.insert(number, phase);"
            + "            orders.insert(number, phase);
            ctx.indicate(Done::Dispatched(number));";
        "sale-just-gives-up" breaks "sale::settlement": "the shop abandons an order when no answer arrives, and does not ask for a refund",
            - "Phase::Charging { patience: 0, .. } => *phase = Phase::Refunding,"
            + "Phase::Charging { patience: 0, .. } => {
                *phase = Phase::Settled;
                ctx.indicate(Done::CalledOff(number));
            }";
    }
};
