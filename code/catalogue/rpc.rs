//! Remote procedure calls.

use crate::{Algorithm, Lesson, Place};

pub(crate) const ALGORITHMS: &[Algorithm] = &[Algorithm {
    title: "RPC with stubs",
    lesson: Some(Lesson::first_of("1.3")),
    files: &["rpc/call.rs", "rpc/stub.rs", "rpc/framing.rs", "rpc/connection.rs", "rpc/dedup.rs"],
    places: &[
        Place {
            module: "rpc/call.rs",
            scenario: "remote-call",
            made_by: "rpc::plain({name}, |tries, apart| {mutant}::Rpc::new().with_tries(tries).with_retry_after(apart))",
            boundary: boundary!(
                (Option<u32>, Time) RequestResponse<String, u64>,
                over FairLossLink<_>
            ),
            ..Place::USUAL
        },
        Place {
            module: "rpc/call.rs",
            scenario: "remote-call-once",
            made_by: "rpc::once({name}, rpc::Room::Enough, distsys::rpc::Dedup::new, |tries, apart| {mutant}::Rpc::new().with_tries(tries).with_retry_after(apart))",
            boundary: boundary!(
                (Option<u32>, Time) RequestResponse<String, u64>,
                over FairLossLink<_>
            ),
            ..Place::USUAL
        },
        Place {
            module: "rpc/dedup.rs",
            scenario: "remote-call-once",
            made_by: "rpc::once({name}, rpc::Room::Enough, {mutant}::Dedup::new, rpc::requests)",
            boundary: boundary!(
                (u32) AtMostOnce<String, u64>,
                over RequestResponse<String, u64>
            ),
            ..Place::USUAL
        },
        Place {
            module: "rpc/dedup.rs",
            scenario: "remote-call-once-little-room",
            made_by: "rpc::once({name}, rpc::Room::Little, {mutant}::Dedup::new, rpc::requests)",
            boundary: boundary!(
                (u32) AtMostOnce<String, u64>,
                over RequestResponse<String, u64>
            ),
            ..Place::USUAL
        },
        Place {
            module: "rpc/connection.rs",
            scenario: "shared-connection-by-order",
            made_by: "rpc::connection({name}, |till| {mutant}::Connection::new(till, {mutant}::Matching::ByOrder))",
            ..Place::USUAL
        },
        Place {
            module: "rpc/connection.rs",
            scenario: "shared-connection-by-number",
            made_by: "rpc::connection({name}, |till| {mutant}::Connection::new(till, {mutant}::Matching::ByNumber))",
            ..Place::USUAL
        },
        Place {
            module: "rpc/framing.rs",
            scenario: "framed-link",
            made_by: "rpc::framed({name}, |n| {mutant}::Framed::<String, distsys::rpc::Typed>::new(n, 20))",
            boundary: boundary!((u32) FifoLink<String>, over FifoLink<Vec<u8>>),
            ..Place::USUAL
        },
    ],
}];
