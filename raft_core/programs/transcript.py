"""Export of a program's run as a log for `orbital-raft import`, with one line per answer."""

import json
from itertools import chain
from typing import Any, Final

from raft_core.analysis.decisions.places import describe_decision
from raft_core.event import MessageSent
from raft_core.ids import SERVER_NAMES
from raft_core.messages import Carrier
from raft_core.node import Node
from raft_core.programs.account import ComparedAnswer
from raft_core.programs.exchange import Deviation
from raft_core.programs.moment import ProgramState
from raft_core.programs.player import Player
from raft_core.programs.program_messages import message_fields
from raft_core.programs.reference import Reference
from raft_core.sim.server import Server
from raft_core.sim.timeline import Branch, Timeline
from raft_core.sim.world import World
from raft_core.trace.document import operation_document

STATE: Final = ("term", "role", "commit")


class Transcript:
    """An observer that logs the state and messages of a program's servers.

    Each line's note has the program's input, answer and stderr, and the comparison with Figure 2. Under `requests`,
    it has the clients' requests that have begun or ended, so that the lab can draw them.
    """

    def __init__(self, reference: Reference) -> None:
        self._reference = reference
        self._lines: list[dict[str, Any]] = []
        # For each position with an answer, the number of lines up to that answer.
        self._count_at: dict[int, int] = {}
        self._servers: list[str] = []
        self._started: set[str] = set()
        self._stopped: set[str] = set()
        self._cut: dict[str, set[str]] = {}
        # The number of each message, by `id()`. The message is kept too, so that its `id()` is not reused.
        self._sent: dict[int, tuple[int, Carrier]] = {}
        self._world: World | None = None
        self._requests: set[tuple[str, int, str, int]] = set()

    @property
    def text(self) -> str:
        """The log as JSON Lines."""
        return self._log({})

    def of_failure(self, says: str, mistake: Deviation | None = None) -> str:
        """Return the log of a failed test. Its first line has the failure message, and the line of the mistake.

        Without a known `mistake`, that is the last line.
        """
        step = self.step_at(mistake.position if mistake else None)
        if mistake is not None:
            # An omission shows only after its step has been logged.
            rows, row = self._lines[step - 1]["note"]["compared"], mistake.row
            if all(each["what"] != row.what for each in rows):
                rows.append({"what": row.what, "yours": row.yours, "reference": row.reference})
        return self._log({"note": {"failed": says, "line": step + 1}})

    def step_at(self, position: int | None) -> int:
        """Return the number of lines up to the answer that took effect at `position`, or else of all lines."""
        return len(self._lines) if position is None else self._count_at.get(position, len(self._lines))

    def _log(self, note: dict[str, Any]) -> str:
        self._note_requests()
        lines = [{"cluster": self._servers} | note, *self._lines]
        return "".join([json.dumps(line, ensure_ascii=False) + "\n" for line in lines])

    def observe_answer(self, world: World, before: Node, machine: Server, moment: ProgramState, cause: object) -> None:
        """Log an answer that has taken effect."""
        self._servers = self._servers or [server.node.name for server in world.members()]
        self.look(world)
        if moment.starts and before.name in self._started:
            # No other answer may have come between the crash and the restart.
            self._stop(before.name, world)
        said = json.loads(moment.text)
        line: dict[str, Any] = {"node": before.name, "time": world.time_us / 1_000_000}
        if moment.starts and (before.name in self._started or before.name not in self._servers):
            line["start"] = True
        self._started.add(before.name)
        self._stopped.discard(before.name)
        line |= {name: said[name] for name in STATE if said.get(name) is not None}
        if said.get("apply") and "commit" not in said:
            line["commit"] = machine.node.commit_index
        if "vote" in said:
            line["vote"] = said["vote"]
        if said.get("snapshot"):
            line["snapshot"] = {name: said["snapshot"][name] for name in ("index", "term")}
        if said.get("log"):
            line["log"] = {"from": said["log"]["from"], "entries": [_entry(each) for each in said["log"]["entries"]]}
        sent = []
        for event in world.events:
            if isinstance(event, MessageSent) and event.message.source == machine.id:
                self._sent[id(event.message)] = event.number, event.message
                sent.append(self._logged_message(event.message, "to"))
        if any(sent):
            line["send"] = [logged for logged in sent if logged]
        if isinstance(cause, Carrier) and (received := self._logged_message(cause, "from")):
            line["receive"] = received
        self._reference.observe_answer(world, before, machine, moment, cause)
        answer = ComparedAnswer(moment, self._reference.latest)
        line["note"] = answer.document
        if (decision := answer.find_decision(world)) is not None and not decision.is_routine:
            line["note"]["decision"] = describe_decision(decision, world)
        self._lines.append(line)
        self._count_at[world.position] = len(self._lines)
        self._note_requests(with_pending=True)

    def _note_requests(self, with_pending: bool = False) -> None:
        """Add the requests that have changed to the last line. A client gets its answer after the line that gave it."""
        if self._world is None or not self._lines:
            return
        for name, client in self._world.clients.items():
            for each in filter(None, (*client.recent[:1], client.pending if with_pending else None)):
                key = name, each.command.serial_number, each.outcome, each.server
                if key not in self._requests:
                    self._requests.add(key)
                    note = self._lines[-1].setdefault("note", {})
                    note.setdefault("requests", []).append([name, operation_document(each)])

    def look(self, world: World) -> None:
        """Log newly stopped servers and changes to the cut links."""
        self._world = world
        self._note_requests()
        when = world.time_us / 1_000_000
        for machine in world.members():
            if not machine.up and machine.node.name in self._started:
                self._stop(machine.node.name, world)
        cut = _cut_links(world)
        while changed := {name: there for name in cut if (there := cut[name] ^ self._cut.get(name, set()))}:
            # Log an isolated or reconnected server in one line, rather than one per link.
            name = max(sorted(changed), key=lambda each: len(changed[each]))
            self._lines.append({"node": name, "time": when, "cut": sorted(cut[name])})
            if name in self._stopped:
                # Any other line of a stopped server means that it runs again.
                self._lines[-1]["stop"] = True
            self._cut[name] = cut[name]
            for other in changed[name]:
                self._cut[other] = self._cut.get(other, set()) ^ {name}

    def _stop(self, name: str, world: World) -> None:
        if name not in self._stopped:
            self._stopped.add(name)
            self._lines.append({"node": name, "time": world.time_us / 1_000_000, "stop": True})

    def _logged_message(self, message: Carrier, end: str) -> dict[str, Any]:
        """Return a message's log fields, or an empty dict if the message is opaque."""
        number = self._sent[id(message)][0] if id(message) in self._sent else None
        return message_fields(message.payload, message.source, message.target, end, number)


def _cut_links(world: World) -> dict[str, set[str]]:
    """Return, for each server, the servers to which its link is cut in both directions."""
    network, members = world.network, [machine.id for machine in world.members()]
    return {
        SERVER_NAMES[one]: {
            SERVER_NAMES[other] for other in members if network.is_cut(one, other) and network.is_cut(other, one)
        }
        for one in members
    }


def log_of(timeline: Timeline, branch: Branch) -> str:
    """Replay a branch and return the programs' activity as a log."""
    transcript = Transcript(Reference())
    for before, world in chain([(timeline.start, timeline.start)], timeline.again(branch)):
        for machine in world.members():
            player, earlier = machine.external, before.servers[machine.id] or machine
            if isinstance(player, Player) and player.latest is not None and player.took_effect_at == world.position:
                transcript.observe_answer(world, earlier.node.copy(), machine, *player.latest)
        transcript.look(world)
    return transcript.text


def _entry(entry: dict[str, Any]) -> dict[str, Any]:
    """Return an entry's log fields: its term, and its command or servers."""
    return {name: entry[name] for name in ("term", "command", "servers") if entry.get(name) is not None}
