"""The options, files and exit statuses of `python3 main.py`."""

import re
import sys
import unittest
from xml.etree import ElementTree

from support import FIFO, FLAT_SWAP, InFolder, edited, only_in_full

STALLS = edited(FIFO, "while (sender", "if (sender", "= packet", "= packet; print('got', number)")

#: In place of the last line of a solution, this uses the standard library in its state and packets.
ORDINARY_PYTHON = """
import enum, heapq
from collections import defaultdict
from dataclasses import dataclass, field

class Kind(enum.Enum):
    DATA = 1

@dataclass(order=True)
class Packet:
    words: tuple
    extra: dict = field(compare=False)

EXTRA = {1: {"x", "y"}, (2, 3): Kind.DATA}

class Ordinary(Association):
    def __init__(self, me, nodes):
        super().__init__(me, nodes)
        self.ones = defaultdict(lambda: 1)
        self.heaps = self.same = defaultdict(list)

    def send(self, to, packet):
        super().send(to, packet if to == "broker" else Packet(packet, EXTRA))

    def on_receive(self, sender, packet):
        if sender != "broker":
            assert packet.extra == EXTRA and packet.extra is not EXTRA and self.ones["from", sender] == 1
            heapq.heappush(self.heaps[sender], packet)
            packet = heapq.heappop(self.same[sender]).words
        super().on_receive(sender, packet)

if __name__ == "__main__":
    grade(Ordinary)
"""

#: In place of the last line of a link, these handlers read the clock and make random choices.
CLOCK_AND_CHANCE = """
    def on_start(self):
        self.set_timer(("once", 1), 5, 9)
        self.began = self.now()

    def on_timeout(self, timer):
        assert timer == ("once", 1) and self.now() - self.began >= 4.9
        print("chose", self.choose(range(1000)), self.choose(range(1000)))

grade(Fifo)
"""


class Terminal(InFolder):
    def test_ordinary_python_passes_as_windows_saves_it(self):
        source = edited(FLAT_SWAP, "grade(Association)", ORDINARY_PYTHON)
        status, output = self.main("\ufeff" + source.replace("\n", "\r\n"))
        self.assertEqual((status, output.count("✓")), (0, 5), output)

    def test_the_clock_and_chance_hide_no_mistake_and_cause_none(self):
        source = edited(STALLS, "grade(Fifo)", CLOCK_AND_CHANCE)
        output = self.main(source)[1]
        self.assertRegex(output, r"(?s)✓ 1\..*✗ 2\..*\(reliable_link::delivery\)")
        self.assert_four_choices(self.main(source, "--replay")[1])

    @only_in_full
    def test_a_link_that_uses_the_clock_and_chance_passes(self):
        status, output = self.main(edited(FIFO, "grade(Fifo)", CLOCK_AND_CHANCE))
        self.assertEqual(status, 0, output)
        self.assert_four_choices(output)

    def assert_four_choices(self, output: str) -> None:
        self.assertEqual(len(set(sum(re.findall(r"chose (\d+) (\d+)", output), ()))), 4, output)

    def test_a_failure_has_a_picture_three_hints_and_a_replay(self):
        status, output = self.main(STALLS)
        self.assertEqual((status, output.count("is asked to send")), (1, 2), output)
        self.assertEqual(re.findall(r"B: got (\d)", output), ["2", "1"])
        self.assertIn("bravo", "".join(ElementTree.parse(self.folder / "grade/run.svg").getroot().itertext()))
        for hint in ["buffer: {('A', 2): 'bravo'}", "`on_receive`: Buffer", "B delivers bravo", "hint 3 of 3"]:
            self.assertIn(hint, self.main(STALLS, "--hint")[1])
        self.assertEqual(self.main(STALLS, "--replay")[0], 1)
        self.assertEqual(self.main(FIFO, "--replay", "grade/run.json")[0], 0)
        self.assertIn("Your code has changed", self.main(FIFO, "--hint")[1])

    def test_the_run_that_failed_is_tried_first_but_a_pass_needs_all_steps(self):
        unordered = edited(FIFO, "= packet", "= packet; return self.deliver(sender, msg)")
        first = self.main(unordered)
        status, output = self.main(unordered)
        self.assertEqual((status, re.findall("still fails|[✓✗] .", output)), (1, ["still fails", "✗ 1"]))
        self.assertEqual(self.main(unordered, "--all"), first)
        status, output = self.main(STALLS)
        self.assertEqual((status, re.findall("no longer fails|[✓✗] .", output)), (1, ["no longer fails", "✓ 1", "✗ 2"]))
        (self.folder / "grade/failure.json").write_text("{")
        self.assertEqual(self.main(unordered), first)

    def test_printed_lines_do_not_push_the_report_off_the_screen(self):
        output = self.main(edited(STALLS, "print('got', number)", "print('got\\n' * 50, end='')"))[1]
        self.assertLessEqual(output[output.index("✗") :].count("\n"), 60, output)
        self.assertEqual((self.folder / "grade/report.txt").read_text(encoding="utf-8").count("B: got"), 100)

    def test_logging_is_treated_as_print_is(self):
        logs = edited(STALLS, "print('got', number)", "logging.info('got %d', number)")
        output = self.main(f"import logging\nlogging.basicConfig(level='INFO')\n{logs}")[1]
        self.assertEqual(re.findall(r"(ms, B: )?INFO:root:got (\d)", output), [("ms, B: ", "2"), ("ms, B: ", "1")])
        self.main(f"import logging\nlogging.basicConfig(level='INFO', filename='log')\n{logs}")
        self.assertEqual((self.folder / "log").read_text().count("got"), 2)

    @unittest.skipIf(sys.version_info < (3, 12), "it needs the monitoring of Python 3.12")
    def test_a_pass_names_the_lines_that_never_ran(self):
        lines = [
            "= packet",
            "'A text.'",
            "size: int",
            "if number == 9:",
            "    size = (",
            "1)",
            "elif not number:",
            "    size = 2",
        ]
        status, output = self.main(edited(FIFO, "= packet", "\n        ".join(lines)))
        self.assertEqual((status, re.findall(r"line \d+: (.*)", output)), (0, ["size = 2"]), output)

    def test_a_wrong_effect_is_shown_with_its_line(self):
        source = edited(FIFO, "= packet", "= packet; return self.deliver(sender, msg)")
        line = source[: source.index("= packet")].count("\n") + 1
        output = self.main(source)[1]
        self.assertIn("✗ 1.", output)
        self.assertRegex(output, rf"B receives .* from A\n +line {line}: deliver\(")

    def test_files_that_are_no_runs_are_refused(self):
        self.assertEqual(self.main(FIFO, "--hint")[0], 2)
        for text in [b"", b"\xff\x00x", b"[1]", b"{}"]:
            (self.folder / "run.json").write_bytes(text)
            status, output = self.main(FIFO, "--replay", "run.json")
            self.assertEqual((status, output[:6]), (2, "error:"), output)
