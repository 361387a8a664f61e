//! Nodes and stores of other versions.

use super::machines::{Machines, until};
use super::{copy, pair};
use distsys::layer::NodeId;
use distsys::layer::names::{A, B, C};
use net::disk::{Disk, DiskOptions};
use net::wire::{GREETING, Hello, encode, put_frame};
use std::io::{Read as _, Write as _};
use std::net::{TcpListener, TcpStream};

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

#[test]
fn a_store_of_a_newer_version_is_refused_in_a_sentence_and_left_as_it_is() {
    let mut machines = with_named_stores();
    let path = machines.data(A).join("stable");
    let (mut disk, found) = Disk::open(&path, DiskOptions { sync: false, room: None }).unwrap();
    disk.append(&[&found.entries[0][..], &[3]].concat()).unwrap();
    drop(disk);
    let before = std::fs::read(&path).unwrap();
    let refusal = machines.refusal(A);
    assert!(refusal.contains("a newer version of this program has written to it"), "{refusal}");
    assert_eq!(std::fs::read(&path).unwrap(), before);
}
