"""Runs the tests of the file in its argument: with pytest if that is installed, and otherwise with unittest.

Either way, it ends with a line for each test in the form of Rust's harness, such as `test NAME ... ok`.
"""

import importlib
import importlib.util
import inspect
import os
import sys
import unittest
from pathlib import Path
from types import ModuleType
from typing import Any

RESULTS: dict[str, str] = {}
NEEDS_PYTEST = "needs pytest: install it, or set the variable PYTHON to an interpreter that has it"


class Plugin:
    """Notes the results of pytest."""

    def pytest_runtest_logreport(self, report: Any) -> None:
        name = report.nodeid.partition("::")[2]
        if report.failed:
            RESULTS[name] = "FAILED"
        elif report.skipped:
            RESULTS.setdefault(name, "ignored")
        elif report.when == "call":
            RESULTS.setdefault(name, "ok")


def with_pytest(file: Path) -> bool:
    """Returns whether no test has failed."""
    pytest = importlib.import_module("pytest")
    options = ["-qq", "--tb=short", "-p", "no:cacheprovider", "-W", "error::pytest.PytestUnhandledThreadExceptionWarning"]
    return pytest.main([str(file), *options], plugins=[Plugin()]) in (pytest.ExitCode.OK, pytest.ExitCode.NO_TESTS_COLLECTED)


class Result(unittest.TextTestResult):
    """Notes the passes of unittest, which only counts them."""

    def addSuccess(self, test: unittest.TestCase) -> None:  # noqa: N802
        RESULTS[test.id()] = "ok"


def load(file: Path) -> ModuleType:
    """Imports a file as a module of the packages around it."""
    root = next(folder for folder in file.parents if not (folder / "__init__.py").exists())
    sys.path.insert(0, str(root))
    return importlib.import_module(".".join(file.relative_to(root).with_suffix("").parts))


def plain_tests(module: ModuleType) -> list[unittest.TestCase]:
    """Returns the functions `test…`. Ends the program at anything that only pytest would run correctly."""
    tests: list[unittest.TestCase] = []
    for name, item in vars(module).items():
        if inspect.isclass(item) and name.startswith("Test") and not issubclass(item, unittest.TestCase):
            if any(method.startswith("test") for method in dir(item)):
                sys.exit(f"error: {name} {NEEDS_PYTEST}")
        elif inspect.isfunction(item) and name.startswith("test"):
            if inspect.signature(item).parameters or inspect.iscoroutinefunction(item) or inspect.isgeneratorfunction(item):
                sys.exit(f"error: {name} {NEEDS_PYTEST}")
            tests.append(unittest.FunctionTestCase(item))
        elif name in ("setup_module", "setup_function", "teardown_module", "teardown_function"):
            sys.exit(f"error: {name} {NEEDS_PYTEST}")
    return tests


def with_unittest(file: Path) -> bool:
    """Returns whether no test has failed."""
    module = load(file)
    suite = unittest.defaultTestLoader.loadTestsFromModule(module)
    suite.addTests(plain_tests(module))
    result_class: Any = Result
    result = unittest.TextTestRunner(verbosity=0, buffer=True, resultclass=result_class).run(suite)
    RESULTS.update({test.id(): "ignored" for test, _ in result.skipped + result.expectedFailures})
    RESULTS.update({test.id(): "FAILED" for test, _ in result.failures + result.errors})
    RESULTS.update({test.id(): "FAILED" for test in result.unexpectedSuccesses})
    for name in list(RESULTS):
        RESULTS[name.removeprefix(module.__name__ + ".")] = RESULTS.pop(name)
    return result.wasSuccessful()


def main() -> int:
    """Returns the exit status."""
    # The tests may call `unittest.main()` or parse their arguments.
    file = Path(sys.argv.pop()).absolute()
    if file.parent.name == "tests":
        os.chdir(file.parent.parent)
    sys.path.insert(0, os.getcwd())
    has_passed = with_pytest(file) if importlib.util.find_spec("pytest") else with_unittest(file)
    print()
    for name, result in RESULTS.items():
        print(f"test {name} ... {result}")
    return 0 if has_passed else 1


if __name__ == "__main__":
    sys.exit(main())
