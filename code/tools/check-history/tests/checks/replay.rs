//! Output and exit status of `cargo book replay`.

use flate2::Compression;
use flate2::write::GzEncoder;
use std::io::Write;

/// Inserts `ab`, and deletes the `a`.
const RECORDING: &str = r#"{"startContent": "", "endContent": "b", "txns": [
    {"time": "2021-11-09T09:50:17Z", "patches": [[0, 0, "ab"]]},
    {"patches": [[0, 1, ""]]}]}"#;

/// Returns the output of the command for a file with these bytes, its error messages, and its exit
/// status.
fn replay(name: &str, bytes: &[u8]) -> (String, String, u8) {
    let file = shell::scratch_folder().join(name);
    std::fs::write(&file, bytes).unwrap();
    let (mut out, mut err) = (Vec::new(), Vec::new());
    let arguments = ["replay".into(), file.into_os_string()];
    let status = check_history::replay(arguments, || 0.0, &mut out, &mut err);
    (String::from_utf8(out).unwrap(), String::from_utf8(err).unwrap(), status)
}

fn gzipped(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(bytes).unwrap();
    encoder.finish().unwrap()
}

#[test]
fn a_recording_is_replayed_plain_and_gzipped() {
    let said = "2 edits, 2 characters inserted and 1 deleted, in 0.0 ms: the text is the one that was recorded, 1 characters\n";
    let expected = (said.to_string(), String::new(), 0);
    assert_eq!(replay("plain.json", RECORDING.as_bytes()), expected);
    assert_eq!(replay("gzipped.json.gz", &gzipped(RECORDING.as_bytes())), expected);
    // Parts that were compressed separately can be joined, as gzip allows.
    let (head, tail) = RECORDING.as_bytes().split_at(40);
    assert_eq!(replay("two.json.gz", &[gzipped(head), gzipped(tail)].concat()), expected);
}

#[test]
fn a_recording_is_replayed_as_powershell_saves_it() {
    let marked = format!("\u{feff}{RECORDING}");
    let utf16: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [marked.as_bytes(), &utf16, &gzipped(&utf16)] {
        let (_, err, status) = replay("saved.json", bytes);
        assert_eq!(status, 0, "{err}");
    }
}

#[test]
fn an_edit_that_does_not_fit_is_named_by_its_number() {
    let (out, _, status) = replay("misfit.json", RECORDING.replace("[0, 1,", "[2, 1,").as_bytes());
    assert_eq!(
        (out.starts_with("edit 2 deletes 1 and inserts 0 characters at 2"), status),
        (true, 1),
        "{out}"
    );
}

#[test]
fn what_cannot_be_read_is_refused_with_the_reason() {
    let cut = gzipped(RECORDING.as_bytes());
    for (name, bytes, reason) in [
        ("cut.json.gz", &cut[..cut.len() / 2], "cannot decompress"),
        ("none.json", b"{}".as_slice(), "this is no editing trace"),
    ] {
        let (_, err, status) = replay(name, bytes);
        assert_eq!((err.contains(reason), status), (true, 2), "{err}");
    }
}

#[test]
fn a_trace_of_several_writers_is_named() {
    let trace = r#"{"kind":"concurrent","endContent":"ab","numAgents":2,"txns":[
        {"parents":[],"numChildren":1,"agent":0,"patches":[[0,0,"a"]]},
        {"parents":[0],"numChildren":0,"agent":1,"patches":[[1,0,"b"]]}]}"#;
    let (_, err, status) = replay("several.json", trace.as_bytes());
    assert!(
        err.ends_with(": a trace of several writers; only those of one are replayed\n"),
        "{err}"
    );
    assert_eq!(status, 2);
}

#[test]
fn help_is_what_the_program_says() {
    let (mut out, mut err) = (Vec::new(), Vec::new());
    check_history::replay(["replay", "--help"].map(Into::into), || 0.0, &mut out, &mut err);
    let help = include_str!("../../../front/help/replay.txt");
    assert_eq!(String::from_utf8(out).unwrap(), help.replace("\r\n", "\n"));
}
