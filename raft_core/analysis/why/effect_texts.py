"""The sentences about what followed from an action."""

from raft_core.phrase import Text, Texts


class Effects(Texts):
    """The question, its answers, and the facts in which two runs can differ."""

    question = Text("What did this action change?")
    with_action = Text("With it, {facts}.")
    without = Text("Without it, {facts}.")
    none = Text("Without it, the run ends with the same leader, roles and answers to clients.")
    compared = Text("Both runs end at {seconds} s. The screen shows the run with the action.")
    looked_ahead = Text(
        "Both runs continue to {seconds} s with no further actions. The screen shows the run with the action."
    )

    stuck = Text("no write can commit")
    can_commit = Text("writes can commit")
    took = Text("{request} takes {seconds} s")
    voters = Text("the voters are {servers}")
    voters_and_learners = Text("the voters are {servers}, with {learners} not voting")
    role = Text("{server} is {role} in term {term}")
    lags = Text("{server} is missing committed entries")
    keeps_up = Text("{server} is an up-to-date follower")


class HarmsDone(Texts):
    """The facts about a run's worst harm, named after its kind."""

    none = Text("no harm is done")
    lost_write = Text("an acknowledged write is lost")
    stale_read = Text("a client has read a stale value")
    ran_twice = Text("a request has run twice")
    false_failure = Text("a refused request has taken effect")
    unsafe = Text("safety is broken")
