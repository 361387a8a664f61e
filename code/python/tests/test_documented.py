"""The programs that follow the user docs of the last release keep working, and its stored drafts still pass.

The docs and the programs come from that release in git's history, so that no change here can edit them.
"""

import ast
import inspect
import io
import json
import re
import runpy
import subprocess
import sys
import zipfile

from support import PYTHON, InFolder

import distsys

ROOT = PYTHON.parent.parent
RELEASE = (ROOT / ".ci/releases").read_text(encoding="utf-8").split()[-1]


def interface(package):
    """Returns the package's public names and those of its classes, each with its parameters and whether these are required."""
    things = {name: getattr(package, name) for name in package.__all__}
    for name, thing in list(things.items()):
        if inspect.isclass(thing):
            annotated = [member for base in thing.__mro__ for member in inspect.get_annotations(base)]
            members = [member for member in [*dir(thing), *annotated] if not member.startswith("_")]
            things |= {f"{name}.{member}": getattr(thing, member, None) for member in members}

    def parameters(thing):
        return inspect.signature(thing).parameters.values() if inspect.isfunction(thing) else []

    return {name: [[it.name, it.default is it.empty] for it in parameters(thing)] for name, thing in things.items()}


class Documented(InFolder):
    def unpack_release(self):
        """Returns the Python programs of the release: starters, solutions and flawed designs."""
        git = ["git", "archive", "--format=zip", "-0", RELEASE, "code/python", "src/*.md"]
        try:
            archive = subprocess.run(git, cwd=ROOT, capture_output=True, check=True).stdout
        except (OSError, subprocess.CalledProcessError):
            self.lacks("the releases in git's history")
        zipfile.ZipFile(io.BytesIO(archive)).extractall(self.folder)
        programs = sorted(self.folder.glob("code/python/pro*/*/*.py"))
        self.assertGreater(len(programs), 30)
        return programs

    def test_the_programs_load(self):
        for program in self.unpack_release():
            with self.subTest(program):
                module = ast.parse(program.read_text(encoding="utf-8"))
                # The last statement would start the grader.
                self.assertIn("grade(", ast.unparse(module.body.pop()))
                program.write_text(ast.unparse(module), encoding="utf-8")
                runpy.run_path(str(program))

    def test_the_names_in_the_docs_take_their_arguments(self):
        files = [*self.unpack_release(), *self.folder.rglob("*.md")]
        shown = {word for file in files for word in re.findall(r"\w+", file.read_text(encoding="utf-8"))}
        code = f"import distsys, inspect, json\n{inspect.getsource(interface)}\nprint(json.dumps(interface(distsys)))"
        then = json.loads(subprocess.check_output([sys.executable, "-c", code], cwd=self.folder / "code/python"))
        promised = {name: parameters for name, parameters in then.items() if name.split(".")[-1] in shown}
        self.assertGreater(len(promised), 100)
        now = interface(distsys)
        for name, old in promised.items():
            with self.subTest(name):
                self.assertIn(name, now)
                self.assertEqual([it for it, _ in now[name][: len(old)]], [it for it, _ in old])
                self.assertEqual([it for it in now[name] if it[1] and it not in old], [], "these are required now")

    def test_a_draft_passes(self):
        draft = json.loads((PYTHON / "tests/released/draft.json").read_text(encoding="utf-8"))
        status, output = self.main(draft["text"])
        self.assertEqual((status, output.count("✓")), (0, 5), output)
