"""Figure 2, State and Rules for all servers."""

from typing import Final

from raft_core.explain import Choice, Clause, Instead, Judgement
from raft_core.ids import NOBODY, server_name
from raft_core.machine import Command
from raft_core.messages import AppendEntriesReply, Message
from raft_core.node import Durable, Node
from raft_core.rules import markings


class ApplyProgress:
    """A server's last applied index and its local time."""

    __slots__ = ("applied", "clock_us")

    def __init__(self, applied: int, clock_us: int) -> None:
        self.applied = applied
        self.clock_us = clock_us


def _still_writes(message: str) -> Instead[Node, object, bool]:
    """Return the sentences for a message or vote that waits for state that is not on disk yet."""
    return (
        (
            lambda node, _, on_disk: not on_disk and node.disk.current_term != node.current_term,
            f"the disk still has term {{node.disk.current_term}}; {message} waits for term {{node.current_term}}",
        ),
        (
            lambda node, _, on_disk: not on_disk and node.disk.voted_for != node.voted_for,
            f"votedFor {{node.voted_for_name}} is not on disk yet, and {message} waits for it",
        ),
        (
            lambda node, _, on_disk: not on_disk and node.durable_index < node.log.last_index,
            f"the log is on disk up to {{node.durable_index}} of {{node.log.last_index}}; {message} waits for the rest",
        ),
    )


MESSAGE_WAITS: Final = _still_writes("this message")
VOTE_WAITS: Final = _still_writes("its own vote")


def _promises_entries(node: Node, message: Message) -> bool:
    return isinstance(message, AppendEntriesReply)


def _is_outdated(node: Node, command: Command) -> bool:
    answered = node.machine.answer_to(command)
    return answered is not None and answered.serial_number > command.serial_number


def disk_state(node: Node, disk: Durable) -> Durable:
    """Return the state that survives a restart: currentTerm, votedFor and log[]."""
    return disk


OBSERVED_TERM: Final = Choice[Node, Message, int](
    "observed_term",
    "Which term is {node.name} in now?",
    "Rules for all servers, Figure 2",
    ("node", "message"),
    "5.1",
    lambda node, message: max(node.current_term, message.term),
    "{value}: {message.type_name} says {message.term}, and {node.name} was in {node.current_term}",
)

VOTE_IN_NEW_TERM: Final = Choice[Node, Message, int](
    "vote_in_new_term",
    "What happens to {node.name}'s vote in the new term?",
    "Rules for all servers, Figure 2",
    ("node", "message"),
    "5.2",
    lambda node, message: NOBODY,
    "it's cleared: the vote for {node.voted_for_name} applied to term {node.current_term}",
    words=server_name,
    instead=((lambda node, message, vote: node.voted_for == NOBODY, "it's unused: each term has its own vote"),),
)

STEPS_DOWN: Final = Judgement[Node, Message](
    "steps_down",
    "Is {node.name} a follower from now on?",
    "Rules for all servers, Figure 2",
    ("node", "message"),
    (
        Clause(
            "newer_term",
            "5.1",
            "Has a newer term begun?",
            lambda node, message: message.term > node.current_term,
            "{message.term} > {node.current_term}",
            "{message.term} ≤ {node.current_term}",
            marks=markings.terms,
        ),
    ),
)

MAY_ANSWER: Final = Judgement[Node, Message](
    "may_answer",
    "May {node.name} send its {message.type_name} now?",
    "State, Figure 2: updated on stable storage before responding",
    ("node", "message"),
    (
        Clause(
            "vote_durable",
            "Figure 2",
            "Are all its decisions saved on disk?",
            lambda node, message: node.is_durable,
            "the disk has term {node.disk.current_term}, its vote and its log",
            "its latest write isn't on disk yet, and this message waits for it",
            instead=MESSAGE_WAITS,
            asked=lambda node, message: not _promises_entries(node, message),
        ),
        Clause(
            "log_durable",
            "Figure 2",
            "Are all its decisions saved on disk?",
            lambda node, message: node.is_durable,
            "the log is on disk up to {node.durable_index}",
            "its latest write isn't on disk yet, and this message waits for it",
            instead=MESSAGE_WAITS,
            asked=_promises_entries,
        ),
    ),
)

APPLIES_UNTIL: Final = Choice[Node, None, int](
    "applies_until",
    "Which entries does {node.name} apply?",
    "Rules for all servers, Figure 2",
    ("node", "_"),
    "5.3",
    lambda node, _: node.commit_index,
    "up to commitIndex {value}",
    instead=(
        (lambda node, _, until: until == 0, "none: it doesn't know of any committed entry"),
        (
            lambda node, _, until: until <= node.last_applied,
            "none: it has applied everything up to commitIndex {value}",
        ),
    ),
)

APPLIES_NEXT: Final = Choice[Node, int, int](
    "applies_next",
    "Which entry does {node.name} apply next?",
    "Rules for all servers, Figure 2",
    ("node", "until"),
    "5.3",
    lambda node, until: node.last_applied + 1,
    "entry {value}, then each one up to {until}; lastApplied was {node.last_applied}",
    instead=((lambda node, until, first: first == until, "entry {value}; lastApplied was {node.last_applied}"),),
)

MAY_EXECUTE: Final = Judgement[Node, Command](
    "may_execute",
    "Does {node.name} execute the command?",
    "Client interaction",
    ("node", "command"),
    (
        Clause(
            "new_serial_number",
            "8",
            "Is this a new request rather than a retry?",
            lambda node, command: not command.client_id or node.machine.answer_to(command) is None,
            "request number {command.serial_number} from {command.client_id} hasn't been executed yet",
            "request number {command.serial_number} from {command.client_id} was already executed and gets the same "
            "answer",
            instead=(
                (lambda node, command, new: not command.client_id, "it was in the log when the cluster began"),
                (
                    lambda node, command, new: not new and _is_outdated(node, command),
                    "{command.client_id} is no longer waiting for request number {command.serial_number}",
                ),
            ),
        ),
    ),
)

FORGETS_SESSIONS: Final = Choice[Node, ApplyProgress, "tuple[str, ...]"](
    "forgets_sessions",
    "Which clients does {node.name} forget?",
    "dissertation 6.3",
    ("node", "moment"),
    "diss. 6.3",
    lambda node, moment: (),
    "{value}: sessions never expire, because all replicas must forget a client at the same log index or not at all",
)

SURVIVES_RESTART: Final = Choice[Node, Durable, Durable](
    "survives_restart",
    "What does {node.name} remember after a restart?",
    "State, Figure 2",
    ("node", "disk"),
    "Figure 2",
    disk_state,
    "what is on disk: term {disk.current_term}, votedFor {disk.voted_for_name}, the log up to {disk.log.last_index}",
)
