"""Wrong rules about changing the membership of a running cluster (6, dissertation 4.2)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes


class MembershipMistakes(Mistakes):
    """The misconceptions about membership changes."""


RELIES_ON_EMPTY_VOTER: Final = MembershipMistakes.declare(
    "relies-on-empty-voter",
    key="empty",
    title="A new voter helps immediately",
    feedback="You relied on a voter with an empty log. It can acknowledge a new entry only after it has copied all "
    "earlier ones, so let it catch up as a learner first (diss. 4.2.1).",
    scenario="one-server-at-a-time",
)

CHANGES_IN_ANY_ORDER: Final = MembershipMistakes.declare(
    "changes-in-any-order",
    key="down",
    title="The order of the changes doesn't matter",
    feedback="You left too few running voters. Every configuration along the way needs its own majority, and a voter "
    "that is down counts toward its size (diss. 4.1).",
    scenario="one-server-at-a-time",
)

REMOVES_THE_LEADER: Final = MembershipMistakes.declare(
    "removes-the-leader",
    key="leader",
    title="The leader can be removed like any other server",
    feedback="You removed the leader. That's safe, but writes then wait for an election timeout. Transfer leadership "
    "first (diss. 4.2.2).",
    scenario="removing-the-leader",
)

ONLY_NEW_VOTERS_LEAD: Final = MembershipMistakes.declare(
    "only-new-voters-lead",
    key="outsider",
    title="Only a server in the new configuration can be elected",
    feedback="You chose only servers in C_new. While a server's latest configuration is C_old,new, any voter in "
    "either group can become the leader (§6).",
    scenario="removing-the-leader",
)
