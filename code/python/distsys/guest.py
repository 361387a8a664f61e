"""The process that runs a student's file for a `Referee`. No mark depends on this code being left intact."""

import json
import pickle
import struct
from collections.abc import Callable
from typing import Any

from .worker import Worker

#: The start of each message to the referee: its kind, and the length of the rest.
HEADER = struct.Struct("<cI")
#: The kinds: the name of the project, the reply to a message of the module, and a worker's reply as JSON.
PROJECT, SERVED, REPLY = b"P", b"S", b"R"


class Guest(Worker):
    """A worker whose module is in the referee. It gets the module's messages, and then whether the module has ended well."""

    def _connect(self) -> Callable[[], bool]:
        self._write(PROJECT, self.grader.session.handlers.node._project.encode())
        return self._enter

    def _enter(self) -> bool:
        while isinstance(message := pickle.load(self.input), bytes):
            self._write(SERVED, self.grader.session.serve(message))
        return bool(message)

    def _send(self, message: dict[str, Any]) -> None:
        self._write(REPLY, json.dumps(message).encode())

    def _write(self, kind: bytes, body: bytes) -> None:
        self.output.write(HEADER.pack(kind, len(body)) + body)
        self.output.flush()
