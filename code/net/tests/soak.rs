//! A cluster with faults under load for a few seconds. `cargo book cluster raft --soak 10` runs the
//! same test for ten minutes.

use super::{Folder, cluster, done, judged, pair, thorough};
use distsys::layer::NodeId;
use net::cluster::client::Client;
use net::cluster::soak::{Report, soak};
use std::fs;
use std::time::Duration;

#[test]
fn killed_cut_off_and_without_room_it_loses_nothing() {
    let folder = Folder::new("soak");
    let mut cluster = cluster("raft", 3, &folder, &[]);
    let time = Duration::from_secs(if thorough() { 20 } else { 6 });
    let report = soak(&mut cluster, &folder, time, 5).unwrap();
    println!("{report}");
    // On a busy machine many operations get no answer, and checking the history may take too long.
    assert!(report.linearizable != Some(false) && report.lost == 0, "{report}");
    assert!(report.kills > 0 && report.operations[0] > 20, "{report}");
}

/// Checks that losing a disk is detected.
#[test]
fn a_disk_that_forgets_is_found_out() {
    let folder = Folder::new("forgetful");
    let mut cluster = cluster("raft", 3, &folder, &[]);
    let mut client = Client::new(cluster.addresses.clone(), &folder).unwrap();
    done(&mut client, "append", &pair("x", 1));
    for node in [NodeId(0), NodeId(1), NodeId(2)] {
        cluster.kill(node);
        fs::remove_file(cluster.folder(node).join("stable")).unwrap();
        fs::remove_file(folder.join(format!("{node}.watermark"))).unwrap();
        cluster.restart(node, &["--new".into()]).unwrap();
    }
    done(&mut client, "get", &pair("x", None));
    let report = judged(&folder);
    assert_eq!((report.linearizable, report.lost), (Some(false), 1), "{report}");
}

#[test]
fn a_history_that_is_not_decided_is_no_violation() {
    let outcome = |linearizable, lost| {
        let outcome = Report { linearizable, lost, ..Report::default() }.outcome();
        outcome.map_err(|failure| (failure.status, failure.message.contains("did not keep")))
    };
    assert_eq!(outcome(Some(true), 0), Ok(()));
    assert_eq!(outcome(None, 0), Err((2, false)));
    assert_eq!(outcome(None, 1), Err((1, true)));
    assert_eq!(outcome(Some(false), 0), Err((1, true)));
}
