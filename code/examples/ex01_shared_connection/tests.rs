// The tests of this folder's answer.

use super::*;

/// Returns the messages that the receiver finds if the stream arrives in chunks of this size.
fn received(stream: &[u8], size: usize) -> Vec<(u8, String)> {
    let (mut buffer, mut messages) = (Vec::new(), Vec::new());
    for chunk in stream.chunks(size) {
        buffer.extend(chunk);
        messages.extend(std::iter::from_fn(|| next_message(&mut buffer)));
    }
    messages
}

#[test]
fn messages_survive_wherever_the_stream_is_cut() {
    let sent = [(7, "a;b\n"), (0, ""), (3, "\u{2}\u{1}")].map(|(id, text)| (id, text.to_owned()));
    let stream: Vec<_> = sent.iter().flat_map(|(id, text)| frame(*id, text)).collect();
    for size in 1..=stream.len() {
        assert_eq!(received(&stream, size), sent, "in chunks of {size} bytes");
    }
}

#[test]
fn a_response_that_overtakes_others_repeats_the_id_of_its_request() {
    let expected = [(2, "the stock"), (1, "the price"), (0, "the report")];
    assert_eq!(received(&responses(), 7), expected.map(|(id, text)| (id, text.to_owned())));
}
