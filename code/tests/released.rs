//! Runs that were stored in earlier versions of their format.

/// Release `041ab92d` played this run. Its script makes a timer late, which version 2 does not allow.
#[test]
fn a_run_of_version_3_keeps_its_late_timer() {
    use distsys::scenarios::{Run, scenarios};
    use distsys::sim::What;

    let run: Run = serde_json::from_str(include_str!("fuzz/corpus/run/version-3")).unwrap();
    let scenario = scenarios().into_iter().find(|it| it.name == "reliable-link").unwrap();
    let first_timeout = |run: &Run| {
        let mut records = run.played_trace(&scenario).unwrap().records.into_iter();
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
        let records = run.played_trace(&scenario).unwrap().records;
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
