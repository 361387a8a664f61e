from distsys import Design, grade


class Device(Design):
    problem = "depot-log"

    def __init__(self, me, nodes):
        # This class is both the tablets, "tablet 1" and "tablet 2", and
        # `self.depots`: "north", "south" and "west". A tablet gets its next request
        # only once it has answered the previous one.
        pass

    def on_write(self, note, depot):
        # At a tablet that is visiting `depot`. Confirm with
        # self.answer("Wrote", note).
        pass

    def on_read(self, depot):
        # At a tablet that is visiting `depot`. Show the log with
        # self.answer("Shows", notes).
        pass

    def on_receive(self, sender, packet):
        # A node sends one value at a time: self.send(sender, ("Hello", 7))
        pass

    def on_timeout(self, timer):
        # It is called 100 ms after self.set_timer("retry", 100).
        pass


grade(Device)
