//! The public names of `notebook` in the releases from `af0492c4` to `bb76ad97`, which owners' examples use, and
//! stored runs. The names of `distsys` are in `released.md`.

#![allow(deprecated, unused_imports, reason = "it is enough that they compile")]
#![expect(clippy::disallowed_methods, reason = "the released methods must keep working")]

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

/// The generator of release `bb76ad97` drew these runs. Each line has the number of records, the time of the last one, and
/// the run, which names its workload by a seed. Never write them anew.
#[test]
fn runs_of_version_4_keep_their_workloads_and_their_events() {
    use distsys::scenarios::{Run, scenarios};

    for line in include_str!("released-runs.jsonl").lines() {
        let (length, end, run): (usize, u64, Run) = serde_json::from_str(line).unwrap();
        let scenario = scenarios().into_iter().find(|it| it.name == run.subject).unwrap();
        let records = run.report(&scenario).unwrap().trace.records;
        // An owner's edit of an algorithm changes its events.
        if std::env::var_os("DISTSYS_EDITED").is_none() {
            assert_eq!(
                (records.len(), records[records.len() - 1].at),
                (length, end),
                "{}",
                run.subject
            );
        }
    }
}
