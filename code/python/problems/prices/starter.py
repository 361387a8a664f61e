from distsys import Design, grade


class Shop(Design):
    problem = "prices"

    def __init__(self, me, nodes):
        # This class is both the "server" and `self.tills`: "till 1" and "till 2".
        # Given: `self.first_price`, `self.lease` in milliseconds, and `self.rho`.
        # `self.now()` reads this node's own clock.
        pass

    def on_start(self):
        pass

    def on_read(self):
        # At a till. Answer each read once: self.answer("Price", price)
        pass

    def on_change(self, price):
        # At the server. When the change is complete: self.answer("Changed", price)
        pass

    def on_receive(self, sender, packet):
        # A node sends one value at a time: self.send(sender, ("Hello", 7))
        pass

    def on_timeout(self, timer):
        # It is called 100 ms after self.set_timer("retry", 100).
        pass

    def on_recovery(self, stored):
        # At the server, after `__init__` has run again. `stored` has what
        # `self.store(key, value)` wrote.
        pass


grade(Shop)
