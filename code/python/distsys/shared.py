"""Notices state outside `self`. All nodes would share it, it would survive crashes, and no replay would restore it."""

import ast
import enum
import os
import sys
from collections import deque
from collections.abc import Iterator, Mapping
from types import FunctionType, ModuleType
from typing import Any

from .mistakes import Fatal, Mistake
from .reading import line_of
from .values import pickled, show


class Shared:
    """The global variables, class attributes, default arguments and closures of the reader's files."""

    def __init__(self, node: type, tree: ast.Module) -> None:
        self.tree = tree
        self.modules = _modules_beside(sys.modules[node.__module__])
        self.spaces: list[Mapping[str, Any]] = [vars(it) for it in self.modules.values()]
        #: The values that can change in place, each with its description and the name of its definition.
        self.mutable: dict[tuple[str, str], object] = {}
        self.cells: dict[tuple[str, str], Any] = {}
        self.kinds = ["the global variable"] * len(self.spaces)
        self.classes: set[type] = set()
        # Both lists grow as classes are found.
        for kind, space in zip(self.kinds, self.spaces, strict=True):
            for name, value in space.items():
                self._add(kind, name, value)
        self.views = [space.values() for space in self.spaces]
        self.texts, self.snapshot = self._texts(), self._snapshot()

    def _add(self, kind: str, name: str, value: Any) -> None:
        if isinstance(value, type):
            if value.__module__ in self.modules and value not in self.classes and not issubclass(value, enum.Enum):
                self.classes.add(value)
                self.spaces.append(vars(value))
                self.kinds.append("the class attribute")
        elif isinstance(value, FunctionType):
            if value.__module__ in self.modules and not name.startswith("__"):
                defaults = (*(value.__defaults__ or ()), *(value.__kwdefaults__ or {}).values())
                if self._can_change(defaults):
                    self.mutable["a default argument of", name] = defaults
                for free, cell in zip(value.__code__.co_freevars, value.__closure__ or (), strict=True):
                    if not callable(cell.cell_contents):
                        self.cells["the outer variable", free] = cell
        elif name.startswith("__") or name == "_field_defaults":
            pass
        elif type(value) is object:
            message = f"Packets and states are copied, and a copy of `{name}` is not equal to it. Use None, a string or an Enum."
            raise Fatal(message, line_of(name, self.tree))
        elif isinstance(value, Iterator):
            raise self._mistake(kind, name)
        elif self._can_change(value):
            self.mutable[kind, name] = value

    def _can_change(self, value: object) -> bool:
        if isinstance(value, tuple):
            return any(map(self._can_change, value))
        return isinstance(value, list | dict | set | deque | bytearray) or type(value).__module__ in self.modules

    def _snapshot(self) -> list[object]:
        snapshot: list[object] = []
        for view in self.views:
            snapshot += view
        if self.mutable or self.cells:
            try:
                snapshot.append(pickled([*self.mutable.values(), *(it.cell_contents for it in self.cells.values())]))
            except Mistake:
                snapshot.append(self._texts())
        return snapshot

    def _texts(self) -> set[tuple[str, str, str]]:
        values = [*self.mutable.items(), *((key, cell.cell_contents) for key, cell in self.cells.items())]
        for kind, space in zip(self.kinds, self.spaces, strict=True):
            for name, value in space.items():
                is_data = isinstance(value, int | float | str | bytes | tuple | frozenset | None) or self._can_change(value)
                if is_data and not name.startswith("__"):
                    values.append(((kind, name), value))
        return {(kind, name, show(value)) for (kind, name), value in values}

    def check(self) -> None:
        """Ends the grading if any of them has changed."""
        snapshot = self._snapshot()
        if snapshot != self.snapshot:
            # Python itself adds attributes to classes, which do not count.
            for kind, name, _ in sorted(self._texts() ^ self.texts):
                raise self._mistake(kind, name)
            self.snapshot = snapshot

    def _mistake(self, kind: str, name: str) -> Fatal:
        return Fatal(
            f"Your code keeps state in {kind} `{name}`, which all nodes share. Real nodes share nothing but packets, so "
            "create it in `__init__`, as an attribute of `self`.",
            line_of(name, self.tree),
        )


def _modules_beside(main: ModuleType) -> dict[str, ModuleType]:
    """Returns the reader's module, and those that it has imported from its own folder."""
    folder = os.path.dirname(main.__file__ or "")
    files = {name: getattr(module, "__file__", None) for name, module in list(sys.modules.items())}
    return {name: sys.modules[name] for name, file in files.items() if isinstance(file, str) and os.path.dirname(file) == folder}
