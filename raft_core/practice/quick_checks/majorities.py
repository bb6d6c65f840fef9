"""Quick checks on majorities: whether a write commits after crashes, and who wins an election."""

from collections import Counter
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import server_name
from raft_core.phrase import Text, Texts, listed
from raft_core.practice import topics
from raft_core.practice.fields import ChoiceField, FieldOption
from raft_core.practice.misconceptions.ideas import MAJORITY_OF_THE_RUNNING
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
from raft_core.practice.recorder import PAUSE
from raft_core.quorum import majority

_NOBODY: Final = "nobody"


class MajorityTexts(Texts):
    """The texts of the quick checks on majorities."""

    needed = Text("How many servers are a majority of this cluster?")
    rule = Text("A majority is more than half of all servers, whether they are running or not.")
    count = Text("The cluster has {size} servers, so a majority is {needed}.")
    look = Text("Count all servers, and then the ones that haven't crashed.")

    crashes = Text("This cluster has {size} servers, and {down} of them crashed. You send {leader} a write.")
    commits = Text("Can the write be committed before any server restarts?")
    enough = Text("{running} are running, so the write is committed.")
    too_few = Text("With only {running} running, the write has to wait until more servers are back.")
    write_caption = Text("{leader} sends the write to the others and counts the servers that store it.")

    votes = Text(
        "{candidates} are candidates in the same term. Every running server has voted, and all votes arrive. "
        "The crashed servers stay down."
    )
    winner = Text("Who becomes the leader of this term?")
    nobody = Text("Nobody")
    candidate = Text("candidate")
    wins = Text("{server} has {votes} votes, including its own, and becomes the leader.")
    nobody_wins = Text("No candidate has more than {votes:vote|votes}, so the term ends without a leader.")
    votes_look = Text("Count all servers, and then the votes for each candidate.")
    votes_caption = Text("Each server votes for the candidate whose request reaches it first.")


def crashes(random: SeededRandom) -> QuickCheck:
    """Ask whether a leader can commit a write while some followers are down."""
    size = random.pick((3, 5, 5, 5, 7, 7))
    leader, *followers = random.shuffled(range(1, size + 1))
    needed = majority(size)
    # The numbers of crashes on either side of the limit say the most.
    down = followers[: random.pick((needed - 1, needed))]
    running, name = size - len(down), server_name(leader)
    log = (1,) * random.between(2, 7)
    logs = [log[: random.between(1, len(log))] if each in down else log for each in range(1, size + 1)]
    roles = {leader: CheckTexts.leader(), **dict.fromkeys(down, CheckTexts.crashed())}

    run = start_cluster(logs, settings="noop=off")
    run.do(f"timeout {name}", "settle", *(f"crash {server_name(each)}" for each in down))
    commits = running >= needed
    write = f"client c1 put x 1 to={name}", "run 3s", f"expect committed.x = {1 if commits else 'none'}"
    count = MajorityTexts.count(size=size, needed=needed)
    return QuickCheck(
        question=MajorityTexts.crashes(size=size, down=len(down), leader=name),
        picture=LogsPicture(tuple(LogRow(server_name(n), each, roles.get(n, "")) for n, each in enumerate(logs, 1))),
        fields=(count_field(MajorityTexts.needed(), "needed", range(1, size + 1)), yes_or_no(MajorityTexts.commits())),
        solution={"needed": needed, "answer": commits},
        topic=topics.FIRST_CLUSTER,
        explanation=(count, (MajorityTexts.enough if commits else MajorityTexts.too_few)(running)),
        demonstration=demonstrate(run, MajorityTexts.write_caption(name), *write),
        help=Hints(MajorityTexts.look(), MajorityTexts.rule(), count),
        mistakes={MAJORITY_OF_THE_RUNNING: {"needed": majority(running), "answer": True}},
    )


def votes(random: SeededRandom) -> QuickCheck:
    """Ask who wins an election with two candidates while some servers are down."""
    size = random.pick((5, 6, 7, 7))
    favourite, rival, *others = random.shuffled(range(1, size + 1))
    lost = random.pick((1, 2, 2))
    down, voters = others[:lost], others[lost:]
    chosen = {favourite: favourite, rival: rival} | {
        each: favourite if random.happens(80) else rival for each in voters
    }
    [(best, most)] = Counter(chosen.values()).most_common(1)
    needed, imagined = majority(size), majority(len(chosen))
    winner = server_name(best) if most >= needed else _NOBODY
    candidates = [server_name(each) for each in sorted((favourite, rival))]
    log = (1,) * random.between(1, 4)

    def row(server: int) -> LogRow:
        if server in down:
            return LogRow(server_name(server), log, CheckTexts.crashed())
        role = MajorityTexts.candidate() if chosen[server] == server else ""
        return LogRow(server_name(server), log, role, (Fact("votedFor", server_name(chosen[server])),))

    election = [
        *(f"timeout {each}" for each in candidates),
        PAUSE,
        *(f"deliver {server_name(chosen[each])}>{server_name(each)} RequestVote" for each in voters),
        "set network=auto",
        "run 2s",
        f"expect leader = {'none' if winner == _NOBODY else winner}",
    ]
    count = MajorityTexts.count(size=size, needed=needed)
    result = MajorityTexts.nobody_wins(most) if winner == _NOBODY else MajorityTexts.wins(server=winner, votes=most)
    options = (*(FieldOption(each, each) for each in candidates), FieldOption(_NOBODY, MajorityTexts.nobody()))
    run = start_cluster([log] * size, settings="network=manual", down=down)
    return QuickCheck(
        question=MajorityTexts.votes(listed(candidates)),
        picture=LogsPicture(tuple(map(row, range(1, size + 1)))),
        fields=(
            count_field(MajorityTexts.needed(), "needed", range(1, size + 1)),
            ChoiceField(label=MajorityTexts.winner(), options=options),
        ),
        solution={"needed": needed, "answer": winner},
        topic=topics.ELECTIONS,
        explanation=(count, result),
        demonstration=demonstrate(run, MajorityTexts.votes_caption(), *election),
        help=Hints(MajorityTexts.votes_look(), MajorityTexts.rule(), count),
        mistakes={
            MAJORITY_OF_THE_RUNNING: {"needed": imagined, "answer": server_name(best) if most >= imagined else _NOBODY}
        },
    )
