from dataclasses import dataclass

from distsys import FifoLink, grade


@dataclass(frozen=True)
class Data:
    number: int
    msg: str


class Link(FifoLink):
    def on_start(self):
        self.sent = dict.fromkeys(self.nodes, 0)
        self.delivered = dict.fromkeys(self.nodes, 0)
        self.early = {}

    def on_request(self, to, msg):
        self.send(to, Data(self.sent[to], msg))
        self.sent[to] += 1

    def on_receive(self, sender, packet):
        self.early[sender, packet.number] = packet.msg
        while (sender, self.delivered[sender]) in self.early:
            self.deliver(sender, self.early.pop((sender, self.delivered[sender])))
            self.delivered[sender] += 1


grade(Link)
