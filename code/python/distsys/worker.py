"""A process that runs the reader's file again, and then answers the questions of `pool.py`."""

import importlib
import os
import pickle
import runpy
import signal
import sys
import threading
import time
from collections.abc import Callable
from typing import Any, NoReturn

from . import mistakes, start
from .grader import Grader
from .mistakes import Fatal
from .node import Node
from .program import Program
from .watchdog import INTERVAL


class Worker:
    """Reads the `Program` and then questions from its input, and writes news and replies to its output, all as pickles."""

    def __init__(self) -> None:
        # Otherwise, Ctrl-C would look like an exception in a handler.
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        self.parent = os.getppid()
        self.input, self.output = sys.stdin.buffer, os.fdopen(os.dup(1), "wb")
        os.dup2(os.open(os.devnull, os.O_WRONLY), 1)
        self.program: Program = pickle.load(self.input)
        mistakes.file = self.program.file
        self.grader = Grader()

    def run(self) -> NoReturn:
        start.submit = self._submit
        sys.argv[1:] = self.program.arguments
        try:
            if self.program.script:
                runpy.run_path(self.program.script, run_name="__main__")
            else:
                self._serve(getattr(importlib.import_module(self.program.module), self.program.name))
            raise Fatal(start.UNGRADED)
        except BaseException as error:
            self._stop(error)

    def _submit(self, node: type[Node]) -> None:
        if self.program.script:
            self._serve(getattr(sys.modules["__main__"], self.program.name, node))

    def _serve(self, node: type[Node]) -> NoReturn:
        # No exception may reach the reader's file, which might catch it.
        try:
            self.grader.open(node, lambda: enter(), lambda news: self._send({"news": news}))
            enter = self._connect()
            threading.Thread(target=self._watch, args=[threading.get_ident()], daemon=True).start()
            while True:
                self._send(self.grader.answer(*pickle.load(self.input)))
        except BaseException as error:
            self._stop(error)

    def _connect(self) -> Callable[[], bool]:
        """Returns the function that lets the grader's module answer the session's question."""
        from .runtime import instantiate

        return instantiate(self.grader.session.serve)

    def _watch(self, thread: int) -> None:
        while not (mistake := self.grader.session.watchdog.look(sys._current_frames().get(thread))):
            if os.getppid() != self.parent:
                os._exit(1)
            time.sleep(INTERVAL)
        self._stop(mistake)

    def _send(self, message: dict[str, Any]) -> None:
        if "report" in message:
            message["exported"] = self.grader.exported()
        self.output.write(pickle.dumps(message))
        self.output.flush()

    def _stop(self, error: BaseException) -> NoReturn:
        try:
            self._send(self.grader.stopped(error))
        finally:
            os._exit(1)
