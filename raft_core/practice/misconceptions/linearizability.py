"""Wrong rules about the histories that linearizability allows (section 8, dissertation 6.3)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.problem import Misconception


class LinearizabilityMistakes(Texts):
    """The titles and corrections of the misconceptions about linearizability."""

    request_title = Text("Operations take effect in the order of their requests")
    request_feedback = Text(
        "You ordered the operations by their requests. An operation may take effect at any moment until its response, "
        "so overlapping operations may take effect in either order."
    )
    response_title = Text("Operations take effect in the order of their responses")
    response_feedback = Text(
        "You ordered the operations by their responses. An operation may take effect at any moment after its request, "
        "so overlapping operations may take effect in either order."
    )
    old_title = Text("A read may return any value that was once written")
    old_feedback = Text(
        "It is not enough that x once had the value. "
        "A read must not return a value that was overwritten before the read began, whichever client overwrote it."
    )
    alone_title = Text("Each read can be checked on its own")
    alone_feedback = Text(
        "Each of these reads is possible on its own, but one order must explain them all. "
        "Once any client has read a new value, no later read may return the old one."
    )
    failed_title = Text("A write that timed out has failed")
    failed_feedback = Text(
        "A timeout only means that the client does not know the outcome. The entry may still be committed and read."
    )
    deadline_title = Text("A write that timed out has taken effect by then")
    deadline_feedback = Text(
        "A timeout does not end a write. It may take effect long after the client gave up, or never."
    )


_SCENARIO: Final = "reading-without-the-log"

ORDERS_BY_REQUEST: Final = Misconception(
    "orders-by-request", LinearizabilityMistakes.request_title(), LinearizabilityMistakes.request_feedback(), _SCENARIO
)
ORDERS_BY_RESPONSE: Final = Misconception(
    "orders-by-response",
    LinearizabilityMistakes.response_title(),
    LinearizabilityMistakes.response_feedback(),
    _SCENARIO,
)
ALLOWS_OLD_VALUES: Final = Misconception(
    "allows-old-values", LinearizabilityMistakes.old_title(), LinearizabilityMistakes.old_feedback(), _SCENARIO
)
CHECKS_READS_ALONE: Final = Misconception(
    "checks-reads-alone", LinearizabilityMistakes.alone_title(), LinearizabilityMistakes.alone_feedback(), _SCENARIO
)
TIMEOUT_IS_FAILURE: Final = Misconception(
    "timeout-is-failure",
    LinearizabilityMistakes.failed_title(),
    LinearizabilityMistakes.failed_feedback(),
    "a-leader-that-does-not-know",
)
TIMEOUT_IS_DEADLINE: Final = Misconception(
    "timeout-is-deadline",
    LinearizabilityMistakes.deadline_title(),
    LinearizabilityMistakes.deadline_feedback(),
    "a-leader-that-does-not-know",
)
