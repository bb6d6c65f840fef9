"""Runs in which clients retry across crashes of the leader, so that its log has some requests more than once."""

from dataclasses import dataclass
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.machine import Command
from raft_core.practice.histories import MAX_ENTRIES, exchange, hold_election
from raft_core.practice.recorder import BY_HAND, PAUSE, Recorder

_LEADER, _VOTER, _LATE = 1, 2, 3
_MIN_ENTRIES: Final = 6


@dataclass(frozen=True)
class RetryRun:
    """A run whose leader S1 has committed `commands`. S3 has been cut off, and has none of them."""

    run: Recorder
    commands: tuple[Command, ...]

    @classmethod
    def draw(cls, random: SeededRandom, clients: int, max_entries: int = MAX_ENTRIES) -> "RetryRun | None":
        """Let clients append digits to x. Return None if the log gets too long."""
        run = Recorder(f"cluster S1 S2 S3 {BY_HAND} noop=off")
        run.do("isolate S3", "timeout S1", "settle")
        digits: dict[str, int] = {}
        while len(run.log(_LEADER)) < max_entries - (MAX_ENTRIES - _MIN_ENTRIES):
            _send_requests(random, run, digits, clients)
            if random.happens(65):
                _restart_leader(run)
                if random.happens(50):
                    _send_requests(random, run, digits, clients)
                # The clients that are still waiting time out, and retry.
                run.do("run 5s")
            run.do(PAUSE, "settle")
        # Entries of earlier terms need one of the leader's own.
        log = run.node(_LEADER).log
        if log.last_index > max_entries or run.node(_LEADER).commit_index < log.last_index:
            return None
        return cls(run, tuple(each.data for each in log.entries(1, log.last_index) if isinstance(each.data, Command)))

    def restore_from_snapshot(self, index: int, *, has_sessions: bool) -> tuple[Recorder, int]:
        """Return a run in which S3 restarts from a snapshot at `index` and applies the rest, and where that begins."""
        run = self.run.fork()
        run.do("heal", "set max_append_entries=1 max_inflight=1", "heartbeat S1")
        if not has_sessions:
            run.do("set variant=snapshot_without_sessions")
        while run.node(_LATE).last_applied < index:
            exchange(run, _LEADER, [_LATE])
        start = run.position
        run.do(PAUSE, "snapshot S3", PAUSE, "crash S3", PAUSE, "restart S3", PAUSE, "heartbeat S1", "settle")
        return run, start


def _send_requests(random: SeededRandom, run: Recorder, digits: dict[str, int], clients: int) -> None:
    idle = [f"c{number}" for number in range(1, clients + 1)]
    idle = [name for name in idle if name not in run.world.clients or run.world.clients[name].pending is None]
    for name in random.shuffled(idle)[: random.between(1, 2)]:
        if name not in digits or random.happens(50):
            # If clients shared a digit, x could be a long run of it, which is easy to miscount.
            digits[name] = random.pick([digit for digit in range(1, 10) if digit not in digits.values()])
        run.do(PAUSE, f"client {name} append x {digits[name]}")


def _restart_leader(run: Recorder) -> None:
    """Elect S1 again. It keeps its uncommitted entries, but has forgotten which clients wait for them."""
    run.do(PAUSE, "crash S1")
    run.drop_messages()
    run.do(PAUSE, "restart S1")
    hold_election(run, _LEADER, [_VOTER])
