"""The service of each project: the requests that a node handles, and the indications with which it answers."""

import json
from collections.abc import Iterable, Sequence
from functools import cache, lru_cache
from itertools import starmap
from string import ascii_uppercase as NAMES
from typing import Any, Literal, NamedTuple

from . import turn
from .mistakes import Mistake
from .node import Node, OverBroadcast, OverLinks
from .values import show

#: The name of a client's operation. No two operations have the same name.
Operation = tuple[int, int]
Outcome = Literal["commit", "abort"]


class _Delivering(Node):
    def deliver(self, sender: str, msg: str) -> None:
        """Delivers a message to the application. `sender` is the node that got the request for it."""
        number = turn.current.number(sender)
        _expect(isinstance(msg, str), "`deliver` needs the message of a request, which is a string", msg)
        turn.current.add("Indicate", {"from": number, "msg": msg}, "deliver", sender, msg)


class FifoLink(OverLinks, _Delivering):
    """A FIFO link on top of reliable links (exercise 4)."""

    _project = "fifo-link"

    def on_request(self, to: str, msg: str) -> None:
        """Handles the application's request to send a message to a node."""
        raise NotImplementedError

    @staticmethod
    def _distsys_request(request: Any) -> tuple[Any, ...]:
        return "on_request", NAMES[request["to"]], request["msg"]


class _Ordering(_Delivering):
    def on_request(self, msg: str) -> None:
        """Handles the application's request to broadcast a message."""
        raise NotImplementedError

    @staticmethod
    def _distsys_request(request: Any) -> tuple[Any, ...]:
        return "on_request", request["msg"]


class TotalOrderBroadcast(OverBroadcast, _Ordering):
    """FIFO-total order broadcast on top of FIFO broadcast (exercise 16)."""

    _project = "lamport-total-order"


class Facts(NamedTuple):
    """What a Raft node reports about itself."""

    #: "leader", "candidate", "follower", or a word of your own.
    role: str
    #: The current term, which is 0 at first.
    term: int
    #: The message and the term of each entry. The message of a blank entry is None.
    log: Sequence[tuple[str | None, int]]
    #: The number of entries that the node knows to be committed.
    commit_length: int


class RaftNode(OverLinks, _Ordering):
    """FIFO-total order broadcast by Raft, on top of fair-loss links."""

    _project = "raft"

    def facts(self) -> Facts:
        """Returns the node's role, term, log and commit length. The grader reads them after every event."""
        raise NotImplementedError

    def _distsys_observed(self) -> bytes:
        facts = self.facts()
        _expect(isinstance(facts, Facts), "`facts` must return `Facts(role, term, log, commit_length)`", facts)
        role, term, log, length = facts
        _expect(isinstance(role, str), 'The role in `facts` must be a string, such as "leader"', role)
        _expect(
            _is_count(term) and _is_count(length), "The term and the commit length in `facts` must be 0 or more", (term, length)
        )
        try:
            return _facts(role.lower(), term, length, *starmap(_entry, log))
        except TypeError:
            raise Mistake(f"The log in `facts` must be a list of pairs (message, term), not {show(log):.120}.") from None


@lru_cache(maxsize=1024)
def _facts(role: str, term: int, length: int, *entries: str) -> bytes:
    values = {"role": {"Text": role}, "term": {"Number": term}, "log": {"List": entries}, "commit length": {"Number": length}}
    return json.dumps({"facts": [{"name": name, "value": value} for name, value in values.items()]}).encode()


@cache
def _entry(msg: object, term: object) -> str:
    _expect(isinstance(msg, str | None) and _is_count(term), "An entry in `facts` must be a pair (message, term)", (msg, term))
    return f"{'blank' if msg is None else json.dumps(msg, ensure_ascii=False)}/{term}"


class Registers(OverLinks):
    """Linearizable registers with one writer, on top of fair-loss links (exercise 19)."""

    _project = "abd"

    def on_get(self, op: Operation, key: str) -> None:
        """Handles a client's request to read a key. The operation ends with `got`."""
        raise NotImplementedError

    def on_set(self, op: Operation, key: str, value: int) -> None:
        """Handles a client's request to write a key. The operation ends with `done`."""
        raise NotImplementedError

    def got(self, op: Operation, value: int | None) -> None:
        """Ends a get with its value, or with None if the key has never been set."""
        _expect(value is None or _is_count(value), "`got` needs the value of a set, or None", value)
        turn.current.add("Indicate", {"op": _operation(op), "result": {"Got": value}}, "got", op, value)

    def done(self, op: Operation) -> None:
        """Ends a set."""
        turn.current.add("Indicate", {"op": _operation(op), "result": "Done"}, "done", op)

    @staticmethod
    def _distsys_request(request: Any) -> tuple[Any, ...]:
        op, call = (request["op"]["client"], request["op"]["number"]), request["call"]
        return ("on_get", op, call["Get"]) if "Get" in call else ("on_set", op, *call["Set"])


def _operation(op: Operation) -> dict[str, int]:
    _expect(
        isinstance(op, tuple) and len(op) == 2 and all(map(_is_count, op)), "The first argument must be the `op` of a request", op
    )
    return {"client": op[0], "number": op[1]}


class _Map(Node):
    def on_read(self, key: str) -> None:
        """Handles a request to read a key. The node answers with `holds`."""
        raise NotImplementedError

    @staticmethod
    def _distsys_request(request: Any) -> tuple[Any, ...]:
        if "Read" in request:
            return "on_read", request["Read"]["key"]
        return "on_set", request["Set"]["key"], request["Set"]["value"]


class MultiValueMap(OverBroadcast, _Map):
    """A map that keeps concurrent values, on top of causal broadcast (exercise 22)."""

    _project = "multi-value-map"

    def on_set(self, key: str, value: str) -> None:
        """Handles a request to set a key."""
        raise NotImplementedError

    def holds(self, key: str, values: Iterable[str]) -> None:
        """Indicates all values that a key now has at this node."""
        _expect(isinstance(values, Iterable) and not isinstance(values, str), "`holds` needs a list of values", values)
        values = list(values)
        _expect(
            all(isinstance(it, str) for it in [key, *values]), "`holds` needs a key and values that are strings", (key, values)
        )
        turn.current.add("Indicate", {"key": key, "values": values}, "holds", key, values)


class EventualStore(OverLinks, _Map):
    """An eventually consistent store, on top of fair-loss links."""

    _project = "eventual-consistency"

    def on_set(self, key: str, value: int | None) -> None:
        """Handles a request to write a key, or to remove it if the value is None. The node acknowledges it with `holds`."""
        raise NotImplementedError

    def holds(self, key: str, values: list[int | None]) -> None:
        """Indicates what a key now has at this node: `[value]`, `[None]` after a removal, or `[]` if no write is known."""
        _expect(_is_key(key), "`holds` needs the key of a request", key)
        is_list = isinstance(values, list) and all(it is None or _is_count(it) for it in values)
        _expect(is_list, "`holds` needs `[value]`, `[None]` or `[]`", values)
        turn.current.add("Indicate", {"key": key, "values": list(values)}, "holds", key, values)


class AtomicCommit(OverLinks):
    """Two-phase commit, on top of fair-loss links."""

    _project = "two-phase-commit"

    #: The coordinator of all transactions.
    coordinator = "B"
    #: The committed value of each key at this node. Set it in `__init__`; the grader reads it after every event.
    data: dict[str, int]

    def on_begin(self, tx: int, work: dict[str, list[tuple[str, int]]]) -> None:
        """Handles the beginning of a transaction at its client. `work` has the writes of each participant: pairs (key, value)."""
        raise NotImplementedError

    def on_commit(self, tx: int) -> None:
        """Handles the request to commit a transaction, at its client."""
        raise NotImplementedError

    def ready(self, tx: int) -> None:
        """Indicates that this participant is ready to commit."""
        turn.current.add("Indicate", {"Ready": _transaction(tx)}, "ready", tx)

    def decided(self, tx: int, outcome: Outcome) -> None:
        """Indicates the coordinator's decision: "commit" or "abort"."""
        turn.current.add("Indicate", {"Decided": _ending(tx, outcome)}, "decided", tx, outcome)

    def ended(self, tx: int, outcome: Outcome) -> None:
        """Indicates that a transaction has just ended at this participant, with "commit" or "abort"."""
        turn.current.add("Indicate", {"Ended": _ending(tx, outcome)}, "ended", tx, outcome)

    def was_over(self, tx: int, outcome: Outcome) -> None:
        """Indicates, after a recovery, that a transaction had ended at this participant before the crash."""
        turn.current.add("Indicate", {"WasOver": _ending(tx, outcome)}, "was_over", tx, outcome)

    @staticmethod
    def _distsys_request(request: Any) -> tuple[Any, ...]:
        if "Commit" in request:
            return "on_commit", request["Commit"]
        tx, work = request["Begin"]
        return "on_begin", tx, {NAMES[int(node)]: [(it["key"], it["value"]) for it in work[node]] for node in work}

    def _distsys_observed(self) -> bytes:
        data = getattr(self, "data", None)
        is_data = isinstance(data, dict) and all(map(_is_key, data)) and all(map(_is_count, data.values()))
        _expect(is_data, "`self.data` must be a dictionary with the committed value of each key", data)
        return json.dumps({"data": data}).encode()


def _transaction(tx: int) -> int:
    _expect(_is_count(tx), "The first argument must be the `tx` of a request", tx)
    return tx


def _ending(tx: int, outcome: Outcome) -> tuple[int, str]:
    _expect(outcome in ("commit", "abort"), 'The outcome must be "commit" or "abort"', outcome)
    return _transaction(tx), outcome.capitalize()


def _is_count(value: object) -> bool:
    return type(value) is int and 0 <= value < 2**64


def _is_key(value: object) -> bool:
    return isinstance(value, str) and len(value) == 1


def _expect(is_right: bool, rule: str, value: object) -> None:
    """Rejects a value whose type the grader cannot take."""
    if not is_right:
        raise Mistake(f"{rule}, not {show(value):.120}.")
