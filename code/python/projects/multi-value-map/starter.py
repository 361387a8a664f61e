from distsys import MultiValueMap, grade


class Map(MultiValueMap):
    def __init__(self, me, nodes):
        self.values = {}

    def on_read(self, key):
        self.holds(key, self.values.get(key, []))

    def on_set(self, key, value):
        # The broadcast below is causal, and reaches this node too.
        self.broadcast((key, value))

    def on_receive(self, sender, packet):
        # Here the last value to arrive wins. Grade it to see what goes wrong.
        key, value = packet
        self.values[key] = [value]
        self.holds(key, self.values[key])


grade(Map)
