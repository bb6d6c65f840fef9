"""Wrong rules about which logs a cluster can have (5.1, 5.3)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.problem import Misconception


class LogMistakes(Texts):
    """The titles and corrections of the misconceptions about logs."""

    conflict_title = Text("Logs never conflict")
    conflict_feedback = Text(
        "You took different entries at one index for impossible. "
        "A leader that crashes can leave entries behind that the next leader never saw (§5.3, Figure 7)."
    )
    gap_title = Text("A log cannot skip a term")
    gap_feedback = Text(
        "You took a skipped term for impossible. A term may have no leader, or its entries may be elsewhere (§5.1)."
    )
    alone_title = Text("Each log can be checked alone")
    alone_feedback = Text(
        "Each of these logs is possible alone, but not together with the others. "
        "All entries of one term come from one elected leader (§5.2, §5.3)."
    )


LOGS_NEVER_CONFLICT: Final = Misconception(
    name="logs-never-conflict",
    title=LogMistakes.conflict_title(),
    feedback=LogMistakes.conflict_feedback(),
    scenario="log-repair",
)

TERMS_ARE_CONSECUTIVE: Final = Misconception(
    name="terms-are-consecutive",
    title=LogMistakes.gap_title(),
    feedback=LogMistakes.gap_feedback(),
    scenario="split-votes",
)

CHECKS_EACH_LOG_ALONE: Final = Misconception(
    name="checks-each-log-alone",
    title=LogMistakes.alone_title(),
    feedback=LogMistakes.alone_feedback(),
    scenario="five-properties",
)
