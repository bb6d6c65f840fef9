"""The picture of a partitioned cluster, and the field for one of its sides."""

from dataclasses import dataclass
from typing import ClassVar

from raft_core.practice.fields import ChoiceField
from raft_core.practice.pictures import LogRow, LogsPicture, Picture


@dataclass(frozen=True)
class PartitionPicture(Picture):
    """The logs of a cluster, grouped into the sides of a partition."""

    kind: ClassVar[str] = "partition"
    sides: tuple[tuple[LogRow, ...], ...]

    def lines(self) -> list[str]:
        head, *rows = LogsPicture(tuple(row for side in self.sides for row in side)).lines()
        lines, remaining = [head], iter(rows)
        for side in self.sides:
            lines += [*(next(remaining) for _ in side), "- " * (len(head) // 2) + "-"]
        return lines[:-1]


@dataclass(frozen=True, kw_only=True)
class SideField(ChoiceField):
    """One side of a `PartitionPicture`, clicked in it. The options are the sides in order, and then "no side"."""

    kind: ClassVar[str] = "side"
