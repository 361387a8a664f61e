//! A worker's connection to its guest. If the guest ends or makes no sense, the worker ends, as if it had run that code.

use crate::protocol::{Message, Reply, Upkeep, receive};
use grader::foreign::{is_worker, take_allowance};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::cell::RefCell;
use std::io::{self, BufReader};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio, exit};
use std::{env, panic};

/// The variables with the program that confines a submission, and with the guest. `cargo book grade` sets both.
const LAUNCHER: &str = "NOTEBOOK_LAUNCHER";
const GUEST: &str = "NOTEBOOK_GUEST";

struct Link {
    guest: Child,
    questions: ChildStdin,
    replies: BufReader<ChildStdout>,
    reply: Vec<u8>,
}

thread_local! {
    /// Only a worker has a guest. The process that writes the marks needs no node, and starts none.
    static LINK: Option<RefCell<Link>> = is_worker().then(|| RefCell::new(Link::start()));
    static UNUSED: RefCell<Vec<u32>> = const { RefCell::new(Vec::new()) };
}

/// Lets the guest drop the value with this number.
pub(super) fn release(number: u32) {
    // The thread may be ending, and the guest with it.
    let _ = UNUSED.try_with(|unused| unused.borrow_mut().push(number));
}

/// Returns the guest's answer, or `None` outside a worker. If the student's code has panicked, so does this function.
pub(super) fn ask<T: DeserializeOwned>(question: impl Serialize) -> Option<T> {
    let message = Message::of(&question);
    // If the question has held the last handle of a value, the guest can now change that value without copying it.
    drop(question);
    let upkeep: Upkeep = (UNUSED.take(), take_allowance());
    let message = message.and(&upkeep);
    let reply = LINK.with(|link| Some(link.as_ref()?.borrow_mut().exchange(message)))?;
    Some(or_panic(reply))
}

/// Continues a panic of the student's code in this process, where the grader catches it.
pub(super) fn or_panic<T>(reply: Reply<T>) -> T {
    reply.unwrap_or_else(|message| panic::resume_unwind(Box::new(message)))
}

impl Link {
    fn start() -> Self {
        let mut launcher = Command::new(env::var_os(LAUNCHER).unwrap_or_default());
        launcher.arg("launch").args(env::var_os(GUEST));
        let started = launcher.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn();
        let mut guest = started.unwrap_or_else(|error| give_up(&format!("{LAUNCHER}: {error}")));
        let (questions, replies) = guest.stdin.take().zip(guest.stdout.take()).expect("piped");
        Link { guest, questions, replies: BufReader::new(replies), reply: Vec::new() }
    }

    fn exchange<T: DeserializeOwned>(&mut self, question: Message) -> T {
        if self.send_and_receive(question).is_err() {
            // It may only have closed its output.
            let _ = self.guest.kill();
            limits::end_like(self.guest.wait().unwrap_or_default());
        }
        postcard::from_bytes(&self.reply).unwrap_or_else(|_| {
            let _ = self.guest.kill();
            give_up("its output is not that of a handler")
        })
    }

    fn send_and_receive(&mut self, question: Message) -> io::Result<()> {
        question.send(&mut self.questions)?;
        receive(&mut self.replies, &mut self.reply)
    }
}

fn give_up(reason: &str) -> ! {
    eprintln!("{reason}");
    exit(1)
}
