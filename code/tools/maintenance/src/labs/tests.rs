//! Stores small modules, and unpacks them as pages do.

use std::process::Command;

use notes::fixture::Fixture;

use super::*;

/// Returns seeded bytes among which those that mean something to the format are frequent.
fn noise(seed: u64, length: usize) -> Vec<u8> {
    const PIECES: [&[u8]; 8] = [
        &[0x10],
        &[0x0b],
        &[0xe7],
        &[0x80, 0x80, 0x80, 0x80, 0],
        &[0xff, 0xff, 0x83, 0x80, 0],
        &[0x80, 0x80, 0x84, 0x80, 0],
        &[0xff, 0xff, 0xff, 0x87, 0],
        &[0x80, 0x80, 0x80, 0x88, 0],
    ];
    let piece = |index: usize| {
        let hash = hmac_sha256::Hash::hash(format!("{seed} {index}").as_bytes());
        PIECES.get(usize::from(hash[0] % 16)).map_or(vec![hash[1]], |piece| piece.to_vec())
    };
    (0..).flat_map(piece).take(length).collect()
}

/// Returns a module with a function for each seed. Their lengths lie on both sides of 128, which takes a second byte.
fn module(seeds: &[u64]) -> Vec<u8> {
    let function = |&seed: &u64| [noise(seed, 120 + seed as usize), vec![0x0b]].concat();
    wasm::module_of(&seeds.iter().map(function).collect::<Vec<_>>(), &noise(seeds[0] + 100, 300))
}

/// Two chapters. All modules have function 1, both zoos have 2, and both modules of chapter `a` have 6.
fn two_chapters() -> Modules {
    let functions: [(_, &[u64]); 4] =
        [("a", &[6, 1, 7]), ("a-zoo", &[2, 1, 6, 8]), ("b", &[9, 1, 0]), ("b-zoo", &[1, 2, 20, 1])];
    functions.map(|(name, seeds)| (name.to_owned(), module(seeds))).into()
}

fn stored(folder: &Path, compiler: &str, modules: &Modules) -> Vec<String> {
    let written = store(folder, compiler, modules).unwrap();
    written.iter().map(|(path, _)| path.file_stem().unwrap().display().to_string()).collect()
}

#[test]
fn a_rebuild_writes_only_the_scripts_that_change_and_deletes_only_its_own() {
    let fixture =
        Fixture::new(&[("code/web/lab/generated/known.js", "// Made by `cargo book bless`")]);
    let (folder, mut modules) = (folder(fixture.project()), two_chapters());
    let all = ["common", "common-zoo", "common-a", "a", "a-zoo", "b", "b-zoo"];
    assert_eq!(stored(&folder, "rustc 1", &modules), all);
    modules.insert("a".into(), module(&[3, 1, 7]));
    assert_eq!(stored(&folder, "rustc 2", &modules), ["a", "a-zoo"]);
    let text = |name| fs::read_to_string(folder.join(name)).unwrap();
    assert!(text("a.js").starts_with("// Made by `cargo book labs` with rustc 2\n"));
    assert!(text("b.js").starts_with("// Made by `cargo book labs` with rustc 1\n"));
    assert!(!folder.join("common-a.js").exists());
    assert!(folder.join("known.js").exists());
}

#[needs::tools(node)]
#[test]
fn the_scripts_of_the_pages_unpack_each_module_to_its_bytes() {
    let fixture = Fixture::new(&[]);
    let (folder, modules) = (folder(fixture.project()), two_chapters());
    store(&folder, "rustc", &modules).unwrap();
    let print = "import('./modules.mjs').then(({ unpacked }) => process.stdout.write(unpacked(...process.argv.slice(1))))";
    for (name, wasm) in &modules {
        let mut node = Command::new("node");
        node.current_dir(Project::find().unwrap().code().join("tests/browser"));
        let output = node.args(["--eval", print]).arg(&folder).arg(name).output().unwrap();
        assert!(output.stdout == *wasm, "{name}: {}", String::from_utf8_lossy(&output.stderr));
    }
}
