"""One server in isolation, so that a test can hand it any input and look at what it does."""

from raft_core.listener import Listener
from raft_core.machine import Command
from raft_core.protocol.dispatch import after_commit, receive
from raft_core.reaction import Reaction
from raft_core.script import parse, run

S1, S2, S3, S4, S5 = range(1, 6)
MIN_TIMEOUT_US = 150_000


class Server:
    """A server as a script leaves it. Nothing that it sends is delivered, and it never writes to its disk."""

    def __init__(self, server, script="", *, cluster="S1 S2 S3"):
        outcome = run(parse(f"cluster {cluster} network=manual timers=manual fsync=0us\n{script}"))
        assert outcome.passed, outcome.transcript
        world = outcome.session.world(outcome.branch)
        self.node, self.rules, self.options = world.server(server).node.copy(), world.rules, world.settings

    def handle(self, handler, given=None, *, at_us=0, listener=None):
        """Run a handler, and return the reaction."""
        reaction = Reaction(self.node, self.rules, self.options, at_us, 0, [], [], listener)
        handler(reaction, given)
        if reaction.commit_advanced:
            after_commit(reaction)
        return reaction

    def receive(self, message, **options):
        return self.handle(receive, message, **options)

    def verdicts(self, handler, given, rule):
        """Run a handler as *Why* does, and return the verdicts of one rule."""
        listener = Listener()
        self.handle(handler, given, listener=listener)
        return [verdict for verdict in listener.verdicts if verdict.rule == rule]


def elected(script="", server=S1, **options):
    """Return a server after S1 has won term 1 and committed its no-op at index 1, and after a script."""
    return Server(server, f"timeout S1\nsettle\nheartbeat S1\nsettle\n{script}", **options)


def sent(reaction, kind=object):
    """Return the messages of a type that a reaction sends, at once or after a write."""
    return [message for message in (*reaction.sends, *reaction.durable_sends) if isinstance(message, kind)]


def events(reaction, kind):
    return [event for event in reaction.events if isinstance(event, kind)]


def get(client="c1", serial_number=1):
    return Command("get", "x", client_id=client, serial_number=serial_number)
