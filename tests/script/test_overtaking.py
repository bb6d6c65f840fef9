"""`deliver ... newest`, which reorders the messages on a link."""

from raft_core import parse, run

SCRIPT = """
cluster S1 S2 S3 network=manual timers=manual fsync=0us noop=off
timeout S1
settle
client c1 put x 1 to=S1
client c2 put y 2 to=S1
deliver S1>S2 AppendEntries newest
expect S2.last_index = 0
deliver S1>S2 newest
expect S2.last_index = 1 and not refused
"""


def test_newest_message_overtakes_older_ones():
    outcome = run(parse(SCRIPT))
    assert outcome.passed, outcome.failure
