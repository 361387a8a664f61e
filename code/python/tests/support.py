"""Runs a reader's file as `python3 main.py` does."""

import atexit
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any, NoReturn

PYTHON = Path(__file__).resolve().parent.parent
FIFO = (PYTHON / "projects/fifo-link/solution.py").read_text(encoding="utf-8")
#: The solution that is graded soonest. It serves the tests that need a pass of any kind.
FLAT_SWAP = (PYTHON / "problems/flat-swap/solution.py").read_text(encoding="utf-8")
#: A line by which a slow step shows its progress in a pipe. Whether there is one depends on the machine's speed.
PROGRESS = re.compile(r"^\d+\. .*: \d+ of \d+ after \d+ s\n", re.MULTILINE)

IS_FULL = "DISTSYS_FULL" in os.environ
#: Marks the remainder of a sweep, whose sample another test runs at every change.
only_in_full = unittest.skipUnless(IS_FULL, "it needs DISTSYS_FULL=1")
#: Marks searches that repeat those of the grader's tests in Rust, so that once a week is enough.
only_weekly = unittest.skipUnless("DISTSYS_THOROUGH" in os.environ, "it needs DISTSYS_THOROUGH=1")

#: The tests start hundreds of processes. With this folder, only the first compiles the library,
#: even where Python is told to write no bytecode beside the sources.
BYTECODE = tempfile.TemporaryDirectory()
atexit.register(BYTECODE.cleanup)

#: Replays runs as the page's worker does. It needs a process of its own, because a `Grader` takes
#: that over.
REPLAY = """
import json, sys
from distsys import page, runtime

for project, source, runs in json.load(sys.stdin):
    worker = page.Page(lambda: enter(), lambda news: None)
    worker.load(project, source)
    grader, sys.stderr = worker.grader, sys.__stderr__
    enter = runtime.instantiate(grader.session.serve)
    for run in runs:
        report = grader.replay(json.dumps(run))
        drawn = {**grader.recording(), "needed": grader.needed()} if "--draw" in sys.argv else {}
        print(json.dumps({**drawn, "report": report}), file=sys.__stdout__)
    worker.close()
"""


def edited(source, *edits):
    """Applies pairs of an old and a new text."""
    for old, new in zip(edits[::2], edits[1::2], strict=True):
        assert source.count(old) == 1, old
        source = source.replace(old, new)
    return source


class InFolder(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="my lïnk ")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def lacks(self, tool: str) -> NoReturn:
        """Skips a test whose tool is missing. Under `.ci/run`, the test fails instead."""
        if "DISTSYS_NO_SKIPS" in os.environ:
            self.fail(f"it needs {tool}")
        self.skipTest(f"it needs {tool}")

    def replay_all(self, files: list[tuple[str, str, list[Any]]], *options: str) -> list[Any]:
        """Plays the runs of each project and source in one process. Returns a result for each run."""
        status, output = self.python("-c", REPLAY, *options, typed=json.dumps(files))
        self.assertEqual(status, 0, output[-2000:])
        return [json.loads(line) for line in output.splitlines()]

    def main(self, source, *options, typed=""):
        (self.folder / "main.py").write_bytes(source.encode())
        # Most of these files fail at once, and each further worker would only start and meet the same mistake.
        jobs = [] if IS_FULL else ["--jobs=1"]
        return self.python("main.py", *jobs, *options, typed=typed)

    def python(self, *arguments, typed=""):
        return self.call([sys.executable, *arguments], typed)

    def call(self, command, typed=""):
        """Returns the exit status and the output, apart from `self.progress`. No program is on the PATH."""
        variables = {**os.environ, "PYTHONPATH": str(PYTHON), "PYTHONHASHSEED": "random", "PATH": ""}
        variables |= {"PYTHONPYCACHEPREFIX": BYTECODE.name, "PYTHONDONTWRITEBYTECODE": ""}
        options = {"cwd": self.folder, "env": variables, "shell": isinstance(command, str)}
        done = subprocess.run(command, input=typed, capture_output=True, encoding="utf-8", **options)
        self.progress = PROGRESS.findall(done.stderr)
        return done.returncode, done.stdout + PROGRESS.sub("", done.stderr)
