from distsys import MultiValueMap, grade


class Map(MultiValueMap):
    def __init__(self, me, nodes):
        self.clock = 0
        self.values = {}  # key: {timestamp: value}

    def on_read(self, key):
        self.holds(key, self.values.get(key, {}).values())

    def on_set(self, key, value):
        self.clock += 1
        replaces = list(self.values.get(key, {}))
        self.broadcast(((self.clock, self.me), replaces, key, value))

    def on_receive(self, sender, packet):
        stamp, replaces, key, value = packet
        old = self.values.get(key, {})
        self.values[key] = {t: old[t] for t in old if t not in replaces}
        self.values[key][stamp] = value
        self.holds(key, self.values[key].values())


grade(Map)
