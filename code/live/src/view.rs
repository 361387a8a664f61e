//! Changes to the answers of the lab, for a builder's code.

use serde_json::{Value, json};

/// Returns an answer of the lab with its view adapted, if it has one.
pub(crate) fn adapted(answer: String) -> String {
    let Ok(mut json) = serde_json::from_str::<Value>(&answer) else { return answer };
    let place =
        ["/ok/view", "/ok"].into_iter().find(|it| json.pointer(&format!("{it}/stages")).is_some());
    let Some(view) = place.and_then(|place| json.pointer_mut(place)) else { return answer };
    for trip in all(&mut view["stages"]).flat_map(|stage| all(&mut stage["trips"])) {
        trip["says"] = json!(in_whole_fields(trip["says"].as_str().unwrap_or_default()));
    }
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_ends_after_a_whole_field() {
        assert_eq!(in_whole_fields("Vote(term=1, gr…"), "Vote(term=1, …)");
        assert_eq!(in_whole_fields("Append(term=10,…"), "Append(term=10, …)");
        assert_eq!(in_whole_fields("RequestVote(ter…"), "RequestVote(…)");
        assert_eq!(in_whole_fields("Vote(T1, Yes)"), "Vote(T1, Yes)");
    }
}
