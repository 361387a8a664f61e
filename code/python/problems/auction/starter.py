from distsys import Design, grade


class Server(Design):
    problem = "auction"

    def __init__(self, me, nodes):
        # The servers are "A", "B" and "C". They have `self.broadcast(message)`, and
        # no links.
        pass

    def on_bid(self, buyer, amount):
        # Answer with self.answer("Accepted", buyer, amount) or
        # self.answer("Refused", buyer, amount). Announce the sale with
        # self.answer("Sold", buyer, price).
        pass

    def on_deliver(self, sender, message):
        # A node broadcasts one value at a time: self.broadcast(("Hello", 7))
        pass

    def on_timeout(self, timer):
        # It is called 100 ms after self.set_timer("retry", 100).
        pass


grade(Server)
