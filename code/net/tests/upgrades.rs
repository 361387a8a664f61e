//! Nodes and stores of other versions.

use super::machines::{Machines, until};
use super::{Folder, copy, pair};
use distsys::layer::NodeId;
use distsys::layer::Time;
use distsys::layer::names::{A, B, C};
use distsys::raft::Extended;
use distsys::service::{LogCall, LogEvent};
use net::disk::{Disk, DiskOptions};
use net::recorded::Recorded;
use net::server::{ClientProtocol, start};
use net::wire::{GREETING, Hello, encode, put_frame};
use std::io::{Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::Path;
use std::process::Command;
use std::sync::mpsc::{Sender, channel};

/// Takes a connection as a node of version 1 does, and returns whether it would log a refusal.
fn refuses_as_version_1(listener: &TcpListener) -> bool {
    let (mut stream, _) = listener.accept().unwrap();
    let mut greeting = [0; GREETING.len()];
    stream.read_exact(&mut greeting).is_ok() && greeting != GREETING
}

#[test]
fn nodes_of_two_versions_say_so_once_and_work_together_after_the_upgrade() {
    let mut machines = Machines::new("raft");
    let old = TcpListener::bind(machines.addresses[1]).unwrap();
    machines.start(A);
    let mut from_old = TcpStream::connect(machines.addresses[0]).unwrap();
    let mut bytes = GREETING.to_vec();
    let hello = Hello::Node { node: 1, incarnation: 0, cluster: "raft of 3".into() };
    put_frame(&mut bytes, &encode(&hello).unwrap());
    put_frame(&mut bytes, b"a packet of version 1");
    from_old.write_all(&bytes).unwrap();

    assert_eq!((0..6).filter(|_| refuses_as_version_1(&old)).count(), 1);
    let log = machines.log(A);
    let warning = format!("{} seems to speak version 1", machines.addresses[1]);
    assert_eq!(log.matches(&warning).count(), 1, "{log}");
    assert!(!log.contains("lost") && !log.contains("sent away"), "{log}");

    drop((old, from_old));
    machines.start(B);
    assert_eq!(machines.get(), pair("x", None), "A and B are a majority");
}

/// Returns three nodes with the stores that release `467dd27a` has written. They have x = 41.
fn with_named_stores() -> Machines {
    let machines = Machines::new("raft-once");
    let released = shell::package_folder().join("tests/format-1/named");
    NodeId::all(3).for_each(|node| copy(&released.join(node.to_string()), &machines.data(node)));
    machines
}

#[test]
fn stores_that_name_their_nodes_open_at_these_and_at_no_other() {
    let mut machines = with_named_stores();
    machines.start(A);
    machines.start(B);
    until("it has the value", || machines.get() == pair("x", 41));
    std::fs::copy(machines.data(A).join("stable"), machines.data(C).join("stable")).unwrap();
    assert!(machines.refusal(C).contains("it is the store of node A, and not of C"));
}

/// Starts the cluster in a folder, gives it these commands, and returns its answers and its complaints.
fn continued(folder: &Path, options: &[&str], commands: &str) -> [String; 2] {
    let input = folder.join("commands");
    std::fs::write(&input, commands).unwrap();
    let mut cluster = Command::new(shell::program!("cluster"));
    cluster.args(["raft-once", "--no-fsync", "--dir"]).arg(folder).args(options);
    let output = cluster.stdin(std::fs::File::open(input).unwrap()).output().unwrap();
    [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap())
}

/// Release `f5a288b9` wrote this folder. It set x to 40 and y to 1, restarted A, swapped x for 41, and set t.
#[test]
fn stores_of_version_2_open_with_all_their_entries_and_their_watermarks() {
    let released = shell::package_folder().join("tests/format-1/version-2");
    let folder = Folder::new("version-2");
    copy(&released, &folder);
    let [answers, complaints] = continued(&folder, &[], "at A get x\nat B get y\nat C get t\n");
    assert!(answers.contains("\n41\n1\n\"a\"\n"), "{answers}{complaints}");
    // The other nodes would hide the loss of one node's entries.
    for node in NodeId::all(3) {
        let [then, now] = [&*released, &*folder]
            .map(|folder| std::fs::read(folder.join(format!("{node}/stable"))).unwrap());
        assert!(now.len() > then.len() && now.starts_with(&then), "the store of {node}");
    }

    let damaged = Folder::new("version-2-damaged");
    copy(&released, &damaged);
    let store = std::fs::read(damaged.join("A/stable")).unwrap();
    std::fs::write(damaged.join("A/stable"), &store[..store.len() - 1]).unwrap();
    let [_, complaints] = continued(&damaged, &[], "");
    assert!(complaints.contains(&format!("it had at least {}", store.len())), "{complaints}");
}

/// Release `3e0de55a` wrote this folder. It set x to 40 and y to 1, restarted A, and swapped x for 41.
#[test]
fn stores_of_version_3_open_with_all_their_entries() {
    let released = shell::package_folder().join("tests/format-1/version-3");
    let folder = Folder::new("version-3");
    copy(&released, &folder);
    // These stores have the checksum of the release's program.
    let [answers, complaints] = continued(&folder, &["--upgrade"], "at A get x\nat B get y\n");
    assert!(answers.contains("\n41\n1\n"), "{answers}{complaints}");
    for node in NodeId::all(3) {
        let [then, now] = [&*released, &*folder]
            .map(|folder| std::fs::read(folder.join(format!("{node}/stable"))).unwrap());
        assert!(now.len() > then.len() && now.starts_with(&then), "the store of {node}");
    }
}

#[test]
fn a_store_of_a_newer_version_is_refused_in_a_sentence_and_left_as_it_is() {
    let mut machines = with_named_stores();
    let path = machines.data(A).join("stable");
    let (mut disk, found) = Disk::open(&path, DiskOptions { sync: false, room: None }).unwrap();
    disk.append(&[&found.entries[0][..], &[u8::MAX]].concat()).unwrap();
    drop(disk);
    let before = std::fs::read(&path).unwrap();
    let refusal = machines.refusal(A);
    assert!(refusal.contains("a newer version of this program has written to it"), "{refusal}");
    assert_eq!(std::fs::read(&path).unwrap(), before);
}

type Log = Extended<String, u64>;

/// Passes on a node's indications, and takes no questions.
struct Observer(Sender<LogEvent<String, u64>>);

impl ClientProtocol<Log> for Observer {
    fn ask(
        &mut self,
        _: &Log,
        _: u64,
        _: Time,
        _: &str,
    ) -> Result<Vec<LogCall<String, u64>>, String> {
        Ok(Vec::new())
    }

    fn tell(&mut self, event: LogEvent<String, u64>) -> Option<(u64, String)> {
        self.0.send(event).unwrap();
        None
    }
}

/// Release `17eadeb2` wrote this folder. Before its only node was elected, it was asked to append "one", to remove C, to add
/// C, and to append "two".
fn with_pending_changes(name: &str) -> Folder {
    let folder = Folder::new(name);
    copy(&shell::package_folder().join("tests/format-1/member-change"), &folder);
    folder
}

#[test]
fn the_pending_changes_in_a_store_of_version_2_are_not_taken_for_members() {
    let folder = with_pending_changes("pending-changes");
    let options = super::alone(&folder.join("A"));
    let (events, indicated) = channel();
    let (_inside, mut turn) = start("members", Log::new(1), Observer(events), &options).unwrap();
    let mut delivered = Vec::new();
    while delivered.len() < 2 {
        turn().unwrap();
        for event in indicated.try_iter() {
            let LogEvent::Deliver { msg, .. } = event else { panic!("{event:?}") };
            delivered.push(msg);
        }
    }
    assert_eq!(delivered, ["one", "two"]);
}

#[test]
fn a_recording_of_version_2_names_its_pending_changes() {
    let run = Recorded::<Log>::read(&with_pending_changes("recorded-changes")).unwrap();
    let trace = run.trace.text().to_string();
    for stored in ["msg: App(\"one\")", "msg: Remove(C)", "msg: Members({C})", "msg: App(\"two\")"]
    {
        assert!(trace.contains(stored), "{stored} is not in {trace}");
    }
}
