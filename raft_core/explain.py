"""Rules that use the same clauses to decide and to explain.

A clause has a condition, a question, a citation, and a sentence template for each outcome. `holds` evaluates the
conditions. `explain` evaluates the same conditions and records the compared values, in words and as marks for the
picture, so an explanation always matches the decision.
"""

from collections.abc import Callable, Mapping
from operator import attrgetter
from string import Formatter
from typing import Generic, TypeAlias, TypeVar

from raft_core.marks import Marking
from raft_core.phrase import Phrase, Value

A = TypeVar("A")
B = TypeVar("B")
V = TypeVar("V")

Instead: TypeAlias = tuple[tuple[Callable[[A, B, V], bool], str], ...]
"""Pairs of a condition and a sentence for special cases. The first pair whose condition holds is used.

A condition receives both subjects and the outcome: whether the clause holds, or the chosen value.
"""


class Sentence:
    """A template such as "{request.term} < {node.current_term}", parsed once and filled in many times."""

    __slots__ = ("_parts", "text")

    def __init__(self, text: str) -> None:
        self.text = text
        self._parts: list[tuple[str, str, str, Callable[[object], object] | None]] = []
        for literal, field, _, _ in Formatter().parse(text):
            subject, _, path = (field or "").partition(".")
            self._parts.append((literal, field or "", subject, attrgetter(path) if path else None))

    def fill(self, subjects: dict[str, object]) -> Phrase:
        """Fill in the template with attributes of the named subjects."""
        words: list[str] = []
        operands: dict[str, Value] = {}
        for literal, field, subject, read in self._parts:
            words.append(literal)
            if field:
                operand = in_words(subjects[subject] if read is None else read(subjects[subject]))
                operands[field] = operand
                words.append(str(operand))
        return Phrase("".join(words), english=self.text, values=operands)


def in_words(thing: object) -> Value:
    """Format a value for a sentence. Numbers and strings are unchanged; other objects use their `words`."""
    if isinstance(thing, (int, str)):
        return thing
    words = getattr(thing, "words", None)
    return words if isinstance(words, str) else str(thing)


class Clause(Generic[A, B]):
    """One condition of a judgement, with its citation, its question, and a sentence for each outcome.

    `instead` has sentences for special cases. If `asked` is given and returns false, the clause holds and is omitted
    from the explanation. `objection` returns the reason that the lab shows when the clause refuses a request. `marks`
    returns the values that the condition reads, for a decision that the lab draws.
    """

    __slots__ = (
        "asked",
        "citation",
        "condition",
        "instead",
        "left_out",
        "marks",
        "name",
        "no",
        "objection",
        "question",
        "yes",
    )

    def __init__(
        self,
        name: str,
        citation: str,
        question: str,
        condition: Callable[[A, B], bool],
        yes: str,
        no: str,
        left_out: bool = False,
        instead: Instead[A, B, bool] = (),
        asked: Callable[[A, B], bool] | None = None,
        objection: Callable[[A, B], Phrase] | None = None,
        marks: Callable[[A, B], Marking] | None = None,
    ) -> None:
        self.name = name
        self.citation = citation
        self.question = question
        self.condition = condition if asked is None else lambda a, b: not asked(a, b) or condition(a, b)
        self.yes = Sentence(yes)
        self.no = Sentence(no)
        self.left_out = left_out
        self.instead = tuple([(when, Sentence(text)) for when, text in instead])
        self.asked = asked
        self.objection = objection
        self.marks = marks

    @property
    def sentences(self) -> "tuple[Sentence, ...]":
        """All sentences of the clause."""
        return (self.yes, self.no, *[sentence for _, sentence in self.instead])

    def sentence(self, a: A, b: B, outcome: bool) -> Sentence:
        """Return the sentence for an outcome."""
        for when, sentence in self.instead:
            if when(a, b, outcome):
                return sentence
        return self.yes if outcome else self.no

    def deciding_by(self, condition: Callable[[A, B], bool]) -> "Clause[A, B]":
        """Return a copy of the clause with a different condition."""
        twin = Clause(self.name, self.citation, self.question, condition, "", "", asked=self.asked)
        twin.yes, twin.no, twin.instead = self.yes, self.no, self.instead
        return twin

    def left_out_copy(self) -> "Clause[A, B]":
        """Return a copy of the clause that is shown in explanations but does not affect the decision."""
        twin = Clause(self.name, self.citation, self.question, self.condition, "", "", left_out=True)
        twin.yes, twin.no, twin.instead, twin.asked = self.yes, self.no, self.instead, self.asked
        return twin


class ClauseVerdict:
    """The outcome of a clause, with a sentence that shows the compared values, and their marks if it has any."""

    __slots__ = ("citation", "holds", "left_out", "marking", "name", "question", "says")

    def __init__(
        self,
        name: str,
        citation: str,
        question: str,
        holds: bool,
        says: Phrase,
        left_out: bool,
        marking: Marking | None,
    ) -> None:
        self.name = name
        self.citation = citation
        self.question = question
        self.holds = holds
        self.says = says
        self.left_out = left_out
        self.marking = marking

    @property
    def operands(self) -> Mapping[str, Value]:
        """The values that were filled into `says`."""
        return self.says.values


class Verdict:
    """A rule's decision, with the clauses that were evaluated to reach it.

    `events_before` is the number of events in the step when the rule decided. It links an event to its decision.
    `chosen` is the value of a choice, and `value` its words.
    """

    __slots__ = (
        "chosen",
        "clauses",
        "events_before",
        "holds",
        "rule",
        "server",
        "source",
        "title",
        "value",
    )

    def __init__(
        self,
        rule: str,
        title: Phrase,
        source: str,
        holds: bool,
        value: str,
        clauses: list[ClauseVerdict],
        server: str,
    ) -> None:
        self.rule = rule
        self.title = title
        self.source = source
        self.holds = holds
        self.value = value
        self.clauses = clauses
        self.server = server
        self.events_before = 0
        self.chosen: object = None

    @property
    def operands(self) -> Mapping[str, Value]:
        """The values that were filled into `title`."""
        return self.title.values

    @property
    def deciding(self) -> ClauseVerdict | None:
        """The clause that failed, or the last one if all held."""
        judged = [clause for clause in self.clauses if not clause.left_out]
        return judged[-1] if judged else None


class Judgement(Generic[A, B]):
    """A rule that returns true or false. `subjects` names its two arguments for use in templates.

    `holds(a, b)` is the fast path: it evaluates the clauses without building an explanation.
    """

    __slots__ = ("clauses", "heading", "holds", "name", "source", "subjects", "title")

    def __init__(
        self, name: str, title: str, source: str, subjects: tuple[str, str], clauses: tuple[Clause[A, B], ...]
    ) -> None:
        self.name = name
        self.title = title
        self.heading = Sentence(title)
        self.source = source
        self.subjects = subjects
        self.clauses = clauses
        self.holds = _all([clause.condition for clause in clauses if not clause.left_out])

    def objection(self, a: A, b: B) -> Phrase | None:
        """Return the objection of the first clause that fails, or None if it has none or the rule holds."""
        for clause in self.clauses:
            if not clause.left_out and not clause.condition(a, b):
                return clause.objection(a, b) if clause.objection is not None else None
        return None

    def explain(self, a: A, b: B) -> Verdict:
        """Evaluate the rule and return the decision with its reasons."""
        names: dict[str, object] = {self.subjects[0]: a, self.subjects[1]: b}
        seen: list[ClauseVerdict] = []
        decision = True
        for clause in self.clauses:
            if clause.asked is not None and not clause.asked(a, b):
                continue
            outcome = clause.condition(a, b)
            says = clause.sentence(a, b, outcome).fill(names)
            marking = clause.marks(a, b) if clause.marks is not None else None
            seen.append(
                ClauseVerdict(clause.name, clause.citation, clause.question, outcome, says, clause.left_out, marking)
            )
            if not outcome and not clause.left_out:
                decision = False
                break
        return Verdict(self.name, self.heading.fill(names), self.source, decision, "", seen, _server_of(a))

    def telling(self, tell: Callable[[Verdict], None]) -> "Judgement[A, B]":
        """Return a copy of the rule that passes each verdict to `tell`."""

        def holds(a: A, b: B) -> bool:
            verdict = self.explain(a, b)
            tell(verdict)
            return verdict.holds

        twin: Judgement[A, B] = Judgement.__new__(Judgement)
        twin.name, twin.title, twin.heading, twin.source = self.name, self.title, self.heading, self.source
        twin.subjects, twin.clauses, twin.holds = self.subjects, self.clauses, holds
        return twin


class Choice(Generic[A, B, V]):
    """A rule that returns a value. The template `says` can use {value} and both subjects.

    `words` formats a value that has no `words` attribute. `instead` has sentences for special cases. `marks` returns
    the values that `pick` has read.
    """

    __slots__ = (
        "citation",
        "heading",
        "instead",
        "marks",
        "name",
        "pick",
        "says",
        "source",
        "subjects",
        "title",
        "words",
    )

    def __init__(
        self,
        name: str,
        title: str,
        source: str,
        subjects: tuple[str, str],
        citation: str,
        pick: Callable[[A, B], V],
        says: str,
        words: Callable[[V], str] | None = None,
        instead: Instead[A, B, V] = (),
        marks: Callable[[A, B, V], Marking] | None = None,
    ) -> None:
        self.name = name
        self.title = title
        self.source = source
        self.subjects = subjects
        self.citation = citation
        self.pick = pick
        self.heading = Sentence(title)
        self.says = Sentence(says)
        self.words = words
        self.marks = marks
        self.instead = tuple([(when, Sentence(text)) for when, text in instead])

    @property
    def sentences(self) -> "tuple[Sentence, ...]":
        """All sentences of the choice."""
        return (self.says, *[sentence for _, sentence in self.instead])

    def explain(self, a: A, b: B) -> tuple[V, Verdict]:
        """Return the chosen value and its verdict."""
        value = self.pick(a, b)
        told = value if self.words is None else self.words(value)
        names: dict[str, object] = {self.subjects[0]: a, self.subjects[1]: b, "value": told}
        sentence = next((sentence for when, sentence in self.instead if when(a, b, value)), self.says)
        title = self.heading.fill(names)
        marking = self.marks(a, b, value) if self.marks is not None else None
        clause = ClauseVerdict(self.name, self.citation, title, True, sentence.fill(names), False, marking)
        verdict = Verdict(self.name, title, self.source, True, str(in_words(told)), [clause], _server_of(a))
        verdict.chosen = value
        return value, verdict

    def telling(self, tell: Callable[[Verdict], None]) -> "Choice[A, B, V]":
        """Return a copy of the rule that passes each verdict to `tell`."""

        def pick(a: A, b: B) -> V:
            value, verdict = self.explain(a, b)
            tell(verdict)
            return value

        twin: Choice[A, B, V] = Choice.__new__(Choice)
        twin.name, twin.title, twin.heading, twin.source = self.name, self.title, self.heading, self.source
        twin.subjects, twin.citation, twin.pick = self.subjects, self.citation, pick
        twin.says, twin.words, twin.instead, twin.marks = self.says, self.words, self.instead, self.marks
        return twin


def without(rule: Judgement[A, B], name: str) -> Judgement[A, B]:
    """Return the rule with one clause disabled. Explanations still show how that clause would have decided."""
    found = _clause(rule, name)
    clauses = tuple(clause.left_out_copy() if clause is found else clause for clause in rule.clauses)
    return Judgement(rule.name, rule.title, rule.source, rule.subjects, clauses)


def with_clause(rule: Judgement[A, B], clause: Clause[A, B]) -> Judgement[A, B]:
    """Return the rule with its clause of the same name replaced."""
    found = _clause(rule, clause.name)
    clauses = tuple(clause if old is found else old for old in rule.clauses)
    return Judgement(rule.name, rule.title, rule.source, rule.subjects, clauses)


def choosing(
    choice: Choice[A, B, V], pick: Callable[[A, B], V], says: str, marks: Callable[[A, B, V], Marking] | None = None
) -> Choice[A, B, V]:
    """Return the choice with a different function, sentence and marks."""
    return Choice(
        choice.name,
        choice.title,
        choice.source,
        choice.subjects,
        choice.citation,
        pick,
        says,
        choice.words,
        marks=marks,
    )


def _clause(rule: Judgement[A, B], name: str) -> Clause[A, B]:
    for clause in rule.clauses:
        if clause.name == name:
            return clause
    raise ValueError(f"{rule.name} has no clause {name!r}; it has {', '.join(clause.name for clause in rule.clauses)}")


def _all(conditions: list[Callable[[A, B], bool]]) -> Callable[[A, B], bool]:
    """Combine conditions with `and`. Short lists are unrolled, because the result runs on almost every step."""
    if not conditions:
        return lambda a, b: True
    if len(conditions) == 1:
        return conditions[0]
    first, second = conditions[0], conditions[1]
    if len(conditions) == 2:
        return lambda a, b: first(a, b) and second(a, b)
    third = conditions[2]
    if len(conditions) == 3:
        return lambda a, b: first(a, b) and second(a, b) and third(a, b)
    rest = _all(conditions[3:])
    return lambda a, b: first(a, b) and second(a, b) and third(a, b) and rest(a, b)


def _server_of(subject: object) -> str:
    name = getattr(subject, "name", "")
    return name if isinstance(name, str) else ""
