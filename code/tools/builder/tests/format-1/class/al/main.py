from distsys import FifoLink, grade


class Link(FifoLink):
    def on_request(self, to, msg):
        self.send(to, msg)

    def on_receive(self, sender, packet):
        self.deliver(sender, packet)


grade(Link)
