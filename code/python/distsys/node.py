"""What every node can do. Times are in milliseconds, and nodes are named "A", "B", "C" and so on."""

from collections.abc import Hashable, Sequence
from typing import Any, ClassVar, TypeVar

from . import turn
from .mistakes import Mistake
from .values import pickled, shape_of, show

T = TypeVar("T")

_NANOSECONDS = 1_000_000


class Node:
    """A node keeps its whole state in attributes of `self`, and acts only in its handlers, one event at a time."""

    #: The name of this node. It is set before `__init__` is called.
    me: str
    #: The names of all nodes, including this one. They are set before `__init__` is called.
    nodes: list[str]

    _project: ClassVar[str]

    def __init__(self, me: str, nodes: list[str]) -> None:
        """Sets up the node's memory: at the start, and again after each crash."""

    def on_start(self) -> None:
        """Handles the first start of the node. It is not called after a crash."""

    def on_receive(self, sender: str, packet: Any) -> None:
        """Handles a packet, which is a copy of the value that was sent."""
        raise NotImplementedError

    def on_timeout(self, timer: Any) -> None:
        """Handles the expiry of the timer with this name."""
        raise NotImplementedError

    def on_recovery(self, stored: dict[Any, Any]) -> None:
        """Handles a restart after a crash. `__init__` has run again, no timer is set, and `stored` has all stored values."""
        raise NotImplementedError

    def set_timer(self, timer: Hashable, after: float, up_to: float | None = None) -> None:
        """Lets a timer expire once: after `after` ms, or at a random time between `after` and `up_to` ms.

        Its name is a string, a number or a tuple. A running timer of the same name is replaced.
        """
        latest = after if up_to is None else up_to
        if not (isinstance(after, int | float) and isinstance(latest, int | float) and 0 <= after <= latest <= 1e9):
            raise Mistake(
                'A timer needs a name and milliseconds: `set_timer("retry", 100)`, or `set_timer("election", 150, 300)`.'
            )
        if 0 < latest < 1 and not turn.current.reads_clock:
            raise Mistake(f"Timers are set in milliseconds, not in seconds. Did you mean {latest * 1000:g}?")
        effect = turn.current.name(timer), round(after * _NANOSECONDS), round(latest * _NANOSECONDS)
        turn.current.add("SetTimer", effect, "set_timer", timer, after, *([] if up_to is None else [up_to]))

    def cancel_timer(self, timer: Hashable) -> None:
        """Cancels a timer, if it is running."""
        turn.current.add("CancelTimer", turn.current.name(timer), "cancel_timer", timer)

    def store(self, key: Hashable, value: object) -> None:
        """Writes a copy of a value to stable storage, where `on_recovery` finds it under this key.

        A crash can come between any two effects of a handler, so store first and then send. Stores that have no packet or
        indication between them are atomic.
        """
        snapshot = pickled(value)
        effect = turn.current.name(key), turn.current.attach(snapshot, shape_of(snapshot))
        turn.current.add("Store", effect, "store", key, value)

    def choose(self, options: Sequence[T]) -> T:
        """Returns a random element of a list or a range. A replay makes the same choice."""
        if not isinstance(options, Sequence) or not 0 < len(options) < 2**31:
            raise Mistake(f"`choose` needs a list or a range with 1 to 2 billion elements, not {show(options):.80}.")
        return options[turn.current.choose(len(options))]

    def now(self) -> float:
        """Reads this node's monotonic clock. Only differences between its readings have a meaning."""
        turn.current.reads_clock = True
        return turn.current.clocks[0] / _NANOSECONDS

    def time_of_day(self) -> float:
        """Reads this node's time-of-day clock, which may be wrong and may jump."""
        turn.current.reads_clock = True
        return turn.current.clocks[1] / _NANOSECONDS

    def __repr__(self) -> str:
        attributes = ", ".join(f"{name}={show(value, (id(self),))}" for name, value in vars(self).items())
        return f"{type(self).__name__}({attributes})"

    @staticmethod
    def _distsys_request(request: Any) -> tuple[Any, ...]:
        """Turns a request of the grader into the name of a handler and its arguments."""
        raise NotImplementedError

    def _distsys_observed(self) -> bytes:
        """Returns the part of the state that the grader reads, as JSON."""
        return b"{}"


class OverLinks(Node):
    """A node that sends packets to single nodes."""

    def send(self, to: str, packet: object) -> None:
        """Sends a value, such as a tuple, a dictionary or a dataclass, to a node, which may be this one."""
        turn.current.add("Send", (turn.current.number(to), turn.current.packet(packet)), "send", to, packet)


class OverBroadcast(Node):
    """A node that sends each packet to all nodes."""

    def broadcast(self, packet: object) -> None:
        """Sends a value, such as a tuple, a dictionary or a dataclass, to all nodes, including this one."""
        turn.current.add("Send", (0, turn.current.packet(packet)), "broadcast", packet)
