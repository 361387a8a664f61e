"""The questions that a worker answers, in a terminal and in the page alike."""

import io
import json
import marshal
import os
import sys
from collections.abc import Callable
from dataclasses import asdict
from typing import Any

from . import judged_run, mistakes, reach, reading, tracing, turn, values
from .handlers import Entry
from .mistakes import Fatal, Refused
from .node import Node
from .report import of_mistake, of_run
from .session import Session


class _Output(io.TextIOBase):
    def write(self, text: str) -> int:
        turn.current.write(text)
        return len(text)


class Grader:
    """Takes over the process: its output goes to the current turn, and its breakpoints are passed over.

    Create it before the reader's file is run, because a handler of `logging` keeps the stream that it finds.
    """

    session: Session

    def __init__(self) -> None:
        #: The calls in the run that was reported last.
        self.journal: list[Entry] = []
        #: That run as `grading.rs` describes it.
        self.run: Any = None
        self.has_breakpoint = False
        sys.stdin, sys.stdout, sys.stderr = io.StringIO(), _Output(), _Output()
        sys.breakpointhook = self._pass_over
        reach.watch()

    def open(self, node: type[Node], enter: Callable[[], bool], tell: Callable[[list[Any]], None]) -> None:
        """Takes the reader's class. The arguments are those of a `Session`."""
        self.session = Session(node, enter, tell)
        # Importing it is slow.
        if "pdb" in mistakes.source():
            import pdb

            pdb.set_trace = self._pass_over

    def _pass_over(self, *_: Any, **__: Any) -> None:
        self.has_breakpoint = True

    def answer(self, method: str, *arguments: object) -> dict[str, Any]:
        """Calls one of the methods below. Returns {"ok": …}, {"error": …} or the reply of `stopped`."""
        try:
            return {"ok": getattr(self, method)(*arguments)}
        except Refused as error:
            return {"error": str(error)}
        except Fatal as mistake:
            return self.stopped(mistake)

    def stopped(self, mistake: BaseException) -> dict[str, Any]:
        """Returns the reply about a mistake after which this worker can answer nothing else.

        In a large run, the cause may be only the cost of correct code. A new worker must then `play` with the reply's "large".
        """
        session = getattr(self, "session", None)
        report = of_mistake(mistake, session.handlers.call() if session else "")
        return {"error": report.verdict, "report": asdict(report), "large": session and session.large}

    def plan(self, thorough: bool) -> Any:
        """Prepares a grading, as `tasks.rs` describes. For the marks of a class, it goes on after a step that fails."""
        return self.session.ask({"Plan": {"thorough": thorough, "all_steps": "NOTEBOOK_MARKS" in os.environ}})

    def play(self, index: int, large: str | None = None) -> Any:
        """Plays one task of the plan, or a smaller version of its `large` run, which has stopped another worker."""
        return {**self.session.ask({"Play": [index, large]}), "lines": reach.take(), "breakpoint": self.has_breakpoint}

    def judge(self, played: list[Any]) -> Any:
        """Returns the `Report` on the results of the first tasks, or None if it needs more of them."""
        if not (report := self._report({"Judge": [it["answer"] for it in played]})):
            return None
        report["has_breakpoint"] |= any(it["breakpoint"] for it in played)
        if report["passed"] and reach.IS_POSSIBLE:
            reached = {line for it in played for line in it["lines"]}.union(reach.take())
            report["unreached"] = sorted(set(reach.unreached(self.session.handlers.tree, reached)))
            some = "No run has reached these lines, so nothing is known about them:"
            report["remarks"] = [some if report["unreached"] else "Every line of your functions has run."]
        elif report["passed"]:
            report["remarks"] = ["With Python 3.12 or newer, the grader also names the lines that never ran."]
        return report

    def retry(self, failure: object) -> Any:
        """Returns the `Report` on the run of an earlier failure, or None if it keeps that guarantee now."""
        return self._report({"Retry": failure})

    def replay(self, run: str) -> Any:
        """Returns the `Report` on a run."""
        return self._report({"Replay": run})

    def _report(self, question: object) -> Any:
        if not (result := self.session.ask(question)):
            return None
        handlers = self.session.handlers
        self.journal, report = handlers.journal, of_run(result, handlers.journal, handlers.raised)
        self.run = result["run"]
        report.has_breakpoint = self.has_breakpoint
        if handlers.raised and handlers.is_wrong_call:
            report.ask = ""
        if not report.passed:
            report.remarks = reading.aliases(handlers.tree) + [it.remark for it in self.journal if it.remark][:1]
        return asdict(report)

    def hint(self, failure: object) -> Any:
        """Returns the text and the picture of a hint, or None if the run no longer fails."""
        return self.session.hint(failure)

    def recording(self) -> dict[str, Any]:
        """Returns the run that was reported last, for the page to draw."""
        recording: dict[str, Any] = self.session.ask({"Record": self._breach()})
        cause, records = self.run["shown"]["cause"], recording["trace"]["records"]
        focus = [record for record, _ in cause["marked"] if record < len(records)]
        is_named = self.journal and self.journal[0].call.setting
        return recording | {
            # The page knows the names in the projects.
            "names": self.journal[0].call.names if is_named else [],
            "main": [record for record in cause["summarised"] if record < len(records)],
            # A run that goes differently the second time cites no record.
            "marked": recording["marked"] or ([] if recording["isStandstill"] else focus),
            "focus": focus,
            "calls": judged_run.calls(self.journal, records, self.session.handlers),
        }

    def needed(self) -> Any:
        """Returns the records of the faults without any of which that run keeps its guarantee."""
        return [] if self.run["guarantee"] in ("", "node::deterministic") else self.session.ask({"Faults": self._breach()})

    def _breach(self) -> dict[str, str]:
        return {"guarantee": self.run["guarantee"], "run": self.run["json"]}

    def lines(self, index: int) -> dict[str, Any]:
        """Lists the lines of one of the report's `events`."""
        return tracing.lines(self.journal[index].call, self.session.handlers.node)

    def exported(self) -> tuple[list[Entry], bytes]:
        """Returns the report's calls for `debugging.repeat`, with the lambdas that their snapshots refer to."""
        if hasattr(self, "session") and (call := self.session.handlers.running):
            # It has stopped the grading, so there is no run, and no time but that of the node's clock.
            self.journal = [Entry(call, f"{call.clocks[0] // 1_000_000} ms")]
        return self.journal, marshal.dumps([*values.codes])

    def lab(self, question: str) -> Any:
        """Answers a question about the lab "python", as the engine of any lab does."""
        return json.loads(self.session.ask({"Lab": question}))
