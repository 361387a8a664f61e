"""Shares a grading among worker processes. `pool.js` does the same in the page."""

import os
import pickle
import subprocess
import sys
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor, as_completed
from contextlib import nullcontext, suppress
from typing import Any

from .mistakes import Refused
from .program import Program
from .report import Report

#: More would only wait for the longest task, and each takes a few hundred megabytes.
MOST_WORKERS = 8


def command_for(statements: str, *more_path: str) -> list[str]:
    """Returns the command with which a new process runs these statements. It finds the same modules as this one."""
    start = f"import sys; sys.path[:] = sys.argv[1:]; {statements}"
    return [sys.executable, "-c", start, *map(os.path.abspath, sys.path), *more_path]


def cores() -> int:
    """Returns the number of workers that this machine can keep busy."""
    return min(len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1, MOST_WORKERS)


class Stopped(Exception):
    """A mistake that has no run has ended the grading."""

    def __init__(self, reply: Any) -> None:
        self.report, self.exported = Report(**reply["report"]), reply["exported"]


class _Process:
    def __init__(self, statements: str, program: Program, tell: Callable[[list[Any]], None]) -> None:
        self.tell = tell
        # Without a fixed order for sets of strings, no run could be repeated.
        variables = {**os.environ, "PYTHONHASHSEED": "0"}
        # The debuggers of VS Code and PyCharm would follow into the worker, and stop in every run of the search.
        with getattr(sys.modules.get("pydevd"), "skip_subprocess_arg_patch", nullcontext)():
            command = command_for(statements)
            self.process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, env=variables)
        self._send(program)

    def _send(self, message: object) -> None:
        assert self.process.stdin
        # A worker that has stopped has left its reply.
        with suppress(OSError):
            self.process.stdin.write(pickle.dumps(message))
            self.process.stdin.flush()

    def ask(self, *question: object) -> Any:
        assert self.process.stdout
        self._send(question)
        try:
            while "news" in (reply := pickle.load(self.process.stdout)):
                self.tell(reply["news"])
        except (EOFError, pickle.UnpicklingError):
            self.process.kill()
            return {"error": f"a process of the grader has ended with status {self.process.wait()}"}
        return reply


class Pool:
    """The workers. `tell` gets the news of a `Session`, and also ["begin", title, steps] and ["progress", done, all]."""

    def __init__(self, program: Program, tell: Callable[[list[Any]], None]) -> None:
        self.program, self.tell = program, tell
        #: What each worker runs.
        self.statements = "from distsys.worker import Worker; Worker().run()"
        self.workers: list[_Process] = []
        #: The worker that has written the last report.
        self.main: _Process | None = None
        self.threads = ThreadPoolExecutor(MOST_WORKERS)

    def _start(self) -> _Process:
        self.workers.append(_Process(self.statements, self.program, self.tell))
        return self.workers[-1]

    def _replace(self, worker: _Process) -> _Process:
        worker.process.kill()
        worker.process.communicate()
        self.workers.remove(worker)
        return self._start()

    def close(self) -> None:
        """Ends all workers, whatever they are doing."""
        for worker in self.workers:
            worker.process.kill()
        self.threads.shutdown()
        while self.workers:
            self.workers.pop().process.communicate()

    def ask(self, *question: object) -> Any:
        """Calls a method of the `Grader` in one worker."""
        self.main = self.main or self._start()
        return _result(self.main.ask(*question))

    def grade(self, thorough: bool, jobs: int) -> Report:
        """Hands out the tasks, and has their results judged in order, so the report does not depend on who is quickest."""
        plan = self.ask("plan", thorough)
        self.tell(["begin", plan["title"], plan["steps"]])
        ends, waiting = plan["ends"], deque(range(plan["ends"][-1]))
        if jobs > 1:
            # The last task is a long search, for which the other workers would have to wait.
            waiting.insert(len(waiting) // 2, waiting.pop())
        worker = self.workers[0]
        running: dict[Future[Any], tuple[_Process, int]] = {}
        # These start only now, so that they find the module compiled.
        for helper in [self._start() for _ in range(1, jobs)]:
            running[self.threads.submit(helper.ask, "plan", thorough)] = helper, -1
        replies: dict[int, Any] = {}
        played: list[Any] = []
        is_usable = True
        while True:
            if waiting and is_usable:
                index = waiting.popleft()
                running[self.threads.submit(worker.ask, "play", index)] = worker, index
            future = next(as_completed(running))
            worker, index = running.pop(future)
            if large := future.result().get("large"):
                worker = self._replace(worker)
                running[self.threads.submit(_play_smaller, worker, thorough, index, large)] = worker, index
                is_usable = False
                continue
            replies[index], is_usable = future.result(), "ok" in future.result()
            while len(played) in replies:
                played.append(_result(replies.pop(len(played))))
                if played[-1]["fails"] or len(played) in ends:
                    self.main = worker
                    if report := self.ask("judge", played):
                        return Report(**report)
            begin = max((end for end in ends if end <= len(played)), default=0)
            self.tell(["progress", len(played) - begin, min(end for end in ends if end > begin) - begin])


def _play_smaller(worker: _Process, thorough: bool, index: int, large: str) -> Any:
    """Lets a new worker take over a task whose large run has stopped another."""
    worker.ask("plan", thorough)
    return worker.ask("play", index, large)


def _result(reply: Any) -> Any:
    if "report" in reply:
        raise Stopped(reply)
    if "error" in reply:
        raise Refused(reply["error"])
    return reply["ok"]
