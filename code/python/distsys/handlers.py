"""Calls the reader's handlers. Each call begins with a copy of the node, so the grader can go back to any state."""

import ast
import json
import pickle
from dataclasses import dataclass, field
from typing import Any

from . import mistakes, tracing, values
from .call import NAMES, Call
from .mistakes import Fatal, Mistake
from .node import Node
from .reading import check_class, check_imports, line_of
from .shared import Shared
from .turn import ChoiceNeeded, Effect, Turn
from .values import pickled, show

#: The greatest length of a reply. `ROOM` in `host.rs` is the same.
ROOM = 16 << 20

_encode = json.JSONEncoder(check_circular=False, separators=(",", ":")).encode


@dataclass
class Entry:
    """A call of a handler in the run that is reported."""

    call: Call
    time: str
    #: Whether the report lists it among the causes of the failure, and whether it marks it.
    is_listed: bool = True
    is_marked: bool = False
    #: The number of records in the trace before its event.
    records: int = 0
    #: The effects, and the snapshot of the node afterwards. It is empty if the handler does not return.
    effects: list[Effect] = field(default_factory=list)
    after: bytes = b""
    output: str = ""
    remark: str = ""

    def __str__(self) -> str:
        return f"{self.call.me} at {self.time}"


class Handlers:
    """The reader's class, as a function from a state and an event to a state and effects."""

    def __init__(self, node: type[Node]) -> None:
        self.node, self.tree = node, ast.parse(mistakes.source())
        check_class(node, self.tree)
        check_imports(self.tree)
        self.shared = Shared(node, self.tree)
        values.literals = {it.value for it in ast.walk(self.tree) if isinstance(it, ast.Constant) and isinstance(it.value, str)}
        values.literals -= set(NAMES)
        values.pickled_name.cache_clear()
        values.shape_of.cache_clear()
        self.running: Call | None = None
        #: The message and the lines of the last exception.
        self.raised: tuple[str, list[int]] | None = None
        self.is_wrong_call = False
        self.last_sending_line: int | None = None
        #: The time of the current event, whether it is listed and marked, and the records before it, during a reported run.
        self.moment: tuple[str, bool, bool, int] | None = None
        self.journal: list[Entry] = []

    def handle(self, head: list[Any], body: bytes) -> bytes:
        """Answers the message that `Call::ask` in `reaction.rs` sends."""
        call = self.running = Call(head, body)
        now = call.begin(is_reported=head[-1] or self.moment is not None)
        outcome, after = self._outcome(call, now)
        self.shared.check()
        self.last_sending_line = now.sending_line or self.last_sending_line
        if self.moment and "Choose" not in outcome:
            output = "".join(now.output or [])
            self.journal.append(Entry(call, *self.moment, now.asked, after, output, _changed_packet(now)))
        reply = b"".join([_encode([outcome, now.reads_clock, now.sizes]).encode(), b"\n", *now.values])
        if len(reply) > ROOM:
            raise Fatal(f"The state and the packets of one node take more than {ROOM >> 20} MB. Which of them grows without end?")
        self.running = None
        return reply

    def _outcome(self, call: Call, now: Turn) -> tuple[dict[str, object], bytes]:
        node = None
        try:
            node = call.node(self.node)
            call.run(node)
            if now.ending:
                raise now.ending
            now.closed = "in `facts`"
            after = self._snapshot(call, node)
            call.part = "facts" if hasattr(node, "facts") else call.part
            new = None if after == call.state else [now.attach(after, 0), now.attach(node._distsys_observed(), 0)]
            return {"Done": [new, now.effects]}, after
        except BaseException as error:
            if isinstance(now.ending, ChoiceNeeded):
                return {"Choose": now.ending.args[0]}, b""
            if now.ending:
                raise now.ending from None
            lines = mistakes.lines_of(error) or [line_of(call.part, self.tree) or line_of(self.node.__name__, self.tree) or 1]
            self.raised = mistakes.message_of(error, node), lines
            self.is_wrong_call = mistakes.is_wrong_call(error)
            return {"Raised": [self.raised[0], lines[0]]}, b""

    def _snapshot(self, call: Call, node: Node) -> bytes:
        try:
            return pickled(node, "The node")
        except Mistake:
            for name, value in vars(node).items():
                try:
                    pickled(value, f"`self.{name}`")
                except Mistake as mistake:
                    raise Mistake(str(mistake), tracing.spoiling_line(call, self.node, name)) from None
            raise

    def call(self) -> str:
        """Describes the call that is running, as in `B runs on_timeout('retry')`."""
        return f"{self.running.me} runs {self.running.text(self.node)}" if self.running else ""


def _changed_packet(now: Turn) -> str:
    for packet, sent, line in now.sent:
        if sent != show(packet):
            return (
                f"Your code sends {sent:.150}{f' in line {line}' if line else ''}, and then changes that packet to "
                f"{show(packet):.150}. The receiver gets it as it was sent."
            )
    return ""


def text_of(snapshot: bytes) -> str:
    """Prints a pickled value, or the attributes of a pickled node with a line for each."""
    value = pickle.loads(snapshot)
    if not isinstance(value, Node):
        return show(value)[:100_000]
    return "".join(f"    {name}: {show(it, (id(value),)):.100000},\n" for name, it in values.own_attributes(value).items())
