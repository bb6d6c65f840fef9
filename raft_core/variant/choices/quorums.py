"""Variants that change how many servers one kind of decision needs, and leave the other decisions alone."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Final

from raft_core.explain import choosing
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.role import Leader
from raft_core.rules import Rules
from raft_core.variant.base import choice


def _counts_votes(node: Node) -> bool:
    return not isinstance(node.role, Leader)


def _counts_copies(node: Node) -> bool:
    return isinstance(node.role, Leader)


def _counts_older_entry(node: Node) -> bool:
    """Return whether the first entry that a leader has yet to commit is from an earlier term."""
    index = node.commit_index + 1
    return (
        isinstance(node.role, Leader) and index <= node.log.last_index and node.log.term_at(index) < node.current_term
    )


def _counts_own_entry(node: Node) -> bool:
    return isinstance(node.role, Leader) and node.log.last_term == node.current_term


def _half(voters: tuple[ServerId, ...]) -> int:
    return (len(voters) + 1) // 2


def _require(needed: Callable[[tuple[ServerId, ...]], int], applies: Callable[[Node], bool], rules: Rules) -> Rules:
    def pick(node: Node, voters: tuple[ServerId, ...]) -> int:
        return needed(voters) if applies(node) else rules.quorum.pick(node, voters)

    return replace(rules, quorum=choosing(rules.quorum, pick, "{value}, under the chosen rule"))


CHOICES: Final = (
    choice(
        "elects_with_half",
        "Wins an election with half of the votes",
        "5.2",
        "election_safety",
        partial(_require, _half, _counts_votes),
    ),
    choice(
        "elects_with_three",
        "Wins an election with three votes in a cluster of any size",
        "5.2",
        "liveness",
        partial(_require, lambda _: 3, _counts_votes),
    ),
    choice(
        "commits_with_two",
        "Commits an entry with two copies in a cluster of any size",
        "5.3",
        "commit_backing",
        partial(_require, lambda _: 2, _counts_copies),
    ),
    choice(
        "elects_with_all",
        "Wins an election only with every vote",
        "5.2",
        "liveness",
        partial(_require, len, _counts_votes),
    ),
    choice(
        "own_entries_need_all",
        "Commits an entry from its term only when every server has it",
        "5.3",
        "liveness",
        partial(_require, len, _counts_own_entry),
    ),
    choice(
        "older_entries_need_all",
        "Commits an older entry only when every server has it",
        "5.4.2",
        "liveness",
        partial(_require, len, _counts_older_entry),
    ),
)
