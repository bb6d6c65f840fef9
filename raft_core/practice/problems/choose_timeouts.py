"""The student chooses election timeouts for a network, and says what they can and cannot guarantee (5.6)."""

from dataclasses import dataclass, replace
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.fields import ChoiceField, FieldOption, Response, as_number
from raft_core.practice.misconceptions.durability import ACKNOWLEDGES_BEFORE_FSYNC
from raft_core.practice.misconceptions.timing import (
    EXPECTS_A_DEADLINE,
    IGNORES_ELECTION_TIME,
    IGNORES_JITTER,
    IGNORES_LOST_HEARTBEATS,
    TIMING_AFFECTS_SAFETY,
)
from raft_core.practice.number_field import NumberField
from raft_core.practice.pictures import TablePicture
from raft_core.practice.problem import Demonstration, Hints, Level, Misconception, Problem, ProblemType, Verdict
from raft_core.practice.timeout_runs import NetworkTimes


class ChooseTimeoutsTexts(Texts):
    """The texts of `choose-timeouts`."""

    title = Text("Choose the timeouts")
    summary = Text("Find the election timeouts that suit a network, and say what they guarantee.")
    level_1 = Text("Variable delays, and no message loss.")
    level_2 = Text("Some heartbeats get lost.")
    level_3 = Text("Slow disks and long links: an election may outlast the gap between heartbeats.")
    question = Text(
        "Find the widest range of election timeouts for three servers with exact clocks. A follower that has heard "
        "from the leader must never time out while that leader runs. A lone candidate must always get its votes before "
        "it times out again. If the leader crashes, every follower's timer must run out within {deadline} ms of the "
        "crash."
    )
    note = Text(
        "An adversary chooses each delay within its range. A candidate restarts its timer, writes to disk, and then "
        "asks for votes. A voter writes to disk before it replies. Only heartbeats can get lost, and they need no disk "
        "write. Nothing else takes time."
    )
    network = Text("The network")
    value = Text("value")
    delay = Text("One-way delay of a message")
    heartbeat = Text("Time between heartbeats")
    lost = Text("Heartbeats lost in a row, at most")
    disk = Text("Disk write")
    ms = Text("{ms} ms")
    range = Text("{low} to {high} ms")
    lower_label = Text("Every timeout must be longer than")
    upper_label = Text("and at most")
    guarantee_label = Text("{event} What does Raft guarantee then?")
    neither = Text("Not even safety")
    safety = Text("Only safety: it does not promise a leader, not even a likely one")
    eventually = Text("Safety, and a leader with probability 1, but by no fixed time")
    deadline = Text("Safety, and a leader by a time that you can compute")
    silence = Text(
        "Heartbeats that arrive are sent up to {count} × {heartbeat} ms apart. A slow one after a fast one adds "
        "{slowest} − {fastest} ms. So the longest silence is {ms} ms."
    )
    election = Text("An election takes two disk writes and two messages: 2 × {disk} + 2 × {slowest} = {ms} ms.")
    lower = Text("A timeout must be longer than both, so it must exceed {ms} ms.")
    upper = Text(
        "The last heartbeat can arrive {slowest} ms after the crash and restart the timer. That leaves "
        "{deadline} − {slowest} = {ms} ms."
    )
    narrow = Text("Your limit of {ms} ms meets the requirements, but the range can be wider.")
    holds = Text("Suppose that you draw each timeout at random from your range, and the leader crashes.")
    holds_why = Text(
        "The other two may time out together and split the vote any number of times. Each round has a chance of "
        "succeeding, so one eventually does, with probability 1."
    )
    late = Text(
        "Suppose that you draw each timeout at random from your range, but the network meets these bounds only "
        "from some unknown day on."
    )
    late_why = Text(
        "Until that day, any election may fail. After that, each round has a chance of succeeding. This is partial "
        "synchrony, which Raft needs only for progress."
    )
    unbounded = Text("Suppose that the table is wrong, and messages can be delayed for any time.")
    unbounded_why = Text(
        "Every vote may arrive just after its candidate has timed out, forever. No algorithm rules this out with "
        "certainty (FLP), but late messages never break safety."
    )
    equal = Text("Suppose that all servers always use the same timeout from your range.")
    equal_why = Text(
        "The adversary can keep the servers in lockstep. They time out together, vote for themselves, and repeat that "
        "in every term. Nothing unsafe happens."
    )
    majority = Text("Suppose that two of the three servers crash for good.")
    majority_why = Text("One server isn't a majority, so it never wins. It also never commits anything wrong.")
    lying = Text("Suppose that the disks are fast only because they confirm writes which a crash can still lose.")
    lying_why = Text("A server can then forget a vote or an acknowledged entry. No timeout makes up for that.")
    staggered = Text(
        "Suppose that the leader crashes when all logs are equal, and that nothing is random: one of the two others "
        "always uses a timeout from your range, and the other one twice that timeout."
    )
    staggered_why = Text(
        "They may split the vote once. Then one timer expires a full timeout before the other. Elections take less "
        "time, so that server wins. This requires bounded delays and exact clocks, which Raft doesn't assume."
    )
    watch_silence = Text("Watch the longest silence")
    silence_caption = Text(
        "The timeout is {ms} ms. After a fast heartbeat, S2 waits for the next one as long as the network allows."
    )
    watch_election = Text("Watch the slowest election")
    election_caption = Text("The timeout is {ms} ms. S1 asks for votes, and every message is as slow as it can be.")
    watch_crash = Text("Watch the leader crash")
    crash_caption = Text("The timeout is {ms} ms. S1 sends a slow heartbeat and crashes. The run ends at the deadline.")
    watch_event = Text("Watch what can happen then")
    hint_look = Text(
        "Each requirement has one worst case. Draw a timeline for a follower and mark when heartbeats are sent and "
        "when they arrive."
    )
    hint_rule = Text(
        "A timer restarts when a heartbeat arrives, not when it's sent. So the timeout must exceed the longest gap "
        "between arrivals, and the longest election. For the guarantee, ask which assumption fails: progress needs "
        "timing and a majority (§5.6), and safety needs servers that remember what they wrote (Figure 2)."
    )
    hint_step = Text(
        "Suppose a heartbeat is sent at 0 ms and arrives at {fastest} ms. The next one to get through may be sent as "
        "late as {sent} ms. What's the latest it can arrive?"
    )
    hint_election = Text(
        "The longest silence is {silence} ms. Compare it with the slowest election: a write of {disk} ms and a message "
        "of {slowest} ms, and then the same on the way back. Which is longer?"
    )


_T: Final = ChooseTimeoutsTexts
_NEITHER, _SAFETY, _EVENTUALLY, _DEADLINE = "neither", "safety", "eventually", "deadline"
_GUARANTEES: Final = (
    FieldOption(_NEITHER, _T.neither()),
    FieldOption(_SAFETY, _T.safety()),
    FieldOption(_EVENTUALLY, _T.eventually()),
    FieldOption(_DEADLINE, _T.deadline()),
)
_ABOUT_GUARANTEES: Final = (EXPECTS_A_DEADLINE, TIMING_AFFECTS_SAFETY)
_LEVELS: Final = (
    Level(_T.level_1(), (IGNORES_JITTER, *_ABOUT_GUARANTEES)),
    Level(_T.level_2(), (IGNORES_LOST_HEARTBEATS, IGNORES_JITTER, *_ABOUT_GUARANTEES)),
    Level(_T.level_3(), (IGNORES_ELECTION_TIME, *_ABOUT_GUARANTEES)),
)
_MAX_MS: Final = 9_999


@dataclass(frozen=True)
class _Event:
    """A change of the assumptions, with what Raft then guarantees, the reason, and a run that illustrates it."""

    says: str
    guarantee: str
    why: str
    script: str
    topic: str = topics.TIMING


_CLUSTER: Final = "cluster S1 S2 S3 timing=classroom"
_STUCK: Final = "run 20s\nexpect leader = none and safety_violations = 0\n"
_ELECTED: Final = "run until leader != none within 60s\nexpect safety_violations = 0\n"
_HOLDS: Final = _Event(
    _T.holds(),
    _EVENTUALLY,
    _T.holds_why(),
    f"{_CLUSTER}\ntimeout S1\nsettle\ncrash S1\ntimeout S2; timeout S3\n{_ELECTED}",
)
_LYING: Final = _Event(
    _T.lying(),
    _NEITHER,
    _T.lying_why(),
    ACKNOWLEDGES_BEFORE_FSYNC.harm.script if ACKNOWLEDGES_BEFORE_FSYNC.harm else "",
    topics.DURABILITY,
)
EVENTS: Final = (
    _HOLDS,
    _Event(_T.late(), _EVENTUALLY, _T.late_why(), f"{_CLUSTER} latency=5s\n{_STUCK}set latency=300ms\n{_ELECTED}"),
    _Event(_T.unbounded(), _SAFETY, _T.unbounded_why(), f"{_CLUSTER} latency=5s\n{_STUCK}"),
    _Event(_T.equal(), _SAFETY, _T.equal_why(), f"{_CLUSTER} election_timeout=3s latency=300ms\n{_STUCK}"),
    _Event(_T.majority(), _SAFETY, _T.majority_why(), f"{_CLUSTER}\ncrash S2; crash S3\n{_STUCK}"),
    _LYING,
    _Event(
        _T.staggered(),
        _DEADLINE,
        _T.staggered_why(),
        # All servers share one setting, so a clock at half speed stands for the longer timeout.
        f"{_CLUSTER} election_timeout=3s latency=300ms\nclock S3 rate=0.5\ntimeout S1\nsettle\ncrash S1\n"
        "timeout S2; timeout S3\nrun until leader = S2 within 4s\nexpect S2.term = 3\n",
    ),
)


class ChooseTimeouts(Problem):
    """A network, and a change of the assumptions. The simulator runs the worst cases on both sides of each bound.

    The tests also simulate the change on this network.
    """

    def __init__(self, network: NetworkTimes, event: _Event, level: Level) -> None:
        self._network, self._event, self._level = network, event, level
        for offset in (-1, 1):
            network.run_silence(network.silence + offset)
            network.run_election(network.election + offset)
            network.run_crash(network.upper_bound + offset)

        rows = (
            (_T.delay(), _T.range(low=network.fastest, high=network.slowest)),
            (_T.heartbeat(), _T.ms(network.heartbeat)),
            (_T.lost(), str(network.lost)),
            (_T.disk(), _T.ms(network.disk)),
        )
        self.question = _T.question(network.deadline)
        self.picture = TablePicture((_T.network(), _T.value()), rows, _T.note())
        self.fields = (
            NumberField(label=_T.lower_label(), highest=_MAX_MS, unit="ms"),
            NumberField(name="longest", label=_T.upper_label(), highest=_MAX_MS, unit="ms"),
            ChoiceField(name="guarantee", label=_T.guarantee_label(event.says), options=_GUARANTEES),
        )
        self.solution = {"answer": network.lower_bound, "longest": network.upper_bound, "guarantee": event.guarantee}

    def hints(self) -> Hints:
        network = self._network
        step = _T.hint_step(fastest=network.fastest, sent=(network.lost + 1) * network.heartbeat)
        if network.election > network.silence:
            step = _T.hint_election(silence=network.silence, disk=network.disk, slowest=network.slowest)
        return Hints(_T.hint_look(), _T.hint_rule(), step)

    def respond_with(self, misconception: Misconception) -> Response:
        network, event = self._network, self._event
        lower = {
            IGNORES_JITTER: max((network.lost + 1) * network.heartbeat, network.election),
            IGNORES_LOST_HEARTBEATS: replace(network, lost=0).lower_bound,
            IGNORES_ELECTION_TIME: network.silence,
        }.get(misconception, network.lower_bound)
        guarantee = event.guarantee
        if misconception is EXPECTS_A_DEADLINE and event is not _LYING:
            guarantee = _DEADLINE
        elif misconception is TIMING_AFFECTS_SAFETY and event is not _HOLDS:
            guarantee = _NEITHER
        return {**self.solution, "answer": lower, "guarantee": guarantee}

    def is_correct(self, response: Response) -> bool:
        return response == self.solution

    def judge(self, response: Response) -> Verdict:
        network = self._network
        wrong = [name for name in self.solution if response[name] != self.solution[name]]
        values = vars(network) | {"count": network.lost + 1}
        sentences = {
            "answer": (
                _T.silence(**values, ms=network.silence),
                _T.election(**values, ms=network.election),
                _T.lower(network.lower_bound),
            ),
            "longest": (_T.upper(**values, ms=network.upper_bound),),
            "guarantee": (self._event.why,),
        }
        explanation = tuple(sentence for name in wrong or sentences for sentence in sentences[name])
        limits = [as_number(response[name]) for name in wrong if name != "guarantee"]
        narrow = tuple(_T.narrow(ms) for ms in limits if network.lower_bound < ms < network.upper_bound)
        shown = tuple(self._show(name, response) for name in wrong or ("answer", "guarantee"))
        rules = self._level.recognised
        mistake = next(
            (each for name in wrong for each in rules if self.respond_with(each)[name] == response[name]), None
        )
        topic = self._event.topic if wrong == ["guarantee"] else topics.SPLIT_VOTES
        return Verdict(not wrong, (*narrow, *explanation), shown, mistake, topic=topic)

    def _show(self, name: str, response: Response) -> Demonstration:
        """Run the worst case with the student's timeout if that fails, and otherwise with the tightest that works."""
        network = self._network
        if name == "guarantee":
            return Demonstration(_T.watch_event(), self._event.why, self._event.script)
        given = as_number(response[name])
        if name == "longest":
            ms = given if given > network.upper_bound else network.upper_bound - 1
            (run, start), title, caption = network.run_crash(ms), _T.watch_crash, _T.crash_caption
            return run.demonstration(title(), caption(ms), start)
        # A timeout of a few milliseconds would fill the run with elections.
        ms = max(given, network.lower_bound // 2) if given < network.lower_bound else network.lower_bound + 1
        if network.silence > network.election:
            (run, start), title, caption = network.run_silence(ms), _T.watch_silence, _T.silence_caption
        else:
            (run, start), title, caption = network.run_election(ms), _T.watch_election, _T.election_caption
        return run.demonstration(title(), caption(ms), start)


def generate(random: SeededRandom, number: int, events: tuple[_Event, ...] = EVENTS) -> Problem:
    """Generate a network, and a question about one of `events`."""
    is_election_longer = number == 3 and random.happens(65)
    while True:
        fastest, heartbeat = 5 * random.between(1, 6), 10 * random.between(5, 20)
        slowest = fastest + 5 * random.between(2, 24 if number == 3 else 8)
        lost = (0, random.between(1, 3), random.between(0, 2))[number - 1]
        disk = 5 * random.between(2, 12) if number == 3 else random.between(1, 5)
        network = NetworkTimes(fastest, slowest, heartbeat, lost, disk, 0)
        # Heartbeats must not overtake each other.
        is_clear = slowest - fastest < heartbeat and network.election != network.silence
        if is_clear and (network.election > network.silence) == is_election_longer:
            deadline = 100 * ((3 * network.lower_bound // 2 + slowest) // 100 + random.between(1, 4))
            return ChooseTimeouts(replace(network, deadline=deadline), random.pick(events), _LEVELS[number - 1])


TYPE: Final = ProblemType(
    name="choose-timeouts",
    title=_T.title(),
    summary=_T.summary(),
    outcomes=(1,),
    scenario=topics.TIMING,
    order=135,
    levels=_LEVELS,
    generate=generate,
)
