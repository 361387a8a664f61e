//! A history has the same verdict however editors, spreadsheets and other systems save the file.

use crate::command::{check, checked};
use std::fmt::Write as _;

const EDN: &str = "{:process 0, :type :invoke, :f :write, :value 12}\n{:process 0, :type :ok, :f :write, :value 12}\n\
                   {:process 1, :type :invoke, :f :read, :value nil}\n{:process 1, :type :ok, :f :read, :value 3}\n";
const JSON: &str = "{\"process\":0,\"type\":\"invoke\",\"f\":\"write\",\"value\":12}\n\
                    {\"process\":0,\"type\":\"ok\",\"f\":\"write\",\"value\":12}\n\
                    {\"process\":1,\"type\":\"invoke\",\"f\":\"read\",\"value\":null}\n\
                    {\"process\":1,\"type\":\"ok\",\"f\":\"read\",\"value\":3}\n";
const LOG: &str = "INFO  jepsen.util - 0\t:invoke\t:write\t12\nINFO  jepsen.util - 0\t:ok\t:write\t12\n\
                   INFO  jepsen.util - 1\t:invoke\t:read\tnil\nINFO  jepsen.util - 1\t:ok\t:read\t3\n";

/// Returns the output for a file with these bytes, and the exit status.
fn judged(bytes: &[u8]) -> (String, u8) {
    checked("register", bytes)
}

fn utf16(text: &str, unit: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(unit).collect()
}

#[test]
fn encodings_and_line_ends_make_no_difference() {
    for text in [EDN, JSON, LOG] {
        let expected = judged(text.as_bytes());
        assert!(expected.0.contains("no place for `read → 3` of client 1\n"), "{}", expected.0);
        assert!(expected.0.contains("The operation begins in line 3.\n") && expected.1 == 1);
        let marked = format!("\u{feff}{text}");
        for bytes in [
            marked.clone().into_bytes(),
            utf16(&marked, u16::to_le_bytes),
            utf16(&marked, u16::to_be_bytes),
            text.replace('\n', "\r\n").into_bytes(),
            text.replace('\n', "\r").into_bytes(),
            format!("{} ", text.trim_end()).into_bytes(),
            format!("{text}\n \n").into_bytes(),
        ] {
            assert_eq!(judged(&bytes), expected, "{:?}", &bytes[..12]);
        }
    }
}

#[test]
fn letter_case_and_numbers_make_no_difference() {
    let expected = judged(JSON.as_bytes());
    for (text, from, to) in [
        (JSON, "\"process\"", "\"Process\""),
        (JSON, "\"ok\"", "\"OK\""),
        (JSON, "\"ok\"", "\" ok \""),
        (JSON, "\"write\"", "\"Write\""),
        (JSON, ":12", ":12.0"),
        (JSON, ":12", ":1.2e1"),
        (JSON, "\"process\":1", "\"process\":1.0"),
        (JSON, "\"process\":1", "\"process\":\"1\""),
        (EDN, ":ok", ":OK"),
        (EDN, ":type", ":Type"),
        (EDN, "12", "+12"),
        (LOG, ":invoke", ":Invoke"),
    ] {
        assert_eq!(judged(text.replace(from, to).as_bytes()), expected, "{to}");
    }
}

#[test]
fn what_is_packed_or_in_another_encoding_is_named() {
    for (bytes, reason) in [
        (&b"\x1f\x8b\x08\0\0"[..], "line 1: the file is compressed by gzip: decompress it first"),
        (
            b"JEPSEN\0\0\0\x01",
            "line 1: this is Jepsen's store of a test: check the history.edn beside it",
        ),
        (
            b"0 :invoke :write \"caf\xe9\"",
            "line 1: this line is not UTF-8 text: save the file as UTF-8",
        ),
        (b"0\0 \0", "line 1: this line is not UTF-8 text: save the file as UTF-8"),
        (b"\xff\xfe0\0 ", "line 1: this line is not UTF-8 text: save the file as UTF-8"),
    ] {
        assert_eq!(judged(bytes), (format!("error: -, {reason}\n"), 3));
    }
}

/// A text has the same value in every format.
#[test]
fn texts_are_kept_as_they_are() {
    let mut state = 1u64;
    for _ in 0..300 {
        let mut text = String::new();
        for _ in 0..6 {
            state = state
                .wrapping_mul(6_364_136_223_846_793_005)
                .wrapping_add(1_442_695_040_888_963_407);
            let letters =
                [':', 'a', '"', '\\', '\n', 'é', '😀', '{', '#', ' ', '/', ';', '\u{1}', '0'];
            text.push(letters[(state >> 40) as usize % letters.len()]);
        }
        let mut escaped = String::new();
        for unit in text.encode_utf16() {
            write!(escaped, "\\u{unit:04x}").unwrap();
        }
        // In JSON, a text that begins with a colon gets one more.
        let colon = if text.starts_with(':') { ":" } else { "" };
        let edn = format!("{{:process 0, :type :ok, :f :read, :value \"{escaped}\"}}");
        let json = format!(
            "{{\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":\"{colon}{escaped}\"}}"
        );
        let read = |text: &str| {
            let log = histories::formats::Log::read(text.as_bytes(), None).unwrap();
            log.events[0].value.clone()
        };
        assert_eq!(read(&edn), histories::formats::Datum::Text(text.clone()), "{edn}");
        assert_eq!(read(&json), read(&edn), "{json}");
    }
}

#[test]
fn help_says_what_people_type() {
    let (help, ..) = check(&["--help"], "");
    assert!(help.contains("Usage: cargo book check FILE") && !help.contains("{command}"));
}
