//! Section 2.1: the two generals.

use super::observe::{down, indications};
use super::{Goal, Lab};
use crate::model::challenge::Progress;
use crate::model::played::Played;
use distsys::draw::label::{label_by, short};
use distsys::draw::{Show, Style};
use distsys::generals::General;
use distsys::generals::strategy::confirmations;
use distsys::node::SECONDS;
use distsys::scenarios::{Guarantee, Parameter, Parameters, Property, Run, Scenario};
use distsys::sim::printed::Printed;
use distsys::spec::{Kind, Violation, generals};

const AGREEMENT: Guarantee = Guarantee {
    name: "generals::agreement",
    says: "no general attacks while the other stays in camp",
    kind: Kind::Safety,
};

/// Messengers arrive in time or not at all.
const MENU: &str = "delay=10ms timing=synchronous:15ms";

pub(super) const TWO_GENERALS: Lab = Lab {
    name: "two-generals",
    caption: "The generals acknowledge each other's messages, and each attacks only if it has received every message it expects.",
    scenario: "two-generals",
    parameters: &[("messages", &[1, 2, 3, 4, 5, 6], 3)],
    faults: &[("loss", &["0%", "20%", "40%"])],
    first: ["messages", "loss"],
    menu: MENU,
    until: SECONDS,
    goals: &[
        Goal {
            name: "generals-alone",
            says: "Make one army attack while the other stays in camp.",
            hint: "Select a messenger on the way, and drop the message. Which message is never acknowledged?",
            learnt: "The sender of the last message cannot know whether it arrived. Both runs look the same to it, so it attacks in both.",
            by_settings: false,
            progress: |_, played| alone(played, true),
        },
        Goal {
            name: "generals-more-messages",
            says: "Give the generals five or six messages. Can you still make one army attack alone?",
            hint: "Change the number of messages under More. There is still a last one.",
            learnt: "More acknowledgements only move the problem to a later message. No finite exchange solves it.",
            by_settings: false,
            progress: |state, played| {
                alone(played, state.run.parameters.get("messages") >= Some(&5))
            },
        },
    ],
    ..Lab::PLAIN
};

fn alone(played: &Played, counts: bool) -> Progress {
    let deciding = |plan| -> Vec<_> {
        indications(played).filter(|(.., it)| it.find(plan).is_some()).map(|it| it.0).collect()
    };
    let (attacking, staying) = (deciding("Attack"), deciding("Retreat"));
    let met = attacking.first().zip(staying.first()).map(|(one, other)| *one.max(other));
    Progress::of(
        met.filter(|_| counts),
        &[
            (
                met.is_some(),
                "One army attacks alone, but the generals exchange fewer than five messages.",
            ),
            (
                attacking.len() == 2,
                "Both armies attack, because each general received every message that it expected.",
            ),
            (
                staying.len() == 2,
                "Neither army attacks: the exchange broke off, and both generals noticed. Try a later messenger.",
            ),
            (
                down(played) > 0,
                "That stopped a general. The problem arises even if neither general fails: capture a messenger instead.",
            ),
        ],
        "At least one general has not decided yet. Let both carry on until dawn.",
    )
}

const PARAMETERS: &[Parameter] = &[
    Parameter { name: "nodes", about: "the two generals", default: 2, least: 2, most: 2 },
    Parameter {
        name: "messages",
        about: "how many messages the generals exchange",
        default: 3,
        least: 1,
        most: 6,
    },
];

/// Returns the generals who propose, agree, confirm, and so on.
pub(super) fn scenarios() -> Vec<Scenario> {
    let guarantees = || {
        vec![Property {
            promise: AGREEMENT,
            check: |trace| {
                generals::agreement(trace)
                    .map_err(|it| Violation {
                        explanation: "one army attacks alone".to_string(),
                        ..it
                    })
                    .into()
            },
        }]
    };
    let build = |p: &Parameters| vec![General::new(confirmations(p.get("messages") as u32)); 2];
    let hunts = |scenario: &Scenario| {
        vec![
            Run::new(scenario, 0)
                .with_faults(format!("{MENU} loss=40%").parse().unwrap_or_default()),
        ]
    };
    let style = Style {
        names: vec!["general 1".to_string(), "general 2".to_string()],
        label: |text| label_by(text, &spoken),
        show: Show { timers: false, ..Style::default().show },
        ..Style::default()
    };
    let scenario =
        Scenario::new("two-generals", "Two generals", PARAMETERS, guarantees, build, |_| {
            Ok(Vec::new())
        });
    vec![scenario.with_style(style).with_hunts(|_| Vec::new(), hunts)]
}

fn spoken(value: &Printed) -> Option<String> {
    if let Some(plan) = value.inside("Decide") {
        return Some(if short(plan) == "Attack" { "attacks" } else { "stays in camp" }.to_string());
    }
    let text = value.string()?;
    Some(match text.split([' ', ',']).nth(1)?.parse::<u32>().ok()? {
        1 => "attack at dawn?".to_string(),
        2 => "agreed".to_string(),
        number => format!("got message {}", number - 1),
    })
}
