"""Quick checks on what a leader counts: a change as etcd counts it, two rival changes, and a read index."""

from collections.abc import Mapping, Sequence
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import server_name, server_names
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.fields import IndexField
from raft_core.practice.misconceptions.ideas import CHANGE_COUNTS_ONCE_COMMITTED
from raft_core.practice.pictures import Fact, LogRow, LogsPicture
from raft_core.practice.problem import Hints
from raft_core.practice.quick_checks.check import (
    CheckTexts,
    QuickCheck,
    count_field,
    demonstrate,
    start_cluster,
    yes_or_no,
)
from raft_core.quorum import majority

_COUNTS: Final = range(1, 7)


class LeaderTexts(Texts):
    """The texts of the quick checks on leaders."""

    single_adds = Text(
        "{leader} adds {server} as a voter with a single-server change (dissertation §4.1), which takes one entry. "
        "Nobody can reach {server} yet. The dissertation and etcd differ in when such a change takes effect."
    )
    single_removes = Text(
        "{leader} removes the crashed {server} with a single-server change (dissertation §4.1), which takes one entry. "
        "The dissertation and etcd differ in when such a change takes effect."
    )
    single_needs = Text("By the dissertation's rule, how many voters must store that entry to commit it?")
    single_commits = Text("By the dissertation's rule, can the servers that are reachable now commit it?")
    etcd_needs = Text("How many by etcd's rule?")
    etcd_commits = Text("Can they by etcd's rule?")
    paper_counts = Text(
        "In a single-server change (dissertation §4.1), the leader uses the new configuration immediately, and needs "
        "{needed} of its {size} voters."
    )
    etcd_counts = Text("etcd waits until the entry is applied, so it needs {needed} of the old {size}.")
    running = Text("{running:voter is|voters are} running and reachable.")
    change_look = Text("Count the voters before the change and after it, and then the ones that can answer.")
    change_rule = Text(
        "In the dissertation, a change takes effect as soon as it's in the log. In etcd, it must be applied first."
    )
    change_caption = Text("These servers follow the dissertation. {leader} counts the new voters immediately.")

    rivals = Text(
        "In this cluster, a new leader may change the voters before it has committed an entry of its own term. The "
        "voters were {voters}. {first} changed them to {first_voters}, but no other server got that entry. Then "
        "{second} was elected, and at once changed the original voters to {second_voters}."
    )
    needs = Text("How many voters are a majority for {server} now?")
    apart = Text("Do the two new configurations have majorities with no server in common?")
    counts = Text("{server} counts {size} voters and needs {needed}.")
    fit = Text("Together the two configurations have {size} servers, enough for two separate majorities.")
    overlap = Text("Together the two configurations have only {size} servers, so their majorities overlap.")
    rivals_look = Text("Count each leader's voters, and then the servers that are in either configuration.")
    rivals_rule = Text("Each leader uses the latest configuration in its own log, committed or not (§6).")
    rivals_caption = Text("Each leader adds or removes one server, and neither knows about the other's change.")

    read = Text(
        "{leader} is the leader of term {term}. {follower} receives a linearizable read, and asks {leader} for a read "
        "index."
    )
    read_index = Text("Mark the lowest read index that {leader} can give out")
    must_advance = Text("Must {leader}'s commitIndex advance before it can give out a read index?")
    knows = Text("{leader}'s commitIndex has reached an entry from its own term, so it's the read index: {index}.")
    does_not_know = Text(
        "{leader}'s commitIndex is still at an entry from an earlier term, so it may be stale. It reaches the no-op "
        "only after a majority has replied, and the read index is then at least {index}."
    )
    read_look = Text("Find the entry at the leader's commitIndex, and look at its term.")
    read_rule = Text(
        "A leader knows what is committed only once its commitIndex has reached an entry from its own term (§8)."
    )
    read_step = Text("The entry at index {index} is from term {term}.")
    read_caption = Text("{follower} gets a read index from {leader}, applies its log that far, and answers.")


def _rows(size: int, log: tuple[int, ...], roles: Mapping[int, str], ahead: dict[int, tuple[int, ...]]) -> LogsPicture:
    servers = range(1, size + 1)
    return LogsPicture(tuple(LogRow(server_name(n), log + ahead.get(n, ()), roles.get(n, "")) for n in servers))


def _old_log(random: SeededRandom, longest: int) -> tuple[int, ...]:
    """Draw the entries that all servers have before the question begins."""
    return tuple(sorted(random.between(1, 3) for _ in range(random.between(1, longest))))


def etcd(random: SeededRandom) -> QuickCheck:
    """Ask how the dissertation and etcd count a single-server change."""
    wording = LeaderTexts.single_adds, LeaderTexts.single_removes, LeaderTexts.single_needs, LeaderTexts.single_commits
    return compare_with_etcd(random, *wording)


def compare_with_etcd(random: SeededRandom, adding: Text, removing: Text, needs: Text, commits: Text) -> QuickCheck:
    """Draw a single-server change, and ask about it in the given words."""
    size = random.between(3, 7)
    # The two differ when an odd number of voters grows, or an even number shrinks.
    adds = (size % 2 == 1) == random.happens(85)
    leader, *followers = random.shuffled(range(1, size + 1))
    down = followers[: max(1, size - majority(size) + random.pick((-1, 0, 0, 1)))]
    name, changed = server_name(leader), server_name(size + 1 if adds else down[0])
    after, running = size + (1 if adds else -1), size - len(down)
    paper, applied = majority(after), majority(size)
    log = _old_log(random, 6)
    term = log[-1] + 1

    run = start_cluster([log] * size)
    run.do(f"timeout {name}", "settle", *(f"crash {server_name(each)}" for each in down))
    change = (f"add {changed}", f"isolate {changed}") if adds else (f"remove {changed}",)
    result = f"expect {name}.commit {'=' if running >= paper else '<'} {name}.last_index"
    first_step = LeaderTexts.paper_counts(needed=paper, size=after)
    roles = {leader: CheckTexts.leader(), **dict.fromkeys(down, CheckTexts.crashed())}
    return QuickCheck(
        question=(adding if adds else removing)(leader=name, server=changed),
        picture=_rows(size, (*log, term), roles, {leader: (term,)}),
        fields=(
            count_field(needs(), "paper_needs", _COUNTS),
            count_field(LeaderTexts.etcd_needs(), "etcd_needs", _COUNTS),
            yes_or_no(commits()),
            yes_or_no(LeaderTexts.etcd_commits(), "etcd"),
        ),
        solution={"paper_needs": paper, "etcd_needs": applied, "answer": running >= paper, "etcd": running >= applied},
        topic=topics.ETCD,
        explanation=(first_step, LeaderTexts.etcd_counts(needed=applied, size=size), LeaderTexts.running(running)),
        demonstration=demonstrate(run, LeaderTexts.change_caption(name), *change, "run 3s", result),
        help=Hints(LeaderTexts.change_look(), LeaderTexts.change_rule(), first_step),
        mistakes={CHANGE_COUNTS_ONCE_COMMITTED: {"paper_needs": applied, "answer": running >= applied}},
    )


def _change(random: SeededRandom, voters: Sequence[int], newcomer: int, leader: int) -> tuple[str, list[int]]:
    """Draw a change of one server, and return its directive and the voters after it."""
    if random.happens(70 if len(voters) % 2 else 30):
        return f"add {server_name(newcomer)}", [*voters, newcomer]
    leaver = random.pick([each for each in voters if each != leader])
    return f"remove {server_name(leaver)}", [each for each in voters if each != leaver]


def rival_changes(random: SeededRandom) -> QuickCheck:
    """Ask whether two single-server changes of different leaders allow two separate majorities."""
    size = random.between(3, 7)
    voters = list(range(1, size + 1))
    first, second, *_ = random.shuffled(voters)
    one, two = server_name(first), server_name(second)
    first_change, first_voters = _change(random, voters, size + 1, first)
    second_change, second_voters = _change(random, voters, max(size, *first_voters) + 1, second)
    needs, union = (majority(len(first_voters)), majority(len(second_voters))), len({*first_voters, *second_voters})
    is_apart = sum(needs) <= union
    log = _old_log(random, 5)
    term = log[-1] + 1

    run = start_cluster([log] * size, settings="variant=changes_before_own_commit")
    run.do(f"timeout {one}", "settle")
    changes = (
        *(f"isolate {one}", f"{first_change} to={one}", f"timeout {two}", f"run until leader = {two}"),
        f"{second_change} to={two}",
        f'expect {one}.voters = "{",".join(map(server_name, first_voters))}"',
        f'expect {two}.voters = "{",".join(map(server_name, second_voters))}"',
    )
    counts = [
        LeaderTexts.counts(server=server, size=len(own), needed=majority(len(own)))
        for server, own in ((one, first_voters), (two, second_voters))
    ]
    return QuickCheck(
        question=LeaderTexts.rivals(
            voters=server_names(voters),
            first=one,
            first_voters=server_names(first_voters),
            second=two,
            second_voters=server_names(second_voters),
        ),
        picture=_rows(
            size,
            (*log, term),
            dict.fromkeys((first, second), CheckTexts.leader()),
            {first: (term,), second: (term + 1, term + 1)},
        ),
        fields=(
            count_field(LeaderTexts.needs(one), "first", _COUNTS),
            count_field(LeaderTexts.needs(two), "second", _COUNTS),
            yes_or_no(LeaderTexts.apart()),
        ),
        solution={"first": needs[0], "second": needs[1], "answer": is_apart},
        topic=topics.RIVAL_CHANGES,
        explanation=(*counts, (LeaderTexts.fit if is_apart else LeaderTexts.overlap)(union)),
        demonstration=demonstrate(run, LeaderTexts.rivals_caption(), *changes),
        help=Hints(LeaderTexts.rivals_look(), LeaderTexts.rivals_rule(), counts[0]),
        mistakes={CHANGE_COUNTS_ONCE_COMMITTED: {"first": majority(size), "second": majority(size), "answer": False}},
    )


def read_index(random: SeededRandom, waits: Text = LeaderTexts.must_advance) -> QuickCheck:
    """Ask how far a follower must apply before it answers a read, under a leader that may be new."""
    leader, follower, _ = random.shuffled((1, 2, 3))
    name, reader = server_name(leader), server_name(follower)
    old_term, inherited, is_new = random.between(1, 6), random.between(2, 5), random.happens(55)
    known = random.between(1, inherited - 1)
    old = (old_term,) * inherited
    run = start_cluster([old] * 3, commits=[known] * 3)
    run.do(f"timeout {name}", f"run until {reader}.leader_id = {name}")
    if not is_new:
        run.do("settle")
        for client in range(2, random.between(2, 3)):
            run.do(f"client c{client} put x {client} to={name}", "settle")
    run.do(*(f"client c{client} put y {client} to={name}" for client in range(4, random.between(4, 5))))
    commit = run.node(leader).commit_index
    index = inherited + 1 if is_new else commit

    def row(server: int) -> LogRow:
        facts = (Fact("commitIndex", run.node(server).commit_index),)
        return LogRow(server_name(server), run.log(server), CheckTexts.leader() if server == leader else "", facts)

    picture, log = LogsPicture(tuple(map(row, (1, 2, 3)))), run.log(leader)
    start = run.position
    run.do(
        f"client c1 get x to={reader}",
        "set timers=auto",
        "run until c1.last = ok",
        f"expect {reader}.applied >= {index}",
    )
    return QuickCheck(
        question=LeaderTexts.read(leader=name, term=old_term + 1, follower=reader),
        picture=picture,
        fields=(
            yes_or_no(waits(name), "waits"),
            IndexField(label=LeaderTexts.read_index(name), highest=len(log)),
        ),
        solution={"waits": is_new, "answer": index},
        topic=topics.NEW_LEADERS_READS,
        explanation=((LeaderTexts.does_not_know if is_new else LeaderTexts.knows)(leader=name, index=index),),
        demonstration=run.demonstration(
            CheckTexts.watch(), LeaderTexts.read_caption(follower=reader, leader=name), start
        ),
        help=Hints(
            LeaderTexts.read_look(), LeaderTexts.read_rule(), LeaderTexts.read_step(index=commit, term=log[commit - 1])
        ),
    )
