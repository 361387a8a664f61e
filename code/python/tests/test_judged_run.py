"""The run that the page draws: its calls agree with the simulator's trace, and it names the faults that it needs."""

import json

from support import FIFO, PYTHON, InFolder, edited
from test_projects import IN_RUST

NETWORK = {"delay": {"Uniform": [1_000_000, 30_000_000]}, "loss": 200_000, "duplication": 200_000, "reordering": 0}
FAULTS = {"network": NETWORK, "crashes": 1, "recovery": True, "pauses": 1, "until": 100_000_000}
HANDLERS = {"Start": "on_start", "Receive": "on_receive", "Timeout": "on_timeout", "Recover": "on_recovery"}


def solution(folder):
    return (PYTHON / folder / "solution.py").read_text(encoding="utf-8")


def kind(record):
    return record["what"] if isinstance(record["what"], str) else next(iter(record["what"]))


class JudgedRun(InFolder):
    def replayed(self, project, source, runs):
        return self.replay_all([(project, source, runs)], "--draw")

    def failing(self, project, source):
        """Grades a file, and returns the recording of its smallest failing run."""
        status, output = self.main(source)
        self.assertEqual(status, 1, output)
        return self.replayed(project, source, [json.loads((self.folder / "grade/run.json").read_text(encoding="utf-8"))])[0]

    def seeded(self, project, faults):
        """Returns the records and the calls of runs with faults, in which each call is at the node and time of its record."""
        runs = [{"version": 2, "subject": project, "seed": seed, "faults": faults} for seed in range(8)]
        recordings = self.replayed(project, solution(f"projects/{project}"), runs)
        kinds = {kind(record) for it in recordings for record in it["trace"]["records"]}
        self.assertLessEqual({"Crash", "Lose", "Duplicate", "Pause"}, kinds)
        for recording in recordings:
            records, calls, events = recording["trace"]["records"], recording["calls"], recording["report"]["events"]
            self.assertTrue(calls and (recording["omitted"] or len(calls) == len(events)))
            for call, event in zip(calls, events, strict=False):
                record, (name, _, time, _) = records[call["record"]], event.split()
                self.assertEqual("ABCDE"[record["node"]], name)
                self.assertAlmostEqual(record["at"] / 1e6, float(time), delta=0.5)
        return [(it["trace"]["records"], it["calls"]) for it in recordings]

    def test_on_the_network_each_event_has_its_call_and_its_packets(self):
        for records, calls in self.seeded("abd", FAULTS):
            events = [index for index, it in enumerate(records) if kind(it) in (*HANDLERS, "Request")]
            self.assertEqual([it["record"] for it in calls], events)
            for call in calls:
                self.assertTrue(call["handler"]["text"].startswith(HANDLERS.get(kind(records[call["record"]]), "on_")), call)
                sent = [it for it in records if it["cause"] == call["record"] and kind(it) == "Send"]
                asked = [it for it in call["effects"] if it["text"].startswith("send(") and not it.get("isLost")]
                self.assertEqual(len(sent), len(asked), call)

    def test_above_another_layer_each_delivery_has_its_call(self):
        for records, calls in self.seeded("fifo-link", {**FAULTS, "recovery": False}):
            effects = [(call["record"], it) for call in calls for it in call["effects"]]
            asked = [record for record, it in effects if it["text"].startswith("deliver(") and not it.get("isLost")]
            self.assertEqual(asked, [it["cause"] for it in records if kind(it) == "Deliver"])

    def test_a_crash_strikes_out_the_effects_that_it_prevents(self):
        run = {"version": 4, "subject": "bike-key", "script": {"calm": True, "crashes": {"?0": 1}}}
        [recording] = self.replayed("bike-key", solution("problems/bike-key"), [run])
        request = next(it for it in recording["calls"] if kind(recording["trace"]["records"][it["record"]]) == "Request")
        are_lost = [effect.get("isLost", False) for effect in request["effects"]]
        self.assertEqual((are_lost[0], set(are_lost[1:])), (False, {True}), request)

    def test_a_fault_is_needed_only_if_the_run_passes_without_it(self):
        source = edited(solution("projects/two-phase-commit"), '        self.save("decisions")\n', "")
        # The search for this run would take half a minute.
        stored = {**IN_RUST["two-phase-log-lost"]["run"], "subject": "two-phase-commit"}
        [recording] = self.replayed("two-phase-commit", source, [stored])
        needed = [recording["trace"]["records"][it] for it in recording["needed"]]
        self.assertIn(("Crash", 1), [(kind(it), it["node"]) for it in needed])
        # A pause that ends before the first request changes nothing.
        run = json.loads(recording["report"]["run"])
        run["script"]["faults"] = [[1, {"Pause": 0}], [2, {"Resume": 0}], *(run["script"].get("faults") or [])]
        [paused] = self.replayed("two-phase-commit", source, [run])
        records = paused["trace"]["records"]
        self.assertIn("Pause", map(kind, records))
        self.assertEqual([kind(records[it]) for it in paused["needed"]], [kind(it) for it in needed])

    def test_both_answers_of_a_guarantee_are_marked(self):
        source = edited(solution("projects/lamport-total-order"), "self.buffer.sort()", "self.buffer.sort(key=lambda it: it[0])")
        recording = self.failing("lamport-total-order", source)
        marked = [recording["trace"]["records"][it] for it in recording["marked"]]
        self.assertEqual({(kind(it), it["node"]) for it in marked}, {("Deliver", 0), ("Deliver", 1)})

    def test_the_run_ends_with_the_call_that_raises_an_exception(self):
        recording = self.failing("fifo-link", edited(FIFO, "self.last_sent[to] += 1", "[][0]"))
        *earlier, last = recording["calls"]
        self.assertEqual(({it["raises"] for it in earlier}, last["raises"]), ({False}, True))
        self.assertIn(last["record"], recording["marked"])
