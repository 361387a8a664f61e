//! Checks that the course is complete, and that the outline of the notebook can be read.

use anyhow::{Error, Result};
use front::course::{ALGORITHMS, Course, EXERCISES_OF_THE_COURSE, is_lesson, is_of_the_course};
use front::project::Project;
use notes::problem::Problem;
use pages::index::outline;
use pages::output::cards;

use checks::CheckResult;

/// Looks for the files of the algorithms, the exercises and their programs, and the videos. A question that cannot be
/// read, or an exercise whose number is taken, is a problem on a page of the course. The build warns of the others.
pub(crate) fn check(project: &Project) -> Result<CheckResult> {
    let course = Course::read(project).map_err(Error::msg)?;
    let files: Vec<_> = ALGORITHMS.iter().flat_map(|algorithm| algorithm.code).collect();
    let names = files.iter().map(|file| format!("code/src/algorithms/{file}"));
    let missing = names.filter(|name| !project.root().join(name).is_file());
    let what = "code/tools/front/src/course/algorithms.rs names it, but it is missing";
    let mut problems: Vec<_> = missing.map(|name| Problem::new(&name, what)).collect();
    problems.extend(missing_exercises(project, &course));
    problems.extend(without_video(&course));
    let doubts = [outline::duplicates(&course), cards::unreadable(project)?].concat();
    problems.extend(doubts.into_iter().filter(|problem| is_of_the_course(&problem.file)));
    problems.extend(crate::stale::patches::misfits(project)?);
    Ok(CheckResult::Checked(problems))
}

/// The exercises of the course that are on no lesson, or have no program.
fn missing_exercises(project: &Project, course: &Course) -> Vec<Problem> {
    let problem = |number| match course.exercises.find(number).filter(|it| it.is_of_the_course()) {
        None => {
            Some(Problem::new("src/SUMMARY.md", format!("lists no lesson with exercise {number}")))
        }
        Some(exercise) => exercise.program(project).is_none().then(|| {
            let what = format!("its program code/examples/ex{number:02}_…/command.rs is missing");
            Problem::at(&format!("src/{}", exercise.page), exercise.line, what)
        }),
    };
    (1..=EXERCISES_OF_THE_COURSE).filter_map(problem).collect()
}

/// The first lessons of sections that do not link their lecture.
fn without_video(course: &Course) -> Vec<Problem> {
    let is_first = |page: &str, id| front::course::lessons_of(id).first() == Some(&page);
    let first = course.sections().filter(|it| is_lesson(&it.page) && is_first(&it.page, &it.id));
    let without = first.filter(|section| section.video.is_none());
    without
        .map(|it| Problem::new(&format!("src/{}", it.page), "does not link its lecture on YouTube"))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use notes::fixture::Fixture;

    const LESSON: &str = "src/ch05-replication/5.2-quorums.md";

    #[test]
    fn an_exercise_of_the_course_has_a_lesson_and_a_program() {
        let lesson = (LESSON, "### Exercise 1\n### Exercise 2\n### Exercise 23\n");
        let fixture = Fixture::new(&[lesson, ("code/examples/ex01_a.rs", "")]);
        let course = Course::read(fixture.project()).unwrap();
        let problems = missing_exercises(fixture.project(), &course);
        assert_eq!((problems.len(), problems[0].line), (21, Some(2)));
    }

    #[test]
    fn a_lesson_links_its_lecture() {
        for (text, wrong) in [("[video](https://youtu.be/abc)\n", 0), ("No video.\n", 1)] {
            let fixture = Fixture::new(&[(LESSON, text), ("src/mine.md", "")]);
            assert_eq!(without_video(&Course::read(fixture.project()).unwrap()).len(), wrong);
        }
    }
}
