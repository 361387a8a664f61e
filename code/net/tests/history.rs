//! The file `history.json` after a client was killed while it wrote a line.

use super::{Folder, cluster, done, judged, pair};
use net::cluster::client::{Client, History};
use std::fs::{self, OpenOptions};

const LINES: [&str; 4] = [
    r#"{"process":1,"type":"invoke","f":"put","value":["x",1]}"#,
    r#"{"process":1,"type":"ok","f":"put","value":["x",1]}"#,
    r#"{"process":1,"type":"invoke","f":"put","value":["é",2]}"#,
    r#"{"process":1,"type":"ok","f":"put","value":["é",2]}"#,
];

#[test]
fn a_history_that_is_cut_at_any_byte_keeps_exactly_its_whole_lines() {
    let (folder, whole) = (Folder::new("cut"), LINES.join("\n") + "\n");
    let file = folder.join("history.json");
    for length in 0..=whole.len() {
        let cut = &whole.as_bytes()[..length];
        fs::write(&file, cut).unwrap();
        History::open(&folder).unwrap();
        let text = fs::read_to_string(&file).unwrap();
        let kept: Vec<_> = text.lines().filter(|line| !line.trim().is_empty()).collect();
        assert_eq!(kept, LINES[..cut.iter().filter(|&&byte| byte == b'}').count()], "{length}");
        assert!(text.is_empty() || text.ends_with('\n'), "{length}");
    }
}

#[test]
fn clients_go_on_after_the_unfinished_result_of_another() {
    let folder = Folder::new("unfinished");
    let cluster = cluster("raft", 1, &folder, &[]);
    let client = || Client::new(cluster.addresses.clone(), &folder).unwrap();
    let (mut killed, mut other) = (client(), client());
    done(&mut killed, "put", &pair("x", 1));
    let file = OpenOptions::new().write(true).open(folder.join("history.json")).unwrap();
    file.set_len(file.metadata().unwrap().len() - 9).unwrap();
    // The value is only explained by the put, which must have stayed in the history.
    assert_eq!(done(&mut other, "get", &pair("x", None)), pair("x", 1));
    let report = judged(&folder);
    assert_eq!((report.linearizable, report.operations[0]), (Some(true), 1), "{report}");
}
