"""The designs of the sweep, by the rows of two tables in docs/reference/program-protocol.md.

A test compares these keys with the tables, so an assumption cannot be written down without a design that breaks it.
"""

from typing import Final

from tests.own_raft.designs import ONLY_LEADERSHIP, OWN_MESSAGES, hides

FREEDOMS: Final = {
    "give its timers any names": {"features": ("own timer names",)},
    "have a heartbeat timer for each follower": {"features": ("a timer for each follower",)},
    "have one timer that ticks": {"features": ("one ticking timer",)},
    "compare `now` with a deadline when a timer expires": {"features": ("timers that check the clock",)},
    "send only on ticks": {"features": ("sends only on ticks",)},
    "read messages only on ticks": {"features": ("reads only on ticks",)},
    "keep one request in flight for each follower": {"features": ("one request in flight",)},
    "send new entries only with heartbeats": {"sends": "with heartbeats"},
    "pipeline its requests": {"features": ("pipelining",)},
    "probe a follower before it pipelines": {"features": ("probes",)},
    "limit the entries in a request": {"batch": 8},
    "go back by one entry or by many": {"steps_back": "one"},
    "omit the no-op": {"has_no_op": False},
    "apply entries a little after it commits them": {"features": ("applies later",)},
    "leave requests of older terms unanswered": {"features": ("ignores old terms",)},
    "hold pre-votes": {"features": ("pre-vote",)},
    "step down without a majority (CheckQuorum)": {"features": ("CheckQuorum",)},
    "ignore candidates while it has a leader": {"features": ("stickiness",)},
}
"""For each row of *What the tests assume*, the choices of a design that takes this freedom."""

WITHHELD: Final = {
    "`vote`": hides("vote"),
    "the names of Figure 2 in messages": OWN_MESSAGES,
    "`commit`": hides("commit"),
    "`log`": hides("log"),
    "the role `candidate`": ONLY_LEADERSHIP,
    "`term` or `role`": hides("term", "role"),
}
"""For each row of *Reporting less*, the replacements that make the program report so little."""
