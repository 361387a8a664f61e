"""One call of a handler: what the node is told, and the effects that it asks for."""

import sys
from typing import Any, NamedTuple

from .mistakes import Fatal, Mistake, current_line, own_frames
from .setting import Setting
from .values import pickled, pickled_name, shape_of, show

MOST_EFFECTS = 20_000
MOST_CHOICES = 1_000
MOST_OUTPUT = 100_000


class ChoiceNeeded(BaseException):
    """Ends a handler. It is called again once the simulator has made one more random choice."""


class Effect(NamedTuple):
    """An effect as the reader has written it."""

    method: str
    #: The first argument, such as the name of a timer.
    subject: str
    call: str
    line: int | None


class Turn:
    """The event that a node is handling."""

    #: Why the node may have no effects at the moment; empty if it may.
    closed = "outside a handler"
    reads_clock = False
    printed = 0
    chosen = 0
    #: The practice problem, if the node belongs to one, and the number of its answers that no waiting request has followed yet.
    setting: Setting | None = None
    answers = 0
    sending_line: int | None = None
    #: What ends the handler, even if the reader's code catches it.
    ending: BaseException | None = None
    #: An `Origin` of `lines.rs` for each effect, and the output, if they are wanted for a report.
    origins: list[dict[str, str | None]] | None = None
    output: list[str] | None = None

    def __init__(self, nodes: list[str], choices: list[int], clocks: list[int]) -> None:
        self.nodes, self.choices, self.clocks = nodes, choices, clocks
        self.effects: list[dict[str, Any]] = []
        self.values: list[bytes] = []
        self.sizes: list[tuple[int, int]] = []
        #: The effects so far, if the turn is reported.
        self.asked: list[Effect] = []
        #: For a report, each packet with its text and the line that has sent it.
        self.sent: list[tuple[object, str, int | None]] = []

    def add(self, kind: str, effect: object, method: str, *arguments: object) -> None:
        """Adds an effect, for which the reader has called this method."""
        if self.closed:
            raise Mistake(f"`{method}` cannot be called {self.closed}.")
        if len(self.effects) == MOST_EFFECTS:
            raise self.end(Fatal(f"One handler has more than {MOST_EFFECTS:,} effects. Is this an endless loop?"))
        self.effects.append({kind: effect})
        if self.origins is not None:
            lines = (f"line {it.f_lineno}" for it in own_frames(sys._getframe()))
            call = f"{method}({', '.join(map(show, arguments)):.230})"
            self.origins.append(
                {
                    "line": next(lines, "after the handler" if self.setting else "another file"),
                    "caller": next(lines, None),
                    "call": call,
                }
            )
            self.asked.append(Effect(method, show(arguments[0]), call, current_line()))

    def end(self, ending: BaseException) -> BaseException:
        """Notes why the handler ends, and returns the exception to raise."""
        self.ending = self.ending or ending
        return ending

    def attach(self, snapshot: bytes, kind: int) -> int:
        """Adds a value to the reply, and returns its index."""
        self.values.append(snapshot)
        self.sizes.append((len(snapshot), kind))
        return len(self.values) - 1

    def packet(self, packet: object) -> int:
        """Attaches a packet as it is now."""
        snapshot = pickled(packet, "This packet")
        self.sending_line = self.sending_line or current_line()
        if self.origins is not None:
            self.sent.append((packet, show(packet), current_line()))
        if self.values and self.values[-1] == snapshot:
            return len(self.values) - 1
        return self.attach(snapshot, shape_of(snapshot))

    def name(self, name: object) -> int:
        """Attaches the name of a timer, or a key of stable storage."""
        if not _is_name(name):
            raise Mistake(f"{show(name):.80} cannot name a timer or a stored value. Use a string, a number or a tuple of these.")
        return self.attach(*pickled_name(name))

    def number(self, node: object) -> int:
        """Returns the number of the node with this name."""
        if not self.nodes:
            raise Mistake("A node can have effects only while the grader calls its handler.")
        if not isinstance(node, str) or node not in self.nodes:
            raise Mistake(f"{show(node):.80} is not a node. The first argument must be one of {self.nodes}.")
        return self.nodes.index(node)

    def choose(self, bound: int) -> int:
        """Returns the next random number below the bound."""
        if self.chosen == MOST_CHOICES:
            raise self.end(Fatal(f"One handler makes more than {MOST_CHOICES:,} random choices. Is this an endless loop?"))
        if self.chosen == len(self.choices):
            raise self.end(ChoiceNeeded(bound))
        self.chosen += 1
        return self.choices[self.chosen - 1]

    def write(self, text: str) -> None:
        """Takes what the handler prints."""
        self.printed += len(text)
        if self.printed > MOST_OUTPUT:
            raise self.end(Fatal(f"Your code prints more than {MOST_OUTPUT:,} characters at once. Is this an endless loop?"))
        if self.output is not None:
            self.output.append(text)


def _is_name(name: object) -> bool:
    """Returns whether a value can be the key of a dictionary, and is equal to its copies."""
    if type(name) in (str, int):
        return True
    if isinstance(name, tuple):
        return all(map(_is_name, name))
    return name is None or type(name).__hash__ is not None and type(name).__hash__ is not object.__hash__ and not callable(name)


current = Turn([], [], [0, 0])
