"""An incident as a problem: the student names its cause and acts, and the charts respond."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import server_name
from raft_core.metrics.sample import SCALE, mean_of
from raft_core.phrase import Text, Texts, listed
from raft_core.practice import topics
from raft_core.practice.fields import ChoiceField, FieldOption, Response, ServersField, as_names
from raft_core.practice.misconceptions.operating import (
    BLAMES_THE_LEADER,
    BLAMES_THE_TIMEOUTS,
    MISTAKES,
    READS_ONLY_THE_CLUSTER,
    RESTARTS_FIRST,
)
from raft_core.practice.outages import causes
from raft_core.practice.outages.actions import (
    FSYNC,
    LATENCY,
    MANY_ENTRIES,
    NOTHING,
    act,
    action_field,
    members_of,
    samples_of,
)
from raft_core.practice.outages.causes import CAUSES, Charts, Evidence, NoFault, OutageCause
from raft_core.practice.outages.picture import DashboardPicture, Marker
from raft_core.practice.outages.run import MeteredRun
from raft_core.practice.outages.symptoms import Symptom, complaint_about, find_symptoms
from raft_core.practice.outages.texts import Causes
from raft_core.practice.problem import Demonstration, Hints, Misconception, Problem, Verdict
from raft_core.script.predicate.view import leader
from raft_core.settings import Settings
from raft_core.sim.scenario import EDITION
from raft_core.units import told_duration

_START_SAMPLES: Final = 4
"""The samples of the first election, which are not shown."""
_CALM_SAMPLES: Final = 12
_SICK_SAMPLES: Final = 24
_CHOSEN_CHARTS: Final = ("leader", "latency", "commits")
_ADVANCED: Final = (causes.FlappingLink, causes.RemovedServer, causes.CannotCatchUp)
_TOPICS: Final[Mapping[type[OutageCause], str]] = {
    causes.LeaderDisk: topics.SLOW_COMMITS,
    causes.SlowDisk: topics.SLOW_COMMITS,
    causes.HangingDisk: topics.SLOW_COMMITS,
    causes.SlowNetwork: topics.SLOW_COMMITS,
    causes.FlappingLink: topics.FAULTY_LINKS,
    causes.OneWayLink: topics.DISRUPTION,
    causes.ShortTimeouts: topics.FREQUENT_ELECTIONS,
    causes.RemovedServer: topics.REMOVED_SERVERS,
    causes.FrequentSnapshots: topics.SNAPSHOTS,
    causes.CannotCatchUp: topics.SNAPSHOTS,
}


class Outages(Texts):
    """The texts of the problem."""

    question = Text("{complaint} As in etcd, a server waits for its disk. At most one thing is wrong.")
    cause_label = Text("What is the cause?")
    servers_label = Text("Faulty, if any:")
    action_label = Text("What do you do?")
    marking = Text("Accept these diagnoses: {diagnoses}. Accept every action that permanently fixes the problem.")
    timeouts = Text("Election timeout: {low} to {high}")
    heartbeat = Text("Heartbeat: every {time}")
    snapshots = Text("Snapshot: every {count:entry|entries}, keeping {kept}")
    no_snapshots = Text("Snapshots: off")
    no_pre_vote = Text("PreVote: off")
    fault_begins = Text("The fault begins")
    also_right = Text("Your diagnosis describes this fault too.")
    faulty_are = Text("The cause is right, but the fault is on {servers}.")
    none_faulty = Text("The cause is right, but no particular server is at fault.")
    cured = Text("Your action fixed the cluster.")
    cured_anyway = Text("Your action fixed the cluster, even though your diagnosis was wrong.")
    left_over = Text("Users no longer notice the fault, but it still needs a repair. {symptom}")
    one_fewer = Text("The cluster now has one fewer member, so add a new one soon.")
    not_cured = Text("Your action didn't fix the cluster. {symptom}")
    untreated = Text("If you do nothing, the problem remains. {symptom}")
    needless = Text("The cluster didn't need a fix, and every change is a risk.")
    watch_yours = Text("Watch it on the stage")
    watch_cure = Text("Watch a cure")
    caption = Text("The run starts just before the fault. The Metrics tab shows its charts.")
    caption_healthy = Text("The run has no fault. The Metrics tab shows its charts.")

    hint_look = Text("The left part of each chart shows the healthy cluster. Find the lines that change.")
    hint_rule = Text(
        "If one server stands out, look at its role, its disk and its sends. If all servers change the same way, look "
        "at the network and the settings. Elections and lag are only symptoms, so look for their cause."
    )
    hint_step = Text("Start from this symptom and look for a chart that explains it. {symptom}")
    hint_healthy = Text("Commits are fast, and the leader is stable. Now check whether any one server has changed.")


class Outage(Problem):
    """A run with a fault. Each response continues it with the chosen action."""

    def __init__(
        self, run: MeteredRun, start: int, cause: OutageCause, evidence: Evidence, level: int, oddity: str
    ) -> None:
        self._run, self._start, self._cause, self._evidence, self._oddity = run, start, cause, evidence, oddity
        self._runs: dict[str, MeteredRun] = {}
        self._symptoms = find_symptoms(samples_of(run), members_of(run))
        self._harms_writes = bool(self._symptoms) and not self._symptoms[0].server
        self._servers = [server_name(server) for server in run.servers]
        samples = tuple(samples_of(run)[_START_SAMPLES:])
        usual = {chart: round(SCALE * mean_of(samples[:4], chart)) for chart in ("latency", "disk", "network")}
        self._picture = DashboardPicture(
            samples, samples[-1]["time_us"], _describe(run.world.settings), usual if level == 1 else {}
        )
        self._actions = action_field("action", Outages.action_label(), self._servers)
        options = tuple(
            FieldOption(each.name, each.label) for each in CAUSES.values() if level > 1 or each not in _ADVANCED
        )
        self.question = Outages.question(complaint_about(self._symptoms))
        self.picture = self._picture
        self.fields = (
            ChoiceField(label=Outages.cause_label(), options=options),
            ServersField(name="servers", label=Outages.servers_label(), options=tuple(self._servers)),
            self._actions,
        )
        self.solution = _response(cause.name, cause.servers, cause.cure)
        if not isinstance(cause, NoFault):
            self.marking = Outages.marking(listed([CAUSES[name].label for name in (cause.name, *cause.also)]))

    @property
    def is_decidable(self) -> bool:
        """Whether there are symptoms just if there is a fault, and the usual cure ends them."""
        return bool(self._symptoms) != isinstance(self._cause, NoFault) and self.is_correct(self.solution)

    def hints(self) -> Hints:
        step = Outages.hint_step(self._symptoms[0].says) if self._symptoms else Outages.hint_healthy()
        return Hints(Outages.hint_look(), Outages.hint_rule(), step)

    def respond_with(self, misconception: Misconception) -> Response:
        cause = self._cause
        chief = server_name(leader(self._run.world)) if leader(self._run.world) else cause.leader
        if misconception is READS_ONLY_THE_CLUSTER and not self._harms_writes:
            return _response(NoFault.name, (), NOTHING)
        if misconception is BLAMES_THE_TIMEOUTS and self._harms_writes:
            return _response(causes.ShortTimeouts.name, (), causes.ShortTimeouts.verb)
        if misconception is BLAMES_THE_LEADER and not isinstance(cause, NoFault):
            return _response(cause.name, (chief,), f"{cause.verb} {chief}" if cause.cure != cause.verb else cause.cure)
        if misconception is RESTARTS_FIRST and not isinstance(cause, NoFault):
            return _response(cause.name, cause.servers, f"restart {(*cause.servers, chief)[0]}")
        return self.solution

    def is_correct(self, response: Response) -> bool:
        if not self._is_diagnosed(response):
            return False
        action = str(response["action"])
        return action == NOTHING if isinstance(self._cause, NoFault) else not self._remaining(self._after(action))

    def judge(self, response: Response) -> Verdict:
        cause, action, correct = self._cause, str(response["action"]), self.is_correct(response)
        run = self._after(action)
        remaining = self._remaining(run)
        markers = [] if isinstance(cause, NoFault) else [Marker(cause.since_us, Outages.fault_begins())]
        if action != NOTHING:
            markers.append(Marker(self._picture.now_us, self._actions.describe(action)))
        charts = [
            *(note.chart for note in self._evidence.notes),
            *(each.chart for each in (*self._symptoms[:1], *remaining[:1])),
        ]
        # The charts are laid out in rows of two.
        count = 4 if len(set(charts)) <= 4 else 6
        picture = replace(
            self._picture,
            samples=tuple(samples_of(run)[_START_SAMPLES:]),
            markers=tuple(markers),
            notes=self._evidence.notes,
            chosen=tuple(dict.fromkeys((*charts, *_CHOSEN_CHARTS, "lag", "disk")))[:count],
        )
        remarks = self._oddity, self._evidence.in_etcd
        explanation = (*self._explain_diagnosis(response), *self._explain_action(response, run), *remarks)
        shown = [self._show(run, Outages.watch_yours())]
        if remaining and not isinstance(cause, NoFault):
            shown.append(self._show(self._after(cause.cure), Outages.watch_cure()))
        mistake = None if correct else self._diagnose(response)
        topic = _TOPICS.get(type(cause), "")
        return Verdict(correct, tuple(filter(None, explanation)), tuple(shown), mistake, picture=picture, topic=topic)

    def _is_diagnosed(self, response: Response) -> bool:
        cause, name, servers = self._cause, response["answer"], tuple(as_names(response["servers"]))
        is_general = name == causes.FrequentSnapshots.name or not cause.servers
        places = (cause.servers, *([(), tuple(self._servers)] if is_general else []))
        return name in (cause.name, *cause.also) and servers in places

    def _diagnose(self, response: Response) -> Misconception | None:
        """Return the misconception behind a wrong diagnosis, whatever the action, or else behind the action."""
        if self._is_diagnosed(response):
            return self.diagnose(response, MISTAKES)
        return next(
            (each for each in MISTAKES if {**self.respond_with(each), "action": response["action"]} == response), None
        )

    def _after(self, action: str) -> MeteredRun:
        if action not in self._runs:
            self._runs[action] = act(self._run, action)
        return self._runs[action]

    def _remaining(self, run: MeteredRun) -> list[Symptom]:
        """Return the symptoms that keep an action from being a cure. If writes were harmed, the fault may stay."""
        found = find_symptoms(samples_of(run), members_of(run))
        if not self._harms_writes:
            return found
        return [each for each in found if each.server not in self._cause.servers and each.chart != "failures"]

    def _explain_diagnosis(self, response: Response) -> tuple[str, ...]:
        cause, name, why = self._cause, str(response["answer"]), self._evidence.why
        if self._is_diagnosed(response):
            return (why,) if name == cause.name else (why, Outages.also_right())
        if name not in (cause.name, *cause.also):
            return CAUSES[name].sign, why
        return Outages.faulty_are(listed(cause.servers)) if cause.servers else Outages.none_faulty(), why

    def _explain_action(self, response: Response, run: MeteredRun) -> tuple[str, ...]:
        is_untreated, remaining = response["action"] == NOTHING, self._remaining(run)
        if isinstance(self._cause, NoFault):
            return () if is_untreated else (Outages.needless(), *(each.says for each in remaining[:1]))
        if remaining:
            return ((Outages.untreated if is_untreated else Outages.not_cured)(remaining[0].says),)
        hidden = find_symptoms(samples_of(run), members_of(run))
        return (
            Outages.cured() if self._is_diagnosed(response) else Outages.cured_anyway(),
            *(Outages.left_over(each.says) for each in hidden[:1]),
            *([Outages.one_fewer()] if len(members_of(run)) < len(members_of(self._run)) else []),
        )

    def _show(self, run: MeteredRun, title: str) -> Demonstration:
        cluster = run.reading.cluster
        expect = f"expect metrics.elections = {cluster.elections} and metrics.commits = {cluster.commits}"
        caption = Outages.caption_healthy() if isinstance(self._cause, NoFault) else Outages.caption()
        return Demonstration(title, caption, "\n".join([*run.lines, expect, ""]), self._start)


def _response(cause: str, servers: Sequence[str], action: str) -> Response:
    return {"answer": cause, "servers": list(servers), "action": action}


def _describe(settings: Settings) -> tuple[str, ...]:
    low, high = map(told_duration, settings.election_timeout)
    snapshots = Outages.snapshots(count=settings.snapshot_every, kept=settings.snapshot_trailing)
    return (
        Outages.timeouts(low=low, high=high),
        Outages.heartbeat(told_duration(settings.heartbeat)),
        snapshots if settings.snapshot_every else Outages.no_snapshots(),
        Outages.no_pre_vote(),
    )


def _add_oddity(run: MeteredRun, random: SeededRandom, kind: type[OutageCause]) -> str:
    """Make the cluster unusual in a harmless way, and return the sentence that explains it."""
    other = random.pick([server for server in run.servers if server != leader(run.world)])
    oddities = ["handover"]
    if kind not in (causes.FrequentSnapshots, causes.CannotCatchUp):
        oddities.append("compaction")
    if kind in (causes.LeaderDisk, causes.SlowDisk, causes.HangingDisk, causes.RemovedServer, NoFault):
        oddities += ["distant", "distant"]
    match random.pick(oddities):
        case "handover":
            run.wait(_START_SAMPLES + 4)
            run.do(f"transfer {server_name(other)}")
            return Causes.handover()
        case "compaction":
            run.do(f"set snapshot_every={4 * run.world.settings.load} snapshot_trailing={MANY_ENTRIES}")
            return Causes.compaction()
        case _:
            run.do(*run.links(other, "link {own}-{other} latency=15ms..20ms"))
            return Causes.distant(server_name(other))


def create_outage(random: SeededRandom, kind: type[OutageCause], level: int, edition: int = EDITION) -> Outage | None:
    """Create a problem with a given cause. Return None if the charts do not show it clearly, or if its cure fails."""
    servers = [server_name(number) for number in range(1, 4 if level == 1 else 6)]
    settings = f"timing=wan latency={LATENCY} fsync={FSYNC} blocking_disk=on load={random.between(5, 6)}"
    seed = random.between(1, 1_000_000)
    run = MeteredRun(f"cluster {' '.join(servers)} edition={edition} seed={seed} {settings} {kind.settings}".rstrip())
    run.do(f"timeout {random.pick(servers)}")
    run.wait(1)
    oddity = _add_oddity(run, random, kind) if level == 3 else ""
    run.wait(_START_SAMPLES + _CALM_SAMPLES - len(run.meter.readings))
    start = run.world.position
    cause = kind(run, random, level)
    run.wait(_SICK_SAMPLES)
    evidence = cause.evidence(Charts(run, cause.since_us), (*cause.servers, "")[0])
    problem = Outage(run, start, cause, evidence, level, oddity) if evidence is not None else None
    return problem if problem is not None and problem.is_decidable else None
