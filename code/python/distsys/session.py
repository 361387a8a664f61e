"""The conversation with the grader's WebAssembly module, whichever runtime executes it."""

import json
import logging
from collections.abc import Callable
from typing import Any

from . import turn
from .handlers import ROOM, Handlers, text_of
from .mistakes import Fatal, Refused
from .node import Node
from .watchdog import Watchdog, endless_run

_decode = json.JSONDecoder().raw_decode

#: The names in the hints of a Rust project that differ in Python, in the order in which they are replaced.
_IN_PYTHON = {
    "abd": {"`on_set`": "`on_write`", "`self.replica`": "this node's replica", "`on_request`": "`on_get`, `on_set`"},
    "lamport-total-order": {"`next`": "To find the message whose turn has come"},
    "multi-value-map": {"`on_request`": "`on_read`, `on_set`"},
    "raft": {"`broadcast`": "`on_request`"},
    "eventual-consistency": {"`on_request`": "`on_read`, `on_set`", "`store`": "`keep`", "`Part::parts`": "`parts_of`"},
    "two-phase-commit": {
        "`on_commit`": "`coordinate`",
        "`on_request`": "`on_begin`, `on_commit`",
        "`Ready`": "`ready`",
        "`Decided`": "`decided`",
        "`Ended`": "`ended`",
        "`WasOver`": "`was_over`",
    },
}


class Session:
    """One class of the reader, and one instance of the module, which caches that class's reactions.

    `enter` calls the module's export, and returns False if it traps. Meanwhile, the module's import must call `serve`.
    `tell` gets the news: ["step", index, passed, line, untried], and ["again", index, line] if an earlier run still fails.
    """

    def __init__(self, node: type[Node], enter: Callable[[], bool], tell: Callable[[list[Any]], None]) -> None:
        self.handlers, self.watchdog = Handlers(node), Watchdog()
        self.enter, self.tell = enter, tell
        self.question: object = None
        self.answer: Any = None
        #: What has ended the grading. The instance cannot be used after that.
        self.ending: BaseException | None = None
        #: The run that is being played, as JSON, if it is large.
        self.large: str | None = None
        #: The level up to which the reader's own code has disabled logging.
        self.unlogged = logging.root.manager.disable

    def serve(self, message: bytes) -> bytes:
        """Returns the reply to a message of the module. An empty line makes the module trap."""
        try:
            line, _, body = message.partition(b"\n")
            head = _decode(line.decode())[0]
            if head[0] == "handle":
                return self.handlers.handle(head, body)
            reply = json.dumps(self._reply(head, body)).encode() + b"\n"
            if len(reply) > ROOM:
                raise Refused(f"the grader cannot take more than {ROOM >> 20} MB of runs at once")
            return reply
        except BaseException as error:
            self.ending = error
            return b"\n"

    def _reply(self, head: list[Any], body: bytes) -> object:
        match head:
            case ["text"]:
                return text_of(body)
            case ["origins"]:
                return turn.current.origins
            case ["question"]:
                return self.handlers.node._project, self.question
            case ["answer", answer]:
                self.answer = answer
            case ["too long?", is_new, requests]:
                return self.watchdog.is_too_long(is_new, requests)
            case ["large", run]:
                self.large = run
            case ["moment", time, is_listed, is_marked, records]:
                self.handlers.moment = time, is_listed, is_marked, records
                logging.disable(self.unlogged)
            case _:
                self.tell(head)
        return None

    def ask(self, question: object) -> Any:
        """Returns the answer to a `Question` of `lib.rs`. Raises `Fatal` or `Refused` if there is none."""
        self.question, self.handlers.moment, self.handlers.journal = question, None, []
        self.large = None
        # A log file would otherwise get the lines of all runs.
        logging.disable()
        if self.ending or not self.enter():
            symptom = "has stopped the grader, probably by using all its memory"
            self.ending = self.ending or endless_run(symptom, self.handlers.last_sending_line)
            raise self.ending
        if "Err" not in self.answer:
            return self.answer["Ok"]
        # A node that fails as soon as it starts has no run.
        if (raised := self.handlers.raised) and raised[0] in self.answer["Err"]:
            raise Fatal(raised[0], raised[1][0])
        raise Refused(self.answer["Err"])

    def hint(self, failure: object) -> Any:
        """Returns the text and the picture of a hint, or None if the run no longer fails."""
        if hint := self.ask({"Hint": failure}):
            for old, new in _IN_PYTHON.get(self.handlers.node._project, {}).items():
                hint["text"] = hint["text"].replace(old, new)
        return hint
