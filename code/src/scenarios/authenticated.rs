//! Scenario of the authenticated link of chapter 2, with adversaries.

use crate::links::{PARAMETERS, Word, other_number, other_word, workload};
use crate::{Parameters, Property, Run, Scenario, definitions};
use algorithms::link::Authenticated;
use algorithms::link::authenticated::Key;
use algorithms::link::sealed::{Seal, Sealed};
use contract::layer::{Layer, SECONDS};
use contract::service::{Deliver, SendTo};
use figures::{Layers, Style};
use properties::fair_loss_link::AGAIN_AND_AGAIN;
use properties::{fair_loss_link, reliable_link};
use simulator::random::{Draws, below};
use simulator::{Delay, FaultMenu, Forging, Network, Node, Rate, Script};

/// Returns the scenario of the notebook's own link.
pub fn scenarios() -> Vec<Scenario> {
    vec![link("authenticated-link", Authenticated::new)]
}

/// Key of the examples, which is public.
pub const KEY: Key = Key::new(*b"an example, and not a secret key");

/// Builds the scenario of a link over a network that an adversary controls. `build` creates a node,
/// given the number of nodes.
pub fn link<L>(name: &'static str, build: fn(u32, Key) -> L) -> Scenario
where
    L: Node<Packet = Sealed<Word>> + Layer<Implements: Link>,
{
    let nodes = move |p: &Parameters| vec![build(p.nodes(), KEY); p.nodes() as usize];
    Scenario::of(definitions::authenticated_link().called(name), LINK_PARAMETERS, nodes, workload)
        .with_hunts(scenes, hunts)
        .with_mutator(tamper)
        .with_style(Style { layers: Layers::Packets, ..Style::default() })
}

/// Link that carries words.
pub trait Link:
    contract::layer::Service<Request = SendTo<Word>, Indication = Deliver<Word>>
{
}
impl<S: contract::layer::Service<Request = SendTo<Word>, Indication = Deliver<Word>>> Link for S {}

/// Parameters of the other links, without the window.
const LINK_PARAMETERS: &[super::Parameter] = PARAMETERS.split_at(PARAMETERS.len() - 1).0;

/// Changes a packet as an adversary without the key can: the message, the number or the seal.
pub fn tamper(packet: &Sealed<Word>, draws: &mut Draws) -> Sealed<Word> {
    let mut packet = packet.clone();
    match below(draws, 4) {
        0 => packet.msg = other_word(&packet.msg, draws),
        1 => packet.number = other_number(packet.number, draws),
        2 => packet.number += 1_000,
        _ => {
            let Seal(bytes) = &mut packet.seal;
            bytes[below(draws, 32) as usize] ^= 1 << below(draws, 8);
        }
    }
    packet
}

/// Returns the guarantees of the link.
pub fn guarantees<S: Link>() -> Vec<Property<S>> {
    vec![
        property!(
            Safety,
            reliable_link::no_creation,
            "every message that is delivered was sent before"
        ),
        property!(
            Safety,
            reliable_link::no_duplication,
            "no message is delivered more often than it was sent"
        ),
        property!(
            Liveness,
            fair_loss_link::fair_loss,
            "a message that is sent again and again is delivered, if neither node crashes"
        ),
    ]
}

/// Returns short runs without faults.
fn scenes(scenario: &Scenario) -> Vec<Run> {
    let run = Run::new(scenario, 0).with_script(Script::calm());
    vec![run.clone().with("messages", 1), run.with("nodes", 3).with("everyone", 1)]
}

/// Returns runs with an adversary that tampers, spoofs, replays and drops packets, but does not
/// block the network.
fn hunts(scenario: &Scenario) -> Vec<Run> {
    let (tampering, spoofing, replay) = (Rate::percent(20), Rate::percent(20), Rate::percent(20));
    let menu = FaultMenu {
        forging: Forging { tampering, spoofing, replay },
        until: SECONDS,
        ..FaultMenu::of_network(Network {
            delay: Delay::HeavyTailed(5_000_000),
            ..Network::fair_loss()
        })
    };
    let run = Run::new(scenario, 0).with_faults(menu);
    let again = run.clone().with("messages", AGAIN_AND_AGAIN as u64).with("words", 1);
    vec![
        run.clone(),
        run.with("nodes", 3).with("everyone", 1).with("messages", 3),
        again.clone(),
        again.with("rounds", 3),
    ]
}
