// Exercise 1: a length marks the end of each message, and an ID names its request.

/// The requests, each with the time that the server needs for it, in ms.
const REQUESTS: [(&str, u32); 3] = [("report", 500), ("price", 5), ("stock", 3)];

/// Returns the bytes of a message: the length of its text, its request ID, and the text.
fn frame(id: u8, text: &str) -> Vec<u8> {
    let length = u8::try_from(text.len()).expect("the length fits into one byte");
    [&[length, id], text.as_bytes()].concat()
}

/// Removes the first message from the buffer, if all of its bytes have arrived.
fn next_message(buffer: &mut Vec<u8>) -> Option<(u8, String)> {
    let &[length, id] = buffer.first_chunk()?;
    let end = 2 + usize::from(length);
    let text = String::from_utf8_lossy(buffer.get(2..end)?).into_owned();
    buffer.drain(..end);
    Some((id, text))
}

/// Returns the server's stream of bytes. It responds to each request as soon as it can.
fn responses() -> Vec<u8> {
    let mut requests: Vec<_> = (0..).zip(REQUESTS).collect();
    requests.sort_by_key(|&(_, (_, time))| time);
    requests.iter().flat_map(|&(id, (name, _))| frame(id, &format!("the {name}"))).collect()
}

fn main() {
    println!("response    matched by ID  matched by order");
    let (mut buffer, mut position) = (Vec::new(), 0);
    // TCP may cut the stream anywhere.
    for chunk in responses().chunks(7) {
        buffer.extend(chunk);
        while let Some((id, text)) = next_message(&mut buffer) {
            let (by_id, _) = REQUESTS[usize::from(id)];
            let (by_order, _) = REQUESTS[position];
            let mark = if by_order == by_id { "" } else { " (wrong)" };
            println!("{text:10}  {by_id:13}  {by_order}{mark}");
            position += 1;
        }
    }
}
