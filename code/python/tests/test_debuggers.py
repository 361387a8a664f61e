"""A debugger stops in the handlers of the run that fails, and nowhere else."""

import re

from support import FIFO, InFolder, edited

STALLS = edited(FIFO, "while (sender", "if (sender", "self.buffer = {}", "self.buffer, self.twice = {}, lambda it: 2 * it")
LINE = STALLS[: STALLS.index("= packet")].count("\n") + 1


class Debuggers(InFolder):
    def test_the_printed_command_stops_before_the_marked_event(self):
        command = re.search("The debugger +(.*)", self.main(STALLS)[1])[1]
        # This keeps the processor busy for longer than the watchdog would allow.
        busy = "while __import__('time').process_time() < 2: pass"
        status, output = self.call(command, f"p self.buffer, self.twice(4)\n!exec({busy!r})\nn\np number\nc\n")
        answers = re.findall(r"\(Pdb: B at \d+ ms\) (\(\{.*|\d)", output)
        self.assertEqual((status, answers), (1, ["({('A', 2): 'bravo'}, 8)", "1"]), output)
        self.assertIn(f"({LINE})on_receive()", output)
        self.assertTrue(output.endswith("The run is over.\n"), output)

    def test_an_earlier_event_leads_on_to_later_ones(self):
        self.main(STALLS)
        output = self.main(STALLS, "--debug", "a", "1ms", typed=f"n\nn\nn\nb {LINE}\nc\nq\n")[1]
        self.assertEqual(re.findall(r"([AB]) at \d+ ms: .*'(\w{4,})'", output), [("A", "alfa"), ("A", "bravo"), ("B", "bravo")])
        self.assertNotIn("Traceback", output)
        self.assertEqual(self.main(STALLS, "--debug", "Z")[0], 2)

    def test_a_breakpoint_is_passed_over_in_the_search_and_stops_in_a_replay(self):
        for stop in ["breakpoint()", "import pdb; pdb.set_trace()"]:
            source = edited(STALLS, "= packet", f"= packet; {stop}")
            output = self.main(source, "--all")[1]
            self.assertIn("reliable_link::delivery", output)
            (command,) = re.findall(r"passed over `breakpoint\(\)`.*?: (.*)", output)
            output = self.call(command, "p number\nc\np number\nc\n")[1]
            self.assertEqual(re.findall(r"\(Pdb: B at \d+ ms\) (\d)", output), ["2", "1"], output)

    def test_an_exception_and_an_endless_loop_can_be_examined(self):
        for mistake, typed in [("{}[number]", "c\n"), ("\n        while number: pass", "n\n")]:
            output = self.main(edited(FIFO, "= packet", f"= packet; {mistake}"))[1]
            output = self.call(re.search("The debugger +(.*)", output)[1], f"{typed}p number, self\nq\n")[1]
            self.assertRegex(output, r"\(\d, Fifo\(me='B'")
            self.assertNotIn("Traceback", output)

    def test_a_set_has_the_order_of_the_run_or_else_there_is_a_warning(self):
        source = edited(STALLS, "= packet", "= packet; self.order = ''.join(set('abcdefghijklmnop'))")
        order = re.search("order: absent → ('[a-p]+')", self.main(source)[1])[1]
        self.assertIn(order, self.main(source, "--debug", typed="n\np self.order\nq\n")[1])
        self.assertIn("acted otherwise", self.python("-i", "main.py", "--debug", typed="c\n")[1])

    def test_pdb_stops_with_the_node_and_the_time_in_its_stack(self):
        (self.folder / "main.py").write_text(STALLS)
        output = self.python("-m", "pdb", "main.py", typed=f"b {LINE}\nc\np packet\nw\nc\np packet\nq\n")[1]
        self.assertEqual(re.findall(r"\(Pdb\) \('(\w+)'", output), ["bravo", "alfa"], output)
        self.assertRegex(output, r"\)B at \d+ ms\(\)")
