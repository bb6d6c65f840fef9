"""Cluster membership: one server at a time, or any set through joint consensus (6, dissertation 4)."""

from dataclasses import dataclass
from typing import Final, NamedTuple

from raft_core.configuration import PROMOTE, Change, Configuration
from raft_core.explain import Choice, Clause, Judgement
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId, server_names
from raft_core.node import Node
from raft_core.phrase import Phrases
from raft_core.role import Leader


@dataclass(slots=True, frozen=True)
class Placed:
    """A configuration and the index of its entry."""

    index: int
    configuration: Configuration


class AnsweredRound(NamedTuple):
    """The sender of a reply, and the heartbeat round of the request."""

    peer: ServerId
    round: int

    @property
    def peer_name(self) -> str:
        """The sender's name."""
        return SERVER_NAMES[self.peer]


def next_configuration(node: Node, change: Change) -> Configuration:
    """Return the next configuration: the new one for a single-server change, or else C_old,new (4.3)."""
    target = change.applied_to(node.configuration)
    if change.is_single:
        return target
    return Configuration(target.voters, node.configuration.voters, target.learners)


def each_group(groups: tuple[tuple[ServerId, ...], ...]) -> str:
    """Format one or two groups of voters as a phrase."""
    new, *old = [server_names(group) for group in groups]
    return Phrases.as_well_as(new=new, old=old[0]) if old else new


def _match_of(node: Node, server: ServerId) -> int:
    role = node.role
    progress = role.progress.get(server) if isinstance(role, Leader) else None
    return progress.match_index if progress is not None else 0


def _is_caught_up(node: Node, change: Change) -> bool:
    return change.verb != PROMOTE or _match_of(node, change.server) >= node.commit_index


def _brings_voters(node: Node, change: Change) -> bool:
    return not set(change.applied_to(node.configuration).voters) <= set(node.configuration.voters)


def _skips_catching_up(node: Node, change: Change, _: bool) -> bool:
    return change.verb != PROMOTE


def _own_term_committed(node: Node) -> bool:
    return node.log.term_at(node.commit_index) == node.current_term


EFFECTIVE_CONFIGURATION: Final = Choice[Node, None, Configuration](
    "effective_configuration",
    "Which configuration does {node.name} use?",
    "dissertation 4.1",
    ("node", "_"),
    "diss. 4.1",
    lambda node, _: node.configurations[-1][1],
    "the latest in its log, committed or not: the one at index {node.configuration_index}",
    instead=(
        (lambda node, _, used: node.configuration_index == 0, "the one it started with"),
        (lambda node, _, used: node.configuration_index == node.snapshot.index, "the one in its snapshot"),
    ),
)

CONFIGURATIONS_AFTER_TRUNCATION: Final = Choice[Node, int, "tuple[tuple[int, Configuration], ...]"](
    "configurations_after_truncation",
    "Which configurations does {node.name} keep?",
    "dissertation 4.1",
    ("node", "keep"),
    "diss. 4.1",
    lambda node, keep: node.configurations[:1] + tuple([at for at in node.configurations[1:] if at[0] <= keep]),
    "those up to index {keep}; deleting an entry also deletes its configuration",
    words=lambda kept: kept[-1][1].words,
)

MAJORITIES: Final = Choice[Node, Configuration, "tuple[tuple[int, ...], ...]"](
    "majorities",
    "Which groups of voters each need a majority?",
    "dissertation 4.3",
    ("node", "configuration"),
    "6",
    lambda node, configuration: configuration.majorities,
    "{value}: while the configuration is joint, the new voters and the old ones, counted separately",
    words=each_group,
)

COUNTED_SERVERS: Final = Choice[Node, "tuple[int, ...]", "tuple[int, ...]"](
    "counted_servers",
    "Who counts in this majority?",
    "dissertation 4.2.2",
    ("node", "voters"),
    "diss. 4.2.2",
    lambda node, voters: voters,
    "{value}: the voters; {node.name} isn't one of them and doesn't count itself",
    words=server_names,
)

NEXT_CONFIGURATION: Final = Choice[Node, Change, Configuration](
    "next_configuration",
    "Which configuration does {node.name} append?",
    "dissertation 4.3",
    ("node", "change"),
    "diss. 4.1",
    next_configuration,
    "{value.words}",
)

MAY_CHANGE_MEMBERSHIP: Final = Judgement[Node, Change](
    "may_change_membership",
    "May {node.name} change the membership?",
    "dissertation 4.1",
    ("node", "change"),
    (
        Clause(
            "leads",
            "6",
            "Is it the leader?",
            lambda node, change: isinstance(node.role, Leader),
            "{node.name} leads term {node.current_term}",
            "{node.name} is {node.role_words}; only a leader changes the membership",
        ),
        Clause(
            "in_office",
            "diss. 3.10",
            "Is it staying on as leader?",
            lambda node, change: not isinstance(node.role, Leader) or node.role.transfer_to == NOBODY,
            "no leadership transfer is in progress",
            "{node.name} is transferring leadership",
        ),
        Clause(
            "own_term_committed",
            "raft-dev 2015",
            "Has it committed an entry from its own term?",
            lambda node, change: _own_term_committed(node),
            "the last committed entry is from term {node.current_term}",
            "nothing from term {node.current_term} is committed yet: an earlier leader's change may still take effect",
        ),
        Clause(
            "none_pending",
            "diss. 4.1",
            "Is the previous change finished?",
            lambda node, change: node.configuration_index <= node.commit_index and not node.configuration.is_joint,
            "the configuration at index {node.configuration_index} is committed",
            "the configuration at index {node.configuration_index} is still pending ({node.configuration.words}); "
            "commitIndex is {node.commit_index}",
            instead=(
                (
                    lambda node, change, done: not done and node.configuration_index <= node.commit_index,
                    "the configuration is still joint ({node.configuration.words})",
                ),
            ),
        ),
        Clause(
            "something_changes",
            "diss. 4.1",
            "Does it change anything?",
            lambda node, change: change.applied_to(node.configuration) != node.configuration,
            "the configuration is {node.configuration.words}",
            "the request to {change.words} changes nothing; the configuration is {node.configuration.words}",
        ),
        Clause(
            "somebody_votes",
            "6",
            "Does a voter remain?",
            lambda node, change: bool(change.applied_to(node.configuration).voters),
            "the configuration is {node.configuration.words}",
            "nobody would be left to vote; the configuration is {node.configuration.words}",
        ),
        Clause(
            "caught_up",
            "diss. 4.2.1",
            "Have new voters caught up?",
            _is_caught_up,
            "its matchIndex has reached commitIndex {node.commit_index}; the dissertation counts rounds instead",
            "its matchIndex is below the leader's commitIndex {node.commit_index}: as a voter it would delay commits",
            instead=(
                (_skips_catching_up, "not checked: they count right away; in the dissertation they catch up first"),
            ),
            asked=_brings_voters,
        ),
    ),
)

LEAVES_JOINT: Final = Judgement[Node, Placed](
    "leaves_joint",
    "Does {node.name} append C_new?",
    "dissertation 4.3",
    ("node", "joint"),
    (
        Clause(
            "joint_committed",
            "6",
            "Is C_old,new committed?",
            lambda node, joint: joint.index <= node.commit_index,
            "its index {joint.index} ≤ commitIndex {node.commit_index}",
            "its index {joint.index} > commitIndex {node.commit_index}: the old voters could still decide alone",
        ),
        Clause(
            "once",
            "6",
            "Does it still need to be appended?",
            lambda node, joint: node.configuration_index == joint.index,
            "C_old,new at index {joint.index} is the latest configuration",
            "the configuration at index {node.configuration_index} already follows it",
        ),
    ),
)

LEAVES_OFFICE: Final = Judgement[Node, Placed](
    "leaves_office",
    "Does {node.name} step down because it's no longer a voter?",
    "dissertation 4.2.2",
    ("node", "placed"),
    (
        Clause(
            "removed",
            "6",
            "Has it been removed from the configuration?",
            lambda node, placed: not placed.configuration.is_voter(node.id),
            "the configuration is {placed.configuration.words}",
            "the configuration is {placed.configuration.words}",
        ),
        Clause(
            "committed",
            "diss. 4.2.2",
            "Is that configuration committed?",
            lambda node, placed: placed.index <= node.commit_index,
            "its index {placed.index} ≤ commitIndex {node.commit_index}",
            "its index {placed.index} > commitIndex {node.commit_index}: until that commits, this server may be the "
            "only possible leader",
        ),
    ),
)


def may_stand(node: Node, trigger: str) -> bool:
    """Return whether the server votes in the latest configuration or, if that may be uncommitted, the previous one.

    The previous configuration is always committed, because a leader waits for that before it starts a change. Until a
    server's removal commits, the cluster may need that server as its leader (dissertation 4.2.2).
    """
    if node.configuration.is_voter(node.id):
        return True
    if node.configuration_index <= node.commit_index or len(node.configurations) < 2:
        return False
    return node.configurations[-2][1].is_voter(node.id)


def _follows_removal(node: Node, answered: AnsweredRound) -> bool:
    return not isinstance(node.role, Leader) or answered.round > node.role.removed_in_round.get(answered.peer, 0)


TRUSTS_RETURNED_MEMBER: Final = Judgement[Node, AnsweredRound](
    "trusts_returned_member",
    "Does {node.name} trust this reply from a server that it has removed and added again?",
    "dissertation 4.1",
    ("node", "answered"),
    (
        Clause(
            "later_round",
            "diss. 4.1",
            "Does it answer a heartbeat round that began after the removal?",
            _follows_removal,
            "round {answered.round} began after {answered.peer_name} was removed",
            "round {answered.round} began before {answered.peer_name} was removed, and it may have lost its log since",
        ),
    ),
)
