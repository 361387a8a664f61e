from distsys import TotalOrderBroadcast, grade


class LamportOrder(TotalOrderBroadcast):
    def __init__(self, me, nodes):
        self.time = 0
        self.heard = {node: 0 for node in nodes}  # each node's latest timestamp
        self.buffer = []

    def on_request(self, msg):
        self.time += 1
        self.broadcast(("message", self.time, msg))

    def on_receive(self, sender, packet):
        kind, stamp, msg = packet
        self.time = max(self.time, stamp) + 1
        self.heard[sender] = stamp
        if kind == "message":
            self.buffer.append((stamp, sender, msg))
            self.buffer.sort()
            if sender != self.me:
                self.time += 1
                self.broadcast(("ack", self.time, None))
        while self.buffer and self.buffer[0][0] <= min(self.heard.values()):
            _, origin, msg = self.buffer.pop(0)
            self.deliver(origin, msg)


grade(LamportOrder)
