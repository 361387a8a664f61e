//! JSON lines.

use crate::formats::{event_texts, read, refused};
use histories::formats::Format;

#[test]
fn each_line_is_an_event() {
    let text = "{\"process\":0,\"type\":\"invoke\",\"f\":\"append\",\"key\":\"k\",\"value\":[1,\"a\"]}\r\n\
                \r\n\
                {\"process\":0,\"type\":\"ok\",\"f\":\"append\"}";
    let log = read(text);
    assert_eq!(event_texts(&log), ["1: 0 invoke append \"k\" [1 \"a\"]", "3: 0 ok append nil"]);
    assert_eq!(log.format, Format::Json);
}

#[test]
fn values_that_json_lacks_have_a_form() {
    for (value, same) in [
        (r#"":a""#, ":a"),
        (r#""::a""#, "\":a\""),
        (r##"{"edn": "#{2 1}"}"##, "#{1 2}"),
        (r#"{"edn": "12345678901234567890"}"#, "12345678901234567890"),
        ("-9223372036854775808", "-9223372036854775808"),
        ("true", "true"),
        ("1.50", "1.5"),
        ("3.0", "3"),
        ("12345678901234567890", "12345678901234567890"),
        (r#"{"b": 1, "a": [null]}"#, r#"{"a" [nil], "b" 1}"#),
        (r#"":-)""#, r#"":-)""#),
    ] {
        let text = format!("{{\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":{value}}}");
        assert_eq!(event_texts(&read(&text)), [format!("1: 0 ok read {same}")], "{value}");
    }
}

#[test]
fn what_is_wrong_is_said_with_its_line() {
    let event = |rest: &str| format!("\n{{\"process\":0,\"type\":\"ok\",\"f\":\"read\"{rest}}}");
    for (text, error) in [
        ("[{\"process\":0}]".to_string(), "line 1: this event has no :type"),
        ("{\"process\":".to_string(), "line 1: the text ends where a value should follow"),
        (
            event(",\"vale\":1"),
            "line 2: this event has no :value, but the key `vale`: is that a slip?",
        ),
        (event(",\"value\":1e999"), "line 2: `1e999` is no value of JSON"),
        (
            event(",\"value\":{\"edn\":\"1 2\"}"),
            "line 2: there is more than one value in one text of EDN",
        ),
        (event(",\"value\":{\"edn\":\"\"}"), "line 2: the text ends where a value should follow"),
        (
            event("").replace("ok", "okay"),
            "line 2: the type is :invoke, :ok, :fail or :info, not \"okay\"",
        ),
    ] {
        let said = refused(&text, Format::Json);
        assert!(said.starts_with(error), "{text}: {said}");
    }
}

#[test]
fn a_process_is_a_number_or_a_name() {
    let text = |process: &str| format!("{{\"process\":{process},\"type\":\"ok\",\"f\":\"read\"}}");
    for process in ["-1", "1.5", "true", "[1]", "\"\""] {
        let error = "line 1: a process is a number from 0 to 4294967295, or a name, not ";
        assert!(refused(&text(process), Format::Json).starts_with(error), "{process}");
    }
    for process in ["7", "7.0", "\"7\""] {
        assert_eq!(event_texts(&read(&text(process))), ["1: 7 ok read nil"]);
    }
}

#[test]
fn what_the_nemesis_does_is_left_out() {
    let nemesis = |name: &str| {
        format!(
            "{{\"process\":\"{name}\",\"type\":\"info\",\"f\":\"start\",\"value\":{{\"cut\":1.5}}}}\n"
        )
    };
    let text = nemesis("nemesis")
        + "{\"process\":0,\"type\":\"invoke\",\"f\":\"read\"}\n"
        + &nemesis(":nemesis");
    let log = read(&text);
    assert_eq!((event_texts(&log), log.skipped), (vec!["2: 0 invoke read nil".to_string()], 2));
}
