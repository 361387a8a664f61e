"""The worker for the marks of a class. It has the module, with the simulator and the checks, and runs none of a student's code.

That code is in a `Guest`, which may say anything. So nothing from there is unpickled, and it is believed only as the reaction of
a node, or as the wording of a report.
"""

import json
import os
import pickle
import struct
import subprocess
import sys
from contextlib import suppress
from dataclasses import asdict
from typing import Any

from .guest import HEADER, PROJECT, REPLY, SERVED
from .handlers import ROOM
from .pool import command_for
from .report import Report
from .runtime import instantiate

#: The greatest length of a report with its picture and its run.
_LONGEST_REPLY = 256 << 20
#: The messages of the module that only the student's code can answer. They are most, so they are passed on unread.
_FOR_THE_GUEST = b'["handle"', b'["text"'


class Referee:
    """Answers the questions of `pool.py` about the project with this title. `launcher` is the program that confines the guest."""

    def __init__(self, launcher: str, title: str) -> None:
        self.title = title
        # As the last entry, the student's folder cannot replace a module of the grader.
        command = [launcher, "launch", *command_for("from distsys.guest import Guest; Guest().run()", os.getcwd())]
        self.guest = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
        self.enter = instantiate(self._serve)
        self.project = ""
        self.is_planned = False
        self.question: object = None
        #: The module's answer to it, and the run that is being played if that is large.
        self.answer: dict[str, Any] = {}
        self.large: str | None = None
        #: The guest's reply to the current question, or its last words.
        self.said: dict[str, Any] | None = None

    def run(self) -> None:
        """Does what `Worker.run` does."""
        self._tell_guest(pickle.load(sys.stdin.buffer))
        self.project = self._receive(PROJECT).decode(errors="replace")
        with suppress(EOFError):
            while "ok" in (reply := self._reply(*pickle.load(sys.stdin.buffer))):
                _send(reply)
            _send(reply)
        self.guest.kill()

    def _reply(self, method: str, *arguments: Any) -> dict[str, Any]:
        if method != "plan" and not self.is_planned:
            return {"error": "the file names different projects when it is run again"}
        self.question, self.answer, self.large = _question(method, arguments), {}, None
        if self.said is None:
            self._tell_guest((method, *arguments))
            self._tell_guest(self.enter())
            self._receive(REPLY)
        said, self.said = self.said or {}, None
        if "Ok" not in self.answer or "ok" not in said:
            return self._refusal(said)
        result = self.answer["Ok"]
        if method == "plan":
            self.is_planned = result["title"] == self.title
        elif method == "play":
            result = said["ok"] | result
        elif result:
            result = said["ok"] | {"passed": result["passed"]}
        return {"ok": result}

    def _refusal(self, said: dict[str, Any]) -> dict[str, Any]:
        if "report" not in said:
            return {"error": str(said.get("error"))}
        report = asdict(Report(**said["report"] | {"passed": False}))
        return {"report": report, "large": self.large, "exported": ([], b"")}

    def _serve(self, message: bytes) -> bytes:
        """Returns the reply to a message of the module. The guest follows all that it needs for a report."""
        if not message.startswith(_FOR_THE_GUEST):
            match head := json.loads(message.partition(b"\n")[0]):
                case ["question"]:
                    return _fitting(json.dumps([self.project, self.question]).encode() + b"\n")
                case ["step", *_]:
                    _send({"news": head})
                    return b"null\n"
                case ["answer", answer]:
                    self.answer = answer
                case ["large", run]:
                    self.large = run
        self._tell_guest(message)
        return _fitting(self._receive(SERVED))

    def _tell_guest(self, message: object) -> None:
        assert self.guest.stdin
        # A guest that has stopped has left its reply.
        with suppress(OSError):
            self.guest.stdin.write(pickle.dumps(message))
            self.guest.stdin.flush()

    def _receive(self, wanted: bytes) -> bytes:
        """Returns the guest's next message if it has this kind. Otherwise, notes what the guest has `said`."""
        assert self.guest.stdout
        if self.said is not None:
            return b""
        with suppress(struct.error, ValueError, TypeError, RecursionError):
            kind, length = HEADER.unpack(self.guest.stdout.read(HEADER.size))
            if kind == REPLY and length <= _LONGEST_REPLY:
                self.said = {**json.loads(self.guest.stdout.read(length))}
                return b""
            if kind == wanted and length <= ROOM:
                return self.guest.stdout.read(length)
        self.guest.kill()
        self.said = {"error": f"the process of the submitted code has ended with status {self.guest.wait()}"}
        return b""


def _question(method: str, arguments: tuple[Any, ...]) -> object:
    """Returns the question that this method of `Grader` has for the module."""
    if method == "plan":
        return {"Plan": {"thorough": arguments[0], "all_steps": True}}
    if method == "play":
        return {"Play": [*arguments, None][:2]}
    return {"Judge": [played["answer"] for played in arguments[0]]}


def _fitting(reply: bytes) -> bytes:
    """Returns a reply that the module has room for, or else the empty line that makes it trap."""
    return reply if 0 < len(reply) <= ROOM else b"\n"


def _send(message: dict[str, Any]) -> None:
    sys.stdout.buffer.write(pickle.dumps(message))
    sys.stdout.buffer.flush()
