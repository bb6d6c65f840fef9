"""The kinds of puzzle. Each function draws a starting situation, or returns None if the draw does not suit its goal."""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from itertools import combinations
from typing import Final

from raft_core.analysis.facts.reach import leaders_of
from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId, server_name, server_names
from raft_core.messages import InstallSnapshotReply
from raft_core.node import Node
from raft_core.phrase import Text, Texts
from raft_core.practice.histories import TermHistory, electable, hold_election, random_histories, replicate
from raft_core.practice.puzzles.puzzle import Puzzle
from raft_core.practice.recorder import BY_HAND, Recorder
from raft_core.sim.world import World

STALLED_TERMS: Final = 5
_REAL_TIMERS: Final = "timing=classroom election_timeout=3s..6s latency=600ms..900ms fsync=0us"
_MANUAL_TIMERS: Final = "timing=classroom timers=manual fsync=0us latency=400ms"


class Goals(Texts):
    """The goal of each kind of puzzle, and the idea behind its solution."""

    two_leaders = Text("{leader} is the leader. Get two servers to believe that they lead at the same time.")
    three_leaders = Text("{leaders} both believe that they lead. Get three servers to believe that at the same time.")
    leaders_idea = Text(
        "A leader steps down only when it sees a higher term. Raft allows several leaders at once, "
        "in different terms, because only the newest can commit (§5.2)."
    )
    elect = Text("{leader} is the leader. Make {server} the leader instead.")
    elect_idea = Text(
        "{server} can't win with its current log. A leader must first bring it up to date (§5.3, §5.4.1)."
    )
    lose_write = Text("{leader} has accepted the write x = 1 at index {index}. Make it disappear from every log.")
    drop_write = Text(
        "{leader} has accepted the write x = 1 at index {index}, and is sending it to its followers. "
        "Make it disappear from every log."
    )
    write_idea = Text(
        "The write wasn't committed, so a server without it can win. That leader overwrites the entry on every server "
        "it can reach (§5.3). The client was never told that the write succeeded."
    )
    shrink = Text(
        "The cluster has lost {servers} for good, and the leader {leader} must be switched off too. "
        "End with {leader} crashed, and with a leader that can still commit."
    )
    shrink_idea = Text(
        "A server that's down still counts toward the cluster's size. Remove one while there's still a majority to "
        "commit that change (dissertation §4.1)."
    )
    forgotten_vote = Text(
        "This Raft does not save votedFor to disk. {leader} leads term {term}. Elect a second leader in the same term."
    )
    vote_idea = Text(
        "Any two majorities share a server, so one server must vote twice. That happens if a restart makes it forget "
        "its vote, which is why votedFor is persistent (Figure 2)."
    )
    lost_tail = Text(
        "In this Raft, a server loses its last entry when it restarts. {leader} has committed x = 1 at index {index}. "
        "Elect a leader that lacks that entry."
    )
    tail_idea = Text(
        "Every majority includes a server that stored the committed entry, and that server refuses candidates without "
        "it. After losing the entry, that server votes for those candidates, so a server with a damaged log must not "
        "rejoin (§5.4.1)."
    )
    stall = Text("Keep every election from succeeding until term {term} begins, by delaying messages only.")
    stall_idea = Text(
        "A vote that arrives after the next timeout is useless, and a candidate with an old log loses without your "
        "help. Raft stays safe under any delays, but it only makes progress if messages are timely (§5.6)."
    )
    late_vote = Text(
        "{down} is down, so {servers} need each other's votes. Keep them from electing a leader until term {term} "
        "begins, by delaying their votes (RequestVoteReply)."
    )
    slow_network = Text(
        "Any two of these servers can elect a leader, and their timeouts are random. Keep them from doing so until "
        "term {term} begins, by delaying their votes (RequestVoteReply)."
    )
    late_idea = Text(
        "A vote that arrives after the next timeout is useless. But you have to interfere in every term: "
        "as soon as messages are fast, random timeouts produce a leader (§5.6)."
    )
    split_vote = Text("There is no leader. Cause a split vote in which two candidates get two votes each.")
    split_idea = Text(
        "A server votes once per term, for the first candidate it hears from. Two votes aren't a majority here, so the "
        "term ends without a leader, and random timeouts decide the next one (§5.2)."
    )
    depose = Text(
        "{leader} is the leader, and PreVote is off. Make it step down, so that there is no leader once all messages "
        "have arrived."
    )
    depose_idea = Text(
        "A candidate that can't win still spreads its term, and a leader that sees a higher term steps down (§5.1). "
        "With PreVote, it wouldn't have incremented its term (dissertation §9.6)."
    )
    install = Text("{leader} is the leader, and {server} is behind. Make {leader} send {server} a snapshot.")
    install_idea = Text(
        "A snapshot replaces only committed entries. The leader sends it only to a follower that needs one of them, so "
        "the leader must commit and discard an entry before that follower receives it (§7)."
    )


def _history(random: SeededRandom, size: int) -> TermHistory:
    """Draw a history after which the servers have at least three different logs."""
    return next(each for each in random_histories(random, size, range(2, 5), 4) if len(set(each.logs)) >= 3)


def _equal_logs(random: SeededRandom, size: int) -> TermHistory:
    """Draw a history in which all logs are equal, for puzzles that do not need the election restriction."""
    history = _history(random, size)
    return replace(history, logs=(max(history.logs, key=len),) * size)


def _cluster(history: TermHistory, settings: str) -> Recorder:
    """Start a cluster with the logs of a history."""
    lines = [f"cluster {' '.join(map(server_name, range(1, len(history.logs) + 1)))} {settings}"]
    for server, log in enumerate(history.logs, 1):
        entries = f" log={','.join(map(str, log))}" if log else ""
        lines.append(f"server {server_name(server)} term={len(history.terms)}{entries}")
    return Recorder("\n".join([*lines, "client c1 retry=off timeout=600s"]))


def _elect(random: SeededRandom, size: int, settings: str = "") -> tuple[Recorder, ServerId, list[ServerId]]:
    """Return a cluster whose new leader has repaired no log yet, that leader, and the followers in random order."""
    history = _history(random, size)
    run = _cluster(history, f"{BY_HAND} latency=400ms noop=off {settings}")
    leader = random.pick(electable(history.logs))
    hold_election(run, leader)
    return run, leader, random.shuffled([server for server in range(1, size + 1) if server != leader])


def _cut(run: Recorder, links: Iterable[tuple[ServerId, ServerId]]) -> None:
    run.do(*(f"cut {server_name(min(link))}-{server_name(max(link))}" for link in links))


def _hand_over(run: Recorder) -> str:
    """Drop the messages of the set-up, let later ones travel by themselves, and return the script."""
    run.drop_messages()
    run.do("set network=auto noop=on")
    return run.script


def _rivals(run: Recorder, count: int, goal: str) -> Puzzle:
    return Puzzle(
        setup=_hand_over(run),
        goal=goal,
        verbs=("cut", "heal", "timeout"),
        is_solved=lambda world: len(leaders_of(world)) >= count,
        claim=f"leaders = {count}",
        idea=Goals.leaders_idea(),
        required="cut",
    )


def _two_leaders(random: SeededRandom) -> Puzzle:
    run, leader, _ = _elect(random, 5)
    _cut(run, random.shuffled(list(combinations(range(1, 6), 2)))[: random.between(0, 2)])
    return _rivals(run, 2, Goals.two_leaders(server_name(leader)))


def _three_leaders(random: SeededRandom) -> Puzzle | None:
    run, first, (second, *others) = _elect(random, 5)
    run.drop_messages()
    _cut(run, [(first, second)])
    if not hold_election(run, second, others):
        return None
    return _rivals(run, 3, Goals.three_leaders(server_names([first, second])))


def _elect_the_straggler(random: SeededRandom) -> Puzzle | None:
    run, leader, followers = _elect(random, random.pick((3, 5)))
    winners = electable(tuple(run.log(each.id) for each in run.world.members()))
    server = next((each for each in followers if each not in winners), None)
    if server is None:
        return None
    _cut(run, [(leader, server)] if random.happens(70) else [])
    name = server_name(server)
    return Puzzle(
        setup=_hand_over(run),
        goal=Goals.elect(leader=server_name(leader), server=name),
        verbs=("cut", "heal", "heartbeat", "timeout"),
        is_solved=lambda world: world.server(server).node.role_name == "leader",
        claim=f"leader = {name}",
        idea=Goals.elect_idea(name),
    )


def _erase(run: Recorder, leader: ServerId, goal: Text, verbs: tuple[str, ...]) -> Puzzle:
    """Return the puzzle of removing the leader's last entry from every log."""
    index, term = run.node(leader).log.last_index, run.node(leader).current_term
    return Puzzle(
        setup=run.script,
        goal=goal(leader=server_name(leader), index=index),
        verbs=verbs,
        is_solved=lambda world: not any(_has_write(each.node, index, term) for each in world.members()),
        claim=f"committed.x = none and {server_name(leader)}.last_term > {term}",
        idea=Goals.write_idea(),
    )


def _lose_a_write(random: SeededRandom) -> Puzzle:
    run, leader, followers = _elect(random, 5)
    run.do(f"client c1 put x 1 to={server_name(leader)}")
    replicate(run, leader, followers[0], len(run.log(leader)))
    _cut(run, [(leader, each) for each in followers[1:]])
    run.do(*[f"crash {server_name(each)}" for each in followers[:2] if random.happens(45)])
    _hand_over(run)
    return _erase(run, leader, Goals.lose_write, ("heal", "restart", "timeout", "heartbeat"))


def _drop_a_write(random: SeededRandom) -> Puzzle:
    run, leader, followers = _elect(random, 5)
    for follower in followers[: random.between(2, 3)]:
        run.deliver(leader, follower, "AppendEntries")
        run.deliver(follower, leader, "AppendEntriesReply")
        replicate(run, leader, follower, len(run.log(leader)))
    _hand_over(run)
    run.do(f"client c1 put x 1 to={server_name(leader)}")
    return replace(_erase(run, leader, Goals.drop_write, ("drop", "timeout")), required="drop")


def _shrink(random: SeededRandom) -> Puzzle:
    size = random.pick((4, 6))
    history = _history(random, size)
    leader = random.pick(electable(history.logs))
    dead = random.shuffled([server for server in range(1, size + 1) if server != leader])[: size // 2 - 1]
    run = _cluster(history, _MANUAL_TIMERS)
    run.do(f"timeout {server_name(leader)}", "settle", *(f"crash {server_name(each)}" for each in dead))
    name = server_name(leader)
    return Puzzle(
        setup=run.script,
        goal=Goals.shrink(servers=server_names(dead), leader=name),
        verbs=("remove", "crash", "timeout"),
        is_solved=lambda world: not world.server(leader).up and _can_commit(world),
        claim=f"leaders = 1 and not {name}.up",
        idea=Goals.shrink_idea(),
    )


def _can_commit(world: World) -> bool:
    """Return whether there is a leader, and a majority of its voters is running."""
    for leader in leaders_of(world):
        voters = leader.node.configuration.voters
        if 2 * sum(world.server(voter).up for voter in voters) > len(voters):
            return True
    return False


def _forgotten_vote(random: SeededRandom) -> Puzzle | None:
    history = _history(random, 5)
    run = _cluster(history, f"{BY_HAND} latency=400ms noop=off variant=forgets_vote")
    leader = random.pick(electable(history.logs))
    others = random.shuffled([server for server in range(1, 6) if server != leader])
    _cut(run, [(leader, each) for each in others[2:]])
    if not hold_election(run, leader, others[:2]):
        return None
    _cut(run, [(others[0], others[2])] if random.happens(50) else [])
    return Puzzle(
        setup=_hand_over(run),
        goal=Goals.forgotten_vote(leader=server_name(leader), term=run.node(leader).current_term),
        verbs=("crash", "restart", "heal", "timeout"),
        is_solved=lambda world: len(terms := [each.node.current_term for each in leaders_of(world)]) > len(set(terms)),
        claim="violated.election_safety",
        idea=Goals.vote_idea(),
    )


def _lost_tail(random: SeededRandom) -> Puzzle:
    run, leader, followers = _elect(random, 3, "variant=loses_log_tail")
    run.do(f"client c1 put x 1 to={server_name(leader)}")
    index, term = len(run.log(leader)), run.node(leader).current_term
    replicate(run, leader, followers[0], index)
    run.do("expect committed.x = 1")
    return Puzzle(
        setup=_hand_over(run),
        goal=Goals.lost_tail(leader=server_name(leader), index=index),
        verbs=("crash", "restart", "timeout"),
        is_solved=lambda world: any(not _has_write(each.node, index, term) for each in leaders_of(world)),
        claim="violated.leader_completeness",
        idea=Goals.tail_idea(),
    )


def _has_write(node: Node, index: int, term: int) -> bool:
    return node.log.term_at(index) == term


def _prevent_elections(run: Recorder, term: int, goal: str, idea: str) -> Puzzle:
    """Return the puzzle of delaying messages so that nobody is elected before `term`."""
    return Puzzle(
        setup=run.script,
        goal=goal,
        verbs=("delay",),
        is_solved=lambda world: any(each.node.current_term >= term for each in world.members()),
        claim=f"max_term = {term} and leaders = 0",
        idea=idea,
        is_lost=lambda world: bool(leaders_of(world)),
    )


def _timed_cluster(random: SeededRandom, history: TermHistory) -> Recorder:
    return _cluster(history, f"{_REAL_TIMERS} seed={random.between(1, 999_999)}")


def _stall(random: SeededRandom) -> Puzzle:
    history = _history(random, 3)
    term = len(history.terms) + STALLED_TERMS + 1
    return _prevent_elections(_timed_cluster(random, history), term, Goals.stall(term), Goals.stall_idea())


def _late_vote(random: SeededRandom) -> Puzzle:
    history = _equal_logs(random, 3)
    run, term = _timed_cluster(random, history), len(history.terms) + 3
    down, *others = random.shuffled([1, 2, 3])
    run.do(f"crash {server_name(down)}")
    goal = Goals.late_vote(down=server_name(down), servers=server_names(sorted(others)), term=term)
    return replace(_prevent_elections(run, term, goal, Goals.late_idea()), delays_only_votes=True)


def _slow_network(random: SeededRandom) -> Puzzle:
    history = _equal_logs(random, 3)
    term = len(history.terms) + 3
    puzzle = _prevent_elections(_timed_cluster(random, history), term, Goals.slow_network(term), Goals.late_idea())
    return replace(puzzle, delays_only_votes=True)


def _split_vote(random: SeededRandom) -> Puzzle:
    size = random.pick((4, 5))
    run = _cluster(_equal_logs(random, size), _MANUAL_TIMERS)
    servers = random.shuffled(list(range(1, size + 1)))
    run.do(*(f"crash {server_name(each)}" for each in servers[4:]))
    _cut(run, random.shuffled(list(combinations(servers[:4], 2)))[: random.between(1, 2)])
    return Puzzle(
        setup=run.script,
        goal=Goals.split_vote(),
        verbs=("cut", "heal", "timeout"),
        is_solved=_is_tied,
        claim="leaders = 0",
        idea=Goals.split_idea(),
        has_race=True,
    )


def _is_tied(world: World) -> bool:
    """Return whether two candidates of one term have two votes each."""
    nodes = [each.node for each in world.members() if each.up]
    term = max(node.current_term for node in nodes)
    votes = Counter(node.voted_for for node in nodes if node.current_term == term and node.voted_for is not None)
    return list(votes.values()) == [2, 2]


def _depose(random: SeededRandom) -> Puzzle:
    run = _cluster(_equal_logs(random, 5), _MANUAL_TIMERS)
    leader, outsider, *others = random.shuffled(list(range(1, 6)))
    run.do(f"timeout {server_name(leader)}", "settle")
    _cut(run, [(outsider, each) for each in (leader, *others[: random.between(1, 2)])])
    return Puzzle(
        setup=run.script,
        goal=Goals.depose(server_name(leader)),
        verbs=("cut", "heal", "heartbeat", "timeout"),
        is_solved=lambda world: not leaders_of(world) and world.is_settled(),
        claim="leaders = 0 and quiet",
        idea=Goals.depose_idea(),
    )


def _install_a_snapshot(random: SeededRandom) -> Puzzle | None:
    run, leader, (server, *others) = _elect(random, random.pick((3, 5)))
    if len(run.log(server)) >= len(run.log(leader)):
        return None
    run.do(f"client c1 put x 1 to={server_name(leader)}")
    name = server_name(server)
    if random.happens(50):
        run.do(f"crash {name}")
    else:
        _cut(run, [(leader, server)])
    _cut(run, [(leader, each) for each in others[2:]])
    return Puzzle(
        setup=_hand_over(run),
        goal=Goals.install(leader=server_name(leader), server=name),
        verbs=("heal", "restart", "heartbeat", "snapshot"),
        is_solved=lambda world: _is_receiving_snapshot(world, server),
        claim=f"{name}.snapshot != none",
        idea=Goals.install_idea(),
    )


def _is_receiving_snapshot(world: World, server: ServerId) -> bool:
    """Return whether `server` has just answered an InstallSnapshot. A snapshot that it takes itself does not count."""
    messages = (flight.message for flight in world.flights())
    return any(isinstance(each, InstallSnapshotReply) and each.source == server for each in messages)


SITUATIONS: Final[Mapping[str, Callable[[SeededRandom], Puzzle | None]]] = {
    "two-leaders": _two_leaders,
    "elect-the-straggler": _elect_the_straggler,
    "lose-a-write": _lose_a_write,
    "drop-a-write": _drop_a_write,
    "shrink": _shrink,
    "three-leaders": _three_leaders,
    "forgotten-vote": _forgotten_vote,
    "lost-tail": _lost_tail,
    "stall": _stall,
    "late-vote": _late_vote,
    "slow-network": _slow_network,
    "split-vote": _split_vote,
    "depose": _depose,
    "install-a-snapshot": _install_a_snapshot,
}
