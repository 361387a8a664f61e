//! Grades the submissions that have no report yet, and keeps the tables up to date.
//!
//! The name of a report's folder has a fingerprint of the code and the settings. The folder appears only when it is
//! complete, so its existence is all that a later run needs to know.

use super::choice::{Choice, NO_CODE};
use super::fingerprint::fingerprint;
use super::graders::Grader;
use super::handouts::Handouts;
use super::marks::{self, Grade};
use super::outcome::{Outcome, rows_to_look_at};
use super::output::Output;
use super::settings::Settings;
use super::submissions::Class;
use super::table::{self, printable};
use anyhow::Result;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::Path;

pub(super) struct Grading<'a> {
    pub(super) settings: &'a Settings,
    pub(super) grader: &'a mut dyn Grader,
    pub(super) output: Output,
}

impl Grading<'_> {
    pub(super) fn run<'a>(
        &mut self,
        class: &'a Class,
        handouts: &'a Handouts,
    ) -> Result<Vec<Outcome<'a>>> {
        let mut outcomes = Vec::new();
        for (owner, submission) in &class.submissions {
            outcomes.push(self.look_up(owner, Choice::of(submission, handouts)));
        }
        let pending = outcomes.iter().filter(|it| it.grade.is_none());
        for source in pending.filter_map(|it| it.choice.source()) {
            self.grader.prepare(source.language, &self.output.cache())?;
        }
        let (template, count) = (self.settings.template, outcomes.len());
        let files =
            self.output.write_table("files", &table::files(&outcomes, &class.unassigned))?;
        for index in 0..count {
            print!("[{}/{count}] {}: ", index + 1, distinct_names(&outcomes[index].choice, class));
            io::stdout().flush()?;
            if let Some(grade) = &outcomes[index].grade {
                println!("{}, as before", printable(&grade.summary(template)));
                continue;
            }
            self.output.write_table("grades", &table::grades(template, &outcomes))?;
            let grade = self.grade(&outcomes[index])?;
            println!("{}", printable(&grade.summary(template)));
            outcomes[index].grade = Some(grade);
        }
        let grades = self.output.write_table("grades", &table::grades(template, &outcomes))?;
        print_totals(&outcomes, &grades, &files);
        Ok(outcomes)
    }

    /// Returns a submission with its grade from an earlier run, if that still applies.
    fn look_up<'a>(&self, owner: &str, choice: Choice<'a>) -> Outcome<'a> {
        let inputs = match &choice.solution {
            Ok(solution) => self.settings.key(&solution.source),
            // A stored folder of version 1 may be named after the note without its advice.
            Err(reason) if reason.starts_with(NO_CODE) => NO_CODE.into(),
            Err(reason) => reason.clone(),
        };
        let folder = self.output.report_folder(&names(&choice), &fingerprint(inputs + owner));
        let grade = self.output.marks(&folder).map(|marks| self.grade_from(&choice, &marks));
        Outcome { choice, folder, grade }
    }

    fn grade(&mut self, Outcome { choice, folder, .. }: &Outcome) -> Result<Grade> {
        let scratch = tempfile::tempdir_in(self.output.cache())?;
        let draft = scratch.path().join("report");
        fs::create_dir(&draft)?;
        let mut report = File::create_new(draft.join("report.txt"))?;
        let marks = match choice.source() {
            Some(source) => self.grader.grade(source, &draft, &report)?,
            None => String::new(),
        };
        let grade = self.grade_from(choice, &marks);
        writeln!(report, "\n{}: {}", names(choice), grade.summary(self.settings.template))?;
        drop(report);
        fs::write(draft.join(marks::FILE), marks)?;
        self.output.publish(&draft, folder)?;
        Ok(grade)
    }

    fn grade_from(&self, choice: &Choice, marks: &str) -> Grade {
        match &choice.solution {
            Ok(_) => Grade::of(self.settings.template, marks),
            Err(reason) => Grade::missing(reason),
        }
    }
}

fn names(choice: &Choice) -> String {
    printable(&choice.submission.students.iter().map(|it| &*it.name).collect::<Vec<_>>().join(", "))
}

/// Returns the names, and adds to each namesake the ID or else the place in the download.
pub(super) fn distinct_names(choice: &Choice, class: &Class) -> String {
    let names = choice.submission.students.iter().map(|student| {
        let all = class.submissions.values().flat_map(|it| &it.students);
        let has_namesake = all.filter(|it| it.name == student.name).count() > 1;
        let id = if student.id.is_empty() { choice.item() } else { &student.id };
        if has_namesake { format!("{} ({id})", student.name) } else { student.name.clone() }
    });
    printable(&names.collect::<Vec<_>>().join(", "))
}

fn print_totals(outcomes: &[Outcome], grades: &Path, files: &Path) {
    let mut rows = Vec::new();
    for Outcome { choice, grade, .. } in outcomes {
        rows.extend(choice.submission.students.iter().flat_map(|_| grade));
    }
    let passes = rows.iter().filter(|it| it.result == "passed").count();
    println!("\n{passes} of {} passed every step. The table is {}", rows.len(), grades.display());
    if !grades.ends_with("grades.csv") {
        println!("grades.csv has been edited, so it was left as it is.");
    }
    print!("{}", rows_to_look_at(outcomes));
    println!("Every file is listed in {}", files.display());
}
