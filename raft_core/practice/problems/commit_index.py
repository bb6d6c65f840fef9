"""The student moves a leader's commitIndex, given its matchIndex values (5.3, 5.4.2, 6)."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import islice
from statistics import median_low
from typing import Final

from raft_core.configuration import Configuration
from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.fields import IndexField, Response, as_number
from raft_core.practice.histories import (
    MAX_ENTRIES,
    LeadersTerm,
    Terms,
    append_entries,
    common_length,
    electable,
    hold_election,
    let_clients_time_out,
    play_term,
    random_histories,
    replay,
)
from raft_core.practice.misconceptions.commitment import (
    COUNTS_LEARNERS,
    COUNTS_OLD_TERMS,
    COUNTS_UNACKNOWLEDGED,
    LEADER_DOES_NOT_COUNT,
    ONE_JOINT_MAJORITY,
    ONLY_NEW_VOTERS_COUNT,
    REPLACED_LEADER_STOPS,
    WAITS_FOR_ALL,
)
from raft_core.practice.misconceptions.elections import HALF_IS_A_MAJORITY
from raft_core.practice.pictures import Fact, LogRow, LogsPicture
from raft_core.practice.problem import (
    Hints,
    Level,
    Mark,
    Misconception,
    Problem,
    ProblemType,
    Verdict,
    count_ambiguities,
    select,
)
from raft_core.practice.recorder import Recorder
from raft_core.quorum import majority
from raft_core.role import Leader
from raft_core.rules.leaders import known_match


class CommitIndexTexts(Texts):
    """The texts of `commit-index`."""

    title = Text("How far is it committed?")
    summary = Text("Advance a leader's commitIndex based on what its followers have acknowledged.")
    level_1 = Text("Entries from the leader's own term: find the majority.")
    level_2 = Text("A new leader with entries from earlier terms.")
    level_3 = Text("Learners, joint configurations, and a leader that has been replaced.")
    question = Text(
        "{leader} leads term {term}, and its commitIndex was {commit}. "
        "Then replies arrived and left it with these matchIndex values. What is its commitIndex now?"
    )
    joint_question = Text(
        "{leader} leads term {term}, and its commitIndex was {commit}. Its last entry is a joint configuration that "
        "changes the voters from {old} to {new}. "
        "Then replies arrived and left it with these matchIndex values. What is its commitIndex now?"
    )
    replaced_question = Text(
        "{leader} leads term {term}, and its commitIndex was {commit}. Then {voters} elected {successor} in the next "
        "term, which {leader} has not heard of. After that, replies of term {term} arrived and left {leader} with "
        "these matchIndex values. What is its commitIndex now?"
    )
    on_disk = Text("{question} Its own log is on its disk.")
    label = Text("Mark the leader's commitIndex")
    leader = Text("leader")
    successor = Text("leader of term {term}")
    learner = Text("learner")
    old_voter = Text("old voter")
    new_voter = Text("new voter")
    both_voter = Text("old and new voter")
    leader_and = Text("leader, {role}")
    voters = Text("voters")
    old_voters = Text("old voters")
    new_voters = Text("new voters")
    count = Text("The leader knows that entry {index} is on {count} of the {size} {group}: {servers}.")
    committed = Text("Entry {index} is from the leader's own term, so it's committed along with all entries before it.")
    still_safe = Text(
        "This is safe even though {successor} was elected. One of its voters had the entry, so {successor} has it too."
    )
    unchanged = Text("commitIndex stays {index}.")
    no_majority = Text("That isn't a majority, so commitIndex doesn't reach {index}.")
    not_known = Text(
        "The logs show that entry {index} is committed. But {leader} doesn't know that until more replies arrive, so "
        "its commitIndex is {commit}."
    )
    old_term = Text(
        "Entry {index} is on a majority, but it's from term {term}, not {current}. It's committed only when an entry "
        "from term {current} is on a majority."
    )
    counted = Text("counted")
    watch = Text("Watch the replies arrive")
    caption = Text("{leader} counts each reply as it arrives. Its commitIndex ends at {index}.")

    hint_look = Text(
        "Read the matchIndex values and the roles, not the followers' logs. The leader itself has every entry in its "
        "log."
    )
    hint_rule = Text(
        "The leader commits the highest index that a majority of the voters has, if that entry is from its own term. "
        "Learners don't count, and a joint configuration needs a majority of each group (§5.4.2, §6)."
    )
    hint_step = Text("Go back from the end of the leader's log until a majority has the entry. {count}")
    has_it = Text("has it")


# The answer is one of a few indices, so a guess is right too often for four of five.
_LEVELS: Final = (
    Level(
        CommitIndexTexts.level_1(),
        (LEADER_DOES_NOT_COUNT, WAITS_FOR_ALL, COUNTS_UNACKNOWLEDGED),
        needed=6,
        window=7,
        occasional=(HALF_IS_A_MAJORITY,),
        is_introductory=True,
    ),
    Level(
        CommitIndexTexts.level_2(),
        (COUNTS_OLD_TERMS, COUNTS_UNACKNOWLEDGED),
        needed=6,
        window=7,
        occasional=(HALF_IS_A_MAJORITY, LEADER_DOES_NOT_COUNT, WAITS_FOR_ALL),
    ),
    Level(
        CommitIndexTexts.level_3(),
        (COUNTS_LEARNERS, ONE_JOINT_MAJORITY, ONLY_NEW_VOTERS_COUNT),
        needed=7,
        window=8,
        topics=("replaced", "joint"),
        occasional=(REPLACED_LEADER_STOPS, HALF_IS_A_MAJORITY, LEADER_DOES_NOT_COUNT, WAITS_FOR_ALL),
    ),
)
_CANDIDATES: Final = 200
_MAX_SERVERS: Final = 7
_PAUSE: Final = "run 400ms"
"""The time between two replies, which lets the longest replay end before its clients time out."""


@dataclass(frozen=True)
class _Situation:
    """A leader's state.

    `match` includes the leader itself, and `stored` says how much of its log each server has. `deserters` are followers
    that elect another leader before their replies arrive.
    """

    leader: ServerId
    log: Terms
    commit: int
    configuration: Configuration
    match: Mapping[ServerId, int]
    stored: Mapping[ServerId, int]
    deserters: tuple[ServerId, ...] = ()

    @property
    def followers(self) -> list[ServerId]:
        """All other servers, including learners."""
        return [server for server in self.configuration.members if server != self.leader]

    @property
    def successor(self) -> ServerId:
        """The server that the deserters elect, or NOBODY."""
        return max(self.deserters, key=self.match.__getitem__, default=NOBODY)

    def commit_index(self, mistake: Misconception | None = None) -> int:
        """Apply the leader's last rule in Figure 2, or a wrong rule. The last entry is of the current term."""
        if self.deserters and mistake is REPLACED_LEADER_STOPS:
            return self.commit
        copies = self.stored if mistake is COUNTS_UNACKNOWLEDGED else self.match
        if mistake is LEADER_DOES_NOT_COUNT:
            copies = {**copies, self.leader: 0}
        index = min(
            sorted(copies[server] for server in group)[-_needed(len(group), mistake)] for group in self._groups(mistake)
        )
        if index > self.commit and (self.log[index - 1] == self.log[-1] or mistake is COUNTS_OLD_TERMS):
            return index
        return self.commit

    def _groups(self, mistake: Misconception | None) -> Sequence[Sequence[ServerId]]:
        configuration = self.configuration
        if mistake is COUNTS_LEARNERS:
            return [(*group, *configuration.learners) for group in configuration.majorities]
        if mistake is ONE_JOINT_MAJORITY:
            return [configuration.electors]
        return [configuration.voters] if mistake is ONLY_NEW_VOTERS_COUNT else configuration.majorities


def _needed(size: int, mistake: Misconception | None) -> int:
    if mistake is WAITS_FOR_ALL:
        return size
    return (size + 1) // 2 if mistake is HALF_IS_A_MAJORITY else majority(size)


def _probe(run: Recorder, leader: ServerId, follower: ServerId, index: int) -> None:
    """Deliver a new leader's entries up to `index` in one request, after any refusals. Its reply stays in flight."""
    name = server_name(leader)
    while isinstance(role := run.node(leader).role, Leader):
        count = max(1, index + 1 - role.progress[follower].next_index)
        run.do(f"set max_append_entries={count}", f"heartbeat {name}")
        run.do(f"deliver {name}>{server_name(follower)} AppendEntries newest")
        if common_length(run.log(follower), run.log(leader)) >= index:
            return
        run.deliver(follower, leader, "AppendEntriesReply")


def _replicate(run: Recorder, situation: _Situation, follower: ServerId) -> None:
    """Give a follower its log. Its oldest reply in flight then confirms its matchIndex."""
    leader, match = situation.leader, situation.match[follower]
    for index in (match, situation.stored[follower]):
        while (length := common_length(run.log(follower), situation.log)) < index:
            if length < match:
                run.attempt(f"drop {server_name(follower)}>{server_name(leader)} AppendEntriesReply all")
            if known_match(run.node(leader), follower):
                run.deliver(leader, follower, "AppendEntries")
            else:
                _probe(run, leader, follower, index)


def _prepare_replies(run: Recorder, situation: _Situation) -> None:
    """Reach the logs of the picture without delivering any acknowledgement, so that the replay can start there."""
    name, successor = server_name(situation.leader), situation.successor
    if situation.deserters:
        for follower in situation.deserters:
            _replicate(run, situation, follower)
        hold_election(run, successor, [each for each in situation.deserters if each != successor])
        run.do(f"expect {server_name(successor)}.role = leader")
    elif situation.commit and situation.log[situation.commit - 1] == situation.log[-1]:
        # A leader that knows its followers' logs sends one more entry with each heartbeat.
        run.do(f"set max_inflight={MAX_ENTRIES}", *[f"heartbeat {name}"] * (len(situation.log) - situation.commit - 1))
    for follower in situation.followers:
        _replicate(run, situation, follower)
    for follower in situation.followers:
        run.attempt(f"drop {name}>{server_name(follower)} all")
    run.do(f"set max_append_entries={MAX_ENTRIES}", f"expect {name}.commit = {situation.commit}")


def _question(situation: _Situation) -> str:
    texts, configuration = CommitIndexTexts, situation.configuration
    leader, term, commit = server_name(situation.leader), situation.log[-1], situation.commit
    if configuration.is_joint:
        old, new = server_names(configuration.outgoing_voters), server_names(configuration.voters)
        return texts.joint_question(leader=leader, term=term, commit=commit, old=old, new=new)
    if situation.deserters:
        voters, successor = server_names(situation.deserters), server_name(situation.successor)
        return texts.replaced_question(leader=leader, term=term, commit=commit, voters=voters, successor=successor)
    return texts.question(leader=leader, term=term, commit=commit)


class CommitIndex(Problem):
    """A leader with uncommitted entries, and the replies that it receives."""

    def __init__(self, run: Recorder, situation: _Situation, level: Level) -> None:
        self._misconceptions = (*level.recognised, COUNTS_OLD_TERMS)
        _prepare_replies(run, situation)
        self._run, self._start, self._situation = run, run.position, situation
        self._answer = situation.commit_index()
        leader, configuration = situation.leader, situation.configuration
        name = server_name(leader)
        for follower in situation.followers:
            if known_match(run.node(leader), follower) < situation.match[follower]:
                run.do(_PAUSE)
                run.deliver(follower, leader, "AppendEntriesReply")
            run.do(f"expect {name}.match.{server_name(follower)} = {situation.match[follower]}")
        run.do(_PAUSE, f"expect {name}.commit = {self._answer} and violations = 0")

        self.question = _question(situation)
        self.picture = LogsPicture(tuple(self._row(server) for server in configuration.members))
        self.fields = (IndexField(label=CommitIndexTexts.label(), highest=len(situation.log)),)
        self.solution = {"answer": self._answer}

    def hints(self) -> Hints:
        voters, index = self._situation.configuration.voters, len(self._situation.log)
        marks = tuple(
            Mark(server_name(each), CommitIndexTexts.has_it(), index) for each in self._holders(voters, index)
        )
        step = CommitIndexTexts.hint_step(self._count(voters, index))
        return Hints(CommitIndexTexts.hint_look(), CommitIndexTexts.hint_rule(), step, marks)

    def respond_with(self, misconception: Misconception) -> Response:
        return {"answer": self._situation.commit_index(misconception)}

    def is_correct(self, response: Response) -> bool:
        return response == self.solution

    def judge(self, response: Response) -> Verdict:
        situation, answer, given = self._situation, self._answer, as_number(response["answer"])
        caption = CommitIndexTexts.caption(leader=server_name(situation.leader), index=answer)
        shown = self._run.demonstration(CommitIndexTexts.watch(), caption, self._start)
        if given == answer:
            beyond = self._explain_beyond(max(answer + 1, situation.commit_index(COUNTS_OLD_TERMS)))
            return Verdict(True, (*self._explain_answer(), *beyond), (shown,), marks=self._marks())
        explanation = self._explain_answer() if given < answer else self._explain_beyond(given)
        misconception = self.diagnose(response, self._misconceptions)
        harm = (misconception.harm,) if misconception is not None and misconception.harm is not None else ()
        return Verdict(
            False,
            explanation,
            (shown, *harm),
            misconception,
            self._marks(),
            topic="" if misconception else self._topic(given),
        )

    def _topic(self, given: int) -> str:
        situation = self._situation
        if situation.configuration.is_joint:
            return topics.JOINT_CONSENSUS
        is_old = given > self._answer and situation.log[given - 1] != situation.log[-1]
        return topics.OLD_TERMS if is_old else ""

    def _row(self, server: ServerId) -> LogRow:
        configuration = self._situation.configuration
        role = CommitIndexTexts.learner() if server in configuration.learners else ""
        if configuration.is_joint and not role:
            old, new = server in configuration.outgoing_voters, server in configuration.voters
            text = CommitIndexTexts.old_voter if old else CommitIndexTexts.new_voter
            role = CommitIndexTexts.both_voter() if old and new else text()
        if server == self._situation.successor:
            role = CommitIndexTexts.successor(self._situation.log[-1] + 1)
        name, log = server_name(server), self._run.log(server)
        if server == self._situation.leader:
            return LogRow(name, log, CommitIndexTexts.leader_and(role) if role else CommitIndexTexts.leader())
        return LogRow(name, log, role, (Fact("matchIndex", self._situation.match[server]),))

    def _holders(self, group: Sequence[ServerId], index: int) -> list[ServerId]:
        return [server for server in group if self._situation.match[server] >= index]

    def _marks(self) -> tuple[Mark, ...]:
        if self._answer == self._situation.commit:
            return ()
        holders = self._holders(self._situation.configuration.electors, self._answer)
        return tuple(Mark(server_name(each), CommitIndexTexts.counted(), self._answer) for each in holders)

    def _count(self, group: Sequence[ServerId], index: int) -> str:
        configuration, holders = self._situation.configuration, self._holders(group, index)
        name = CommitIndexTexts.new_voters if group is configuration.voters else CommitIndexTexts.old_voters
        return CommitIndexTexts.count(
            group=name() if configuration.is_joint else CommitIndexTexts.voters(),
            index=index,
            servers=server_names(holders),
            count=len(holders),
            size=len(group),
        )

    def _explain_answer(self) -> tuple[str, ...]:
        if self._answer == self._situation.commit:
            return (CommitIndexTexts.unchanged(self._answer),)
        counts = (self._count(group, self._answer) for group in self._situation.configuration.majorities)
        successor = self._situation.successor
        safe = () if successor == NOBODY else (CommitIndexTexts.still_safe(server_name(successor)),)
        return *counts, CommitIndexTexts.committed(self._answer), *safe

    def _explain_beyond(self, index: int) -> tuple[str, ...]:
        """Explain why commitIndex does not reach an index: it is not committed, or the leader cannot know that."""
        situation, log = self._situation, self._situation.log
        if index > len(log):
            return ()
        groups = situation.configuration.majorities
        counts = [self._count(each, index) for each in groups if len(self._holders(each, index)) < majority(len(each))]
        if index <= situation.commit_index(COUNTS_UNACKNOWLEDGED):
            leader = server_name(situation.leader)
            return *counts[:1], CommitIndexTexts.not_known(index=index, leader=leader, commit=self._answer)
        if counts:
            return counts[0], CommitIndexTexts.no_majority(index)
        return (CommitIndexTexts.old_term(index=index, term=log[index - 1], current=log[-1]),)


def _new_leader(random: SeededRandom, size: int, learners: Sequence[ServerId] = ()) -> tuple[Recorder, ServerId]:
    """Elect a leader that has uncommitted entries of earlier terms, and let it append its own."""
    histories = random_histories(random, size, range(2, 6), MAX_ENTRIES - 3)
    history = next(each for each in histories if all(len(each.logs[one - 1]) > 1 for one in electable(each.logs)))
    run, leader = replay(history, learners), random.pick(electable(history.logs))
    let_clients_time_out(run)
    play_term(run, LeadersTerm(leader, random.between(2, 3), {}), crash=False)
    return run, leader


def _settled_leader(
    random: SeededRandom, size: int, learners: Sequence[ServerId] = (), *, pipelined: bool = False
) -> tuple[Recorder, ServerId]:
    """Elect a leader that commits an entry of its own term on all servers, and then appends more.

    With `pipelined`, it sends them all without waiting for replies.
    """
    history = next(random_histories(random, size, range(random.between(1, 3), 4), random.between(0, 3)))
    run, leader = replay(history, learners), random.pick(electable(history.logs))
    let_clients_time_out(run)
    play_term(run, LeadersTerm(leader, 1, {}), crash=False)
    run.do("settle")
    if pipelined:
        run.do(f"set max_inflight={MAX_ENTRIES}")
    append_entries(run, leader, min(random.between(4, 6), MAX_ENTRIES - 1 - len(run.log(leader))))
    return run, leader


def _joint_leader(random: SeededRandom) -> tuple[Recorder, ServerId]:
    """Append a joint configuration on a leader of three voters. One learner stays a learner."""
    staying, added = random.pick(((0, 3), (0, 3), (1, 2), (1, 2), (1, 3)))
    learners = list(range(4, 5 + added))
    run, leader = _settled_leader(random, 3, learners)
    # If others stayed and the leader did not, the wrong rules for joint configurations would nearly always agree.
    kept = [leader, leader % 3 + 1][:staying]
    run.do(f"reconfigure {' '.join(map(server_name, sorted(kept + random.shuffled(learners)[:added])))}")
    return run, leader


def _random_situations(random: SeededRandom, run: Recorder, leader: ServerId, lossy: bool) -> Iterator[_Situation]:
    """Yield states that the leader can reach by delivering messages. With `lossy`, some last replies are lost."""
    node, log = run.node(leader), run.log(leader)
    shared = {server: common_length(run.log(server), log) for server in node.configuration.members}
    while True:
        match, stored = {leader: len(log)}, dict(shared)
        for server in (each for each in shared if each != leader):
            # The first reply of a term can confirm as much as one entry after the shared prefix.
            known = known_match(node, server)
            match[server] = max(known, random.between(shared[server] + (not known), len(log)))
            if not known and random.happens(15):
                match[server] = 0
            else:
                stored[server] = min(len(log), match[server] + (lossy and random.happens(50)))
        situation = _Situation(leader, log, node.commit_index, node.configuration, match, stored)
        # A leader leaves the joint configuration as soon as it is committed.
        if not node.configuration.is_joint or situation.commit_index() < len(log):
            yield situation


def draw_problem(random: SeededRandom, number: int, topic: str = "") -> Problem:
    """Draw a problem. One with a `topic` of level 3 is not solved by the median of all matchIndex values."""
    level = _LEVELS[number - 1]
    # Each wrong rule is sometimes allowed to work, so that choosing the surprising answer is no strategy either.
    exposed = [each for each in level.misconceptions if random.happens(75)]
    replaced = topic == "replaced" if topic else number == 3 and random.happens(45)
    if replaced:
        size = random.pick((5, 6, 6, 6))
        learners = range(size + 1, _MAX_SERVERS + 1) if topic and random.happens(60) else ()
        run, leader = _settled_leader(random, size, learners, pipelined=True)
        exposed = [COUNTS_LEARNERS] if learners else []
    elif number == 1:
        run, leader = _settled_leader(random, random.pick((3, 4, 5, 5, 5, 6, 6, 6, 6, 6)))
    elif number == 2:
        run, leader = _new_leader(random, random.pick((3, 4, 5, 5, 6, 6, 6)))
        # Counting old terms is wrong only where commitIndex stays, and that must not be the usual answer.
        exposed = [COUNTS_OLD_TERMS] if random.happens(50) else [COUNTS_UNACKNOWLEDGED]
    elif random.happens(95):
        run, leader = _joint_leader(random)
        exposed = list(level.misconceptions)
    else:
        size = random.pick((3, 4, 5))
        run, leader = _new_leader(random, size, (size + 1, size + 2))
        exposed = [COUNTS_LEARNERS]
    working = [each for each in level.misconceptions if each not in exposed and number < 3]
    if len(run.node(leader).configuration.voters) % 2 == 0 and (replaced or number < 3):
        exposed.append(HALF_IS_A_MAJORITY)

    def count_flaws(situation: _Situation) -> int:
        answer = situation.commit_index()
        idle = answer == situation.commit and COUNTS_OLD_TERMS not in exposed
        wrong = [situation.commit_index(each) for each in exposed]
        failing = sum(situation.commit_index(each) != answer for each in working)
        # These two rules often agree, and then the judge cannot tell which one a student follows.
        alike = situation.commit_index(ONE_JOINT_MAJORITY) == situation.commit_index(ONLY_NEW_VOTERS_COUNT) != answer
        is_median = bool(topic) and answer == median_low(situation.match.values())
        return 5 * is_median + 3 * alike + 2 * idle + failing + 2 * count_ambiguities(answer, wrong)

    situations = _random_situations(random, run, leader, lossy=number < 3)
    situation = select(islice(situations, _CANDIDATES), count_flaws)
    if replaced:
        voters = situation.configuration.voters
        deserters = random.shuffled([each for each in voters if each != leader])[: majority(len(voters))]
        situation = replace(situation, deserters=tuple(deserters))
    return CommitIndex(run, situation, level)


def _generate(random: SeededRandom, number: int) -> Problem:
    problem = draw_problem(random, number, random.pick(_LEVELS[2].topics) if number == 3 else "")
    problem.question = CommitIndexTexts.on_disk(problem.question)
    return problem


TYPE: Final = ProblemType(
    name="commit-index",
    title=CommitIndexTexts.title(),
    summary=CommitIndexTexts.summary(),
    outcomes=(2,),
    scenario="the-path-of-one-write",
    order=30,
    levels=_LEVELS,
    generate=_generate,
)
