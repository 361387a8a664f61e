from distsys import FifoLink, grade


class Fifo(FifoLink):
    def __init__(self, me, nodes):
        self.last_sent = {node: 0 for node in nodes}
        self.expected = {node: 1 for node in nodes}
        self.buffer = {}

    def on_request(self, to, msg):
        self.last_sent[to] += 1
        self.send(to, (msg, self.last_sent[to]))

    def on_receive(self, sender, packet):
        msg, number = packet
        self.buffer[sender, number] = msg
        while (sender, self.expected[sender]) in self.buffer:
            self.deliver(sender, self.buffer.pop((sender, self.expected[sender])))
            self.expected[sender] += 1


grade(Fifo)
