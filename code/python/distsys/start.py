"""The last line of the reader's file."""

import atexit
import os
import sys
from typing import NoReturn

from .node import Node

UNGRADED = "Nothing was graded. End your file with a line such as `grade(YourClass)`, without indentation."


class Submitted(BaseException):
    """Ends the reader's file in a page, and carries the class to grade."""


def grade(node: type[Node]) -> NoReturn:
    """Grades a class, and ends the program: with status 0 only if it passes all steps."""
    atexit.unregister(_fail_if_ungraded)
    if sys.platform == "emscripten":
        raise Submitted(node)
    from .terminal import main

    sys.exit(main(node))


@atexit.register
def _fail_if_ungraded() -> None:
    """Keeps a program that defines a node and never grades it from ending with status 0."""
    classes = [it for it in vars(sys.modules["__main__"]).values() if isinstance(it, type)]
    if any(issubclass(it, Node) and it.__module__ == "__main__" for it in classes) and not hasattr(sys, "last_value"):
        print(UNGRADED, flush=True)
        os._exit(1)
