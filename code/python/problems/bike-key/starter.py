from distsys import Design, grade


class Phone(Design):
    problem = "bike-key"

    def __init__(self, me, nodes):
        # The phones are "A", "B" and "C".
        self.holds = me == self.first_holder

    def status(self):
        # The grader asks after every event whether this phone holds the key.
        return "Holds" if self.holds else "Released"

    def on_give(self, to):
        # Ignore the request unless this phone holds the key.
        pass

    def on_receive(self, sender, packet):
        # A node sends one value at a time: self.send(sender, ("Hello", 7))
        pass

    def on_timeout(self, timer):
        # It is called 100 ms after self.set_timer("retry", 100).
        pass

    def on_recovery(self, stored):
        # `__init__` has run again. `stored` has what you have written with
        # `self.store(key, value)`.
        pass


grade(Phone)
