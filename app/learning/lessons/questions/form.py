"""`form`: which rule, built from independent choices, survives every attack?"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import asdict, dataclass, replace
from itertools import product
from math import prod
from typing import TYPE_CHECKING, Any, ClassVar, Final

from app.learning.lessons.error import LessonError
from app.learning.lessons.questions.base import NamedText
from app.learning.lessons.questions.form_parts import HARMS, Blank, RuleVerdicts, StoredAttack, Table, combined_script
from app.learning.lessons.questions.options import Option
from app.learning.lessons.questions.repair import Phase, Repair, Verdict, beaten_rule, option_id

if TYPE_CHECKING:
    from app.learning.lessons.questions.source import Source

MAX_BLANKS: Final = 9
MAX_RULES: Final = 1_024
"""The maximum number of combinations, since `lessons check` runs them all."""
MAX_RULE_LENGTH: Final = 190
"""The maximum number of characters of a rule. An answer can name two, and must fit in a frame."""
LAST_READER: Final = "c2"
"""The client whose read ends the test of an accepted rule."""


@dataclass(slots=True, frozen=True)
class RuleForm(Repair):
    """A repair that the learner builds. A *rule* is the ID of one option of each blank, joined by `+`.

    A rule takes the place of a repair's option ID. `RULE` and `RULE/attack` run the lab's attack, `RULE/attack/OTHER`
    runs the one that has beaten another rule, and `RULE/search` lets the learner attack.

    `options` are the accepted rules, and `names` their names in the lesson. Any other rule falls to the first attack
    that is aimed at it. `lessons check` proves both by running every rule, so a verdict needs no simulation.
    """

    blanks: tuple[Blank, ...]
    table: Table | None
    start: str
    names: tuple[str, ...]
    attack_steps: int

    own_fields = ("start", "falls", "steps", "rows", "columns", "labels")
    inner_fields: ClassVar = {
        "blank": ("logs",),
        "option": ("do", "moves"),
        "attack": ("against", "do", "then", "at", "harm", "instead"),
        "accepted": ("choices", "name", "rule"),
    }
    ends_with_read = True

    @classmethod
    def parse(cls, source: Source) -> RuleForm:
        if "answer" in source:
            raise source.invalid("answer", "an accepted container for each right rule")
        if stray := [block for block in source.block.blocks if block.kind == "option"]:
            raise LessonError(stray[0].place, "an option outside of a blank", "::: blank around it")
        if (steps := source.get("steps", "1")) not in map(str, range(1, max(1, source.common["step"]) + 1)):
            raise source.invalid("steps", "the number of steps before this one in which the learner attacks")
        blanks = _parse_blanks(source)
        accepted = list(source.inner("accepted", MAX_RULES, minimum=1))
        options = tuple(_parse_accepted(inner, blanks) for inner in accepted)
        return cls(
            **source.common,
            answer=",".join(option.id for option in options),
            options=options,
            then=(),
            stands=f"{LAST_READER}.last = ok and idle",
            falls=source.predicate("falls"),
            within_us=None,
            blanks=blanks,
            table=Table.parse(source, blanks) if "rows" in source or "columns" in source else None,
            start=_parse_rule(source, "start", blanks),
            attacks=tuple(StoredAttack.parse(inner, blanks) for inner in source.inner("attack", MAX_RULES, minimum=1)),
            names=tuple(inner.block.name for inner in accepted),
            attack_steps=int(steps),
        )

    @property
    def first_step(self) -> int:
        """The index of the step in which the learner's attack begins."""
        return self.step - self.attack_steps

    @property
    def accepted(self) -> dict[str, Option]:
        """The accepted rules, by their choices and also by their names."""
        return {option.id: option for option in self.options} | dict(zip(self.names, self.options, strict=True))

    def rules(self) -> Iterator[str]:
        return map("+".join, product(*(blank.by_id for blank in self.blanks)))

    def chosen(self, choice: str) -> dict[str, str]:
        """Return the option of each blank, by their IDs."""
        return dict(zip((blank.id for blank in self.blanks), option_id(choice).split("+"), strict=True))

    def attacks_on(self, choice: str) -> list[StoredAttack]:
        chosen = self.chosen(choice)
        return [] if self.is_accepted(choice) else [attack for attack in self.attacks if attack.is_aimed_at(chosen)]

    def verdict(self, choice: str) -> Verdict:
        rule = self.option(choice)
        if self.is_accepted(choice):
            return Verdict(rule.id, rule.says, True, RuleVerdicts.holds(), None, None, rule.because)
        for attack in self.attacks_on(choice):
            heading = HARMS[attack.harm].heading()
            return Verdict(rule.id, rule.says, False, heading, attack.blank, attack.says, attack.instead)
        return Verdict(rule.id, rule.says, False, "", None, None, "")

    def mistakes(self, choice: str) -> list[str]:
        """Return the sentence of each choice that an attack is aimed at, beginning with the marked one."""
        chosen = self.chosen(choice)
        blamed = dict.fromkeys(attack.blank for attack in self.attacks_on(choice))
        return [self._sentence(blank, chosen[blank]) for blank in blamed]

    def describe_change(self, choice: str) -> str:
        chosen, attack = self.chosen(choice), self.attacks_on(beaten_rule(choice))[0]
        changed = (self._sentence(blank, chosen[blank]) for blank, option in attack.against if chosen[blank] != option)
        return next(changed, "")

    def _sentence(self, blank: str, option: str) -> str:
        return next(each for each in self.blanks if each.id == blank).filled(option)

    def option(self, option: str) -> Option:
        """Return any rule as an option. Raises KeyError if it is not one of this form."""
        if self.is_accepted(option):
            return Repair.option(self, option)
        if not _is_rule(option_id(option), self.blanks):
            raise KeyError(option)
        return _combine(option_id(option), self.blanks)

    def phase(self, choice: str) -> Phase:
        return "search" if choice == f"{option_id(choice)}/search" else "attack"

    def replays_own_attack(self, choice: str) -> bool:
        return self.phase(choice) == "attack" and self.is_accepted(choice) and not beaten_rule(choice)

    def accepts(self, choice: str, candidates: Sequence[str]) -> bool:
        match choice.split("/"):
            case [rule] | [rule, "attack" | "search"]:
                return _is_rule(rule, self.blanks)
            case [rule, "attack", beaten]:
                return self.is_accepted(rule) and _is_rule(beaten, self.blanks) and bool(self.attacks_on(beaten))
        return False

    def legal(self, candidates: Sequence[str]) -> str:
        return _pattern(self.blanks)

    def after(self, choice: str, failed: Sequence[str]) -> str:
        """Make an accepted rule meet the attack that has won last."""
        beaten = [option_id(each) for each in failed if self.phase(each) == "attack"]
        rematch = f"{option_id(choice)}/attack/{beaten[-1]}" if beaten else ""
        return rematch if self.phase(choice) == "attack" and self.accepts(rematch, ()) else choice

    def instead(self, choice: str) -> str:
        """Explain the lab's attack. The learner's own may have used another mistake, so it gets no explanation."""
        return self.verdict(choice).feedback if self.phase(choice) == "attack" else ""

    def describe(self, choice: str) -> str:
        return self.option(choice).says if self.accepts(choice, ()) else Repair.describe(self, choice)

    def labels(self) -> list[tuple[str, str]]:
        return []

    def corrections(self) -> list[tuple[str, str]]:
        return [
            (" ".join(self._sentence(blank, option) for blank, option in each.against), f"{each.says} {each.instead}")
            for each in self.attacks
        ]

    def form(self) -> dict[str, Any]:
        blanks = [
            {
                "id": blank.id,
                "says": blank.says,
                "options": [{"id": option.id, "says": option.says} for option in blank.options],
                "logs": blank.logs,
            }
            for blank in self.blanks
        ]
        return {"blanks": blanks, "start": self.start, "table": asdict(self.table) if self.table else None}

    def frame_fields(self, choice: str | None) -> dict[str, Any]:
        fields = Repair.frame_fields(self, choice)
        fields["repair"]["form"] = self.form()
        return fields

    def texts(self) -> Iterator[NamedText]:
        for blank in self.blanks:
            yield NamedText(f"blank {blank.id}", blank.says, "line")
            yield from (NamedText(f"option {option.id}", option.says, "line") for option in blank.options)
        for attack in self.attacks:
            yield NamedText(f"attack {attack.id}", attack.says)
            yield NamedText(f"instead of {attack.id}", attack.instead)
        yield from (NamedText(f"the feedback to {option.id}", option.because) for option in self.options)

    def summarize(self, came_true: str) -> str:
        total = len(list(self.rules()))
        return f"{total - len(self.options)} of {total} rules fall, and the rest survive every attack"


def _is_rule(rule: str, blanks: Sequence[Blank]) -> bool:
    parts = rule.split("+")
    return len(parts) == len(blanks) and all(part in blank.by_id for part, blank in zip(parts, blanks, strict=True))


def _pattern(blanks: Sequence[Blank]) -> str:
    return "+".join(f"({'|'.join(blank.by_id)})" for blank in blanks)


def _combine(rule: str, blanks: Sequence[Blank]) -> Option:
    chosen = list(zip(blanks, rule.split("+"), strict=True))
    options = [blank.by_id[option] for blank, option in chosen]
    # Chinese has no space between sentences.
    says = " ".join(blank.filled(option) for blank, option in chosen).replace("。 ", "。")
    moves = tuple(move for option in options for move in option.moves)
    return Option(rule, says, "", "", "", (combined_script(options),), moves=moves)


def _parse_blanks(source: Source) -> tuple[Blank, ...]:
    blanks = tuple(map(Blank.parse, source.inner("blank", MAX_BLANKS, nested=("option",))))
    if (count := prod(len(blank.options) for blank in blanks)) > MAX_RULES:
        raise LessonError(source.block.place, f"{count} combinations", f"at most {MAX_RULES}")
    if len("+".join(max(blank.by_id, key=len) for blank in blanks)) > MAX_RULE_LENGTH:
        raise LessonError(
            source.block.place, "long names of options", f"at most {MAX_RULE_LENGTH} characters in a rule"
        )
    return blanks


def _parse_rule(source: Source, key: str, blanks: Sequence[Blank]) -> str:
    if not _is_rule(rule := source.required(key).value, blanks):
        raise source.invalid(key, _pattern(blanks))
    return rule


def _parse_accepted(source: Source, blanks: Sequence[Blank]) -> Option:
    source.required("name")
    option = _combine(_parse_rule(source, "choices", blanks), blanks)
    says = source.text("rule") or option.says
    return replace(option, says=says, because=source.prose(), rule=says, rule_name=source.text("name"))
