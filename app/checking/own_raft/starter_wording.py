"""Results in the terms of the Python starter, whose users call methods and never write a line of the protocol."""

from __future__ import annotations

import json
import re
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any, Final, cast

from app.checking.own_raft.process import shown
from app.checking.own_raft.processes import MAX_SHOWN_INPUT
from app.checking.own_raft.profile import REASONS
from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.stage import StageScript
from app.checking.own_raft.starter_mistakes import advise_on_arguments, advise_on_effect, advise_on_spelling
from app.checking.own_raft.wording import Values, Wording
from raft_core.check.texts import Found
from raft_core.phrase import Phrase, Text
from raft_core.programs import failures

STARTER_REASONS: Final = {
    **{name: f"the program does not call self.tell({name}=...)" for name in ("term", "role", "vote")},
    "vote replies": 'the program sends no message with type="RequestVoteReply" and voteGranted',
    "append replies": 'the program sends no message with type="AppendEntriesReply" and success',
    "log": "the program does not call self.tell_log",
    **{name: f'the program does not call self.want("{name}") in __init__' for name in ("snapshot", "change")},
}
TITLES: Final = {"answers every line": "runs without an error"}
ADVICE: Final = {
    "apply() got multiple values for argument 'index'": (
        'Your entries have their own "index", so write self.apply(**entry).'
    ),
    "send() got multiple values for argument 'to'": 'The first argument is the receiver, so leave out the field "to".',
    "is not JSON serializable": "Send, save and report only numbers, strings, lists and dictionaries.",
}
"""The advice for errors that Python reports from within the starter, by a part of Python's message."""


def uses_starter(command: Sequence[str]) -> bool:
    """Return whether a command runs a Python file that imports the starter's `protocol`."""
    try:
        return command[-1].endswith(".py") and b"from protocol import " in Path(command[-1]).read_bytes()
    except OSError:
        return False


class StarterWording(Wording):
    """The terms of the starter's `protocol.py`. A typed starter's subclass replaces the attributes.

    With the program's `source`, each failure also names the attributes that it misspells.
    """

    reasons = REASONS | STARTER_REASONS
    titles = TITLES
    is_python = True
    constructor = "__init__"
    start_timer = "self.set_timer(election=self.election_timeout)"
    restores = "calls self.restore"
    reports_snapshot = "sets self.last_included_index and self.last_included_term (a Server calls self.tell_snapshot)"
    first_entry = "Index 1 is self.log[0]. A Server reports each change with self.tell_log."

    def __init__(self, source: str | bytes = "") -> None:
        self._source = source
        beyond_log = (failures.APPLIES_BEYOND_LOG, failures.SNAPSHOT_BEYOND_LOG, Found.commit_index_beyond_log)
        self.table = {
            failures.WITH_INPUT: self._with_occasion,
            failures.WITH_ANSWER: self._with_occasion,
            failures.RAISED: partial(self._with_advice, failures.RAISED),
            failures.EXITED: partial(self._with_advice, failures.EXITED),
            failures.UNREADABLE: "Python cannot read your code. {output}",
            failures.DIFFERS: "the same inputs had different effects in two runs. {advice}",
            failures.GIVE_RANGE: f"call {self.start_timer}",
            failures.SET_TIMER: f"In {self.constructor}, call {self.start_timer}",
            failures.RESTORE: self.restores,
            failures.REPORT_SNAPSHOT: self.reports_snapshot,
            **{kind: f"{kind.english.removesuffix('.')}. {self.first_entry}" for kind in beyond_log},
        }

    def message(self, says: str) -> str:
        # Code that cannot be read fails at every server.
        if (
            isinstance(says, Phrase)
            and failures.is_kind(says, failures.AT_SERVER)
            and failures.is_kind(failures.innermost(says), failures.UNREADABLE)
        ):
            return super().message(cast("str", says.values["failure"]))
        return super().message(says)

    def failure(self, check: FailedCheck, scene: StageScript | None) -> FailedCheck:
        check = super().failure(check, scene)
        advice = advise_on_spelling(self._source)
        return replace(check, says=" ".join([failures.as_sentence(check.says), *advice])) if advice else check

    def occasion(self, line: bytes) -> str:
        """Return a sentence that names the input at which the program failed, or "" if that would not help."""
        match json.loads(line):
            case {"start": _}:
                return ""
            case {"timer": name}:
                return f"The server's {name} timer had expired."
            case {"receive": {"from": sender, "message": message}}:
                return f"The server had received from {sender}: {_as_json(message)}."
            case {"request": command}:
                return f"A client had asked for {_as_json(command)}."
            case other:
                return f"This happened in on_{next(name for name in other if name != 'now')}."

    def _with_occasion(self, values: Values) -> str:
        says, line = values["failure"], values["line"].encode()
        says = " ".join(filter(None, (says, self.occasion(line))))
        advice = (self.is_python and advise_on_effect(says)) or _advise(says, json.loads(line))
        return f"{says} {advice}".rstrip()

    def _with_advice(self, kind: Text, values: Values) -> str:
        says = kind(**values)
        known = [each for error, each in ADVICE.items() if error in values["output"]]
        advice = " ".join(known) or advise_on_arguments(values["output"])
        return f"{failures.as_sentence(says)} {advice}" if advice else str(says)


def _advise(says: str, told: dict[str, Any]) -> str:
    """Return the remedy for a time that is no whole number, or for a field that a message lacks, or ""."""
    if re.match(r"timers\.\w+ is \[?\d+\.\d", says):
        return "Times are whole numbers of microseconds, so 150 ms is 150000."
    missing = re.search(r"KeyError: '(\w+)'", says)
    if missing and isinstance(message := told.get("receive", {}).get("message"), dict) and missing[1] not in message:
        return f'If "{missing[1]}" is a field of that message, its sender left it out or spelled it differently.'
    return ""


def _as_json(value: object) -> str:
    return shown(json.dumps(value, ensure_ascii=False, separators=(",", ":")).encode(), MAX_SHOWN_INPUT)
