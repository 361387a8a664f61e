from distsys import Design, grade


class Site(Design):
    problem = "recalls"

    def __init__(self, me, nodes):
        # The sites are "hub", "north", "south" and "west". Given: `self.r`,
        # `self.w`, and `self.votes[site]` for the votes of one site.
        pass

    def on_recall(self, id, batch):
        # When the recall has finished: self.answer("Recalled", id)
        pass

    def on_check(self, id, batch):
        # When you know: self.answer("Recalled", id) or self.answer("Clear", id)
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


grade(Site)
