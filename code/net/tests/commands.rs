//! A builder's own commands, on their way from the prompt to the state machine.

use contract::random::{Draws, below};
use distsys::formats::{Datum, Event, Kind};
use net::cluster::client::Outcome;
use net::cluster::commands::Commands;
use net::cluster::key_value::{asked, line};
use net::cluster::object::own_call;
use net::wire::Wire;
use serde::{Deserialize, Serialize};

#[derive(Debug, PartialEq, Serialize, Deserialize)]
enum Bank {
    Status,
    Open(String),
    PayIn { account: String, amount: u64, note: Option<char> },
    Adjust(Option<bool>, Vec<i64>),
}

fn read<T: Wire>(typed: &str) -> Result<T, String> {
    let (f, value) = Commands::Own(String::new()).parse(typed)?;
    let sent = line(Event { line: 0, process: 0, kind: Kind::Invoke, f, key: None, value });
    own_call(&asked(&sent).expect(typed))
}

fn text(draws: &mut Draws) -> String {
    let parts = [
        "pay-in ", "open ", "adjust ", "null", " ", "\"", "\\", "7", "-", ":", "é", "[", "{", "\t",
    ];
    (0..below(draws, 7)).map(|_| parts[below(draws, parts.len() as u64) as usize]).collect()
}

#[test]
fn a_command_is_a_variant_with_its_fields() {
    let pay_in = |note| Bank::PayIn { account: "007".to_string(), amount: 5, note };
    assert_eq!(read("Status"), Ok(Bank::Status));
    assert_eq!(read("pay-in 007 5"), Ok(pay_in(None)));
    assert_eq!(read(" PayIn  007 5 1 "), Ok(pay_in(Some('1'))));
    assert_eq!(read("adjust null 1 -2"), Ok(Bank::Adjust(None, vec![1, -2])));
    assert_eq!(read("adjust true"), Ok(Bank::Adjust(Some(true), vec![])));
}

#[test]
fn a_type_without_variants_takes_any_name() {
    assert_eq!(read("take 3"), Ok(3_u64));
    assert_eq!(read("set x 3"), Ok(('x', 3_u8)));
    assert_eq!(read("next"), Ok(()));
}

#[test]
fn a_mistake_is_named() {
    for (typed, message) in [
        ("close", "`close` is not one of Status, open, pay-in, adjust"),
        ("pay-in ann", "a value is missing after `ann`"),
        ("pay-in ann -1", "integer `-1`, expected u64"),
        ("pay-in ann five", "string \"five\", expected u64"),
        ("Open(ann)", "`Open(ann)` is not a name"),
        ("open ann lee", "unexpected `lee`"),
        ("open \"ann", "open quote"),
    ] {
        let error = read::<Bank>(typed).unwrap_err();
        assert!(error.contains(message), "{typed}: {error}");
    }
}

#[test]
fn any_values_arrive_unchanged_and_no_line_causes_a_panic() {
    for seed in 0..1_000 {
        let draws = &mut Draws::new(seed);
        let (account, amount) = (text(draws), below(draws, u64::MAX));
        let typed = format!("pay-in {} {amount}", serde_json::json!(account));
        assert_eq!(read(&typed), Ok(Bank::PayIn { account, amount, note: None }), "seed {seed}");
        assert_ne!(read::<Bank>(&text(draws)), Err(String::new()), "seed {seed}");
    }
}

#[test]
fn only_a_write_to_a_map_is_answered_with_ok() {
    let outcome = Outcome { kind: Kind::Ok, value: Datum::Int(3) };
    assert_eq!(Commands::Map.in_short("put", &outcome), "ok");
    assert_eq!(Commands::Map.in_short("take", &outcome), "3");
    assert_eq!(Commands::Own(String::new()).in_short("put", &outcome), "3");
}

#[test]
fn the_help_of_two_phase_commit_offers_only_what_its_nodes_take() {
    let mut algorithms = net::cluster::algorithms::algorithms();
    algorithms.retain(|algorithm| algorithm.name == "two-phase-commit");
    let help = net::cluster::options::help(&algorithms);
    assert!(help.contains("txn x 1 y 2, get x"), "{help}");
    assert!(
        ["put ", "cas ", "--model", "--soak"].iter().all(|word| !help.contains(word)),
        "{help}"
    );
    assert_eq!(algorithms[0].commands.parse("txn x 1"), Commands::Map.parse("txn x 1"));
}
