//! In every figure, a lost packet heads for its receiver, and no delivered packet crosses the line of a cut. The check
//! reads only the SVG, where an arrow's tooltip or the file's transcript names its receiver.

use crate::wording::FOLDERS;
use std::fs;
use tests::golden;

/// Returns the text after each occurrence of `start`, up to `end`.
fn between<'a>(text: &'a str, start: &'a str, end: &'a str) -> impl Iterator<Item = &'a str> {
    text.split(start).skip(1).filter_map(move |it| it.split(end).next())
}

/// Returns the numbers of each path of this class.
fn paths(svg: &str, class: &str) -> Vec<Vec<f64>> {
    let numbers = |path: &str| {
        let way = between(path, " d=\"", "\"").next().unwrap();
        way.split([' ', 'M', 'L', 'V', 'C', 'Z']).filter_map(|it| it.parse().ok()).collect()
    };
    let has_class = |path: &&str| path.split(['"', ' ']).next() == Some(class);
    between(svg, "<path class=\"", ">").filter(has_class).map(numbers).collect()
}

/// Returns the name of the first node beyond `end`, as seen from `start`.
fn next_node(svg: &str, start: f64, end: f64) -> &str {
    let names = between(svg, "<text class=\"run-name\" x=\"", "<").map(|it| {
        let x: f64 = it.split('"').next().unwrap().parse().unwrap();
        ((x - end) * (end - start), it.split_once('>').unwrap().1)
    });
    names.filter(|it| it.0 > 0.0).min_by(|a, b| a.0.total_cmp(&b.0)).map_or("no node", |it| it.1)
}

/// Returns the sentence of an arrow.
fn sentence<'a>(arrow: &'a str, file: &'a str) -> Option<&'a str> {
    between(arrow, "<title>", "</title>").next().or_else(|| {
        let index = between(arrow, "data-index=\"", "\"").next()?;
        let mut transcript = between(file, "<metadata>", "</metadata>").next()?.lines();
        transcript.rfind(|line| line.split(' ').next() == Some(index))
    })
}

fn faults(svg: &str, file: &str) -> Vec<String> {
    let cuts = paths(svg, "run-cut");
    let fault = |arrow| {
        let says = sentence(arrow, file).unwrap_or_default();
        // A packet to its own sender is a curve.
        let [x0, y0, x1, y1] = paths(arrow, "run-way").first()?[..] else { return None };
        if arrow.contains("run-cross") {
            let node = next_node(svg, x0, paths(arrow, "run-aim").first().map_or(x1, |it| it[2]));
            let receiver = says.rsplit(" to ").next().unwrap();
            let is_right = receiver == node || receiver == format!("the {node}");
            return (!is_right).then(|| format!("heads for {node}: {says}"));
        }
        let crosses = |cut: &Vec<f64>| {
            let part = (cut[0] - x0) / (x1 - x0);
            (0.0..=1.0).contains(&part) && (cut[1]..=cut[2]).contains(&(y0 + part * (y1 - y0)))
        };
        cuts.iter().any(crosses).then(|| format!("crosses a cut: {says}"))
    };
    between(svg, "<g class=\"run-arrow", "</g>").filter_map(fault).collect()
}

#[test]
fn lost_packets_head_for_their_receivers_and_no_others_cross_a_cut() {
    let files = FOLDERS.iter().flat_map(|it| fs::read_dir(golden::path(it)).unwrap().flatten());
    let files = files
        .map(|it| it.path())
        .filter(|it| it.extension().is_some_and(|it| it == "html" || it == "svg"));
    let (mut lost, mut cuts, mut found) = (0, 0, Vec::new());
    for file in files.chain([golden::path("../../tools/pages/runs.json")]) {
        let text = fs::read_to_string(&file).unwrap().replace("\\\"", "\"");
        let name = file.file_name().unwrap().to_string_lossy();
        for svg in between(&text, "<svg", "</svg>") {
            lost += paths(svg, "run-cross").len();
            cuts += paths(svg, "run-cut").len();
            found.extend(faults(svg, &text).iter().map(|fault| format!("{name}: {fault}")));
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
    assert!(lost > 200 && cuts > 10, "only {lost} lost packets and {cuts} cuts were found");
}
