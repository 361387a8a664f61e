"""Says where the reader's class is, so that another process can load it."""

import os
import sys
import traceback
from dataclasses import dataclass
from types import FunctionType

from .mistakes import Refused


@dataclass
class Program:
    """The reader's files."""

    #: The main program, with its arguments. It is empty if the class is graded from a test or a prompt, and can be imported.
    script: str
    arguments: list[str]
    #: The file and the module of the class, and its name there. The name is empty if the script has to supply the class.
    file: str
    module: str
    name: str

    @staticmethod
    def of(node: type) -> "Program":
        """Describes the program that is running, given what it has passed to `grade`."""
        is_own = isinstance(node, type) and not node.__module__.startswith("distsys")
        module = node.__module__ if is_own else "__main__"
        frames = (frame for frame, _ in traceback.walk_stack(sys._getframe()))
        script = next((it.f_code.co_filename for it in frames if it.f_globals.get("__name__") == "__main__"), "")
        is_test = "pytest" in sys.modules and "PYTEST_CURRENT_TEST" in os.environ
        is_running = os.path.isfile(script) and not is_test and not hasattr(sys, "ps1")
        if module != "__main__":
            file = sys.modules[module].__file__ or ""
        elif is_running:
            file = script
        else:
            # At a prompt, `__file__` is gone.
            file = next((it.__code__.co_filename for it in vars(node).values() if isinstance(it, FunctionType)), "")
        if not os.path.isfile(file):
            raise Refused("save your class in a file, and run that file")
        file = os.path.abspath(file)
        if is_running:
            return Program(os.path.abspath(script), sys.argv[1:], file, module, "")
        if not is_own or "." in node.__qualname__:
            raise Refused("define your class at the top level of a file")
        return Program(file if module == "__main__" else "", [], file, module, node.__name__)
