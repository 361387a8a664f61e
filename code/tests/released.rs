//! The public names of `notebook` in the releases from `af0492c4` to `bb76ad97`, which owners' examples use, and
//! stored runs. The names of `distsys` are in `released.md`.

#![allow(deprecated, unused_imports, reason = "it is enough that they compile")]

#[rustfmt::skip]
const _: () = {
    { use notebook::{Explanation, MUTANT_SURVIVES, Mutant, NEEDS_MORE, Options, Point, Scene, arguments, colour_wanted,
        conclude, conclude_without, end, full, is_bad, json, listed, own, picture, prelude, print_verdicts, scope,
        selection, show, show_point, stamps, verdicts}; }
    { use notebook::json::Json; }
    { use notebook::own::{Algorithm, Event, Events, Interface, Workload, causal_broadcast, fifo_broadcast, fifo_links,
        network, raft_broadcast, reliable_broadcast, reliable_links, show_scenario, total_order_broadcast}; }
    { use notebook::prelude::{Algorithm, Asked, Asks, BTreeMap, BTreeSet, Broadcast, CausalBroadcast, Change, Choice,
        Choices, Context, Deliver, Effect, Env, Event, Events, ExitCode, Fact, FairLossLink, FifoBroadcast, FifoLink,
        FifoTotalOrderBroadcast, Indication, IndicationOf, Interface, Layer, Links, LowerRequest, MICROS, MILLIS, Model,
        Never, NoTimer, NodeId, Nodes, PerNode, Reading, ReliableBroadcast, ReliableLink, Request, RequestOf, SECONDS,
        SendTo, Service, Stable, Tells, Time, Timing, TotalOrderBroadcast, Value, VecDeque, Workload, causal_broadcast,
        fifo_broadcast, fifo_links, log_tears, names, network, raft_broadcast, reliable_broadcast, reliable_links,
        total_order_broadcast}; }
    { use notebook::prelude::names::{A, B, C, D, E, F}; }
    { use notebook::scope::{Claims, Scope, Small, plain}; }
    { use notebook::stamps::{Practice, options}; }
};

/// Release `041ab92d` played this run. Its script makes a timer late, which version 2 does not allow.
#[test]
fn a_run_of_version_3_keeps_its_late_timer() {
    use distsys::scenarios::{Run, scenarios};
    use distsys::sim::What;

    let run: Run = serde_json::from_str(include_str!("fuzz/corpus/run/version-3")).unwrap();
    let scenario = scenarios().into_iter().find(|it| it.name == "reliable-link").unwrap();
    let first_timeout = |run: &Run| {
        let mut records = run.report(&scenario).unwrap().trace.records.into_iter();
        records.find(|it| matches!(it.what, What::Timeout { .. })).map(|it| it.at)
    };
    let on_time = Run { version: 2, ..run.clone() };
    assert_eq!([&run, &on_time].map(first_timeout), [Some(702_000_000), Some(52_000_000)]);
}
