"""An incident as a problem: the student diagnoses a hidden fault, treats it, and watches the metrics respond."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId, server_name, server_names, server_number
from raft_core.metrics import WINDOW_INTERVALS, baseline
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
from raft_core.practice.outages.run import MeteredRun
from raft_core.practice.problem import Demonstration, Hints, Misconception, Problem, Verdict
from raft_core.practice.released.incidents.causes import (
    CAUSES,
    CannotCatchUp,
    Cause,
    Evidence,
    FlappingLink,
    FrequentSnapshots,
    HangingDisk,
    NoFault,
    OneWayLink,
    RemovedServer,
    ShortTimeouts,
    SlowDisk,
    SlowNetwork,
)
from raft_core.practice.released.incidents.picture import MetricsPicture
from raft_core.practice.released.incidents.symptoms import Symptom, find_symptoms
from raft_core.practice.released.incidents.treatments import MANY_ENTRIES, STEADY_INTERVALS, TREATMENTS, treat
from raft_core.script.predicate.view import leader
from raft_core.units import format_range


class OnCallTexts(Texts):
    """The texts of `on-call`."""

    question = Text(
        "You are on call for this cluster, which gets {load} writes per second. At most one thing is wrong. "
        "Find it, and make every member healthy again."
    )
    cause_label = Text("What is the cause?")
    servers_label = Text("Select the faulty servers, or none if all are alike")
    treatment_label = Text("What do you do?")
    marking = Text("Accept these diagnoses: {diagnoses}. Accept every treatment that removes all symptoms for good.")
    also_right = Text("Your diagnosis describes this fault too.")
    faulty_are = Text("The cause is right, but the fault is on {servers}.")
    none_faulty = Text("The cause is right, but no particular server is at fault.")
    cured = Text("The treatment works: the symptoms are gone.")
    cured_anyway = Text("Your treatment removed the symptoms, although your diagnosis was wrong.")
    not_cured = Text("Your treatment did not cure the cluster. {symptom}")
    untreated = Text("Without a treatment, the problem remains. {symptom}")
    needless = Text("The cluster needed no treatment, and every change is a risk.")
    distant = Text("One oddity was harmless: {server} is farther away than the others.")
    lossy = Text("One oddity was harmless: all links lose a few messages, which the leader sends again.")
    handover = Text("One oddity was harmless: the first change of leader was a planned handover.")
    compaction = Text("One oddity was harmless: the servers take a snapshot now and then.")
    watch_yours = Text("Watch your treatment in the lab")
    watch_run = Text("Watch the cluster in the lab")
    watch_cure = Text("Watch the cure in the lab")
    caption = Text("The run starts where the charts do. Follow it in the Metrics tab.")

    hint_look = Text(
        "Go through the charts one by one. Compare the servers with each other, and with the healthy value."
    )
    hint_rule = Text(
        "If one server stands out, the fault is in its disk, its links or its membership. If all are off alike, it "
        "is in a setting or the network. Elections and lag are effects, so look for what causes them."
    )
    hint_step = Text("Start from this symptom, and look for a value that explains it. {symptom}")
    hint_healthy = Text(
        "Start with the cluster: it commits, and has no elections. Now check whether any server falls far outside "
        "the healthy values."
    )


BASIC_CAUSES: Final[tuple[type[Cause], ...]] = (
    SlowDisk,
    SlowDisk,
    HangingDisk,
    OneWayLink,
    ShortTimeouts,
    FrequentSnapshots,
    NoFault,
)
# The causes that disturb the leader are the hardest to tell apart, and a follower's slow disk is the easiest to
# overlook, so they come more often.
ALL_CAUSES: Final[tuple[type[Cause], ...]] = (
    *(each for each in CAUSES.values() if each is not SlowNetwork),
    FlappingLink,
    OneWayLink,
    RemovedServer,
    SlowDisk,
)
_TOPICS: Final[Mapping[type[Cause], str]] = {
    SlowDisk: topics.SLOW_COMMITS,
    HangingDisk: topics.SLOW_COMMITS,
    FlappingLink: topics.FAULTY_LINKS,
    OneWayLink: topics.DISRUPTION,
    ShortTimeouts: topics.FREQUENT_ELECTIONS,
    SlowNetwork: topics.FREQUENT_ELECTIONS,
    RemovedServer: topics.REMOVED_SERVERS,
    FrequentSnapshots: topics.SNAPSHOTS,
    CannotCatchUp: topics.SNAPSHOTS,
}
_LOADS: Final = {"lan": (10, 13), "wan": (4, 5)}
_HEALTHY_INTERVALS: Final = 4
_SICK_INTERVALS: Final = 13
_ATTEMPTS: Final = 6


class OnCall(Problem):
    """A run with a fault. Each response continues it with the chosen treatment."""

    def __init__(self, run: MeteredRun, start: int, cause: Cause, evidence: Evidence, level: int) -> None:
        self._run, self._start, self._cause, self._evidence = run, start, cause, evidence
        self._treated: dict[tuple[str, tuple[ServerId, ...]], MeteredRun] = {}
        self.question = OnCallTexts.question(run.world.settings.load)
        self.picture = _picture(run)
        causes = [each for each in CAUSES.values() if level > 1 or each in (*BASIC_CAUSES, SlowNetwork)]
        self.fields = (
            ServersField(name="servers", label=OnCallTexts.servers_label(), options=tuple(_names(run.servers))),
            ChoiceField(label=OnCallTexts.cause_label(), options=tuple(FieldOption(c.name, c.label) for c in causes)),
            ChoiceField(
                name="treatment",
                label=OnCallTexts.treatment_label(),
                options=tuple(FieldOption(name, label) for name, label in TREATMENTS.items()),
            ),
        )
        self.solution = _response(cause.name, cause.servers, cause.treatment)
        if not isinstance(cause, NoFault):
            self.marking = OnCallTexts.marking(
                listed([*dict.fromkeys(CAUSES[name].label for name, _ in cause.diagnoses)])
            )

    def hints(self) -> Hints:
        symptoms = find_symptoms(self._run.reading, self._cause.members)
        step = OnCallTexts.hint_step(symptoms[0].says) if symptoms else OnCallTexts.hint_healthy()
        return Hints(OnCallTexts.hint_look(), OnCallTexts.hint_rule(), step)

    def respond_with(self, misconception: Misconception) -> Response:
        cause, reading, name = self._cause, self._run.reading, str(self.solution["answer"])
        healthy_ms = baseline(reading).cluster.commit_p50_ms or 0
        is_slow = (reading.cluster.commit_p50_ms or 0) > 1.5 * healthy_ms
        is_troubled = is_slow or reading.cluster.elections > 0 or not reading.cluster.commits
        if misconception is READS_ONLY_THE_CLUSTER and not is_troubled:
            return _response(NoFault.name, (), NoFault.treatment)
        if misconception is BLAMES_THE_TIMEOUTS and is_troubled:
            return _response(ShortTimeouts.name, (), ShortTimeouts.treatment)
        if misconception is BLAMES_THE_LEADER and not isinstance(cause, NoFault):
            return _response(name, (leader(self._run.world) or cause.leader,), cause.treatment)
        if misconception is RESTARTS_FIRST and not isinstance(cause, NoFault):
            return _response(name, cause.servers, "restart")
        return self.solution

    def is_correct(self, response: Response) -> bool:
        if not self._is_diagnosed(response):
            return False
        if isinstance(self._cause, NoFault):
            return response["treatment"] == NoFault.treatment
        return not self._symptoms(self._after(response))

    def judge(self, response: Response) -> Verdict:
        run, correct = self._after(response), self.is_correct(response)
        symptoms = self._symptoms(run)
        explanation = (*self._explain_diagnosis(response), *self._explain_treatment(response, symptoms))
        picture = replace(
            _picture(run),
            treated_at_us=self._run.now_us,
            evidence=self._evidence.cells,
            symptoms=tuple(symptom.cell for symptom in symptoms),
        )
        misconception = None if correct else self._diagnose(response)
        shown, topic = self._demonstrations(run, symptoms), _TOPICS.get(type(self._cause), "")
        return Verdict(correct, explanation, shown, misconception, picture=picture, topic=topic)

    def _is_diagnosed(self, response: Response) -> bool:
        return (response["answer"], _servers(response)) in self._cause.diagnoses

    def _diagnose(self, response: Response) -> Misconception | None:
        """Return the misconception behind a wrong diagnosis, whatever the treatment, or else behind the treatment."""
        if self._is_diagnosed(response):
            return self.diagnose(response, MISTAKES)
        for each in MISTAKES:
            if {**self.respond_with(each), "treatment": response["treatment"]} == response:
                return each
        return None

    def _after(self, response: Response) -> MeteredRun:
        key = str(response["treatment"]), _servers(response)
        if key not in self._treated:
            self._treated[key] = treat(self._run, *key, self._cause.members)
        return self._treated[key]

    def _symptoms(self, run: MeteredRun) -> list[Symptom]:
        """Return the symptoms of the latest reading that has any, among those that must be free of them."""
        found = (find_symptoms(each, self._cause.members) for each in reversed(run.meter.readings[-STEADY_INTERVALS:]))
        return next(filter(None, found), [])

    def _explain_diagnosis(self, response: Response) -> tuple[str, ...]:
        cause, sentences = self._cause, self._evidence.sentences
        if self._is_diagnosed(response):
            return (
                sentences if response["answer"] == self.solution["answer"] else (*sentences, OnCallTexts.also_right())
            )
        if all(response["answer"] != name for name, _ in cause.diagnoses):
            return CAUSES[str(response["answer"])].sign, *sentences
        where = OnCallTexts.faulty_are(server_names(cause.servers)) if cause.servers else OnCallTexts.none_faulty()
        return where, *sentences

    def _explain_treatment(self, response: Response, symptoms: list[Symptom]) -> tuple[str, ...]:
        is_untreated = response["treatment"] == NoFault.treatment
        if isinstance(self._cause, NoFault):
            return () if is_untreated else (OnCallTexts.needless(), *(symptom.says for symptom in symptoms[:1]))
        if not symptoms:
            return (OnCallTexts.cured() if self._is_diagnosed(response) else OnCallTexts.cured_anyway(),)
        return ((OnCallTexts.untreated if is_untreated else OnCallTexts.not_cured)(symptoms[0].says),)

    def _demonstrations(self, run: MeteredRun, symptoms: list[Symptom]) -> tuple[Demonstration, ...]:
        if isinstance(self._cause, NoFault):
            return (self._show(run, OnCallTexts.watch_run()),)
        cure = self._show(self._after(self.solution) if symptoms else run, OnCallTexts.watch_cure())
        return (self._show(run, OnCallTexts.watch_yours()), cure) if symptoms else (cure,)

    def _show(self, run: MeteredRun, title: str) -> Demonstration:
        cluster = run.reading.cluster
        expect = f"expect metrics.elections = {cluster.elections} and metrics.commits = {cluster.commits}"
        return Demonstration(title, OnCallTexts.caption(), "\n".join([*run.lines, expect, ""]), self._start, "metrics")


def _names(servers: list[ServerId] | tuple[ServerId, ...]) -> list[str]:
    return [server_name(server) for server in servers]


def _servers(response: Response) -> tuple[ServerId, ...]:
    return tuple(server_number(name) for name in as_names(response["servers"]))


def _response(cause: str, servers: tuple[ServerId, ...], treatment: str) -> Response:
    return {"servers": _names(servers), "answer": cause, "treatment": treatment}


def _picture(run: MeteredRun) -> MetricsPicture:
    """Return a picture of the readings whose window no longer contains the first election."""
    return MetricsPicture.from_readings(
        [each for each in run.meter.readings if each.time_us > run.window_us + run.interval_us]
    )


def _add_oddity(run: MeteredRun, random: SeededRandom, cause: type[Cause]) -> str:
    """Make the cluster differ from the baseline in a harmless way, and return the sentence that explains it."""
    settings, chief = run.world.settings, leader(run.world)
    other = random.pick([server for server in run.servers if server != chief])
    oddities = ["handover"]
    if cause not in (FrequentSnapshots, CannotCatchUp):
        oddities += ["lossy", "compaction"]
    if cause in (SlowDisk, HangingDisk, RemovedServer, NoFault):
        oddities += ["distant", "distant"]
    match random.pick(oddities):
        case "handover":
            run.do(f"transfer {server_name(other)}")
            return OnCallTexts.handover()
        case "lossy":
            run.do(f"set loss={random.between(2, 3)}%")
            return OnCallTexts.lossy()
        case "compaction":
            every = settings.load * run.window_us // 1_000_000
            run.do(f"set snapshot_every={every} snapshot_trailing={MANY_ENTRIES}")
            return OnCallTexts.compaction()
        case _:
            latency = format_range((settings.latency[1] * 3 // 2, settings.latency[1] * 2))
            run.do(*run.links(other, f"link {{own}}-{{other}} latency={latency}"))
            return OnCallTexts.distant(server_name(other))


def create_incident(random: SeededRandom, kind: type[Cause], level: int) -> OnCall | None:
    """Create a problem with a given cause. Return None if it is unclear, or if the usual treatment fails."""
    servers = _names(list(range(1, 4 if level == 1 else 6)))
    timing = random.pick(list(_LOADS))
    settings = f"seed={random.between(1, 1_000_000)} timing={timing} load={random.between(*_LOADS[timing])}"
    run = MeteredRun(f"cluster {' '.join(servers)} {settings} edition=2")
    run.do(f"timeout {random.pick(servers)}")
    run.wait(WINDOW_INTERVALS + 2)
    start = run.world.position
    oddity = (_add_oddity(run, random, kind),) if level == 3 else ()
    run.wait(_HEALTHY_INTERVALS)
    cause = (SlowNetwork if kind is ShortTimeouts and random.happens(50) else kind)(run, random, level)
    run.wait(_SICK_INTERVALS)
    evidence = cause.evidence(run.reading)
    if evidence is None or (kind is not NoFault and not find_symptoms(run.reading, cause.members)):
        return None
    problem = OnCall(run, start, cause, Evidence((*evidence.sentences, *oddity), evidence.cells), level)
    return problem if problem.is_correct(problem.solution) else None


def generate(random: SeededRandom, level: int) -> OnCall | None:
    """Generate a problem of the versions 2 to 4."""
    # Retry the same cause, so that those that often show unclearly do not become rare.
    kind = random.pick(BASIC_CAUSES if level == 1 else ALL_CAUSES)
    return next(filter(None, (create_incident(random, kind, level) for _ in range(_ATTEMPTS))), None)


def generate_first(random: SeededRandom, level: int) -> Problem | None:
    """Generate the same incident without the option of a slow network, which short timeouts then stand for."""
    if (problem := generate(random, level)) is None:
        return None
    servers, causes, treatments = problem.fields
    if isinstance(causes, ChoiceField):
        options = tuple(each for each in causes.options if each.value != SlowNetwork.name)
        problem.fields = servers, replace(causes, options=options), treatments
    if problem.solution["answer"] == SlowNetwork.name:
        problem.solution = {**problem.solution, "answer": ShortTimeouts.name}
    return problem
