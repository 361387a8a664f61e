//! Remote procedure calls, chapter 1.

use super::{CourseRun, Played, arrivals, scripted};
use algorithms::rpc::payments::{Card, PaymentRequest, PaymentStatus};
use algorithms::rpc::{Payments, Procedure, Rpc, Stub, Typed};
use contract::layer::*;
use contract::node::names::{A, B, C, D};
use contract::service::*;
use figures::label::label_by;
use figures::{Show, Style};
use simulator::printed::Printed;

pub(super) const RUNS: &[CourseRun] = &[
    CourseRun {
        id: "R1.1",
        title: "a request to a web server",
        caption: "The client sends a request and waits for the response. Time flows downwards, and the arrows slope because messages take time.",
        play: web_request,
    },
    CourseRun {
        id: "R1.2",
        title: "a payment",
        caption: "One function call at the shop is really two messages, and the card is charged on another node.",
        play: payment,
    },
    CourseRun {
        id: "R1.3",
        title: "inside a remote call",
        caption: "Each box is one node. The application and the real function see only local calls; the stubs exchange m1 and m2 over the network.",
        play: inside,
    },
];

/// A web server that returns the page at a path.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct WebServer;

/// First line of a request, with its path.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Get(&'static str);

impl Procedure for WebServer {
    type Args = Get;
    type Result = &'static str;
    fn takes(&self, _: &Get) -> Time {
        5 * MILLIS
    }
    fn execute(&mut self, Get(path): &Get) -> &'static str {
        if *path == "/teaching" { "<html>…</html>" } else { "404 Not Found" }
    }
}

/// Plays one call: the request arrives after 10 ms, the work takes 5 ms, and the response arrives
/// after another 10 ms.
fn one_call<P: Procedure>(procedure: P, args: P::Args, names: [&str; 2]) -> Played {
    let stub: Stub<P, Typed> = Stub::new(procedure);
    let script = arrivals(&[(A, B, 1, Some(10)), (B, A, 1, Some(25))]);
    let call = Call { op: OpId { client: 0, number: 0 }, to: B, args };
    let trace = scripted(vec![stub.over(Rpc::new()); 2], script, [(0, A, call)], 60);
    let style = Style { names: names.map(String::from).to_vec(), ..style() };
    Played::new(trace.text(), style)
}

fn web_request() -> Played {
    one_call(WebServer, Get("/teaching"), ["client", "server"])
}

fn payment() -> Played {
    one_call(Payments::new(5 * MILLIS), PaymentRequest::example(), ["shop", "payments"])
}

/// Options for drawing these runs.
fn style() -> Style {
    let show = Show { timers: false, stores: false, choices: false, facts: false };
    Style { label, show, width: 40, ..Style::default() }
}

fn label(text: &str) -> String {
    label_by(text, &|value| {
        let has = |name: &str| value.find(name).is_some();
        let field = |name: &str| value.find_field(name);
        let page = value.find("Ok").and_then(|result| result.part(0)?.string());
        let words = match () {
            () if has("Executed") && has("Get") => "finds the page",
            () if has("Executed") => "charges the card",
            () if has("Get") => "GET /teaching",
            () if field("success").and_then(Printed::boolean) == Some(true) => "success",
            () if field("amount").and_then(Printed::number) == Some(399) => {
                "charge £3.99 to card 1234…"
            }
            () => return page,
        };
        Some(words.to_string())
    })
}

/// One of the four participants of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Participant;

/// Data passed between the participants. Only M1 and M2 are sent over a network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Passed {
    /// Call of a function.
    Call(PaymentRequest),
    /// The first message.
    M1(String),
    /// The second message.
    M2(String),
    /// Return from a function.
    Return(PaymentStatus),
}

/// Local step of a participant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Does(&'static str);

/// The inside of a call: the shop requests a payment, and each participant indicates its steps.
#[derive(Clone, Debug)]
struct Inside;
impl Service for Inside {
    type Request = PaymentRequest;
    type Indication = Does;
}

impl Layer for Participant {
    type Implements = Inside;
    type Uses = FairLossLink<Passed>;
    type Timer = Never;
    type Stable = ();
    const MODEL: Model =
        Model { links: Links::Reliable, nodes: Nodes::CrashStop, timing: Timing::Asynchronous };

    fn on_request(&mut self, payment: PaymentRequest, ctx: &mut Context<Self>) {
        ctx.send(B, Passed::Call(payment));
        ctx.indicate(Does("waits"));
    }

    fn on_receive(&mut self, Deliver { from, msg }: Deliver<Passed>, ctx: &mut Context<Self>) {
        match (ctx.me, msg) {
            (B, Passed::Call(payment)) => {
                ctx.indicate(Does("marshal"));
                ctx.send(C, Passed::M1(written(&payment)));
            }
            (C, Passed::M1(text)) => {
                ctx.indicate(Does("unmarshal"));
                read(&text).into_iter().for_each(|payment| ctx.send(D, Passed::Call(payment)));
            }
            (D, Passed::Call(payment)) => {
                let status = Payments::default().process_payment(&payment);
                ctx.indicate(Does("charge"));
                ctx.send(from, Passed::Return(status));
            }
            (C, Passed::Return(status)) => {
                ctx.indicate(Does("marshal"));
                let transaction = status.transaction.unwrap_or(0);
                ctx.send(B, Passed::M2(transaction.to_string()));
            }
            (B, Passed::M2(text)) => {
                ctx.indicate(Does("unmarshal"));
                let transaction = text.parse().ok();
                let success = transaction.is_some();
                let status = PaymentStatus { success, transaction, error: None };
                ctx.send(A, Passed::Return(status));
            }
            _ => ctx.indicate(Does("continues")),
        }
    }

    fn on_recovery(fresh: Self, (): (), _: &mut Context<Self>) -> Self {
        fresh
    }
}

/// Marshals the arguments, one on each line.
fn written(PaymentRequest { card, amount, currency }: &PaymentRequest) -> String {
    format!("{}\n{}\n{}\n{amount}\n{currency:?}", card.number, card.expires, card.cvc)
}

fn read(text: &str) -> Option<PaymentRequest> {
    let mut lines = text.lines();
    let mut next = || lines.next().map(String::from);
    let card = Card { number: next()?, expires: next()?, cvc: next()? };
    let amount = next()?.parse().ok()?;
    let known =
        [algorithms::rpc::payments::Currency::GBP, algorithms::rpc::payments::Currency::USD];
    let name = next()?;
    let currency = known.into_iter().find(|currency| format!("{currency:?}") == name)?;
    Some(PaymentRequest { card, amount, currency })
}

fn inside() -> Played {
    let way = [(A, B, 2), (B, C, 12), (C, D, 14), (D, C, 16), (C, B, 26), (B, A, 28)];
    let script = arrivals(&way.map(|(from, to, at)| (from, to, 1, Some(at))));
    let trace = scripted(vec![Participant; 4], script, [(0, A, PaymentRequest::example())], 60);
    let names = ["application", "client stub", "server stub", "real function"];
    let names = names.map(String::from).to_vec();
    Played::new(trace.text(), Style { names, label: inside_label, ..style() })
}

fn inside_label(text: &str) -> String {
    label_by(text, &|value| {
        let words = match value.name() {
            "M1" => "m1",
            "M2" => "m2",
            "Call" => "call",
            "Return" => "success",
            "PaymentRequest" => "processPayment",
            _ => return value.inside("Does")?.string(),
        };
        Some(words.to_string())
    })
}
