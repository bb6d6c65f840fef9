"""The state of the links between servers: which directions are cut, slow or lossy."""

from raft_core.ids import ServerId
from raft_core.settings import Settings


class Link:
    """The overrides for one direction of a link. None selects the cluster's setting."""

    __slots__ = ("duplicate", "latency", "loss")

    def __init__(
        self, latency: tuple[int, int] | None = None, loss: int | None = None, duplicate: int | None = None
    ) -> None:
        self.latency = latency
        self.loss = loss
        self.duplicate = duplicate

    def effective_settings(self, settings: Settings) -> tuple[tuple[int, int], int, int]:
        """Return the effective latency, loss rate and duplication rate."""
        return (
            settings.latency if self.latency is None else self.latency,
            settings.loss if self.loss is None else self.loss,
            settings.duplicate if self.duplicate is None else self.duplicate,
        )


class Network:
    """The state of all links. It is immutable, so that the worlds of a timeline can share it.

    `is_plain` is true if no link is cut or has overrides.
    """

    __slots__ = ("_cut", "is_plain", "links")

    def __init__(self, cut: frozenset[int] = frozenset(), links: dict[int, Link] | None = None) -> None:
        self._cut = cut
        self.links = links if links is not None else {}
        self.is_plain = not cut and not links

    @property
    def changed(self) -> list[tuple[ServerId, ServerId]]:
        """The directions that are cut or have overrides, sorted."""
        return [divmod(key, 10) for key in sorted({*self._cut, *self.links})]

    @property
    def has_cuts(self) -> bool:
        """Whether any direction is cut."""
        return bool(self._cut)

    def is_cut(self, source: ServerId, target: ServerId) -> bool:
        """Return whether the link from `source` to `target` is cut."""
        return source * 10 + target in self._cut

    def link(self, source: ServerId, target: ServerId) -> Link | None:
        """Return the overrides for one direction, or None."""
        return self.links.get(source * 10 + target) if self.links else None

    def cutting(self, source: ServerId, target: ServerId) -> "Network":
        """Return a copy with one direction cut."""
        return Network(self._cut | {source * 10 + target}, self.links)

    def healing(self, source: ServerId, target: ServerId) -> "Network":
        """Return a copy with one direction no longer cut."""
        return Network(self._cut - {source * 10 + target}, self.links)

    def changing(self, source: ServerId, target: ServerId, link: Link) -> "Network":
        """Return a copy with the given overrides for one direction."""
        return Network(self._cut, {**self.links, source * 10 + target: link})

    def restored(self, source: ServerId, target: ServerId) -> "Network":
        """Return a copy in which one direction is not cut and has no overrides."""
        key = source * 10 + target
        return Network(self._cut - {key}, {other: link for other, link in self.links.items() if other != key})

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Network) and self._cut == other._cut and self.links == other.links

    def __hash__(self) -> int:
        return hash(self._cut)
