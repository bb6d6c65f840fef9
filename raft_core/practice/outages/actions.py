"""An operator's actions, and the run that follows each. An action is a verb with an optional target."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import ClassVar, Final

from raft_core.ids import NOBODY, server_name, server_number
from raft_core.metrics.sample import Sample, as_in_etcd
from raft_core.phrase import Text, Texts
from raft_core.practice.fields import ChoiceField, FieldOption
from raft_core.practice.outages.run import MeteredRun
from raft_core.practice.outages.symptoms import WATCHED_SAMPLES, find_symptoms
from raft_core.script.predicate.view import leader

FSYNC: Final = "2ms..4ms"
LATENCY: Final = "2ms..6ms"
"""The values of healthy hardware."""
MANY_ENTRIES: Final = 1_000
SETTLING_SAMPLES: Final = 8
"""The time that an action has to take effect. It is given twice if the cluster is not healthy by then."""
ALL: Final = "all"
NOTHING: Final = "nothing"


class Actions(Texts):
    """The labels of the actions."""

    transfer = Text("Move leadership to {server}")
    replace_disk = Text("Replace the disk of {server}")
    repair_links = Text("Repair the links of {server}")
    restart = Text("Restart {server}")
    remove = Text("Stop and remove {server}")
    all_servers = Text("all")
    longer_timeouts = Text("Lengthen the timeouts")
    pre_vote = Text("Turn on PreVote")
    fewer_snapshots = Text("Take fewer snapshots")
    longer_log = Text("Keep more log")
    nothing = Text("Change nothing")


_ON_SERVERS: Final = {
    "transfer": Actions.transfer,
    "replace-disk": Actions.replace_disk,
    "repair-links": Actions.repair_links,
    "restart": Actions.restart,
    "remove": Actions.remove,
}
_SETTINGS: Final = {
    "longer-timeouts": (Actions.longer_timeouts, "election_timeout=3s..6s"),
    "pre-vote": (Actions.pre_vote, "pre_vote=on"),
    "fewer-snapshots": (Actions.fewer_snapshots, f"snapshot_every={MANY_ENTRIES}"),
    "longer-log": (Actions.longer_log, f"snapshot_trailing={MANY_ENTRIES}"),
}


@dataclass(frozen=True)
class Verb:
    """The options that differ only in their target, which is all that their labels here say."""

    label: str
    targets: tuple[FieldOption, ...]


@dataclass(frozen=True, kw_only=True)
class ActionField(ChoiceField):
    """A choice in which the options of each of the `verbs` share a row."""

    kind: ClassVar[str] = "action"
    verbs: tuple[Verb, ...]

    def choices(self) -> list[str]:
        grouped = {target.value for verb in self.verbs for target in verb.targets}
        return [
            *(verb.label for verb in self.verbs),
            *(each.label for each in self.options if each.value not in grouped),
        ]


def action_field(name: str, label: str, servers: Sequence[str]) -> ActionField:
    """Return the field with all actions on a cluster."""
    verbs, options = [], []
    for verb, text in _ON_SERVERS.items():
        targets = [FieldOption(f"{verb} {server}", server) for server in servers]
        if verb == "repair-links":
            targets.insert(0, FieldOption(f"{verb} {ALL}", Actions.all_servers()))
        verbs.append(Verb(text("…"), tuple(targets)))
        options += [FieldOption(target.value, text(target.label)) for target in targets]
    options += [FieldOption(value, text()) for value, (text, _) in _SETTINGS.items()]
    return ActionField(
        name=name, label=label, options=(*options, FieldOption(NOTHING, Actions.nothing())), verbs=tuple(verbs)
    )


def samples_of(run: MeteredRun) -> list[Sample]:
    """Return all samples of a run, as etcd's dashboard would have them."""
    return [as_in_etcd(reading.sample) for reading in run.meter.readings]


def members_of(run: MeteredRun) -> list[str]:
    """Return the members of the latest configuration that a server has."""
    node = max((server.node for server in run.world.members()), key=lambda each: each.commit_index)
    return [server_name(member) for member in node.configuration.members]


def act(sick: MeteredRun, action: str) -> MeteredRun:
    """Return the run after an action, until the cluster is healthy or has had ample time."""
    run, (verb, _, target) = sick.fork(), action.partition(" ")
    if verb == "repair-links" and run.flapping is not None and target in (ALL, server_name(run.flapping.server)):
        run.flapping = None
    run.do(*_directives(run, verb, target))
    for number in range(2 * SETTLING_SAMPLES + WATCHED_SAMPLES):
        is_settled = number >= SETTLING_SAMPLES + WATCHED_SAMPLES
        if is_settled and not find_symptoms(samples_of(run), members_of(run)):
            break
        # A removal needs a leader, which may have to be elected first.
        if verb == "remove" and leader(run.world) != NOBODY and target in members_of(run):
            run.do(f"remove {target}")
        run.wait(1)
    return run


def _directives(run: MeteredRun, verb: str, target: str) -> list[str]:
    if verb in _SETTINGS:
        return [f"set {_SETTINGS[verb][1]}"]
    if verb == "repair-links" and target == ALL:
        return ["heal", f"set latency={LATENCY}"]
    if verb == "repair-links":
        forms = ("heal {own}-{other}", f"link {{own}}-{{other}} latency={LATENCY}")
        return [line for form in forms for line in run.links(server_number(target), form)]
    return {
        "transfer": [f"transfer {target}"],
        "replace-disk": [f"disk {target} fsync={FSYNC}"],
        "restart": [f"crash {target}", f"restart {target}"],
        "remove": [f"crash {target}"],
        NOTHING: [],
    }[verb]
