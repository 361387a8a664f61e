//! A careless operator swaps, copies, restores and loses folders. A node refuses, and the others keep the data.

use super::machines::Machines;
use super::{Folder, cluster, copy, done, judged, pair};
use distsys::layer::names::{A, B, C};
use net::cluster::client::Client;
use net::cluster::processes::{Cluster, Plan};
use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::{Command, Stdio};

fn replace(from: &Path, to: &Path) {
    let _ = fs::remove_dir_all(to);
    copy(from, to);
}

fn assert_says(error: &str, cause: &str) {
    assert!(error.contains(cause) && error.contains("leave this node down"), "{error}");
}

#[test]
fn on_several_machines_a_node_runs_only_on_its_own_latest_store() {
    let (mut machines, mut other) = (Machines::started("raft"), Machines::started("raft"));
    let (data, old, own) = (machines.data(B), Folder::new("old"), Folder::new("own"));
    other.put_everywhere(900);
    other.kill(B);
    machines.put_everywhere(1);
    machines.kill(B);
    copy(&data, &old);
    machines.start(B);
    machines.put_everywhere(2);
    machines.kill(B);
    copy(&data, &own);

    for (folder, cause) in [
        (Some(machines.data(C)), "it is the store of node C"),
        (Some(other.data(B)), "another"),
        (Some(old.to_path_buf()), "an older copy"),
        (None, "lost or replaced"),
    ] {
        fs::remove_dir_all(&data).unwrap();
        folder.inspect(|it| copy(it, &data));
        assert_says(&machines.refusal(B), cause);
        assert_eq!(machines.get(), pair("x", 2), "{cause}");
    }

    // Once an older copy has been told so, it also refuses while the others are down.
    replace(&old, &data);
    machines.refusal(B);
    machines.kill(A);
    machines.kill(C);
    assert_says(&machines.refusal(B), "has lost entries");

    // With its own folder, it forms a quorum again.
    replace(&own, &data);
    machines.start(B);
    machines.start(A);
    assert_eq!(machines.get(), pair("x", 2));
    judged(&machines.folder).outcome().unwrap();
}

#[test]
fn a_second_process_leaves_the_folder_of_a_running_node_alone() {
    let mut machines = Machines::started("raft");
    machines.put_everywhere(1);
    let said = complaints(&mut machines.command(B));
    assert!(said.contains("a node runs in"), "{said}");
    machines.kill(B);
    machines.start(B);
    machines.put_everywhere(2);
}

#[test]
fn on_one_machine_a_node_refuses_before_it_listens() {
    let (folder, foreign, own) = (Folder::new("one"), Folder::new("foreign"), Folder::new("own"));
    drop(cluster("raft", 3, &foreign, &[]));
    let mut cluster = cluster("raft", 3, &folder, &[]);
    cluster.kill(B);
    let (data, watermark) = (cluster.folder(B), folder.join("B.watermark"));
    copy(&data, &own);
    for (from, cause) in
        [(cluster.folder(A), "store of node A"), (foreign.join("B"), "another cluster")]
    {
        replace(&from, &data);
        assert_says(&cluster.restart(B, &[]).unwrap_err(), cause);
    }

    replace(&own, &data);
    let mut damaged = fs::read(&watermark).unwrap();
    damaged[3] ^= 1;
    // The first version has only a length.
    for bytes in [damaged, (1_u64 << 24).to_le_bytes().to_vec()] {
        fs::write(&watermark, bytes).unwrap();
        assert_says(&cluster.restart(B, &[]).unwrap_err(), "B.watermark is damaged");
    }
    fs::remove_file(watermark).unwrap();
    cluster.restart(B, &[]).unwrap();
}

#[test]
fn a_node_with_its_peers_in_another_order_stops_no_other() {
    let mut machines = Machines::started("raft");
    machines.put_everywhere(1);
    machines.kill(B);
    machines.addresses.swap(0, 2);
    machines.start(B);
    machines.addresses.swap(0, 2);
    super::machines::until("A warns", || machines.log(A).contains("B takes A for C"));
    assert_eq!(machines.get(), pair("x", 1));
}

#[test]
fn a_copy_of_a_cluster_s_folder_is_a_cluster_of_its_own_even_without_its_name() {
    let (folder, second) = (Folder::new("original"), Folder::new("copy"));
    drop(cluster("raft", 3, &folder, &[]));
    copy(&folder, &second);
    let _running = cluster("raft", 3, &folder, &[]);
    copy(&folder.join("addresses"), &second.join("addresses"));
    drop(cluster("raft", 3, &second, &[]));
    fs::remove_file(second.join("cluster")).unwrap();
    let mut other = std::process::Command::new(shell::program!("cluster"));
    let refusal = other.args(["raft-once", "--dir"]).arg(&*second).output().unwrap();
    assert!(String::from_utf8_lossy(&refusal.stderr).contains("belongs to a cluster of raft of 3"));
    let mut copied = cluster("raft", 3, &second, &[]);
    assert!([A, B, C].into_iter().all(|node| copied.is_up(node)));
}

#[test]
fn a_node_that_was_away_learns_from_the_others_which_store_is_the_right_one() {
    let mut machines = Machines::new("raft");
    let (folder, aside) = (machines.data(B), machines.folder.join("aside"));
    machines.start(A);
    machines.start(B);
    done(&mut machines.client(), "put", &pair("x", 1));
    machines.kill(B);
    machines.start(C);
    done(&mut machines.client(), "put", &pair("x", 2));
    // C has never met B, and is the only node that is up.
    machines.kill(A);
    fs::rename(&folder, &aside).unwrap();
    let refusal = machines.refusal(B);
    assert!(refusal.contains("C knew another store of B"), "{refusal}");
    // A supervisor tries again, until the wrong store has more starts than the right one.
    (0..3).for_each(|_| drop(machines.refusal(B)));
    fs::remove_dir_all(&folder).unwrap();
    fs::rename(&aside, &folder).unwrap();
    machines.start(B);
    assert_eq!(machines.get(), pair("x", 2));
}

/// Returns the complaints of a node that ends by itself.
fn complaints(command: &mut Command) -> String {
    let mut node = command.stderr(Stdio::piped()).spawn().unwrap();
    let _parent = node.stdin.take();
    String::from_utf8(node.wait_with_output().unwrap().stderr).unwrap()
}

#[test]
fn a_store_is_created_only_on_request_even_if_all_other_nodes_are_down() {
    let mut machines = Machines::started("raft");
    machines.put_everywhere(1);
    [A, B, C].into_iter().for_each(|node| machines.kill(node));
    fs::remove_dir_all(machines.data(B)).unwrap();
    assert_says(&complaints(&mut machines.command(B)), "there is no store");
    assert!(complaints(machines.command(A).arg("--new")).contains("start it without --new"));
}

#[test]
fn another_program_replays_a_store_only_if_it_is_told_to() {
    let (folder, programs) = (Folder::new("changed"), Folder::new("programs"));
    let first = cluster("raft", 1, &folder, &[]);
    done(&mut Client::new(first.addresses.clone(), &folder).unwrap(), "put", &pair("x", 1));
    drop(first);
    let changed = programs.join(format!("cluster{}", std::env::consts::EXE_SUFFIX));
    fs::copy(shell::program!("cluster"), &changed).unwrap();
    fs::File::options().append(true).open(&changed).unwrap().write_all(b"changed").unwrap();
    let start = |options: &[&str]| {
        let (algorithm, folder) = ("raft".into(), folder.to_path_buf());
        let options: Vec<_> = options.iter().map(ToString::to_string).collect();
        let plan = Plan { algorithm, nodes: 1, folder, options };
        // A child of another test may have inherited the file for a moment, which keeps it from being started.
        loop {
            match Cluster::start(changed.clone(), plan.clone()) {
                Err(error) if error.contains("Text file busy") => {}
                started => return started,
            }
        }
    };
    let store = fs::read(folder.join("A/stable")).unwrap();
    assert!(start(&[]).unwrap_err().contains("another build of this program"));
    assert_eq!(fs::read(folder.join("A/stable")).unwrap(), store);
    drop(start(&["--upgrade"]).unwrap());
    let upgraded = start(&[]).unwrap();
    let mut client = Client::new(upgraded.addresses.clone(), &folder).unwrap();
    assert_eq!(done(&mut client, "get", &pair("x", None)), pair("x", 1));
}
