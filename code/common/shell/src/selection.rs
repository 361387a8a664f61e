//! The options of Rust's test harness, for test programs that have a `main` of their own. `cargo test NAME` and nextest
//! pass these options to every test program.

/// The options whose value is the next argument, and so is no filter.
const WITH_VALUE: [&str; 6] =
    ["--format", "--color", "--test-threads", "--logfile", "--shuffle-seed", "-Z"];

/// Returns those of the tests that the arguments ask to run. With `--list`, prints them instead, and returns none.
pub fn selected_tests<'a>(
    names: &[&'a str],
    arguments: impl IntoIterator<Item = std::ffi::OsString>,
) -> Vec<&'a str> {
    let arguments = arguments.into_iter().map(|it| it.to_string_lossy().into_owned());
    let arguments: Vec<_> = arguments.collect();
    let selected = select(names, &arguments);
    if arguments.iter().any(|argument| argument == "--list") {
        selected.iter().for_each(|name| println!("{name}: test"));
        return Vec::new();
    }
    if selected.is_empty() {
        println!("running 0 tests; filtered out: {}", names.join(", "));
    }
    selected
}

fn select<'a>(names: &[&'a str], arguments: &[String]) -> Vec<&'a str> {
    let has = |option: &str| arguments.iter().any(|argument| argument == option);
    let (mut wanted, mut skipped) = (Vec::new(), Vec::new());
    let mut rest = arguments.iter().map(String::as_str);
    while let Some(argument) = rest.next() {
        match argument {
            "--skip" => skipped.extend(rest.next()),
            option if WITH_VALUE.contains(&option) => drop(rest.next()),
            option if option.starts_with('-') => skipped.extend(option.strip_prefix("--skip=")),
            filter => wanted.push(filter),
        }
    }
    let matches = |name: &str, filters: &[&str]| {
        filters.iter().any(|&it| if has("--exact") { name == it } else { name.contains(it) })
    };
    // None of these tests is marked as ignored.
    let runs = |name: &&str| {
        (wanted.is_empty() || matches(name, &wanted))
            && !matches(name, &skipped)
            && !has("--ignored")
    };
    names.iter().copied().filter(runs).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filters_select_what_they_select_in_other_test_programs() {
        for (arguments, selected) in [
            ("", "loop long_loop panic"),
            ("--nocapture --test-threads 2 --format terse", "loop long_loop panic"),
            ("loop", "loop long_loop"),
            ("--exact loop --nocapture", "loop"),
            ("long pan", "long_loop panic"),
            ("--skip loop", "panic"),
            ("--skip=loop --exact", "long_loop panic"),
            ("--ignored", ""),
            ("raft", ""),
        ] {
            let words: Vec<_> = arguments.split_whitespace().map(str::to_owned).collect();
            let found = select(&["loop", "long_loop", "panic"], &words);
            assert_eq!(found.join(" "), selected, "{arguments}");
        }
    }
}
