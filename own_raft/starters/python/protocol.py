"""The protocol of the test runner: it passes each input line to your handlers and prints their answer."""

import json
import sys


class Server:
    """The base class of your server. Its methods collect the effects of the current input in `self.answer`."""

    now = 0
    """The time of the current input on this server's clock, in microseconds."""

    def __init__(self):
        self.answer = {}

    def save(self, **changed):
        """Write to disk: self.save(term=3, vote="S1"). The rest of the answer takes effect once it is durable."""
        self.answer.setdefault("write", {}).update(changed)

    def send(self, to, **message):
        """Send a message: self.send("S2", type="RequestVote", term=3, lastLogIndex=0, lastLogTerm=0).

        Every message has `type` and `term`. The tests can compare yours with Figure 2 if they have these names:

        RequestVote           lastLogIndex, lastLogTerm
        RequestVoteReply      voteGranted
        AppendEntries         prevLogIndex, prevLogTerm, entries, leaderCommit
        AppendEntriesReply    success, matchIndex (the last index that the follower now shares with the leader)
        InstallSnapshot       lastIncludedIndex, and the snapshot's term, data and servers under any names
        InstallSnapshotReply  matchIndex
        """
        self.answer.setdefault("send", []).append({"to": to, "message": message})

    def set_timer(self, **after):
        """Start or restart a timer: self.set_timer(election=self.election_timeout).

        A time is in microseconds, or a range [minimum, maximum] to draw it from. None stops the timer.
        """
        self.answer.setdefault("timers", {}).update(after)

    def apply(self, index, **entry):
        """Apply a committed entry. Apply each index once, in order. An entry without a command is a no-op."""
        self.answer.setdefault("apply", []).append({"index": index, **entry})

    def tell(self, **state):
        """Report changed state to the tests: self.tell(term=3, role="candidate", vote="S1")."""
        self.answer.update(state)

    def tell_log(self, first, entries):
        """Report that your log, from index `first` to its end, now consists of `entries`.

        Indices start at 1. An entry is {"term": 3, "command": "c1/1 put x 1"}. Without a command it is a no-op.
        """
        self.answer["log"] = {"from": first, "entries": entries}

    def want(self, *inputs):
        """Ask for optional inputs, in __init__: self.want("snapshot", "change")."""
        self.answer["wants"] = list(inputs)

    def tell_snapshot(self, index, term):
        """Report that a snapshot now replaces your log up to `index`, where the entry had `term`."""
        self.answer["snapshot"] = {"index": index, "term": term}

    def restore(self, index, data):
        """Load a snapshot into the state machine: the leader's when you install it, and your own when you start."""
        self.answer["restore"] = {"index": index, "data": data}

    def not_leader(self, leader):
        """Redirect the client to `leader`. Pass None if the leader is unknown."""
        self.answer["not_leader"] = leader

    def on_other_timer(self, name):
        """Handle a timer that is called neither election nor heartbeat, if you set one."""

    def on_request(self, command):
        """See my_raft.py."""

    def on_snapshot(self, index, data):
        """See my_raft.py."""

    def on_change(self, servers):
        """See my_raft.py."""


def play(raft):
    """Read inputs from stdin and print one answer for each, until stdin is closed."""
    # Only answers may go to stdout, so what your handlers print goes to stderr.
    stdout, sys.stdout = sys.stdout, sys.stderr
    for answer in answers(raft, sys.stdin):
        print(answer, file=stdout, flush=True)


def answers(raft, lines):
    """Pass each input line to a handler, and yield the answer."""
    server = None
    for line in lines:
        told = json.loads(line)
        Server.now = told["now"]
        if "start" in told:
            server = raft(told["start"])
        elif told.get("timer") == "election":
            server.on_election_timer()
        elif told.get("timer") == "heartbeat":
            server.on_heartbeat_timer()
        elif "timer" in told:
            server.on_other_timer(told["timer"])
        elif "receive" in told:
            server.on_message(told["receive"]["from"], told["receive"]["message"])
        elif "request" in told:
            server.on_request(told["request"])
        elif "snapshot" in told:
            server.on_snapshot(told["snapshot"]["index"], told["snapshot"]["data"])
        elif "change" in told:
            server.on_change(told["change"])
        yield json.dumps(server.answer)
        server.answer = {}
