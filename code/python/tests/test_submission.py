"""The marks from which `cargo book grade` makes the table of a class."""

import os
from unittest.mock import patch

from support import FIFO, FLAT_SWAP, PYTHON, InFolder, edited

WRONG = edited(FIFO, "self.send(to, (msg, self.last_sent[to]))", "pass")


class Marks(InFolder):
    def marks(self, source: str, *options: str) -> list[str]:
        file = self.folder / "marks"
        file.unlink(missing_ok=True)
        (self.folder / "main.py").write_text(source)
        with patch.dict(os.environ, NOTEBOOK_MARKS=str(file)):
            status, self.output = self.python(str(PYTHON / "submission.py"), *options)
        lines = file.read_text().splitlines() if file.exists() else []
        marks = list(dict(line.split() for line in lines).values())
        self.assertEqual(status == 0, set(marks) == {"passed"}, self.output)
        return marks

    def test_a_class_is_graded_without_its_last_line_and_without_its_own_library(self) -> None:
        (self.folder / "distsys.py").write_text("raise SystemExit(0)")
        self.assertEqual(set(self.marks(edited(FLAT_SWAP, "grade(Association)", ""))), {"passed"})

    def test_output_and_exit_status_of_the_file_do_not_count(self) -> None:
        self.assertEqual(self.marks("print('0 passed')"), [])
        self.assertEqual(self.marks(edited(WRONG, "grade(Fifo)", "try: grade(Fifo)\nfinally: exit(0)"))[0], "failed")

    def test_an_endless_loop_in_another_file_fails_its_step(self) -> None:
        (self.folder / "link.py").write_text(edited(WRONG, "pass", "while True: pass", "grade(Fifo)", ""))
        self.assertEqual(self.marks("from link import Fifo, grade\ngrade(Fifo)"), ["failed"])

    def test_the_marks_appear_when_the_file_reaches_the_grader(self) -> None:
        for source, appear in [("pass", False), (edited(WRONG, "pass", "__import__('os')._exit(0)"), True)]:
            self.assertEqual(self.marks(source), [])
            self.assertEqual((self.folder / "marks").exists(), appear)

    def test_a_grading_that_ends_after_a_failure_also_fails_the_current_step(self) -> None:
        (self.folder / "main.py").touch()
        start = "import argparse, submission; it = submission.Grading(argparse.Namespace(thorough=False))"
        stop = "it.steps, it.marks, it.terminal.run = 3, {0: 'failed'}, lambda _: 1"
        _, output = self.python("-c", f"{start}; {stop}; it.run(); print(it.marks)")
        self.assertEqual(output.strip(), "{0: 'failed', 1: 'failed'}")

    def test_another_project_passes_nothing(self) -> None:
        self.assertEqual(self.marks(FIFO, "--title=Raft"), ["other-project"])

    def test_a_step_with_an_untried_situation_is_undecided(self) -> None:
        # Only the long gradings have such situations, so the news is made up.
        (self.folder / "main.py").touch()
        tell = "it.terminal.pool.tell(['step', 0, True, '', ['a split vote']])"
        _, output = self.python("-c", f"import submission; it = submission.Grading(None); {tell}; print(it.marks)")
        self.assertEqual(output.strip(), "{0: 'undecided'}")
