//! The command `cargo book exercise 1`: many requests and answers on one connection.
//! The answer that the page shows is `main.rs`.

#[expect(dead_code, reason = "the answer has its own `main`")]
#[path = "main.rs"]
mod answer;

use distsys::rpc::Matching;
use distsys::sim::{Network, Rate};
use notebook::Options;
use std::process::ExitCode;

pub(crate) fn main() -> ExitCode {
    let about =
        "Exercise 1: many requests on one connection. Only the options --seed and --loss apply.";
    let options = match Options::read(about) {
        Ok(options) => options,
        Err(status) => return status,
    };
    notebook::end(exercise(&options))
}

fn exercise(options: &Options) -> Result<ExitCode, String> {
    let asked = options.nodes.or(options.messages).is_some() || options.faults.is_some();
    if asked || options.json || options.svg.is_some() || options.replay.is_some() {
        return Err("exercise 1 takes --seed, --loss and --zoo only".to_string());
    }
    if let Some(scenes) = options.mutant_caught()? {
        return notebook::show(&options.scenario("")?, scenes, options, |_| ());
    }
    println!("The messages in the stream of bytes: {}", answer::through_a_stream().join(", "));
    let network = Network { loss: Rate::percent(options.loss.unwrap_or(0)), ..Network::calm() };
    println!("\nMatching by order:");
    let by_order = answer::first_response(Matching::ByOrder, network, options.seed());
    println!("\nMatching by request ID:");
    let by_id = answer::first_response(Matching::ByNumber, network, options.seed());
    notebook::conclude(&format!(
        "If responses are matched by order, the quick requests wait for the slow one, and the first response arrives \
         after {by_order} ms. If they are matched by request ID, it arrives after {by_id} ms."
    ));
    Ok(ExitCode::SUCCESS)
}
