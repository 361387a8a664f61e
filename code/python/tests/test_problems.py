"""The designs of the practice problems get the verdicts that their pages and mark schemes give them."""

import json
import re

from mark_schemes import DESIGNS
from support import PYTHON, InFolder, edited, only_in_full

#: The guarantees that part (b) of each problem says its flawed design breaks.
FLAWS = {
    "recalls": "no_missed_recall",
    "auction": "one_sale|one_answer",
    "drones": "agreement",
    "flat-swap": "agreement",
    "box-office": "never_oversells",
    "prices": "linearizability",
    "depot-log": "G1",
    "bike-key": "safety|liveness",
}

#: These are graded at every change.
SAMPLED_DESIGNS = {"the drift of one clock", "confirms at once, and holds the note back", "compares timestamps"}


def source(problem, file):
    return (PYTHON / "problems" / problem / f"{file}.py").read_text(encoding="utf-8")


def code_of(problem, edits):
    first, rest = (edits[0], edits[1:]) if len(edits) % 2 else (source(problem, "solution"), edits)
    return edited(first, *rest)


class Problems(InFolder):
    def check(self, code, broken):
        status, output = self.main(code, "--all")
        self.assertEqual(status, 1 if broken else 0, output)
        if broken:
            self.assertRegex(output, rf"The broken guarantee: .*\(({broken})\)")
            self.assertNotIn("--hint", output)

    def test_each_problem_has_its_files_and_its_mark_scheme(self):
        self.assertEqual({it.parent.name for it in PYTHON.glob("problems/*/solution.py")}, set(DESIGNS))
        self.assertEqual(set(DESIGNS), set(FLAWS))

    def test_each_starter_fails_its_first_step_for_a_guarantee(self):
        for problem in FLAWS:
            with self.subTest(problem):
                status, output = self.main(source(problem, "starter"), "--all")
                self.assertEqual((status, re.findall(r"^. (\d)\.", output, re.MULTILINE)), (1, ["1"]), output)
                self.assertIn("The broken guarantee", output)
                self.assertRegex(source(problem, "starter"), r"(?s)self\.(send|broadcast)\([^`].*self\.set_timer\(")

    def test_each_flawed_design_has_its_flaw(self):
        for problem, broken in FLAWS.items():
            with self.subTest(problem):
                self.check(source(problem, "flawed"), broken)

    @only_in_full
    def test_the_solutions_pass(self):
        # At every change, other tests grade those of the flat swap and of the depot's log.
        for problem in DESIGNS:
            with self.subTest(problem):
                self.check(source(problem, "solution"), None)

    def check_designs(self, is_wanted):
        for problem, designs in DESIGNS.items():
            for name, (broken, *edits) in designs.items():
                code = code_of(problem, edits)
                if is_wanted(name):
                    with self.subTest(f"{problem}: {name}"):
                        self.check(code, broken)

    def test_sampled_designs_of_the_mark_schemes(self):
        self.check_designs(lambda name: name in SAMPLED_DESIGNS)

    @only_in_full
    def test_the_other_designs_of_the_mark_schemes(self):
        self.check_designs(lambda name: name not in SAMPLED_DESIGNS)

    def test_a_volunteer_gets_the_time_to_catch_up_with_the_terms_of_a_long_outage(self):
        second = 10**9
        faults = [[0, {"Cut": [[1], [0, 2]]}], [100 * second, {"Heal": [[1], [2]]}], [110 * second, {"Heal": [[1], [0]]}]]
        script = {"faults": faults, "timers": {"?0": 111 * second}}
        run = {"version": 4, "subject": "drones", "parameters": {"scene": 1}, "script": script}
        (self.folder / "run.json").write_text(json.dumps(run), encoding="utf-8")
        status, output = self.main(source("drones", "solution"), "--replay", "run.json")
        self.assertEqual(status, 0, output[-2000:])

    def test_a_pass_names_what_no_run_can_show(self):
        status, output = self.main(source("depot-log", "solution"), "--all")
        self.assertEqual(status, 0, output)
        self.assertIn("does not check the limit on a tablet's state", output)

    def test_a_wrong_use_of_the_service_is_explained(self):
        for problem, old, new, says in [
            ("recalls", "self.answer(answer, id)", "self.answer(answer)", '`self.answer("Recalled", id)`'),
            ("recalls", "self.answer(answer, id)", "self.answer(answer, str(id))", "must be a whole number, not '1'"),
            ("recalls", "def on_recall(self, id, batch)", "def on_recall(self, id)", "`def on_recall(self, id, batch):`"),
            ("recalls", "self.send(site, message)", "self.broadcast(message)", "have no broadcast"),
            ("recalls", '    problem = "recalls"\n', "", "Name the problem"),
            ("auction", 'self.broadcast(("Bid",', 'self.send("A", ("Bid",', "a broadcast, and no links"),
            ("recalls", "self.send(site, message)", "self.send(site, *message)", '`self.send(to, ("Key", number))`'),
            ("recalls", "self.set_timer(id, 100)", "self.set_timer(100)", '`self.set_timer("retry", 100)`'),
            ("bike-key", '"Holds" if', "True if", '`status` must return "Holds" or "Released"'),
        ]:
            with self.subTest(says):
                status, output = self.main(edited(source(problem, "solution"), old, new), "--all")
                self.assertEqual(status, 1, output)
                self.assertIn(says, output)
                self.assertNotIn("What did the node hold", output)
