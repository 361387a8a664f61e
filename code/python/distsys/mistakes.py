"""Mistakes in the reader's code, and the lines at which they show."""

import difflib
import linecache
import re
import sys
import traceback
from types import FrameType

#: The name of the reader's file, as Python's frames have it.
file = "main.py"

_ONE_VALUE = "A packet is one value. To send several, put them into a tuple"
_FORMS = {
    "send": f'{_ONE_VALUE}, as in `self.send(to, ("Key", number))`.',
    "broadcast": f'{_ONE_VALUE}, as in `self.broadcast(("Key", number))`.',
    "set_timer": 'A timer has a name and a duration in ms, as in `self.set_timer("retry", 100)`.',
    "cancel_timer": 'It takes the name of the timer, as in `self.cancel_timer("retry")`.',
    "store": 'It takes a key and a value, as in `self.store("count", self.count)`.',
    "choose": "It takes one list, as in `self.choose(self.nodes)`.",
    "answer": 'It takes the name of the answer and its values, as in `self.answer("Total", 3)`.',
}


class Mistake(Exception):
    """A wrong use of the library. Like any exception in a handler, it is reported with its run."""

    def __init__(self, message: str, line: int | None = None) -> None:
        super().__init__(message)
        self.line = line


class Fatal(BaseException):
    """A mistake after which no further run can be played or trusted."""

    def __init__(self, message: str, line: int | None = None) -> None:
        super().__init__(message)
        self.line = line


class Refused(Exception):
    """The grader cannot answer a question, for instance because a stored run is damaged."""


def own_frames(frame: FrameType | None) -> list[FrameType]:
    """Returns the reader's frames from this one outwards, as far as the call of the grader."""
    frames = []
    while frame and frame.f_globals.get("__name__") not in ("distsys.session", "distsys.start"):
        if frame.f_code.co_filename == file:
            frames.append(frame)
        frame = frame.f_back
    return frames


def current_line() -> int | None:
    """Returns the reader's line that has called the library."""
    frame: FrameType | None = sys._getframe(2)
    while frame and frame.f_code.co_filename != file:
        frame = frame.f_back
    return frame.f_lineno if frame else None


def lines_of(error: BaseException) -> list[int]:
    """Returns the reader's lines that have led to an error, the innermost first."""
    if isinstance(error, Mistake | Fatal) and error.line:
        return [error.line]
    if isinstance(error, SyntaxError) and error.filename == file and error.lineno:
        return [error.lineno]
    lines = [line for frame, line in traceback.walk_tb(error.__traceback__) if frame.f_code.co_filename == file]
    return list(dict.fromkeys(reversed(lines)))[:5]


def source() -> str:
    """Returns the text of the reader's file."""
    return "".join(linecache.getlines(file))


def quoted(line: int) -> str:
    """Returns a line of the reader's file with its number."""
    return f"line {line}: {linecache.getline(file, line).strip():.200}"


def message_of(error: BaseException, node: object = None) -> str:
    """Describes an error that has been raised in this node."""
    if isinstance(error, Mistake | Fatal):
        return str(error)
    if isinstance(error, NotImplementedError):
        return f"`{traceback.extract_tb(error.__traceback__)[-1].name}` is not yet implemented."
    if isinstance(error, RecursionError):
        return "A function calls itself without end (RecursionError)."
    if isinstance(error, SyntaxError):
        return f"{type(error).__name__}: {error.msg}"
    text = f"{type(error).__name__}: {error!s:.500}".removesuffix(": ")
    if isinstance(error, NameError) and error.name and hasattr(node, error.name):
        return f"{text}. Did you mean `self.{error.name}`?"
    if isinstance(error, AttributeError) and error.name and error.obj is not None:
        for name in difflib.get_close_matches(error.name, [it for it in dir(error.obj) if it != error.name], 1, 0.75):
            return f"{text}. Did you mean `{name}`?"
    if form := _right_form(error):
        return form
    if isinstance(error, TypeError) and "not callable" in text:
        for name in getattr(node, "__dict__", ()):
            if callable(getattr(type(node), name, None)):
                return f"{text}. Your attribute `self.{name}` hides the method of that name, so rename the attribute."
    return text


def is_wrong_call(error: BaseException) -> bool:
    """Returns whether the library has been called in a wrong way, which no state of the node explains."""
    return isinstance(error, Mistake) or bool(_right_form(error))


def _right_form(error: BaseException) -> str | None:
    """Says how to call one of the library's methods that has got too few or too many arguments."""
    call = re.match(r"(\w+)\.(\w+)\(\) (takes|missing|got)", str(error)) if isinstance(error, TypeError) else None
    if not call or call[1] not in ("Node", "OverLinks", "OverBroadcast", "Design") or call[2] not in _FORMS:
        return None
    return f"`{call[2]}` has got the wrong arguments. {_FORMS[call[2]]}"
