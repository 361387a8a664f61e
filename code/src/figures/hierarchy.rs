//! Draws services as boxes, with arrows from each service to the next weaker ones, which it implies.

use super::drawing::{escape, identifier};
use super::figure::framed;
use super::layout::measure::text_width;
use std::collections::{BTreeMap, BTreeSet};

/// Services with all services that each can replace, in the format of [`hierarchy`](contract::service::hierarchy).
pub type Services = [(&'static str, Vec<&'static str>)];

const BOX: (i32, i32) = (124, 38);
const GAP: (i32, i32) = (34, 26);
const MARGIN: i32 = 8;

/// Returns a figure for a page with the services whose names end with `word`. `id` must be unique on the page.
pub fn figure(id: &str, caption: &str, services: &Services, word: &str) -> String {
    let is_wanted = |name: &str| name.ends_with(word);
    let wanted = services.iter().filter(|(name, _)| is_wanted(name)).cloned();
    let wanted: Vec<_> = wanted.collect();
    framed(id, &picture(&identifier(id), caption, &wanted, word), caption)
}

fn picture(id: &str, title: &str, services: &Services, word: &str) -> String {
    let places = places(services);
    let top = places.values().map(|(level, _)| *level).max().unwrap_or(0);
    let at = |name: &str| {
        let (level, lane) = places[name];
        (MARGIN + lane * (BOX.0 + GAP.0), MARGIN + (top - level) * (BOX.1 + GAP.1))
    };
    let right = places.keys().map(|name| at(name).0 + BOX.0).max().unwrap_or(0) + MARGIN;
    let bottom = places.keys().map(|name| at(name).1 + BOX.1).max().unwrap_or(0) + MARGIN;
    let told = arrows(services);
    let told: Vec<_> = told
        .iter()
        .map(|(weak, strong)| format!("{} implies {}", short(strong, word), short(weak, word)))
        .collect();
    let mut svg = format!(
        "<svg class=\"run-svg\" width=\"{right}\" height=\"{bottom}\" viewBox=\"0 0 {right} {bottom}\" role=\"img\" \
         aria-labelledby=\"{id}-title {id}-desc\">\n<title id=\"{id}-title\">{}</title>\n\
         <desc id=\"{id}-desc\">{}.</desc>\n",
        escape(title),
        escape(&told.join("; "))
    );
    for (weak, strong) in arrows(services) {
        svg += &arrow(at(strong), at(weak));
    }
    for (name, _) in services {
        let ((x, y), label) = (at(name), short(name, word));
        assert!(text_width(&label) < BOX.0, "{label} is too wide");
        svg += &format!(
            "<rect class=\"run-note\" x=\"{x}\" y=\"{y}\" width=\"{}\" height=\"{}\" rx=\"5\"/>\n\
             <text x=\"{}\" y=\"{}\">{}</text>\n",
            BOX.0,
            BOX.1,
            x + BOX.0 / 2,
            y + BOX.1 / 2 + 5,
            escape(&label)
        );
    }
    svg + "</svg>\n"
}

/// Returns the pairs of a service and the next stronger service.
fn arrows(services: &Services) -> Vec<(&'static str, &'static str)> {
    let below = |name: &'static str| {
        let listed = services.iter().find(|(it, _)| *it == name);
        listed
            .into_iter()
            .flat_map(move |(_, weaker)| weaker.iter().copied().filter(move |it| *it != name))
    };
    let mut arrows = Vec::new();
    for (strong, _) in services {
        for weak in below(strong) {
            if !below(strong).any(|between| below(between).any(|it| it == weak)) {
                arrows.push((weak, *strong));
            }
        }
    }
    arrows
}

/// Returns the level (number of arrows from the bottom) and the lane of each service.
fn places(services: &Services) -> BTreeMap<&'static str, (i32, i32)> {
    let arrows = arrows(services);
    let mut places: BTreeMap<&'static str, (i32, i32)> = BTreeMap::new();
    let mut taken = BTreeSet::new();
    while places.len() < services.len() {
        let before = places.len();
        for (name, _) in services {
            let below: Vec<_> = arrows.iter().filter(|(_, strong)| strong == name).collect();
            let known: Vec<_> = below.iter().filter_map(|(weak, _)| places.get(weak)).collect();
            if places.contains_key(name) || known.len() < below.len() {
                continue;
            }
            let level = known.iter().map(|(level, _)| level + 1).max().unwrap_or(0);
            let mut lane = known.iter().map(|(_, lane)| *lane).min().unwrap_or(0);
            while !taken.insert((level, lane)) {
                lane += 1;
            }
            places.insert(name, (level, lane));
        }
        // Services that imply each other in a cycle have no place.
        if places.len() == before {
            break;
        }
    }
    places
}

/// Draws an arrow from the stronger service down to the weaker one. It ends at the top of a box in the same lane or in
/// one further right, and else at the right side.
fn arrow(strong: (i32, i32), weak: (i32, i32)) -> String {
    let middle = |left: i32| left + BOX.0 / 2;
    let (way, head) = if weak.0 < strong.0 {
        let (x, y) = (weak.0 + BOX.0, weak.1 + BOX.1 / 2);
        let way = format!("M{} {}V{y}H{}", middle(strong.0), strong.1 + BOX.1, x + 9);
        (way, format!("M{x} {y}L{} {}V{}Z", x + 10, y - 5, y + 5))
    } else {
        let (x, y) = (middle(weak.0), weak.1);
        let start = if weak.0 > strong.0 {
            format!("M{} {}H{x}", strong.0 + BOX.0, strong.1 + BOX.1 / 2)
        } else {
            format!("M{x} {}", strong.1 + BOX.1)
        };
        (format!("{start}V{}", y - 9), format!("M{x} {y}L{} {}H{}Z", x - 5, y - 10, x + 5))
    };
    format!(
        "<g class=\"run-arrow\"><path d=\"{way}\"/><path class=\"run-head\" d=\"{head}\"/></g>\n"
    )
}

/// Returns the name in words, without the common ending: `FifoTotalOrderBroadcast` becomes "FIFO-total order".
fn short(name: &str, word: &str) -> String {
    let mut text = String::new();
    for c in name.trim_end_matches(word).chars() {
        if c.is_uppercase() && !text.is_empty() {
            text.push(' ');
        }
        text.extend(c.to_lowercase());
    }
    text.replace("fifo total", "FIFO-total").replace("fifo", "FIFO")
}
