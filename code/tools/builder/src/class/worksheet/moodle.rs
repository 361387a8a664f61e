//! Moodle's grading worksheet, which `mod/assign/gradingtable.php` writes and `mod/assign/feedback/offline` imports.
//!
//! The headers are in the teacher's language, but the order of the columns is the same in all languages.

use super::cells::{Row, number};
use super::sheet::{Member, Sheet};
use crate::class::platforms::{Platform, Student};
use anyhow::{Context, Result, bail, ensure};

pub(super) const ADVICE: &str = "In Moodle, choose \"Upload grading worksheet\", with UTF-8 and commas. Moodle skips a row that it considers\n\
    modified since the download, so check its preview. In languages other than English, it may misread the dates.\n\
    Then fill in a fresh worksheet, and upload it with \"Allow updating records that have been modified more\n\
    recently in Moodle than in the spreadsheet\".";
/// The header of the status in common languages.
const STATUS: [&str; 4] = ["Status", "Statut", "Estado", "Stato"];
const MODIFIED: &str = "Last modified (grade)";
/// The identifier and the status always precede the group and the grade.
const LEADING_COLUMNS: usize = 2;

/// Splits an identifier such as `Participant 17` or `Teilnehmer/in17`.
fn identifier(cell: &str) -> Option<(&str, &str)> {
    let (word, id) = cell.split_at(cell.trim_end_matches(|c: char| c.is_ascii_digit()).len());
    (!word.is_empty() && !id.is_empty()).then_some((word, id))
}

pub(super) fn recognises(header: &Row, rows: &[Row]) -> bool {
    header.len() > LEADING_COLUMNS && rows.iter().any(|it| identifier(&it[0]).is_some())
}

pub(super) fn parse(header: Row, rows: Vec<Row>) -> Result<Sheet> {
    ensure!(
        position(&header, "Scale").is_none(),
        "the assignment is graded on a scale: set its grade type to Point, and download the worksheet again"
    );
    let english = position(&header, "Grade").zip(position(&header, "Maximum grade"));
    ensure!(
        english.is_none() || position(&header, MODIFIED).is_some(),
        "it lacks the column \"{MODIFIED}\", which Moodle needs: download it again"
    );
    let (column, maximum) = english.map_or_else(|| columns_by_contents(&rows), Ok)?;
    let maximum = common_number(&rows, maximum)
        .context("the maximum grade must be the same number above 0 in every row")?;
    let groups = match english {
        Some(_) => Vec::from_iter(position(&header, "Group")),
        None => (LEADING_COLUMNS..column).collect::<Vec<_>>(),
    };
    let changeable = position(&header, "Grade can be changed");
    // Without groups and markers, the status is next to the grade.
    let status = STATUS.iter().find_map(|it| position(&header, it)).or(column.checked_sub(1));
    let mut members = Vec::new();
    for cells in rows {
        let (_, id) = identifier(&cells[0]).with_context(|| {
            format!("{:?} is not an identifier such as \"Participant 17\"", cells[0])
        })?;
        let is_anonymous = column == LEADING_COLUMNS || header[1] == "Status";
        members.push(Member {
            id: id.into(),
            name: cells[if is_anonymous { 0 } else { 1 }].clone(),
            status: status.map(|it| cells[it].clone()).filter(|it| !it.is_empty()),
            groups: groups.iter().map(|it| as_in_file_name(&cells[*it])).collect(),
            is_locked: changeable.is_some_and(|it| cells[it] == "No"),
            cells,
        });
    }
    Ok(Sheet { platform: Platform::Moodle, head: vec![header], members, column, maximum })
}

fn position(header: &Row, name: &str) -> Option<usize> {
    header.iter().position(|it| it.eq_ignore_ascii_case(name))
}

/// Finds the columns of the grade and of its maximum without reading the header.
fn columns_by_contents(rows: &[Row]) -> Result<(usize, usize)> {
    let candidates = (LEADING_COLUMNS..rows[0].len()).filter(|column| {
        rows.iter().all(|it| begins_with_grade(&it[*column..]))
            && common_number(rows, column + 1).is_some()
    });
    match candidates.collect::<Vec<_>>()[..] {
        [column] => Ok((column, column + 1)),
        _ => bail!(
            "cannot tell which columns have Moodle's grade and maximum grade. The assignment needs points, not a scale. \
             If it has points, switch Moodle to English, and download the worksheet again"
        ),
    }
}

/// Returns whether the cells begin with a grade, its maximum, one or two states in words, and a time.
fn begins_with_grade(cells: &[String]) -> bool {
    let [grade, _maximum, state, rest @ ..] = cells else { return false };
    (grade.is_empty() || number(grade).is_some())
        && state.contains(char::is_alphabetic)
        && rest
            .iter()
            .take(2)
            .any(|it| it == "-" || it.contains(char::is_numeric) && number(it).is_none())
}

fn common_number(rows: &[Row], column: usize) -> Option<f64> {
    let first = number(&rows[0][column]).filter(|it| *it > 0.0)?;
    rows.iter().all(|it| number(&it[column]) == Some(first)).then_some(first)
}

/// Returns the indices of the members to whom a submission belongs.
///
/// A group's files carry the number of the group, which may also be a participant's. So the name must fit too.
pub(super) fn owners(members: &[Member], student: &Student) -> Vec<usize> {
    let name = as_in_file_name(&student.name);
    let numbered = members.iter().position(|it| it.id == student.id);
    let group: Vec<_> =
        (0..members.len()).filter(|it| members[*it].groups.contains(&name)).collect();
    match numbered {
        Some(index) if as_in_file_name(&members[index].name) == name => vec![index],
        Some(index) if group.is_empty() && shares_a_word(&members[index], &name) => vec![index],
        _ => group,
    }
}

/// One word suffices, because a file's name may have a group, a middle name or other accents, or only `Participant`.
fn shares_a_word(member: &Member, name: &str) -> bool {
    let known = as_in_file_name(&format!("{} {}", member.cells[0], member.name));
    words(name).any(|word| words(&known).any(|it| it == word))
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphabetic()).filter(|it| it.len() > 1)
}

/// Drops the characters that Moodle or an unpacking program changes in the name of a file.
fn as_in_file_name(name: &str) -> String {
    let name = name.replace('_', " ").replace(|c| "&<>\"`|':\\/?*".contains(c), "");
    name.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns whether a status may affect the mark. In a language other than English, that is any status that is not shared
/// by most of the submissions.
pub(super) fn is_notable(header: &Row, status: &str, of_submissions: &[&str]) -> bool {
    if position(header, MODIFIED).is_some() {
        !status.starts_with("Submitted") || words(status).any(|it| it == "late")
    } else {
        2 * of_submissions.iter().filter(|it| **it == status).count() <= of_submissions.len()
    }
}
