"""The designs that the mark schemes of the practice problems accept or penalise, as edits of each problem's solution."""


def swapped(first, second):
    """Returns the edit that swaps two lines in a case of `on_receive`."""
    gap = "\n" + " " * 16
    return first + gap + second, second + gap + first


# Problem 1
COUNTS_ALL_REPLIES = (
    'case ("Listed", id), (("Ask", _, batch), _):\n                self.begin(id, ("Store", id, batch))\n'
    '            case ("Unlisted", id), (("Ask", _, _), _):\n                self.count(id, sender, self.r, "Clear")',
    """case ("Listed" | "Unlisted" as reply, id), (("Ask", _, batch), replied):
                replied.add(sender)
                listing = self.listing.setdefault(id, set())
                listing.update([sender] if reply == "Listed" else [])
                if sum(self.votes[site] for site in listing) >= self.w:
                    del self.pending[id]
                    self.answer("Recalled", id)
                elif not listing:
                    self.count(id, sender, self.r, "Clear")
                elif sum(self.votes[site] for site in replied) >= self.r:
                    self.begin(id, ("Store", id, batch))""",
    "self.pending = {}",
    "self.pending, self.listing = {}, {}",
)

ABD = """
from distsys import Design, grade

class Site(Design):
    problem = "recalls"

    def __init__(self, me, nodes):
        self.registers, self.calls = {}, {}

    def on_recall(self, id, batch):
        self.begin(id, batch, True)

    def on_check(self, id, batch):
        self.begin(id, batch, False)

    def begin(self, id, batch, is_recall):
        self.calls[id] = {"batch": batch, "is_recall": is_recall, "ask": ("Get", id, KEY), "replies": {}}
        self.on_timeout(id)

    def on_timeout(self, id):
        if id in self.calls:
            for site in sorted(set(self.nodes) - set(self.calls[id]["replies"])):
                self.send(site, self.calls[id]["ask"])
            self.set_timer(id, 200)

    def on_receive(self, sender, packet):
        kind, id, *rest = packet
        call = self.calls.get(id)
        if kind == "Get":
            self.send(sender, ("Got", id, self.registers.get(rest[0], ((0, 0), ()))))
        elif kind == "Set":
            self.registers[rest[0]] = max(rest[1], self.registers.get(rest[0], ((0, 0), ())))
            self.store("registers", self.registers)
            self.send(sender, ("Done", id, None))
        elif call and call["ask"][0] == {"Got": "Get", "Done": "Set"}[kind]:
            call["replies"][sender] = rest[0]
            votes, batch = sum(self.votes[site] for site in call["replies"]), call["batch"]
            if kind == "Got" and votes >= self.r:
                tag, listed = max(call["replies"].values())
                if call["is_recall"]:
                    tag, listed = (tag[0] + 1, id), tuple(sorted({*listed, batch}))
                call["ask"], call["replies"] = ("Set", id, KEY, (tag, listed)), {}
                self.on_timeout(id)
            elif kind == "Done" and votes >= self.w:
                del self.calls[id]
                self.answer("Recalled" if batch in call["ask"][3][1] else "Clear", id)

    def on_recovery(self, stored):
        self.registers = stored.get("registers", {})

grade(Site)
"""

# Problem 2
CLOSE, CLOSES = '("Close", self.price)', "amount == self.price"

# Problem 3
ACCEPTS_AT_ONCE = (
    'self.phase == ("Candidate", t):',
    'self.phase == ("Candidate", t) and t == self.term:',
    '("Leader", t), set()\n                    for drone in self.nodes:',
    """("Leader", t), {self.me}
                    self.accepted = (t, self.latest[1] or self.me)
                    self.store("accepted", self.accepted)
                    for drone in sorted(set(self.nodes) - {self.me}):""",
)
RAFTS_RULE = (
    '("Elect", self.term)',
    '("Elect", self.term, self.accepted)',
    'case "Elect", t if t > self.term:\n                self.enter(t)\n'
    '                self.send(sender, ("Vote", t, self.accepted))',
    """case "Elect", t, theirs if theirs[0] < self.accepted[0]:
                self.send(sender, ("Refusal", self.accepted))
            case "Elect", t, _ if t > self.term:
                self.enter(t)
                self.send(sender, ("Vote", t, (0, None)))
            case "Refusal", theirs if theirs[0] > self.accepted[0]:
                self.accepted = theirs
                self.store("accepted", self.accepted)""",
)

# Problem 4
ANNOUNCES = (
    'self.store("state", state)',
    'self.store("state", state)\n\n    def on_start(self):\n        self.set_timer("doubt", 1000)',
    '\n                self.set_timer("doubt", 100)',
    "",
    'case ("Query",):',
    'case ("Query",) if False:',
    'if self.state == "InDoubt":\n            for node in self.nodes:\n                if node != self.me:\n'
    '                    self.send(node, ("Query",))\n            self.set_timer("doubt", 100)',
    """if self.state == "Open":
            self.enter("Aborted")
        if self.state == "InDoubt":
            self.send("broker", ("Query",))
        else:
            for node in self.associations:
                self.send(node, ("Outcome", self.state))
        self.set_timer("doubt", 1000)""",
)

# Problem 5
SETS = """
from distsys import Design, grade

class Office(Design):
    problem = "box-office"

    def __init__(self, me, nodes):
        self.events = set()

    def on_start(self):
        self.set_timer("state", 1000, 2000)

    def use(self, k, to, *answer):
        left = self.share + sum(n * ((its == self.me) - (by == self.me)) for by, _, n, its in self.events)
        if left < k:
            return self.answer("Refused")
        self.events.add((self.me, len(self.events), k, to))
        self.answer(*answer)

    def on_sell(self):
        self.use(1, "customer", "Sold")

    def on_give(self, k, to):
        self.use(k, to, "Gave", k, to)

    def on_count(self):
        self.answer("Total", sum(to == "customer" for *_, to in self.events))

    def on_timeout(self, timer):
        self.send(self.choose([it for it in self.nodes if it != self.me]), self.events)
        self.on_start()

    def on_receive(self, sender, events):
        self.events |= events

grade(Office)
"""

TICKETS = """
from distsys import Design, grade

class Office(Design):
    problem = "box-office"

    def __init__(self, me, nodes):
        self.tickets = [(0, office, False) for office in nodes for _ in range(self.share)]

    def on_start(self):
        self.set_timer("state", 500)

    def use(self, k, to, is_sold, *answer):
        own = [at for at, (_, owner, sold) in enumerate(self.tickets) if owner == self.me and not sold]
        if len(own) < k:
            return self.answer("Refused")
        for at in own[:k]:
            self.tickets[at] = (self.tickets[at][0] + 1, to, is_sold)
        self.answer(*answer)

    def on_sell(self):
        self.use(1, self.me, True, "Sold")

    def on_give(self, k, to):
        self.use(k, to, False, "Gave", k, to)

    def on_count(self):
        self.answer("Total", sum(sold for _, _, sold in self.tickets))

    def on_timeout(self, timer):
        for office in self.nodes:
            self.send(office, self.tickets)
        self.on_start()

    def on_receive(self, sender, tickets):
        self.tickets = list(map(max, self.tickets, tickets))

grade(Office)
"""

GIFT_AS_A_MESSAGE = (
    'self.answer("Gave", k, to)',
    'self.answer("Gave", k, to)\n            self.send(to, k)',
    "for mine, theirs in zip((self.sold, self.given), packet, strict=True):",
    "if isinstance(packet, int):\n            self.given[sender, self.me] += packet\n            return\n"
    "        for mine, theirs in [(self.sold, packet[0])]:",
)

# Problem 6
WAIT = "self.lease * (1 + self.rho) / (1 - self.rho)"
IS_NEWER = "max(self.now(), self.expiry) < asked + self.lease"
ONLY_THE_LATEST = (
    'self.send("server", ("Ask", self.now()))',
    'self.asked = self.now()\n            self.send("server", ("Ask", self.asked))',
    IS_NEWER,
    "asked == self.asked",
    "self.reads += 1\n        self.serve()",
    "self.reads += 1\n        if self.reads == 1:\n            self.serve()",
)
RELEASES = (
    "self.cached, self.expiry, self.reads = None, 0, 0",
    "self.holders, self.released = {}, 0\n        self.cached, self.expiry, self.reads = None, 0, 0",
    IS_NEWER,
    f"asked > self.released and {IS_NEWER}",
    "self.hold()\n                self.send",
    "self.hold()\n                self.holders[sender] = max(asked, self.holders.get(sender, 0))\n                self.send",
    'case "Ask", asked if not self.changes:',
    """case "Release", asked:
                self.released = max(self.released, asked)
                if self.expiry <= asked + self.lease:
                    self.expiry = 0
                self.send(sender, ("Released", asked))
                self.serve()
            case "Released", asked if self.changes and self.holders.get(sender) == asked:
                del self.holders[sender]
                if not self.holders:
                    self.leased = False
                    self.apply_changes()
            case "Ask", asked if not self.changes:""",
    "self.changes.append(price)",
    "self.changes.append(price)\n        for till in self.tills if self.leased else []:\n"
    '            if till in self.holders:\n                self.send(till, ("Release", self.holders[till]))',
    "self.leased = False\n            self.apply_changes()\n\n    def apply",
    "self.leased, self.holders = False, {}\n            self.apply_changes()\n\n    def apply",
    'stored.get("price", self.first_price)',
    'stored.get("price", self.first_price)\n        self.holders["unknown"] = 0',
)

# Problem 7
WHOLE_LOGS = (
    '("Copy", note, self.have)',
    '("Copy", (self.log | {note}, {**self.have, self.me: self.have[self.me] + 1}), dict.fromkeys(self.depots, 0))',
    "self.log.add(note)\n            self.have[sender] += 1",
    "self.log |= note[0]\n            self.have = {it: max(self.have[it], note[1][it]) for it in self.depots}",
)

FETCHES = """
from distsys import Design, grade

class Device(Design):
    problem = "depot-log"

    def __init__(self, me, nodes):
        self.previous, self.log = None, set()

    def on_write(self, note, depot):
        self.send(depot, ("Request", note, self.previous))

    def on_read(self, depot):
        self.on_write(None, depot)

    def on_receive(self, sender, packet):
        match packet:
            case "Request", note, previous if previous in (None, self.me):
                self.serve(sender, note)
            case "Request", note, previous:
                self.send(previous, ("Fetch", sender, note))
            case "Fetch", tablet, note:
                self.send(sender, ("Fetched", self.log, tablet, note))
            case "Fetched", log, tablet, note:
                self.log |= log
                self.serve(tablet, note)
            case "Copy", log:
                self.log |= log
            case "Reply", note, log:
                self.previous = sender
                self.answer(*(("Wrote", note) if note else ("Shows", log)))

    def serve(self, tablet, note):
        if note:
            self.log.add(note)
            for depot in self.depots:
                self.send(depot, ("Copy", self.log))
        self.send(tablet, ("Reply", note, self.log))

grade(Device)
"""

CONFIRMS_AT_ONCE = (
    "self.waiting.append((sender, *packet))",
    """if kind == "Write":
            self.written += 1
            deps = {**vector, self.me: self.written - 1}
            self.send(sender, ("Done", content, {**deps, self.me: self.written}))
            for depot in self.depots:
                if depot != self.me:
                    self.send(depot, ("Copy", content, deps))
            sender, packet = self.me, ("Copy", content, deps)
        self.waiting.append((sender, *packet))""",
    "self.log, self.waiting = set(), []",
    "self.log, self.waiting, self.written = set(), [], 0",
)

# Problem 8
PER_PAIR = """
from distsys import Design, grade

class Phone(Design):
    problem = "bike-key"

    def __init__(self, me, nodes):
        self.holds, self.to = me == self.first_holder, None
        self.sent, self.taken = dict.fromkeys(nodes, 0), dict.fromkeys(nodes, 0)

    def status(self):
        return "Holds" if self.holds else "Released"

    def save(self):
        self.store("state", (self.holds, self.to, self.sent, self.taken))

    def on_give(self, to):
        if self.holds:
            self.holds, self.to = False, to
            self.sent[to] += 1
            self.save()
            self.on_timeout("resend")

    def on_timeout(self, timer):
        if self.to:
            self.send(self.to, ("Key", self.sent[self.to]))
            self.set_timer("resend", 1000)

    def on_receive(self, sender, packet):
        match packet:
            case "Key", k:
                if k > self.taken[sender]:
                    self.holds, self.to, self.taken[sender] = True, None, k
                    self.save()
                self.send(sender, ("Ack", k))
            case "Ack", k if self.to and sender == self.to and k == self.sent[self.to]:
                self.to = None
                self.save()

    def on_recovery(self, stored):
        if stored:
            self.holds, self.to, self.sent, self.taken = stored["state"]
        self.on_timeout("resend")

grade(Phone)
"""

#: For each problem, its designs. Each has the guarantees of which it must break one, or None if it is correct. Then come
#: pairs of an old and a new text, perhaps after a whole file that takes the place of the solution.
DESIGNS = {
    "recalls": {
        "skips a needless write-back": (None, *COUNTS_ALL_REPLIES),
        "ABD with a register for each batch": (None, ABD.replace("KEY", "batch")),
        "ABD with one register": ("no_missed_recall|no_going_back", ABD.replace("KEY", "0")),
        "read repair that does not wait": (
            "no_going_back",
            '_):\n                self.begin(id, ("Store", id, batch))',
            '_):\n                self.begin(id, ("Store", id, batch))\n                self.answer("Recalled", id)',
        ),
        "counts duplicates": (
            "no_missed_recall|no_going_back",
            "(message, set())",
            "(message, [])",
            "replied.add(",
            "replied.append(",
        ),
        "matches replies by batch": (
            "no_missed_recall|no_going_back",
            'else "Unlisted", id)',
            'else "Unlisted", id, batch)[: 2 if batch in self.list else 3]',
            'case ("Unlisted", id), (("Ask", _, _), _):\n                self.count(id, sender, self.r, "Clear")',
            'case ("Unlisted", _, batch), _:\n                for id, (message, _) in list(self.pending.items()):\n'
            '                    if message == ("Ask", id, batch):\n'
            '                        self.count(id, sender, self.r, "Clear")',
        ),
        "takes a late reply for an acknowledgement": ("no_going_back", 'case ("Stored", id), (', "case (_, id), ("),
        "takes a recovered batch for finished": (
            "no_going_back",
            'stored.get("list", set())',
            'stored.get("list", set())\n        self.finished = set(self.list)',
            'self.begin(id, ("Ask", id, batch))',
            'self.answer("Recalled", id) if batch in getattr(self, "finished", ()) else self.begin(id, ("Ask", id, batch))',
        ),
        "acknowledges before it stores": (
            "no_missed_recall|no_going_back",
            *swapped('self.store("list", self.list)', 'self.send(sender, ("Stored", id))'),
            "self.set_timer(id, 100)",
            "self.set_timer(id, 200)",
        ),
        "counts sites": ("termination", "sum(self.votes[site] for site in replied)", "len(replied)"),
        "counts three sites for a write and two for a read": (
            "termination",
            "sum(self.votes[site] for site in replied) >= quorum",
            'len(replied) >= (3 if answer == "Recalled" else 2)',
        ),
        "keeps the list in memory": ("no_missed_recall|no_going_back", 'self.store("list", self.list)', "pass"),
        "never resends": ("termination", "self.set_timer(id, 100)", "pass"),
    },
    "auction": {
        "closes by the number of bids": (None, CLOSE, '("Close", len(self.accepted))', CLOSES, "amount == len(self.accepted)"),
        "answers at once if it can": (
            None,
            'self.broadcast(("Bid", buyer, amount))',
            'if (buyer, amount) in self.accepted:\n            self.answer("Accepted", buyer, amount)\n'
            '        elif amount <= self.price:\n            self.answer("Refused", buyer, amount)\n'
            '        else:\n            self.broadcast(("Bid", buyer, amount))',
        ),
        "a bare Close": ("fair_warning", CLOSES, "True"),
        "a stale Close ends the bidding": (
            "the_rules",
            "self.sold = False",
            "self.sold = self.shut = False",
            "if not self.sold and amount > self.price:",
            "if not self.shut and amount > self.price:",
            'case "Close", amount if not self.sold and amount == self.price:\n',
            'case "Close", amount if amount != self.price:\n                self.shut = True\n'
            '            case "Close", amount if not self.sold:\n                self.shut = True\n',
        ),
        "names only the buyer": ("fair_warning", CLOSE, '("Close", self.winner)', CLOSES, "amount == self.winner"),
        "compares timestamps": (
            "fair_warning",
            CLOSE,
            '("Close", self.now())',
            CLOSES,
            "amount >= self.last + 3000",
            '(("Bid", buyer, amount))',
            '(("Bid", buyer, amount, self.now()))',
            'case "Bid", buyer, amount:',
            'case "Bid", buyer, amount, at:',
            "self.price, self.winner = amount, buyer",
            "self.price, self.winner, self.last = amount, buyer, at",
        ),
        "filters copies only locally": (
            "one_answer",
            "self.accepted.add((buyer, amount))",
            "self.accepted.update([(buyer, amount)] if sender == self.me else [])",
        ),
        "only A closes": ("termination", 'self.broadcast(("Close"', 'self.me == "A" and self.broadcast(("Close"'),
        "accepts before delivery": (
            "one_sale|one_answer",
            'self.broadcast(("Bid", buyer, amount))',
            'self.broadcast(("Bid", buyer, amount))\n        if not self.sold and amount > self.price:\n'
            '            self.answer("Accepted", buyer, amount)',
        ),
    },
    "drones": {
        "Raft's rule": (None, *RAFTS_RULE),
        "Raft's rule without catching up": ("termination", *RAFTS_RULE, "theirs[0] > self.accepted[0]:", "False:"),
        "gives a copied proposal a new term": (
            "agreement",
            *RAFTS_RULE,
            "self.accepted = theirs",
            "self.accepted = (self.term, theirs[1])",
        ),
        "accepts without entering the term": ("agreement", "t >= self.term:\n                self.enter(t)", "t >= self.term:"),
        "the leader accepts at once": (None, *ACCEPTS_AT_ONCE),
        "accepts at once, and the others without entering the term": (
            "agreement",
            *ACCEPTS_AT_ONCE,
            "t >= self.term:\n                self.enter(t)",
            "t >= self.term:",
        ),
        "keeps the term of a proposal in memory": (
            "agreement",
            *ACCEPTS_AT_ONCE,
            "t >= self.term:\n                self.enter(t)",
            "t >= self.term:\n                self.term = t",
        ),
        "keeps the old term of a repeated proposal": (
            "agreement",
            *ACCEPTS_AT_ONCE,
            "self.accepted = (t, drone)",
            "self.accepted = self.accepted if self.accepted[1] == drone else (t, drone)",
        ),
        "counts an acknowledgement of an older term": (
            "agreement",
            *ACCEPTS_AT_ONCE,
            'drone if self.phase == ("Leader", t):',
            'drone if self.phase == ("Leader", self.term) and drone == self.accepted[1]:',
        ),
        "keeps the acknowledgements of an older term": (
            "agreement",
            '("Leader", t), set()',
            '("Leader", t), vars(self).setdefault("acknowledged", set())',
        ),
        "recovers its proposal with the current term": (
            "agreement",
            'stored.get("accepted", (0, None))',
            '(self.term, stored["accepted"][1]) if "accepted" in stored else (0, None)',
        ),
        "votes before it stores": ("agreement", *swapped("self.enter(t)", 'self.send(sender, ("Vote", t, self.accepted))')),
        "acknowledges before it stores": (
            "agreement",
            *swapped('self.store("accepted", self.accepted)', 'self.send(sender, ("Accepted", t, drone))'),
        ),
        "always proposes itself": ("agreement", "self.latest[1] or self.me", "self.me"),
        "adopts any proposal": ("agreement", "last if last[0] > self.latest[0] else", "last if last[1] else"),
        "overlooks its own proposal": ("agreement", "{self.me}, self.accepted", "{self.me}, (0, None)"),
        "proposes again after a late vote": (
            "agreement",
            'case "Vote", t, last if self.phase == ("Candidate", t):',
            'case "Vote", t, last if self.phase == ("Leader", t):\n'
            "                self.latest = last if last[0] > self.latest[0] else self.latest\n"
            "                for drone in self.nodes:\n"
            '                    self.send(drone, ("Accept", t, self.latest[1] or self.me))\n'
            '            case "Vote", t, last if self.phase == ("Candidate", t):',
        ),
        "accepts an older proposal": (
            "agreement",
            "if t >= self.term:\n                self.enter(t)",
            ":\n                self.enter(max(t, self.term))",
        ),
        "keeps the proposal in memory": ("agreement", 'self.store("accepted", self.accepted)', "pass"),
    },
    "flat-swap": {
        "aborts on a timer, and announces": (None, *ANNOUNCES),
        "does not resume announcing": (
            "termination",
            *ANNOUNCES,
            '"Open")\n        self.on_timeout("doubt")',
            '"Open")\n        if self.state == "InDoubt":\n            self.on_timeout("doubt")',
        ),
        "does not resume announcing a commit": (
            "termination",
            *ANNOUNCES,
            '"Open")\n        self.on_timeout("doubt")',
            '"Open")\n        if self.state != "Committed":\n            self.on_timeout("doubt")',
        ),
        "lets the asker abort, and may still vote yes": (
            "agreement",
            'self.enter("Aborted")\n                if',
            'self.send(sender, ("Outcome", "Aborted"))\n                elif',
        ),
        "aborts if all are in doubt": (
            "agreement",
            'self.send(sender, ("Outcome", self.state))',
            'self.send(sender, ("Outcome", self.state))\n'
            '                else:\n                    self.send(sender, ("Doubt",))\n'
            '            case ("Doubt",) if self.state == "InDoubt":\n                self.doubts.add(sender)\n'
            '                if len(self.doubts) == 2:\n                    self.enter("Aborted")',
            'nodes):\n        self.state = "Open"',
            'nodes):\n        self.state, self.doubts = "Open", set()',
        ),
        "answers a query before it stores its abort": (
            "agreement",
            'self.enter("Aborted")\n                if',
            'self.send(sender, ("Outcome", "Aborted"))\n                    self.enter("Aborted")\n                elif',
        ),
        "waits for both other associations": (
            "termination",
            'if self.state != "InDoubt":\n                    self.send(sender, ("Outcome", self.state))',
            'self.send(sender, ("State", self.state))\n'
            '            case "State", state if self.state == "InDoubt":\n                self.heard[sender] = state\n'
            '                if len(self.heard) == 2 and (known := set(self.heard.values()) - {"InDoubt"}):\n'
            "                    self.enter(min(known))",
            'nodes):\n        self.state = "Open"',
            'nodes):\n        self.state, self.heard = "Open", {}',
        ),
        "keeps the outcome in memory": ("termination", "self.enter(outcome)", "self.state = outcome"),
        "asks only the broker": ("termination", "if node != self.me:", 'if node == "broker":'),
        "does not resume asking": ("termination", '"Open")\n        self.on_timeout("doubt")', '"Open")'),
        "keeps its vote in memory": ("agreement", 'self.store("state", state)', "pass"),
        "ignores its tenant": ("validity", " and self.tenant_agrees", ""),
    },
    "box-office": {
        "sets of sales and gifts": (None, SETS),
        "numbered tickets": (None, TICKETS),
        "a gift as a message": ("never_oversells|gifts", *GIFT_AS_A_MESSAGE),
        "merges the remaining tickets": (
            "never_oversells|refusals|gifts",
            "self.rights() >= 1:\n",
            "self.left[self.me] >= 1:\n            self.left[self.me] -= 1\n",
            "self.rights() >= k:\n",
            "self.left[self.me] >= k:\n            self.left[self.me] -= k\n            self.left[to] += k\n",
            "nodes}\n\n",
            "nodes}\n        self.left = dict.fromkeys(nodes, self.share)\n\n",
            "self.send(office, (self.sold, self.given))",
            "self.send(office, (self.sold, self.left))",
            "zip((self.sold, self.given)",
            "zip((self.sold, self.left)",
        ),
        "falls silent when all is sold": (
            "totals",
            "if office != self.me:",
            "if office != self.me and sum(self.sold.values()) < 3 * self.share:",
        ),
        "sends its state only once": (
            "gifts|totals",
            'self.given))\n        self.set_timer("state", 1000)',
            "self.given))",
            'self.answer("Sold")',
            'self.answer("Sold")\n            self.on_timeout("state")',
            'self.answer("Gave", k, to)',
            'self.answer("Gave", k, to)\n            self.on_timeout("state")',
        ),
    },
    "prices": {
        "ignores the drift on recovery": (
            "linearizability",
            "self.first_price)\n        self.hold()",
            'self.first_price)\n        self.hold()\n        self.set_timer("Expired", self.lease)',
        ),
        "the approximate wait": (None, WAIT, "self.lease * (1 + 2 * self.rho)"),
        "stores the expiry": (
            None,
            "self.leased = True",
            f'self.leased = True\n        self.store("until", self.now() + {WAIT})',
            "self.first_price)\n        self.hold()",
            "self.first_price)\n        self.leased = True\n"
            '        self.set_timer("Expired", max(0, stored.get("until", 0) - self.now()))',
        ),
        "only the latest grant, with patience": (None, *ONLY_THE_LATEST, '"Retry", 500', '"Retry", 1100'),
        "early release": (None, *RELEASES),
        "waits for a minute of silence": (None, WAIT, "59_000"),
        "only the latest grant, in a hurry": ("progress_of_reads", *ONLY_THE_LATEST),
        "release that forgets old grants": ("linearizability", *RELEASES, "asked > self.released and ", ""),
        "release that names no grant": (
            "linearizability",
            *RELEASES,
            "self.holders.get(sender) == asked",
            "sender in self.holders",
        ),
        "the drift of one clock": ("linearizability", WAIT, "self.lease * (1 + self.rho)"),
        "early release, and the drift of one clock": ("linearizability", *RELEASES, WAIT, "self.lease * (1 + self.rho) + 1"),
        "always waits": ("no_needless_waiting", "if not self.leased:\n            self.apply_changes()", "self.hold()"),
        "counts from the grant's arrival": ("linearizability", "price, asked + self.lease", "price, self.now() + self.lease"),
        "compares two clocks": (
            "linearizability|progress_of_reads",
            '("Grant", asked, self.price)',
            '("Grant", self.now(), self.price)',
        ),
        "grants while a change waits": ("progress_of_changes", " if not self.changes:", ":"),
        "forgets its leases in a crash": ("linearizability", "self.first_price)\n        self.hold()", "self.first_price)"),
        "keeps no cache": ("local_reads", "            self.reads = 0", "            self.reads = self.expiry = 0"),
    },
    "depot-log": {
        "whole logs": (None, *WHOLE_LOGS),
        "fetches the previous depot's log": (None, FETCHES),
        "fetches logs, and copies single notes": (
            "G3",
            FETCHES,
            'self.send(depot, ("Copy", self.log))',
            'self.send(depot, ("Copy", {note}))',
        ),
        "confirms at once, and holds the note back": ("visits", *CONFIRMS_AT_ONCE),
        "a write does not wait": ("G1|G2|G3", "if self.covers(it[-1])", 'if it[1] == "Write" or self.covers(it[-1])'),
        "a copy does not wait": ("G1|G2|G3", "if self.covers(it[-1])", 'if it[1] == "Copy" or self.covers(it[-1])'),
        "always asks north": ("requests", 'self.send(depot, ("Read"', 'self.send("north", ("Read"'),
    },
    "bike-key": {
        "a number for each pair": (None, PER_PAIR),
        "resends for ever": (None, "self.pending and k == self.number", "False", '"resend", 50', '"resend", 500'),
        "an acknowledgement from anybody": ("liveness", PER_PAIR, " and sender == self.to", ""),
        "holds until acknowledged": ("safety", "if self.owner == self.me else", "if self.owner == self.me or self.pending else"),
        "takes the key back": (
            "safety",
            "def on_timeout(self, timer):\n        self.resend()",
            "def on_timeout(self, timer):\n        if self.pending:\n            self.keep(self.me, self.number, False)",
        ),
        "any acknowledgement counts": ("liveness", " and k == self.number", ""),
        "does not resume": ("liveness", '["state"]\n        self.resend()', '["state"]'),
        "acknowledges before it stores": (
            "liveness",
            'self.send(sender, ("Ack", k))',
            "pass",
            "if k > self.number:",
            'self.send(sender, ("Ack", k))\n                if k > self.number:',
        ),
    },
}
