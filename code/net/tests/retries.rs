//! Commands take effect once on processes that were started at different times, or their clients are told why not.

use super::machines::{Machines, until};
use super::{done, judged, pair};
use distsys::formats::{Datum, Kind};
use distsys::layer::NodeId;
use distsys::layer::names::{A, B, C};
use net::wire::{Hello, greet, put_frame, read_frame};
use std::io::Write as _;
use std::net::{SocketAddr, TcpListener, TcpStream};

/// Asks as a client of one's own would, until an answer comes.
fn ask(address: SocketAddr, fields: &str) -> String {
    let mut frame = Vec::new();
    put_frame(&mut frame, format!(r#"{{"process":9,"type":"invoke",{fields}}}"#).as_bytes());
    let mut answer = Vec::new();
    until("it answers", || {
        let mut stream = TcpStream::connect(address).unwrap();
        greet(&mut stream, &Hello::Client).and_then(|()| stream.write_all(&frame)).unwrap();
        answer = read_frame(&mut stream, 1_000).unwrap();
        !answer.is_empty()
    });
    String::from_utf8(answer).unwrap()
}

#[test]
fn a_named_operation_takes_effect_once_at_whichever_node_it_is_asked_for() {
    let mut machines = Machines::started("raft-once");
    machines.kill(B);
    machines.start(B);
    let at = |node: NodeId, fields: &str| ask(machines.addresses[node.0 as usize], fields);
    let append = |number: u64, text: &str| {
        format!(r#""number":{number},"f":"append","value":["x","{text}"]"#)
    };
    for (node, number) in [(B, 1), (A, 1), (A, 2), (C, 1), (B, 2)] {
        let answer = at(node, &append(number, "a"));
        assert!(answer.contains(r#""ok""#), "{answer}");
    }
    let taken = at(C, &append(2, "b"));
    assert!(taken.contains(r#""fail""#) && taken.contains("another command"), "{taken}");
    at(A, &append(100, "c"));
    let old = at(B, &append(3, "d"));
    assert!(old.contains(r#""info""#) && old.contains("too old"), "{old}");

    // Operations without a number take effect at an older node, too.
    for node in [B, A, B, C] {
        assert!(at(node, r#""f":"append","value":["x","e"]"#).contains(r#""ok""#));
    }
    let later = at(C, &append(101, "f"));
    assert!(later.contains(r#""ok""#), "they have made a numbered one too old: {later}");
    assert_eq!(machines.get().pair().unwrap().1, &Datum::Text("aaceeeef".into()));
}

#[test]
fn a_client_retries_at_the_next_node_only_if_the_service_recognises_that() {
    for (algorithm, kind) in [("raft-once", Kind::Ok), ("raft", Kind::Info)] {
        let mut machines = Machines::started(algorithm);
        machines.put_everywhere(1);
        machines.kill(A);
        let mut client = machines.client().with_retries();
        client.turn_to(B);
        done(&mut client, "get", &pair("x", None));
        // In the place of A, a socket takes the command and hangs up.
        let listener = TcpListener::bind(machines.addresses[0]).unwrap();
        std::thread::spawn(move || listener.incoming().for_each(drop));
        client.turn_to(A);
        assert_eq!(client.ask("put", pair("x", 2)).unwrap().kind, kind, "{algorithm}");
        judged(&machines.folder).outcome().unwrap();
    }
}

#[test]
fn a_node_that_starts_again_gives_its_transactions_new_numbers() {
    let mut machines = Machines::started("two-phase-commit");
    for value in 1..=3 {
        let write =
            Datum::List(vec![Datum::Text("w".into()), Datum::Text("x".into()), Datum::Int(value)]);
        let mut client = machines.client();
        client.turn_to(B);
        done(&mut client, "txn", &Datum::List(vec![write]));
        until("it is committed", || machines.get() == pair("x", value));
        machines.kill(B);
        machines.start(B);
    }
}
