"""The features of real Raft libraries, each as a subclass that extends the complete Raft program.

They leave the program's own lines alone, so every fault can be planted under any combination of them.
"""

from __future__ import annotations

from typing import Final

_COMMON: Final = """
class Server(Server):
    now = heard_at = 0

    def follow(self, leader, asked):
        if is_current := super().follow(leader, asked):
            self.heard_at = self.now
        return is_current

    def has_live_leader(self):
        return self.role == "leader" or (self.leader and self.now - self.heard_at < self.election_timeout[0])

    def is_majority(self, servers):
        return 2 * len(servers & set(self.servers())) > len(self.servers())
"""
_PRE_VOTE: Final = """
class Server(Server):
    def on_election_timer(self):
        self.wait()
        if self.may_stand():
            self.become("pre_candidate")
            self.leader, self.pre_votes, last = None, set(), self.last_index()
            for peer in self.peers():
                self.send(peer, type="PreVote", term=self.term + 1, last_index=last, last_term=self.term_at(last))
            self.count_pre_vote(self.me)

    def count_pre_vote(self, voter):
        self.pre_votes.add(voter)
        if self.is_majority(self.pre_votes):
            super().on_election_timer()

    def on_pre_vote(self, sender, message):
        last = self.last_index()
        would_vote = (message["last_term"], message["last_index"]) >= (self.term_at(last), last)
        granted = would_vote and message["term"] > self.term and not self.has_live_leader()
        self.send(sender, type="PreVoteReply", term=message["term"] if granted else self.term, granted=granted)

    def on_message(self, sender, message):
        if message["type"] == "PreVote":
            self.on_pre_vote(sender, message)
        elif message["type"] != "PreVoteReply":
            super().on_message(sender, message)
        elif not message["granted"]:
            if message["term"] > self.term:
                self.enter(message["term"])
        elif self.role == "pre_candidate" and message["term"] == self.term + 1:
            self.count_pre_vote(sender)
"""
_CHECK_QUORUM: Final = """
class Server(Server):
    def become(self, role):
        super().become(role)
        self.begin_period()

    def begin_period(self):
        self.active, self.period_began = {self.me}, self.now
        self.set_timer(quorum=self.election_timeout[0] if self.role == "leader" else None)

    def on_append_entries_reply(self, peer, reply):
        if self.role == "leader" and reply["term"] == self.term:
            self.active.add(peer)
        super().on_append_entries_reply(peer, reply)

    def check_quorum(self):
        if not self.is_majority(self.active):
            self.leader = None  # it resigns
            self.become("follower")
        self.begin_period()
"""
_AT_HEARTBEATS: Final = """
class Server(Server):
    def begin_period(self):
        self.active, self.period_began = {self.me}, self.now

    def on_heartbeat_timer(self):
        if self.role == "leader" and self.now - self.period_began >= self.election_timeout[0]:
            self.check_quorum()
        super().on_heartbeat_timer()
"""
_STICKINESS: Final = """
class Server(Server):
    def on_message(self, sender, message):
        if message["type"] != "RequestVote" or message["term"] <= self.term or not self.has_live_leader():
            super().on_message(sender, message)
"""
_UNTIL_TIMEOUT: Final = """
class Server(Server):
    def has_live_leader(self):
        return self.role == "leader" or self.leader not in (None, self.me)
"""
_PIPELINING: Final = """
class Server(Server):
    def send(self, to, **message):
        super().send(to, **message)
        if message["type"] == "AppendEntries":
            self.next[to] += len(message["entries"])
"""
_DISPATCH: Final = """    server.now = told["now"]
    if told.get("timer") == "quorum":
        server.check_quorum()
    elif "timer" in told:
"""
FEATURES: Final = {
    "pre-vote": _PRE_VOTE,
    "CheckQuorum": _CHECK_QUORUM,
    "stickiness": _STICKINESS,
    "pipelining": _PIPELINING,
    "CheckQuorum at heartbeats": _CHECK_QUORUM + _AT_HEARTBEATS,
    "stickiness until the timeout": _STICKINESS + _UNTIL_TIMEOUT,
}
USUAL: Final = ("pre-vote", "CheckQuorum", "stickiness", "pipelining")
WITHOUT_TIMERS: Final = ("pre-vote", "CheckQuorum at heartbeats", "stickiness until the timeout", "pipelining")
"""The same features, as a program with only the two timers of Figure 2 may have them."""


def changes_for(features):
    """Return the replacements that add features to the program's source."""
    if not features:
        return []
    changes = [
        ("def react(", "".join([_COMMON, *(FEATURES[name] for name in features), "\n\ndef react("])),
        ('    if "timer" in told:\n', _DISPATCH),
    ]
    if "pipelining" in features:
        changes += [
            ("self.next[peer] = self.match[peer] + 1", "self.next[peer] = max(self.next[peer], self.match[peer] + 1)"),
        ]
    return changes
