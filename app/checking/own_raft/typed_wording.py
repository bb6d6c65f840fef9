"""Results in the terms of a typed starter, whose users call methods and never write a line of the protocol."""

from __future__ import annotations

import json
from collections.abc import Iterator

from app.checking.own_raft.profile import REASONS
from app.checking.own_raft.starter_wording import StarterWording
from app.checking.own_raft.typed_starters import TypedStarter
from app.checking.own_raft.wrong_step import MAX_LENGTH, Row, WrongStep
from raft_core.ids import SIMULATED


class TypedWording(StarterWording):
    """The terms of a typed starter's `State` and `Effects`."""

    def __init__(self, starter: TypedStarter) -> None:
        self._starter = starter
        self.phrases = _phrases(starter)
        self.reasons = REASONS | _reasons(starter)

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


def _phrases(starter: TypedStarter) -> dict[str, str]:
    """Return a starter's words for the parts of failure messages that are about the line protocol, by pattern."""
    return {
        r"(?s)the same inputs gave two different answers\. To .*\. (?=Does it use|Only the order)": (
            "the same inputs had different effects in two runs. "
        ),
        r"a hash table\? Use a sorted one": starter.hash_tables,
        r"give the timer a range": f"call {starter.start_timer}",
        r", and the answer was \{.*": "",
        r'Answer the start with \{"timers".*?election_timeout': f"In {starter.constructor}, call {starter.start_timer}",
        r'answers with "restore"': f"calls {starter.method('effects', 'restore')}",
        r'answers with "snapshot":\{.*?\}': f"calls {starter.method('state', 'set_last_included')}",
        r"its log ends at \d+\.": rf"\g<0> Index 1 is {starter.first_entry}.",
        **starter.phrases,
        r' The input was \{"now":\d+,"start".*': f" This happened in {starter.constructor}.",
        r'The input was \{"now":\d+,"timer":"(\w+)"\}\.?': r"Its \1 timer had run out.",
        r'The input was \{"now":\d+,"receive":\{"from":"(\w+)".*?"type":"(\w+)".*': r"It had received \2 from \1.",
        # A long message is cut off before its type.
        r'The input was \{"now":\d+,"receive":\{"from":"(\w+)".*': r"It had received a message from \1.",
        **{
            rf'The input was \{{"now":\d+,"{name}":.*': f"This happened in {starter.own_name(f'on_{name}')}."
            for name in ("request", "change", "snapshot")
        },
    }


def _reasons(starter: TypedStarter) -> dict[str, str]:
    candidate = starter.role.format(starter.constant_name("candidate"))
    return {
        "candidate": f"the program never calls {starter.method('state', 'set_role')}({candidate})",
        "vote replies": "the program sends no RequestVoteReply",
        "append replies": "the program sends no AppendEntriesReply",
        **{
            name: f"the program does not call {starter.method('effects', f'want_{name}s')}() in {starter.constructor}"
            for name in ("snapshot", "change")
        },
    }
