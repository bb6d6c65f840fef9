"""Quick checks on what a log decides: an appointed leader, a forced survivor, and a lock."""

from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import server_name
from raft_core.phrase import Text, Texts, listed
from raft_core.practice import topics
from raft_core.practice.fields import ChoiceField, FieldOption, IndexField, ServersField
from raft_core.practice.histories import Terms
from raft_core.practice.misconceptions.ideas import COMMITTED_SURVIVES_ANY_LEADER
from raft_core.practice.pictures import LogRow, LogsPicture
from raft_core.practice.problem import Hints
from raft_core.practice.quick_checks.check import CheckTexts, QuickCheck, count_field, demonstrate, start_cluster
from raft_core.practice.recorder import PAUSE

_SERVERS: Final = range(1, 6)
_FREE: Final = "free"
_CLIENTS: Final = ("c1", "c2", "c3")
_REQUESTS: Final = 6


class LogTexts(Texts):
    """The texts of the quick checks on logs."""

    appointment = Text(
        "The leader {leader} has crashed. It acknowledged each write as soon as three of the five servers had it. This "
        "cluster has no elections: you name the next leader."
    )
    acknowledged = Text("Mark the last write that was acknowledged")
    bad_choices = Text("Select every running server whose appointment would lose an acknowledged write")
    on_three = Text("The writes up to index {index} are on at least three servers, so they were acknowledged.")
    overwrites = Text("A new leader makes all logs match its own, so picking {servers} would lose one of those writes.")
    appointment_look = Text("Go through the positions from right to left and count the servers that have each write.")
    appointment_rule = Text("A new leader never asks the others what it's missing. Its own log wins.")
    appointment_caption = Text("{server} is appointed and overwrites a write that was acknowledged.")

    disaster = Text(
        "Three of five servers are destroyed for good. Before that, the writes up to index {index} were acknowledged. "
        "You must start a new cluster from the log of one survivor."
    )
    destroyed = Text("destroyed")
    survivor = Text("Which survivor loses the fewest acknowledged writes?")
    lost = Text("How many acknowledged writes are lost even then?")
    has_until = Text("{server} has the acknowledged writes up to index {index}.")
    never_committed = Text("Its later entries have different terms than the acknowledged ones, so they don't count.")
    forced = Text(
        "The new cluster has exactly {server}'s log, so it lacks {lost:acknowledged write|acknowledged writes}."
    )
    disaster_look = Text("Compare each survivor's log with the destroyed ones, term by term.")
    disaster_rule = Text(
        "Choose as a voter would: by the term of the last entry first, and then by its index (§5.4.1)."
    )
    disaster_caption = Text("{server} becomes a single-server cluster and elects itself with its current log.")

    lock = Text(
        "The key p1 is a lock, and starts as “free”. The request “cas p1 A B” sets it to B only if it is A. The leader "
        "{leader} has appended these requests in its current term:\n{requests}"
    )
    committed = Text("Mark the last request that is committed")
    owner = Text("What is p1 after the committed requests?")
    on_two = Text("The requests up to index {index} are on at least two of the three servers, so they are committed.")
    succeed = Text("In log order, these requests find their expected value: {indices}. So p1 is {owner}.")
    lock_look = Text("Count the servers that have each request. Then go through the requests from left to right.")
    lock_rule = Text("Every server executes committed requests in log order. One that expects a different value fails.")
    lock_caption = Text("The requests reach the log one after another, and the committed ones are executed.")


def _picture(logs: list[Terms], roles: dict[int, str]) -> LogsPicture:
    return LogsPicture(tuple(LogRow(server_name(n), log, roles.get(n, "")) for n, log in enumerate(logs, 1)))


def appointment(random: SeededRandom) -> QuickCheck | None:
    """Ask which servers must not be named the leader. Return None if naming any of them would do."""
    leader, length = random.pick(_SERVERS), random.between(4, 8)
    lengths = [length if each == leader else random.between(1, length) for each in _SERVERS]
    index = sorted(lengths)[len(lengths) // 2]
    bad = [server_name(each) for each in _SERVERS if lengths[each - 1] < index]
    if not bad:
        return None
    logs = [(1,) * each for each in lengths]
    commits = [min(each, index) for each in lengths]
    run = start_cluster(logs, settings="variant=operator_failover", down=[leader], commits=commits)
    named = f"timeout {bad[0]}", "run 4s", "expect violated.leader_completeness"
    running = tuple(server_name(each) for each in _SERVERS if each != leader)
    return QuickCheck(
        question=LogTexts.appointment(server_name(leader)),
        picture=_picture(logs, {leader: CheckTexts.crashed()}),
        fields=(
            IndexField(name="index", label=LogTexts.acknowledged(), highest=length),
            ServersField(label=LogTexts.bad_choices(), options=running),
        ),
        solution={"index": index, "answer": bad},
        topic=topics.RUNBOOK,
        explanation=(LogTexts.on_three(index), LogTexts.overwrites(listed(bad))),
        demonstration=demonstrate(run, LogTexts.appointment_caption(bad[0]), *named),
        help=Hints(LogTexts.appointment_look(), LogTexts.appointment_rule(), LogTexts.on_three(index)),
        mistakes={COMMITTED_SURVIVES_ANY_LEADER: {"answer": []}},
    )


def survivor(random: SeededRandom) -> QuickCheck:
    """Ask which survivor to force. The worse one often has the longer log, with entries that were never committed."""
    old, new, shared = random.between(1, 2), random.between(3, 4), random.between(1, 3)
    log = (old,) * shared + (new,) * random.between(3, 5)
    kept = random.between(shared + 1, len(log) - 1)
    stale = (old,) * (min(kept + random.between(0, 2), len(log)) if random.happens(70) else shared)
    best, worse, *destroyed = random.shuffled(_SERVERS)
    logs = [{best: log[:kept], worse: stale}.get(each, log) for each in _SERVERS]
    commits = [{best: kept, worse: shared}.get(each, len(log)) for each in _SERVERS]
    name, other, lost = server_name(best), server_name(worse), len(log) - kept
    run = start_cluster(logs, down=destroyed, commits=commits)
    force = f"crash {other}", f"force {name}", f"timeout {name}", "run 2s", "expect violated.leader_completeness"
    first_step = LogTexts.has_until(server=other, index=shared)
    return QuickCheck(
        question=LogTexts.disaster(len(log)),
        picture=_picture(logs, dict.fromkeys(destroyed, LogTexts.destroyed())),
        fields=(
            ChoiceField(
                label=LogTexts.survivor(), options=tuple(FieldOption(each, each) for each in sorted((name, other)))
            ),
            count_field(LogTexts.lost(), "lost", range(6)),
        ),
        solution={"answer": name, "lost": lost},
        topic=topics.DISASTER_RECOVERY,
        explanation=(
            first_step,
            *([LogTexts.never_committed()] if len(stale) > shared else []),
            LogTexts.has_until(server=name, index=kept),
            LogTexts.forced(server=name, lost=lost),
        ),
        demonstration=demonstrate(run, LogTexts.disaster_caption(name), *force),
        help=Hints(LogTexts.disaster_look(), LogTexts.disaster_rule(), first_step),
        mistakes={COMMITTED_SURVIVES_ANY_LEADER: {"lost": 0}},
    )


def lock(random: SeededRandom) -> QuickCheck:
    """Ask who holds a lock after the committed part of a log of compare-and-set requests."""
    leader, near, far = random.shuffled((1, 2, 3))
    index = random.between(3, _REQUESTS)
    owner, requests, successes, result = _FREE, [], [], _FREE
    for at in range(1, _REQUESTS + 1):
        client = owner if owner != _FREE and random.happens(40) else random.pick(_CLIENTS)
        is_release = client == owner or (at > 1 and random.happens(25))
        expected, value = (client, _FREE) if is_release else (_FREE, client)
        requests.append(f"cas p1 {expected} {value}")
        if owner == expected:
            owner = value
            successes += [str(at)] if at <= index else []
        result = owner if at == index else result
    lengths = {leader: _REQUESTS, near: index, far: random.between(1, index)}

    name = server_name(leader)
    run = start_cluster([(1,)] * 3, settings="noop=off")
    run.do(f"timeout {name}", "settle", f"client c9 put p1 {_FREE} to={name}", "settle")
    lines = []
    for at, request in enumerate(requests, 1):
        lines += [f"isolate {server_name(each)}" for each in (near, far) if lengths[each] == at - 1]
        lines += [f"client c{10 + at} {request} to={name}", PAUSE, PAUSE]
    numbered = "\n".join(f"({at}) {request}" for at, request in enumerate(requests, 1))
    return QuickCheck(
        question=LogTexts.lock(leader=name, requests=numbered),
        picture=_picture([(1,) * lengths[each] for each in (1, 2, 3)], {leader: CheckTexts.leader()}),
        fields=(
            IndexField(name="index", label=LogTexts.committed(), highest=_REQUESTS),
            ChoiceField(label=LogTexts.owner(), options=tuple(FieldOption(each, each) for each in (_FREE, *_CLIENTS))),
        ),
        solution={"index": index, "answer": result},
        topic=topics.ONE_LOG,
        explanation=(LogTexts.on_two(index), LogTexts.succeed(indices=listed(successes), owner=result)),
        demonstration=demonstrate(run, LogTexts.lock_caption(), *lines, f"expect committed.p1 = {result}"),
        help=Hints(LogTexts.lock_look(), LogTexts.lock_rule(), LogTexts.on_two(index)),
    )
