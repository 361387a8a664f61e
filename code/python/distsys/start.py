"""The last line of the reader's file."""

import atexit
import os
import sys
from collections.abc import Callable

from .node import Node

UNGRADED = "Nothing was graded. End your file with a line such as `grade(YourClass)`, without indentation."

#: What `grade` does instead when it is the grader that runs the reader's file: in a worker or a page.
submit: Callable[[type[Node]], None] | None = None


def grade(node: type[Node]) -> None:
    """Grades a class, and ends the program: with status 0 only if no step fails.

    Under `python3 -i`, it returns. Under pytest, it fails the test that calls it, or adds a test to the file that does.
    """
    atexit.unregister(_fail_if_ungraded)
    if submit:
        return submit(node)
    from .terminal import main

    def test_grade() -> None:
        __tracebackhide__ = True
        verdicts = ["the nodes cannot be graded; the reason is in the output"]
        if main(node, ["--all"], verdicts.append) != 0:
            raise AssertionError(verdicts[-1])

    caller = sys._getframe(1)
    if "pytest" not in sys.modules or caller.f_globals["__name__"] == "__main__":
        status = main(node, sys.argv[1:])
        if "pydevd" in sys.modules:
            # An editor's debugger would show SystemExit as a crash.
            atexit.register(os._exit, status)
        elif not (sys.flags.inspect or hasattr(sys, "ps1")):
            sys.exit(status)
    elif caller.f_code.co_name == "<module>":
        caller.f_globals.setdefault("test_grade", test_grade)
    else:
        test_grade()


@atexit.register
def _fail_if_ungraded() -> None:
    """Keeps a program that defines a node and never grades it from ending with status 0."""
    classes = [it for it in vars(sys.modules["__main__"]).values() if isinstance(it, type)]
    if any(issubclass(it, Node) and it.__module__ == "__main__" for it in classes) and not hasattr(sys, "last_value"):
        print(UNGRADED, flush=True)
        os._exit(1)
