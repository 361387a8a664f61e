//! The two programs that grade a submission in Rust. `grader/apart` explains them.

use anyhow::{Context, Result};
use catalogue::Place;
use catalogue::boundary::{Boundary, IMPORTS};
use templates::Template;

/// The module of the scenarios that put below a layer whichever broadcast it asks for.
const WITH_ANY_BROADCAST: &str = "shared_data";
/// These broadcasts, each of which has a `DefaultStack`.
const BROADCASTS: [&str; 5] = [
    "BestEffortBroadcast<_>",
    "ReliableBroadcast<_>",
    "FifoBroadcast<_>",
    "CausalBroadcast<_>",
    "FifoTotalOrderBroadcast<_>",
];

/// Returns the program that has the simulator and the checks.
pub(super) fn judge(template: &Template) -> Result<String> {
    let scenario = |boundary: Boundary| {
        let made = boundary.for_judge(template.made_by()).replace("{place}", "()");
        made.replace("{name}", &format!("{:?}", template.scenario))
    };
    let usual = boundary_of(template)?;
    let mut choices = String::new();
    if module_of(template) == WITH_ANY_BROADCAST {
        for service in BROADCASTS.into_iter().filter(|service| *service != usual.uses) {
            let (name, mut other) = (service.trim_end_matches("<_>"), usual);
            other.uses = service;
            choices += &format!("if uses({name:?}) {{ {} }} else ", scenario(other));
        }
    }
    let main =
        format!("std::process::ExitCode {{ grader::run({choices}{{ {} }}) }}", scenario(usual));
    Ok(format!(
        "{}\nuse apart::judge::{{Handle, Remote, uses}};\nfn main() -> {main}\n",
        head(template)
    ))
}

/// Returns the program that has the student's code.
pub(super) fn guest(template: &Template) -> Result<String> {
    let boundary = boundary_of(template)?;
    let Boundary { implements, uses, .. } = boundary;
    // A scenario may have a stronger broadcast than the worked solution needs.
    let serve = if BROADCASTS.contains(&uses) || uses == "TotalOrderBroadcast<_>" {
        format!("serve_as_used::<{implements}, _, _>")
    } else {
        format!("serve::<{implements}, {uses}, _, _>")
    };
    let new = boundary.constructor(template.made_by(), "mine");
    let data =
        if implements == "AtomicCommit" { "node.data().clone()" } else { "Default::default()" };
    // With the scenario of `src/main.rs`, only code compiles that would in the student's project.
    let scenario = format!("fn scenario() -> Scenario {{ {} }}", template.made_of("mine"));
    let main = format!("std::io::Result<()> {{ apart::guest::{serve}({new}, |node| {data}) }}");
    Ok(format!("{}\n{scenario}\nfn main() -> {main}\n", head(template)))
}

/// The last import decides between modules of `service` and of `scenarios` that have the same name.
fn head(template: &Template) -> String {
    format!(
        "#![allow(unused)]\n{IMPORTS}\nuse distsys::scenarios::{{Scenario, {}}};",
        module_of(template)
    )
}

fn module_of(template: &Template) -> &'static str {
    template.made_by().split("::").next().unwrap_or_default()
}

fn boundary_of(template: &Template) -> Result<Boundary> {
    let mut places = catalogue::places();
    let place = places.find(|place| place.graded() == template.made_by());
    // No page edits the project "raft-reads-and-snapshots". Its boundary differs from this one only in the snapshots.
    let of_snapshots = || {
        let mut boundary = Place::of(place?.module, "raft-practical")?.boundary?;
        boundary.implements = "ReplicatedLog<String, String>";
        Some(boundary)
    };
    let boundary = place.and_then(|place| place.boundary).or_else(of_snapshots);
    boundary.with_context(|| format!("the catalogue has no boundary for {}", template.name))
}
