from distsys import Registers, grade

PATIENCE = 100  # milliseconds after which a request is repeated


class Abd(Registers):
    def __init__(self, me, nodes):
        self.majority = len(nodes) // 2 + 1
        self.replica = {}  # key: (timestamp, value)
        self.last_set = 0
        self.reading = {}  # op: (key, the answer of each node)
        self.writing = {}  # op: (key, pair, the nodes that have it, is it a get?)

    def on_get(self, op, key):
        self.reading[op] = (key, {})
        self.ask(op)

    def on_set(self, op, key, value):
        self.last_set += 1
        self.store("last_set", self.last_set)
        self.writing[op] = (key, (self.last_set, value), set(), False)
        self.ask(op)

    def ask(self, op):
        if op in self.reading:
            key, answered = self.reading[op]
            packet = ("read", op, key)
        else:
            key, pair, answered, _ = self.writing[op]
            packet = ("write", op, key, pair)
        for node in self.nodes:
            if node not in answered:
                self.send(node, packet)
        self.set_timer(op, PATIENCE)

    def on_receive(self, sender, packet):
        match packet:
            case ("read", op, key):
                self.send(sender, ("answer", op, self.replica.get(key, (0, None))))
            case ("write", op, key, pair):
                if pair[0] > self.replica.get(key, (0, None))[0]:
                    self.replica[key] = pair
                    self.store("replica", self.replica)
                self.send(sender, ("ok", op))
            case ("answer", op, pair) if op in self.reading:
                self.on_answer(sender, op, pair)
            case ("ok", op) if op in self.writing:
                have_it = self.writing[op][2]
                have_it.add(sender)
                if len(have_it) >= self.majority:
                    self.end(op)

    def on_answer(self, sender, op, pair):
        key, answers = self.reading[op]
        answers[sender] = pair
        if len(answers) < self.majority:
            return
        newest = max(answers.values())
        have_it = {node for node in answers if answers[node] == newest}
        del self.reading[op]
        self.writing[op] = (key, newest, have_it, True)
        if len(have_it) < self.majority:
            self.ask(op)  # write back, so that no later get returns an older value
        else:
            self.end(op)

    def end(self, op):
        _, (_, value), _, is_get = self.writing.pop(op)
        self.cancel_timer(op)
        if is_get:
            self.got(op, value)
        else:
            self.done(op)

    def on_timeout(self, op):
        self.ask(op)

    def on_recovery(self, stored):
        self.replica = stored.get("replica", {})
        self.last_set = stored.get("last_set", 0)


grade(Abd)
