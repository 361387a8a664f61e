"""Solutions pass, starters fail, and the zoo's mistakes fail at the step at which they fail in Rust."""

import ast
import json
import re

from support import FIFO, PYTHON, InFolder, edited, only_in_full, only_weekly

#: A test of the Rust grader writes this file.
GOLDEN = (PYTHON / "../tests/golden/grader-zoo.txt").read_text(encoding="utf-8")
IN_RUST = {it["twin"]: it for it in map(json.loads, GOLDEN.splitlines())}

#: For each project, mutants of the zoo as edits of its solution.
MISTAKES = {
    "fifo-link": {
        "fifo-if-for-while": ("while (", "if ("),
        "fifo-on-arrival": ("self.buffer[sender, number] = msg", "self.deliver(sender, msg)"),
    },
    "lamport-total-order": {
        "lamport-order-no-acknowledgement": ("sender != self.me", "False"),
        "lamport-order-ties-by-arrival": (".sort()", ".sort(key=lambda it: it[0])"),
        "lamport-order-clock-not-raised": ("max(self.time, stamp) + 1", "self.time + 1"),
    },
    "abd": {
        "abd-no-write-back": ("len(have_it) < self.majority", "False"),
        "abd-last-answer-wins": ("max(answers.values())", "pair"),
        "abd-replica-in-memory": ('self.store("replica", self.replica)', "pass"),
        "abd-writer-begins-again": ('stored.get("last_set", 0)', "0"),
    },
    "multi-value-map": {
        "multi-value-nothing-replaced": ("t not in replaces", "True"),
        "multi-value-replaces-whatever-is-there": ("t not in replaces", "False"),
    },
    "two-phase-commit": {
        "two-phase-locks-kept": ("self.workspace.pop(tx, None)", "pass"),
        "two-phase-late-work": (" and not self.has_voted(tx):", ":"),
        "two-phase-promise-in-memory": ('self.save("prepared")', "pass"),
        "two-phase-locks-lost": ("dict(self.prepared)", "{}"),
    },
    "eventual-consistency": {
        "entropy-never-compares": ("if self.others:", "if False:"),
        "entropy-arrival-decides": ("record[:2] > ", "record[:2] != "),
        "entropy-not-on-what-it-has": ("self.records.get(key, UNKNOWN)[0] + 1", "1"),
    },
    "raft": {
        "raft-votes-twice": (" and is_free", ""),
        "raft-counts-old-votes": ("term == self.term and granted", "granted"),
        "raft-always-truncates": ("self.log[prefix_len:end] != suffix", "True"),
        "raft-prefix-term-not-checked": (" and self.last_term(prefix_len) == prefix_term", ""),
        "raft-no-log-check": (" and log_ok and is_free", " and is_free"),
        "raft-compares-lengths-only": ("(log_term, log_length) >= own_log", "log_length >= own_log[1]"),
        "raft-vote-in-memory": ('self.save("voted_for")', "pass"),
        "raft-commits-old-terms": (" and self.last_term(ready) == self.term", ""),
    },
}
PROJECT_OF = {name: project for project, mistakes in MISTAKES.items() for name in mistakes}

#: The scenarios that are not named after their project.
SCENARIOS = {"eventual-consistency": "anti-entropy"}

#: These are graded at every change. Other files of tests grade the solution of the FIFO link.
SAMPLED_SOLUTIONS = {"multi-value-map"}
SAMPLED_STARTERS = {"fifo-link", "raft"}
SAMPLED_MISTAKES = {"fifo-if-for-while", "two-phase-locks-kept", "raft-votes-twice"}


#: Appended to a solution, this stores the whole state and searches a list of all earlier calls after each effect.
WASTEFUL = """
def wasteful(effect):
    def call(self, *arguments):
        effect(self, *arguments)
        calls = vars(self).setdefault("calls", [])
        if repr(arguments) not in calls:
            calls.append(repr(arguments))
        {node}.__base__.store(self, "everything", vars(self))
    return call

for name in {effects}:
    setattr({node}, name, wasteful(getattr({node}, name)))

grade({node})
"""


def wasteful(code, *effects):
    code, _, node = code.strip().removesuffix(")").rpartition("grade(")
    head = "def on_recovery(self, stored):\n"
    code = edited(code, head, f"{head}        stored.pop('everything', None)\n")
    return code + WASTEFUL.format(node=node, effects=effects)


def source(project, file):
    return (PYTHON / "projects" / project / file).read_text(encoding="utf-8")


def stored_run(name: str) -> dict[str, object]:
    """Returns the run in which the Rust grader has caught a mistake."""
    project = PROJECT_OF[name]
    return {**IN_RUST[name]["run"], "subject": SCENARIOS.get(project, project)}


class Projects(InFolder):
    def failed_step(self, code):
        status, output = self.main(code, "--all")
        self.assertEqual(status, 1, output)
        return int(re.search(r"^✗ (\d+)\.", output, re.MULTILINE)[1]), output

    def test_each_project_has_known_mistakes(self):
        self.assertEqual({it.parent.name for it in PYTHON.glob("projects/*/solution.py")}, set(MISTAKES))

    def test_sampled_solutions_pass(self):
        self.check_solutions(SAMPLED_SOLUTIONS)

    @only_in_full
    def test_the_other_solutions_pass(self):
        self.check_solutions(MISTAKES.keys() - SAMPLED_SOLUTIONS)

    def check_solutions(self, projects):
        for project in sorted(projects):
            with self.subTest(project):
                status, output = self.main(source(project, "solution.py"))
                self.assertEqual(status, 0, output)

    def test_a_large_run_that_exceeds_a_limit_is_played_smaller(self):
        # This is beyond the limit on effects once a node has sent 500 messages.
        costly = "+= 1\n        for _ in range(self.last_sent[to] // 500 * 30_000): self.store('sent', 1)\n        self.send"
        status, output = self.main(edited(FIFO, "+= 1\n        self.send", costly))
        self.assertEqual(status, 0, output)
        self.assertIn("played with fewer requests", output)

    @only_in_full
    def test_wasteful_solutions_pass(self):
        for project, effect in [("raft", "deliver"), ("two-phase-commit", "ended"), ("eventual-consistency", "holds")]:
            with self.subTest(project):
                status, output = self.main(wasteful(source(project, "solution.py"), "store", effect))
                self.assertEqual(status, 0, output)
                self.assertTrue(project != "raft" or "played with fewer requests" in output, output)

    def test_a_starter_with_given_parts_differs_from_its_solution_only_in_what_is_left_to_write(self):
        for project in ["raft", "two-phase-commit", "eventual-consistency"]:
            starter, solution = (ast.parse(source(project, it)) for it in ["starter.py", "solution.py"])
            worked = {it.name: it.body for it in ast.walk(solution) if isinstance(it, ast.FunctionDef)}
            for it in ast.walk(starter):
                match it:
                    case ast.FunctionDef(body=[ast.Expr(ast.Constant())] | [ast.Expr(ast.Constant()), ast.Raise()]):
                        it.body = worked[it.name]
            self.assertEqual(ast.unparse(starter), ast.unparse(solution))

    def test_sampled_starters_fail_early_and_get_their_hints(self):
        self.check_starters(SAMPLED_STARTERS)

    @only_in_full
    def test_the_other_starters_fail_early_and_get_their_hints(self):
        self.check_starters(MISTAKES.keys() - SAMPLED_STARTERS)

    def check_starters(self, projects):
        for project in sorted(projects):
            with self.subTest(project):
                starter = source(project, "starter.py")
                step, output = self.failed_step(starter)
                self.assertEqual(step, 1)
                self.assertRegex(output, "not yet implemented|The broken guarantee")
                for hint in ["The state of", "describes the work", "the worked solution does this"]:
                    self.assertIn(hint, self.main(starter, "--hint")[1])

    def test_the_report_does_not_depend_on_the_number_of_workers(self):
        self.check_workers(edited(source("fifo-link", "solution.py"), *MISTAKES["fifo-link"]["fifo-if-for-while"]))

    @only_in_full
    def test_a_late_failure_and_a_pass_do_not_depend_on_the_number_of_workers(self):
        abd = source("abd", "solution.py")
        late_loop = "while stored: pass\n        self.last_set = stored.get"
        for code in [
            edited(abd, *MISTAKES["abd"]["abd-writer-begins-again"]),
            edited(abd, "self.last_set = stored.get", late_loop),
            source("multi-value-map", "solution.py"),
        ]:
            self.check_workers(code)

    def test_a_slow_step_shows_its_progress_in_a_pipe(self):
        impatient = "import distsys.terminal\ndistsys.terminal._PLAIN = 0\n"
        self.main(impatient + edited(FIFO, *MISTAKES["fifo-link"]["fifo-if-for-while"]))
        self.assertIn("1. keeps the order", [line.split(":")[0] for line in self.progress])

    def check_workers(self, code):
        self.assertEqual(self.main(code, "--all", "--jobs=1"), self.main(code, "--all", "--jobs=4"))

    @only_in_full
    def test_an_abd_that_stores_only_its_last_key_fails(self):
        code = edited(source("abd", "solution.py"), '"replica", self.replica)', '"replica", {key: pair})')
        step, output = self.failed_step(code)
        self.assertEqual(step, 4)
        self.assertIn("registers::linearizable", output)

    def test_a_recovery_that_raises_an_exception_removes_no_attributes(self):
        code = edited(source("abd", "solution.py"), 'stored.get("last_set", 0)', 'stored["last_set"]')
        (self.folder / "run.json").write_text(json.dumps(stored_run("abd-replica-in-memory")), encoding="utf-8")
        status, output = self.main(code, "--replay", "run.json")
        self.assertEqual(status, 1, output)
        self.assertRegex(output, r"recovers, and loses its timers\n +\^\^\^ ")

    def test_each_mistake_breaks_the_same_guarantee_in_its_stored_run_as_in_rust(self):
        files = [
            (project, edited(source(project, "solution.py"), *MISTAKES[project][name]), [stored_run(name)])
            for name, project in PROJECT_OF.items()
        ]
        for name, result in zip(PROJECT_OF, self.replay_all(files), strict=True):
            with self.subTest(name):
                report = result["report"]
                self.assertEqual((report["passed"], report["guarantee"]), (False, IN_RUST[name]["promise"]), report["verdict"])
                self.assertTrue(report["says"])

    def test_each_solution_passes_the_stored_run_of_its_last_mistake(self):
        files = [(project, source(project, "solution.py"), [stored_run(list(names)[-1])]) for project, names in MISTAKES.items()]
        for project, result in zip(MISTAKES, self.replay_all(files), strict=True):
            with self.subTest(project):
                self.assertTrue(result["report"]["passed"], result["report"]["verdict"])

    def test_sampled_mistakes_fail_at_the_same_step_as_in_rust(self):
        self.check_mistakes(SAMPLED_MISTAKES)

    @only_weekly
    def test_the_other_mistakes_fail_at_the_same_step_as_in_rust(self):
        self.check_mistakes(PROJECT_OF.keys() - SAMPLED_MISTAKES)

    def check_mistakes(self, names):
        for name in sorted(names):
            with self.subTest(name):
                project = PROJECT_OF[name]
                code = edited(source(project, "solution.py"), *MISTAKES[project][name])
                step, output = self.failed_step(code)
                self.assertEqual(step, IN_RUST[name]["step"], output)
                self.assertIn("The broken guarantee", output)
                self.assertLessEqual(output[output.index("✗") :].count("\n"), 60, output)
                self.assertFalse("^^^ " in output and "What the nodes wait for" in output, output)
                self.assertIn("The main events", output)
                whole = (self.folder / "grade/report.txt").read_text(encoding="utf-8")
                effects = re.findall(r"^ +line (\d+): (?:\(lost\) )?(\w+)", whole, re.MULTILINE)
                self.assertTrue(effects, output)
                for line, method in effects:
                    self.assertIn(f"self.{method}", code.splitlines()[int(line) - 1])
