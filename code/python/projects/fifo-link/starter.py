from distsys import FifoLink, grade


class Fifo(FifoLink):
    def __init__(self, me, nodes):
        # `me` is this node, such as "A", and `nodes` lists all of them.
        # Keep all state in attributes of `self`.
        pass

    def on_request(self, to, msg):
        # The application wants to send `msg`. A packet may be any value.
        self.send(to, msg)

    def on_receive(self, sender, packet):
        # This link is not FIFO yet. Grade it to see why.
        self.deliver(sender, packet)


grade(Fifo)
