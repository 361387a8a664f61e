"""Writes commands so that they work as printed, in the reader's shell and environment."""

import importlib.util
import os
import re
import shlex
import shutil
import sys
import sysconfig
from pathlib import Path

from .mistakes import Refused


def typed(path: Path) -> str:
    """Returns a path as one would type it."""
    text = str(path.relative_to(Path.cwd()) if path.is_relative_to(Path.cwd()) else path)
    if os.name == "nt":
        return text if re.fullmatch(r"[\w.:\\-]+", text) else f'"{text}"'
    return text if re.fullmatch(r"[\w./-]+", text) else shlex.quote(text)


def _program(path: Path) -> str:
    text = os.path.join(".", path.name) if path.parent == Path.cwd() else typed(path)
    # PowerShell would take a command in quotes for a string. Only cmd sets this variable.
    return f"& {text}" if text.startswith('"') and "PROMPT" not in os.environ else text


def python() -> str:
    """Returns the command for the running interpreter, whose environment may not be activated."""
    # On Windows, IDLE runs the one without a console.
    own = Path(sys.executable.replace("pythonw.exe", "python.exe"))
    for name in "python3", "python", own.name:
        if (found := shutil.which(name)) and Path(found).parent == own.parent and own.samefile(found):
            return name
    return _program(own)


def require_runtime(script: Path) -> None:
    """Says how to install wasmtime, if it is missing."""
    if importlib.util.find_spec("wasmtime"):
        return
    folder, own, steps = script.with_name(".venv"), python(), []
    is_managed = Path(sysconfig.get_path("stdlib"), "EXTERNALLY-MANAGED").exists()
    if sys.prefix == sys.base_prefix and (is_managed or folder.exists()):
        if not folder.exists():
            steps.append(f"{own} -m venv {typed(folder)}")
        own = _program(folder / ("Scripts/python.exe" if os.name == "nt" else "bin/python3"))
    steps += [f"{own} -m pip install wasmtime", f"{own} {typed(script)}"]
    raise Refused("this Python lacks wasmtime, the grader's runtime. Run:\n\n  " + "\n  ".join(steps))
