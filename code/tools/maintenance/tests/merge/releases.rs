//! The promises to owners, checked against the releases themselves. A constant here could be edited along with what it guards.

use super::*;

/// The fixtures that releases have written, and the owner's own files, of which they may have changed any line.
const FROZEN: [&str; 11] = [
    "code/my_code",
    "code/net/tests/format-1",
    "code/net/tests/packets",
    "code/python/tests/released/draft.json",
    "code/tests/browser/drafts-version-1.json",
    "code/tests/browser/progress-version-1.json",
    "code/tests/browser/progress-version-2.json",
    "code/tests/released-runs.jsonl",
    "code/tools/book/tests/format-1",
    "code/tools/builder/tests/format-1",
    "src/my-code.md",
];

const HEADING: &str = "# Study and reference";
const CHAPTER: &str = "- [Ticks](ticks.md)\n";
const ADDRESS: &str = "address = \"https://ann.example.org/notes/\"";

fn last_release() -> String {
    let all = shell::read_text(Project::find().unwrap().root().join(".ci/releases")).unwrap();
    all.lines().last().unwrap().to_owned()
}

/// Returns a repository with the notebook's history, and no files.
fn cloned() -> Repository {
    let (real, clone) = (Project::find().unwrap(), Repository(Fixture::new(&[])));
    clone.git(&["init"]);
    // Git could not fetch a commit by its short name, so the clone reads the notebook's objects.
    let mut git = Command::new("git");
    git.current_dir(real.root()).env_remove("GIT_DIR");
    let objects =
        output_of(git.args(["rev-parse", "--path-format=absolute", "--git-path", "objects"]));
    clone.write(".git/objects/info/alternates", &objects);
    clone
}

/// Returns a file as the last release had it, and as it is now.
fn then_and_now(clone: &Repository, file: &str) -> [String; 2] {
    let then = clone.git(&["show", &format!("{}:{file}", last_release())]);
    let now = fs::read(Project::find().unwrap().root().join(file)).expect(file);
    [then, String::from_utf8_lossy(&now).into_owned()].map(|text| text.replace('\r', ""))
}

#[needs::tools(releases)]
#[test]
fn the_lines_that_owners_edit_and_their_neighbours_are_those_of_the_last_release() {
    let clone = cloned();
    let [then, now] = then_and_now(&clone, SUMMARY);
    let lines: Vec<_> = then.lines().collect();
    let heading = lines.iter().position(|line| *line == HEADING).unwrap();
    let around = lines[heading - 2..=heading].join("\n");
    let pages = front::course::listed_pages(&Project::find().unwrap()).unwrap();
    // In an owner's copy, these lines are theirs.
    if pages.iter().any(|page| !front::course::is_of_the_course(&format!("src/{page}"))) {
        return;
    }
    assert!(now.contains(&around), "owners add their chapters within these lines:\n{around}");
    let [then, now] = then_and_now(&clone, "book.toml");
    for owners_edit in ["\ntitle = ", "\nsolutions = "] {
        let at = then.find(owners_edit).unwrap();
        let start = then[..at].rfind('\n').map_or(0, |end| end + 1);
        let block = &then[start..at + then[at..].find("\n\n").unwrap() + 2];
        assert!(now.contains(block), "put a blank line between new lines and these:\n{block}");
    }
}

#[needs::tools(releases)]
#[test]
fn the_fixtures_and_the_owner_s_files_are_those_of_the_last_release() {
    let (clone, project) = (cloned(), Project::find().unwrap());
    let listed =
        clone.git(&[&["ls-tree", "-r", "--name-only", &last_release()], &FROZEN[..]].concat());
    assert!(listed.lines().count() > 50, "{listed}");
    for file in listed.lines() {
        let [then, now] = then_and_now(&clone, file);
        // The file of runs only grows.
        let is_kept = then == now || file.ends_with(".jsonl") && now.starts_with(&then);
        assert!(is_kept, "{file} has changed since the release");
    }
    let mut own = Vec::new();
    list_files(&project.root().join(front::owner::FOLDER), &mut own);
    let is_new = |file: &String| !listed.lines().any(|released| released == file);
    assert_eq!(own.iter().map(|(path, ..)| project.name_of(path)).find(is_new), None);
}

/// Does to a release what the tutorial and the manual describe.
fn work_as_an_owner(fork: &Repository, leaves_a_blank_line: bool) {
    fork.write("src/ticks.md", "# Ticks\n\nA tick moves a clock.\n");
    let gap = if leaves_a_blank_line { "\n" } else { "" };
    fork.replace(SUMMARY, &format!("\n\n{HEADING}"), &format!("\n{gap}{CHAPTER}\n{HEADING}"));
    let settings = fork.read("book.toml");
    let example = settings.lines().find(|line| line.starts_with("# address = ")).unwrap();
    fork.replace("book.toml", example, ADDRESS);
    fork.write("code/my_code/examples/snapshot.rs", &fork.read("code/examples/chandy_lamport.rs"));
    fork.replace(LESSON, "\n## Check yourself", "\nMy note on clocks.\n\n## Check yourself");
    fork.git(&["add", "--all"]);
    fork.git(&["commit", "--message=My notes"]);
}

#[needs::tools(releases, mdbook)]
#[test]
#[ignore = "slow"]
fn a_fork_of_the_last_release_merges_and_builds() {
    let (fork, release) = (cloned(), last_release());
    fork.git(&["checkout", "--force", "-b", "newer", &release]);
    fork.git(&["rm", "-r", "--quiet", "src", "code"]);
    fork.copy_notebook();
    fork.git(&["add", "--all"]);
    fork.git(&["commit", "--allow-empty", "--message=Newer"]);
    for leaves_a_blank_line in [true, false] {
        // An owner of the release has nothing that a newer build writes, and the release would not ignore it.
        fork.git(&["clean", "-dfqx", "--exclude=target"]);
        fork.git(&["checkout", "-B", "owner", &release]);
        work_as_an_owner(&fork, leaves_a_blank_line);
        fork.git(&["merge", "--no-edit", "newer"]);
        fork.build();
        for (file, text) in [
            ("book/ticks.html", "A tick moves"),
            ("book/ticks.html", "ann.example.org"),
            ("book/ch04-broadcast/4.1-logical-time.html", "My note on clocks."),
            ("code/my_code/examples/snapshot.rs", "Marker"),
        ] {
            assert!(fork.read(file).contains(text), "{file} lacks {text}");
        }
    }
}
