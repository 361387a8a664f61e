"""`python3 main.py`: its options, its files and its output."""

import argparse
import io
import json
import os
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import closing
from pathlib import Path
from textwrap import indent
from typing import Any

from . import commands, debugging, mistakes
from .commands import typed
from .design import Design
from .mistakes import Refused
from .node import Node
from .pool import MOST_WORKERS, Pool, Stopped, cores
from .program import Program
from .report import Report

#: The greatest number of lines of a report. The line of its step and its footer fill a screen of 60.
_LINES = 51
#: The seconds between two lines of progress where a line cannot be replaced. `progress.rs` has the same.
_PLAIN = 10


def main(node: type[Node], arguments: list[str], on_verdict: Callable[[str], None] = lambda _: None) -> int:
    """Returns the exit status: 0 if all is well, 1 if the nodes fail, and 2 if they cannot be graded."""
    try:
        program = Program.of(node)
        mistakes.file = program.file
        return Terminal(node, program, on_verdict).run(arguments)
    except KeyboardInterrupt:
        return 130
    except BrokenPipeError:
        # Python flushes the output once more when it exits.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return 141
    except (Refused, OSError) as error:
        print(f"error: {error}", file=sys.stderr)
        return 2


class Terminal:
    """One run of the reader's program."""

    def __init__(self, node: type[Node], program: Program, on_verdict: Callable[[str], None] = lambda _: None) -> None:
        self.on_verdict = on_verdict
        self.node, self.script = node, Path(program.script or program.file)
        self.folder = self.script.with_name("grade")
        self.command = f"{commands.python()} {typed(self.script)}"
        self.pool = Pool(program, self._tell)
        self.screen = sys.stdout
        # IDLE's shell claims to be a terminal, but cannot replace a line.
        self.is_terminal = isinstance(self.screen, io.TextIOWrapper) and self.screen.isatty()
        if isinstance(self.screen, io.TextIOWrapper):
            self.screen.reconfigure(encoding="utf-8", errors="replace")
        self.steps: list[str] = []
        self.judged = 0
        self.failed: set[int] = set()
        self.status = ""
        #: When the current step began, and when its progress was last printed as a plain line.
        self.began = self.printed = time.monotonic()

    def run(self, arguments: list[str]) -> int:
        """Does what the options ask for, and returns the exit status."""
        options = self._options(arguments)
        commands.require_runtime(self.script)
        if (options.replay or options.debug is not None) and self._can_use_child():
            # There, pdb sees sets in the same order as the workers do. Ctrl-C is for pdb, too.
            signal.signal(signal.SIGINT, lambda *_: None)
            return subprocess.call([sys.executable, self.script, *arguments], env={**os.environ, "PYTHONHASHSEED": "0"})
        return 0 if self._obey(options) else 1

    def _can_use_child(self) -> bool:
        is_plain = isinstance(sys.stdin, io.TextIOWrapper) and not sys.flags.inspect and not debugging.is_attached()
        return is_plain and os.environ.get("PYTHONHASHSEED") != "0"

    def _obey(self, options: argparse.Namespace) -> bool:
        self._show_status("Starting the grader. The first time, this takes a few seconds …")
        try:
            with closing(self.pool):
                if options.hint:
                    return self._hint()
                if options.debug is not None:
                    return self._debug(options)
                return self._replay(options.replay) if options.replay else self._grade(options)
        except Stopped as stopped:
            self._print_report(stopped.report)
            if options.debug is None and not options.replay and not options.hint:
                self._forget()
            if stopped.exported[0] and (options.debug is not None or debugging.is_attached()):
                debugging.repeat(self.node, stopped.exported, [0])
            elif stopped.exported[0]:
                self._print(f"\n  The debugger      {self.command} --debug")
            return False
        finally:
            self._show_status("")

    def _options(self, arguments: list[str]) -> argparse.Namespace:
        parser = argparse.ArgumentParser(
            self.command, description="Grades your nodes. The exit status is 0 only if no step fails."
        )
        add = parser.add_mutually_exclusive_group().add_argument
        add("--hint", action="store_true", help="the next of three hints about the step that failed")
        last = self.folder / "run.json"
        add("--replay", nargs="?", const=last, type=Path, metavar="FILE", help="print all of the run that failed, or of this one")
        add("--thorough", action="store_true", help="twenty times as many runs")
        add = parser.add_argument
        add("--debug", nargs="*", metavar="WHEN", help="stop in pdb before the decisive events, or before another: B 152.5")
        add("--all", action="store_true", help="begin with step 1, even if the run that failed still fails")
        jobs = range(1, MOST_WORKERS + 1)
        add("--jobs", type=int, choices=jobs, default=cores(), metavar="N", help="the number of cores to use")
        return parser.parse_args(arguments)

    def _retry(self) -> Report | None:
        """Returns the report on the run that failed last time, if it still fails."""
        try:
            failure = self._failure()
            if failure.get("script", self.script.name) != self.script.name:
                return None
            report = self.pool.ask("retry", failure)
        except Refused:
            return None
        if not report:
            self._print("The run that failed last time no longer fails in that way.\n")
        return Report(**report) if report else None

    def _grade(self, options: argparse.Namespace) -> bool:
        again = None if options.all else self._retry()
        report = again or self.pool.grade(options.thorough, options.jobs)
        self._print_report(report)
        self._forget()
        if not report.passed:
            failure = {"index": 0, "step": report.step, "guarantee": report.guarantee, "run": report.run}
            self._write("failure.json", json.dumps({**failure, "script": self.script.name}))
            whole = self._write("report.txt", report.whole + (report.output and f"\nYour code prints:\n\n{report.output}\n"))
            self._print(f"\n  All events        {whole}, and for a browser {self._write('run.svg', report.svg)}")
            self._print(f"  The whole run     {self.command} --replay {self._write('run.json', report.run)}")
            self._print(f"  The debugger      {self.command} --debug")
            if not issubclass(self.node, Design):
                self._print(f"  A hint            {self.command} --hint")
        elif not options.thorough:
            self._print(f"\nTo try twenty times as many runs: {self.command} --thorough")
        if again:
            self._print(f"  All steps         {self.command} --all")
        if debugging.is_attached():
            self._repeat([])
        elif report.has_breakpoint:
            self._write("run.json", report.run)
            run = "a calm run" if report.passed else "this run"
            self._print(f"\nThe search has passed over `breakpoint()`. To stop there in {run}: {self.command} --replay")
        return report.passed

    def _replay(self, file: Path) -> bool:
        report = Report(**self.pool.ask("replay", json.dumps(self._read(file))))
        self._print_report(report, is_replay=True)
        self._print(f"\n  The picture       {self._write('replay.svg', report.svg)}")
        if report.has_breakpoint or debugging.is_attached():
            self._repeat([])
        return report.passed

    def _debug(self, options: argparse.Namespace) -> bool:
        file = options.replay or self.folder / "run.json"
        if options.replay or file.exists():
            report = Report(**self.pool.ask("replay", json.dumps(self._read(file))))
        else:
            report = self.pool.grade(options.thorough, options.jobs)
        stops = debugging.stops(report, " ".join(options.debug))
        self._print(report.verdict)
        self._repeat(stops)
        return report.passed

    def _repeat(self, stops: list[int]) -> None:
        """Calls the handlers of the reported run in this process, where a debugger can stop them."""
        journal = self.pool.ask("exported")
        self.pool.close()
        debugging.repeat(self.node, journal, stops)

    def _forget(self) -> None:
        for name in ["failure.json", "report.txt", "run.json", "run.svg", "replay.svg", "solution.svg"]:
            (self.folder / name).unlink(missing_ok=True)

    def _failure(self) -> Any:
        match failure := self._read(self.folder / "failure.json"):
            case {"index": 0 | 1 | 2, "step": int(step), "guarantee": str(), "run": str()} if 0 <= step < 100:
                return failure
        raise Refused(f"the stored failure is damaged. Run `{self.command}` again")

    def _hint(self) -> bool:
        failure = self._failure()
        hint, index, step = self.pool.ask("hint", failure), failure["index"], failure["step"]
        if not hint:
            self._print(f"Your code has changed: this run keeps the guarantee now. Try `{self.command}`.")
            return True
        self._print(f"Step {step + 1}, hint {index + 1} of 3\n\n{hint['text']}")
        if hint["svg"]:
            self._print(f"  The picture       {self._write('solution.svg', hint['svg'])}")
        self._write("failure.json", json.dumps({**failure, "index": min(index + 1, 2)}))
        return True

    def _read(self, file: Path) -> Any:
        try:
            return json.loads(file.read_bytes())
        except FileNotFoundError:
            raise Refused(f"there is no {typed(file)}. `{self.command}` stores a run when a step fails") from None
        except (ValueError, RecursionError) as error:
            raise Refused(f"{typed(file)} is not a file of the grader: {error}") from None

    def _write(self, name: str, text: str) -> str:
        self.folder.mkdir(exist_ok=True)
        (self.folder / name).write_text(text, encoding="utf-8")
        return typed(self.folder / name)

    def _tell(self, news: list[Any]) -> None:
        match news:
            case ["begin", title, steps]:
                self.steps = steps
                self._print(f"{title}, in {len(steps)} steps\n")
            case ["progress", done, total]:
                self._show_progress(f"{self.judged + 1}. {self.steps[self.judged]}", done, total)
            case ["step", self.judged, passed, line, _]:
                if not passed:
                    self.failed.add(self.judged)
                self.judged += 1
                self.began = self.printed = time.monotonic()
                self._print(line)
            case ["step", index, False, line, _] if index not in self.failed:
                # A later step has found a run that fails this one. Each judgement repeats the earlier steps.
                self.failed.add(index)
                self._print(line)
            case ["again", _, line]:
                self._print(f"The run that failed last time still fails, so no other run was tried.\n\n{line}")

    def _print_report(self, report: Report, is_replay: bool = False) -> None:
        self.on_verdict(report.verdict)
        parts = [
            indent(report.table, "  ") if is_replay else "",
            report.verdict + (report.says and f"\nThe broken guarantee: {report.says} ({report.guarantee})"),
            "  " + "\n  called from ".join(map(mistakes.quoted, report.lines)),
            report.cause,
            report.ending,
            "" if Path(mistakes.file) == self.script else f"Line numbers are those of {typed(Path(mistakes.file))}.",
            *report.remarks,
            "\n".join(f"  {mistakes.quoted(line)}" for line in report.unreached),
            report.ask and f"Ask yourself: {report.ask}",
        ]
        text = "\n".join(f"\n{part.rstrip()}" for part in parts if part.strip())
        printed = indent(report.output, "  ").splitlines()
        room = len(printed) if is_replay or report.passed else _LINES - len(text.splitlines()) - 2
        if printed and room > 0:
            run = "one calm" if report.passed and not is_replay else "this"
            part = f" (the last {room} lines)" if room < len(printed) else ""
            text += "\n".join([f"\n\nYour code prints in {run} run{part}:", *printed[-room:]])
        self._print(text)

    def _show_progress(self, step: str, done: int, total: int) -> None:
        self._show_status(f"  {step}: {100 * done // total} %")
        if not self.is_terminal and (now := time.monotonic()) >= self.printed + _PLAIN:
            self.printed = now
            print(f"{step}: {done} of {total} after {now - self.began:.0f} s", file=sys.stderr, flush=True)

    def _show_status(self, status: str) -> None:
        """Replaces the last line of a terminal."""
        if self.is_terminal and status != self.status:
            print(f"\r{status:{len(self.status)}}\r", end="", file=self.screen, flush=True)
            self.status = status

    def _print(self, text: str) -> None:
        self._show_status("")
        print(text, file=self.screen, flush=True)
