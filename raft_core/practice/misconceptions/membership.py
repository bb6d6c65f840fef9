"""Wrong rules about changing the membership of a running cluster (6, dissertation 4.2)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.problem import Misconception


class MembershipMistakes(Texts):
    """The titles and corrections of the misconceptions about membership changes."""

    empty_title = Text("A new voter helps at once")
    empty_feedback = Text(
        "You relied on a voter with an empty log. It can acknowledge a new entry only after it has copied all earlier "
        "ones, so let it catch up as a learner first (diss. 4.2.1)."
    )
    down_title = Text("The order of the changes does not matter")
    down_feedback = Text(
        "You left too few running voters. Every configuration on the way needs its own majority, and a voter that is "
        "down counts towards its size (diss. 4.1)."
    )
    leader_title = Text("The leader can be removed like any other server")
    leader_feedback = Text(
        "You removed the leader. That is safe, but writes then wait for an election timeout. "
        "Transfer the leadership first (diss. 4.2.2)."
    )
    outsider_title = Text("Only a server of the new configuration can be elected")
    outsider_feedback = Text(
        "You chose only servers of C_new. While a server's latest configuration is C_old,new, any voter of either "
        "group can become the leader (§6)."
    )


RELIES_ON_EMPTY_VOTER: Final = Misconception(
    name="relies-on-empty-voter",
    title=MembershipMistakes.empty_title(),
    feedback=MembershipMistakes.empty_feedback(),
    scenario="one-server-at-a-time",
)

CHANGES_IN_ANY_ORDER: Final = Misconception(
    name="changes-in-any-order",
    title=MembershipMistakes.down_title(),
    feedback=MembershipMistakes.down_feedback(),
    scenario="one-server-at-a-time",
)

REMOVES_THE_LEADER: Final = Misconception(
    name="removes-the-leader",
    title=MembershipMistakes.leader_title(),
    feedback=MembershipMistakes.leader_feedback(),
    scenario="removing-the-leader",
)

ONLY_NEW_VOTERS_LEAD: Final = Misconception(
    name="only-new-voters-lead",
    title=MembershipMistakes.outsider_title(),
    feedback=MembershipMistakes.outsider_feedback(),
    scenario="removing-the-leader",
)
