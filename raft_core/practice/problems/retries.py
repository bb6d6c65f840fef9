"""The student says which entries of a log with retried requests take effect (8, dissertation 6.3)."""

from collections.abc import Iterator, Sequence
from itertools import chain, islice
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.machine import Command
from raft_core.phrase import Text, Texts, listed
from raft_core.practice import topics
from raft_core.practice.fields import Response, RowsField, as_names
from raft_core.practice.misconceptions.sessions import (
    COMPARES_COMMANDS,
    EXECUTES_RETRIES,
    SESSIONS_ALWAYS_SURVIVE,
    SHARES_SERIAL_NUMBERS,
)
from raft_core.practice.number_field import NumberField
from raft_core.practice.pictures import TablePicture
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
from raft_core.practice.recorder import PAUSE
from raft_core.practice.retry_runs import RetryRun


class RetriesTexts(Texts):
    """The texts of `retries`."""

    title = Text("Which requests take effect?")
    summary = Text("Apply a log in which clients have retried, and keep their sessions.")
    level_1 = Text("Two clients retry after the leader crashes.")
    level_2 = Text("Three clients, and sessions that come from a snapshot.")
    level_3 = Text("A snapshot that may lack the sessions.")
    question = Text(
        "The leader has crashed at times, and clients have retried. A server applies these committed entries in order. "
        "It keeps a session with each client's latest serial number, and starts one when it first sees a client. Each "
        "command appends a digit to x."
    )
    label = Text("Select every entry that changes x")
    value_label = Text("What is x at the end?")
    index = Text("index")
    client = Text("client")
    serial = Text("serial")
    command = Text("command")
    empty = Text("At first, x is empty and there are no sessions.")
    snapshot = Text(
        "The server has just restarted from a snapshot up to index {index}, in which x is {value}. Its sessions "
        "have these latest serial numbers: {sessions}."
    )
    bare_snapshot = Text(
        "The server has just restarted from a snapshot up to index {index}, in which x is {value}. Because of a "
        "bug, the snapshot has no sessions. Before the restart, they had these latest serial numbers: {sessions}."
    )
    session = Text("{serial} for {client}")
    executed = Text("takes effect")
    skipped = Text("skipped: a retry")
    again = Text("takes effect again")
    is_new = Text("Entry {index} takes effect: no request from {client} with serial number {serial} has been executed.")
    is_retry = Text(
        "Entry {index} is skipped: {client}'s session already has serial number {serial}. The client gets the saved "
        "result."
    )
    is_forgotten = Text(
        "Entry {index} is a retry, but this server has lost {client}'s session, so it executes the entry again. Its x "
        "now differs from the other servers'."
    )
    result = Text("Entries {indices} take effect and leave x = {value}.")
    watch = Text("Watch the clients retry")
    caption = Text("S1 crashes, is elected again, and appends the retries. Watch x when the entries are applied.")
    watch_snapshot = Text("Watch the server restart")
    snapshot_caption = Text(
        "S3 takes the snapshot, restarts from it, and applies the rest of the log. Compare its x with S1's."
    )
    hint_look = Text(
        "Look at the client and the serial number of each entry. The command doesn't tell you whether it is a retry."
    )
    hint_rule = Text(
        "The state machine keeps each client's latest serial number. It executes an entry only if that client "
        "has no session, or the entry's number is higher (§8)."
    )
    hint_step = Text("Go through the entries in order and note each client's latest number. {first}")


_T: Final = RetriesTexts
_COMMON: Final = (EXECUTES_RETRIES, SHARES_SERIAL_NUMBERS)
_LEVELS: Final = (
    Level(_T.level_1(), (*_COMMON, COMPARES_COMMANDS)),
    Level(_T.level_2(), (*_COMMON, COMPARES_COMMANDS)),
    Level(_T.level_3(), (SESSIONS_ALWAYS_SURVIVE, *_COMMON), occasional=(COMPARES_COMMANDS,)),
)
_MAX_ENTRIES: Final = (8, 10, 10)
_MIN_SHOWN: Final = 5
_CANDIDATES: Final = 8


class _Log:
    """The commands of a run, of which a snapshot covers the first `covered`, with or without the sessions."""

    def __init__(self, run: RetryRun, covered: int, has_sessions: bool) -> None:
        self.run, self.commands, self.covered, self.has_sessions = run, run.commands, covered, has_sessions
        self.shown = range(covered + 1, len(run.commands) + 1)

    def executed(self, mistake: Misconception | None = None) -> tuple[int, ...]:
        """Return the indices of all entries that take effect. A wrong rule applies from the snapshot on."""
        found: list[int] = []
        for index, command in enumerate(self.commands, 1):
            is_shown = index > self.covered
            forgets = is_shown and not self.has_sessions and mistake is not SESSIONS_ALWAYS_SURVIVE
            known = [self.commands[each - 1] for each in found if each > self.covered or not forgets]
            if _is_new(command, known, mistake if is_shown else None):
                found.append(index)
        return tuple(found)

    def needs_sessions(self) -> bool:
        """Return whether an entry after the snapshot is a retry of one in it."""
        return any(each in self.commands[: self.covered] for each in self.commands[self.covered :])

    def value(self, indices: Sequence[int]) -> int:
        """Return x after these entries."""
        return int("".join(str(self.commands[index - 1].value) for index in indices))


def _is_new(command: Command, known: Sequence[Command], mistake: Misconception | None) -> bool:
    own = [each for each in known if each.client_id == command.client_id or mistake is SHARES_SERIAL_NUMBERS]
    if mistake is COMPARES_COMMANDS:
        return not own or own[-1].value != command.value
    return mistake is EXECUTES_RETRIES or all(each.serial_number < command.serial_number for each in own)


class Retries(Problem):
    """A committed log with retries, and the run in which a server applies it."""

    def __init__(self, log: _Log, level: Level) -> None:
        self._log, self._level, self._executed = log, level, log.executed()
        if log.covered:
            run, start = log.run.restore_from_snapshot(log.covered, has_sessions=log.has_sessions)
            server, title, caption = "S3", _T.watch_snapshot(), _T.snapshot_caption()
        else:
            run, start, server, title, caption = log.run.run, 0, "S1", _T.watch(), _T.caption()
        run.do(PAUSE, f"expect {server}.kv.x = {log.value(self._executed)}")
        self._shown = run.demonstration(title, caption, start)

        rows = tuple(
            (str(index), each.client_id, str(each.serial_number), each.words)
            for index, each in enumerate(log.commands, 1)
            if index in log.shown
        )
        self.question = _T.question()
        self.picture = TablePicture((_T.index(), _T.client(), _T.serial(), _T.command()), rows, self._note())
        self.fields = (
            RowsField(label=_T.label(), options=tuple(row[0] for row in rows)),
            NumberField(name="value", label=_T.value_label(), highest=10 ** len(log.commands) - 1),
        )
        self.solution = self._response(self._executed)

    def hints(self) -> Hints:
        index = self._log.shown[0]
        return Hints(_T.hint_look(), _T.hint_rule(), _T.hint_step(self._explain(index)), (self._mark(index),))

    def respond_with(self, misconception: Misconception) -> Response:
        return self._response(self._log.executed(misconception))

    def judge(self, response: Response) -> Verdict:
        right, shown = as_names(self.solution["answer"]), self._log.shown
        wrong = sorted(map(int, set(right).symmetric_difference(as_names(response["answer"]))))
        retries = [index for index in shown if self._log.commands[index - 1] in self._log.commands[: index - 1]]
        result = _T.result(indices=listed(right), value=self._log.value(self._executed))
        explanation = (*map(self._explain, wrong[:1] or retries), result)
        rules = self._level.recognised if wrong else ()
        mistake = next((each for each in rules if self.respond_with(each)["answer"] == response["answer"]), None)
        return Verdict(response == self.solution, explanation, (self._shown,), mistake, tuple(map(self._mark, shown)))

    def _response(self, executed: Sequence[int]) -> Response:
        return {
            "answer": [str(each) for each in executed if each in self._log.shown],
            "value": self._log.value(executed),
        }

    def _note(self) -> str:
        log = self._log
        if not log.covered:
            return _T.empty()
        latest = {each.client_id: each.serial_number for each in log.commands[: log.covered]}
        sessions = listed([_T.session(serial=serial, client=client) for client, serial in sorted(latest.items())])
        value = log.value([index for index in self._executed if index <= log.covered])
        return (_T.snapshot if log.has_sessions else _T.bare_snapshot)(
            index=log.covered, value=value, sessions=sessions
        )

    def _texts(self, index: int) -> tuple[Text, Text]:
        """Return the mark and the explanation of an entry."""
        if index not in self._executed:
            return _T.skipped, _T.is_retry
        is_retry = self._log.commands[index - 1] in self._log.commands[: index - 1]
        return (_T.again, _T.is_forgotten) if is_retry else (_T.executed, _T.is_new)

    def _mark(self, index: int) -> Mark:
        return Mark(str(index), self._texts(index)[0]())

    def _explain(self, index: int) -> str:
        command = self._log.commands[index - 1]
        return self._texts(index)[1](index=index, client=command.client_id, serial=command.serial_number)


def _generate(random: SeededRandom, number: int) -> Problem | None:
    exposed, logs = draw_logs(random, number, has_sessions=number < 3 or random.happens(50))
    # Otherwise it is enough to select the first copy of each request, without looking at the snapshot.
    needs_sessions = number == 3 or (number == 2 and random.happens(70))
    return choose_log((log for log in logs if not needs_sessions or log.needs_sessions()), exposed, number)


def draw_logs(random: SeededRandom, number: int, *, has_sessions: bool) -> tuple[list[Misconception], Iterator[_Log]]:
    """Return the wrong rules that must fail, and logs that are drawn on demand."""
    # Each wrong rule is sometimes allowed to work, so that choosing the surprising answer is no strategy either.
    rules = _LEVELS[number - 1].recognised
    exposed = [each for each in rules if each is not SESSIONS_ALWAYS_SURVIVE and random.happens(85)]
    exposed += [] if has_sessions else [SESSIONS_ALWAYS_SURVIVE]
    runs = (RetryRun.draw(random, 2 if number == 1 else 3, _MAX_ENTRIES[number - 1]) for _ in range(10 * _CANDIDATES))
    return exposed, (
        _Log(run, covered, has_sessions)
        for run in islice(filter(None, runs), _CANDIDATES)
        for covered in (random.shuffled(range(2, len(run.commands) - _MIN_SHOWN + 1)) if number > 1 else [0])
    )


def choose_log(fitting: Iterator[_Log], exposed: list[Misconception], number: int) -> Problem | None:
    """Pose the log that best tells the wrong rules apart, or return None if there is no good one."""
    if (first := next(fitting, None)) is None:
        return None
    log = select(
        chain([first], fitting), lambda log: count_ambiguities(log.executed(), [log.executed(each) for each in exposed])
    )
    return Retries(log, _LEVELS[number - 1]) if log.executed()[-1] > log.covered else None


TYPE: Final = ProblemType(
    name="retries",
    title=_T.title(),
    summary=_T.summary(),
    outcomes=(2,),
    scenario=topics.SESSIONS,
    order=65,
    levels=_LEVELS,
    generate=_generate,
)
