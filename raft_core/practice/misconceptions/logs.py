"""Wrong rules about which logs a cluster can have (5.1, 5.3)."""

from typing import Final

from raft_core.practice.misconceptions.declaration import Mistakes


class LogMistakes(Mistakes):
    """The misconceptions about logs."""


LOGS_NEVER_CONFLICT: Final = LogMistakes.declare(
    "logs-never-conflict",
    key="conflict",
    title="Logs never conflict",
    feedback="You assumed that logs can't have different entries at the same index. A leader that crashes can leave "
    "behind entries that the next leader never saw (§5.3, Figure 7).",
    scenario="log-repair",
)

TERMS_ARE_CONSECUTIVE: Final = LogMistakes.declare(
    "terms-are-consecutive",
    key="gap",
    title="A log can't skip a term",
    feedback="You assumed that a log can't skip a term. A term may have no leader, or its entries may be elsewhere "
    "(§5.1).",
    scenario="split-votes",
)

CHECKS_EACH_LOG_ALONE: Final = LogMistakes.declare(
    "checks-each-log-alone",
    key="alone",
    title="Each log can be checked on its own",
    feedback="Each of these logs is possible on its own, but not together with the others. All entries in one term "
    "come from one elected leader (§5.2, §5.3).",
    scenario="five-properties",
)
