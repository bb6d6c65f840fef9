"""The student says which side of a partition commits, and then which entries survive the heal (5.2 to 5.4)."""

from collections.abc import Sequence
from functools import cached_property
from itertools import pairwise
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId, server_name, server_names
from raft_core.phrase import Text, Texts
from raft_core.practice.fields import ChoiceField, FieldOption, Response, as_number
from raft_core.practice.futures import has_prefix
from raft_core.practice.histories import Terms, electable, log_end
from raft_core.practice.misconceptions.commitment import COUNTS_LEARNERS, TRUSTS_THE_BEST_LOG, WAITS_FOR_ALL
from raft_core.practice.misconceptions.elections import COMPARES_LENGTHS, HALF_IS_A_MAJORITY
from raft_core.practice.misconceptions.partitions import (
    COUNTS_ONLY_RUNNING,
    LARGEST_SIDE_COMMITS,
    LEADERS_SIDE_COMMITS,
    MERGES_LOGS,
    UNCOMMITTED_IS_LOST,
)
from raft_core.practice.partitions.fates import DEPENDS, LOST, SURVIVES, Fates
from raft_core.practice.partitions.form import PartitionPicture, SideField
from raft_core.practice.partitions.split import Side, Split, heal, run_during_split, run_until_split, try_to_commit
from raft_core.practice.pictures import Fact, LogRow
from raft_core.practice.problem import Demonstration, Hints, Level, Mark, Misconception, Problem, ProblemType, Verdict
from raft_core.practice.recorder import Recorder, ScriptFailedError
from raft_core.quorum import majority


class AfterThePartitionTexts(Texts):
    """The texts of `after-the-partition`."""

    title = Text("After the partition")
    summary = Text("Say which side of a partition commits, and which entries survive the heal.")
    level_1 = Text("Two sides and some crashed servers: find the majority, if there is one.")
    level_2 = Text("Even-sized clusters, a crashed server, and uncommitted entries.")
    level_3 = Text("Three sides, and learners.")
    leader = Text("leader")
    candidate = Text("candidate")
    learner = Text("learner")
    crashed = Text("crashed")

    sides_question = Text(
        "The network has just split into {count} sides that cannot reach each other. No server crashes or restarts "
        "while that lasts. Which side can commit new writes, after an election if it needs one?"
    )
    side_label = Text("Select the side that can commit, if there is one")
    no_side = Text("No side")
    needed_label = Text("How many servers, including the leader, must store a new entry to commit it?")
    rule = Text("The cluster has {size} voters, so an election and a commit each need {needed} of them.")
    crashed_counts = Text("{server} has crashed, but it still counts as one of the {size}.")
    learners_do_not = Text("Learners don't count.")
    keeps_leading = Text("The side with {servers} has {count} running voters, so {leader} keeps committing.")
    elects = Text("The side with {servers} has {count} running voters, so it can elect a leader and commit.")
    only_appends = Text(
        "The side with {servers} has only {count:running voter|running voters}. {leader} can append entries there, but "
        "can't commit them."
    )
    cannot_elect = Text(
        "The side with {servers} has only {count:running voter|running voters}, so it can't elect a leader."
    )
    watch_sides = Text("Watch each side try")
    sides_caption = Text("The sides take turns trying to commit a write. Only the side with {servers} succeeds.")
    stuck_caption = Text("The sides take turns trying to commit a write. None has a majority.")

    fates_question = Text(
        "These are the logs some time later, with no message in flight. Now the partition heals, all servers run, and "
        "clients keep writing. Any timeouts, delays and crashes may follow. What becomes of these entries?"
    )
    entry = Text("Entry {index} of term {term}")
    survives = Text("Must survive")
    depends = Text("It depends")
    lost = Text("Must be lost")
    is_committed = Text("{entry} is committed, so every future leader has it.")
    is_guarded = Text(
        "{entry} must survive, even though no server has marked it committed. Every majority includes one of "
        "{servers}, and they won't vote for a candidate that lacks it."
    )
    is_replaced = Text("{entry} must be lost. Every future leader has an entry from term {term} at that index.")
    follows_replaced = Text(
        "{entry} must be lost. Every future leader has entry {index} from term {term} and overwrites the conflicting "
        "entry and everything after it."
    )
    is_open = Text(
        "{entry} isn't committed. It survives if {keeper} becomes leader and replicates it. But {rival} lacks it and "
        "can win with votes from {voters}."
    )
    mark_survives = Text("must survive")
    mark_depends = Text("depends on the next leader")
    mark_lost = Text("must be lost")
    watch_kept = Text("Watch entry {index} from term {term} survive")
    watch_lost = Text("Watch entry {index} from term {term} get lost")
    kept_caption = Text("The partition heals, and {server} leads. Entry {index} from term {term} ends up in every log.")
    lost_caption = Text("The partition heals, and {server} is the leader. No log has entry {index} from term {term}.")

    hint_sides_look = Text(
        "Look at the roles, not at the logs. Count all voters in the cluster, and then the running voters on each side."
    )
    hint_sides_rule = Text(
        "An election and a commit each need more than half of all voters. A crashed voter still counts toward the "
        "total, and a learner doesn't (§5.2)."
    )
    hint_fates_look = Text(
        "For each entry, look at who has it. Then look at the last entries, which determine who can be elected once "
        "the partition heals."
    )
    hint_fates_rule = Text(
        "An entry survives if every server that can win has it. It's lost if all of them have a conflicting entry. "
        "Otherwise its fate depends on who wins (§5.4)."
    )
    hint_fates_step = Text(
        "{servers} can win the next election. For each entry, check whether all, some or none of them have it."
    )
    can_win = Text("can win")


_TEXTS: Final = AfterThePartitionTexts
_ABOUT_SIDES: Final = (
    LEADERS_SIDE_COMMITS,
    COUNTS_LEARNERS,
    HALF_IS_A_MAJORITY,
    COUNTS_ONLY_RUNNING,
    LARGEST_SIDE_COMMITS,
    WAITS_FOR_ALL,
)
_ABOUT_FATES: Final = (UNCOMMITTED_IS_LOST, TRUSTS_THE_BEST_LOG, MERGES_LOGS, COMPARES_LENGTHS)
_FATES: Final = (
    FieldOption(SURVIVES, _TEXTS.survives()),
    FieldOption(DEPENDS, _TEXTS.depends()),
    FieldOption(LOST, _TEXTS.lost()),
)
_MARKS: Final = {SURVIVES: _TEXTS.mark_survives(), DEPENDS: _TEXTS.mark_depends(), LOST: _TEXTS.mark_lost()}
_ASKED: Final = 3
_ATTEMPTS: Final = 60
_PASTS: Final = ((), (1,), (2,), (0, 1), (0, 2), (1, 0), (2, 0), (1, 1), (1, 0, 1), (0, 1, 1), (1, 1, 0), (0, 0, 2))
"""The numbers of entries of the terms before the leader's."""
_NO_SIDE: Final = 0
_AFTER_LEVEL_1: Final = (COUNTS_ONLY_RUNNING, LARGEST_SIDE_COMMITS, WAITS_FOR_ALL, MERGES_LOGS, COMPARES_LENGTHS)
_LEVELS: Final = (
    Level(
        _TEXTS.level_1(),
        (LEADERS_SIDE_COMMITS, WAITS_FOR_ALL, MERGES_LOGS),
        needed=5,
        window=5,
        occasional=(HALF_IS_A_MAJORITY, COMPARES_LENGTHS, LARGEST_SIDE_COMMITS, COUNTS_ONLY_RUNNING),
    ),
    Level(
        _TEXTS.level_2(),
        (LEADERS_SIDE_COMMITS, HALF_IS_A_MAJORITY, UNCOMMITTED_IS_LOST, TRUSTS_THE_BEST_LOG),
        occasional=_AFTER_LEVEL_1,
    ),
    Level(
        _TEXTS.level_3(),
        (LEADERS_SIDE_COMMITS, COUNTS_LEARNERS, UNCOMMITTED_IS_LOST, TRUSTS_THE_BEST_LOG),
        occasional=(HALF_IS_A_MAJORITY, *_AFTER_LEVEL_1),
    ),
)


def _picture(run: Recorder, split: Split, *, with_terms: bool) -> PartitionPicture:
    def row(server: ServerId) -> LogRow:
        node = run.node(server)
        role: str = {"leader": _TEXTS.leader(), "candidate": _TEXTS.candidate()}.get(node.role_name, "")
        if server in split.down:
            role = _TEXTS.crashed()
        elif server > split.size:
            role = _TEXTS.learner()
        facts = (Fact("currentTerm", node.current_term),) if with_terms else ()
        return LogRow(node.name, run.log(server), role, facts)

    return PartitionPicture(tuple(tuple(map(row, side)) for side in split.sides))


class WhichEntriesSurvive(Problem):
    """The second part: the logs at the end of the partition, and the fates of some of their entries."""

    def __init__(self, run: Recorder, split: Split, fates: Fates, entries: Sequence[Terms], level: Level) -> None:
        # Several rules may give the same answer, and those of the level are the likeliest.
        self._misconceptions = sorted(_ABOUT_FATES, key=lambda each: each not in level.misconceptions)
        self._run, self._split, self._fates = run, split, fates
        self._entries = {f"entry_{number}": entry for number, entry in enumerate(entries, 1)}
        self._futures: dict[ServerId, Recorder] = {}

        self.question = _TEXTS.fates_question()
        self.picture = _picture(run, split, with_terms=True)
        self.fields = tuple(
            ChoiceField(name=name, label=_name(entry), options=_FATES) for name, entry in self._entries.items()
        )
        self.solution = {name: fates.fate(entry) for name, entry in self._entries.items()}

    def hints(self) -> Hints:
        winners = electable(self._fates.voter_logs)
        marks = tuple(Mark(server_name(each), _TEXTS.can_win()) for each in winners)
        step = _TEXTS.hint_fates_step(server_names(winners))
        return Hints(_TEXTS.hint_fates_look(), _TEXTS.hint_fates_rule(), step, marks)

    def respond_with(self, misconception: Misconception) -> Response:
        logs = self._fates.voter_logs
        kept = {
            UNCOMMITTED_IS_LOST: [self._fates.committed],
            TRUSTS_THE_BEST_LOG: [max(logs, key=log_end)],
            MERGES_LOGS: logs,
            COMPARES_LENGTHS: [max(logs, key=lambda log: (len(log), log_end(log)))],
        }.get(misconception)
        if kept is None:
            return self.solution
        return {
            name: SURVIVES if any(has_prefix(log, entry) for log in kept) else LOST
            for name, entry in self._entries.items()
        }

    def is_correct(self, response: Response) -> bool:
        return response == self.solution

    def judge(self, response: Response) -> Verdict:
        entries = list(self._entries.values())
        wrong = [entry for name, entry in self._entries.items() if response[name] != self.solution[name]]
        shown = wrong[0] if wrong else max(entries, key=self._interest)
        return Verdict(
            not wrong,
            tuple(map(self._explain, wrong or entries)),
            tuple(self._show(shown, server, kept=kept) for kept, server in self._fates.winners(shown).items()),
            self.diagnose(response, self._misconceptions) if wrong else None,
            tuple(map(self._mark, entries)),
        )

    def _interest(self, entry: Terms) -> tuple[bool, bool]:
        return self._fates.fate(entry) == DEPENDS, not has_prefix(self._fates.committed, entry)

    def _mark(self, entry: Terms) -> Mark:
        holder = next(server for side in self._split.sides for server in side if server in self._fates.holders(entry))
        return Mark(server_name(holder), _MARKS[str(self._fates.fate(entry))], len(entry))

    def _explain(self, entry: Terms) -> str:
        fates, name = self._fates, _name(entry)
        if has_prefix(fates.committed, entry):
            return _TEXTS.is_committed(name)
        if has_prefix(fates.safe, entry):
            return _TEXTS.is_guarded(entry=name, servers=server_names(fates.guards(fates.safe)))
        if other := fates.conflict(entry):
            if len(other) == len(entry):
                return _TEXTS.is_replaced(entry=name, term=other[-1])
            return _TEXTS.follows_replaced(entry=name, index=len(other), term=other[-1])
        keeper, rival = fates.winners(entry)[True], fates.winners(entry)[False]
        voters = [each for each, log in enumerate(fates.voter_logs, 1) if log_end(log) <= log_end(fates.logs[rival])]
        return _TEXTS.is_open(
            entry=name, keeper=server_name(keeper), rival=server_name(rival), voters=server_names(voters)
        )

    def _show(self, entry: Terms, winner: ServerId, *, kept: bool) -> Demonstration:
        if winner not in self._futures:
            self._futures[winner] = self._run.fork()
            heal(self._futures[winner], self._split, winner)
        run, index, term = self._futures[winner], len(entry), entry[-1]
        if has_prefix(run.log(winner), entry) != kept:
            raise ScriptFailedError(f"the simulator does not confirm the fate of {entry}:\n{run.script}")
        title, caption = (_TEXTS.watch_kept, _TEXTS.kept_caption) if kept else (_TEXTS.watch_lost, _TEXTS.lost_caption)
        return run.demonstration(
            title(index=index, term=term),
            caption(server=server_name(winner), index=index, term=term),
            self._run.position,
        )


class WhichSideCommits(Problem):
    """The first part: the cluster at the start of the partition."""

    parts = 2

    def __init__(self, run: Recorder, split: Split, second: WhichEntriesSurvive) -> None:
        self._run, self._split, self._second = run, split, second
        sides = [FieldOption(number, server_names(side)) for number, side in enumerate(split.sides, 1)]
        counts = tuple(FieldOption(count, str(count)) for count in range(1, len(split.servers) + 1))

        self.question = _TEXTS.sides_question(len(split.sides))
        self.picture = _picture(run, split, with_terms=False)
        self.fields = (
            SideField(label=_TEXTS.side_label(), options=(*sides, FieldOption(_NO_SIDE, _TEXTS.no_side()))),
            ChoiceField(name="needed", label=_TEXTS.needed_label(), options=counts),
        )
        self.solution = self._response(split.committing, split.needed)

    def hints(self) -> Hints:
        step = _TEXTS.rule(size=self._split.size, needed=self._split.needed)
        return Hints(_TEXTS.hint_sides_look(), _TEXTS.hint_sides_rule(), step)

    def respond_with(self, misconception: Misconception) -> Response:
        split = self._split
        if misconception is LEADERS_SIDE_COMMITS:
            return self._response(next(side for side in split.sides if split.leader in side), split.needed)
        if misconception is LARGEST_SIDE_COMMITS:
            return self._response(max(split.sides, key=lambda side: (len(side), split.leader in side)), split.needed)
        needed = {
            COUNTS_LEARNERS: majority(len(split.servers)),
            HALF_IS_A_MAJORITY: (split.size + 1) // 2,
            COUNTS_ONLY_RUNNING: majority(split.size - len(split.down)),
            WAITS_FOR_ALL: split.size,
        }.get(misconception, split.needed)
        counted = split.running if misconception is COUNTS_LEARNERS else split.running_voters
        enough = [side for side in split.sides if len(counted(side)) >= needed]
        return self._response(max(enough, key=lambda side: split.leader in side, default=None), needed)

    def is_correct(self, response: Response) -> bool:
        return response == self.solution

    def judge(self, response: Response) -> Verdict:
        split, chosen = self._split, as_number(response["answer"])
        explanation = [_TEXTS.rule(size=split.size, needed=split.needed)]
        explanation += [_TEXTS.crashed_counts(server=server_name(each), size=split.size) for each in split.down]
        if len(split.servers) > split.size:
            explanation.append(_TEXTS.learners_do_not())
        sides = [
            side
            for number, side in enumerate(split.sides, 1)
            if number == chosen or split.committing in {side, None} or split.leader in side
        ]
        sentences = (*explanation, *map(self._explain, sides))
        if response == self.solution:
            return Verdict(True, sentences, (self._demonstration,), next_part=self._second)
        mistake = self.diagnose(response, _ABOUT_SIDES)
        harm = (mistake.harm,) if mistake and mistake.harm else ()
        return Verdict(False, sentences, (self._demonstration, *harm), mistake)

    def _response(self, side: Side | None, needed: int) -> Response:
        return {"answer": self._split.sides.index(side) + 1 if side else _NO_SIDE, "needed": needed}

    def _explain(self, side: Side) -> str:
        split = self._split
        servers, count = server_names(side), len(split.running_voters(side))
        if split.leader not in side:
            return (_TEXTS.elects if side == split.committing else _TEXTS.cannot_elect)(servers=servers, count=count)
        text = _TEXTS.keeps_leading if side == split.committing else _TEXTS.only_appends
        return text(servers=servers, count=count, leader=server_name(split.leader))

    @cached_property
    def _demonstration(self) -> Demonstration:
        run, split = self._run.fork(), self._split
        for side in sorted(split.sides, key=lambda side: side == split.committing):
            try_to_commit(run, split, side)
        caption = _TEXTS.sides_caption(server_names(split.committing)) if split.committing else _TEXTS.stuck_caption()
        return run.demonstration(_TEXTS.watch_sides(), caption, self._run.position)


def _name(entry: Terms) -> str:
    return _TEXTS.entry(index=len(entry), term=entry[-1])


def draw_split(random: SeededRandom, number: int) -> Split | None:
    """Draw a partition in which every side has a running voter. Return None if the drawn features do not fit."""
    size = random.pick(((3, 4, 5, 5, 5), (4, 4, 5, 6, 6), (3, 4, 4, 5, 5, 6, 6, 6))[number - 1])
    learners = random.between(1, min(2, 7 - size)) if number == 3 and random.happens(80) else 0
    count = 3 if number == 3 and size > 4 and random.happens(65) else 2
    # Only among an even number of voters does a crash change what a majority of the running ones would be.
    crashes = int(number > 1 and size > 3 and random.happens(25 if size % 2 else 75))
    commits = number == 1 or (size - crashes - (count - 1) >= majority(size) and random.happens(75))
    return _find_split(random, size, learners, count, crashes, commits=commits)


def _find_split(
    random: SeededRandom, size: int, learners: int, count: int, crashes: int, *, commits: bool
) -> Split | None:
    """Search for a partition into `count` sides, one of which `commits`, or none."""
    stranded = random.happens(75)
    for _ in range(_ATTEMPTS):
        servers = random.shuffled(range(1, size + learners + 1))
        cuts = [0, *sorted(random.shuffled(range(1, len(servers)))[: count - 1]), len(servers)]
        sides = tuple(sorted(tuple(sorted(servers[start:end])) for start, end in pairwise(cuts)))
        leader, *others = random.shuffled(range(1, size + 1))
        split = Split(size, sides, leader, tuple(others[:crashes]))
        fits = commits and (leader not in split.committing) == stranded if split.committing else not commits
        if fits and all(map(split.running_voters, sides)):
            return split
    return None


def create_problem(random: SeededRandom, number: int, split: Split, past: Sequence[int]) -> Problem | None:
    """Run a partition, and ask about its entries. Return None if they make no good question."""
    start = run_until_split(random, split, past, lagging=number > 1)
    end = start.fork()
    run_during_split(random, end, split, lagging=number > 1)
    fates = Fates(end, split)
    entries = random.shuffled(fates.entries)
    if len(entries) < _ASKED or not all(map(fates.fate, entries)):
        return None
    # Entries of one term on the same servers share their fate, so different kinds come first.
    kinds = {(entry[-1], fates.holders(entry)): entry for entry in entries}
    entries.sort(key=lambda entry: (entry not in kinds.values(), len(fates.holders(entry)) == len(split.servers)))
    asked = entries[:_ASKED]
    # At level 1, only committed entries must survive.
    if number == 1 and fates.safe != fates.committed:
        return None
    if number > 1 and all(has_prefix(fates.committed, entry) for entry in asked) and random.happens(50):
        return None
    return WhichSideCommits(
        start, split, WhichEntriesSurvive(end, split, fates, sorted(asked, key=len), _LEVELS[number - 1])
    )


def generate(random: SeededRandom, number: int, *, commit_percent: int = 48) -> Problem | None:
    """Generate a problem. At level 1, a side can commit in `commit_percent` of them."""
    if number > 1:
        split = draw_split(random, number)
    else:
        # Without crashes, the larger of two sides would always be the answer. "No side" is about as likely.
        commits = random.happens(commit_percent)
        crashes = random.between(0, 1) if commits else random.between(1, 2)
        split = _find_split(random, random.pick((5, 5, 6, 7, 7)), 0, 2, crashes, commits=commits)
    return None if split is None else create_problem(random, number, split, random.pick(_PASTS))


TYPE: Final = ProblemType(
    name="after-the-partition",
    title=_TEXTS.title(),
    summary=_TEXTS.summary(),
    outcomes=(6,),
    scenario="both-sides-of-a-cut",
    order=90,
    levels=_LEVELS,
    generate=generate,
)
