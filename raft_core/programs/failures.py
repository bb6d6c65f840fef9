"""The failures of a program whose wording depends on its starter.

A failure is a `Phrase`, which keeps its template and its values, and may contain another failure. Its text is in the
terms of the line protocol. A starter whose users never see that protocol has a table with its own words for these.
"""

from collections.abc import Sequence
from typing import Final

from raft_core.phrase import Phrase, Text

# Failures that contain another one

AT_SERVER: Final = Text("{server}: {failure}")
ON_REPLAY: Final = Text("given the same input again, {failure}")
WITH_INPUT: Final = Text("{failure} The input was {shown}")
WITH_ANSWER: Final = Text("{failure} The input was {shown}, and the answer was {answer}")
"""Both also have the value `line`, which is the whole input."""
WITH_REMARK: Final = Text("{failure} {remark}")
WITH_PERIOD: Final = Text("{failure}.")

# The process

EXITED: Final = Text("it ended with {status} instead of answering. Its last output on stderr:\n{output}\n")
RAISED: Final = Text("it raised {output}")
UNREADABLE: Final = Text("it cannot be read: {output}")
NOT_JSON: Final = Text("its answer is not JSON; print remarks to stderr, and nothing but answers to stdout")
NOT_UTF8: Final = Text("its answer has the byte 0x{byte}, which is not UTF-8; write stdout as UTF-8")
SEVERAL_LINES: Final = Text(
    "it printed more than one line for one input: {first} and {second}. Print other output to stderr"
)
OWN_ERROR: Final = Text("the program found something wrong with itself: {error}")
FLOODS: Final = Text("it sent more than {limit} messages within a second. The last one is {message}.")
RESENDS: Final = Text(
    "it sent {peer} more than {limit} messages within a second with prevLogIndex {previous}, each in answer to a "
    "reply that had acknowledged all its entries. That would never end."
)
STALLED: Final = Text("Undisturbed since {since} s, {servers} {failed}.")

# Determinism

DIFFERS: Final = Text("the same inputs gave two different answers. To {shown}, it said {one} and {other}. {advice}")
ORDER_DIFFERS: Final = Text("Only the order differs: does it go through {container}.")
HASH_TABLE: Final = Text("a hash table? Use a sorted one")
USES_CLOCK: Final = Text(
    "Does it use a clock, random numbers or threads, or keep state in a global variable that a new process would not "
    "have? None of these is allowed. For a random timeout, {remedy}."
)
GIVE_RANGE: Final = Text("give the timer a range")
ONLY_ANSWERS: Final = Text("Only answers may go to stdout.")

# The state that a program reports

NO_TIMER: Final = Text("{server} started without setting a timer, so it will never start an election. {remedy} (5.2).")
SET_TIMER: Final = Text(
    'Answer the start with {"timers":{"election":[{low},{high}]}}; the numbers come with it, as election_timeout'
)
APPLIES_BEYOND_LOG: Final = Text("it applies index {index}, and its log ends at {last}")
APPLIES_OUT_OF_ORDER: Final = Text("it applies index {index} right after index {applied}.")
APPLIES_OTHER_ENTRY: Final = Text("it applies {applied} at index {index}, where its log has {entry}")
GAP_IN_LOG: Final = Text(
    "it tells of its log from index {index} on, and what it told before ends at {last}; tell of what stands between, "
    "or of a snapshot"
)
UNKNOWN_SNAPSHOT: Final = Text(
    "it tells of a snapshot up to index {index}, and was never handed one; say 'restore' for one that came from "
    "another server"
)
LONGER_AFTER_CRASH: Final = Text(
    "{server} came back with a log up to index {index}, but its log ended at index {held} when it crashed."
)
SHORTER_AFTER_CRASH: Final = Text(
    "{server} came back with a log up to index {index}, but its log had reached index {held} before it crashed. "
    "Either the log was not saved after that change, or it was not loaded."
)
SNAPSHOT_BEYOND_LOG: Final = Text("it took a snapshot up to index {index}, and its log ends at {last}")

# The sentences of the stages' scripts

NO_SNAPSHOT: Final = Text("A server was asked to take a snapshot and did not report one.")
TAKE_SNAPSHOT: Final = Text("It stores the snapshot, drops the log up to its index, and {report} (7).")
REPORT_SNAPSHOT: Final = Text('answers with "snapshot":{"index":..,"term":..}')
RESTORE_AT_START: Final = Text(
    "A server that starts with a snapshot {restore}, so that its state machine begins there (7)."
)
SEND_SNAPSHOT: Final = Text(
    "The leader has dropped the entries that S1 needs; it has to send its snapshot, in a message of its own, and S1 "
    "{restore} (7)."
)
RESTORE: Final = Text('answers with "restore"')
SCRIPT_SENTENCES: Final = {
    "{no snapshot}": NO_SNAPSHOT(),
    "{take snapshot}": TAKE_SNAPSHOT(REPORT_SNAPSHOT()),
    "{restore at start}": RESTORE_AT_START(RESTORE()),
    "{send snapshot}": SEND_SNAPSHOT(RESTORE()),
}
"""The sentences that a script names in place of the text of an `else` or a `hint`."""


def is_kind(says: object, kind: Text) -> bool:
    """Return whether a text was made from a template."""
    return isinstance(says, Phrase) and says.english == kind.english


def as_sentence(says: str) -> str:
    """Return a failure with a period, unless it has an ending of its own."""
    return says if says.endswith(("?", ".", "\n")) else WITH_PERIOD(says)


def with_remarks(says: str, remarks: Sequence[str]) -> str:
    """Return a failure followed by further sentences."""
    for remark in remarks:
        says = WITH_REMARK(failure=says, remark=remark)
    return says


def innermost(says: str) -> str:
    """Return what went wrong, without the server, the input and the remarks."""
    while isinstance(says, Phrase) and isinstance(inner := says.values.get("failure"), str):
        says = inner
    return says
