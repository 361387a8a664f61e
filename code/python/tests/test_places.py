"""The grader works wherever students run Python."""

import importlib.util
import re

from support import FIFO, FLAT_SWAP, InFolder, edited

UNORDERED = edited(FIFO, "= packet", "= packet; print(*set('abcdefgh')); return self.deliver(sender, msg)")

#: Runs a file as IDLE does: in a process that goes on afterwards, and with a shell that only claims to be a terminal.
LIKE_IDLE = """
import io, sys
class Shell(io.StringIO):
    def isatty(self): return True
sys.stdout, __file__ = Shell(), "main.py"
try: exec(compile(open(__file__).read(), __file__, "exec"))
except SystemExit: print(ascii(sys.stdout.getvalue()), file=sys.stderr)
"""


class Places(InFolder):
    def setUp(self):
        super().setUp()
        (self.folder / "main.py").write_text(UNORDERED)

    def test_the_process_stays_and_runs_are_repeatable(self):
        output = self.python("-c", LIKE_IDLE, "--all")[1]
        self.assertIn(r"\n\u2717 1.", output)
        self.assertNotIn("%", output)
        self.assertEqual(self.python("-c", LIKE_IDLE, "--all")[1], output)

    def test_a_prompt_follows_and_can_grade_again(self):
        output = self.python("-i", "main.py", typed="grade(Fifo)\nprint(6 * 7)\n")[1]
        self.assertEqual(re.findall("✗ 1|^42|Traceback", output, re.MULTILINE), ["✗ 1", "✗ 1", "42"], output)

    def test_pytest_grades_a_file_or_an_imported_class(self):
        if not importlib.util.find_spec("pytest"):
            self.lacks("pytest")
        (self.folder / "good.py").write_text(FLAT_SWAP)
        (self.folder / "test_it.py").write_text("from good import Association, grade\ndef test_it(): grade(Association)")
        output = self.python("-m", "pytest", "-vv", "main.py", "test_it.py")[1]
        self.assertRegex(output, r"test_grade .*FAILED(.|\n)*test_it PASSED(.|\n)*✗ 1")
        self.assertRegex(output, r'FAILED main.py::test_grade - .*delivered "bravo"')

    def test_each_printed_command_works_in_a_shell(self):
        (self.folder / "Ann's (2)").mkdir()
        (self.folder / "main.py").rename(self.folder / "Ann's (2)/a & b.py")
        commands = re.findall(r"^  \w[\w ]+?  +(.* --.*)", self.python("Ann's (2)/a & b.py")[1], re.MULTILINE)
        for command, answer in zip(commands, ["replay.svg", "(Pdb: B", "hint 1 of 3"], strict=True):
            self.assertIn(answer, self.call(command, "q\n")[1])

    def test_without_wasmtime_the_advice_names_the_environment(self):
        self.python("-m", "venv", "--without-pip", ".venv")
        status, output = self.call([next(self.folder.glob(".venv/[bS]*/python*")), "main.py"])
        self.assertEqual(status, 2)
        self.assertRegex(output, r"  \.venv\S+ -m pip install wasmtime")
