from distsys import Design, grade


class Drone(Design):
    problem = "drones"

    def __init__(self, me, nodes):
        # `nodes` lists three to five drones: "A", "B" and so on.
        # Eventually, a message takes at most 30 ms.
        pass

    def on_volunteer(self):
        # When you know which drone flies: self.answer("Decide", drone)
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


grade(Drone)
