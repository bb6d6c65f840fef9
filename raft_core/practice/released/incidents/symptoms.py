"""The values in a reading that are not healthy."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from typing import Final

from raft_core.ids import NOBODY, ServerId, server_name
from raft_core.metrics import Reading, baseline
from raft_core.phrase import Text, Texts

MAX_LAG: Final = 8
MAX_FSYNC_RATIO: Final = 4
MAX_LOST_PERCENT: Final = 14
MAX_SNAPSHOTS: Final = 4
"""The limits of what is healthy. They leave room for the noise of a short window."""


class SymptomTexts(Texts):
    """A sentence for each symptom."""

    down = Text("{server} is down, so the cluster can survive one failure fewer.")
    no_commits = Text("Nothing is committed.")
    elections = Text("The last window had {value:election|elections}.")
    fsync = Text("A disk write of {server} takes {value} ms.")
    lost_in = Text("{value}% of the messages to {server} are lost.")
    lost_out = Text("{value}% of the messages from {server} are lost.")
    lag = Text("{server} is {value:entry|entries} behind.")
    snapshots = Text("The servers took {value:snapshot|snapshots} in the last window.")


@dataclass(frozen=True)
class Symptom:
    """An unhealthy metric of a server, or of the cluster if `server` is NOBODY."""

    server: ServerId
    metric: str
    says: str

    @property
    def cell(self) -> str:
        """The name of the value on the metrics board."""
        return f"{server_name(self.server)}.{self.metric}" if self.server != NOBODY else self.metric


def find_symptoms(reading: Reading, members: Collection[ServerId]) -> list[Symptom]:
    """Return the symptoms, the cluster's first. Of a server that is not a member, only elections count."""
    cluster, found = reading.cluster, []
    if not cluster.commits:
        found.append(Symptom(NOBODY, "commits", SymptomTexts.no_commits()))
    if cluster.new_leaders or cluster.elections:
        found.append(Symptom(NOBODY, "elections", SymptomTexts.elections(cluster.elections)))
    if any(reading.servers[member].snapshots > MAX_SNAPSHOTS for member in members):
        found.append(Symptom(NOBODY, "snapshots", SymptomTexts.snapshots(cluster.snapshots)))
    down = [member for member in members if reading.servers[member].role == "down"]
    if down:
        # The others lose their messages to a server that is down, which would only repeat this.
        return [*found, Symptom(down[0], "role", SymptomTexts.down(server_name(down[0])))]
    of_servers = [each for member in members for each in _of_server(reading, member)]
    return found + [symptom for _, symptom in sorted(of_servers, key=lambda each: -each[0])]


def _of_server(reading: Reading, server: ServerId) -> Iterator[tuple[float, Symptom]]:
    """Yield a server's symptoms, each with the factor by which it exceeds its limit."""
    metrics, healthy_ms = reading.servers[server], baseline(reading).server.fsync_ms or 1
    for metric, limit, text in (
        ("fsync_ms", healthy_ms * MAX_FSYNC_RATIO, SymptomTexts.fsync),
        ("lost_in_percent", MAX_LOST_PERCENT, SymptomTexts.lost_in),
        ("lost_out_percent", MAX_LOST_PERCENT, SymptomTexts.lost_out),
        ("lag", MAX_LAG, SymptomTexts.lag),
    ):
        if (value := getattr(metrics, metric) or 0) > limit:
            yield value / limit, Symptom(server, metric, text(server=server_name(server), value=value))
