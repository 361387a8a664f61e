//! Parses the names and the metadata that learning platforms put into a download.

use regex_lite::{Captures, Regex};
use std::collections::BTreeMap;
use std::sync::LazyLock;
use yaml_rust2::{Yaml, YamlLoader};

/// See `mod/assign/classes/downloader.php` in Moodle. The default group has no ID.
static MOODLE: LazyLock<Regex> =
    pattern!(r"^(?<name>.+?)(_(?<id>\d+))?_assignsubmission_[a-z]+_?(?<file>.*)$");
/// See `lib/content_zipper.rb` in Canvas. The second number identifies the file.
static CANVAS: LazyLock<Regex> = pattern!(
    r"^((?<name>[^ .]*?)_)??(?<late>(LATE|late)_)?(?<id>\d+|anon_[[:alnum:]]+)_(\d+_(?<file>.+)|(text|link)\.html)$"
);
static BLACKBOARD: LazyLock<Regex> =
    pattern!(r"^(?<owner>.+?_(?<id>[^_]+))_attempt_(?<time>\d{4}(-\d\d){5})(\.txt|_(?<file>.+))$");
/// The first line of Blackboard's receipt, such as `Name: Ada Ng (ang)`, in any language.
static RECEIPT: LazyLock<Regex> = pattern!(r"^[^:]+:\s*(?<name>.*) \((?<id>[^()]+)\)\s*$");

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Student {
    pub(super) name: String,
    pub(super) id: String,
}

/// A platform whose worksheet can be filled in.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Platform {
    Moodle,
    Canvas,
}

/// The meaning of the name of a file or folder.
#[derive(Debug, Default)]
pub(super) struct Label {
    /// A text that all files of one student share, and no others.
    pub(super) owner: String,
    pub(super) student: Student,
    /// The name that the student gave the file. It is empty if the platform has made the file or folder.
    pub(super) file: String,
    /// The time of the attempt, which sorts as text. Only Blackboard has it.
    pub(super) attempt: String,
    pub(super) is_late: bool,
    pub(super) platform: Option<Platform>,
    /// Whether a student might have chosen such a name, as in `lab_1_2_main.py`.
    pub(super) may_be_chance: bool,
}

impl Label {
    /// Parses a name from Moodle, Blackboard or Canvas.
    pub(super) fn parse(name: &str) -> Option<Self> {
        let certain = MOODLE.captures(name).or_else(|| BLACKBOARD.captures(name));
        let may_be_chance = certain.is_none();
        let found = certain.or_else(|| CANVAS.captures(name))?;
        let student = student_in(&found);
        if may_be_chance && found.name("name").is_none() && !student.id.starts_with("anon") {
            return None;
        }
        let moodle = MOODLE.is_match(name).then_some(Platform::Moodle);
        Some(Label {
            owner: format!("{} {} {}", part(&found, "owner"), student.name, student.id),
            student,
            file: part(&found, "file"),
            attempt: part(&found, "time"),
            is_late: found.name("late").is_some(),
            platform: moodle.or(may_be_chance.then_some(Platform::Canvas)),
            may_be_chance,
        })
    }

    pub(super) fn is_receipt(&self) -> bool {
        !self.attempt.is_empty() && self.file.is_empty()
    }
}

fn part(found: &Captures, name: &str) -> String {
    found.name(name).map_or("", |it| it.as_str()).into()
}

fn student_in(found: &Captures) -> Student {
    let id = part(found, "id");
    Student { name: found.name("name").map_or(&*id, |it| it.as_str()).into(), id }
}

/// Returns the student whom a receipt of Blackboard names.
pub(super) fn blackboard_student(receipt: &[u8]) -> Option<Student> {
    let (receipt, _) = shell::decode_lossy(receipt);
    Some(student_in(&RECEIPT.captures(receipt.lines().next()?)?))
}

/// Returns the login in the name of a repository that `gh classroom clone student-repos` has put into this folder.
pub(super) fn github_login<'a>(folder: &str, repository: &'a str) -> Option<&'a str> {
    repository.strip_prefix(folder.strip_suffix("-submissions")?)?.strip_prefix('-')
}

/// The members of each submission, by the name of its folder.
pub(super) type Groups = BTreeMap<String, Vec<Student>>;

/// Parses Gradescope's metadata.
pub(super) fn gradescope_groups(metadata: &[u8]) -> Option<Groups> {
    let (metadata, _) = shell::decode_lossy(metadata);
    let documents = YamlLoader::load_from_str(&metadata).ok()?;
    let mut groups = Groups::new();
    for (folder, submission) in documents.first()?.as_hash()? {
        if let Some(members) = submission[":submitters"].as_vec().filter(|it| !it.is_empty()) {
            groups.insert(scalar(folder)?, members.iter().map(submitter).collect());
        }
    }
    Some(groups)
}

fn submitter(member: &Yaml) -> Student {
    let id = scalar(&member[":sid"]).or_else(|| scalar(&member[":email"]));
    Student { name: scalar(&member[":name"]).unwrap_or_default(), id: id.unwrap_or_default() }
}

fn scalar(value: &Yaml) -> Option<String> {
    match value {
        Yaml::String(text) | Yaml::Real(text) if !text.is_empty() => Some(text.clone()),
        Yaml::Integer(number) => Some(number.to_string()),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::class::tests::random_text;

    #[test]
    fn any_student_and_file_are_read_back() {
        let mut random = fastrand::Rng::with_seed(2);
        for _ in 0..200 {
            let name = random_text(&mut random, &["a", "ë", "李", "late", "x7", "b_c"]);
            let file = random_text(&mut random, &["main", "_1", "_2_", " ", "_LATE", ".py"]);
            let id = random.u32(..).to_string();
            let student = Student { name: name.clone(), id: id.clone() };
            for text in [
                format!("{name}_{id}_assignsubmission_file_{file}"),
                format!("{name}_LATE_{id}_9_{file}"),
                format!("x{name}_{id}_9_{file}"),
                format!("Lab_1_2_{name}_{id}_attempt_2026-01-02-03-04-05_{file}"),
            ] {
                let label = Label::parse(&text).unwrap();
                assert_eq!((&label.student.id, &label.file), (&id, &file), "{text}");
                assert!(label.student.name.ends_with(&name) || !label.attempt.is_empty());
            }
            let receipt = format!("Name: {name} ({id})\r\nAssignment: Lab (1)");
            assert_eq!(blackboard_student(receipt.as_bytes()).unwrap(), student);
            let metadata = format!("s:\n  :submitters:\n  - :name: {name}\n    :sid: {id}\n");
            assert_eq!(gradescope_groups(metadata.as_bytes()).unwrap()["s"], [student]);
            // A truncated file must not cause a panic.
            gradescope_groups(&metadata.as_bytes()[..random.usize(..metadata.len())]);
        }
    }
}
