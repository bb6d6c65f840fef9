"""Results in the terms of a typed starter, whose users call methods and never write a line of the protocol."""

from __future__ import annotations

import json
from collections.abc import Iterator

from app.checking.own_raft.profile import REASONS
from app.checking.own_raft.starter_wording import StarterWording
from app.checking.own_raft.typed_starters import TypedStarter
from app.checking.own_raft.wrong_step import MAX_LENGTH, Row, WrongStep
from raft_core.ids import SIMULATED
from raft_core.programs import failures


class TypedWording(StarterWording):
    """The terms of a typed starter's `State` and `Effects`."""

    is_python = False

    def __init__(self, starter: TypedStarter) -> None:
        self._starter = starter
        self.reasons = REASONS | _reasons(starter)
        self.constructor, self.start_timer = starter.constructor, starter.start_timer
        self.restores = f"calls {starter.method('effects', 'restore')}"
        self.reports_snapshot = f"calls {starter.method('state', 'set_last_included')}"
        self.first_entry = f"Index 1 is {starter.first_entry}."
        super().__init__()
        self.table = {**self.table, failures.HASH_TABLE: starter.hash_tables, **starter.words}

    def occasion(self, line: bytes) -> str:
        match json.loads(line):
            case {"start": _}:
                return f"This happened in {self.constructor}."
            case {"timer": _}:
                return super().occasion(line)
            case {"receive": {"from": sender, "message": message}}:
                name = message.get("type") if isinstance(message, dict) else None
                return f"The server had received {name or 'a message'} from {sender}."
            case _:
                return f"This happened in {self._starter.handler_of(line)}."

    def exchange(self, line: bytes, answer: bytes) -> list[Row]:
        fields = json.loads(answer)
        state = {name: fields[name] for name in ("term", "role", "vote", "commit", "snapshot", "log") if name in fields}
        changes = [("changed", self._format(state))] if state else []
        return [("input", self._describe_input(line)), *changes, *self._effects(answer)]

    def step(self, step: WrongStep) -> list[Row]:
        return step.rows(("input", self._describe_input(step.inputs[-1])), self._effects(step.answer))

    def _describe_input(self, line: bytes) -> str:
        match json.loads(line):
            case {"receive": {"from": sender, "message": message}}:
                return f"from {sender}: {self._format(message)}"
            case {"timer": name}:
                return self._starter.timer_name(name)
            case {"start": {"disk": disk}}:
                return f"{self._starter.constructor} with {f'Disk {self._format(disk)}' if disk else 'an empty disk'}"
            case other:
                arguments = ", ".join(self._format(value) for name, value in other.items() if name != "now")
                return f"{self._starter.handler_of(line)}({arguments})"

    def _effects(self, text: bytes) -> Iterator[Row]:
        answer = json.loads(text.decode(errors="replace") or "{}")
        if "write" in answer:
            yield "saved", f"Disk {self._format(answer['write'])}"
        for field, label in (("restore", "restored"), ("apply", "applied"), ("not_leader", "redirect")):
            if field in answer:
                yield label, self._format(answer[field])
        for name, span in answer.get("timers", {}).items():
            timer = self._starter.timer_name(name)
            after = " to ".join(dict.fromkeys(f"{each / 1000:g} ms" for each in span or ()))
            yield ("set", f"{timer}, {after}") if span else ("stopped", timer)
        for sent in answer.get("send", ()):
            yield "sent", f"to {sent['to']}: {self._format(sent['message'])}"

    def _format(self, value: object) -> str:
        """Format JSON as a struct. Each field is shortened by itself, so that a long log hides no other."""
        if isinstance(value, dict):
            names = sorted(value.keys() - {"type"}, key=lambda name: (name != "term", name))
            fields = ", ".join(f"{self._starter.public_name(name)}: {self._format(value[name])}" for name in names)
            return f"{value.get('type', '')} {{ {fields} }}".lstrip()
        if value is None:
            return self._starter.null
        if isinstance(value, list):
            text = f"[{', '.join(map(self._format, value))}]"
        else:
            text = str(value) if value in SIMULATED else json.dumps(value, ensure_ascii=False)
        return text if len(text) <= MAX_LENGTH else f"{text[:MAX_LENGTH]}..."


def _reasons(starter: TypedStarter) -> dict[str, str]:
    candidate = starter.role.format(starter.constant_name("candidate"))
    return {
        "candidate": f"the program never calls {starter.method('state', 'set_role')}({candidate})",
        "vote replies": "the program doesn't send a RequestVoteReply",
        "append replies": "the program doesn't send an AppendEntriesReply",
        **{
            name: f"the program does not call {starter.method('effects', f'want_{name}s')}() in {starter.constructor}"
            for name in ("snapshot", "change")
        },
    }
