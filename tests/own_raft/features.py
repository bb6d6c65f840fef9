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

    def on_timer(self, name):
        self.check_quorum() if name == "quorum" else getattr(self, f"on_{name}_timer")()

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
_PROBES: Final = """
class Server(Server):
    def become(self, role):
        super().become(role)
        self.streaming, self.paused = set(), set()

    def replicate(self, peer):
        if peer not in self.paused:
            super().replicate(peer)

    def send(self, to, **message):
        if message["type"] == "AppendEntries" and to in self.streaming:
            self.next[to] += len(message["entries"])
        elif message["type"] in ("AppendEntries", "InstallSnapshot"):
            self.streaming.discard(to)
            self.paused.add(to)
            message |= {"entries": message["entries"][:1]} if "entries" in message else {}
        super().send(to, **message)

    def on_timer(self, name):
        if name == "heartbeat":
            self.paused = set()  # a probe may have been lost
        super().on_timer(name)

    def on_append_entries_reply(self, peer, reply):
        if self.role == "leader" and reply["term"] == self.term:
            self.paused.discard(peer)
            self.streaming.add(peer) if reply["success"] else self.streaming.discard(peer)
        super().on_append_entries_reply(peer, reply)

    def on_append_entries(self, leader, asked):
        if asked["prev_index"] < self.commit and self.follow(leader, asked):
            self.send(leader, type="AppendEntriesReply", success=True, match=self.commit)
        else:
            super().on_append_entries(leader, asked)
"""
_OWN_TIMERS: Final = """
class Server(Server):
    def set_timer(self, **after):
        super().set_timer(**{f"my {name}": span for name, span in after.items()})

    def on_timer(self, name):
        super().on_timer(name.removeprefix("my "))
"""
_FOLLOWER_TIMERS: Final = """
class Server(Server):
    only = None

    def set_timer(self, **after):
        if "heartbeat" in after:
            span = after.pop("heartbeat")
            after |= {f"beat {peer}": span for peer in ([self.only] if self.only else self.peers() or ["nobody"])}
        super().set_timer(**after)

    def replicate(self, peer):
        if self.only in (None, peer):
            super().replicate(peer)

    def on_timer(self, name):
        if name.startswith("beat "):
            self.only = name.removeprefix("beat ")
        super().on_timer("heartbeat" if self.only else name)
        self.only = None
"""
_TICKS: Final = """
class Server(Server):
    tick = 10_000

    def __init__(self, start):
        self.left, self.random = {}, start["random"]
        super().__init__(start)
        super().set_timer(tick=self.tick)

    def set_timer(self, **after):
        for name, span in after.items():
            self.left.pop(name, None)
            if isinstance(span, list):
                self.random = (self.random * 1103515245 + 12345) % 2**31
                self.left[name] = span[0] + (self.random >> 8) % (span[1] - span[0] + 1)
            elif span is not None:
                self.left[name] = span

    def on_timer(self, _):
        super().set_timer(tick=self.tick)
        self.left = {name: left - self.tick for name, left in self.left.items()}
        for name in list(self.left):
            if self.left.get(name, 1) <= 0:
                del self.left[name]
                super().on_timer(name)
"""
_OUTBOX: Final = """
class Server(Server):
    tick, outbox = 25_000, ()

    def send(self, to, **message):
        super().send(to, **message)
        self.outbox += (self.answer.pop("send")[0],)

    def on_timer(self, name):
        super().on_timer(name)
        self.answer["send"], self.outbox = self.outbox, ()
"""
_INBOX: Final = """
class Server(Server):
    inbox = ()

    def on_message(self, sender, message):
        self.inbox += ((sender, message),)

    def replace_after(self, index, entries):
        super().replace_after(index, entries)
        self.answer["log"] = {"from": self.snapshot["index"] + 1, "entries": self.log}

    def on_timer(self, name):
        # One answer cannot report both applied entries and a later snapshot.
        while self.inbox and not self.answer.keys() & {"restore", "term"}:
            if self.inbox[0][1]["type"] == "InstallSnapshot" and self.answer:
                break
            (sender, message), self.inbox = self.inbox[0], self.inbox[1:]
            super().on_message(sender, message)
        super().on_timer(name)
"""
_DEADLINES: Final = """
class Server(Server):
    def __init__(self, start):
        self.deadlines = {}
        super().__init__(start)

    def set_timer(self, **after):
        if span := after.get("election"):
            self.deadlines["election"] = self.now + span[0] if self.now else 0
        if span := after.get("heartbeat"):
            self.deadlines["heartbeat"] = self.now + span
        super().set_timer(**after)

    def on_timer(self, name):
        if self.now < self.deadlines.get(name, 0):
            super().set_timer(**{name: self.deadlines[name] - self.now})
        else:
            super().on_timer(name)
"""
_ONE_IN_FLIGHT: Final = """
class Server(Server):
    def become(self, role):
        super().become(role)
        self.sent_at = {}

    def replicate(self, peer):
        if peer not in self.sent_at or self.now - self.sent_at[peer] >= 2 * self.heartbeat:
            self.sent_at[peer] = self.now
            super().replicate(peer)

    def on_append_entries_reply(self, peer, reply):
        if self.role == "leader" and reply["term"] == self.term:
            self.sent_at.pop(peer, None)
        super().on_append_entries_reply(peer, reply)
"""
_APPLIES_LATER: Final = """
class Server(Server):
    def commit_until(self, index):
        if index > self.commit:
            self.commit = self.answer["commit"] = index
            self.set_timer(apply=2_000)

    def on_apply_timer(self):
        super().commit_until(self.commit)
"""
_SILENCE: Final = """
class Server(Server):
    def on_message(self, sender, message):
        if message["term"] >= self.term:
            super().on_message(sender, message)
"""
_DISPATCH: Final = """    server.now = told["now"]
    if "timer" in told:
        server.on_timer(told["timer"])
"""
_PLAIN_DISPATCH: Final = """    if "timer" in told:
        server.on_election_timer() if told["timer"] == "election" else server.on_heartbeat_timer()
"""
FEATURES: Final = {
    "pre-vote": _PRE_VOTE,
    "CheckQuorum": _CHECK_QUORUM,
    "stickiness": _STICKINESS,
    "pipelining": _PIPELINING,
    "CheckQuorum at heartbeats": _CHECK_QUORUM + _AT_HEARTBEATS,
    "stickiness until the timeout": _STICKINESS + _UNTIL_TIMEOUT,
    "probes": _PROBES,
    "own timer names": _OWN_TIMERS,
    "a timer for each follower": _FOLLOWER_TIMERS,
    "one ticking timer": _TICKS,
    "sends only on ticks": _TICKS + _OUTBOX,
    "reads only on ticks": _TICKS + _INBOX,
    "timers that check the clock": _DEADLINES,
    "one request in flight": _ONE_IN_FLIGHT,
    "applies later": _APPLIES_LATER,
    "ignores old terms": _SILENCE,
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
        (_PLAIN_DISPATCH, _DISPATCH),
    ]
    if "pipelining" in features or "probes" in features:
        changes += [
            ("self.next[peer] = self.match[peer] + 1", "self.next[peer] = max(self.next[peer], self.match[peer] + 1)"),
        ]
    return changes
