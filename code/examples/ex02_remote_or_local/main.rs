// Exercise 2: after a timeout, the caller cannot tell whether its call was executed.

use Fault::*;

/// How often the shop sends its request.
const TRIES: usize = 1;

#[derive(Clone, Copy, Debug)]
enum Fault {
    RequestLost,
    ServerDown,
    CrashBeforeCharging,
    CrashAfterCharging,
    ServerSlow,
    ResponseLost,
    AllWell,
}

/// Sends the request once, and returns the response if it arrives before the timeout.
fn call(fault: Fault, charges: &mut u32) -> Option<&'static str> {
    if let RequestLost | ServerDown | CrashBeforeCharging = fault {
        return None;
    }
    *charges += 1;
    if let CrashAfterCharging | ServerSlow | ResponseLost = fault {
        return None;
    }
    Some("paid")
}

/// Returns what the shop sees, and the number of charges. Only the first try has a fault.
fn pay(fault: Fault, tries: usize) -> (&'static str, u32) {
    let mut charges = 0;
    let mut response = call(fault, &mut charges);
    for _ in 1..tries {
        response = response.or_else(|| call(AllWell, &mut charges));
    }
    (response.unwrap_or("timeout"), charges)
}

fn main() {
    println!("scenario             the shop sees  charges");
    let early = [RequestLost, ServerDown, CrashBeforeCharging];
    let late = [CrashAfterCharging, ServerSlow, ResponseLost];
    for fault in early.into_iter().chain(late).chain([AllWell]) {
        let (seen, charges) = pay(fault, TRIES);
        println!("{:19}  {seen:13}  {charges}", format!("{fault:?}"));
    }
}
