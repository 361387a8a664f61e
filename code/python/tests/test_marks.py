"""For a class, all steps are graded: a mistake costs some marks, and a starter gets none."""

import os
import re
from unittest import mock

from support import PYTHON, InFolder, only_in_full
from test_projects import MISTAKES, source

#: This starter does some work, so that grading all its steps takes long. That of the FIFO link does, too.
SLOW_STARTER = "lamport-total-order"


class Marks(InFolder):
    def signs(self, code):
        """Returns the sign that each step has in the end."""
        with mock.patch.dict(os.environ, NOTEBOOK_MARKS=str(self.folder / "marks.txt")):
            output = self.main(code, "--all")[1]
        return "".join({step: sign for sign, step in re.findall(r"^([✓✗?]) (\d+)\.", output, re.MULTILINE)}.values())

    def test_no_starter_gets_a_mark(self):
        self.check_starters(MISTAKES.keys() - {SLOW_STARTER})

    @only_in_full
    def test_the_slow_starter_gets_no_mark(self):
        self.check_starters({SLOW_STARTER})

    def check_starters(self, projects: set[str]) -> None:
        for project in sorted(projects):
            with self.subTest(project):
                self.assertRegex(self.signs(source(project, "starter.py")), r"^✗[✗?]{4,}$")

    @only_in_full
    def test_the_solution_gets_every_mark(self):
        # At every change, test_submission.py checks the marks of a smaller solution.
        self.assertEqual(self.signs(source("fifo-link", "solution.py")), "✓✓✓✓✓")

    def test_a_mistake_ranks_between_the_starter_and_the_solution(self):
        flawed = (PYTHON / "problems/flat-swap/flawed.py").read_text(encoding="utf-8")
        self.assertEqual(self.signs(flawed), "✓✗✗✗?")
