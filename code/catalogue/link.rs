//! Links.

use crate::{Algorithm, Lesson, Look, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[
    Algorithm {
        title: "Reliable link by retransmission",
        lesson: Some(Lesson::first_of("2.3")),
        files: &["link/retransmit.rs"],
        places: &[Place {
            module: "link/retransmit.rs",
            scenario: "reliable-link",
            made_by: "links::reliable({name}, |n, window| {mutant}::Retransmit::new(n).with_window(window))",
            boundary: boundary!((u32, u64) ReliableLink<String>, over FairLossLink<_>),
            look: Look::Headers,
            ..Place::USUAL
        }],
    },
    Algorithm {
        title: "FIFO link",
        lesson: Some(Lesson::second_of("2.4")),
        files: &["link/fifo.rs", "link/durable.rs"],
        places: &[
            Place {
                module: "link/fifo.rs",
                scenario: "fifo-link",
                made_by: "links::fifo({name}, {mutant}::Fifo::new, links::retransmit)",
                boundary: boundary!((u32) FifoLink<String>, over ReliableLink<_>),
                look: Look::Buffers,
                ..Place::USUAL
            },
            Place {
                module: "link/durable.rs",
                scenario: "fifo-link-at-most-once",
                made_by: "links::durable({name}, distsys::link::Boundary::AtMostOnce, |n| {mutant}::DurableFifo::new(n, {mutant}::Boundary::AtMostOnce), links::retransmit)",
                boundary: boundary!((u32) FifoLink<String>, over ReliableLink<_>),
                ..Place::USUAL
            },
            Place {
                module: "link/durable.rs",
                scenario: "fifo-link-at-least-once",
                made_by: "links::durable({name}, link::Boundary::AtLeastOnce, |n| {mutant}::DurableFifo::new(n, {mutant}::Boundary::AtLeastOnce), links::retransmit)",
                boundary: boundary!((u32) FifoLink<String>, over ReliableLink<_>),
                ..Place::USUAL
            },
        ],
    },
    Algorithm {
        title: "Authenticated link",
        lesson: None,
        files: &["link/authenticated.rs"],
        places: &[Place {
            module: "link/authenticated.rs",
            scenario: "authenticated-link",
            made_by: "authenticated::link({name}, |n, _| {mutant}::Authenticated::new(n, {mutant}::Key::new([7; 32])))",
            ..Place::USUAL
        }],
    },
];
