"""The events that the page lists agree with the simulator's trace, in seeded runs with faults."""

import json

from support import PYTHON, InFolder

#: Replays runs as the page's worker does. It needs a process of its own, because a `Grader` takes that over.
REPLAY = """
import json, sys
from distsys import page, runtime

project, source, runs = json.load(sys.stdin)
worker = page.Page(lambda: enter(), lambda news: None)
worker.load(project, source)
grader, sys.stderr = worker.grader, sys.__stderr__
enter = runtime.instantiate(grader.session.serve)
for run in runs:
    calls = grader.replay(json.dumps(run))["events"]
    state = {"lab": "python", "run": run, "now": grader.end}
    records = grader.lab(json.dumps({"Records": {"state": state, "subject": project}}))["ok"]
    # The lab plays on after the end of the reported run, whose time is rounded.
    records = [it for it, _ in records if it["at"] <= grader.end + 1_000_000]
    print(json.dumps([calls, records, grader.timeline()]), file=sys.__stdout__)
"""
NETWORK = {"delay": {"Uniform": [1_000_000, 30_000_000]}, "loss": 200_000, "duplication": 200_000, "reordering": 0}
FAULTS = {"network": NETWORK, "crashes": 1, "recovery": True, "pauses": 1, "until": 100_000_000}
WORDS = {"Crash": " crashes", "Lose": " is lost", "Duplicate": " is duplicated", "Pause": " pauses"}


class Timeline(InFolder):
    def test_nodes_on_the_network(self):
        self.check("abd", FAULTS)

    def test_nodes_above_another_layer(self):
        self.check("fifo-link", {**FAULTS, "recovery": False})

    def test_a_lag_that_only_permits_late_timers_is_not_shown_as_zero(self):
        source = (PYTHON / "projects/abd/solution.py").read_text(encoding="utf-8")
        lags = [[0, 1], [1, 5_000_000], [0, 0], [1, 0]]
        run = {"version": 4, "subject": "abd", "script": {"faults": [[1_000_000, {"Slow": it}] for it in lags]}}
        status, output = self.python("-c", REPLAY, typed=json.dumps(["abd", source, [run]]))
        self.assertEqual(status, 0, output[-2000:])
        said = [it["says"] for it in json.loads(output)[2]["events"] if it["kind"] == "Slow"]
        self.assertEqual(
            said, ["A is slow in this run, so its timers can be late", "B slows down by 5 ms", "B is no longer slow"]
        )

    def test_a_crash_strikes_out_the_effects_that_it_prevents_and_drift_is_named(self):
        source = (PYTHON / "problems/bike-key/solution.py").read_text(encoding="utf-8")
        clock = [0, {"Clock": [1, {"offset": 0, "drift_ppm": 200, "uncertainty": 0}]}]
        run = {"version": 4, "subject": "bike-key", "script": {"calm": True, "faults": [clock], "crashes": {"?0": 1}}}
        status, output = self.python("-c", REPLAY, typed=json.dumps(["bike-key", source, [run]]))
        self.assertEqual(status, 0, output[-2000:])
        events = json.loads(output)[2]["events"]
        request = next(event for event in events if event["kind"] == "Request")
        are_lost = [effect.get("isLost", False) for effect in request["effects"]]
        self.assertEqual((are_lost[0], set(are_lost[1:])), (False, {True}), request)
        self.assertIn("B's clock drifts: it runs 200 ppm fast", [event["says"] for event in events])

    def check(self, project, faults):
        source = (PYTHON / f"projects/{project}/solution.py").read_text(encoding="utf-8")
        runs = [{"version": 2, "subject": project, "seed": seed, "faults": faults} for seed in range(8)]
        status, output = self.python("-c", REPLAY, typed=json.dumps([project, source, runs]))
        self.assertEqual(status, 0, output[-2000:])
        for words in WORDS.values():
            self.assertTrue(words in output, f"no run has: {words}")
        for calls, records, timeline in map(json.loads, output.splitlines()):
            events = timeline["events"]
            self.assertEqual([f"{'ABCDE'[it['moment']['node']]} at {it['time']}" for it in events if "call" in it], calls)
            times = [it["moment"]["at"] for it in events]
            self.assertEqual(times, sorted(times))
            for kind, words in WORDS.items():
                listed = [it["moment"]["at"] for it in events if words in it["says"]]
                self.assertEqual(listed, [it["at"] for it in records if kind in it["what"]], kind)
