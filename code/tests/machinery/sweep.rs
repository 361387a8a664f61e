//! `cargo book sweep`: the merged results of all shards equal the result of one machine.

use distsys::search::Sweep;
use std::path::PathBuf;
use tests::mutants::topic;
use tests::programs;

/// Returns whether all guarantees were kept, with the output of the command; or its error message.
fn sweep(options: &[&str]) -> Result<(bool, String), String> {
    let output = programs::run("sweep", options);
    let complaint = String::from_utf8(output.stderr.clone()).unwrap();
    match output.status.code() {
        Some(status @ (0 | 1)) => Ok((status == 0, programs::text(&output))),
        _ => Err(complaint.trim_start_matches("error: ").trim_end().to_string()),
    }
}

/// Runs the three shards of a sweep, and merges them.
fn in_shards(options: &[&str]) -> (bool, String) {
    let folder = tempfile::tempdir().unwrap();
    let files: Vec<PathBuf> =
        (1..=3).map(|shard| folder.path().join(format!("{shard}.json"))).collect();
    for (shard, file) in (1..).zip(&files) {
        let shard = format!("{shard}/3");
        let shard =
            [options, &["--shard", shard.as_str(), "--out", file.to_str().unwrap()]].concat();
        sweep(&shard).unwrap();
    }
    let files: Vec<_> = files.iter().map(|file| file.to_str().unwrap()).collect();
    let merged = sweep(&[&["--merge"], files.as_slice()].concat()).unwrap();
    let twice = sweep(&["--merge", files[0], files[0]]).unwrap_err();
    assert_eq!(twice, "shard 1/3 occurs twice");
    let (_, part) = sweep(&["--merge", files[2]]).unwrap();
    assert!(part.ends_with("without these shards of 3: 1, 2\n"), "{part}");
    merged
}

#[test]
fn shards_merge_to_the_result_of_a_single_run() {
    let options = ["reliable-link", "--seeds", "5..25", "--faults", "loss=20%"];
    let alone = sweep(&options).unwrap();
    assert!(alone.0 && alone.1.starts_with("20 runs"), "{}", alone.1);
    assert_eq!(in_shards(&options), alone);
}

#[test]
fn shards_agree_on_the_first_seed_that_breaks_a_guarantee() {
    let mutant = topic("links").mutants[0].scenario().unwrap();
    let shard = |shard, of| Sweep::of(&mutant, &mutant.hunts(), 0..12, shard, of).unwrap();
    let alone = shard(1, 1);
    assert!(alone.first.is_some(), "{alone}");
    let merged = shard(3, 3).merge(shard(1, 3)).unwrap().merge(shard(2, 3)).unwrap();
    assert_eq!(merged.to_string(), alone.to_string());
}

#[test]
fn invalid_options_are_refused_with_a_reason() {
    let told = |options: &[&str]| sweep(options).unwrap_err();
    assert!(told(&["rafd"]).starts_with("say which algorithm: "));
    assert_eq!(
        told(&["raft", "--shard", "3/2"]),
        "--shard takes a part such as 2/8, from 1/8 to 8/8"
    );
    assert_eq!(told(&["raft", "--seeds", "9..2"]), "--seeds takes a range such as 0..1000");
}
