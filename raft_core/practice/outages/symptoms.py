"""The symptoms in a cluster's samples, and the users' complaints about them."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.metrics.sample import SILENT, Sample, mean_of, values_of
from raft_core.phrase import Text, Texts

WATCHED_SAMPLES: Final = 16
"""The latest samples, in which symptoms count. They cover more than the longest election timeout."""
MAX_MS: Final = 100
MAX_LAG: Final = 10
MAX_SNAPSHOTS_PER_S: Final = 1.2


class Symptoms(Texts):
    """A sentence for each symptom, and the complaints of users."""

    no_commits = Text("Nothing is committed.")
    elections = Text("The leader keeps changing.")
    latency = Text("A commit takes {value} ms.")
    silent = Text("{server} does not answer.")
    lag = Text("{server} is {value:entry|entries} behind.")
    disk = Text("A disk write of {server} takes {value} ms.")
    failures = Text("{server} cannot deliver some messages.")
    snapshots = Text("{server} takes a snapshot every few commits.")

    writes_time_out = Text("Users report that every write times out.")
    writes_fail = Text("Users report that some writes fail with the error “leader changed”.")
    writes_are_slow = Text("Users report that writes have become slow.")
    reads_are_old = Text("Users report that some reads return old values.")
    unsure = Text("A user finds the application slow, and asks whether the cluster is healthy.")


@dataclass(frozen=True)
class Symptom:
    """An unhealthy chart. One without a server harms every write."""

    chart: str
    server: str
    says: str


def find_symptoms(samples: Sequence[Sample], members: Collection[str]) -> list[Symptom]:
    """Return the symptoms of the latest samples, first those that harm writes."""
    recent, found = samples[-WATCHED_SAMPLES:], []
    if any(values_of(recent, "elections")):
        found.append(Symptom("leader", "", Symptoms.elections()))
    elif (latency := round(mean_of(recent, "latency"))) > MAX_MS:
        found.append(Symptom("latency", "", Symptoms.latency(latency)))
    elif not values_of(recent[-1:], "latency"):
        found.append(Symptom("commits", "", Symptoms.no_commits()))
    of_members = [each for member in members for each in _of_member(recent, member)]
    return found + sorted(of_members, key=lambda symptom: symptom.chart == "failures")


def _of_member(recent: Sequence[Sample], server: str) -> Iterator[Symptom]:
    if recent[-1]["servers"][server]["state"] == SILENT:
        yield Symptom("leader", server, Symptoms.silent(server))
        return
    if (lag := round(max(values_of(recent, "lag", server)))) > MAX_LAG:
        yield Symptom("lag", server, Symptoms.lag(server=server, value=lag))
    if (disk := round(mean_of(recent, "disk", server))) > MAX_MS:
        yield Symptom("disk", server, Symptoms.disk(server=server, value=disk))
    if any(values_of(recent, "failures", server)):
        yield Symptom("failures", server, Symptoms.failures(server))
    if mean_of(recent, "snapshots", server) > MAX_SNAPSHOTS_PER_S:
        yield Symptom("snapshots", server, Symptoms.snapshots(server))


def complaint_about(symptoms: Sequence[Symptom]) -> str:
    """Return what users notice of some symptoms."""
    if symptoms and not symptoms[0].server:
        harms = {
            "commits": Symptoms.writes_time_out,
            "leader": Symptoms.writes_fail,
            "latency": Symptoms.writes_are_slow,
        }
        return harms[symptoms[0].chart]()
    return Symptoms.reads_are_old() if any(each.chart == "lag" for each in symptoms) else Symptoms.unsure()
