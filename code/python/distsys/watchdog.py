"""Notices a handler that never returns, and a run that never ends."""

import ast
import time
from types import FrameType

from . import mistakes, turn
from .mistakes import Fatal

#: The seconds between two looks at the running code.
INTERVAL = 0.1
#: The number of looks, and the processor time in seconds, after which one handler counts as endless. Both must be
#: reached, because a browser's processor time is really wall time, and goes on while a laptop sleeps.
LOOKS, SECONDS = 5, 1.0
#: The processor time for a run with fewer than 50 requests. As in `limits.rs`, it grows with the square of the requests.
SECONDS_FOR_A_RUN = 10
#: The most that any run gets. A large run that needs more is played with fewer requests.
MOST_SECONDS = 60


class Watchdog:
    """Measures the current handler and the current run."""

    def __init__(self) -> None:
        self.turn: turn.Turn | None = None
        self.since = self.run_seconds = self.last_report = 0.0
        #: The reader's frames with their lines at each look, the innermost first.
        self.looks: list[dict[FrameType, int]] = []

    def look(self, frame: FrameType | None) -> Fatal | None:
        """Looks at the running code, and returns the mistake if it has been in one handler for too long."""
        now, frames = turn.current, mistakes.own_frames(frame)
        if not frames:
            return None
        if now is not self.turn:
            self.turn, self.since, self.looks = now, time.process_time(), []
        self.looks.append({it: it.f_lineno or it.f_code.co_firstlineno for it in frames})
        if len(self.looks) < LOOKS or time.process_time() - self.since < SECONDS:
            return None
        stuck = next((it for it in frames if all(it in look for look in self.looks)), None)
        line = _loop_around([look[stuck] for look in self.looks]) if stuck else frames[0].f_lineno
        if frames[-1].f_code.co_name == "<module>":
            return Fatal("Your file has been running for a second without reaching `grade`. Is this an endless loop?", line)
        return Fatal(
            "Your code has been running for a second without returning. Is this an endless loop? No packet arrives and no "
            "time passes until a handler returns.",
            line,
        )

    def is_too_long(self, is_new: bool, requests: int) -> bool:
        """Returns whether the current run has taken too long."""
        now = time.process_time()
        # A long gap is a pause of the whole machine.
        self.run_seconds = 0 if is_new else self.run_seconds + min(now - self.last_report, SECONDS_FOR_A_RUN / 3)
        self.last_report = now
        return self.run_seconds > min(SECONDS_FOR_A_RUN * (1 + requests // 50) ** 2, MOST_SECONDS)


def endless_run(symptom: str, line: int | None) -> Fatal:
    """Returns the mistake of nodes that keep each other busy."""
    return Fatal(
        f"One run {symptom}. Do your nodes answer every packet with another one, or does a timer expire far too often? "
        "Timers are set in milliseconds.",
        line,
    )


def _loop_around(lines: list[int]) -> int:
    """Returns the line of the innermost loop around all these lines. A `while` is more suspect than a `for`."""
    loops = [it for it in ast.walk(ast.parse(mistakes.source())) if isinstance(it, ast.While | ast.For)]
    around = [it for it in loops if it.lineno <= min(lines) and max(lines) <= (it.end_lineno or 0)]
    return max(((isinstance(it, ast.While), it.lineno) for it in around), default=(False, lines[-1]))[1]
