//! The annotations of chapters 1 and 2.

use contract::node::names::{A, B, C, D};
use figures::annotations::{Annotations, Events};

pub(super) fn of(id: &str, run: &Events) -> Option<Annotations> {
    match id {
        "R1.1" => Some(web_request(run)),
        "R1.2" => Some(payment(run)),
        "R1.3" => Some(stubs(run)),
        "R2.1a" | "R2.1b" => Some(only_messages(run)),
        "R2.2a" | "R2.2b" => Some(hearsay(run)),
        _ => None,
    }
}

/// Leaves out the requests and deliveries, whose labels repeat those of the arrows.
fn only_messages(run: &Events) -> Annotations {
    let annotations = Annotations::new().omit(&run.requests());
    let deliveries = run.deliveries();
    if deliveries.indexes().is_empty() { annotations } else { annotations.omit(&deliveries) }
}

/// Spans the client's wait for the page.
fn web_request(run: &Events) -> Annotations {
    only_messages(run).wait(&run.at(A).sends(), &run.at(A).receipts(), "waits")
}

/// Shows that one function call at the shop spans both messages.
fn payment(run: &Events) -> Annotations {
    let shop = run.at(A);
    Annotations::new().omit(&shop.requests()).omit(&shop.deliveries()).operation(
        &shop.sends(),
        &shop.receipts(),
        "process_payment",
    )
}

/// Boxes the two nodes of a remote call, so that only m1 and m2 cross the network.
fn stubs(run: &Events) -> Annotations {
    let caller = run.at(A);
    Annotations::new()
        .group(A..=B, "online shop")
        .group(C..=D, "payments service")
        .omit(&caller.requests())
        .omit(&caller.deliveries())
        .wait(&caller.sends(), &caller.receipts(), "waits")
        .label(&run.sends().containing("Return"), "return")
        .label(&run.sends().on_link(C, D), "")
}

/// Shows what G3 has heard, which is the same in both runs.
fn hearsay(run: &Events) -> Annotations {
    let heard = run.at(C).receipts();
    heard.each().fold(only_messages(run), |annotations, receipt| {
        annotations.instant(&receipt, &format!("hears {}", receipt.value().unwrap_or_default()))
    })
}
