//! The packets between nodes keep their form until their version rises.
//!
//! `tests/packets/version-N.txt` has frames that real nodes have sent, each with its algorithm and with what it says. Versions 2
//! and 3 have the same frames, because they differ only in Raft's requests to change the members, which these nodes never send.

use crate::cluster::algorithms::algorithms;
use crate::roll_call::Heading;
use crate::wire::{NODE_VERSION, Wire, decode, encode};
use std::collections::BTreeSet;
use std::fmt::Debug;

/// Decodes a value, which must be encoded in the same way again.
pub(crate) fn as_text<T: Wire + Debug>(bytes: &[u8]) -> Result<String, String> {
    let value: T = decode(bytes)?;
    if encode(&value)? == bytes { Ok(format!("{value:?}")) } else { Err("has another form".into()) }
}

#[test]
fn the_frames_of_this_version_say_what_they_said() {
    let name = format!("tests/packets/version-{NODE_VERSION}.txt");
    let fixture = shell::read_text(shell::package_folder().join(&name)).expect(&name);
    let algorithms = algorithms();
    let mut untested: BTreeSet<_> = algorithms.iter().map(|algorithm| algorithm.name).collect();
    for line in fixture.lines() {
        let [name, hex, expected] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let byte = |at: usize| u8::from_str_radix(&hex[at..at + 2], 16).expect(hex);
        let frame: Vec<_> = (0..hex.len()).step_by(2).map(byte).collect();
        let algorithm = algorithms.iter().find(|algorithm| algorithm.name == name).expect(name);
        let said = match postcard::take_from_bytes::<(u8, Heading)>(&frame) {
            Ok(((_, heading), [])) => Ok(format!("{heading:?}")),
            Ok((_, packet)) => (algorithm.packet_as_text)(packet),
            Err(error) => Err(error.to_string()),
        };
        let advice = "raise NODE_VERSION, and add a file for the new version";
        assert_eq!(
            said.as_deref(),
            Ok(expected),
            "the frame {hex} of {name} has changed: {advice}"
        );
        untested.remove(name);
    }
    assert_eq!(untested, BTreeSet::new(), "{name} has no frame of these");
}
