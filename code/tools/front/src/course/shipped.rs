//! The pages that come with the notebook. The house rules apply to them, and to no other page.

use crate::python::{python_names, python_project_of};

/// The number of the course's last exercise.
pub const EXERCISES_OF_THE_COURSE: u32 = 22;

/// The pages of the lectures, below `src/`, in the order of the course.
pub const LESSONS: &[&str] = &[
    "ch01-introduction/1.1-about-distributed-systems.md",
    "ch01-introduction/1.2-computer-networking.md",
    "ch01-introduction/1.3-remote-procedure-calls.md",
    "ch02-models/2.1-two-generals.md",
    "ch02-models/2.2-byzantine-generals.md",
    "ch02-models/2.3-nodes-and-networks.md",
    "ch02-models/2.4-fault-tolerance.md",
    "ch02-models/2.4-fifo-links.md",
    "ch03-time/3.1-physical-clocks.md",
    "ch03-time/3.2-clock-synchronisation.md",
    "ch03-time/3.3-causality.md",
    "ch04-broadcast/4.1-logical-time.md",
    "ch04-broadcast/4.2-delivery-order.md",
    "ch04-broadcast/4.3-broadcast-algorithms.md",
    "ch04-broadcast/4.3-ordering.md",
    "ch05-replication/5.1-manipulating-remote-state.md",
    "ch05-replication/5.1-merkle-trees.md",
    "ch05-replication/5.2-quorums.md",
    "ch05-replication/5.3-replication-using-broadcast.md",
    "ch06-consensus/6.1-introduction-to-consensus.md",
    "ch06-consensus/6.1-leases.md",
    "ch06-consensus/6.1-consensus-numbers.md",
    "ch06-consensus/6.2-raft.md",
    "ch06-consensus/6.2-raft-in-nine-parts.md",
    "ch06-consensus/6.2-beyond-the-course.md",
    "ch06-consensus/6.2-five-bugs.md",
    "ch06-consensus/6.2-figures-of-the-paper.md",
    "ch06-consensus/6.2-paxos.md",
    "ch07-replica-consistency/7.1-two-phase-commit.md",
    "ch07-replica-consistency/7.2-linearizability.md",
    "ch07-replica-consistency/7.3-eventual-consistency.md",
    "ch07-replica-consistency/7.3-consistency-models.md",
    "ch08-case-studies/8.1-collaboration.md",
    "ch08-case-studies/8.1-text.md",
    "ch08-case-studies/8.2-spanner.md",
    "ch08-case-studies/8.2-small-spanner.md",
];

/// The page with which each chapter of the lectures ends, below `src/`.
pub const SUMMARIES: &[&str] = &[
    "ch01-introduction/summary.md",
    "ch02-models/summary.md",
    "ch03-time/summary.md",
    "ch04-broadcast/summary.md",
    "ch05-replication/summary.md",
    "ch06-consensus/summary.md",
    "ch07-replica-consistency/summary.md",
    "ch08-case-studies/summary.md",
];

/// The first page of the chapter *Practice*, below `src/`.
const CRAFT: &str = "practice/craft.md";

/// The problems of the chapter *Practice*, below `src/`.
pub const PROBLEMS: &[&str] = &[
    "practice/1-quorums.md",
    "practice/2-state-machines.md",
    "practice/3-consensus.md",
    "practice/4-atomic-commit.md",
    "practice/5-eventual-consistency.md",
    "practice/6-leases.md",
    "practice/7-causality.md",
    "practice/8-exactly-once.md",
];

/// The other pages, below `src/`, apart from those of the projects for Python.
const OTHERS: &[&str] = &[
    "engine/errata.md",
    "engine/faults.md",
    "engine/histories.md",
    "engine/judging.md",
    "engine/model-checking.md",
    "engine/performance.md",
    "engine/rules.md",
    "engine/searching.md",
    "engine/transactions.md",
    "for-real/machines.md",
    "for-real/maelstrom.md",
    "for-real/real.md",
    "glossary.md",
    "introduction.md",
    "manual/algorithms.md",
    "manual/changing.md",
    "manual/commands.md",
    "manual/diagrams.md",
    "manual/grading.md",
    "manual/hiding.md",
    "manual/importing.md",
    "manual/pages.md",
    "manual/privacy.md",
    "manual/publishing.md",
    "manual/questions.md",
    "manual/showing.md",
    "manual/snippets.md",
    "manual/teachers.md",
    "manual/updating.md",
    "my-code.md",
    "python/start.md",
    "reading.md",
    "review.md",
    "write.md",
    "your-own/eventual-consistency.md",
    "your-own/raft.md",
    "your-own/service.md",
    "your-own/start.md",
    "your-own/two-phase-commit.md",
    "your-own/zoo.md",
    "zoo/broadcasts.md",
    "zoo/calls.md",
    "zoo/clocks.md",
    "zoo/elections.md",
    "zoo/links.md",
    "zoo/logs.md",
    "zoo/replicas.md",
    "zoo/shared-data.md",
    "zoo/transactions.md",
];

/// Returns all pages that come with the notebook, below `src/`.
pub fn pages_of_the_course() -> impl Iterator<Item = String> {
    let written =
        [LESSONS, SUMMARIES, &[CRAFT], PROBLEMS, OTHERS].concat().into_iter().map(str::to_owned);
    written.chain(python_names().into_iter().map(|name| format!("python/{name}.md")))
}

/// Returns whether a page, such as `src/glossary.md`, comes with the notebook. Every other page is
/// the owner's, whatever its name and folder.
pub fn is_of_the_course(name_from_root: &str) -> bool {
    name_from_root.strip_prefix("src/").is_some_and(|page| {
        is_for_study(page) || OTHERS.contains(&page) || python_project_of(page).is_some()
    })
}

/// Returns whether a page below `src/` is a lesson, a summary, or a page of the chapter *Practice*.
pub fn is_for_study(page: &str) -> bool {
    is_lesson(page) || SUMMARIES.contains(&page) || page == CRAFT || PROBLEMS.contains(&page)
}

/// Returns whether a page below `src/` is one of the lectures.
pub fn is_lesson(page: &str) -> bool {
    LESSONS.contains(&page)
}

/// Returns the section of the lectures that a lesson covers, such as "2.4". It does not depend on
/// where SUMMARY.md lists the lesson.
pub fn section_of_lesson(page: &str) -> Option<&str> {
    let (_, file) = page.split_once('/').filter(|_| is_lesson(page))?;
    Some(file.split_once('-')?.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_page_that_is_named_like_a_lesson_is_still_the_owner_s() {
        assert!(is_of_the_course("src/ch04-broadcast/4.1-logical-time.md"));
        assert!(is_of_the_course("src/write.md"));
        assert!(!is_of_the_course("src/ch04-broadcast/4.4-mine.md"));
        assert!(is_of_the_course("src/python/raft.md") && !is_of_the_course("src/python/mine.md"));
        assert!(!is_of_the_course("src/mine/glossary.md"));
    }
}
