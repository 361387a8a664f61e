// Exercise 2: after a timeout, the caller cannot tell whether its call was executed.

use distsys::layer::names::{A as SHOP, B as SERVER};
use distsys::layer::{Layer, MILLIS};
use distsys::rpc::payments::{PaymentRequest, PaymentStatus};
use distsys::rpc::{Payments, Rpc, Stub, Typed};
use distsys::service::{Call, CallEvent, OpId};
use distsys::sim::{Fate, Fault, Network, PacketId, Script, What, World};
use distsys::stack::Stack;

/// How often the shop sends its request. It waits 50 ms for each response.
const TRIES: u32 = 1;

/// Returns the faults of each scenario. The server works on the call from 10 to 15 ms.
pub(crate) fn scenarios() -> [(&'static str, Script); 7] {
    let lose_first = |from, to| {
        let packet = PacketId { from, to, ordinal: 1, copy: 0 };
        Script { fates: [(packet, Fate::Lost)].into(), ..Script::default() }
    };
    let at = |ms, fault| Script { faults: Some(vec![(ms * MILLIS, fault)]), ..Script::default() };
    [
        ("the request is lost", lose_first(SHOP, SERVER)),
        ("the response is lost", lose_first(SERVER, SHOP)),
        ("the server is down", at(0, Fault::Crash(SERVER))),
        ("the server crashes before charging", at(12, Fault::Crash(SERVER))),
        // The crash follows the server's next effect, which is to charge the card.
        ("the server crashes after charging", at(12, Fault::CrashWithin(SERVER, 1))),
        ("the server is slow", at(5, Fault::Slow(SERVER, 100 * MILLIS))),
        ("nothing goes wrong", Script::default()),
    ]
}

pub(crate) type Node = Stack<Stub<Payments, Typed>, Rpc<PaymentRequest, PaymentStatus>>;

/// Returns a world in which the shop is about to make one call.
pub(crate) fn call(faults: Script) -> World<Node> {
    let stub: Stub<Payments, Typed> = Stub::new(Payments::new(5 * MILLIS));
    let node = stub.over(Rpc::new().with_tries(TRIES));
    let mut world = World::new(0, vec![node; 2]).with_network(Network::calm()).with_script(faults);
    let op = OpId { client: 0, number: 0 };
    world.request(SHOP, Call { op, to: SERVER, args: PaymentRequest::example() });
    world
}

/// Makes one call. Returns the number of charges, and the result that the shop sees.
fn pay(faults: Script) -> (u32, String) {
    let mut world = call(faults);
    world.run().expect("the run ends");

    let (mut charges, mut seen) = (0, String::new());
    for record in world.trace().records {
        match record.what {
            What::Deliver { indication: CallEvent::Executed { .. } } => charges += 1,
            What::Deliver { indication: CallEvent::Return { result, .. } } => {
                let outcome = if result.is_ok() { "a response" } else { "a timeout" };
                seen = format!("{outcome} after {} ms", record.at / MILLIS);
            }
            _ => {}
        }
    }
    (charges, seen)
}

fn main() {
    println!("{:34}  charges  the shop sees", "scenario");
    let mut timeouts = Vec::new();
    for (name, faults) in scenarios() {
        let (charged, seen) = pay(faults);
        println!("{name:34}  {charged:7}  {seen}");

        assert!(charged <= TRIES, "each try should charge the card at most once");
        if seen.starts_with("a response") {
            assert!(charged > 0, "a response should prove that the card was charged");
        } else {
            timeouts.push(seen);
        }
    }
    assert!(timeouts.iter().all(|seen| *seen == timeouts[0]), "all timeouts should look alike");
}
