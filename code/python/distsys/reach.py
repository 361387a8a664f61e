"""Finds the lines of the reader's file that never run.

It needs the monitoring of Python 3.12, which reports each line only once. `sys.settrace` would slow down every call.
"""

import ast
import sys
from collections.abc import Iterator
from types import CodeType

from . import mistakes

IS_POSSIBLE = sys.version_info >= (3, 12)
#: Not the number for coverage, which the reader's own tools may have taken.
_TOOL = 3

_new: list[int] = []


def watch() -> None:
    """Begins to note the lines that run."""
    if sys.version_info >= (3, 12) and not sys.monitoring.get_tool(_TOOL):

        def note(code: CodeType, line: int) -> object:
            if code.co_filename == mistakes.file:
                _new.append(line)
            return sys.monitoring.DISABLE

        sys.monitoring.use_tool_id(_TOOL, "distsys")
        sys.monitoring.register_callback(_TOOL, sys.monitoring.events.LINE, note)
        sys.monitoring.set_events(_TOOL, sys.monitoring.events.LINE)
    _new.clear()


def take() -> list[int]:
    """Returns the lines that have run for the first time since the last call."""
    lines, _new[:] = _new[:], []
    return lines


def unreached(part: ast.AST, reached: set[int], is_in_function: bool = False) -> Iterator[int]:
    """Yields the first line of each statement in a function of which no line has run."""
    for it in ast.iter_child_nodes(part):
        match it:
            # Python has no instruction for these.
            case ast.Expr(ast.Constant()) | ast.Global() | ast.Nonlocal() | ast.AnnAssign(value=None):
                pass
            case ast.stmt() if is_in_function and reached.isdisjoint(range(it.lineno, (it.end_lineno or 0) + 1)):
                yield it.lineno
        yield from unreached(it, reached, is_in_function or isinstance(it, ast.FunctionDef))
