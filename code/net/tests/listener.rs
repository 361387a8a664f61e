//! Invalid data at the port of a node: the node closes the connection, logs a line and goes on.

use super::{Folder, cluster, done, golden, pair};
use distsys::layer::NodeId;
use net::cluster::client::Client;
use net::wire::{GREETING, Hello, NODE_GREETING, encode, greet, put_frame};
use std::collections::BTreeSet;
use std::fs;
use std::io::{Read as _, Write as _};
use std::net::{SocketAddr, TcpStream, UdpSocket};
use std::path::Path;
use std::time::{Duration, Instant};

/// Sends these bytes, and waits until the node closes the connection.
fn is_sent_away(address: SocketAddr, bytes: &[u8]) {
    let mut stream = TcpStream::connect(address).unwrap();
    stream.set_read_timeout(Some(Duration::from_secs(30))).unwrap();
    // The node may close the connection before everything is sent.
    let _ = stream.write_all(bytes);
    let mut answer = Vec::new();
    match stream.read_to_end(&mut answer) {
        // A node's greeting is answered before its frames are read.
        Ok(_) => assert!(answer.is_empty() || answer == NODE_GREETING, "{answer:?}"),
        Err(error) => assert_eq!(error.kind(), std::io::ErrorKind::ConnectionReset),
    }
}

/// Returns a greeting, followed by these bytes.
fn after_greeting(hello: &Hello, then: &[u8]) -> Vec<u8> {
    let mut bytes = Vec::new();
    greet(&mut bytes, hello).unwrap();
    bytes.extend(then);
    bytes
}

#[test]
fn junk_is_sent_away_with_a_line_in_the_log() {
    let folder = Folder::new("junk");
    let cluster = cluster("raft", 1, &folder, &["--udp"]);
    let address = cluster.addresses[0];
    let mut client = Client::new(cluster.addresses.clone(), &folder).unwrap();
    done(&mut client, "put", &pair("x", 1));

    let node =
        |node, cluster: &str| Hello::Node { node, incarnation: 0, cluster: cluster.to_string() };
    let mut nonsense = Vec::new();
    put_frame(&mut nonsense, &[0xff; 100]);
    is_sent_away(address, b"GET / HTTP/1.1\r\nHost: localhost\r\n\r\n");
    is_sent_away(address, &[&GREETING[..5], &[9]].concat());
    is_sent_away(address, &[&GREETING[..], &u32::MAX.to_le_bytes()].concat());
    is_sent_away(address, &[&GREETING[..], nonsense.as_slice()].concat());
    is_sent_away(address, &after_greeting(&Hello::Client, &u32::MAX.to_le_bytes()));
    is_sent_away(address, &after_greeting(&node(0, "raft of 1"), &u32::MAX.to_le_bytes()));
    is_sent_away(address, &after_greeting(&node(0, "raft of 5"), &[]));
    is_sent_away(address, &after_greeting(&node(7, "raft of 1"), &[]));
    let socket = UdpSocket::bind("127.0.0.1:0").unwrap();
    socket.send_to(b"junk, and more of it", address).unwrap();
    let mut packet = Vec::new();
    put_frame(&mut packet, &encode(&(1u64, "no packet")).unwrap());
    let mut stream = TcpStream::connect(address).unwrap();
    stream.write_all(&after_greeting(&node(0, "raft of 1"), &packet)).unwrap();

    // The node still works, and has kept its data.
    assert_eq!(done(&mut client, "get", &pair("x", None)), pair("x", 1));
    golden::check("junk.txt", &complaints(&cluster.folder(NodeId(0)).join("log")));
}

/// Returns the node's log lines about invalid data: at least ten, sorted, and without the ports,
/// which differ in every run.
fn complaints(log: &Path) -> String {
    let without_port = |line: &str| {
        let words = line.split(' ').map(|word| match word.strip_prefix("127.0.0.1:") {
            Some(port) if port.ends_with(',') => "127.0.0.1,",
            Some(_) => "127.0.0.1",
            None => word,
        });
        words.collect::<Vec<_>>().join(" ") + "\n"
    };
    // Other threads may still be writing their lines.
    let begin = Instant::now();
    loop {
        let log = fs::read_to_string(log).unwrap();
        let lines = log.lines().filter(|line| line.contains("sent away") || line.contains("lost"));
        let lines: Vec<_> = lines.map(without_port).collect();
        if lines.len() >= 10 || begin.elapsed() > Duration::from_secs(30) {
            return lines.into_iter().collect::<BTreeSet<_>>().into_iter().collect();
        }
        std::thread::sleep(Duration::from_millis(20));
    }
}
