"""Grades `main.py` in the current folder with the library beside this file, for `cargo book grade`.

The student's code runs only in other processes, so it can neither skip the grading nor choose the exit status. For a class,
it does not run in the workers either: see `distsys/referee.py`.
"""

import argparse
import ast
import os
import site
import sys
from contextlib import suppress
from pathlib import Path
from typing import Any, NoReturn

import distsys
from distsys import mistakes
from distsys.program import Program
from distsys.terminal import Terminal


def parts_of(file: Path) -> list[ast.AST]:
    """Returns the nodes of a file's syntax tree. If it has none, the worker will say why."""
    with suppress(SyntaxError, ValueError, RecursionError):
        return list(ast.walk(ast.parse(file.read_bytes())))
    return []


def classes_in(file: Path) -> list[str]:
    """Returns the names of the classes that are derived from one of the library."""
    classes = [it for it in parts_of(file) if isinstance(it, ast.ClassDef)]
    return [it.name for it in classes if any(ast.unparse(base).split(".")[-1] in distsys.__all__ for base in it.bases)]


def program_of(script: Path) -> Program:
    """Describes a program without running it. If it never calls `grade`, its only class is graded."""
    names = classes_in(script)
    calls = [ast.unparse(it.func).split(".")[-1] for it in parts_of(script) if isinstance(it, ast.Call)]
    if len(names) == 1 and "grade" not in calls:
        return Program("", [], str(script), script.stem, names[0])
    imports = [it for it in parts_of(script) if isinstance(it, ast.Import | ast.ImportFrom)]
    modules = [getattr(it, "module", None) or name.name for it in imports for name in it.names]
    files = [script, *(script.parent / f"{it.replace('.', '/')}.py" for it in modules)]
    file = next((it for it in files if it.is_file() and classes_in(it)), script)
    return Program(str(script), [], str(file), "__main__", "")


def append_to_marks(line: str) -> None:
    """Adds a line to the file of the marks, if one is wanted."""
    if path := os.environ.get("NOTEBOOK_MARKS"):
        with open(path, "a", encoding="utf-8") as file:
            print(line, file=file)


class Grading:
    """A grading in the terminal that also notes each step's result, as `marks.rs` does for Rust."""

    def __init__(self, options: argparse.Namespace) -> None:
        program = program_of(Path("main.py").absolute())
        mistakes.file = program.file
        self.options, self.terminal = options, Terminal(distsys.Node, program, self._note_limit)
        self.show, self.terminal.pool.tell = self.terminal.pool.tell, self._tell
        self.marks: dict[int, str] = {}
        self.steps = 0

    def run(self) -> int:
        """Returns the exit status of the terminal."""
        status = self.terminal.run(["--all", *["--thorough"] * self.options.thorough])
        # An endless loop or shared state ends a grading without news about its step.
        unmarked = [it for it in range(self.steps) if it not in self.marks]
        if status and unmarked:
            self._mark(unmarked[0], "failed")
        elif status and set(self.marks.values()) == {"passed"}:
            self._mark(self.steps - 1, "failed")
        return status

    def _tell(self, news: list[Any]) -> None:
        match news:
            case ["begin", title, steps]:
                if self.options.title not in (None, title):
                    self._stop("other-project", f"This is a solution of {title!r}, not of {self.options.title!r}.")
                self.steps = len(steps)
                # The file shows `cargo book grade` that the time limit for the start no longer applies.
                if path := os.environ.get("NOTEBOOK_MARKS"):
                    Path(path).touch()
            case ["step", index, passed, result, untried]:
                if "played with fewer requests" in str(result):
                    append_to_marks("smaller run")
                self._mark(index, "failed" if not passed else "undecided" if untried else "passed")
        self.show(news)

    def _mark(self, index: int, mark: str) -> None:
        self.marks[index] = mark
        append_to_marks(f"{index} {mark}")

    def _note_limit(self, verdict: str) -> None:
        if verdict.startswith("MemoryError"):
            append_to_marks("limit memory")

    def _stop(self, mark: str, reason: str) -> NoReturn:
        self._mark(len(self.marks), mark)
        print(reason, flush=True)
        for worker in self.terminal.pool.workers:
            worker.process.kill()
        os._exit(2)


def installation() -> list[str]:
    """Returns the interpreter, and then all else that a confined grader must be able to read."""
    import wasmtime

    packages = [*site.getsitepackages(), site.getusersitepackages(), str(Path(wasmtime.__file__).parents[1])]
    return [sys.executable, sys.base_prefix, os.path.join(sys.prefix, "pyvenv.cfg"), *packages]


def main() -> int:
    """Returns the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--prepare", action="store_true", help="only compile the grader, and print the files that it needs")
    parser.add_argument("--title", help="refuse solutions of any other project")
    parser.add_argument("--thorough", action="store_true")
    options = parser.parse_args()
    if options.prepare:
        from distsys.runtime import instantiate

        instantiate(bytes)
        sys.stdout.buffer.write("\n".join(installation()).encode())
        return 0
    try:
        grading = Grading(options)
        if launcher := os.environ.get("NOTEBOOK_LAUNCHER"):
            referee = f"Referee({launcher!r}, {options.title!r})"
            grading.terminal.pool.statements = f"from distsys.referee import Referee; {referee}.run()"
        else:
            # As the last entry, the student's folder cannot replace a module of the grader.
            sys.path.append(os.getcwd())
        return grading.run()
    except KeyboardInterrupt:
        return 130
    except (mistakes.Refused, OSError) as error:
        print(f"error: {error}", file=sys.stderr)
        return 2


if __name__ == "__main__":
    sys.exit(main())
