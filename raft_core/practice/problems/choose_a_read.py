"""The student picks the fastest way to read that is safe with the given clocks and pauses (dissertation 6.4)."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from itertools import count
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId, server_name
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.documents import Json
from raft_core.practice.fields import ChoiceField, Field, FieldOption, Response, ServersField, as_names
from raft_core.practice.leases import FSYNC_MS, LEADER, LeaseRun, LeaseSetup, LeasesPicture
from raft_core.practice.misconceptions.reads import (
    FEARS_ANY_DRIFT,
    FEARS_ANY_PAUSE,
    IGNORES_LEADER_CLOCK,
    MOST_CLOCKS_SUFFICE,
    READ_WAITS_FOR_ALL,
    READS_BEFORE_OWN_COMMIT,
    READS_NEED_THE_LOG,
    TRUSTS_OWN_STATE,
)
from raft_core.practice.number_field import NumberField
from raft_core.practice.problem import Demonstration, Hints, Level, Misconception, Problem, ProblemType, Verdict
from raft_core.practice.recorder import PAUSE, Recorder, ScriptFailedError


class ChooseAReadTexts(Texts):
    """The texts of `choose-a-read`."""

    title = Text("Choose a read")
    summary = Text("Pick the fastest way to read that is safe with these clocks, pauses and links.")
    level_1 = Text("Three servers, and the leader's clock is correct.")
    level_2 = Text("Five servers at different distances, and any clock may drift.")
    level_3 = Text("Five servers, with pauses and new leaders.")
    question = Text("{situation} Any link may fail at any time. Syncing a disk takes {fsync} ms.\n{requirement}")
    assumptions = Text(
        "{situation} All followers have its log, and it writes to its disk while it sends. "
        "Suppose that its lease and all promises start with the same heartbeat."
    )
    leads = Text("S1 leads, and has committed an entry of its term.")
    pauses = Text("{leader} Its process may pause for up to {seconds} s, while its clock keeps running.")
    suspends = Text("{leader} Its virtual machine may be suspended for {seconds} s, which also stops its clock.")
    is_new = Text("S1 has just been elected. It appends no no-op entry, and no client is writing.")
    fresh = Text("Reads must be linearizable.")
    fresh_at = Text("Reads must be linearizable, and {server} must answer them, to take load off S1.")
    stale_at = Text("Reads may be out of date, and {server} must answer them, to take load off S1.")
    label = Text("Which is the fastest way to read that meets this requirement?")
    early_label = Text("Select every follower whose promise can end before S1's lease does, if any")
    time_label = Text("How long does the server take to answer such a read, while nothing fails?")
    local = Text("Local read: {server} answers from its own state")
    lease = Text("Lease read at S1")
    index = Text("Read-index at S1")
    follower = Text("Follower read: {server} gets a read index from S1, without leases")
    log = Text("Read through the log")
    local_is_stale = Text("If {server} is cut off, it misses new writes, and a local read returns a stale value.")
    local_suffices = Text("Stale values are allowed, so {server} doesn't need any messages: 0 ms.")
    not_there = Text("S1 would answer that read, but the answer must come from {server}.")
    slower = Text("That's safe, but it takes {ms} ms, and there is a faster way.")
    never_answers = Text("That read waits for S1 to commit an entry from its own term, and nobody appends one.")
    lease_breaks = Text(
        "In real time, S1's lease can last {lease} s, but {server}'s promise lasts only {promise} s. {server} can be "
        "elected and commit a write while S1 still answers reads."
    )
    lease_holds = Text(
        "In real time, S1's lease lasts {lease} s, and the shortest promise, {server}'s, lasts {promise} s. "
        "So nobody can be elected during the lease."
    )
    is_early = Text("{server}'s promise lasts {promise} s in real time, less than the lease's {lease} s.")
    is_not_early = Text("{server}'s promise lasts {promise} s in real time, more than the lease's {lease} s.")
    lease_cost = Text("A lease read doesn't need any messages: 0 ms.")
    index_cost = Text("Read-index doesn't rely on clocks. It waits until a majority has answered a heartbeat: {ms} ms.")
    follower_cost = Text(
        "{server} asks S1 for a read index ({trip} ms round trip), and S1 waits until a majority has answered a "
        "heartbeat ({majority} ms): {ms} ms."
    )
    log_cost = Text(
        "S1 can commit in its term only by appending the read itself. That takes a round trip to a majority "
        "({majority} ms) and a disk sync ({fsync} ms): {ms} ms."
    )
    watch_stale = Text("Watch the stale read")
    watch_lease = Text("Watch the lease hold")
    watch_wait = Text("Watch the read wait")
    watch_right = Text("Watch the right way")
    lease_caption = Text(
        "S1's lease depends on a bare majority that includes {server}. Then S1 is cut off, {server} is elected and "
        "commits x = 2, and S1 still answers 1."
    )
    holds_caption = Text(
        "S1 is cut off, and {server} starts an election as early as allowed. By then, S1's lease has expired."
    )
    local_caption = Text("{server} is cut off. The others commit x = 2, and {server} still answers 1.")
    wait_caption = Text("S1 hasn't committed anything in its term, so the read times out.")
    right_caption = Text("The client reads x from {server} and gets the answer after {ms} ms.")

    hint_look = Text(
        "First check who must answer, and whether S1 has committed an entry in its term. Then check each clock's rate."
    )
    hint_rule = Text(
        "A lease is safe only if every promise outlasts it in real time. To get real time, divide a clock's time by "
        "its rate. Read-index waits for a round trip to a majority instead. Both need a commit in the leader's term "
        "(diss. 6.4)."
    )
    hint_lease = Text("In real time, S1's lease can last {lease} s. Work out how long each promise lasts and compare.")
    hint_follower = Text("{server} must answer, which leaves two options. Decide whether its own state is good enough.")


_COMMON: Final = (TRUSTS_OWN_STATE, READS_NEED_THE_LOG)
_CLOCKS: Final = (MOST_CLOCKS_SUFFICE, FEARS_ANY_DRIFT)
_FIVE: Final = (*_CLOCKS, IGNORES_LEADER_CLOCK, READ_WAITS_FOR_ALL)
_LEVELS: Final = (
    Level(ChooseAReadTexts.level_1(), _COMMON, occasional=_CLOCKS),
    Level(ChooseAReadTexts.level_2(), _COMMON, needed=5, window=6, occasional=_FIVE),
    Level(
        ChooseAReadTexts.level_3(),
        _COMMON,
        needed=5,
        window=6,
        occasional=(READS_BEFORE_OWN_COMMIT, FEARS_ANY_PAUSE, *_FIVE),
    ),
)
_TIMINGS: Final = ((3000, 20), (3000, 50), (4000, 25), (4000, 60), (5000, 25), (6000, 20), (6000, 50), (6000, 100))
"""Minimum election timeouts and drift bounds that give round leases."""
_RATES: Final = (90, 100, 100, 110, 120, 125, 130, 140, 150, 160, 175, 200, 250)
_RULES_OF_THUMB: Final = (125, 150)
"""The rates from which a student may call a clock too fast without computing the lease."""
_LEADER_RATES: Final = (50, 80, 80, 100, 125)
_ROUND_TRIPS_MS: Final = (10, 20, 30, 40, 50, 60, 80, 100)
_MARGIN_MS: Final = 300
"""The minimum difference between the lease and a promise. It leaves time for an election and a write."""
_MAX_ATTEMPTS: Final = 1_000
"""The number of clusters after which a rule of thumb may work."""
MAX_MS: Final = 999


@dataclass(frozen=True)
class Requirement:
    """The application's requirement. `server` must answer if it is a follower; otherwise any server may."""

    server: ServerId = LEADER
    allows_stale: bool = False


class ChooseARead(Problem):
    """A cluster and a requirement. The simulator measures each way to read, and attacks the lease."""

    def __init__(self, cluster: LeaseSetup, requirement: Requirement, level: Level) -> None:
        self._cluster, self._requirement, self._level = cluster, requirement, level
        self._at_leader = requirement.server == LEADER
        self._server = server_name(requirement.server)
        nearest = min(cluster.followers, key=lambda each: cluster.round_trips_ms[each - 1])
        self._follower = nearest if self._at_leader else requirement.server
        self._weakest = min(cluster.followers, key=cluster.real_ms)
        self._early = _early_followers(cluster)
        self._start = cluster.start()
        self._reads = {way: self._read(way) for way in ("local", "lease", "index", "follower", "log")}

        allowed = {"local"} if requirement.allows_stale else set()
        allowed |= {"follower", "index", "log"} if self._at_leader else {"follower"}
        if self._at_leader and not self._attack[0]:
            allowed.add("lease")
        costs = {way: ms for way, (ms, _) in self._reads.items() if way in allowed and ms is not None}
        self._best = min(costs, key=costs.__getitem__)

        self.question = ChooseAReadTexts.question(
            situation=self._situation(), fsync=FSYNC_MS, requirement=_describe_requirement(requirement)
        )
        self.picture = cluster.picture()
        self.fields = self._create_fields()
        self.solution = self._response(self._best, self._early, costs[self._best])

    def is_correct(self, response: Response) -> bool:
        return response == self.solution

    def hints(self) -> Hints:
        texts, lease = ChooseAReadTexts, f"{round(self._cluster.real_ms(LEADER) / 1000, 2):g}"
        step = texts.hint_lease(lease) if self._at_leader else texts.hint_follower(self._server)
        return Hints(texts.hint_look(), texts.hint_rule(), step)

    def respond_with(self, misconception: Misconception) -> Response:
        cluster, early = self._cluster, self._early
        if misconception in _COMMON:
            way = "local" if misconception is TRUSTS_OWN_STATE else "log"
            return self._response(way, early, self._reads[way][0] or 0)
        if misconception is FEARS_ANY_DRIFT:
            early = [each for each in cluster.followers if each in early or cluster.rates[each - 1] > cluster.rates[0]]
        elif misconception is IGNORES_LEADER_CLOCK:
            early = _early_if_leader_is_correct(cluster)
        elif misconception is FEARS_ANY_PAUSE:
            early = _early_followers(replace(cluster, clock_stops=True))
        tolerated = len(cluster.servers) // 2 if misconception is MOST_CLOCKS_SUFFICE else 0
        way = self._best
        if self._at_leader and (cluster.noop or misconception is READS_BEFORE_OWN_COMMIT):
            way = "index" if len(early) > tolerated else "lease"
        wait_ms = max(cluster.round_trips_ms) if misconception is READ_WAITS_FOR_ALL else self._majority_ms
        extra_ms = {"index": 0, "log": FSYNC_MS, "follower": cluster.round_trips_ms[self._follower - 1]}
        return self._response(way, early, wait_ms + extra_ms[way] if way in extra_ms else 0)

    def judge(self, response: Response) -> Verdict:
        way, correct = str(response["answer"]), self.is_correct(response)
        lease = [self._explain_lease()] if self._at_leader else []
        sentences = [
            *self._explain_way(way),
            *([] if correct else self._explain_early(response)),
            *lease,
            self._explain_cost(),
        ]
        demonstrations = self._show(way), self._show(self._best), *([self._attack[1]] if self._at_leader else [])
        misconception = None
        if not correct:
            # A student who reads locally or through the log has not relied on the other fields.
            by_way = {"local": TRUSTS_OWN_STATE, "log": READS_NEED_THE_LOG}.get(way) if way != self._best else None
            misconception = by_way or self.diagnose(response, self._level.occasional)
        shown = tuple(dict.fromkeys(filter(None, demonstrations)))[:2]
        picture = self._real_time if lease else None
        return Verdict(
            correct,
            tuple(sentences),
            shown,
            misconception,
            picture=picture,
            topic="" if misconception else self._topic(response),
        )

    def _topic(self, response: Response) -> str:
        if response.get("early") != self.solution.get("early"):
            return topics.LEASES
        return topics.READS if self._cluster.noop else topics.NEW_LEADERS_READS

    def _situation(self) -> str:
        return ChooseAReadTexts.assumptions(describe_situation(self._cluster))

    def _create_fields(self) -> tuple[Field, ...]:
        options = (
            FieldOption("local", ChooseAReadTexts.local(self._server)),
            FieldOption("lease", ChooseAReadTexts.lease()),
            FieldOption("index", ChooseAReadTexts.index()),
            FieldOption("follower", ChooseAReadTexts.follower(server_name(self._follower))),
            FieldOption("log", ChooseAReadTexts.log()),
        )
        followers = tuple(map(server_name, self._cluster.followers))
        early = ServersField(name="early", label=ChooseAReadTexts.early_label(), options=followers)
        return (
            *([early] if self._at_leader else []),
            ChoiceField(label=ChooseAReadTexts.label(), options=options),
            NumberField(name="ms", label=ChooseAReadTexts.time_label(), highest=MAX_MS, unit="ms"),
        )

    def _response(self, way: str, early: list[ServerId], ms: int) -> Response:
        evidence: dict[str, Json] = {"early": [server_name(each) for each in early]} if self._at_leader else {}
        return evidence | {"answer": way, "ms": ms}

    @property
    def _majority_ms(self) -> int:
        return sorted(self._cluster.round_trips_ms)[len(self._cluster.servers) // 2]

    def _read(self, way: str) -> tuple[int | None, Recorder]:
        """Read x while nothing fails. Return how long that takes, or None if it times out, and the run."""
        run = self._start.fork()
        server = {"local": self._server, "follower": server_name(self._follower)}.get(way, "S1")
        run.do(PAUSE, f"client c2 get x read={'index' if way == 'follower' else way} to={server}")
        run.do("run until c2.last != pending within 6s")
        read = run.world.clients["c2"].recent[0]
        run.do(PAUSE, "expect c2.value = 1" if read.outcome == "ok" else "expect c2.last = timeout")
        return (read.completed_at_us - read.invoked_at_us) // 1000 if read.outcome == "ok" else None, run

    def _cut_off_leader(self, cluster: LeaseSetup) -> LeaseRun:
        """Leave the lease to the weakest promise, and to as few other followers as a majority needs."""
        others = sorted(cluster.followers, key=cluster.real_ms)[1:]
        renewers = [self._weakest, *others[len(others) - len(cluster.servers) // 2 + 1 :]]
        run = self._start.fork()
        if not cluster.noop:
            run.do("client c1 put x 1 to=S1", "settle")
        return LeaseRun(cluster, run, renewers)

    @cached_property
    def _attack(self) -> tuple[bool, Demonstration]:
        """Whether the best attempt to get a stale lease read succeeds, and its run."""
        cluster, name = self._cluster, server_name(self._weakest)
        # A pause that the clock counts would only use up the lease.
        lease = self._cut_off_leader(
            replace(cluster, pause_ms=0) if self._early and not cluster.clock_stops else cluster
        )
        if lease.attack(self._weakest) != bool(self._early):
            raise ScriptFailedError(f"the run does not confirm the early promises of {cluster}")
        if self._early:
            lease.run.do("expect c3.value = 1 and violated.linearizability")
            title, caption = ChooseAReadTexts.watch_stale(), ChooseAReadTexts.lease_caption(name)
        else:
            lease.run.do("expect violations = 0")
            title, caption = ChooseAReadTexts.watch_lease(), ChooseAReadTexts.holds_caption(name)
        return bool(self._early), lease.run.demonstration(title, caption, lease.start)

    @cached_property
    def _real_time(self) -> LeasesPicture:
        return LeaseRun(self._cluster, self._start.fork(), self._cluster.followers).picture

    def _show(self, way: str) -> Demonstration | None:
        """Return the run that shows the right way to read, or what goes wrong with another."""
        ms, run = self._reads[way]
        if way == "local" and not self._requirement.allows_stale:
            return self._show_stale_local_read()
        if ms is None:
            return run.demonstration(
                ChooseAReadTexts.watch_wait(), ChooseAReadTexts.wait_caption(), self._start.position
            )
        if way == "lease" and self._at_leader:
            return self._attack[1]
        if way != self._best:
            return None
        caption = ChooseAReadTexts.right_caption(server=self._server, ms=ms)
        return run.demonstration(ChooseAReadTexts.watch_right(), caption, self._start.position)

    def _show_stale_local_read(self) -> Demonstration:
        if self._at_leader:
            lease = self._cut_off_leader(replace(self._cluster, pause_ms=0))
            lease.attack(self._weakest, read="local")
            run = lease.run
        else:
            run = self._start.fork()
            run.do(PAUSE, f"isolate {self._server}", PAUSE, "client c2 put x 2 to=S1", PAUSE)
            run.do(f"client c3 get x read=local to={self._server}", PAUSE)
        run.do("expect c2.last = ok and c3.value = 1")
        caption = ChooseAReadTexts.local_caption(self._server)
        return run.demonstration(ChooseAReadTexts.watch_stale(), caption, self._start.position)

    def _explain_way(self, way: str) -> list[str]:
        """Say what is wrong with a way to read, unless the sentence about the lease does."""
        ms, _ = self._reads[way]
        if way == self._best:
            return []
        if way == "local":
            return [ChooseAReadTexts.local_is_stale(self._server)]
        if not self._at_leader and way != "follower":
            return [ChooseAReadTexts.not_there(self._server)]
        if ms is None:
            return [ChooseAReadTexts.never_answers()]
        return [] if way == "lease" else [ChooseAReadTexts.slower(ms)]

    def _explain_early(self, response: Response) -> list[str]:
        """Compare the first wrongly judged promise with the lease, unless the sentence about the lease does."""
        chosen = as_names(response.get("early", []))
        wrong = [each for each in self._cluster.followers if (server_name(each) in chosen) != (each in self._early)]
        if not self._at_leader or not wrong or self._weakest in wrong:
            return []
        text = ChooseAReadTexts.is_early if wrong[0] in self._early else ChooseAReadTexts.is_not_early
        return [self._compare(text, wrong[0])]

    def _explain_lease(self) -> str:
        text = ChooseAReadTexts.lease_breaks if self._early else ChooseAReadTexts.lease_holds
        return self._compare(text, self._weakest)

    def _compare(self, text: Text, follower: ServerId) -> str:
        lease, promise = (f"{round(self._cluster.real_ms(each) / 1000, 2):g}" for each in (LEADER, follower))
        return text(server=server_name(follower), lease=lease, promise=promise)

    def _explain_cost(self) -> str:
        ms, majority = self._reads[self._best][0] or 0, self._majority_ms
        match self._best:
            case "local":
                return ChooseAReadTexts.local_suffices(self._server)
            case "lease":
                return ChooseAReadTexts.lease_cost()
            case "index":
                return ChooseAReadTexts.index_cost(ms)
            case "follower":
                trip = self._cluster.round_trips_ms[self._follower - 1]
                return ChooseAReadTexts.follower_cost(server=self._server, trip=trip, majority=majority, ms=ms)
            case _:
                return ChooseAReadTexts.log_cost(majority=majority, fsync=FSYNC_MS, ms=ms)


def _early_followers(cluster: LeaseSetup) -> list[ServerId]:
    return [each for each in cluster.followers if cluster.real_ms(each) < cluster.real_ms(LEADER)]


def _early_if_leader_is_correct(cluster: LeaseSetup) -> list[ServerId]:
    return _early_followers(replace(cluster, rates=(100, *cluster.rates[1:]), pause_ms=0))


def describe_situation(cluster: LeaseSetup) -> str:
    """Describe the leader and its pause, if it has one."""
    leader = ChooseAReadTexts.leads() if cluster.noop else ChooseAReadTexts.is_new()
    if not cluster.pause_ms:
        return leader
    text = ChooseAReadTexts.suspends if cluster.clock_stops else ChooseAReadTexts.pauses
    return text(leader=leader, seconds=cluster.pause_ms // 1000)


def _describe_requirement(requirement: Requirement) -> str:
    if requirement.server == LEADER:
        return ChooseAReadTexts.fresh()
    text = ChooseAReadTexts.stale_at if requirement.allows_stale else ChooseAReadTexts.fresh_at
    return text(server_name(requirement.server))


def _draw_cluster(random: SeededRandom, number: int, twist: str, is_new: bool, choices: Sequence[int]) -> LeaseSetup:
    followers = 2 if number == 1 else 4
    leader_rate = 100 if number == 1 else random.pick(_LEADER_RATES)
    rates = (leader_rate, *(random.pick(choices) for _ in range(followers)))
    trips = [random.pick(_ROUND_TRIPS_MS)] * 2 if number == 1 else random.shuffled(_ROUND_TRIPS_MS)[:followers]
    pause_s = {"pause": random.between(3, 8), "suspend": random.between(1, 2)}.get(twist, 0)
    timeout_ms, drift_bound = random.pick(_TIMINGS)
    return LeaseSetup(timeout_ms, drift_bound, rates, (0, *trips), pause_s * 1000, twist == "suspend", not is_new)


def draw_situation(
    random: SeededRandom, number: int, rates: Sequence[int], safe_percent: int, misleading: Sequence[int] = ()
) -> tuple[LeaseSetup, Requirement]:
    """Draw a situation in which the early followers are not those from any of the `misleading` rates on."""
    twist = random.pick(("pause", "pause", "pause", "suspend", "suspend")) if number == 3 else ""
    is_new = number == 3 and random.happens(48)
    at_follower, is_safe = not twist and random.happens(20), random.happens(safe_percent)
    max_early = 4 if random.happens(10) else 1 if number == 1 else 2
    leader_matters = number > 1 and not is_safe and random.happens(85)
    attempts = count()
    while True:
        cluster = _draw_cluster(random, number, twist, is_new, rates)
        early, lease_ms = _early_followers(cluster), cluster.real_ms(LEADER)
        is_clear = all(abs(cluster.real_ms(each) - lease_ms) >= _MARGIN_MS for each in cluster.followers)
        # A safe lease has a fast clock to tempt the student, and an unsafe one usually has mostly good clocks.
        is_tempting = not early and max(cluster.rates[1:]) > 100
        is_telling = is_tempting if is_safe else 0 < len(early) <= max_early
        guesses = [[each for each in cluster.followers if cluster.rates[each - 1] >= rate] for rate in misleading]
        if (
            is_clear
            and is_telling
            and (early not in guesses or next(attempts) > _MAX_ATTEMPTS)
            and not (leader_matters and early == _early_if_leader_is_correct(cluster))
        ):
            break
    requirement = Requirement(random.pick(cluster.followers), random.happens(35)) if at_follower else Requirement()
    return cluster, requirement


def _generate(random: SeededRandom, number: int) -> Problem:
    misleading = [rate for rate in _RULES_OF_THUMB if random.happens(75)]
    cluster, requirement = draw_situation(random, number, _RATES, 22, misleading)
    if number == 1:
        # Vary the round trips too. With two followers, the clocks alone give few enough problems to list them all.
        trip_ms = 2 * random.between(5, 60)
        cluster = replace(cluster, round_trips_ms=(0, trip_ms, trip_ms))
    return ChooseARead(cluster, requirement, _LEVELS[number - 1])


TYPE: Final = ProblemType(
    name="choose-a-read",
    title=ChooseAReadTexts.title(),
    summary=ChooseAReadTexts.summary(),
    outcomes=(5,),
    scenario="whose-clock",
    order=120,
    levels=_LEVELS,
    generate=_generate,
)
