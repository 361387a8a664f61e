"""The reported run as data for the page: the calls of the journal, between the faults of the simulator's trace."""

import pickle
from dataclasses import dataclass
from itertools import groupby
from typing import Any

from . import tracing
from .call import NAMES
from .handlers import Entry
from .node import Node
from .values import own_attributes, show

MILLISECOND = 1_000_000
#: The greatest length of a value or of an event's output.
LONGEST = 2_000

#: The searches give a node this lag, in nanoseconds, only so that they may delay its timers.
_NOMINAL_LAG = 1
#: The kinds of records in which a handler can be called.
_EVENTS = ("Start", "Request", "Receive", "Timeout", "Recover")
_FAULTS = ("Crash", "Lose", "Duplicate", "Cut", "Heal", "Pause", "Resume", "Slow", "Clock")
_LOSSES = {"Cut": ", because the link is cut", "Down": ", because the receiver is down"}
_UNDONE = {"SetTimer": "set_timer", "CancelTimer": "cancel_timer", "Deliver": "its answer to the application"}
#: The kinds of effects by their methods. All other methods give an indication.
_KINDS = {"send": "Send", "broadcast": "Send", "store": "Store", "set_timer": "SetTimer", "cancel_timer": "CancelTimer"}
_UNTRACED = "The run is so long that its further faults are listed only under “The run as text”."

#: A `PythonEvent` of `events.js`.
Event = dict[str, Any]


@dataclass
class Record:
    """A record of a stored trace. Its time is in nanoseconds."""

    at: int
    node: str
    cause: int | None
    kind: str
    fields: dict[str, Any]
    #: The names of all nodes.
    names: list[str]

    @staticmethod
    def of(stored: dict[str, Any], names: list[str]) -> "Record":
        what = stored["what"]
        kind, fields = (what, {}) if isinstance(what, str) else next(iter(what.items()))
        return Record(stored["at"], names[stored["node"]], stored["cause"], kind, fields, names)


def nanoseconds(time: str) -> int:
    """Converts a time of the journal, which the module has rounded."""
    return round(float(time.removesuffix(" ms")) * MILLISECOND)


class Timeline:
    """The events of a run, and the nodes at its end. `main` has the records on which the failure depends most."""

    def __init__(self, kind: type[Node], journal: list[Entry], records: list[Record], main: set[int]) -> None:
        self.kind, self.records, self.main = kind, records, main
        self.events: list[Event] = []
        self.fields: dict[str, dict[str, str]] = {}
        self.timers: dict[str, set[str]] = {}
        self.down: set[str] = set()
        #: The methods of the effects in the latest call.
        self.methods: list[str] = []
        #: The values that each attribute has had, at any node.
        self.values: dict[str, set[str]] = {}
        #: The records of the packets that have arrived.
        self.arrived: set[int] = set()
        #: The precision of the journal's times, in decimal places of a millisecond.
        self.digits = max((len(it.time.removesuffix(" ms").partition(".")[2]) for it in journal), default=0)
        self._merge(journal)

    def nodes(self) -> list[dict[str, Any]]:
        """Returns the attributes that change, and the timers, as each node has them in the end."""
        return [
            {
                "name": name,
                "isDown": name in self.down,
                "fields": [[field, _cut(value)] for field, value in fields.items() if len(self.values[field]) > 1],
                "timers": sorted(self.timers[name]),
            }
            for name, fields in self.fields.items()
        ]

    def constants(self) -> list[list[str]]:
        """Returns the attributes that are the same at all nodes and at all times."""
        return [[field, _cut(min(values))] for field, values in self.values.items() if len(values) == 1]

    def _merge(self, journal: list[Entry]) -> None:
        start = 0
        is_traced = True
        # A lower layer can deliver several messages in one event.
        for _, group in groupby(enumerate(journal), key=lambda it: (it[1].event, it[1].call.me)):
            calls = list(group)
            record = self._record_of(calls[0][1], start)
            if record is not None:
                self._add_faults(start, record)
                start = record + 1
            elif is_traced:
                self._add_faults(start, len(self.records))
                self.events.append({"time": calls[0][1].time, "says": _UNTRACED, "isFault": True, "moment": None})
                start = len(self.records)
                is_traced = False
            for index, entry in calls:
                self._add_call(index, entry, record)
        self._add_faults(start, len(self.records))

    def _record_of(self, entry: Entry, start: int) -> int | None:
        """Finds the event in which a call is made. The trace of a very long run ends before its journal."""
        time = nanoseconds(entry.time)
        rounding = MILLISECOND // 10**self.digits // 2
        for index in range(start, len(self.records)):
            record = self.records[index]
            if record.at > time + rounding:
                break
            is_candidate = record.kind in _EVENTS and record.node == entry.call.me and record.at >= time - rounding
            # A lower layer may handle other packets at the same time, but those events are never listed.
            if is_candidate and (index in self.main or not entry.is_listed):
                return index
        return None

    def _add_call(self, index: int, entry: Entry, record: int | None) -> None:
        name = entry.call.me
        before = self.fields.get(name, {})
        self.fields[name] = _fields(entry.after) if entry.after else before
        for field, value in self.fields[name].items():
            self.values.setdefault(field, set()).add(value)
        self.down.discard(name)
        self._follow_timers(entry)
        self.methods = [effect.method for effect in entry.effects]
        self.events.append(
            {
                "time": entry.time,
                "says": self._call_in_words(entry, record),
                "kind": entry.call.event.capitalize(),
                "node": entry.call.names.index(name),
                "isMain": entry.is_listed or record in self.main or not entry.after,
                "isMarked": entry.is_marked,
                "isFault": entry.call.event == "recovery",
                "effects": [{"text": it.call, "place": {"line": it.line} if it.line else None} for it in entry.effects],
                "changes": tracing.changes(before, self.fields[name]),
                "printed": _cut(entry.output),
                "call": index,
                "moment": None if record is None else self._moment(record),
            }
        )

    def _follow_timers(self, entry: Entry) -> None:
        timers = self.timers.setdefault(entry.call.me, set())
        if entry.call.event == "recovery":
            timers.clear()
        if entry.call.event == "timeout":
            timers.discard(show(pickle.loads(entry.call.given[0])))
        for effect in entry.effects:
            if effect.method == "set_timer":
                timers.add(effect.subject)
            if effect.method == "cancel_timer":
                timers.discard(effect.subject)

    def _call_in_words(self, entry: Entry, record: int | None) -> str:
        call = entry.call
        match call.event:
            case "start":
                return f"{call.me} starts"
            case "recovery":
                return f"{call.me} recovers, and loses its timers"
            case "timeout":
                return f"{call.me}'s timer {show(pickle.loads(call.given[0]))} expires"
            case "receive":
                packet = _cut(show(pickle.loads(call.given[0])))
                journey = "" if record is None else self._journey(self.records[record])
                verb = "delivers" if call.setting and call.setting.has_broadcast else "receives"
                return f"{call.me} {verb} {packet} from {call.sender()}{journey}"
        return f"{call.me} gets a request: {call.text(self.kind)}"

    def _journey(self, receipt: Record) -> str:
        """Says when a packet was sent, unless a lower layer has wrapped it and so may have held it back."""
        if not receipt.fields.get("packet", "").startswith('"'):
            return ""
        sending = self._sending(receipt)
        again = " again" if sending in self.arrived else ""
        self.arrived.add(sending)
        return f"{again}, sent at {self._time(self.records[sending].at)}"

    def _sending(self, record: Record) -> int:
        """Returns the record in which the packet of this record was sent."""
        assert record.cause is not None
        cause = self.records[record.cause]
        return record.cause if cause.kind == "Send" else self._sending(cause)

    def _add_faults(self, start: int, end: int) -> None:
        for index in range(start, end):
            record = self.records[index]
            if record.kind not in _FAULTS or self._ends_nominal_lag(index):
                continue
            if record.kind == "Crash":
                self.down.add(record.node)
                self._strike_out(record)
            previous = self.records[index - 1]
            # A partition cuts many links at once, which share a row.
            if record.kind in ("Cut", "Heal") and (previous.kind, previous.at) == (record.kind, record.at):
                self.events[-1]["says"] += f", {_link(record)}"
                self.events[-1]["moment"] = self._moment(index)
                self.events[-1]["blocks" if record.kind == "Cut" else "heals"].append(_link(record))
                continue
            self.events.append(
                {
                    "time": self._time(record.at),
                    "says": self._fault_in_words(record),
                    "kind": record.kind,
                    "isFault": True,
                    "moment": self._moment(index),
                    **self._outage(record),
                }
            )

    def _strike_out(self, crash: Record) -> None:
        """Marks the last effects of the event that a crash interrupts as lost, if they are of the kinds that it prevents."""
        undone, calls = crash.fields.get("undone", []), [event for event in self.events if "call" in event]
        if not undone or not calls:
            return
        methods, effects = self.methods[-len(undone) :], calls[-1]["effects"][-len(undone) :]
        if [_KINDS.get(method, "Deliver") for method in methods] == undone:
            for effect in effects:
                effect["isLost"] = True

    def _ends_nominal_lag(self, index: int) -> bool:
        """Returns whether this record ends such a lag. That changes nothing, because the node's timers can still be late."""
        record = self.records[index]
        if record.kind != "Slow" or record.fields["lag"]:
            return False
        lags = (it.fields["lag"] for it in reversed(self.records[:index]) if (it.kind, it.node) == ("Slow", record.node))
        return next(lags, None) == _NOMINAL_LAG

    def _outage(self, record: Record) -> Event:
        """Returns the link or the node that a fault blocks or heals, or at which it loses a packet."""
        match record.kind, record.fields.get("why"):
            case "Cut", _:
                return {"blocks": [_link(record)]}
            case "Heal", _:
                return {"heals": [_link(record)]}
            case "Crash", _:
                return {"blocks": [record.node]}
            case "Lose", "Cut":
                return {"lostAt": " → ".join(_ends(record))}
            case "Lose", "Down":
                return {"lostAt": _ends(record)[1]}
        return {}

    def _fault_in_words(self, record: Record) -> str:
        node = record.node
        match record.kind:
            case "Crash" if undone := record.fields.get("undone"):
                return f"{node} crashes before the last effects above: {', '.join(_UNDONE.get(it, it.lower()) for it in undone)}"
            case "Crash":
                return f"{node} crashes"
            case "Lose":
                return f"{self._packet(record)} is lost{_LOSSES.get(record.fields['why'], '')}"
            case "Duplicate":
                return f"{self._packet(record)} is duplicated"
            case "Cut":
                return f"The network is cut: {_link(record)}"
            case "Heal":
                return f"The network heals: {_link(record)}"
            case "Pause":
                return f"{node} pauses"
            case "Resume":
                return f"{node} resumes"
            case "Slow" if record.fields["lag"] == _NOMINAL_LAG:
                return f"{node} is slow in this run, so its timers can be late"
            case "Slow" if lag := record.fields["lag"]:
                return f"{node} slows down by {self._time(lag)}"
            case "Slow":
                return f"{node} is no longer slow"
            case "Clock" if drift := record.fields["clock"]["drift_ppm"]:
                return f"{node}'s clock drifts: it runs {abs(drift)} ppm {'fast' if drift > 0 else 'slow'}"
        return f"{node}'s clock changes"

    def _packet(self, record: Record) -> str:
        sending = self.records[self._sending(record)]
        packet = _cut(sending.fields["packet"].strip('"'))
        return f"The packet {packet} from {sending.node} to {_ends(sending)[1]}"

    def _moment(self, index: int) -> dict[str, int]:
        """Returns where the lab stands after a record and its effects."""
        record = self.records[index]
        end = index + 1
        while end < len(self.records) and self.records[end].cause is not None and self.records[end].kind not in _EVENTS:
            end += 1
        return {"at": record.at, "records": end, "node": record.names.index(record.node)}

    def _time(self, at: int) -> str:
        unit = MILLISECOND // 10**self.digits
        rounded = (at + unit // 2) // unit * unit
        return f"{rounded / MILLISECOND:.12g} ms"


def _link(record: Record) -> str:
    return f"{record.node} → {record.names[record.fields['to']]}"


def _ends(record: Record) -> tuple[str, str]:
    """Returns the sender and the receiver of a record's packet. The third packet from A to B has the id `A>B#3`."""
    sender, _, rest = record.fields["id"].partition(">")
    return record.names[NAMES.index(sender)], record.names[NAMES.index(rest.partition("#")[0])]


def _fields(snapshot: bytes) -> dict[str, str]:
    node = pickle.loads(snapshot)
    return {name: show(value, (id(node),)) for name, value in own_attributes(node).items()}


def _cut(text: str) -> str:
    return text if len(text) <= LONGEST else f"{text[:LONGEST]} …"
