"""Translatable English text that keeps its key and its values.

A phrase is an ordinary `str`, so code that only needs English can ignore translation.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Final, TypeAlias

if TYPE_CHECKING:
    # Autograders may run on Python 3.10.
    from typing import Self

Value: TypeAlias = "int | str"
Form: TypeAlias = Callable[[int], int]
"""A language's plural rule, which maps a number to the zero-based index of a form."""

_FIELD: Final = re.compile(r"\{([\w.]+)(?::([^{}]*))?\}")
_NONE: Final[Mapping[str, Value]] = {}


class Phrase(str):
    """The result of filling the template `english` with `values`.

    `key` does not change when the English does. The sentences of rules have no key, because variants replace them.
    """

    __slots__ = ("english", "key", "values")

    key: str
    english: str
    values: Mapping[str, Value]

    def __new__(cls, text: str, key: str = "", english: str = "", values: Mapping[str, Value] = _NONE) -> "Self":
        """Create a phrase from its text and the parts that it was made from."""
        phrase = super().__new__(cls, text)
        phrase.key, phrase.english, phrase.values = key, english, values
        return phrase

    def reworded(self, text: str) -> "Phrase":
        """Return a phrase that reads `text` in English and is translated like this one.

        This keeps the exact message of a library or the operating system, which no catalogue can contain.
        """
        return Phrase(text, self.key, self.english, self.values)

    def document(self) -> dict[str, object]:
        """Return the key and values, which a browser needs to translate the phrase."""
        return {"key": self.key, "values": {name: value_document(value) for name, value in self.values.items()}}


def translatable(text: str) -> Phrase:
    """Return a text without a key, such as a variant's title, as a phrase that is translated by its English."""
    return text if isinstance(text, Phrase) else Phrase(text, english=text)


def value_document(value: Value) -> object:
    """Serialize a value of a phrase, which can be a phrase itself."""
    return {"says": str(value), "said": value.document()} if isinstance(value, Phrase) and value.key else value


def find_value(says: Value, name: str) -> "Value | None":
    """Return the value `name` of a phrase, or else of the first phrase within it that has one."""
    if not isinstance(says, Phrase):
        return None
    if name in says.values:
        return says.values[name]
    found = (find_value(inner, name) for inner in says.values.values())
    return next((value for value in found if value is not None), None)


class Text:
    """An English template, such as "{server} lost {count:entry|entries}.". Call it with values to get a phrase.

    A field that lists forms expands to a number and the matching form: 1 entry, 2 entries.
    """

    __slots__ = ("english", "fields", "key")

    def __init__(self, english: str) -> None:
        self.english = english
        self.fields = tuple(dict.fromkeys([name for name, _ in _FIELD.findall(english)]))
        self.key = ""

    def __set_name__(self, area: type, name: str) -> None:
        self.key = f"{area.__name__.lower()}.{name}"

    def __call__(self, *only: Value, **values: Value) -> Phrase:
        """Fill in the fields by name. A text with one field also takes its value positionally."""
        if not values and (not only or (len(only) == 1 and type(only[0]) is int)):
            return _common_phrase(self, only)
        return self._filled(only, values)

    def _filled(self, only: tuple[Value, ...], values: Mapping[str, Value]) -> Phrase:
        given = {**dict(zip(self.fields, only, strict=True)), **values} if only else values
        return Phrase(fill(self.english, given, _english_form), self.key, self.english, given)


@lru_cache(maxsize=1_024)
def _common_phrase(text: Text, only: tuple[Value, ...]) -> Phrase:
    """Cache phrases with at most one number, such as "saw term 3", which the simulator repeats often."""
    return text._filled(only, _NONE)


class Texts:
    """A group of texts. Each text's key is the class name and attribute name, such as `found.both_lead`."""

    @classmethod
    def all(cls) -> list[Text]:
        """Return the texts of this class and its subclasses."""
        own = [text for text in vars(cls).values() if isinstance(text, Text)]
        return own + [text for area in cls.__subclasses__() for text in area.all()]


class Phrases(Texts):
    """Sentence fragments that several modules use."""

    and_last = Text("{others} and {last}")
    and_more = Text("{others}, {next}")
    none = Text("none")
    no_server = Text("no server")
    index = Text("index {index}")
    indices = Text("indices {first} to {last}")
    count_of_needed = Text("{count} of the {needed} needed")
    more_than_needed = Text("{count}, more than the {needed} needed")
    no_round_confirmed = Text("no heartbeat round has been confirmed yet")
    ends_in = Text("it ends in {time}")
    ended_ago = Text("it ended {time} ago")
    old_to_new = Text("{old} to {new}")
    with_learners = Text("{voters}, learning {learners}")
    as_well_as = Text("{new} as well as {old}")
    outcome_unknown = Text("that nobody knows the outcome")
    not_the_leader = Text("that it isn't the leader")
    match_index_for = Text("{leader}'s matchIndex for {follower}")
    entry = Text("{entry} (term {term}, index {index})")
    nothing_at = Text("nothing at index {index}")


class Requests(Texts):
    """Clients and their requests, as the lab's card names them. Each request must fit after "asked to"."""

    sole_client = Text("the client")
    put = Text("write {key} = {value}")
    append = Text("append {value} to {key}")
    delete = Text("delete {key}")
    cas = Text("set {key} to {value} if it is {expected}")
    fence = Text("write {key} = {value} with token {token}")
    get = Text("read {key}")
    quoted = Text("“{request}”")


class Roles(Texts):
    """The names of the roles for use in sentences."""

    follower = Text("a follower")
    pre_candidate = Text("a pre-candidate")
    candidate = Text("a candidate")
    leader = Text("the leader")


def fill(template: str, values: Mapping[str, Value], form: Form) -> str:
    """Fill in a template, using `form` to select plural forms."""
    begin, fields = _taken_apart(template)
    words = [begin]
    for name, forms, literal in fields:
        value = values[name]
        words.append(str(value))
        if forms:
            words.append(f" {forms[min(form(int(value)), len(forms) - 1)]}")
        words.append(literal)
    return "".join(words)


@lru_cache(maxsize=4_096)
def _taken_apart(template: str) -> tuple[str, list[tuple[str, list[str], str]]]:
    """Split a template into its leading text and a (name, forms, following text) tuple for each field."""
    begin, *rest = _FIELD.split(template)
    fields = zip(rest[::3], rest[1::3], rest[2::3], strict=True)
    return begin, [(name, forms.split("|") if forms else [], literal) for name, forms, literal in fields]


def listed(names: Sequence[str]) -> str:
    """Join names into a phrase, such as "S1, S2 and S3"."""
    if len(names) < 2:
        return names[0] if names else ""
    others = names[0]
    for name in names[1:-1]:
        others = Phrases.and_more(others=others, next=name)
    return Phrases.and_last(others=others, last=names[-1])


@lru_cache(maxsize=256)
def span(first: int, last: int) -> Phrase:
    """Format a range as "index 51" or "indices 49 to 51"."""
    return Phrases.index(first) if first == last else Phrases.indices(first=first, last=last)


def _english_form(number: int) -> int:
    return int(number != 1)
