"""A search for fault schedules that violate a property, generated from a seed.

Uniformly random faults find almost nothing. So each schedule draws a cluster, its settings and a few targeted
strategies: crashing a server right after it votes, isolating a new leader, delivering old messages late. Each strategy
misses some bugs, so a search mixes them. Counterexamples are shrunk and written as Raft script.

Read `search` first: it runs many instances of `schedule`, whose `adversary` uses the `strategies`. `shrink` shortens a
counterexample. Each variant also has a stored `demonstration`, from which its `challenge` is derived.
`success` and `near_miss` judge a learner's attempt at that challenge.
"""

from raft_core.explore.case import Case, case_of, play, script_of
from raft_core.explore.schedule import STRATEGIES, Outcome, RecordedAction, run_schedule
from raft_core.explore.search import Found, Plan, Report, run_batch, search, show
from raft_core.explore.shrink import shrink

__all__ = [
    "STRATEGIES",
    "Case",
    "Found",
    "Outcome",
    "Plan",
    "RecordedAction",
    "Report",
    "case_of",
    "play",
    "run_batch",
    "run_schedule",
    "script_of",
    "search",
    "show",
    "shrink",
]
