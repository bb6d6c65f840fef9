"""The messages of a program that only queues them, and acts on them at its next tick."""

from raft_core.ids import ServerId
from raft_core.messages import Carrier, RequestVoteReply
from raft_core.programs.exchange import Exchange
from raft_core.programs.player import MANUAL_TIMERS, Player


class DeferredMessages:
    """The messages that each server has not acted on yet. There are none once the program has acted on one at once."""

    def __init__(self) -> None:
        self._queued: dict[ServerId, list[Carrier]] = {}
        # The servers that had several messages at a tick, and may have left some for later ticks.
        self._backlogged: set[ServerId] = set()
        self._acts_at_once = False

    def find_cause(self, exchange: Exchange, player: Player) -> tuple[object, bool]:
        """Return the input that an answer acts on, and whether the two can be compared with Figure 2.

        A tick is taken for the answer to a queued message only if that was the only one.
        """
        answer, cause, server = exchange.moment.answer, exchange.cause, exchange.after.id
        if self._acts_at_once:
            return cause, True
        if exchange.moment.starts:
            self._queued.pop(server, None)
            self._backlogged.discard(server)
        elif isinstance(cause, Carrier):
            self._acts_at_once = bool(answer.send or answer.write or answer.reports or answer.timers)
            if not self._acts_at_once and not player.timers.keys() <= set(MANUAL_TIMERS):
                self._queued.setdefault(server, []).append(cause)
                return cause, False
        elif exchange.timer:
            queued = self._queued.pop(server, [])
            if len(queued) > 1 or server in self._backlogged:
                self._backlogged.add(server)
                if not (queued or answer.send or answer.write):
                    self._backlogged.remove(server)
                return cause, False
            if queued:
                return queued[0], _is_only_cause(queued[0], exchange)
        return cause, True


def _is_only_cause(message: Carrier, tick: Exchange) -> bool:
    """Return whether a queued message alone accounts for what a server did at a tick."""
    before, after = tick.before, tick.after
    # The simulator counted the vote when it arrived.
    if isinstance(message, RequestVoteReply) and message.term == before.current_term:
        return False
    stands = after.role_name != before.role_name and "candidate" in after.role_name
    resigns = before.role_name == "leader" != after.role_name and after.current_term == before.current_term
    return not stands and not resigns
