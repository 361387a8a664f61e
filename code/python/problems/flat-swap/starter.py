from distsys import Design, grade


class Association(Design):
    problem = "flat-swap"

    def __init__(self, me, nodes):
        # The nodes are "broker" and `self.associations`: "Hull", "Leeds" and
        # "York". The broker is given. `self.tenant_agrees` is True or False.
        self.state = "Open"

    def status(self):
        # The grader asks after every event: "Open" until you vote, "InDoubt" after
        # a yes, and "Committed" or "Aborted" once you have decided.
        return self.state

    def on_receive(self, sender, packet):
        # The broker sends ("Prepare",), ("Outcome", "Committed") and
        # ("Outcome", "Aborted"). It understands ("Yes",), ("No",) and ("Query",),
        # and waits 300 ms for the votes. Reply with self.send(sender, ("Yes",)).
        pass

    def on_timeout(self, timer):
        # It is called 100 ms after self.set_timer("retry", 100).
        pass

    def on_recovery(self, stored):
        # `__init__` has run again. `stored` has what you have written with
        # `self.store(key, value)`.
        pass


grade(Association)
