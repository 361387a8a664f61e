//! The list of an owner's exercises, for the site, for GitHub and for `cargo book exercise`.

use std::collections::BTreeMap;

use front::course::{EXERCISES_OF_THE_COURSE, is_of_the_course};
use front::examples;
use front::project::Project;

use super::{Exercises, Program, Run, Target, Task, folder_of, numbers};

/// An exercise of the owner, or their answer to one of the course's.
#[derive(Clone, Debug, Default)]
pub struct OwnExercise {
    /// The number in its heading, or else in the name of its folder.
    pub number: Option<u32>,
    /// The further numbers in a title such as "Exercises 10 and 12".
    further: Vec<u32>,
    /// Plain text.
    pub title: String,
    /// The first class of its heading; or empty.
    pub kind: String,
    /// Its page, below `src/`.
    pub page: String,
    /// The line of its heading, if it has one with its number.
    pub line: Option<usize>,
    /// The runs on its page, and then its other programs.
    pub runs: Vec<Run>,
    /// The number of these runs that are on its page.
    pub on_page: usize,
    /// The word by which `cargo book exercise` finds it.
    pub name: String,
    /// Its folder below `src/`, if that is not its page's.
    folder: Option<String>,
}

impl OwnExercise {
    /// Returns all its numbers.
    pub fn numbers(&self) -> impl Iterator<Item = u32> {
        self.number.iter().chain(&self.further).copied()
    }

    /// Returns whether one of its runs is in the same Cargo package as this program.
    fn runs_package_of(&self, program: &Program) -> bool {
        let Program::Cargo { package: wanted, .. } = program else { return false };
        let mut programs = self.runs.iter().filter_map(Run::program);
        programs.any(|own| matches!(own, Program::Cargo { package, .. } if package == wanted))
    }

    /// Returns its numbers as a table shows them.
    pub(crate) fn label(&self) -> String {
        self.numbers().map(|number| number.to_string()).collect::<Vec<_>>().join(", ")
    }

    /// Returns it without the programs that its page does not run. A site must not name these, because only private text or a
    /// hidden solution may use them.
    pub(crate) fn as_published(&self) -> Self {
        Self { runs: self.runs[..self.on_page].to_vec(), ..self.clone() }
    }

    /// Returns its rows in an index: itself, or one for each of several programs, named by that program's path.
    pub fn rows(&self, project: &Project) -> Vec<Self> {
        let has_program = self.runs.iter().any(|run| run.task != Task::Test);
        let mut rows: Vec<Self> = Vec::new();
        for run in self.runs.iter().filter(|run| run.task != Task::Test || !has_program) {
            let name = match &run.target {
                Target::Program(program, _) => {
                    let name = project.name_of(program.path());
                    name.strip_prefix("src/").unwrap_or(&name).to_owned()
                }
                Target::Named(words) => words.split_whitespace().next().unwrap_or_default().into(),
            };
            if rows.iter().all(|row| row.name != name) {
                let folder = self.page.rsplit_once('/').map_or_default(|(it, _)| format!("{it}/"));
                let title =
                    format!("{}: {}", self.title, name.strip_prefix(&folder).unwrap_or(&name));
                rows.push(Self { title, name, runs: vec![run.clone()], ..self.clone() });
            }
        }
        if rows.len() > 1 { rows } else { vec![self.clone()] }
    }

    /// Returns the words that may name it, from the shortest. The numbers up to 22 name the course's exercises.
    pub fn names(&self) -> Vec<String> {
        let number = self.number.filter(|number| !(1..=EXERCISES_OF_THE_COURSE).contains(number));
        let of_page = self.page.rsplit_once('/').map(|(folder, _)| folder.to_owned());
        let in_page = self.number.map(|number| format!("{}#{number}", self.page));
        let folder = self.folder.clone().or(of_page);
        [number.map(|number| number.to_string()), folder, Some(self.page.clone()), in_page]
            .into_iter()
            .flatten()
            .collect()
    }
}

impl Exercises<'_> {
    /// Returns the exercises on the public pages that are not the course's, by their numbers. Those without one come last.
    pub fn list(&self) -> Vec<OwnExercise> {
        let mut list = self.with_headings();
        list.extend(self.with_numbers_in_titles());
        for placed in &self.runs {
            let is_own_code = match &placed.run.target {
                Target::Program(..) => true,
                Target::Named(words) => examples::named_in(self.project(), words).is_some(),
            };
            let has_it =
                |own: &OwnExercise| own.page == placed.page && own.number == placed.exercise;
            let at = list.iter().position(|own| own.line.is_some() && has_it(own));
            let is_on_own_page = !is_of_the_course(&format!("src/{}", placed.page));
            if is_own_code && (at.is_some() || is_on_own_page) {
                let at = at.unwrap_or_else(|| {
                    self.place_for(&mut list, &placed.page, placed.run.program())
                });
                list[at].runs.push(placed.run.clone());
                list[at].on_page += 1;
            }
        }
        for (program, page) in self.programs() {
            if self.runs.iter().all(|placed| placed.run.program() != Some(&program)) {
                let at = self.place_for(&mut list, page, Some(&program));
                list[at].runs.push(program.into());
            }
        }
        // A library is an exercise too, although it has no program.
        for (page, tests) in self.suites().programs() {
            if list.iter().any(|own| own.page == page && own.runs_package_of(tests)) {
                continue;
            }
            let at = self.place_for(&mut list, page, Some(tests));
            if list[at].runs.is_empty() {
                list[at].runs.push(Run::of_tests(tests.clone()));
            }
        }
        self.add_examples(&mut list);
        list.sort_by_key(|own| own.number.unwrap_or(u32::MAX));
        give_names(&mut list);
        list
    }

    fn with_headings(&self) -> Vec<OwnExercise> {
        let pages =
            self.outline.course.pages.iter().filter_map(|page| self.outline.pages.get(page));
        let stated = pages.flat_map(|facts| &facts.stated.exercises);
        let own =
            stated.filter(|exercise| !exercise.is_of_the_course()).map(|exercise| OwnExercise {
                number: Some(exercise.number),
                title: exercise.title.clone(),
                kind: exercise.kind.clone(),
                page: exercise.page.clone(),
                line: Some(exercise.line),
                ..OwnExercise::default()
            });
        own.collect()
    }

    /// Returns the pages whose titles mention exercises, and that have no heading such as "Exercise 7".
    fn with_numbers_in_titles(&self) -> impl Iterator<Item = OwnExercise> {
        self.outline.course.pages.iter().filter_map(|page| {
            let facts = self.outline.pages.get(page).filter(|it| it.stated.exercises.is_empty())?;
            let (number, further) = facts.mentions.numbers.split_first()?;
            Some(OwnExercise {
                number: Some(*number),
                further: further.to_vec(),
                title: self.outline.course.title_of(page).unwrap_or(page).into(),
                page: page.clone(),
                ..OwnExercise::default()
            })
        })
    }

    /// Returns the place in the list of the exercise to which a program of this page belongs, and adds one if need be.
    fn place_for(
        &self,
        list: &mut Vec<OwnExercise>,
        page: &str,
        program: Option<&Program>,
    ) -> usize {
        let src = self.project().src();
        let file = src.join(page);
        let around = program.into_iter().flat_map(|program| program.folder().ancestors());
        let mut below_page = around.take_while(|folder| {
            *folder != folder_of(&file) && folder.starts_with(folder_of(&file))
        });
        let numbered = below_page.find_map(|folder| Some((numbers::in_name(folder)?, folder)));
        let on_page =
            || list.iter().enumerate().filter(|(_, own)| own.page == page && own.folder.is_none());
        let known = match numbered {
            Some((number, _)) => list.iter().position(|own| {
                own.number == Some(number) && folder_of(&src.join(&own.page)) == folder_of(&file)
            }),
            None if on_page().count() == 1 => on_page().next().map(|(at, _)| at),
            None => on_page().find(|(_, own)| own.line.is_none()).map(|(at, _)| at),
        };
        known.unwrap_or_else(|| {
            let mut new = OwnExercise { page: page.into(), ..OwnExercise::default() };
            if let Some((number, folder)) = numbered {
                new.number = Some(number);
                new.title = folder.file_name().unwrap_or_default().to_string_lossy().into();
                new.folder = Some(super::relative(&src, folder));
            } else {
                new.number = numbers::in_name(&file.with_extension(""))
                    .or_else(|| numbers::in_name(folder_of(&file)));
                new.title = self.outline.course.title_of(page).unwrap_or(page).into();
            }
            list.push(new);
            list.len() - 1
        })
    }

    /// Gives each exercise the owner's examples that have its number, such as `ex23_ring.rs`.
    fn add_examples(&self, list: &mut [OwnExercise]) {
        let all = examples::all(self.project());
        for own in list.iter_mut().filter(|own| own.number.is_some()) {
            let names = all.iter().map(|(name, _)| name);
            let names = names.filter(|name| {
                examples::exercise_of(name) == own.number && !examples::is_of_the_course(name)
            });
            let runs: Vec<_> = names
                .map(|name| Run {
                    target: Target::Named(name.clone()),
                    input: None,
                    task: Task::Run,
                })
                .collect();
            let is_among_them = |run: &Run| match &run.target {
                Target::Named(words) => examples::named_in(self.project(), words)
                    .is_some_and(|(name, _)| examples::exercise_of(&name) == own.number),
                Target::Program(..) => false,
            };
            if !runs.is_empty() && !own.runs.first().is_some_and(is_among_them) {
                own.runs = runs;
                own.on_page = 0;
            }
        }
    }
}

/// Gives each exercise its shortest name that no other has.
fn give_names(list: &mut [OwnExercise]) {
    let mut counts = BTreeMap::<String, usize>::new();
    for name in list.iter().flat_map(OwnExercise::names) {
        *counts.entry(name).or_default() += 1;
    }
    for own in list {
        let names = own.names();
        let unique = names.iter().find(|name| counts[*name] == 1);
        own.name = unique.or(names.last()).cloned().unwrap_or_default();
    }
}
