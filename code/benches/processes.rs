//! The processor time of other programs, which Linux reports in `/proc`.

use std::fs;

/// The processor time, in seconds, of all programs that this one has started and that have ended.
pub fn children() -> Result<f64, String> {
    times("self").map(|(_, ended)| ended)
}

/// The processor time of this program and of all below it, ended or not.
pub fn below(process: u32) -> Result<f64, String> {
    let (own, ended) = times(&process.to_string())?;
    // Each thread lists the children that it has started.
    let threads = fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten();
    let children: String =
        threads.filter_map(|it| fs::read_to_string(it.path().join("children")).ok()).collect();
    let ids = children.split_whitespace().filter_map(|id| id.parse().ok());
    Ok(ids.filter_map(|id| below(id).ok()).sum::<f64>() + own + ended)
}

/// The processor time of a program, and of its children that have ended. The system counts in hundredths of a second.
fn times(process: &str) -> Result<(f64, f64), String> {
    let text = fs::read_to_string(format!("/proc/{process}/stat"));
    let text = text.map_err(|error| format!("this needs Linux: {error}"))?;
    // The name of the program is in brackets, and may hold spaces.
    let fields: Vec<_> = text.rsplit(") ").next().unwrap_or_default().split(' ').collect();
    let ticks =
        |index: usize| fields.get(index).and_then(|field| field.parse::<f64>().ok()).unwrap_or(0.0);
    Ok(((ticks(11) + ticks(12)) / 100.0, (ticks(13) + ticks(14)) / 100.0))
}
