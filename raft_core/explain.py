"""Rules that decide and explain with the same clauses.

A clause is a condition, the question it answers, a citation, and a sentence for either outcome in which the compared
values are filled in. `holds` runs the conditions; `explain` runs the very same conditions and keeps what they compared.
What a learner reads is therefore what decided.
"""

from collections.abc import Callable, Mapping
from operator import attrgetter
from string import Formatter
from typing import Generic, TypeAlias, TypeVar

from raft_core.phrase import Phrase, Value

A = TypeVar("A")
B = TypeVar("B")
V = TypeVar("V")

Instead: TypeAlias = tuple[tuple[Callable[[A, B, V], bool], str], ...]
"""Sentences for special cases, each after the condition under which it is said; the first that applies is taken.

A condition looks at the two subjects and at the outcome: whether the clause holds, or the value that was chosen.
"""


class Sentence:
    """A template such as "{request.term} < {node.current_term}", taken apart once and filled in often."""

    __slots__ = ("_parts", "text")

    def __init__(self, text: str) -> None:
        self.text = text
        self._parts: list[tuple[str, str, str, Callable[[object], object] | None]] = []
        for literal, field, _, _ in Formatter().parse(text):
            subject, _, path = (field or "").partition(".")
            self._parts.append((literal, field or "", subject, attrgetter(path) if path else None))

    def fill(self, subjects: dict[str, object]) -> Phrase:
        """The sentence with its values, which have the names that the template gives them."""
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
    """What a sentence says for a value: a number or a text as it is, anything else by its `words`."""
    if isinstance(thing, (int, str)):
        return thing
    words = getattr(thing, "words", None)
    return words if isinstance(words, str) else str(thing)


class Clause(Generic[A, B]):
    """One condition of a judgement, with its citation, its question, and a sentence for either outcome.

    `instead` has other sentences for cases in which those two would be wrong. A clause with `asked` concerns only some
    occasions: on any other it holds, and nothing is said of it.
    """

    __slots__ = ("asked", "citation", "condition", "instead", "left_out", "name", "no", "question", "yes")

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

    @property
    def sentences(self) -> "tuple[Sentence, ...]":
        """Everything that it may say."""
        return (self.yes, self.no, *[sentence for _, sentence in self.instead])

    def sentence(self, a: A, b: B, outcome: bool) -> Sentence:
        """What it says of an outcome."""
        for when, sentence in self.instead:
            if when(a, b, outcome):
                return sentence
        return self.yes if outcome else self.no

    def deciding_by(self, condition: Callable[[A, B], bool]) -> "Clause[A, B]":
        """The same question and the same words, decided otherwise."""
        twin = Clause(self.name, self.citation, self.question, condition, "", "", asked=self.asked)
        twin.yes, twin.no, twin.instead = self.yes, self.no, self.instead
        return twin

    def left_out_copy(self) -> "Clause[A, B]":
        """The same clause, shown but no longer asked."""
        twin = Clause(self.name, self.citation, self.question, self.condition, "", "", left_out=True)
        twin.yes, twin.no, twin.instead, twin.asked = self.yes, self.no, self.instead, self.asked
        return twin


class ClauseVerdict:
    """A clause as it came out: the answer, and a sentence with the numbers behind it."""

    __slots__ = ("citation", "holds", "left_out", "name", "question", "says")

    def __init__(
        self,
        name: str,
        citation: str,
        question: str,
        holds: bool,
        says: Phrase,
        left_out: bool,
    ) -> None:
        self.name = name
        self.citation = citation
        self.question = question
        self.holds = holds
        self.says = says
        self.left_out = left_out

    @property
    def template(self) -> str:
        """The English template of `says`."""
        return self.says.english

    @property
    def operands(self) -> Mapping[str, Value]:
        """The values that were filled into `template`."""
        return self.says.values


class Verdict:
    """What a rule decided, with every clause it evaluated up to and including the one that decided.

    `events_before` counts the events that the step had when the rule decided, so that the decision behind an event can
    be found.
    """

    __slots__ = (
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

    @property
    def heading(self) -> str:
        """The English template of `title`."""
        return self.title.english

    @property
    def operands(self) -> Mapping[str, Value]:
        """The values that were filled into `heading`."""
        return self.title.values

    @property
    def deciding(self) -> ClauseVerdict | None:
        """The clause that decided: the one that refused, else the last."""
        judged = [clause for clause in self.clauses if not clause.left_out]
        return judged[-1] if judged else None


class Judgement(Generic[A, B]):
    """A rule that says yes or no. `subjects` are the names its templates give to the two things it looks at.

    `holds(a, b)` is whether every clause holds, without reasons: the fast path.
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

    def explain(self, a: A, b: B) -> Verdict:
        """The same decision with its reasons."""
        names: dict[str, object] = {self.subjects[0]: a, self.subjects[1]: b}
        seen: list[ClauseVerdict] = []
        decision = True
        for clause in self.clauses:
            if clause.asked is not None and not clause.asked(a, b):
                continue
            outcome = clause.condition(a, b)
            says = clause.sentence(a, b, outcome).fill(names)
            seen.append(ClauseVerdict(clause.name, clause.citation, clause.question, outcome, says, clause.left_out))
            if not outcome and not clause.left_out:
                decision = False
                break
        return Verdict(self.name, self.heading.fill(names), self.source, decision, "", seen, _server_of(a))

    def telling(self, tell: Callable[[Verdict], None]) -> "Judgement[A, B]":
        """The same rule, which tells its reasons whenever it decides."""

        def holds(a: A, b: B) -> bool:
            verdict = self.explain(a, b)
            tell(verdict)
            return verdict.holds

        twin: Judgement[A, B] = Judgement.__new__(Judgement)
        twin.name, twin.title, twin.heading, twin.source = self.name, self.title, self.heading, self.source
        twin.subjects, twin.clauses, twin.holds = self.subjects, self.clauses, holds
        return twin


class Choice(Generic[A, B, V]):
    """A rule that returns a value. `says` may use {value} beside the two subjects.

    `words` puts a value into words that has none of its own. `instead` has other sentences for cases in which `says`
    would be wrong.
    """

    __slots__ = ("citation", "heading", "instead", "name", "pick", "says", "source", "subjects", "title", "words")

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
        self.instead = tuple([(when, Sentence(text)) for when, text in instead])

    @property
    def sentences(self) -> "tuple[Sentence, ...]":
        """Everything that it may say."""
        return (self.says, *[sentence for _, sentence in self.instead])

    def explain(self, a: A, b: B) -> tuple[V, Verdict]:
        """The value together with the reasons for it."""
        value = self.pick(a, b)
        told = value if self.words is None else self.words(value)
        names: dict[str, object] = {self.subjects[0]: a, self.subjects[1]: b, "value": told}
        sentence = next((sentence for when, sentence in self.instead if when(a, b, value)), self.says)
        title = self.heading.fill(names)
        clause = ClauseVerdict(self.name, self.citation, title, True, sentence.fill(names), False)
        return value, Verdict(self.name, title, self.source, True, str(in_words(told)), [clause], _server_of(a))

    def telling(self, tell: Callable[[Verdict], None]) -> "Choice[A, B, V]":
        """The same rule, which tells its reasons whenever it chooses."""

        def pick(a: A, b: B) -> V:
            value, verdict = self.explain(a, b)
            tell(verdict)
            return value

        twin: Choice[A, B, V] = Choice.__new__(Choice)
        twin.name, twin.title, twin.heading, twin.source = self.name, self.title, self.heading, self.source
        twin.subjects, twin.citation, twin.pick = self.subjects, self.citation, pick
        twin.says, twin.words, twin.instead = self.says, self.words, self.instead
        return twin


def without(rule: Judgement[A, B], name: str) -> Judgement[A, B]:
    """The rule with one clause left out; it keeps its place, so that an explanation can show what it would say."""
    found = _clause(rule, name)
    clauses = tuple(clause.left_out_copy() if clause is found else clause for clause in rule.clauses)
    return Judgement(rule.name, rule.title, rule.source, rule.subjects, clauses)


def with_clause(rule: Judgement[A, B], clause: Clause[A, B]) -> Judgement[A, B]:
    """The rule with its clause of the same name replaced by another."""
    found = _clause(rule, clause.name)
    clauses = tuple(clause if old is found else old for old in rule.clauses)
    return Judgement(rule.name, rule.title, rule.source, rule.subjects, clauses)


def choosing(choice: Choice[A, B, V], pick: Callable[[A, B], V], says: str) -> Choice[A, B, V]:
    """The choice with another way of choosing."""
    return Choice(choice.name, choice.title, choice.source, choice.subjects, choice.citation, pick, says, choice.words)


def _clause(rule: Judgement[A, B], name: str) -> Clause[A, B]:
    for clause in rule.clauses:
        if clause.name == name:
            return clause
    raise ValueError(f"{rule.name} has no clause {name!r}; it has {', '.join(clause.name for clause in rule.clauses)}")


def _all(conditions: list[Callable[[A, B], bool]]) -> Callable[[A, B], bool]:
    """One condition that asks all of these in order, put together beforehand: it is asked on almost every step."""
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
