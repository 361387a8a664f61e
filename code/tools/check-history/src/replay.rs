//! `cargo book replay`: replays a recording of the edits that led to a text.

use crate::print;
use algorithms::crdt::Indexed;
use algorithms::crdt::recording::Recording;
use anyhow::{Context as _, ensure};
use contract::node::NodeId;
use flate2::read::MultiGzDecoder;
use std::ffi::OsString;
use std::io::{Read, Write};
use std::path::Path;

const HELP: &str = "\
Replays the recorded edits of a text with the sequence CRDT of section 8.1.

Usage: cargo book replay FILE     FILE is JSON in the format of editing-traces, or that compressed by gzip

Exit status: 0 if the edits lead to the recorded text, 1 if an edit does not fit or the text differs, 2 if FILE cannot
be replayed.";

/// Exit status if there is nothing to replay.
const NOTHING: u8 = 2;
/// Maximum size of a recording after decompression: 256 MiB.
const BYTES: u64 = 256 << 20;

/// Executes the command with these arguments, of which the first is the name of the program, and
/// returns the exit status. `clock` returns a time in milliseconds.
pub fn replay(
    arguments: impl IntoIterator<Item = OsString>,
    clock: impl Fn() -> f64,
    out: &mut dyn Write,
    err: &mut dyn Write,
) -> u8 {
    let arguments: Vec<OsString> = arguments.into_iter().skip(1).collect();
    let file = match arguments.as_slice() {
        [help] if help == "--help" || help == "-h" => return print(out, &format!("{HELP}\n"), 0),
        [file] => Path::new(file),
        _ => {
            return print(
                err,
                &format!("error: it takes the name of one file\n\n{HELP}\n"),
                NOTHING,
            );
        }
    };
    let recording = match read(file) {
        Ok(recording) => recording,
        Err(error) => {
            return print(err, &format!("error: {}: {error:#}\n", file.display()), NOTHING);
        }
    };
    let (mut text, start) = (Indexed::new(), clock());
    let replayed = recording.replay(&mut text, NodeId(0), |_| ());
    let took = clock() - start;
    match replayed {
        Ok(replayed) => {
            let words = format!(
                "{} edits, {} characters inserted and {} deleted, in {took:.1} ms: the text is the one that was recorded, {} \
                 characters\n",
                replayed.edits,
                replayed.inserted,
                replayed.deleted,
                text.len()
            );
            print(out, &words, 0)
        }
        Err(misfit) => print(out, &format!("{misfit}\n"), 1),
    }
}

/// Reads the file, and decompresses it if necessary.
fn read(file: &Path) -> anyhow::Result<Recording> {
    let mut bytes = Vec::new();
    std::fs::File::open(file)?.take(BYTES + 1).read_to_end(&mut bytes)?;
    if bytes.starts_with(&[0x1f, 0x8b]) {
        let mut plain = Vec::new();
        let mut decoder = MultiGzDecoder::new(bytes.as_slice()).take(BYTES + 1);
        decoder.read_to_end(&mut plain).context("cannot decompress")?;
        bytes = plain;
    }
    ensure!(bytes.len() as u64 <= BYTES, "it has more than {} MiB", BYTES >> 20);
    Recording::read(shell::decode(&bytes)?.as_bytes()).map_err(anyhow::Error::msg)
}
