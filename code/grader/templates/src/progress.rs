//! A builder's progress: a line of text in the project, which the grader writes and `cargo book`
//! reads.

use std::fs;
use std::path::Path;

/// The name of the file. It is in the project's folder, not in `target`, so `cargo clean` does not
/// delete it.
const FILE: &str = "progress.txt";

/// Returns the greatest number of steps that the project in this folder has ever passed.
pub fn steps_passed(project: &Path) -> usize {
    let text = fs::read_to_string(project.join(FILE)).unwrap_or_default();
    text.split(' ').next().and_then(|number| number.parse().ok()).unwrap_or(0)
}

/// Stores the number of passed steps if it is greater than ever before. Ignores errors.
pub fn note_steps(project: &Path, passed: usize, of: usize) {
    if passed > steps_passed(project) {
        let _ = fs::write(project.join(FILE), format!("{passed} of {of} steps passed\n"));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_best_is_remembered() {
        let folder = std::env::temp_dir().join(format!("progress-{}", std::process::id()));
        fs::create_dir_all(&folder).unwrap();
        assert_eq!(steps_passed(&folder), 0);
        for (passed, best) in [(3, 3), (1, 3), (9, 9)] {
            note_steps(&folder, passed, 9);
            assert_eq!(steps_passed(&folder), best);
        }
        fs::remove_dir_all(&folder).unwrap();
    }
}
