//! The command `cargo book exercise 20`: is this history linearizable? Decided twice: by following all possible states
//! from return to return, and by the checker.
//! The answer that the page shows is `main.rs`.

#[expect(dead_code, reason = "the answer has its own `main`")]
#[path = "main.rs"]
mod answer;

use answer::Action;
use distsys::draw::history::{svg, text, window};
use distsys::history::linearizability::{Budget, Linearizability};
use distsys::history::objects::{CasCall, CasRegister, CasReturn};
use distsys::history::{Moment, Operation, Sequential, linearizable};
use distsys::service::OpId;
use lexopt::Arg;
use notebook::full;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::ExitCode;

type Op = Operation<CasCall<u8>, CasReturn<u8>>;

/// Returns the history of the exercise in the checker's types. Times are in hundredths.
fn history() -> Vec<Op> {
    answer::HISTORY
        .iter()
        .map(|&(client, action, from, to)| operation(client, action, from, to))
        .collect()
}

fn operation(client: u32, action: Action, from: u64, to: u64) -> Op {
    let (call, result) = match action {
        Action::Get(value) => (CasCall::Read, CasReturn::Read(value)),
        Action::Set(value) => (CasCall::Write(value), CasReturn::Written),
        Action::Cas(from, to, swapped) => (CasCall::Cas { from, to }, CasReturn::Swapped(swapped)),
    };
    let at = |position| Moment { position, at: position };
    let op = OpId { client, number: from };
    let (result, returned) = (Some(result), Some(at(to)));
    Operation { op, node: None, call, result, invoked: at(from), returned }
}

/// One possible state: the value of x, and the open operations that have already taken effect.
type Configuration = (u8, BTreeSet<usize>);

/// Returns all states that are possible after `returning` has returned, given those before.
fn after(
    object: &CasRegister<u8>,
    history: &[Op],
    before: &BTreeSet<Configuration>,
    open: &BTreeSet<usize>,
    returning: usize,
) -> BTreeSet<Configuration> {
    let (mut reached, mut new) = (before.clone(), before.clone());
    // Any open operation may take effect now, if its result fits the value of x.
    while let Some((state, done)) = new.pop_first() {
        for &next in open.difference(&done) {
            let Op { call, result, .. } = &history[next];
            for state in object.apply(&state, call, result.as_ref()) {
                let configuration = (state, done.iter().copied().chain([next]).collect());
                if reached.insert(Configuration::clone(&configuration)) {
                    new.insert(configuration);
                }
            }
        }
    }
    // An operation that returns must have taken effect.
    reached.retain(|(_, done)| done.contains(&returning));
    let returned = |(state, mut done): Configuration| {
        done.remove(&returning);
        (state, done)
    };
    reached.into_iter().map(returned).collect()
}

pub(crate) fn main() -> ExitCode {
    match exercise() {
        Ok(status) => status,
        Err(error) => {
            eprintln!("error: {error}\n\n{HELP}");
            ExitCode::from(2)
        }
    }
}

const HELP: &str = "\
Exercise 20: is this history linearizable?

Options:
  --svg FILE       draw the history, and the order that explains its longest part, into FILE
  --full           print every detail, without the conclusion
  --help           this text
Exit status: 0, or 2 if the options are wrong.";

/// Reads the options: the file for the picture, if any. `Err` holds the mistake in them.
fn options() -> Result<Option<PathBuf>, lexopt::Error> {
    let mut file = None;
    let mut parser = notebook::arguments();
    while let Some(argument) = parser.next()? {
        match argument {
            Arg::Long("svg") => file = Some(PathBuf::from(parser.value()?)),
            Arg::Short('h') | Arg::Long("help") => {
                println!("{HELP}");
                std::process::exit(0);
            }
            other => return Err(other.unexpected()),
        }
    }
    Ok(file)
}

fn exercise() -> Result<ExitCode, String> {
    let file = options().map_err(|error| error.to_string())?;
    let object = CasRegister::holding_one_of(vec![0, 1, 2, 3, 4]).with_get_and_set();
    let history = history();
    follow(&object, &history);
    let verdict = linearizable(&object, &history, Budget::default());
    let window = window(&object, &history, &verdict);
    if full() {
        println!("\nThe verdict of the checker\n\n{}", text(&window));
    } else {
        print_verdict_from_zero(&history);
    }
    let mut conclusion = "The checker finds no operation that cannot be placed.".to_string();
    if let Linearizability::NotLinearizable(rejection) = &verdict {
        let mut rest = history.clone();
        let misfit = rest.remove(rejection.operation);
        let verdict = linearizable(&object, &rest, Budget::default());
        let fits = matches!(verdict, Linearizability::Linearizable(_));
        let without = if fits { "linearizable" } else { "not linearizable either" };
        if full() {
            println!("Without {}: {without}.", name(&object, &misfit));
        }
        conclusion = format!(
            "The history is not linearizable, because `{}` by client {} cannot take effect at any moment between its \
             call and its return. Without this operation, the history is {without}.",
            object.words(&misfit.call, misfit.result.as_ref()),
            misfit.op.client
        );
    }
    notebook::conclude_without("every possible state after each return", &conclusion);
    if let Some(file) = file {
        let name = file.display();
        std::fs::write(&file, svg(&window)).map_err(|e| format!("cannot write {name}: {e}"))?;
    }
    Ok(ExitCode::SUCCESS)
}

/// Prints the order that the solution describes. If x may start as 1, the first two reads need no write at all.
fn print_verdict_from_zero(history: &[Op]) {
    let object = CasRegister::holding_one_of(vec![0]).with_get_and_set();
    let drawn = text(&window(&object, history, &linearizable(&object, history, Budget::default())));
    println!("\nThe checker's verdict if x starts as 0\n\n{}", drawn.trim_end());
}

/// Goes through the returns in order, and prints the possible states after each.
fn follow(object: &CasRegister<u8>, history: &[Op]) {
    if full() {
        println!(
            "At the end of each operation: all possible values of x, each with the pending operations that have\nalready taken effect\n"
        );
    } else {
        println!("time  operation that returns       possible values of x afterwards");
    }
    let mut open = BTreeSet::new();
    let mut now: BTreeSet<Configuration> =
        object.initial().into_iter().map(|state| (state, BTreeSet::new())).collect();
    for (time, index, returns) in events(history) {
        if !returns {
            open.insert(index);
            continue;
        }
        now = after(object, history, &now, &open, index);
        open.remove(&index);
        let name = name(object, &history[index]);
        let time = format!("{}.{:02}", time / 100, time % 100);
        if !full() {
            let values: BTreeSet<_> = now.iter().map(|(value, _)| value.to_string()).collect();
            let values = Vec::from_iter(values).join(", ");
            println!("{time}  {name:<28} {}", if now.is_empty() { "none" } else { &values });
            continue;
        }
        println!("{time}  {name} returns");
        for (state, done) in &now {
            let early: Vec<_> = done.iter().map(|&it| self::name(object, &history[it])).collect();
            let early = if early.is_empty() { "nothing".to_string() } else { early.join(", ") };
            println!("        x = {state}, early: {early}");
        }
        if now.is_empty() {
            println!("        no state is possible");
        }
    }
}

/// The calls and returns, in order of time.
fn events(history: &[Op]) -> Vec<(u64, usize, bool)> {
    let both = |(index, it): (usize, &Op)| {
        let returned = it.returned.map_or(u64::MAX, |returned| returned.position);
        [(it.invoked.position, index, false), (returned, index, true)]
    };
    let mut events: Vec<_> = history.iter().enumerate().flat_map(both).collect();
    events.sort_unstable();
    events
}

/// An operation in words, with its client.
fn name(object: &CasRegister<u8>, operation: &Op) -> String {
    let words = object.words(&operation.call, operation.result.as_ref());
    format!("client {}: {words}", operation.op.client)
}
