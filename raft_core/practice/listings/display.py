"""The picture of a listing, and the field for selecting one of its lines."""

from dataclasses import dataclass
from typing import ClassVar, Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.phrase import Text, Texts
from raft_core.practice.documents import Json
from raft_core.practice.fields import Field, FieldTexts, MalformedResponseError, as_number
from raft_core.practice.pictures import Picture

NO_LINE: Final = 0


class CodeTexts(Texts):
    """Descriptions of the values of a `LineField`."""

    line = Text("line {number}")


@dataclass(frozen=True)
class CodePicture(Picture):
    """Source code in `language`, "python" or "rust", above a note on what it may assume.

    In a verdict, `marked` has the numbers of all lines that count as the answer, and `correction` the right code.
    """

    kind: ClassVar[str] = "code"
    language: str
    code: tuple[str, ...]
    note: str
    marked: tuple[int, ...] = ()
    correction: tuple[str, ...] = ()

    def lines(self) -> list[str]:
        return [*(f"{number:>2}  {text}" for number, text in enumerate(self.code, 1)), "", self.note]


@dataclass(frozen=True, kw_only=True)
class LineField(Field):
    """The number of a line, clicked in the code. If there is a label `no_line`, `NO_LINE` is an option too."""

    kind: ClassVar[str] = "line"
    numbers: tuple[int, ...]
    no_line: str | None = None

    @property
    def _options(self) -> tuple[int, ...]:
        return self.numbers if self.no_line is None else (NO_LINE, *self.numbers)

    def parse(self, value: object) -> Json:
        if type(value) is not int or value not in self._options:
            options = ", ".join(map(str, self._options))
            raise MalformedResponseError(FieldTexts.one_of(name=self.name, options=options))
        return value

    def guess(self, random: SeededRandom) -> Json:
        return random.pick(self._options)

    def describe(self, value: Json) -> str:
        return self.no_line if self.no_line and value == NO_LINE else CodeTexts.line(as_number(value))

    def choices(self) -> list[str]:
        return [self.no_line] if self.no_line else []
