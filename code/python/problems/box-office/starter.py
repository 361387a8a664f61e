from distsys import Design, grade


class Office(Design):
    problem = "box-office"

    def __init__(self, me, nodes):
        # The offices are "pier", "station" and "theatre". Use `self.share` in the
        # place of 100. It is 2, so that a short run can sell out.
        pass

    def on_start(self):
        pass

    def on_sell(self):
        # self.answer("Sold") or self.answer("Refused")
        pass

    def on_give(self, k, to):
        # self.answer("Gave", k, to) or self.answer("Refused")
        pass

    def on_count(self):
        # self.answer("Total", tickets_sold)
        pass

    def on_receive(self, sender, packet):
        # A node sends one value at a time: self.send(sender, ("Hello", 7))
        pass

    def on_timeout(self, timer):
        # It is called 100 ms after self.set_timer("retry", 100).
        pass


grade(Office)
