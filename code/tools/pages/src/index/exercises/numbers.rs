//! The numbers of the exercises that a page's title or a folder's name mentions.

use std::path::Path;

/// The greatest number of exercises in a range such as `10–12`.
const LONGEST_RANGE: u32 = 30;

/// Returns the numbers in a title such as "Ex. 6", "Exercise 7b", "My answer to exercise 11" or "Exercises 10 and 12".
pub(super) fn in_title(title: &str) -> Vec<u32> {
    let title = title.to_lowercase().replace(['-', '–'], " to ").replace([',', '&'], " and ");
    let mut words = title.split_whitespace().map(|word| word.trim_start_matches(['(', '#']));
    let Some(kind) = words.find(|word| ["ex", "ex.", "exercise", "exercises"].contains(word))
    else {
        return Vec::new();
    };
    let mut numbers = Vec::from_iter(words.next().and_then(leading_number));
    // After the singular, a further number belongs to the title, as in "Exercise 2 - 3 generals".
    let mut joint = None;
    for word in words.take_while(|_| kind == "exercises") {
        match (joint.take(), leading_number(word), numbers.last().copied()) {
            (_, None, _) if ["and", "to"].contains(&word) => joint = Some(word),
            (Some("and"), Some(number), Some(_)) => numbers.push(number),
            (Some("to"), Some(end), Some(last)) if last < end && end - last < LONGEST_RANGE => {
                numbers.extend(last + 1..=end);
            }
            _ => break,
        }
    }
    numbers
}

fn leading_number(word: &str) -> Option<u32> {
    word.split(|sign: char| !sign.is_ascii_digit()).next()?.parse().ok()
}

/// Returns 24 for a folder called `ex24`, `ex24_clocks` or `Exercise 24`.
pub(super) fn in_name(folder: &Path) -> Option<u32> {
    let name = folder.file_name()?.to_str()?.to_lowercase();
    let rest = name.strip_prefix("exercise").or(name.strip_prefix("ex"))?;
    rest.split([' ', '-', '_']).find(|part| !part.is_empty())?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_names_its_exercises_as_people_write_them() {
        for (title, numbers) in [
            ("Ex. 6: Smearing", &[6][..]),
            ("Exercise 7b: Unequal delays", &[7]),
            ("My answer to exercise 11", &[11]),
            ("Clocks (exercise 5)", &[5]),
            ("Exercises 10 and 12: 3 timestamps", &[10, 12]),
            ("Exercises 1, 3–5, and 9", &[1, 3, 4, 5, 9]),
            ("Exercise 2 - 3 generals", &[2]),
            ("Exercises and 3 notes", &[]),
            ("Week 5", &[]),
        ] {
            assert_eq!(in_title(title), numbers, "{title}");
        }
    }
}
