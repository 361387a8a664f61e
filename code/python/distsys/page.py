"""The grader under Pyodide, as the worker of a page calls it. All results are JSON."""

import gc
import json
import linecache
import signal
import sys
from collections.abc import Callable
from dataclasses import asdict
from types import FrameType, ModuleType
from typing import Any

from . import mistakes, turn
from .handlers import ROOM
from .mistakes import Fatal
from .report import MOST_LINES, Report, of_mistake
from .session import Refused, Session, captured
from .start import UNGRADED, Submitted
from .watchdog import Watchdog

#: The worker copies each message of the module here, and finds the reply here.
buffer = memoryview(bytearray(ROOM))


class Page:
    """One version of the reader's file, and one instance of the module.

    `enter` and `tell` are those of a `Session`. The worker raises SIGINT every 100 ms. If the code is in an endless loop,
    `tell` gets ["stuck", report], and the worker must be terminated.
    """

    def __init__(self, enter: Callable[[], bool], tell: Callable[[str], None]) -> None:
        self.enter, self.tell = enter, tell
        self.session: Session | None = None
        self.watchdog = Watchdog()
        signal.signal(signal.SIGINT, self._look)

    def close(self) -> None:
        """Lets go of the module's instance, and so of its memory."""
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        vars(self).clear()
        gc.collect()

    def _look(self, _: int, frame: FrameType | None) -> None:
        if mistake := self.watchdog.look(frame):
            report = of_mistake(mistake, self.session.handlers.call() if self.session else "")
            self.tell(json.dumps(["stuck", asdict(report)]))

    def serve(self, length: int) -> int:
        """Replaces the message in the buffer by its reply, and returns the reply's length."""
        reply = self.session.serve(buffer[:length].tobytes()) if self.session else b"\n"
        buffer[: len(reply)] = reply
        return len(reply)

    def grade(self, project: str, source: str) -> str:
        """Runs the reader's file, grades its class, and returns the `Report`."""
        loading = turn.current = turn.Turn([], [], [0, 0])
        loading.output = []
        try:
            self.session = Session(_load(source), self.enter, lambda news: self.tell(json.dumps(news)))
            if (other := self.session.handlers.node._project) != project:
                raise Fatal(f"Your class belongs to the project `{other}`, but this editor grades `{project}`.")
            self.report: Report = self.session.report({"Grade": {"thorough": False}})
        except BaseException as error:
            self.report = of_mistake(error)
        self.report.output = "\n".join([*"".join(loading.output).splitlines()[:MOST_LINES], self.report.output]).strip()
        return json.dumps(asdict(self.report))

    def hint(self, index: int) -> str:
        """Returns {"ok": {"text": …, "svg": …}} with hint 0, 1 or 2 about the run that failed, or {"error": …}."""
        assert self.session
        failure = {"index": index, "step": self.session.passed, "guarantee": self.report.guarantee, "run": self.report.run}
        try:
            return json.dumps({"ok": self.session.hint(failure)})
        except (Fatal, Refused) as error:
            return json.dumps({"error": str(error)})

    def lab(self, question: str) -> str:
        """Answers a question about the lab "python", as the engine of any lab does."""
        assert self.session
        try:
            return str(self.session.ask({"Lab": question}))
        except (Fatal, Refused) as error:
            return json.dumps({"error": str(error)})


def _load(source: str) -> Any:
    """Runs the reader's file as the main program, and returns what it passes to `grade`."""
    source = source.removeprefix("\ufeff")
    with open(mistakes.file, "w", encoding="utf-8") as file:
        file.write(source)
    linecache.clearcache()
    main = sys.modules["__main__"] = ModuleType("__main__")
    main.__file__ = mistakes.file
    try:
        with captured():
            exec(compile(source, mistakes.file, "exec"), vars(main))
    except Submitted as submitted:
        return submitted.args[0]
    raise Fatal(UNGRADED)
