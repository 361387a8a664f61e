//! The errata laboratory: runs that fail if brief pseudocode is taken literally.

use distsys::scenarios::Run;
use distsys::sim::What;
use tests::strict::Strict;
use tests::{golden, mutants};
use zoo::{Mutant, TOPICS};

/// Mutants that follow the pseudocode literally.
const LITERAL: [&str; 7] = [
    "ft-early-votes-dropped",
    "text-identifier-used-again",
    "text-equal-positions",
    "abd-absent-is-no-answer",
    "abd-writer-begins-again",
    "lamport-order-no-acknowledgement",
    "fifo-higher-number",
];

/// Returns the lines in question, literal and repaired, without their common indentation.
fn lines(mutant: &Mutant) -> String {
    let spaces = |line: &str| line.len() - line.trim_start().len();
    let shown = |text: &str| {
        let lines: Vec<_> = text.lines().filter(|line| !line.is_empty()).collect();
        let common = lines.iter().map(|line| spaces(line)).min().unwrap_or(0);
        lines.iter().map(|line| format!("{}\n", &line[common..])).collect::<String>()
    };
    let literal = match shown(mutant.new) {
        nothing if nothing.is_empty() => "// (nothing)\n".to_string(),
        literal => literal,
    };
    format!("// Literally:\n{literal}\n// Repaired:\n{}", shown(mutant.old))
}

#[test]
fn each_literal_version_breaks_a_guarantee_in_a_small_run_and_the_repaired_one_keeps_it() {
    let mut table = String::new();
    for name in LITERAL {
        let topic =
            TOPICS.iter().find(|topic| topic.mutants.iter().any(|mutant| mutant.name == name));
        let topic = topic.unwrap();
        let (mutant, run) = topic
            .mutants
            .iter()
            .zip(mutants::smallest_runs(topic))
            .find(|(mutant, _)| mutant.name == name)
            .unwrap();
        let report = run.strict_report(&mutant.scenario().unwrap()).unwrap();
        assert!(report.breaks(mutant.breaks).is_some(), "{name}");
        let repaired = mutants::scenario(mutant.scenario);
        let same = Run { subject: mutant.scenario.to_string(), ..run };
        assert!(same.strict_report(&repaired).unwrap().breaks(mutant.breaks).is_none(), "{name}");
        let broken = report.verdicts.iter().filter(|(_, violation)| violation.is_some());
        let broken: Vec<_> = broken.map(|(guarantee, _)| guarantee.says).collect();
        let asked = report
            .trace
            .records
            .iter()
            .filter(|it| matches!(it.what, What::Request { .. }))
            .count();
        table +=
            &format!("| {} | {} | {asked} | {} |\n", repaired.title, mutant.bug, broken.join("; "));
        golden::check(&format!("errata-{name}.txt"), &lines(mutant));
    }
    golden::check("errata.md", table.trim_end());
}
