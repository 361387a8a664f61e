//! How many random runs the tests try, and whose code they test.

/// Returns whether an owner has edited the algorithms, so that only their guarantees can be expected.
pub fn edited() -> bool {
    std::env::var_os("DISTSYS_EDITED").is_some()
}

/// Returns whether the long searches are requested: `cargo book test --thorough`.
pub fn thorough() -> bool {
    std::env::var_os("DISTSYS_THOROUGH").is_some()
}

/// Returns whether the tests leave out repetitions, as they do unless more is requested. Golden files are written with
/// all seeds, because pages show their figures.
pub fn quick() -> bool {
    !thorough() && ["DISTSYS_FULL", "BLESS"].iter().all(|name| std::env::var_os(name).is_none())
}

/// Returns how many of these seeds to try: all, or a quarter in a quick test.
pub fn share_of(seeds: u64) -> u64 {
    if quick() { seeds.div_ceil(4) } else { seeds }
}

/// Returns the number of seeds to try: the [share of](share_of) `usual`, or `most` in a thorough test.
pub fn seeds(usual: u64, most: u64) -> u64 {
    if thorough() { most } else { share_of(usual) }
}

/// Returns whether the tests try the usual numbers of seeds, whose results the pages show.
pub fn usual() -> bool {
    !thorough() && !quick()
}

/// Returns the names of the scenarios that run edited code.
pub fn edited_scenarios() -> Vec<String> {
    let names = std::env::var_os("DISTSYS_EDITED").unwrap_or_default();
    names.to_string_lossy().split_whitespace().map(String::from).collect()
}
