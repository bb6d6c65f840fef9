"""Your Raft implementation. Fill in the handlers below.

Handlers act through self.save, send, set_timer, apply and tell (see protocol.py). They may print debug output.
"""

from protocol import Server, play


class Raft(Server):
    """One Raft server."""

    def __init__(self, start):
        """Start the server. Set the election timer here, and report your state: term, vote, role and log.

        self.tell(term=self.term, vote=self.vote, role="follower")
        self.tell_log(1, self.log)
        """
        super().__init__()
        self.me = start["you"]
        self.servers = start["servers"]  # all servers, including this one
        self.election_timeout = start["election_timeout"]  # [minimum, maximum], in microseconds
        self.heartbeat = start["heartbeat"]
        # Persistent state on all servers (Figure 2). Save every change, and it is restored here after a crash.
        disk = start["disk"]
        self.term = disk.get("term", 0)
        self.vote = disk.get("vote")
        self.log = disk.get("log", [])

    def on_election_timer(self):
        """Start an election, because the election timeout passed without a message from a leader (5.2)."""

    def on_heartbeat_timer(self):
        """Send the leader's next heartbeat (5.2)."""

    def on_message(self, sender, message):
        """Handle a message from another server (5.2, 5.3)."""

    def on_request(self, command):
        """Handle a client request. Store the command unchanged, and apply it once it is committed (5.3).

        If this server is not the leader, redirect the client with self.not_leader("S2").
        """

    def on_snapshot(self, index, data):
        """Store the snapshot `data` in place of the log up to `index` (section 7).

        Report it with self.tell_snapshot. To receive snapshots and membership changes, call
        self.want("snapshot", "change") in __init__.
        """

    def on_change(self, servers):
        """Change the cluster's membership to `servers` (section 6, dissertation 4.1). To refuse, do nothing."""


play(Raft)
