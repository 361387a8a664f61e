//! Files with histories of correct registers and queues.

use std::collections::VecDeque;
use std::io::{self, Write};

/// Object of a history.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Object {
    /// One register to which no value is written twice.
    UniqueRegister,
    /// One register with five values, which needs a search.
    RepeatingRegister,
    /// One queue with unique values. One in 200 operations times out, and a drain ends the history.
    Queue,
}

const CLIENTS: usize = 5;

/// State of a client's operation.
#[derive(Clone, Copy)]
enum Client {
    Idle,
    /// It has asked to write this value, or to read.
    Waiting(Option<u64>),
    /// The operation with this name has taken effect, with this value.
    Served(&'static str, Option<u64>),
}

/// Writes a linearizable history of this many operations as EDN.
pub(crate) fn write(object: Object, operations: u64, to: &mut impl Write) -> io::Result<()> {
    let is_queue = object == Object::Queue;
    let names = if is_queue { ["dequeue", "enqueue"] } else { ["read", "write"] };
    let mut clients: Vec<_> = (0..CLIENTS).map(|process| (process, Client::Idle)).collect();
    let (mut contents, mut begun, mut seed) = (VecDeque::new(), u64::from(is_queue), 1);
    while begun < operations || clients.iter().any(|(_, it)| !matches!(it, Client::Idle)) {
        let (process, client) = &mut clients[below(&mut seed, CLIENTS as u64) as usize];
        *client = match *client {
            Client::Idle if begun == operations => Client::Idle,
            Client::Idle => {
                begun += 1;
                let repeats = object == Object::RepeatingRegister;
                let value = if repeats { below(&mut seed, 5) } else { begun };
                let value = (below(&mut seed, 2) == 0).then_some(value);
                event(to, *process, "invoke", names[usize::from(value.is_some())], value)?;
                Client::Waiting(value)
            }
            Client::Waiting(Some(value)) => {
                contents.push_back(value);
                Client::Served(names[1], Some(value))
            }
            Client::Waiting(None) if is_queue => Client::Served(names[0], contents.pop_front()),
            Client::Waiting(None) => Client::Served(names[0], contents.back().copied()),
            Client::Served(f, value) => {
                let is_lost = is_queue && below(&mut seed, 200) == 0;
                let (kind, value) = if is_lost { ("info", None) } else { ("ok", value) };
                event(to, *process, kind, f, value)?;
                *process += CLIENTS * usize::from(is_lost);
                Client::Idle
            }
        };
    }
    if is_queue { drain(to, clients[0].0, &contents) } else { Ok(()) }
}

fn drain(to: &mut impl Write, process: usize, contents: &VecDeque<u64>) -> io::Result<()> {
    event(to, process, "invoke", "drain", None)?;
    writeln!(to, "{{:process {process}, :type :ok, :f :drain, :value {contents:?}}}")
}

fn event(
    to: &mut impl Write,
    process: usize,
    kind: &str,
    f: &str,
    value: Option<u64>,
) -> io::Result<()> {
    let value = value.map_or_else(|| "nil".to_string(), |value| value.to_string());
    writeln!(to, "{{:process {process}, :type :{kind}, :f :{f}, :value {value}}}")
}

/// Returns the next number of a linear congruential generator.
fn below(seed: &mut u64, bound: u64) -> u64 {
    *seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
    (*seed >> 33) % bound
}
