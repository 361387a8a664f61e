"""Notes the exceptions that no code catches, but that leave the exit status at 0: those of threads, tasks and children.

An exception counts if Python reports it. One that stays in a future for which nothing asks has been ignored on purpose, as
a quorum ignores a straggler, and counts only if it is a failed assertion.

Python imports this module at its start, because its folder is on PYTHONPATH, and so does every child. Each exception adds a
line to the file that NOTEBOOK_UNCAUGHT names. A traceback that the program prints by itself adds none.

The module imports nothing that is not built into Python or loaded already, because a program may have its own `queue.py`.
"""

import atexit
import gc
import os
import sys

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from importlib.machinery import ModuleSpec
    from typing import Any

# No `__pycache__` belongs among the pages. Python has kept this module's by now.
sys.dont_write_bytecode = True
os.environ["PYTHONDONTWRITEBYTECODE"] = "1"

# Both are bound now, because a task that is never awaited fails only while the interpreter shuts down.
RECORD = os.open(os.environ.get("NOTEBOOK_UNCAUGHT", os.devnull), os.O_WRONLY | os.O_APPEND | os.O_CREAT)
write = os.write


def note(error: "BaseException | None", place: str) -> None:
    """Records an exception, unless it only ends its thread or process."""
    if isinstance(error, Exception):
        summary = (type(error).__name__ + ": " + str(error)).strip(": ").splitlines()[0]
        try:
            write(RECORD, (summary + ", uncaught in " + place + "\n").encode(errors="replace"))
        except OSError:
            pass  # A daemon has closed all its files.


def report(error: BaseException, place: str) -> None:
    """Records and shows an exception of which Python says nothing."""
    note(error, place)
    sys.__excepthook__(type(error), error, error.__traceback__)


def before(owner: object, name: str, look: "Callable[..., object]") -> None:
    """Makes a function of a module or class call `look` first, if this version of Python has the function."""
    original = getattr(owner, name, None)
    if original is None:
        return

    def wrapper(*arguments: object, **keywords: object) -> object:
        look(*arguments, **keywords)
        return original(*arguments, **keywords)

    setattr(owner, name, wrapper)


def watch_threads(module: "Any") -> None:
    before(module, "excepthook", lambda hook: note(hook.exc_value, "a thread"))


def watch_servers(module: "Any") -> None:
    before(module.BaseServer, "handle_error", lambda *_: note(sys.exc_info()[1], "a request handler"))


def watch_event_loops(module: "Any") -> None:
    before(module.BaseEventLoop, "default_exception_handler", lambda _, context: note(context.get("exception"), "a task"))

    class Task(module.tasks.Task):  # type: ignore[misc]
        """Python's own task forgets a failed assertion if it is cancelled afterwards."""

        def cancel(self, *arguments: object, **keywords: object) -> bool:
            return not isinstance(self._exception, AssertionError) and bool(super().cancel(*arguments, **keywords))

    def report_kept_tasks() -> None:
        """Python reports a failed task when it is freed, but it never frees those of a daemon thread."""
        for task in gc.get_objects():
            if type(task) is Task and task._log_traceback:
                report(task.exception(), "a task")

    module.tasks.Task = Task
    atexit.register(report_kept_tasks)


def watch_processes(module: "Any") -> None:
    """Wraps `run` in the child. A subclass may have replaced that method, and `multiprocessing` offers no hook."""

    def wrap_run(process: "Any", *_: object, **__: object) -> None:
        run = process.run

        def watched_run() -> None:
            try:
                run()
            except Exception as error:
                note(error, "a child process")
                raise

        process.run = watched_run

    before(module.BaseProcess, "_bootstrap", wrap_run)


def report_at_exit(unread: "dict[int, tuple[object, BaseException]]") -> None:
    """Shows the failed assertions in a pool for which nothing has asked."""

    def report_assertions() -> None:
        for _, error in list(unread.values()):
            if isinstance(error, AssertionError):
                report(error, "a task of a pool")

    atexit.register(report_assertions)


def watch_futures(module: "Any") -> None:
    unread: dict[int, tuple[object, BaseException]] = {}
    asked = "_notebook_asked"

    def fail(future: object, exception: BaseException) -> None:
        if not hasattr(future, asked):
            unread[id(future)] = (future, exception)

    def ask(future: object, *_: object, **__: object) -> None:
        setattr(future, asked, True)
        unread.pop(id(future), None)

    before(module.Future, "set_exception", fail)
    before(module.Future, "result", ask)
    before(module.Future, "exception", ask)
    before(module.LOGGER, "exception", lambda *_: note(sys.exc_info()[1], "a callback"))
    report_at_exit(unread)


def watch_pools(module: "Any") -> None:
    unread: dict[int, tuple[object, BaseException]] = {}

    def finish(result: "Any", _: int, outcome: "tuple[bool, Any]") -> None:
        has_succeeded, value = outcome
        if not has_succeeded and not result._error_callback:
            unread[id(result)] = (result, value)

    def ask(result: object) -> None:
        unread.pop(id(result), None)

    for kind in (module.ApplyResult, module.MapResult):
        before(kind, "_set", finish)
    before(module.ApplyResult, "successful", ask)
    original_get = module.ApplyResult.get

    def get(result: object, timeout: "float | None" = None) -> object:
        try:
            return original_get(result, timeout)
        finally:
            ask(result)

    module.ApplyResult.get = get
    report_at_exit(unread)


WATCHERS = {
    "threading": watch_threads,
    "socketserver": watch_servers,
    "asyncio.base_events": watch_event_loops,
    "multiprocessing.process": watch_processes,
    "multiprocessing.pool": watch_pools,
    "concurrent.futures._base": watch_futures,
}


class WatchOnImport:
    """A finder that lets the others find a module, and adds its watcher once it is loaded."""

    def find_spec(self, name: str, path: "Any", target: "Any" = None) -> "ModuleSpec | None":
        if name not in WATCHERS:
            return None
        specs = (finder.find_spec(name, path, target) for finder in sys.meta_path if finder is not self)
        spec = next((spec for spec in specs if spec), None)
        if spec is None or not (spec.origin or "").startswith(os.path.dirname(os.__file__)):
            return spec
        loader: Any = spec.loader
        execute = loader.exec_module

        def execute_and_watch(module: object) -> None:
            execute(module)
            WATCHERS[name](module)

        loader.exec_module = execute_and_watch
        return spec


def note_unraisable(hook: "Any") -> None:
    """Records an exception in a thread of the module `_thread`, or at the exit. Those of destructors are only warnings."""
    message = hook.err_msg or ""
    if "thread" in message:
        note(hook.exc_value, "a thread")
    elif "atexit" in message:
        note(hook.exc_value, "a function that runs at the exit")
    elif isinstance(hook.exc_value, AssertionError):
        note(hook.exc_value, "a destructor")


def load_replaced_module() -> None:
    """Runs the `sitecustomize` of this installation, which this one hides."""
    own = os.path.dirname(__file__)
    for folder in sys.path:
        file = os.path.join(folder, "sitecustomize.py")
        if folder != own and os.path.isfile(file):
            with open(file, "rb") as source:
                exec(compile(source.read(), file, "exec"), {"__name__": __name__, "__file__": file})
            return


load_replaced_module()
before(sys, "excepthook", lambda _kind, error, _trace: note(error, "a child process"))
before(sys, "unraisablehook", note_unraisable)
sys.meta_path.insert(0, WatchOnImport())
for loaded in WATCHERS.keys() & sys.modules.keys():
    WATCHERS[loaded](sys.modules[loaded])
