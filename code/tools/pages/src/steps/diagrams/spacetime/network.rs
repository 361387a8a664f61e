//! Partitions: the lines that cut and heal links, and their effect on a picture.

use std::collections::BTreeSet;

use figures::sketch::{Cut, Event, Kind, Sketch};

use crate::steps::diagrams::lines::{is_among, listed, split_all};
use crate::steps::diagrams::names::{Names, place_of};

/// Words that cut or heal links.
pub(super) const CUTS: &str =
    "partition|partitioned|netsplit|isolate|isolated|disconnected|unreachable|cut";
pub(super) const HEALS: &str = "heal|heals|healed|reconnect|reconnects|reconnected|rejoins";
/// Words that do so only together with one of the [`NOUNS`].
const BREAKS: &str = "split|splits|partitions|fails|breaks|down";
const REPAIRS: &str = "end|ends|over|restored|repaired|resolved|recovers|back|up";
const NOUNS: &str = "partition|netsplit|network|link|connection";
const FILLERS: &str = "the|is|are|gets|goes|comes|of|off|into|between|again";

const FORMS: &str = "write `partition A | B, C`, `A is cut off` or `partition heals`, \
                     or `A: any text` for an event at a node";

/// A line that cuts or heals the links between groups. One group stands against all other nodes; none means all links.
#[derive(Debug)]
pub(super) struct Change<'a> {
    heals: bool,
    groups: Vec<Vec<&'a str>>,
}

impl<'a> Change<'a> {
    /// Reads a line, if it is about the network.
    pub(super) fn read(line: &'a str, names: &mut Names<'a>) -> Result<Option<Self>, String> {
        let mut words = Vec::new();
        let parts = split_all(line, &["|", " / ", " from ", " vs ", " with ", " to ", "}", "]"]);
        let mut parts: Vec<_> =
            parts.into_iter().map(|it| names_in(it, names, &mut words)).collect();
        parts.retain(|part| !part.is_empty());
        let has = |list| words.iter().any(|word| is_among(word, list));
        let heals = has(HEALS) || (has(NOUNS) && has(REPAIRS));
        if !(heals || has(CUTS) || (has(BREAKS) && (has(NOUNS) || line.contains('|')))) {
            return Ok(None);
        }
        if parts.len() == 1 && has("between|into|link|connection") {
            let pair = split_all(parts[0], &[" and "]);
            parts = if pair.len() > 1 { pair } else { split_all(parts[0], &["-", "–", ","]) };
        }
        if (parts.is_empty() && !heals) || (parts.len() == 1 && line.contains('|')) {
            return Err(format!("a side of the partition is missing: {FORMS}"));
        }
        let groups = parts.into_iter().map(|part| group(part, names));
        let groups: Vec<_> = groups.collect::<Result<_, _>>()?;
        let mut seen = BTreeSet::new();
        match groups.concat().into_iter().find(|&name| !seen.insert(name)) {
            Some(name) => Err(format!("`{name}` is named twice: put it on one side only")),
            None => Ok(Some(Change { heals, groups })),
        }
    }

    /// Returns the names on each side.
    fn sides<'b>(&'b self, nodes: &'b [String]) -> Vec<Vec<&'b str>> {
        let nodes = nodes.iter().map(String::as_str);
        match &self.groups[..] {
            [] => nodes.map(|node| vec![node]).collect(),
            [one] => vec![one.clone(), nodes.filter(|node| !one.contains(node)).collect()],
            groups => groups.to_vec(),
        }
    }
}

/// Moves the words about the network from both ends of a text to `words`, and returns the rest.
fn names_in<'a>(mut text: &'a str, names: &Names, words: &mut Vec<&'a str>) -> &'a str {
    let lists = [CUTS, HEALS, BREAKS, REPAIRS, NOUNS, FILLERS];
    let is_word = |word: &str| lists.iter().any(|list| is_among(word, list)) && !names.knows(word);
    loop {
        text = text.trim_matches([' ', ',', ':', '{', '[', '(', ')']);
        let first = text.split_once([' ', ':', '(']).unwrap_or((text, ""));
        let last = text.rsplit_once(' ').map_or(first, |(rest, word)| (word, rest));
        let first = if names.at_start(text).is_some() { last } else { first };
        match [first, last].into_iter().find(|(word, _)| is_word(word)) {
            Some((word, rest)) if !names.knows(text) => {
                words.push(word);
                text = rest;
            }
            _ => return text,
        }
    }
}

/// Reads the names on one side.
fn group<'a>(list: &'a str, names: &mut Names<'a>) -> Result<Vec<&'a str>, String> {
    let mut group = Vec::new();
    for part in split_all(list, &[",", " and ", "{"]) {
        for name in if names.knows(part) { vec![part] } else { part.split(' ').collect() } {
            if !names.knows(name) {
                return Err(format!("`{name}` is no node of this diagram: {FORMS}"));
            }
            group.push(names.mention(name)?);
        }
    }
    Ok(group)
}

/// The links that are cut, each with its lower node first.
type Links = BTreeSet<(usize, usize)>;

/// The state of the links after each event that changed it.
#[derive(Default)]
pub(super) struct Network(Vec<(usize, Links)>);

impl Network {
    /// Returns the place of the line that stops a message, if its link has been cut ever since it was `sent`.
    pub(super) fn obstacle(&self, from: usize, to: usize, sent: usize) -> Option<usize> {
        let (low, high) = (from.min(to), from.max(to));
        let since = &self.0[self.0.iter().rposition(|&(event, _)| event < sent)?..];
        let on_way = gaps(&since.last()?.1).into_iter().filter(|gap| (low..high).contains(gap));
        let nearest = on_way.min_by_key(|gap| gap.abs_diff(from));
        nearest.filter(|_| since.iter().all(|(_, links)| links.contains(&(low, high))))
    }

    /// Applies a change, and adds its event and its lines to the sketch.
    pub(super) fn change(&mut self, change: &Change, sketch: &mut Sketch) -> Result<(), String> {
        let before = self.0.last().map_or_default(|(_, links)| links.clone());
        let links = changed(before.clone(), change, &sketch.nodes);
        let (old, new) = (gaps(&before), gaps(&links));
        let (more, fewer) = if change.heals { (&old, &new) } else { (&new, &old) };
        let Some(&node) = more.difference(fewer).chain(more).next().filter(|_| links != before)
        else {
            return Err(if change.heals {
                "there is no partition to heal: write a line such as `partition A | B, C` \
                 before this one, or `A: any text` for an event at a node"
                    .to_owned()
            } else {
                format!("this line cuts no link that still works: {FORMS}")
            });
        };
        let (text, sentence) = described(change, &links, &sketch.nodes);
        let start = sketch.events.len();
        sketch.events.push(Event {
            node,
            kind: Kind::Network,
            stamp: String::new(),
            text,
            sentence,
        });
        // The line under the event's text begins anew, so that the text covers nothing.
        let lasts = |gap: &usize| old.contains(gap) && new.contains(gap) && *gap != node;
        for cut in sketch.cuts.iter_mut().filter(|cut| !lasts(&cut.node)) {
            cut.end.get_or_insert(start);
        }
        sketch.cuts.extend(new.iter().filter(|gap| !lasts(gap)).map(|&node| Cut {
            node,
            start,
            end: None,
        }));
        self.0.push((start, links));
        Ok(())
    }
}

/// Applies a change. Nodes on the same side of `A | B, C` can reach each other, even if they could not before.
fn changed(mut links: Links, change: &Change, nodes: &[String]) -> Links {
    let mut sides = vec![None; nodes.len()];
    for (side, names) in change.sides(nodes).iter().enumerate() {
        for name in names {
            sides[place_of(nodes, name)] = Some(side);
        }
    }
    for (low, high) in (0..nodes.len()).flat_map(|high| (0..high).map(move |low| (low, high))) {
        let Some(apart) = sides[low].zip(sides[high]).map(|(a, b)| a != b) else { continue };
        if apart && !change.heals {
            links.insert((low, high));
        } else if apart || change.groups.len() > 1 {
            links.remove(&(low, high));
        }
    }
    links
}

/// Returns the nodes that get a line to their right, so that every cut link crosses one.
fn gaps(links: &Links) -> BTreeSet<usize> {
    let mut links: Vec<_> = links.iter().copied().collect();
    links.sort_by_key(|(low, high)| high - low);
    let mut gaps = BTreeSet::new();
    for (low, high) in links {
        if gaps.range(low..high).next().is_none() {
            gaps.insert(low);
        }
    }
    gaps
}

/// Returns the text and the sentence of a change. The text names the sides if a link that works crosses a line.
fn described(change: &Change, links: &Links, nodes: &[String]) -> (String, String) {
    let sides = change.sides(nodes);
    let short = sides.iter().map(|side| side.join(", ")).collect::<Vec<_>>().join(" | ");
    let long = |word| sides.iter().map(|side| listed(side)).collect::<Vec<_>>().join(word);
    let is_wall = |&gap: &usize| {
        (0..=gap).all(|low| (gap + 1..nodes.len()).all(|high| links.contains(&(low, high))))
    };
    let verb = if change.heals { "healed" } else { "partition" };
    let text =
        if gaps(links).iter().all(is_wall) { verb.to_owned() } else { format!("{verb} {short}") };
    let sentence = match change.heals {
        true if links.is_empty() => "The partition heals".to_owned(),
        true => format!("The network reconnects {}", long(" with ")),
        false => format!("A partition separates {}", long(" from ")),
    };
    (text, sentence)
}
