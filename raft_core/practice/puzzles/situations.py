"""The kinds of puzzle. Each function draws a starting situation, or returns None if the draw does not suit its goal."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from itertools import combinations
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId, server_name, server_names
from raft_core.node import Node
from raft_core.phrase import Text, Texts
from raft_core.practice.histories import History, electable, hold_election, random_histories, replicate
from raft_core.practice.puzzles.puzzle import Puzzle
from raft_core.practice.recorder import BY_HAND, Recorder
from raft_core.script.predicate.view import leaders
from raft_core.sim.world import World

STALLED_TERMS: Final = 5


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
        "{server} cannot win with the log that it has. A leader must first bring it up to date (§5.3, §5.4.1)."
    )
    lose_write = Text("{leader} has accepted the write x = 1 at index {index}. Make it disappear from every log.")
    drop_write = Text(
        "{leader} has accepted the write x = 1 at index {index}, and is sending it to its followers. "
        "Make it disappear from every log."
    )
    write_idea = Text(
        "The write was not committed, so a server without it can win. "
        "That leader overwrites it in every log that it reaches (§5.3). The client was never told that it succeeded."
    )
    shrink = Text(
        "The cluster has lost {servers} for good, and the leader {leader} must be switched off too. "
        "End with {leader} crashed, and with a leader that can still commit."
    )
    shrink_idea = Text(
        "A server that is down still counts when a majority is computed. Remove one while a majority is left to commit "
        "that change (dissertation §4.1)."
    )
    forgotten_vote = Text(
        "This Raft does not save votedFor to disk. {leader} leads term {term}. Elect a second leader in the same term."
    )
    vote_idea = Text(
        "Any two majorities share a server, so one server must vote twice. "
        "It does if a restart makes it forget its vote, which is why votedFor is persistent (Figure 2)."
    )
    lost_tail = Text(
        "In this Raft, a server loses its last entry when it restarts. {leader} has committed x = 1 at index {index}. "
        "Elect a leader that lacks that entry."
    )
    tail_idea = Text(
        "Every majority includes a server that stored the committed entry, and that server refuses candidates without "
        "it. Once it has lost the entry it votes for them, so a server with a damaged log must not rejoin (§5.4.1)."
    )
    stall = Text("Keep every election from succeeding until term {term} begins, by delaying messages only.")
    stall_idea = Text(
        "A vote that arrives after the next timeout is useless, and a candidate with an old log needs no help to lose. "
        "Raft stays safe under any delays, but it only makes progress if messages are timely (§5.6)."
    )


def _history(random: SeededRandom, size: int) -> History:
    """Draw a history after which the servers have at least three different logs."""
    return next(each for each in random_histories(random, size, range(2, 5), 4) if len(set(each.logs)) >= 3)


def _cluster(history: History, settings: str) -> Recorder:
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
        is_solved=lambda world: len(leaders(world)) >= count,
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
    run = _cluster(history, "timing=classroom timers=manual fsync=0us latency=400ms")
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
    for leader in leaders(world):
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
        is_solved=lambda world: len(terms := [each.node.current_term for each in leaders(world)]) > len(set(terms)),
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
        is_solved=lambda world: any(not _has_write(each.node, index, term) for each in leaders(world)),
        claim="violated.leader_completeness",
        idea=Goals.tail_idea(),
    )


def _has_write(node: Node, index: int, term: int) -> bool:
    return node.log.term_at(index) == term


def _stall(random: SeededRandom) -> Puzzle:
    history = _history(random, 3)
    timing = "timing=classroom election_timeout=3s..6s latency=600ms..900ms fsync=0us"
    run = _cluster(history, f"{timing} seed={random.between(1, 999_999)}")
    term = len(history.terms) + STALLED_TERMS + 1
    return Puzzle(
        setup=run.script,
        goal=Goals.stall(term),
        verbs=("delay",),
        is_solved=lambda world: any(each.node.current_term >= term for each in world.members()),
        claim=f"max_term = {term} and leaders = 0",
        idea=Goals.stall_idea(),
        is_lost=lambda world: bool(leaders(world)),
    )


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
}
