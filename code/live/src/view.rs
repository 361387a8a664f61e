//! Changes to the answers of the lab, for a builder's code.

use distsys::scenarios::{Run, Scenario};
use distsys::spec::Kind;
use serde_json::{Value, json};

/// The end of the lab's note on a run that is outside the algorithm's model.
const UNPROMISED: &str = "nothing was guaranteed.";

/// Returns an answer of the lab with its view adapted, if it has one. `own` is the project's scenario.
pub(crate) fn adapted(answer: String, own: &Scenario) -> String {
    let Ok(mut json) = serde_json::from_str::<Value>(&answer) else { return answer };
    let place =
        ["/ok/view", "/ok"].into_iter().find(|it| json.pointer(&format!("{it}/stages")).is_some());
    let Some(view) = place.and_then(|place| json.pointer_mut(place)) else { return answer };
    for trip in all(&mut view["stages"]).flat_map(|stage| all(&mut stage["trips"])) {
        trip["says"] = json!(in_whole_fields(trip["says"].as_str().unwrap_or_default()));
    }
    judge_by_assumptions(view, own);
    json.to_string()
}

fn all(list: &mut Value) -> impl Iterator<Item = &mut Value> {
    list.as_array_mut().into_iter().flatten()
}

/// Ends a label that was cut, such as `Vote(term=1, gr…`, after its last whole field.
fn in_whole_fields(label: &str) -> String {
    let Some((name, fields)) = label.strip_suffix('…').and_then(|it| it.split_once('(')) else {
        return label.to_owned();
    };
    let fields = fields.split_inclusive(',');
    let whole: String =
        fields.take_while(|it| it.ends_with(',') && !it.contains(['(', '[', ')'])).collect();
    format!("{name}({})", format!("{whole} …").trim_start())
}

/// The lab guarantees all or nothing. This applies each guarantee under its own assumptions, as the grader does.
fn judge_by_assumptions(view: &mut Value, own: &Scenario) -> Option<()> {
    let run: Run = serde_json::from_value(view["state"]["run"].clone()).ok()?;
    let is_ours = [own.name, crate::project::WORKED].contains(&&*run.subject);
    let notes = view["notes"].as_array_mut().filter(|_| is_ours)?;
    let note =
        notes.iter().position(|it| it.as_str().is_some_and(|it| it.ends_with(UNPROMISED)))?;
    if grader::excuse(own, &run, Kind::Safety).ok()?.is_some() {
        return None;
    }
    let Some(reason) = grader::excuse(own, &run, Kind::Liveness).ok()? else {
        notes.remove(note);
        return Some(());
    };
    notes[note] =
        json!(format!("Safety is guaranteed in this run, but progress is not: {reason}."));
    for verdict in all(&mut view["verdicts"]).filter(|it| it["verdict"] == "broken") {
        if own.promises.iter().any(|it| verdict["name"] == it.name && it.kind == Kind::Liveness) {
            (verdict["verdict"], verdict["why"]) =
                (json!("open"), json!("not guaranteed in this run"));
            verdict["records"] = json!([]);
        }
    }
    Some(())
}

#[cfg(test)]
mod tests {
    use super::*;
    use distsys::scenarios::scenarios;
    use lab::{State, labs::CONSENSUS};

    #[test]
    fn a_label_ends_after_a_whole_field() {
        assert_eq!(in_whole_fields("Vote(term=1, gr…"), "Vote(term=1, …)");
        assert_eq!(in_whole_fields("Append(term=10,…"), "Append(term=10, …)");
        assert_eq!(in_whole_fields("RequestVote(ter…"), "RequestVote(…)");
        assert_eq!(in_whole_fields("Vote(T1, Yes)"), "Vote(T1, Yes)");
    }

    #[test]
    fn raft_must_be_safe_in_a_network_that_loses_everything() {
        let raft = scenarios().into_iter().find(|it| it.name == "raft").unwrap();
        let mut state = State::of(&CONSENSUS.labs[0]);
        state.run.faults = "loss=100%".parse().unwrap();
        let question = json!({ "Show": { "state": state, "prefix": "" } }).to_string();
        let answer = lab::answer(&CONSENSUS, &question);
        assert!(answer.contains(UNPROMISED));
        let answer = adapted(answer, &raft);
        assert!(answer.contains("Safety is guaranteed in this run, but progress is not"));
        assert!(!answer.contains(UNPROMISED) && !answer.contains(r#""verdict":"broken""#));
    }
}
