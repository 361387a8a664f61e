"""The reported run as data for the page: the simulator's trace, with what the journal knows about each event."""

import pickle
from collections import deque
from typing import Any

from .handlers import Entry, Handlers
from .reading import line_of
from .values import own_attributes, show

#: The greatest length of a value or of an event's output.
LONGEST = 2_000
#: A collection with more items is shown as one value.
_MOST_ITEMS = 200

#: The kinds of records in which a handler can be called.
_EVENTS = ("Start", "Request", "Receive", "Timeout", "Recover")
#: The kinds of effects by their methods. All other methods give an indication.
_KINDS = {"send": "Send", "broadcast": "Send", "store": "Store", "set_timer": "SetTimer", "cancel_timer": "CancelTimer"}

#: A record of a stored trace, and a `PythonCall` of `run.js`.
Json = dict[str, Any]


def calls(journal: list[Entry], records: list[Json], handlers: Handlers) -> list[Json]:
    """Describes the calls that are made within these records. The journal of a long run goes on after them."""
    described: list[Json] = []
    states: dict[str, bytes] = {}
    for entry in journal:
        call = entry.call
        if (record := _record_of(entry, records)) is None:
            break
        effects = [{"text": it.call, "place": _place(it.line), "kind": _KINDS.get(it.method, "Deliver")} for it in entry.effects]
        is_changed = entry.after and entry.after != states.get(call.me)
        states[call.me] = entry.after
        handler = call.text(handlers.node)
        line = line_of(handler.partition("(")[0], handlers.tree)
        described.append(
            {
                "record": record,
                "node": call.names.index(call.me),
                "handler": {"text": _cut(handler), "place": _place(line)},
                "effects": effects,
                "fields": _fields(entry.after) if is_changed else None,
                "printed": _cut(entry.output),
                "raises": not entry.after,
            }
        )
    for crash in records:
        kind, details = _what(crash)
        if kind == "Crash":
            interrupted = [effect for it in described if it["record"] == crash["cause"] for effect in it["effects"]]
            _strike_out(interrupted, details.get("undone", []))
    return described


def _record_of(entry: Entry, records: list[Json]) -> int | None:
    """Finds the event in which a call is made. One move of the simulator can start several nodes."""
    node = entry.call.names.index(entry.call.me)
    later = range(entry.records, len(records))
    return next((it for it in later if records[it]["node"] == node and _what(records[it])[0] in _EVENTS), None)


def _strike_out(effects: list[Json], undone: list[str]) -> None:
    """Marks the last effects of an event as lost, given the kinds of those that a crash prevents."""
    if [it["kind"] for it in effects[-len(undone) :]] != undone:
        # Some effects are those of a lower layer, but an indication is always the reader's.
        effects, undone = [it for it in effects if it["kind"] == "Deliver"], [it for it in undone if it == "Deliver"]
    for effect in effects[::-1][: len(undone)]:
        effect["isLost"] = True


def _what(record: Json) -> tuple[str, Json]:
    what = record["what"]
    return (what, {}) if isinstance(what, str) else next(iter(what.items()))


def _place(line: int | None) -> Json | None:
    return {"line": line} if line else None


def _fields(snapshot: bytes) -> list[Json]:
    """Returns a `StateField` of `run-view.d.ts` for each attribute of a node."""
    node = pickle.loads(snapshot)
    return [_field(name, value, (id(node),)) for name, value in own_attributes(node).items()]


def _field(name: str, value: object, around: tuple[int, ...]) -> Json:
    text = show(value, around)
    field = {"name": name, "open": "", "items": [_cut(text)], "close": "", "printed": _cut(text)}
    if isinstance(value, dict | list | deque) and 0 < len(value) <= _MOST_ITEMS:
        around = (*around, id(value))
        if isinstance(value, dict):
            items = [f"{show(key, around)}: {show(it, around)}" for key, it in value.items()]
        else:
            items = [show(it, around) for it in value]
        field |= {"open": text[0], "items": [*map(_cut, items)], "close": text[-1]}
    return field


def _cut(text: str) -> str:
    return text if len(text) <= LONGEST else f"{text[:LONGEST]} …"
