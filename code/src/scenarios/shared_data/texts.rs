//! Scenarios of shared texts.

use super::maps::{Changes, changes};
use super::{DefaultStack, PARAMETERS, hunts, scenes};
use crate::letters::letter;
use crate::{Definition, Parameters, Property, Scenario, definitions};
use contract::layer::Layer;
use contract::service::{AtLeast, Edit, SharedText};
use figures::Style;
use figures::shared_label;

/// Builds the scenario of a shared text over its default stack.
pub fn text<U>(
    name: &'static str,
    title: &'static str,
    guarantees: fn() -> Vec<Property<SharedText>>,
    upper: fn(u32) -> U,
) -> Scenario
where
    U: Layer<Implements = SharedText, Uses: DefaultStack>,
    <<U::Uses as DefaultStack>::Stack as Layer>::Implements: AtLeast<U::Uses>,
{
    scenario(definitions::of_text(name, title, guarantees()), upper)
}

pub(super) fn scenario<U>(definition: Definition<SharedText>, upper: fn(u32) -> U) -> Scenario
where
    U: Layer<Implements = SharedText, Uses: DefaultStack>,
    <<U::Uses as DefaultStack>::Stack as Layer>::Implements: AtLeast<U::Uses>,
{
    let nodes = move |p: &Parameters| {
        let node = upper(p.nodes()).over(<U::Uses as DefaultStack>::stack(p.nodes()));
        vec![node; p.nodes() as usize]
    };
    Scenario::of(definition, PARAMETERS, nodes, workload)
        .with_hunts(scenes, hunts)
        .with_style(Style { label: shared_label, width: 36, ..Style::default() })
}

/// Lets the nodes insert distinct characters near the beginning. Two edits in five delete a
/// character.
fn workload(parameters: &Parameters) -> Result<Changes<Edit>, String> {
    const ROOM: u64 = 3;
    let variety = parameters.get("variety");
    let changes_a_node = parameters.get("changes");
    changes(parameters, |node, i, draw| {
        let number = u64::from(node.0) * changes_a_node + i;
        let value = letter(number);
        match draw(5) {
            0 | 1 => Edit::Delete { index: draw(2 + variety) },
            _ => Edit::Insert { index: draw(ROOM + variety), value },
        }
    })
}
