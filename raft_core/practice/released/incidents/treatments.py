"""An operator's treatments, and the run that follows each."""

from collections.abc import Collection, Sequence
from typing import Final

from raft_core.ids import ServerId, server_name
from raft_core.phrase import Text, Texts
from raft_core.practice.outages.run import MeteredRun
from raft_core.practice.released.incidents.symptoms import find_symptoms
from raft_core.settings import TIMINGS
from raft_core.units import format_range

TIMEOUT_FACTOR: Final = 3
"""The factor of longer timeouts. A larger one could postpone elections until after the readings that decide."""
MANY_ENTRIES: Final = 1_000
MIN_INTERVALS: Final = 9
MAX_INTERVALS: Final = 36
STEADY_INTERVALS: Final = 4
"""The number of readings in a row that must be free of symptoms."""


class TreatmentTexts(Texts):
    """The labels of the treatments."""

    replace_disk = Text("Replace the server's disk")
    repair_network = Text("Repair the server's links")
    restart = Text("Restart the server")
    shut_down = Text("Shut the server down")
    longer_timeouts = Text("Lengthen the election timeouts")
    pre_vote = Text("Turn on PreVote")
    fewer_snapshots = Text("Take snapshots less often")
    longer_log = Text("Keep more log after a snapshot")
    nothing = Text("Change nothing")


TREATMENTS: Final = {
    "replace-disk": TreatmentTexts.replace_disk(),
    "repair-network": TreatmentTexts.repair_network(),
    "restart": TreatmentTexts.restart(),
    "shut-down": TreatmentTexts.shut_down(),
    "longer-timeouts": TreatmentTexts.longer_timeouts(),
    "pre-vote": TreatmentTexts.pre_vote(),
    "fewer-snapshots": TreatmentTexts.fewer_snapshots(),
    "longer-log": TreatmentTexts.longer_log(),
    "nothing": TreatmentTexts.nothing(),
}
"""The label of each treatment, by name."""


def treat(sick: MeteredRun, treatment: str, servers: Sequence[ServerId], members: Collection[ServerId]) -> MeteredRun:
    """Return the run after a treatment, until the members are healthy or have had ample time.

    A treatment for a server is applied to each of `servers`, or to all if there are none.
    """
    run, servers = sick.fork(), servers or sick.servers
    if treatment == "repair-network" and run.flapping is not None and run.flapping.server in servers:
        run.flapping = None
    run.do(*_directives(run, treatment, servers))
    run.wait(MIN_INTERVALS)
    waited = MIN_INTERVALS
    while waited < MAX_INTERVALS:
        run.wait(STEADY_INTERVALS)
        waited += STEADY_INTERVALS
        if not any(find_symptoms(reading, members) for reading in run.meter.readings[-STEADY_INTERVALS:]):
            break
    return run


def _directives(run: MeteredRun, treatment: str, servers: Sequence[ServerId]) -> list[str]:
    preset, names = TIMINGS[run.world.settings.timing], [server_name(server) for server in servers]
    low, high = preset["election_timeout"]
    repairs = ["heal {own}-{other}"]
    if run.world.settings.latency != preset["latency"]:
        # Healing a link only resets it to the cluster's latency.
        repairs.append(f"link {{own}}-{{other}} latency={format_range(preset['latency'])}")
    return {
        "replace-disk": [f"disk {name} fsync={format_range(preset['fsync'])}" for name in names],
        "repair-network": [line for form in repairs for server in servers for line in run.links(server, form)],
        "restart": [f"{verb} {name}" for name in names for verb in ("crash", "restart")],
        "shut-down": [f"crash {name}" for name in names],
        "longer-timeouts": [f"set election_timeout={format_range((low * TIMEOUT_FACTOR, high * TIMEOUT_FACTOR))}"],
        "pre-vote": ["set pre_vote=on"],
        "fewer-snapshots": [f"set snapshot_every={MANY_ENTRIES}"],
        "longer-log": [f"set snapshot_trailing={MANY_ENTRIES}"],
        "nothing": [],
    }[treatment]
