"""The texts of a failed replay."""

from raft_core.phrase import Text, Texts


class Differences(Texts):
    """Ways in which a replay can differ from its recording."""

    wrong_position = Text("the intervention claims position {position}")
    other_effect = Text("{directive} had a different effect")
    nothing_due = Text("nothing more happens by {time_us} us")
    ends_early = Text("nothing more happens by {time_us} us, but the trace continues to position {position}")
    other_time = Text("the trace says {recorded_us} us, the replay is at {time_us} us")
    due_before = Text("something was due at {time_us} us, before {directive}")
    due_before_end = Text("something was due at {time_us} us, before the end")
    refused = Text("{directive} is refused: {reason}")
    not_refused = Text("{directive} is not refused by {rule}")
    refused_elsewhere = Text("{directive} was not refused at that position")
    other_events = Text("the trace lists different events; the replay had {event}")
    other_step = Text("the step turned out differently when it was replayed")
    other_digest = Text("the digest of all events differs")
    other_findings = Text("the findings differ")
