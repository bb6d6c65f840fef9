"""Wrong rules about the histories that linearizability allows (section 8, dissertation 6.3)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes


class LinearizabilityMistakes(Mistakes):
    """The misconceptions about linearizability."""


_SCENARIO: Final = "reading-without-the-log"

ORDERS_BY_REQUEST: Final = LinearizabilityMistakes.declare(
    "orders-by-request",
    key="request",
    title="Operations take effect in the order of their requests",
    feedback="You ordered the operations by request time. An operation may take effect at any moment until its "
    "response, so overlapping operations may take effect in either order.",
    scenario=_SCENARIO,
)

ORDERS_BY_RESPONSE: Final = LinearizabilityMistakes.declare(
    "orders-by-response",
    key="response",
    title="Operations take effect in the order of their responses",
    feedback="You ordered the operations by response time. An operation may take effect at any moment after its "
    "request, so overlapping operations may take effect in either order.",
    scenario=_SCENARIO,
)

ALLOWS_OLD_VALUES: Final = LinearizabilityMistakes.declare(
    "allows-old-values",
    key="old",
    title="A read may return any value that was once written",
    feedback="It isn't enough that x once had the value. A read must not return a value that was overwritten before "
    "the read began, no matter which client overwrote it.",
    scenario=_SCENARIO,
)

CHECKS_READS_ALONE: Final = LinearizabilityMistakes.declare(
    "checks-reads-alone",
    key="alone",
    title="Each read can be checked on its own",
    feedback="Each of these reads is possible on its own, but one order must explain them all. Once any client has "
    "read a new value, no later read may return the old one.",
    scenario=_SCENARIO,
)

TIMEOUT_IS_FAILURE: Final = LinearizabilityMistakes.declare(
    "timeout-is-failure",
    key="failed",
    title="A write that timed out has failed",
    feedback="A timeout only means that the client doesn't know the outcome. The entry may still be committed and "
    "read.",
    scenario="a-leader-that-does-not-know",
)

TIMEOUT_IS_DEADLINE: Final = LinearizabilityMistakes.declare(
    "timeout-is-deadline",
    key="deadline",
    title="A write that timed out has taken effect by then",
    feedback="A timeout doesn't cancel a write. It may take effect long after the client gave up, or never.",
    scenario="a-leader-that-does-not-know",
)
