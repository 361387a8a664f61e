//! The generals of chapter 2, and the shop that has their problem.

use crate::generals::{oral_guarantees, sale_guarantees};
use crate::{Definition, drawn};
use algorithms::generals::{Command, Sale};

/// The Byzantine generals, with A as the commander.
pub fn oral_messages() -> Definition<Command> {
    Definition::new("oral-messages", "Byzantine generals")
        .owing(oral_guarantees())
        // A crash would make one more traitor.
        .allowing(|it| *it = it.without_crashes())
        .at_least(4)
}

/// The sale between a shop and a payments service.
pub fn sale() -> Definition<Sale> {
    Definition::new("sale", "Goods for money")
        .owing(sale_guarantees())
        .drawing(drawn::orders)
        .named(&["shop", "payments"])
}
