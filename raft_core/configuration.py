"""Cluster membership: voters, outgoing voters and learners (paper 6, dissertation 4)."""

from dataclasses import dataclass
from typing import Final

from raft_core.ids import ServerId, server_names
from raft_core.phrase import Phrases

ADD_VOTER: Final = "add"
ADD_LEARNER: Final = "learn"
PROMOTE: Final = "promote"
REMOVE: Final = "remove"
RECONFIGURE: Final = "reconfigure"


class Configuration:
    """An immutable set of members.

    `outgoing_voters` is C_old while the cluster is joint (paper 6): then a decision needs a majority of both sets.
    Learners receive the log and have no vote (dissertation 4.2.1). `majorities` are the voter sets of which each must
    give a majority: one, or two while joint.
    """

    __slots__ = ("learners", "majorities", "members", "outgoing_voters", "voters")

    def __init__(
        self,
        voters: tuple[ServerId, ...],
        outgoing_voters: tuple[ServerId, ...] = (),
        learners: tuple[ServerId, ...] = (),
    ) -> None:
        self.voters = tuple(sorted(voters))
        self.outgoing_voters = tuple(sorted(outgoing_voters))
        self.learners = tuple(sorted(learners))
        self.members = tuple(sorted({*voters, *outgoing_voters, *learners}))
        self.majorities: tuple[tuple[ServerId, ...], ...] = (self.voters,)
        if outgoing_voters:
            self.majorities = (self.voters, self.outgoing_voters)

    @property
    def is_joint(self) -> bool:
        """Whether both the old and the new voters must agree (C_old,new)."""
        return bool(self.outgoing_voters)

    def is_voter(self, server: ServerId) -> bool:
        """Return whether the server votes in either set."""
        return server in self.voters or server in self.outgoing_voters

    @property
    def electors(self) -> tuple[ServerId, ...]:
        """The voters of both sets, without duplicates."""
        return tuple(sorted({*self.voters, *self.outgoing_voters}))

    @property
    def words(self) -> str:
        """The members as a phrase: S1, S2 and S3; S1, S2 and S3 to S1, S2 and S4 while joint."""
        voters = server_names(self.voters)
        if self.outgoing_voters:
            voters = Phrases.old_to_new(old=server_names(self.outgoing_voters), new=voters)
        return Phrases.with_learners(voters=voters, learners=server_names(self.learners)) if self.learners else voters

    def left(self) -> "Configuration":
        """Return C_new of a joint configuration, without the outgoing voters (6)."""
        return Configuration(self.voters, (), self.learners)

    def voters_that_differ(self, other: "Configuration") -> int:
        """Return the number of servers that vote in only one of the two configurations."""
        return len(set(self.voters) ^ set(other.voters))

    def __repr__(self) -> str:
        return f"({self.voters}, {self.outgoing_voters}, {self.learners})"

    def __eq__(self, other: object) -> bool:
        return (
            isinstance(other, Configuration)
            and self.voters == other.voters
            and self.outgoing_voters == other.outgoing_voters
            and self.learners == other.learners
        )

    def __hash__(self) -> int:
        return hash((self.voters, self.outgoing_voters, self.learners))


@dataclass(slots=True, frozen=True)
class Change:
    """A requested change of the membership: a verb and its servers."""

    verb: str
    servers: tuple[ServerId, ...]

    @property
    def server(self) -> ServerId:
        """The subject of a single-server change."""
        return self.servers[0]

    @property
    def is_single(self) -> bool:
        """Whether it is a single-server change (dissertation 4.1)."""
        return self.verb != RECONFIGURE

    @property
    def words(self) -> str:
        """The change as a phrase."""
        return f"{self.verb} {server_names(self.servers)}"

    def applied_to(self, old: Configuration) -> Configuration:
        """Return the configuration after this change. Learners are kept unless the change names them."""
        voters, learners, named = set(old.voters), set(old.learners), set(self.servers)
        if self.verb == RECONFIGURE:
            voters, learners = named, learners - named
        elif self.verb == ADD_LEARNER:
            learners |= named - voters
        elif self.verb == PROMOTE:
            voters, learners = voters | (named & learners), learners - named
        elif self.verb == REMOVE:
            voters, learners = voters - named, learners - named
        else:
            voters, learners = voters | named, learners - named
        return Configuration(tuple(voters), (), tuple(learners))
