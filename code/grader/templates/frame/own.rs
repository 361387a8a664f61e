// Your own tests. Which bugs do they catch? In the notebook's folder, type
// `cargo book grade FOLDER --tests` to try them on broken variants and on correct solutions.

use distsys::scenarios::{Run, Scenario};
use distsys::service::*;
use distsys::sim::erased::ServiceTerms;
use distsys::sim::{FaultMenu, Network, Trace, What};
use distsys::spec::{Verdict, Violation};
use grader::OwnTests;
use std::process::ExitCode;

/// Checks a guarantee that every correct solution keeps in every run. This first version finds nodes
/// that deliver something before the first request. You can do better.
fn property(trace: &Trace<ServiceTerms<FifoLink<String>>>) -> Verdict {
    let mut asked = 0;
    for (index, record) in trace.records.iter().enumerate() {
        match &record.what {
            What::Request { .. } => asked += 1,
            What::Deliver { .. } if asked == 0 => {
                return Err(Violation {
                    explanation: format!(
                        "node {} delivers, and nothing was asked yet",
                        record.node
                    ),
                    records: vec![index as u64],
                });
            }
            _ => {}
        }
    }
    Ok(())
}

/// Makes a run that reveals bugs. This first version leaves everything to chance, from seed 1 on,
/// in a network that loses and duplicates packets. You can do better: `with_script` decides what
/// happens.
fn scenario(given: &Scenario) -> Run {
    Run::new(given, 1).with_faults(FaultMenu::of_network(Network::fair_loss()))
}

fn main() -> ExitCode {
    OwnTests::<FifoLink<String>> { property, scenario }
        .main(zoo::mutants_of("fifo-link"), zoo::correct("fifo-link"))
}
