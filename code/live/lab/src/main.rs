//! `cargo book lab`: shows a lab in the terminal, as the browser shows it.

use distsys::draw::terminal;
use lab::{CHAPTERS, State, answer, chapter_of};
use std::io::IsTerminal;
use std::process::ExitCode;

fn main() -> ExitCode {
    let mut arguments = std::env::args().skip(1);
    let address = arguments.next().unwrap_or_default();
    // Answers a question of a page, to compare this program with the module: a chapter and a question.
    if let ("--ask", Some(name), Some(question)) =
        (address.as_str(), arguments.next(), arguments.next())
    {
        let chapter = CHAPTERS.iter().find(|chapter| chapter.name == name);
        println!("{}", chapter.map_or("no such chapter".to_string(), |it| answer(it, &question)));
        return ExitCode::SUCCESS;
    }
    // A whole link will do.
    let address = address.rsplit_once("#lab=").map_or(address.as_str(), |(_, state)| state);
    match show(address) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: this address holds no state of a lab: {error}");
            ExitCode::from(2)
        }
    }
}

/// Shows the state in the address. Returns whether all guarantees are kept.
fn show(address: &str) -> Result<bool, String> {
    let chapter = chapter_of(address)?;
    let state = State::from_address(address, chapter)?;
    let (scenario, played) = (state.scenario(&state.run.subject, chapter)?, state.play(chapter)?);
    println!("{}\n", scenario.title);
    println!("{}", terminal(&played.trace, std::io::stdout().is_terminal(), &scenario.style));
    for (guarantee, violation) in &played.verdicts {
        match violation {
            None => println!("holds   {}", guarantee.says),
            Some(violation) => {
                println!("BROKEN  {}\n        {}", guarantee.says, violation.explanation)
            }
        }
    }
    Ok(played.verdicts.iter().all(|(_, violation)| violation.is_none()))
}
