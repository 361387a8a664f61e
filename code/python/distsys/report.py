"""Lays out the grader's results, for the page and the terminal alike."""

from dataclasses import dataclass, field
from typing import Any

from . import mistakes
from .handlers import Entry

#: The greatest number of printed lines that a report shows, and the width of each.
MOST_LINES, WIDTH = 200, 300

_NOT_THE_SAME = "What does your node use besides `self` and the event? `id`, files and sets of plain objects differ each time."


@dataclass
class Report:
    """The result of a grading or a replay. Its texts are plain, with code in backticks, and empty if they do not apply."""

    passed: bool
    #: What has gone wrong, or what has been checked.
    verdict: str
    #: The lines of a mistake in the use of Python or of the library, the innermost first.
    lines: list[int] = field(default_factory=list)
    #: The index of the failed step.
    step: int = 0
    #: The name of the broken guarantee, and its sentence.
    guarantee: str = ""
    says: str = ""
    #: The run as a table, and remarks about its end.
    table: str = ""
    ending: str = ""
    #: The state and the main events that show the cause of the failure, and the report with all events.
    cause: str = ""
    whole: str = ""
    #: What the reader's code has printed in this run.
    output: str = ""
    #: A question that leads to the mistake.
    ask: str = ""
    #: The run as JSON, as a picture, and as the address of its lab.
    run: str = ""
    svg: str = ""
    address: str = ""
    #: The node and time of each call of a handler in the run, and the indexes of those that `cause` lists, and that it marks.
    events: list[str] = field(default_factory=list)
    listed: list[int] = field(default_factory=list)
    marked: list[int] = field(default_factory=list)
    #: Remarks about suspect lines, or about lines that never ran.
    remarks: list[str] = field(default_factory=list)
    #: The lines that no run has reached.
    unreached: list[int] = field(default_factory=list)
    #: Whether a `breakpoint()` was passed over.
    has_breakpoint: bool = False
    #: The two parts of the verdict of a pass, which the page shows apart.
    summary: str = ""
    tried: str = ""


def of_mistake(error: BaseException, call: str = "") -> Report:
    """Reports a mistake that has no run, and that was found in this call."""
    cause = call and f"It shows in this event, although its cause may be earlier:\n  {_cut(call)}"
    return Report(False, mistakes.message_of(error), mistakes.lines_of(error), cause=cause)


def of_run(result: Any, journal: list[Entry], raised: tuple[str, list[int]] | None) -> Report:
    """Reports a result of `grading.rs`, given the calls in its run."""
    run, shown = result["run"], result["run"]["shown"]
    listed = [index for index, entry in enumerate(journal) if entry.is_listed or not entry.after]
    # Without a mark, the page and the debugger begin at the start of the run.
    marked = [index for index, entry in enumerate(journal) if entry.is_marked] or [0]
    report = Report(
        result["passed"],
        result["verdict"],
        step=result.get("step", 0),
        guarantee=run["guarantee"],
        says=run["says"] or "",
        table=shown["terminal"],
        ending=shown["ending"],
        cause=shown["cause"]["summary"],
        whole=shown["whole"],
        output=_output(journal),
        ask=_NOT_THE_SAME if run["guarantee"] == "node::deterministic" else result.get("ask", ""),
        run=run["json"],
        svg=shown["svg"],
        address=run["address"],
        events=[str(entry) for entry in journal],
        listed=listed,
        marked=marked,
    )
    if report.passed:
        report.summary, _, tried = report.verdict.partition("\n")
        report.tried = tried.strip()
    if report.guarantee == "node::no_panic" and raised:
        (report.verdict, report.lines), report.says = raised, ""
    return report


def _output(journal: list[Entry]) -> str:
    lines = [_cut(f"{entry.time}, {entry.call.me}: {line}") for entry in journal for line in entry.output.splitlines()]
    if len(lines) > MOST_LINES:
        lines[MOST_LINES // 4 : -MOST_LINES * 3 // 4] = [f"… {len(lines) - MOST_LINES} more lines"]
    return "\n".join(lines)


def _cut(text: str) -> str:
    return text if len(text) <= WIDTH else f"{text:.{WIDTH}} …"
