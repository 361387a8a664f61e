from distsys import Registers, grade

PATIENCE = 100  # milliseconds after which a request is repeated


class Abd(Registers):
    def __init__(self, me, nodes):
        # Every node is both a client and a replica.
        self.majority = len(nodes) // 2 + 1

    def on_get(self, op, key):
        """Begin a get, which ends later with `self.got(op, value)`."""
        raise NotImplementedError

    def on_set(self, op, key, value):
        """Begin a set, which ends later with `self.done(op)`."""
        raise NotImplementedError

    def on_receive(self, sender, packet):
        """Handle a packet of `self.send(to, packet)`."""
        raise NotImplementedError

    def on_timeout(self, timer):
        """Handle a timer of `self.set_timer(timer, PATIENCE)`."""
        raise NotImplementedError

    def on_recovery(self, stored):
        """Go on with the values of `self.store(key, value)`."""
        raise NotImplementedError


grade(Abd)
