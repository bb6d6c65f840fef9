"""Mutations of the complete Raft program, each with one wrong rule and the stage that should detect it."""

from __future__ import annotations

from pathlib import Path
from typing import Final, NamedTuple

WHOLE: Final = Path(__file__).parent / "programs" / "raft.py"


class Fault(NamedTuple):
    """A fault: its name (a variant's, if there is one), its stage, and the source replacements that cause it.

    `check` is a part of the title of a script that finds it, and `says` a part of the report that leads to the mistake.
    """

    name: str
    stage: str
    changes: tuple[tuple[str, str], ...]
    check: str = ""
    says: str = ""


def fault(name: str, stage: str, *changes: str, check: str = "", says: str = "") -> Fault:
    return Fault(name, stage, tuple(zip(changes[::2], changes[1::2], strict=True)), check, says)


PROBES: Final = (
    "entries = self.entries_after(before)\n",
    "entries = self.entries_after(before) if self.match.get(peer, 0) == before else []\n",
)
"""A valid and common change: the leader sends no entries until it knows where the logs match.

Some faults need it, because the unchanged leader always sends all its entries, which hides a follower's stale ones.
"""

FAULTS: Final = (
    fault("votes_twice", "election", "self.vote in (None, candidate)", "True"),
    fault(
        "half_is_enough", "election", "2 * len(self.votes & set(servers)) >", "2 * len(self.votes & set(servers)) >="
    ),
    fault(
        "counts_old_votes",
        "election",
        'self.role == "candidate" and reply["term"] == self.term',
        'self.role == "candidate"',
    ),
    fault(
        "counts_votes_twice",
        "election",
        "None, {self.me}",
        "None, [self.me]",
        "self.votes.add",
        "self.votes.append",
        "len(self.votes & set(servers))",
        "len(self.votes)",
    ),
    fault(
        "never_steps_down",
        "election",
        'self.leader = None\n        self.become("follower")',
        "self.leader = None\n        self.become(self.role)",
    ),
    fault("votes_for_any_log", "replication", "in (None, candidate) and is_up_to_date", "in (None, candidate)"),
    fault(
        "compares_log_length_only",
        "replication",
        '(asked["last_term"], asked["last_index"]) >= mine',
        'asked["last_index"] >= mine[1]',
    ),
    fault(
        "compares_last_term_only",
        "replication",
        '(asked["last_term"], asked["last_index"]) >= mine',
        'asked["last_term"] >= mine[0]',
    ),
    # The no-op at the start of each term would usually hide this fault, so remove it too.
    fault(
        "counts_old_terms",
        "replication",
        "and self.term_at(index) == self.term:",
        "and True:",
        'self.append({"term": self.term})',
        "self.on_heartbeat_timer()",
    ),
    fault("skips_consistency_check", "replication", 'and self.term_at(before) != asked["prev_term"]', "and False"),
    fault(
        "keeps_conflicting_entries",
        "replication",
        'if index > self.last_index() or self.term_at(index) != entry["term"]:',
        "if index > self.last_index():",
    ),
    fault(
        "truncates_always",
        "replication",
        'if index > self.last_index() or self.term_at(index) != entry["term"]:',
        "if True:",
    ),
    fault(
        "trusts_leader_commit",
        "replication",
        'self.commit_until(min(asked["commit"], match))',
        'self.commit_until(min(asked["commit"], self.last_index()))',
        *PROBES,
    ),
    fault("acks_whole_log", "replication", "match = before + len(entries)", "match = self.last_index()", *PROBES),
    fault(
        "believes_old_acks",
        "replication",
        'if self.role != "leader" or reply["term"] != self.term or peer not in self.next:',
        'if self.role != "leader" or peer not in self.next:',
    ),
    fault("accepts_old_leaders", "replication", 'if asked["term"] < self.term:', "if False:"),
    fault("leader_counts_twice", "replication", "held[(len(held) - 1) // 2]", "held[len(held) // 2]"),
    fault(
        "never_goes_back",
        "replication",
        'self.next[peer] = max(self.match.get(peer, 0), reply["match"]) + 1',
        "pass",
    ),
    fault("forgets_vote", "persistence", 'disk.get("vote")', "None"),
    fault("forgets_term", "persistence", 'disk.get("term", 0)', "0"),
    fault("loses_log_tail", "persistence", 'self.log = disk.get("log", [])', 'self.log = disk.get("log", [])[:-1]'),
    fault("saves_no_vote", "persistence", "self.save(term=self.term, vote=server)", "self.save(term=self.term)"),
    fault(
        "starts_without_snapshot",
        "snapshots",
        'self.answer["restore"] = {"index": self.snapshot["index"], "data": self.snapshot["data"]}',
        "pass",
    ),
    fault("installs_old_snapshot", "snapshots", 'if last["index"] > self.commit:', "if True:"),
    fault("snapshot_drops_suffix", "snapshots", "if agrees else []", "if False else []"),
    fault("snapshot_keeps_conflict", "snapshots", 'and self.term_at(last["index"]) == last["term"]', ""),
    fault("overlapping_changes", "membership", "and is_settled and", "and"),
    fault("changes_before_own_commit", "membership", "and self.term_at(self.commit) == self.term\n", "\n"),
    fault(
        "removed_leader_counts_itself",
        "membership",
        "for server in servers])\n        index = held[",
        "for server in {*servers, self.me}])\n        index = held[",
    ),
    fault("waits_at_every_term", "liveness", "self.vote_for(None)\n", "self.vote_for(None)\n        self.wait()\n"),
)

NO_NOOP: Final = ('self.append({"term": self.term})', "self.on_heartbeat_timer()")
NEWER_TERM: Final = 'if message["term"] > self.term:'

SUBTLE: Final = (
    fault(
        "ignores_term_of_replies",
        "election",
        NEWER_TERM,
        'if message["term"] > self.term and "Reply" not in message["type"]:',
        check="deposes a leader",
        says="reply with a newer term",
    ),
    fault(
        "ignores_term_of_vote_replies",
        "election",
        NEWER_TERM,
        'if message["term"] > self.term and message["type"] != "RequestVoteReply":',
        check="ends a candidacy",
        says="reply with a newer term",
    ),
    fault(
        "candidate_ignores_leader",
        "election",
        'self.become("follower")\n        self.leader = leader',
        "self.leader = leader",
        check="follows the leader",
        says="hears from the leader of its term",
    ),
    fault(
        "candidate_obeys_old_leader",
        "election",
        'if asked["term"] < self.term:\n',
        'if asked["term"] < self.term:\n            if self.role == "candidate":\n'
        '                self.become("follower")\n',
        check="ignores an old leader",
        says="older term doesn't change anything",
    ),
    fault(
        "old_leader_restarts_timer",
        "election",
        'if asked["term"] < self.term:\n',
        'if asked["term"] < self.term:\n            if self.role != "leader":\n                self.wait()\n',
        check="restarts no timer",
        says="restarted the election timer",
    ),
    fault(
        "vote_restarts_no_timer",
        "election",
        "self.vote_for(candidate)\n            self.wait()",
        "self.vote_for(candidate)",
        check="a vote restarts",
        says="left the election timer running",
    ),
    fault(
        "heartbeat_clears_vote",
        "election",
        "self.leader = leader\n",
        "self.leader = leader\n        self.vote_for(None)\n",
        check="votes once",
        says="no longer has that vote",
    ),
    fault(
        "votes_for_old_candidates",
        "election",
        'asked["term"] == self.term and self.vote in',
        "self.vote in",
        check="gets no vote",
        says="Your program granted the vote",
    ),
    fault(
        "stands_only_once",
        "election",
        'self.wait()\n        if self.role == "leader" or',
        'if self.role == "leader" or',
        check="is repeated",
        says="A candidate restarts its election timer",
    ),
    fault(
        "fixed_election_timeout",
        "election",
        'start["election_timeout"], start',
        'start["election_timeout"][0], start',
        check="is repeated",
        says="drew the same election timeouts",
    ),
    fault(
        "needs_newer_and_longer_log",
        "replication",
        '(asked["last_term"], asked["last_index"]) >= mine',
        'asked["last_term"] >= mine[0] and asked["last_index"] >= mine[1]',
        check="if it is shorter",
        says="Your program refused the vote",
    ),
    fault(
        "heartbeat_skips_check",
        "replication",
        "if before > self.last_index() or (before ==",
        "if before > self.last_index() or (entries and before ==",
        *NO_NOOP,
        check="conflicting entries",
        says="Your program accepted the request",
    ),
    fault(
        "heartbeat_truncates",
        "replication",
        "        match = before + len(entries)\n",
        "        match = before + len(entries)\n"
        "        if match < self.last_index():\n            self.replace_after(match, [])\n",
        check="late request",
        says="Your program's log differs from index 2 on",
    ),
    fault(
        "commit_goes_back",
        "replication",
        'self.commit_until(min(asked["commit"], match))',
        'self.commit = self.answer["commit"] = min(asked["commit"], match)\n        self.commit_until(0)',
        check="late request",
        says="commitIndex decreased",
    ),
    fault(
        "keeps_match_index",
        "replication",
        "self.match = dict.fromkeys(self.peers(), 0)",
        "pass",
        check="old acknowledgements",
        says="sets every matchIndex to 0",
    ),
    fault(
        "match_is_own_last_index",
        "replication",
        'max(self.match.get(peer, 0), reply["match"])\n',
        "self.last_index()\n",
        check="only its request",
        says="Your program's commitIndex is",
    ),
    fault(
        "saves_term_only_with_vote",
        "persistence",
        "self.vote_for(None)\n",
        'self.vote = self.answer["vote"] = None\n',
        check="newer term is kept",
        says="saves currentTerm whenever it changes",
    ),
    fault(
        "saves_vote_only_with_term",
        "persistence",
        "    def on_message(self, sender, message):\n",
        '    def on_message(self, sender, message):\n        self.is_new_term = message["term"] > self.term\n',
        "self.vote_for(candidate)",
        'self.vote = self.answer["vote"] = candidate\n'
        "            if self.is_new_term:\n"
        "                self.vote_for(candidate)",
        check="known term",
        says="not only when the request also raises its term",
    ),
    fault(
        "candidate_saves_nothing",
        "persistence",
        "self.vote_for(self.me)",
        'self.vote = self.answer["vote"] = self.me',
        check="its own vote",
        says="own vote in term 1 before that vote was on disk",
    ),
    fault(
        "leader_saves_no_log",
        "persistence",
        "        self.save(log=self.log)",
        '        if self.role != "leader":\n            self.save(log=self.log)',
        check="saves its log",
        says="on the disk of",
    ),
    fault(
        "saves_only_longer_logs",
        "persistence",
        "        self.log = self.log[: index",
        "        length = len(self.log)\n        self.log = self.log[: index",
        "        self.save(log=self.log)",
        "        if len(self.log) > length:\n            self.save(log=self.log)",
        check="entries are saved",
        says="even if it doesn't grow",
    ),
    fault(
        "snapshot_has_current_term",
        "snapshots",
        "self.entries_after(index), self.term_at(index),",
        "self.entries_after(index), self.term,",
        check="term of its last entry",
        says="with term 2, but the entry there has term 1",
    ),
    fault(
        "applies_snapshot_again",
        "snapshots",
        'self.answer["restore"] = {"index": last["index"], "data": last["data"]}',
        'self.answer["restore"] = {"index": last["index"], "data": last["data"]}\n'
        '            self.answer["apply"] = [{"index": last["index"]}]',
        check="needs a snapshot",
        says="Restoring a snapshot sets lastApplied",
    ),
    fault(
        "installed_snapshot_is_not_saved",
        "snapshots",
        "if agrees else [])\n",
        'if agrees else [])\n            self.answer["write"] = {"term": self.term}\n',
        check="snapshot is saved",
        says="saves a snapshot before it acknowledges",
    ),
    fault(
        "compares_snapshot_with_snapshot",
        "snapshots",
        'if last["index"] > self.commit:',
        'if last["index"] > self.snapshot["index"]:',
        check="undoes nothing",
        says="where the snapshot ends",
    ),
    fault(
        "empty_log_has_term_0",
        "snapshots",
        "mine = self.term_at(self.last_index()), self",
        'mine = self.log[-1]["term"] if self.log else 0, self',
        check="an empty log",
        says="are the snapshot's",
    ),
    fault(
        "install_ignores_configuration",
        "membership",
        'last = asked["last"]',
        'last = {**asked["last"], "servers": self.snapshot["servers"]}',
        check="brings its configuration",
        says="InstallSnapshot carries the configuration",
    ),
    fault(
        "removed_candidate_counts_itself",
        "membership",
        "self.votes & set(servers)",
        "self.votes & {*servers, self.me}",
        check="removed candidate",
        says="S1 is no longer a member. A server that the latest configuration removes",
    ),
    fault(
        "starts_with_first_servers",
        "membership",
        "            self.tell_snapshot()\n",
        '            self.tell_snapshot()\n            self.snapshot["servers"] = self.first_servers\n',
        check="keeps the configuration",
        says="Probable cause: 0.635 s: S2 restarted. Since its restart from a snapshot, S2 has asked S1 and S3 for "
        "votes, but not S4",
    ),
    fault(
        "snapshot_has_latest_configuration",
        "membership",
        "self.term_at(index), self.configuration(index)[1]",
        "self.term_at(index), self.servers()",
        check="no later configuration",
        says="not the newest one in the log",
    ),
    fault(
        "restart_forgets_configuration",
        "membership",
        '        self.log = disk.get("log", [])',
        '        self.snapshot = {**self.snapshot, "servers": self.first_servers}\n'
        '        self.log = disk.get("log", [])',
        check="keeps the configuration",
        says="saves the configuration with its snapshot",
    ),
    fault(
        "follower_appends_change",
        "membership",
        'self.role == "leader" and is_settled',
        "is_settled",
        check="appends no change",
        says="a log changes only when its leader appends",
    ),
    fault(
        "change_waits_for_another_entry",
        "membership",
        "is_settled = at <= self.commit",
        "is_settled = at < self.commit",
        check="follows a committed one",
        says="did not append the change",
    ),
    fault(
        "every_request_restarts_timer",
        "liveness",
        '        self.send(candidate, type="RequestVoteReply"',
        '        if self.role != "leader":\n            self.wait()\n'
        '        self.send(candidate, type="RequestVoteReply"',
        check="delays no election",
        says="restarted the election timer",
    ),
)
"""Faults that random schedules find late or never, so each has a script."""

ON_INSTALL: Final = "def on_install_snapshot(self, leader, asked):\n"
AFTER_CHANGES: Final = (
    fault(
        "old_leader_installs_snapshot",
        "snapshots",
        ON_INSTALL,
        ON_INSTALL + '        asked = {**asked, "term": self.term}\n',
    ),
    fault(
        "config_not_rolled_back",
        "membership",
        "        return self.configuration()[1]",
        "        return getattr(self, 'latest', None) or self.configuration()[1]",
        "        self.save(log=self.log)\n",
        "        self.save(log=self.log)\n        for entry in entries:\n"
        "            self.latest = entry.get('servers') or getattr(self, 'latest', None)\n",
    ),
    fault(
        "reply_acks_newest_snapshot",
        "snapshots",
        '        if reply["success"]:',
        '        if reply["type"] == "InstallSnapshotReply":\n            reply["match"] = self.snapshot["index"]\n'
        '        if reply["success"]:',
    ),
    fault("snapshot_acks_whole_log", "snapshots", 'match=last["index"])', "match=self.last_index())"),
    fault("any_vote_elects_again", "safety", 'self.role == "candidate" and reply["term"] ==', 'reply["term"] =='),
    fault("request_before_snapshot", "safety", 'entries = entries[self.snapshot["index"] - before :]', "pass"),
)
"""Faults that show only after a leader, a configuration or a part of the log has been replaced."""

REPLACES: Final = "        self.log = self.log[: index"
SAVES_LOG: Final = "        self.save(log=self.log)"
SAVES_SNAPSHOT: Final = "self.save(snapshot=snapshot, log=log)"
INSTALLS: Final = "if agrees else [])\n"


def saves_log(name: str, stage: str, statement: str, check: str) -> Fault:
    """Return a fault that saves a changed log with another statement, which may use the `old` log."""
    changes = REPLACES, f"        old = self.log\n{REPLACES}", SAVES_LOG, f"        {statement}"
    return fault(name, stage, *changes, check=check, says="what this handler saves")


def saves_log_unless(name: str, stage: str, condition: str, check: str) -> Fault:
    return saves_log(name, stage, f"self.save(**{{}} if {condition} else {{'log': self.log}})", check)


IN_SAVING: Final = (
    saves_log_unless("saves_only_other_lengths", "persistence", "len(old) == len(self.log)", "same length"),
    saves_log(
        "saves_only_new_places",
        "persistence",
        "self.save(log=old + self.log[len(old) :] if len(old) < len(self.log) else self.log)",
        "repaired longer log",
    ),
    saves_log_unless("saves_no_no_op", "persistence", "self.role == 'leader' and len(entries[0]) == 1", "first entry"),
    saves_log(
        "saves_log_by_index",
        "snapshots",
        "self.save(log=old[:index] + entries)",
        "repair behind",
    ),
    fault(
        "snapshot_saves_empty_log",
        "snapshots",
        '"data": data}, log)\n',
        '"data": data}, log)\n            self.save(log=[])\n',
        check="leaves later entries",
        says="was asked to take a snapshot. Its log is now",
    ),
    fault(
        "discarded_log_stays_on_disk",
        "snapshots",
        "            agrees =",
        '            stale = self.entries_after(last["index"])\n            agrees =',
        INSTALLS,
        INSTALLS + "            self.save(log=stale)\n",
        check="discarded log",
        says="received InstallSnapshot of term 2 from S2. Its log is now",
    ),
    fault(
        "install_saves_empty_log",
        "snapshots",
        INSTALLS,
        INSTALLS + "            self.save(log=[])\n",
        check="kept entries stay",
        says="received InstallSnapshot of term 1 from S1. Its log is now",
    ),
    saves_log_unless(
        "leader_saves_no_change", "membership", "self.role == 'leader' and 'servers' in entries[0]", "survives a crash"
    ),
    saves_log_unless(
        "follower_saves_no_change",
        "membership",
        "self.role != 'leader' and 'servers' in entries[0]",
        "survives a crash",
    ),
    fault(
        "restart_ignores_changes_in_log",
        "membership",
        "        self.role, self.leader =",
        "        self.loaded = self.log\n        self.role, self.leader =",
        "        return self.configuration()[1]",
        '        return self.snapshot["servers"] if self.log is self.loaded else self.configuration()[1]',
        check="survives a crash",
        says="The voters are S1, S2, S3 and S4, from index 3",
    ),
    fault(
        "overwritten_change_stays_on_disk",
        "membership",
        SAVES_LOG,
        SAVES_LOG + "\n        for entry in entries:\n"
        "            self.save(**{'servers': entry['servers']} if 'servers' in entry else {})",
        "        self.role, self.leader =",
        "        self.loaded, self.saved_servers = self.log, disk.get('servers')\n        self.role, self.leader =",
        "        return self.configuration()[1]",
        "        return self.log is self.loaded and self.saved_servers or self.configuration()[1]",
        check="gone from disk",
        says="removed the configuration S1, S2, S3 at index 3, but used it in a later election",
    ),
)
"""One fault for each way in which a log changes. They show only if a crash follows before the next change."""

IN_FEATURES: Final = {
    "pre-vote": (
        fault(
            "timer_reset_on_any_pre_vote",
            "liveness",
            "        would_vote =",
            '        if self.role != "leader":\n            self.wait()\n        would_vote =',
        ),
        fault(
            "pre_votes_count_as_votes",
            "election",
            "super().on_election_timer()",
            "super().on_election_timer()\n            self.votes |= self.pre_votes\n            self.count_votes()",
        ),
        fault(
            "pre_vote_replaces_vote",
            "election",
            '        self.send(sender, type="PreVoteReply"',
            '        if granted:\n            self.vote_for(sender)\n        self.send(sender, type="PreVoteReply"',
        ),
        fault(
            "old_pre_vote_starts_election",
            "safety",
            'elif self.role == "pre_candidate" and message["term"] == self.term + 1:',
            "elif hasattr(self, 'pre_votes'):",
        ),
        fault(
            "ignores_term_of_refused_pre_vote",
            "replication",
            'elif not message["granted"]:',
            'elif not message["granted"]:\n            return',
        ),
        fault(
            "pre_candidate_clears_vote",
            "election",
            'self.become("pre_candidate")',
            'self.enter(self.term)\n            self.become("pre_candidate")',
        ),
        fault(
            "late_vote_joins_pre_votes",
            "election",
            "self.pre_votes.add(voter)",
            "self.pre_votes.add(voter)\n        self.votes = set(self.pre_votes)",
            'self.role == "candidate" and reply',
            '"candidate" in self.role and reply',
        ),
    ),
    "CheckQuorum": (
        fault("resigning_clears_vote", "election", "self.leader = None  # it resigns", "self.enter(self.term)"),
    ),
    "pipelining": (
        fault(
            "match_from_optimistic_next",
            "replication",
            'max(self.match.get(peer, 0), reply["match"])\n',
            "self.next[peer] - 1\n",
        ),
        fault(
            "sent_snapshot_counts_as_stored",
            "snapshots",
            "last=self.snapshot)",
            'last=self.snapshot)\n            self.match[peer] = self.snapshot["index"]\n'
            "            self.next[peer] = self.match[peer] + 1",
            'elif reply["match"] + 1 <',
            'elif self.match.get(peer, 0) < reply["match"] + 1 <',
        ),
    ),
}
"""The faults that need one of the features in `features.py`."""


def source(fault: Fault) -> str:
    """Return the program's source with the fault applied."""
    text = WHOLE.read_text(encoding="utf-8")
    for right, wrong in fault.changes:
        if right not in text:
            raise ValueError(f"{fault.name}: {right!r} does not stand in {WHOLE.name}")
        text = text.replace(right, wrong, 1)
    return text


def on_starter(text: str) -> str:
    """Return a program's source with the starter's `play` in place of its own main loop."""
    return text.partition("def react")[0] + "from protocol import play\n\nplay(Server)\n"
