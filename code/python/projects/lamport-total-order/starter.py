from distsys import TotalOrderBroadcast, grade


class LamportOrder(TotalOrderBroadcast):
    def __init__(self, me, nodes):
        # `me` is this node, such as "A", and `nodes` lists all of them.
        # Keep all state in attributes of `self`.
        pass

    def on_request(self, msg):
        # The broadcast below is FIFO, and reaches this node too.
        self.broadcast(msg)

    def on_receive(self, sender, packet):
        # This order is not total yet. Grade it to see why.
        self.deliver(sender, packet)


grade(LamportOrder)
