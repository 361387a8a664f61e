// Exercise 3: the server executes a request only if its ID is new.

use std::collections::BTreeMap;

/// The IDs of the shop's requests. It sends purchase 1 three times, because two responses
/// are lost. Purchase 2 has the same price, but is no duplicate.
const REQUESTS: [u64; 4] = [1, 1, 1, 2];
/// The server crashes and recovers after this many requests.
const CRASH_AFTER: usize = 2;

#[derive(Default)]
struct Server {
    /// The effect of the calls, which is in stable storage.
    charges: u32,
    /// The record: each ID that has been processed, with its result.
    results: BTreeMap<u64, String>,
}

impl Server {
    fn on_request(&mut self, id: u64) -> String {
        // A duplicate gets the stored result.
        if let Some(result) = self.results.get(&id) {
            return result.clone();
        }
        // The effect and the record must reach stable storage in one atomic write.
        self.charges += 1;
        let result = format!("receipt {}", self.charges);
        self.results.insert(id, result.clone());
        result
    }
}

/// Returns the number of charges and the responses. `forgets` says after which requests the
/// server loses its record.
fn run(forgets: impl Fn(usize) -> bool) -> (u32, Vec<String>) {
    let (mut server, mut responses) = (Server::default(), Vec::new());
    for id in REQUESTS {
        responses.push(server.on_request(id));
        if forgets(responses.len()) {
            server.results.clear();
        }
    }
    (server.charges, responses)
}

fn main() {
    println!("record of IDs      charges  responses to {REQUESTS:?}");
    for (design, (charges, responses)) in [
        ("none", run(|_| true)),
        ("in memory", run(|handled| handled == CRASH_AFTER)),
        ("in stable storage", run(|_| false)),
    ] {
        println!("{design:17}  {charges:7}  {}", responses.join(", "));
    }
}
