"""The student places the moment of each operation on a timeline, or clicks a read that makes this impossible (8)."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import cached_property
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.phrase import Text, Texts, listed
from raft_core.practice.client_runs import PlannedRequest, observe, plan_requests, run_requests
from raft_core.practice.fields import ChoiceField, FieldOption, Response
from raft_core.practice.misconceptions.linearizability import (
    ALLOWS_OLD_VALUES,
    CHECKS_READS_ALONE,
    ORDERS_BY_REQUEST,
    ORDERS_BY_RESPONSE,
    TIMEOUT_IS_DEADLINE,
    TIMEOUT_IS_FAILURE,
)
from raft_core.practice.operations import (
    INITIAL_VALUE,
    HistoryPicture,
    MomentsField,
    OperationField,
    Precedence,
    SoleOperation,
    find_conflicts,
    find_wrong_read,
    linearize,
)
from raft_core.practice.problem import Demonstration, Hints, Level, Mark, Misconception, Problem, ProblemType, Verdict
from raft_core.practice.recorder import PAUSE


class LinearizableTexts(Texts):
    """The texts of `is-it-linearizable`."""

    title = Text("Is it linearizable?")
    summary = Text("Find the moment when each operation took effect, or a read that makes this impossible.")
    level_1 = Text("Five operations, with some overlap.")
    level_2 = Text("Six or seven operations, and reads that must agree with each other.")
    level_3 = Text("Seven or eight operations, including a write with an unknown outcome.")
    question = Text(
        "At first x is {value}. Then {count} clients each write or read it once. The history is linearizable if "
        "each operation can take effect at one moment between its start and its end."
    )
    with_reads = Text("{question} Each read must return the value of the latest write before its moment.")
    label = Text("Is this history linearizable?")
    yes = Text("Yes")
    no = Text("No")
    moments = Text("If so, mark the moment at which each operation takes effect")
    read = Text("If not, select an impossible read. If reads contradict each other, select one of them")
    valid = Text("In the order {order}, every read returns the value of the latest write.")
    rule = Text("Each operation takes effect between its request and its response, so the history is linearizable.")
    unread = Text("Nobody read {client}'s write, so it's also possible that it never took effect.")
    wrong_order = Text("In your order, x is {actual} when {client} reads it, but {client} got {value}.")
    wrong_mark = Text("in your order, x is {value} here")
    innocent = Text("{client}'s read isn't needed to rule out this history.")
    write_of = Text("{client}'s write of {value}")
    read_of = Text("{client}'s read of {value}")
    forward = Text("x was {first} before it was {second}: {earlier} ended before {later} began.")
    backward = Text("But x was {second} after it was {first}: {earlier} ended before {later} began.")
    initial = Text("x was {value} at first.")
    once = Text("That would require another write of {value}, so no order explains this history.")
    culprits = Text("Any of these reads is a correct answer: {clients}.")
    marking = Text("Accept any points within the bars, as long as every read returns the value of the latest write.")
    watch = Text("Watch the run behind it")
    caption_valid = Text(
        "The requests reach the servers in a valid order. The bars also included travel time to and from the clients."
    )
    caption_stale = Text(
        "These followers answer reads without asking the leader. {server} is behind and gives {client} a stale value."
    )

    hint_look = Text(
        "Look at the reads. Each value is written only once, so each read tells you which write was the most recent."
    )
    hint_rule = Text(
        "If one operation ends before another begins, it takes effect first. Operations that overlap may take effect "
        "in either order, and a write that timed out may take effect at any later time, or never."
    )
    hint_step = Text(
        "{client} read {value}. That value's write takes effect before this read, with no other write between them. Do "
        "the same for each read."
    )
    hint_mark = Text("no other write comes between this read and the write of {value}")


_ORDERS: Final = (ORDERS_BY_REQUEST, ORDERS_BY_RESPONSE)
_RARE: Final = (ALLOWS_OLD_VALUES, CHECKS_READS_ALONE)
_TIMEOUTS: Final = (TIMEOUT_IS_FAILURE, TIMEOUT_IS_DEADLINE)
_LEVELS: Final = (
    Level(LinearizableTexts.level_1(), (*_ORDERS, ALLOWS_OLD_VALUES), needed=6, window=7),
    Level(LinearizableTexts.level_2(), _ORDERS, needed=6, window=7, occasional=_RARE),
    Level(LinearizableTexts.level_3(), _ORDERS, needed=6, window=7, occasional=(*_RARE, *_TIMEOUTS)),
)
_SIZES: Final = (((2, 3),), ((2, 4), (3, 4)), ((3, 4), (3, 5)))
"""The numbers of writes and reads at each level."""
_MAX_DELAYS: Final = (17, 25, 25)
_RUNS: Final = 8
_OBSERVATIONS: Final = 25


class IsItLinearizable(Problem):
    """A history. `observed` has the operation of each request, in the order in which the servers received them."""

    def __init__(self, requests: Sequence[PlannedRequest], observed: Sequence[SoleOperation], level: Level) -> None:
        self._requests, self._observed, self._level = requests, observed, level
        self._operations = {each.client: each for each in sorted(observed, key=lambda each: each.start)}
        operations = tuple(self._operations.values())
        self.conflicts = sorted(find_conflicts(operations), key=lambda each: len(each.reads))
        self.culprits = sorted({client for conflict in self.conflicts for client in conflict.reads})

        self.question = LinearizableTexts.question(value=INITIAL_VALUE, count=len(operations))
        self.picture = HistoryPicture(operations)
        spans = {each.client: (each.start, each.end) for each in operations}
        self.reads = tuple(each.client for each in operations if each.op == "get")
        self._moments = MomentsField(
            name="moments", label=LinearizableTexts.moments(), only_if=("answer", True), spans=spans
        )
        options = (FieldOption(True, LinearizableTexts.yes()), FieldOption(False, LinearizableTexts.no()))
        self.fields = (
            ChoiceField(label=LinearizableTexts.label(), options=options),
            self._moments,
            OperationField(name="read", label=LinearizableTexts.read(), only_if=("answer", False), options=self.reads),
        )
        self.solution = _solve(operations)
        if len(self.culprits) != 1:
            self.marking = (
                LinearizableTexts.culprits(listed(self.culprits)) if self.culprits else LinearizableTexts.marking()
            )

    def is_correct(self, response: Response) -> bool:
        if response["answer"]:
            return find_wrong_read(self._order(response)) is None
        return response["read"] in self.culprits

    def hints(self) -> Hints:
        texts, reads = LinearizableTexts, [self._operations[client] for client in self.reads]
        read = next((each for each in reads if each.value != INITIAL_VALUE), reads[0])
        step = texts.hint_step(client=read.client, value=read.value)
        return Hints(texts.hint_look(), texts.hint_rule(), step, (Mark(read.client, texts.hint_mark(read.value)),))

    def respond_with(self, misconception: Misconception) -> Response:
        operations = list(self._operations.values())
        if misconception is ORDERS_BY_REQUEST:
            return self._respond_at(lambda each: each.start)
        if misconception is ORDERS_BY_RESPONSE:
            return self._respond_at(lambda each: each.end - 1)
        if misconception is TIMEOUT_IS_DEADLINE:
            ended = [replace(each, end=each.timeout or each.end) for each in operations]
            return _solve(ended) if find_conflicts(ended) else self.solution
        if misconception is TIMEOUT_IS_FAILURE:
            lost = {each.value for each in operations if each.timeout is not None}
            readers = [each.client for each in operations if each.op == "get" and each.value in lost]
            return {"answer": False, "read": readers[0]} if readers else self.solution
        if not self.conflicts or (misconception is CHECKS_READS_ALONE and not self.needs_several_reads):
            return self.solution
        return {"answer": True, "moments": {each.client: (each.start + each.end) // 2 for each in operations}}

    @property
    def needs_several_reads(self) -> bool:
        """Whether the history is impossible although each read is possible on its own."""
        return bool(self.conflicts) and len(self.conflicts[0].reads) > 1

    def judge(self, response: Response) -> Verdict:
        correct = self.is_correct(response)
        shown = response if correct else self.solution
        explanation = self._explain_order(shown) if shown["answer"] else self._explain_conflict(str(shown["read"]))
        if correct:
            return Verdict(True, explanation, (self._demonstration,))
        marks: tuple[Mark, ...] = ()
        if response["answer"] and (wrong := find_wrong_read(self._order(response))):
            read, actual = wrong
            mistake = LinearizableTexts.wrong_order(actual=actual, client=read.client, value=read.value)
            explanation, marks = (mistake, *explanation), (Mark(read.client, LinearizableTexts.wrong_mark(actual)),)
        elif self.conflicts:
            explanation = (LinearizableTexts.innocent(str(response["read"])), *explanation)
        return Verdict(False, explanation, (self._demonstration,), self._diagnose(response), marks)

    def _diagnose(self, response: Response) -> Misconception | None:
        if response["answer"] and self.conflicts:
            return CHECKS_READS_ALONE if self.needs_several_reads else ALLOWS_OLD_VALUES
        return self.diagnose(response, reversed(self._level.recognised))

    def _order(self, response: Response) -> list[SoleOperation]:
        return [self._operations[client] for client in self._moments.order(response["moments"])]

    def _respond_at(self, moment: Callable[[SoleOperation], int]) -> Response:
        """Respond like a student who tries only one order."""
        response: Response = {"answer": True, "moments": {each.client: moment(each) for each in self._observed}}
        wrong = find_wrong_read(self._order(response))
        return response if wrong is None else {"answer": False, "read": wrong[0].client}

    def _explain_order(self, response: Response) -> tuple[str, ...]:
        read = {each.value for each in self._observed if each.op == "get"}
        unread = [each.client for each in self._observed if each.timeout is not None and each.value not in read]
        order = LinearizableTexts.valid(self._moments.describe(response["moments"]))
        return order, LinearizableTexts.rule(), *map(LinearizableTexts.unread, unread)

    def _explain_conflict(self, client: str) -> tuple[str, ...]:
        forward, backward = next(each for each in self.conflicts if client in each.reads)
        sentences = [
            _tell(LinearizableTexts.forward, forward) if forward else LinearizableTexts.initial(INITIAL_VALUE),
            _tell(LinearizableTexts.backward, backward),
            LinearizableTexts.once(backward.later.value),
        ]
        if len(self.culprits) > 1:
            sentences.append(LinearizableTexts.culprits(listed(self.culprits)))
        return tuple(sentences)

    @cached_property
    def _demonstration(self) -> Demonstration:
        run, start, _ = run_requests(self._requests, [each.client for each in self._observed])
        run.do(PAUSE, "expect violated.linearizability" if self.conflicts else "expect linearizable = yes")
        caption = LinearizableTexts.caption_valid()
        if self.conflicts:
            client = next(each.client for each in self._observed if run.world.clients[each.client].recent[0].is_stale)
            server = self._requests[self._observed.index(self._operations[client])].server
            caption = LinearizableTexts.caption_stale(server=server, client=client)
        return run.demonstration(LinearizableTexts.watch(), caption, start)


def _solve(operations: Sequence[SoleOperation]) -> Response:
    """Return valid moments, or else the last read of the shortest proof that there are none."""
    if conflicts := find_conflicts(operations):
        shortest = min(conflicts, key=lambda each: len(each.reads))
        return {"answer": False, "read": max(shortest.reads)}
    moments = linearize(operations)
    return {"answer": True, "moments": {each.client: moments[each.client] for each in operations}}


def _tell(text: Text, precedence: Precedence) -> str:
    earlier, later = (
        (LinearizableTexts.write_of if each.op == "put" else LinearizableTexts.read_of)(
            client=each.client, value=each.value
        )
        for each in precedence
    )
    return text(first=precedence.earlier.value, second=precedence.later.value, earlier=earlier, later=later)


def draw_problem(random: SeededRandom, number: int) -> Problem | None:
    """Draw a history of clients, or return None if no run suits the level."""
    level, is_valid = _LEVELS[number - 1], random.happens(50 if number == 3 else 45)
    # Each wrong rule is sometimes allowed to work, so that choosing the surprising answer is no strategy either.
    exposed = [each for each in _ORDERS if random.happens(90 if is_valid else 55)]
    goes_back = number > 1 and not is_valid and random.happens(90)
    if number == 3 and is_valid:
        # A write that takes effect after its timeout exposes both wrong rules about timeouts.
        exposed.append(TIMEOUT_IS_DEADLINE)
    is_late = TIMEOUT_IS_DEADLINE in exposed
    spares_last_read = random.happens(65)

    def count_flaws(problem: IsItLinearizable) -> int:
        wrong = [problem.respond_with(each) for each in exposed]
        ambiguous = len(exposed) > 1 and wrong[0] == wrong[1] and not problem.is_correct(wrong[0])
        is_easy = len(problem.culprits) > 2 or (spares_last_read and problem.reads[-1] in problem.culprits)
        is_missed = (goes_back and not problem.needs_several_reads) or (is_late and problem.is_correct(wrong[-1]))
        return 2 * sum(map(problem.is_correct, wrong)) + 3 * (ambiguous + is_easy) + 4 * is_missed

    best: tuple[int, IsItLinearizable] | None = None
    for _ in range(_RUNS):
        writes, reads = random.pick(_SIZES[number - 1])
        planned = plan_requests(random, writes, reads, with_timeout=number == 3, goes_back=goes_back, is_late=is_late)
        run, _, requests = run_requests(planned, [f"c{at + 1}" for at in range(len(planned))])
        if (
            run.holds("linearizable = yes") != is_valid
            or len({each.value for each in requests if each.op == "get"}) < 2
        ):
            continue
        for _ in range(_OBSERVATIONS):
            problem = IsItLinearizable(requests, observe(random, requests, _MAX_DELAYS[number - 1]), level)
            # Delays can hide a stale read, and then the run would contradict the answer.
            if bool(problem.conflicts) == is_valid:
                continue
            if (flaws := count_flaws(problem)) == 0:
                return problem
            if best is None or flaws < best[0]:
                best = flaws, problem
        if best is not None and best[0] <= 2:
            break
    return None if best is None else best[1]


def _generate(random: SeededRandom, number: int) -> Problem | None:
    if problem := draw_problem(random, number):
        problem.question = LinearizableTexts.with_reads(problem.question)
    return problem


TYPE: Final = ProblemType(
    name="is-it-linearizable",
    title=LinearizableTexts.title(),
    summary=LinearizableTexts.summary(),
    outcomes=(1, 5),
    scenario="reading-without-the-log",
    order=110,
    levels=_LEVELS,
    generate=_generate,
)
