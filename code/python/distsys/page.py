"""The grader under Pyodide, as the worker of a page calls it. All results are JSON."""

import gc
import importlib
import json
import linecache
import logging
import signal
import sys
from collections.abc import Callable
from types import FrameType, ModuleType
from typing import Any

from . import mistakes, start, turn
from .grader import Grader
from .handlers import ROOM
from .mistakes import Fatal
from .node import Node
from .report import MOST_LINES
from .watchdog import Watchdog

#: The worker copies each message of the module here, and finds the reply here.
buffer = memoryview(bytearray(ROOM))


class _Submitted(BaseException):
    """Ends the reader's file, and carries the class to grade."""


class Page:
    """One version of the reader's file, and one instance of the module.

    `enter` and `tell` are those of a `Session`. The worker raises SIGINT every 100 ms. If the code is in an endless loop,
    `tell` gets ["stuck", reply], and the worker must be terminated.
    """

    def __init__(self, enter: Callable[[], bool], tell: Callable[[str], None]) -> None:
        self.enter, self.tell = enter, tell
        self.grader = Grader()
        self.watchdog = Watchdog()
        signal.signal(signal.SIGINT, self._look)

    def close(self) -> None:
        """Lets go of the module's instance, and so of its memory."""
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        vars(self).clear()
        gc.collect()

    def _look(self, _: int, frame: FrameType | None) -> None:
        if mistake := self.watchdog.look(frame):
            self.tell(json.dumps(["stuck", self.grader.stopped(mistake)]))

    def serve(self, length: int) -> int:
        """Replaces the message in the buffer by its reply, and returns the reply's length."""
        reply = self.grader.session.serve(buffer[:length].tobytes())
        buffer[: len(reply)] = reply
        return len(reply)

    def load(self, project: str, source: str) -> str:
        """Runs the reader's file. Returns a reply of the `Grader`, with what the file has printed as its "output"."""
        loading = turn.current = turn.Turn([], [], [0, 0])
        loading.output = []
        reply: dict[str, Any] = {}
        try:
            self.grader.open(_load(source), self.enter, lambda news: self.tell(json.dumps(news)))
            if (other := self.grader.session.handlers.node._project) != project:
                raise Fatal(f"Your class belongs to the project `{other}`, but this editor grades `{project}`.")
        except BaseException as error:
            reply = self.grader.stopped(error)
        return json.dumps({**reply, "output": "\n".join("".join(loading.output).splitlines()[:MOST_LINES])})

    def answer(self, question: str) -> str:
        """Answers a list with the name of a method of the `Grader` and its arguments."""
        return json.dumps(self.grader.answer(*json.loads(question)))


def _submit(node: type[Node]) -> None:
    raise _Submitted(node)


def _load(source: str) -> Any:
    """Runs the reader's file as the main program, and returns what it passes to `grade`."""
    source = source.removeprefix("\ufeff")
    with open(mistakes.file, "w", encoding="utf-8") as file:
        file.write(source)
    linecache.clearcache()
    main = sys.modules["__main__"] = ModuleType("__main__")
    main.__file__ = mistakes.file
    start.submit = _submit
    # The last version of the file may have configured it.
    importlib.reload(logging)
    try:
        exec(compile(source, mistakes.file, "exec"), vars(main))
    except _Submitted as submitted:
        return submitted.args[0]
    raise Fatal(start.UNGRADED)
