"""What was written against the releases from 159baee4 to bb76ad97 keeps working. Never write the files in `released` anew."""

import inspect
import json
from operator import attrgetter

from support import PYTHON, InFolder

import distsys

RELEASED = PYTHON / "tests/released"


class Released(InFolder):
    def test_each_public_name_takes_its_arguments(self):
        for name, *arguments in map(str.split, (RELEASED / "names.txt").read_text(encoding="utf-8").splitlines()):
            with self.subTest(name):
                found = attrgetter(name)(distsys)
                if arguments:
                    signature = inspect.signature(found)
                    self.assertEqual(list(signature.parameters)[: len(arguments)], arguments)
                    added = list(signature.parameters.values())[len(arguments) :]
                    self.assertEqual([it.name for it in added if it.default is it.empty], [])

    def test_a_draft_passes(self):
        status, output = self.main(json.loads((RELEASED / "draft.json").read_text(encoding="utf-8"))["text"])
        self.assertEqual((status, output.count("✓")), (0, 5), output)
