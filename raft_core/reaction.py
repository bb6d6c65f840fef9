"""A server's reaction to one input: the state that handlers read, and the output that they produce."""

from dataclasses import dataclass

from raft_core.event import Event, RoleChanged, SteppedDown
from raft_core.ids import NOBODY, ServerId
from raft_core.listener import Listener
from raft_core.machine import Command, Result
from raft_core.messages import Message
from raft_core.node import Durable, Node, Write
from raft_core.phrase import Text
from raft_core.role import FOLLOWER, NEVER, ROLE_NAMES, Follower, Leader, Role
from raft_core.rules import Rules
from raft_core.settings import Settings


@dataclass(slots=True, eq=False)
class ClientReply:
    """A reply to a client: ok with a result, not_leader with a hint, or lost if leadership ended first.

    `index` is the entry's index or, for a read, the index that the result reflects.
    """

    server: ServerId
    client_id: str
    serial_number: int
    outcome: str
    result: Result
    leader_hint: ServerId
    index: int


class Reaction:
    """The context in which a server handles one input.

    Handlers change `node` and fill the lists. The world then delivers `sends` and `answers` and starts the writes.
    `events` and `answers` belong to the whole step. `rules` report to the `listener`, if any; `quiet_rules` never do.
    `now_us` is the server's local time, and `timer_wanted` is set when a timer was restarted.

    A world reuses one instance, calling `begin` for each input.
    """

    __slots__ = (
        "answers",
        "commit_advanced",
        "durable_sends",
        "events",
        "listener",
        "node",
        "now_us",
        "options",
        "position",
        "quiet_rules",
        "rules",
        "sends",
        "timer_wanted",
    )

    def __init__(
        self,
        node: Node,
        rules: Rules,
        options: Settings,
        now_us: int,
        position: int,
        events: list[Event],
        answers: list[ClientReply],
        listener: Listener | None,
    ) -> None:
        self.node = node
        self.quiet_rules = rules
        self.rules = rules
        self.options = options
        self.now_us = now_us
        self.position = position
        self.events = events
        self.answers = answers
        self.listener = listener
        if listener is not None:
            self.rules = listener.instrument(rules)
            listener.events = events
        self.sends: list[Message] = []
        self.durable_sends: list[Message] = []
        self.timer_wanted = False
        self.commit_advanced = False

    def begin(self, node: Node, options: Settings, now_us: int, position: int, events: list[Event]) -> None:
        """Reset the reaction for a new input, keeping the rules."""
        self.node = node
        self.options = options
        self.now_us = now_us
        self.position = position
        self.events = events
        if self.listener is not None:
            self.listener.events = events
        if self.sends:
            self.sends = []
        self.timer_wanted = False

    def become(self, role: Role) -> None:
        """Change the role (Figure 4)."""
        old, self.node.role = self.node.role, role
        if old.kind != role.kind:
            self.events.append(
                RoleChanged(self.node.id, ROLE_NAMES[old.kind], ROLE_NAMES[role.kind], self.node.current_term)
            )

    def step_down(self, reason: Text, *values: int) -> None:
        """Become a follower (5.1), and notify a former leader's clients that their outcome is unknown.

        The reason is recorded only if the server was not a follower already.
        """
        node, role = self.node, self.node.role
        if isinstance(role, Leader):
            self._stop_leading(role)
        if role.kind != FOLLOWER:
            self.events.append(SteppedDown(node.id, node.current_term, reason(*values)))
        self.become(Follower())
        if isinstance(role, Leader):
            self.arm_election_timer()

    def _stop_leading(self, leader: Leader) -> None:
        node = self.node
        for index, command in sorted(leader.pending.items()):
            outcome = self.rules.outcome_without_office.pick(node, command)
            self.answer(command, outcome, index=index)
        for read in leader.reads:
            if read.follower == NOBODY:
                # A read changes nothing, so the client can safely retry it elsewhere.
                self.answer(read.command, "not_leader")
        node.former_match = {peer: progress.match_index for peer, progress in leader.progress.items()}
        node.heartbeat_deadline_us = node.quorum_deadline_us = node.transfer_deadline_us = NEVER

    def answer(
        self, command: Command, outcome: str, result: Result = None, hint: ServerId = NOBODY, index: int = 0
    ) -> None:
        """Reply to the client of a command."""
        client, serial = command.client_id, command.serial_number
        self.answers.append(ClientReply(self.node.id, client, serial, outcome, result, hint, index))

    @property
    def least_timeout_us(self) -> int:
        """The minimum election timeout, during which a leader is assumed to be alive (4.2.3, 6.2, 6.4.1)."""
        return self.options.election_timeout[0]

    def arm_election_timer(self) -> None:
        """Restart the election timer. The world draws its random duration (5.2)."""
        self.timer_wanted = True

    def arm_heartbeat_timer(self) -> None:
        """Restart the leader's heartbeat interval."""
        node = self.node
        node.election_deadline_us = NEVER
        node.heartbeat_deadline_us = self.now_us + self.options.heartbeat
        node.timer_armed_at_us = self.now_us
        node.timer_armed_at_position = self.position
        self.timer_wanted = True

    def arm_transfer_timer(self) -> None:
        """Start the timer that limits a leadership transfer (3.10)."""
        self.node.transfer_deadline_us = self.now_us + self.least_timeout_us
        self.timer_wanted = True

    def send(self, message: Message) -> None:
        """Send a message at once."""
        self.sends.append(message)

    def send_when_durable(self, message: Message) -> None:
        """Send a message that depends on persistent state, once that state is on disk."""
        self.durable_sends.append(message)

    def issue_write(self) -> Write:
        """Start writing the changed persistent state, and clear `node.is_dirty`."""
        node = self.node
        node.is_dirty = False
        node.writes_issued += 1
        state = Durable(node.current_term, node.voted_for, node.log.copy(), node.snapshot)
        write = Write(node.writes_issued, state, self.now_us, self.position)
        node.writes = (*node.writes, write)
        return write

    def release(self) -> None:
        """Send the messages whose state is durable, and queue the rest behind the latest write."""
        node = self.node
        if self.listener is None and node.is_durable:
            # With no pending write, no message has to wait under any rule.
            self.sends += self.durable_sends
            self.durable_sends = []
            return
        for message in self.durable_sends:
            if self.rules.may_answer.holds(node, message):
                self.sends.append(message)
            else:
                node.waiting = (*node.waiting, (node.writes_issued, message))
        self.durable_sends = []
