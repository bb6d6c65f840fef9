"""Mutations of the complete Raft program, each with one wrong rule and the stage that should detect it."""

from __future__ import annotations

from pathlib import Path
from typing import Final, NamedTuple

WHOLE: Final = Path(__file__).parent / "programs" / "raft.py"


class Fault(NamedTuple):
    """A fault: its name (a variant's, if there is one), its stage, and the source replacements that cause it."""

    name: str
    stage: str
    changes: tuple[tuple[str, str], ...]


def fault(name: str, stage: str, *changes: str) -> Fault:
    return Fault(name, stage, tuple(zip(changes[::2], changes[1::2], strict=True)))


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


def source(fault: Fault) -> str:
    """Return the program's source with the fault applied."""
    text = WHOLE.read_text(encoding="utf-8")
    for right, wrong in fault.changes:
        if right not in text:
            raise ValueError(f"{fault.name}: {right!r} does not stand in {WHOLE.name}")
        text = text.replace(right, wrong, 1)
    return text
