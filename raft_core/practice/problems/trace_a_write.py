"""The student orders the steps of a write, and says whether a crash can lose it (5.3, 5.4; dissertation 10.2.1)."""

from dataclasses import replace
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import server_name, server_number
from raft_core.phrase import Text, Texts, listed
from raft_core.practice.fields import ChoiceField, FieldOption, Response, as_names
from raft_core.practice.misconceptions.commitment import COUNTS_UNACKNOWLEDGED, LEADER_DOES_NOT_COUNT, WAITS_FOR_ALL
from raft_core.practice.misconceptions.durability import ACKNOWLEDGES_BEFORE_FSYNC
from raft_core.practice.misconceptions.writes import (
    COUNTS_OWN_MEMORY,
    CRASH_DISCARDS,
    ONE_COPY_IS_SAFE,
    ONLY_COMMITTED_IS_SAFE,
    WAITS_FOR_OWN_DISK,
)
from raft_core.practice.order_field import OrderField
from raft_core.practice.problem import Demonstration, Hints, Level, Misconception, Problem, ProblemType, Verdict, select
from raft_core.practice.recorder import ScriptFailedError
from raft_core.practice.writes.picture import WritePicture
from raft_core.practice.writes.run import SLOWDOWN, WriteRun, elect
from raft_core.practice.writes.timing import COMMIT, REPLY, ServerSpeeds, Speed, ack_step, disk_step


class TraceAWriteTexts(Texts):
    """The texts of `trace-a-write`."""

    title = Text("Trace a write")
    summary = Text("Follow a write through every disk and decide whether a crash can lose it.")
    level_1 = Text("Three servers: from the request to the reply.")
    level_2 = Text("Five servers, with a follower that is slow or down.")
    level_3 = Text("A leader with a slow disk, and a crash that hits only some servers.")
    question = Text(
        "All logs are equal. At 0 ms, the leader {leader} appends a client's write. It sends the entry while it writes "
        "it to its own disk, and commits as early as Raft allows. Only links and disks take time."
    )
    order = Text("Order the steps. Simultaneous steps may come in any order, unless one causes the other.")
    stored = Text("{server}'s disk has the entry")
    acknowledged = Text("{server}'s acknowledgement arrives")
    commits = Text("{leader} commits the entry")
    replies = Text("{leader} applies it and replies")
    commits_and_replies = Text("{leader} commits, applies and replies")
    all_crash = Text(
        "Now suppose that the power fails at {ms} ms. Messages in flight are lost, all {count} servers restart, "
        "and the client does not retry. Can the write be lost?"
    )
    some_crash = Text(
        "Now suppose that a crash stops {servers} at {ms} ms. Messages in flight are lost, and the client does not "
        "retry. Then every server that is down restarts, including any that was down before, and there is no further "
        "crash. Can the write be lost?"
    )
    safe = Text("No, every future leader has it")
    either = Text("Yes, depending on who is elected")
    lost = Text("Yes, it is certainly lost")
    too_early = Text("You put “{step}” before “{other}”.")
    own_disk_time = Text("{server} starts writing to its own disk right away and has the entry on disk at {ms} ms.")
    disk_time = Text("{server} receives the entry at {link} ms and has it on disk at {link} + {disk} = {ms} ms.")
    ack_time = Text(
        "{server} acknowledges once the entry is on disk, so its reply arrives at {link} + {disk} + {link} = {ms} ms."
    )
    commit_time = Text(
        "{leader} commits at {ms} ms. It needs {needed} of the {count} disks, "
        "and by then it knows that {servers} have stored the entry."
    )
    reply_time = Text("{leader} applies the entry and replies only after committing it, at {ms} ms.")
    in_memory = Text("The crash erases the entry from memory on {servers}.")
    not_crashed = Text("On {servers}, the entry is only in memory at {ms} ms, but the disk write continues.")
    why_safe = Text(
        "After the crash at {ms} ms, {servers} have the entry. They are a majority and won't vote for a candidate that "
        "lacks it."
    )
    why_either = Text(
        "After the crash at {ms} ms, the entry is only on {servers}. The others are a majority and can elect a leader "
        "that overwrites it. If the new leader has the entry, it commits it instead."
    )
    why_lost = Text("After the crash at {ms} ms, no server has the entry.")
    marking = Text("Accept simultaneous steps in any order, unless one causes the other.")
    watch_write = Text("Watch the write")
    write_caption = Text("This is the write without a crash, slowed down {factor} times. Watch when {leader} commits.")
    watch_loss = Text("Watch the write get lost")
    loss_caption = Text(
        "The crash interrupts the write. {server} is elected without the entry and puts its own entry at that index."
    )
    watch_survival = Text("Watch the write survive")
    survival_caption = Text("The crash interrupts the write. {server} is elected with the entry and commits it.")
    refusal_caption = Text(
        "After the crash, {loser} lacks the entry and loses its election. {server} wins and commits the entry."
    )

    hint_look = Text(
        "Each server has a link delay and a disk delay. Write down the time of every step before you order them."
    )
    hint_rule = Text(
        "A follower acknowledges only once the entry is on disk. The leader commits once it knows that the entry is on "
        "a majority of the disks, which doesn't have to include its own. Only what's on disk survives a crash (§5.3, "
        "diss. 10.2.1)."
    )


_SAFE: Final = "safe"
_EITHER: Final = "either"
_LOST: Final = "lost"
_COMMON: Final = (ACKNOWLEDGES_BEFORE_FSYNC, COUNTS_UNACKNOWLEDGED, CRASH_DISCARDS)
_ABOUT_CRASHES: Final = (CRASH_DISCARDS, ONLY_COMMITTED_IS_SAFE, ONE_COPY_IS_SAFE)
_OCCASIONAL: Final = (LEADER_DOES_NOT_COUNT, ONLY_COMMITTED_IS_SAFE, ONE_COPY_IS_SAFE)
_LEVELS: Final = (
    Level(TraceAWriteTexts.level_1(), (*_COMMON, WAITS_FOR_ALL), occasional=_OCCASIONAL),
    Level(TraceAWriteTexts.level_2(), (*_COMMON, WAITS_FOR_ALL), occasional=_OCCASIONAL),
    Level(
        TraceAWriteTexts.level_3(),
        (*_COMMON, COUNTS_OWN_MEMORY, WAITS_FOR_OWN_DISK),
        occasional=(WAITS_FOR_ALL, *_OCCASIONAL),
    ),
)
_CANDIDATES: Final = 20
_CRASHES: Final = (*((_SAFE, False),) * 10, *((_EITHER, False),) * 14, (_SAFE, True), (_LOST, False))
"""The fates of a write, and whether it is committed before the crash. The first two expose the wrong rules."""


def _fate(cluster: ServerSpeeds, at_ms: int, crashed: list[str]) -> str:
    holders = len(cluster.holders(at_ms, crashed))
    return _SAFE if holders >= cluster.majority else _EITHER if holders else _LOST


class TraceAWrite(Problem):
    """A write with known speeds, and a crash of the servers in `crashed` at `crash_ms`."""

    def __init__(
        self, cluster: ServerSpeeds, crash_ms: int, crashed: list[str], level: Level, random: SeededRandom
    ) -> None:
        self._cluster, self._crash_ms, self._level = cluster, crash_ms, level
        self._schedule = cluster.schedule()
        self._holders = cluster.holders(crash_ms, crashed)
        self._lacking = [each.server for each in cluster.speeds if each.server not in self._holders]
        self._fate = _fate(cluster, crash_ms, crashed)
        self._run = WriteRun(cluster)
        self._completed = self._run.complete()
        self._waterfall = self._run.waterfall(self._completed)
        self._after_crash = self._run.crash(crash_ms, crashed)
        self._confirm()

        self._labels = self._label_steps()
        self._steps = random.shuffled(list(self._labels))
        if len(crashed) > len(cluster.followers):
            crash = TraceAWriteTexts.all_crash(ms=crash_ms, count=len(cluster.speeds))
        else:
            crash = TraceAWriteTexts.some_crash(servers=listed(crashed), ms=crash_ms)
        fates = (
            FieldOption(_SAFE, TraceAWriteTexts.safe()),
            FieldOption(_EITHER, TraceAWriteTexts.either()),
            FieldOption(_LOST, TraceAWriteTexts.lost()),
        )
        self.question = TraceAWriteTexts.question(cluster.leader.server)
        self.picture: WritePicture = WritePicture(cluster.speeds, crash_ms)
        self.fields = (
            OrderField(
                label=TraceAWriteTexts.order(), options=tuple(FieldOption(s, self._labels[s]) for s in self._steps)
            ),
            ChoiceField(name="crash", label=crash, options=fates),
        )
        self.solution = {"answer": self._schedule.order(self._steps), "crash": self._fate}
        self.marking = TraceAWriteTexts.marking()

    def hints(self) -> Hints:
        step = self._explain_step(ack_step(self._cluster.followers[0].server))
        return Hints(TraceAWriteTexts.hint_look(), TraceAWriteTexts.hint_rule(), step)

    def respond_with(self, misconception: Misconception) -> Response:
        fate = self._fate
        is_committed = self._schedule.times[COMMIT] < self._crash_ms
        if misconception is CRASH_DISCARDS and not is_committed:
            fate = _LOST
        elif misconception is ONLY_COMMITTED_IS_SAFE and not is_committed and self._holders:
            fate = _EITHER
        elif misconception is ONE_COPY_IS_SAFE and self._holders:
            fate = _SAFE
        return {"answer": self._cluster.schedule(misconception).order(self._steps), "crash": fate}

    def is_correct(self, response: Response) -> bool:
        return response["crash"] == self._fate and not self._schedule.first_mistake(as_names(response["answer"]))

    def judge(self, response: Response) -> Verdict:
        mistake = self._schedule.first_mistake(as_names(response["answer"]))
        if mistake is None:
            about_order = [self._explain_step(COMMIT)]
        else:
            step, other = mistake
            too_early = TraceAWriteTexts.too_early(step=self._labels[step], other=self._labels[other])
            about_order = [too_early, self._explain_step(other), self._explain_step(step)]
        misconception = self._recognise(response, order_is_wrong=mistake is not None)
        harm = (misconception.harm,) if misconception and misconception.harm else ()
        picture = replace(
            self.picture,
            waterfall=self._waterfall,
            times_ms={step: self._schedule.times[step] for step in self._steps},
            misplaced=mistake[0] if mistake else None,
        )
        return Verdict(
            self.is_correct(response),
            (*about_order, *self._explain_crash()),
            (self._show_write(), *self._show_crash(), *harm),
            misconception,
            picture=picture,
        )

    def _confirm(self) -> None:
        """Check the computed times and the fate of the write against the simulator."""
        times = {}
        for span in self._waterfall.spans:
            ends = {"disk": disk_step(span.owner), "ack": ack_step(span.owner), "quorum": COMMIT, "request": REPLY}
            if span.kind in ends:
                times[ends[span.kind]] = span.until_us / 1000
        logs = {each.server: self._after_crash.log(server_number(each.server)) for each in self._cluster.speeds}
        # The servers without the entry have equal logs, so one election among all servers decides for each of them.
        can_be_lost = bool(self._lacking) and elect(self._after_crash.fork(), self._lacking[0])
        found = times, [server for server, log in logs.items() if log], can_be_lost
        if found != (self._schedule.times, self._holders, self._fate != _SAFE):
            raise ScriptFailedError(f"the run does not confirm the answer:\n{self._after_crash.script}")

    def _label_steps(self) -> dict[str, str]:
        leader = self._cluster.leader.server
        labels: dict[str, str] = {disk_step(leader): TraceAWriteTexts.stored(leader)}
        for each in self._cluster.followers:
            labels[disk_step(each.server)] = TraceAWriteTexts.stored(each.server)
            labels[ack_step(each.server)] = TraceAWriteTexts.acknowledged(each.server)
        if self._level is _LEVELS[0]:
            return labels | {COMMIT: TraceAWriteTexts.commits(leader), REPLY: TraceAWriteTexts.replies(leader)}
        return labels | {COMMIT: TraceAWriteTexts.commits_and_replies(leader)}

    def _recognise(self, response: Response, order_is_wrong: bool) -> Misconception | None:
        """Return the wrong rule that allows the student's order or, if that is right, gives their other answer."""
        rules = self._level.recognised
        if order_is_wrong:
            order = as_names(response["answer"])
            return next((each for each in rules if not self._cluster.schedule(each).first_mistake(order)), None)
        if response["crash"] == self._fate:
            return None
        return next((each for each in _ABOUT_CRASHES if self.respond_with(each)["crash"] == response["crash"]), None)

    def _explain_step(self, step: str) -> str:
        cluster, times = self._cluster, self._schedule.times
        leader, ms = cluster.leader.server, times[step]
        if step == REPLY:
            return TraceAWriteTexts.reply_time(leader=leader, ms=ms)
        if step == COMMIT:
            known = listed(sorted(each.split()[1] for each in self._schedule.counted if times[each] <= ms))
            count = len(cluster.speeds)
            return TraceAWriteTexts.commit_time(
                leader=leader, ms=ms, needed=cluster.majority, count=count, servers=known
            )
        if step == disk_step(leader):
            return TraceAWriteTexts.own_disk_time(server=leader, ms=ms)
        speed = next(each for each in cluster.followers if step in (disk_step(each.server), ack_step(each.server)))
        text = TraceAWriteTexts.disk_time if step == disk_step(speed.server) else TraceAWriteTexts.ack_time
        return text(server=speed.server, link=speed.link_ms, disk=speed.disk_ms, ms=ms)

    def _explain_crash(self) -> list[str]:
        ms, cluster = self._crash_ms, self._cluster
        on_disk = cluster.holders(ms, [each.server for each in cluster.speeds])
        sentences: list[str] = []
        if erased := [server for server in cluster.holders(ms, ()) if server not in self._holders]:
            sentences.append(TraceAWriteTexts.in_memory(listed(erased)))
        if writing := [server for server in self._holders if server not in on_disk]:
            sentences.append(TraceAWriteTexts.not_crashed(servers=listed(writing), ms=ms))
        if self._fate == _LOST:
            return [*sentences, TraceAWriteTexts.why_lost(ms)]
        text = TraceAWriteTexts.why_safe if self._fate == _SAFE else TraceAWriteTexts.why_either
        return [*sentences, text(ms=ms, servers=listed(self._holders))]

    def _show_write(self) -> Demonstration:
        caption = TraceAWriteTexts.write_caption(factor=SLOWDOWN, leader=self._cluster.leader.server)
        return self._completed.demonstration(TraceAWriteTexts.watch_write(), caption, self._run.start)

    def _show_crash(self) -> list[Demonstration]:
        """Return a run for each fate that the crash allows."""
        shown = []
        if self._fate != _SAFE:
            run = self._after_crash.fork()
            elect(run, self._lacking[0])
            run.do(f"expect {self._lacking[0]}.last_index = 1 and {self._lacking[0]}.last_term = 2")
            caption = TraceAWriteTexts.loss_caption(self._lacking[0])
            shown.append(run.demonstration(TraceAWriteTexts.watch_loss(), caption, self._run.start))
        if self._holders:
            run, winner = self._after_crash.fork(), self._holders[-1]
            caption = TraceAWriteTexts.survival_caption(winner)
            if self._fate == _SAFE and self._lacking:
                elect(run, self._lacking[0])
                caption = TraceAWriteTexts.refusal_caption(loser=self._lacking[0], server=winner)
            elect(run, winner)
            run.do(f"expect leader = {winner} and committed.x = 1")
            shown.append(run.demonstration(TraceAWriteTexts.watch_survival(), caption, self._run.start))
        return shown


def _random_cluster(random: SeededRandom, number: int, has_down: bool) -> ServerSpeeds:
    leader, odd, *others = random.shuffled([server_name(each + 1) for each in range(3 if number == 1 else 5)])
    speeds = [Speed(name, "follower", random.between(1, 5), random.between(1, 6)) for name in (odd, *others)]
    if has_down:
        speeds[0] = Speed(odd, "down")
    elif number == 2:
        speeds[0] = replace(speeds[0], disk_ms=random.between(10, 15))
    speeds.append(Speed(leader, "leader", 0, random.between(5, 20) if number == 3 else random.between(1, 7)))
    return ServerSpeeds(tuple(sorted(speeds, key=lambda each: each.server)))


def _generate(random: SeededRandom, number: int) -> Problem | None:
    level = _LEVELS[number - 1]
    # Each wrong rule is sometimes allowed to work, so that choosing the surprising answer is no strategy either.
    works = {each: random.happens(20) for each in level.misconceptions if each not in _ABOUT_CRASHES}
    has_down = number > 1 and random.happens(60)

    def count_flaws(cluster: ServerSpeeds) -> int:
        right = cluster.schedule()
        orders = {each: cluster.schedule(each).order(list(right.times)) for each in works}
        return sum((right.first_mistake(order) is None) != works[each] for each, order in orders.items())

    cluster = select((_random_cluster(random, number, has_down) for _ in range(_CANDIDATES)), count_flaws)
    crashed = [
        each.server
        for each in cluster.speeds
        if each.role == "leader" or (each.role == "follower" and (number < 3 or random.happens(40)))
    ]
    # The crash never coincides with a step or with the arrival of the entry, which would leave their order open.
    times = cluster.schedule().times
    busy = {*times.values(), *(each.link_ms for each in cluster.followers)}
    fate, is_committed = random.pick(_CRASHES)
    moments = [
        ms
        for ms in range(1, max(busy))
        if ms not in busy and _fate(cluster, ms, crashed) == fate and (times[COMMIT] < ms) == is_committed
    ]
    return TraceAWrite(cluster, random.pick(moments), crashed, level, random) if moments else None


TYPE: Final = ProblemType(
    name="trace-a-write",
    title=TraceAWriteTexts.title(),
    summary=TraceAWriteTexts.summary(),
    outcomes=(2,),
    scenario="the-path-of-one-write",
    order=60,
    levels=_LEVELS,
    generate=_generate,
)
