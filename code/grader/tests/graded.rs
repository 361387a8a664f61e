//! An owner's edit of an algorithm passes the grader of its project, whose workloads and scripts no other judge has.

use distsys::scenarios::scenarios;
use grader::{Effort, InProcess, Why, judge, watched};
use std::{env, thread};
use templates::Template;

mod edited {
    use super::*;

    /// Without an edit it grades one project briefly, so that the test itself stays in working order.
    #[test]
    fn algorithms_pass_the_graders_of_their_projects() {
        let (names, effort) = match env::var("DISTSYS_EDITED") {
            Ok(names) => (names, Effort::Usual),
            Err(_) => ("gossip".to_owned(), Effort::Quick),
        };
        let threads = thread::available_parallelism().map_or(1, usize::from);
        for scenario in scenarios() {
            let is_edited = names.split_whitespace().any(|name| name == scenario.name);
            let Some(template) = Template::of_scenario(scenario.name).ok().filter(|_| is_edited)
            else {
                continue;
            };
            let scenario = &watched(scenario);
            let player = &mut InProcess { scenario, threads };
            let failure = judge(template, scenario, effort, player, &mut |_, _, _| {});
            let Some(failure) = failure.expect("its runs fit") else { continue };
            let mut why = format!("{:?}", failure.why);
            if let Why::Broken(name) = &failure.why
                && let Some(violation) =
                    failure.run.verdict(scenario).expect("it fits").violation(name)
            {
                why = format!("it breaks {name}: {violation}");
            }
            let run = serde_json::to_string(&failure.run).expect("a run is plain data");
            panic!(
                "{} fails step {} of its grader: {why}\nThe run: {run}",
                scenario.name,
                failure.step + 1
            );
        }
    }
}
