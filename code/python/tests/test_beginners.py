"""Each of these mistakes fails, with a plain answer and the line that is marked `# here`."""

from support import FIFO, IS_FULL, InFolder, edited

CLASS, INIT, COUNT = "class Fifo(FifoLink):", "self.buffer = {}", "self.last_sent[to] += 1"
SEND, NEXT = "self.send(to, (msg, self.last_sent[to]))", "\n        "

MISTAKES = {
    "syntax": ("SyntaxError", COUNT, "if to = 1: pass  # here"),
    "exception": ("KeyError: 'Z'", COUNT, "self.last_sent['Z'] += 1  # here"),
    "exception_at_the_start": ("NameError", INIT, "self.buffer = nothing  # here"),
    "exit": ("SystemExit", COUNT, "raise SystemExit(0)  # here"),
    "input": ("EOFError", COUNT, "input()  # here"),
    "loop": ("endless loop", COUNT, f"while msg:  # here{NEXT}    for _ in range(9): to += ''"),
    "loop_that_catches": ("endless loop", COUNT, f"while msg:  # here{NEXT}    try: len(msg){NEXT}    except: pass"),
    "loop_that_sends": ("endless loop", COUNT, "while msg: self.send(to, 1)  # here"),
    "recursion": ("calls itself", COUNT, "self.on_request(to, msg)  # here"),
    "misspelt": ("mean the handler `on_receive`", "on_receive(self, sender, packet):", "on_recieve(self, s, packet):  # here"),
    "misspelt_init": ("mean the handler `__init__`", "__init__(self, me, nodes):", "_init_(self, me, nodes):  # here"),
    "missing": ("`on_receive` is not yet", "on_receive", "handle", CLASS, f"{CLASS}  # here"),
    "no_self": ("def on_request(self, to, msg)", "(self, to, msg):", "(to, msg):  # here"),
    "global": ("global variable `n`", CLASS, f"n = 0  # here\n{CLASS}", COUNT, f"global n; n += 1; {COUNT}"),
    "global_set": ("global variable `s`", CLASS, f"s = set()  # here\n{CLASS}", COUNT, f"s.add(1); {COUNT}"),
    "class": ("class attribute `buffer`", CLASS, f"{CLASS}\n    buffer = dict()  # here", INIT, ""),
    "class_counter": ("class attribute `n`", CLASS, f"{CLASS}\n    n = 0  # here", COUNT, f"Fifo.n += 1; {COUNT}"),
    "default": ("default argument", "to, msg):", "to, msg, s=[]):  # here", COUNT, f"s.append(1); {COUNT}"),
    "random": ("self.choose", CLASS, f"from random import random as r\n{CLASS}", COUNT, f"r(); {COUNT}  # here"),
    "time": ("self.now()", CLASS, f"import time\n{CLASS}", COUNT, f"time.sleep(99); {COUNT}  # here"),
    "changed_packet": ("changes that packet", SEND, f"p = [msg]; self.send(to, p)  # here{NEXT}p.append(1)"),
    "flood": ("prints more than", COUNT, "while msg: print(msg)  # here"),
    "seconds": ("not in seconds", COUNT, "self.set_timer('retry', 0.2)  # here"),
    "no_tuple": ("into a tuple", SEND, "self.send(to, msg, 1)  # here"),
    "bare_method": ("mean `self.send`", SEND, "send(to, msg)  # here"),
    "swapped_arguments": ("'alfa' is not a node", SEND, "self.send('alfa', to)  # here"),
    "generator": ("`self.rest` cannot be copied", INIT, f"{INIT}; self.rest = (it for it in nodes)  # here"),
    "generator_inside": ("`self.buffer` cannot be copied", COUNT, "self.buffer[to] = (it for it in msg)  # here"),
    "misspelt_method": ("Did you mean `deliver`?", COUNT, "self.delivr(to, msg)  # here"),
    "one_dictionary": ("share one `{}`", INIT, "self.buffer = dict.fromkeys(nodes, {})  # here", COUNT, ""),
    "hidden_method": ("hides the method", INIT, f"{INIT}; self.store = []", COUNT, "self.store(1, 2)  # here"),
    "instance": ("Pass your class itself", "grade(Fifo)", "grade(Fifo('A', []))  # here"),
}


class Beginners(InFolder):
    def test_mistakes(self):
        for name, (answer, *edits) in MISTAKES.items():
            with self.subTest(name):
                source = edited(FIFO, *edits)
                line = source[: source.index("# here")].count("\n") + 1
                status, output = self.main(source, "--all")
                self.assertEqual(status, 1, output)
                self.assertIn(answer, output)
                self.assertRegex(output, rf"line {line}\b")
                self.assertNotIn("Traceback", output)
                self.assertLess(len(output), 3000)

    def test_a_file_that_grades_nothing_fails(self):
        status, output = self.main(edited(FIFO, "grade(Fifo)", ""))
        self.assertEqual((status, output[:18]), (1, "Nothing was graded"))

    def test_the_cache_does_not_hide_chance(self):
        chance = "self.last_sent[to], __import__('random').random()))"
        status, output = self.main(edited(FIFO, "self.last_sent[to]))", chance, "number = packet", "number, _ = packet"))
        self.assertEqual(status, 1)
        self.assertIn("went differently the second time", output)

    def test_a_run_without_end_is_stopped(self):
        timer = "    def on_timeout(self, timer):\n        self.set_timer(timer, 0)\n"
        # The watchdog would allow the run ten seconds of processor time.
        impatient = "import distsys.watchdog\ndistsys.watchdog.SECONDS_FOR_A_RUN = 1\n"
        endless = edited(FIFO, CLASS, f"{CLASS}\n{timer}", COUNT, "self.on_timeout(1)")
        status, output = self.main(endless if IS_FULL else impatient + endless)
        self.assertEqual(status, 1)
        self.assertIn("far too often", output)

    def test_shrinking_keeps_the_exception(self):
        late = f"assert self.last_sent[to] or msg == 'alfa' or len(self.nodes) != 2, 'only if shrunk'{NEXT}{COUNT}"
        source = edited(FIFO, COUNT, late, "= packet", "= packet; assert number < 5, 'the real one'")
        self.assertIn("AssertionError: the real one", self.main(source)[1])

    def test_a_hint_shows_no_layer_below(self):
        source = edited(FIFO, COUNT, "self.buffer[to]")
        self.main(source)
        self.assertRegex(self.main(source, "--hint")[1], r"event:\n  last_sent: .*\n  expected: .*\n  buffer: {}\n\n")
