"""The sentences of the answers about harms, and of the runs that go differently."""

from raft_core.phrase import Text, Texts


class HarmQuestions(Texts):
    """The question about each property, under its name, and those about wrong answers to clients."""

    election_safety = Text("Why did one term get two leaders?")
    leader_append_only = Text("Why did a leader delete its own entries?")
    log_matching = Text("Why do the logs no longer match?")
    leader_completeness = Text("Why is a committed entry missing?")
    state_machine_safety = Text("Why do the state machines disagree?")
    leader_term = Text("Why does a server lead a term that it did not win?")
    one_vote_per_term = Text("Why did a server forget or change its vote within a term?")
    durability = Text("Why did a server rely on something that was not on its disk?")
    commit_backing = Text("Why did commitIndex differ from what a majority had?")
    own_term_commit = Text("Why was that commit unsafe?")
    monotonic_commit = Text("Why did a server's commitIndex go wrong?")
    monotonic_term = Text("Why did a term go back?")
    monotonic_match = Text("Why is the leader wrong about a follower's log?")
    apply_order = Text("Why was the wrong entry applied?")
    configuration = Text("Why were the rules for majorities and members broken?")
    snapshot = Text("Why did a snapshot go wrong?")
    lease_exclusion = Text("Why did a lease overlap with another leader?")
    exactly_once = Text("Why did a request run twice?")
    linearizability = Text("Why did a client get an impossible answer?")
    liveness = Text("Why was there no progress although a majority worked?")

    twice = Text("Why did {entry} run twice?")
    denied = Text("Why did {entry} take effect although it was refused?")
    contradicted = Text("Why do the reads of {key} contradict each other?")


class Causes(Texts):
    """The causes of a harm."""

    changed_rule = Text("{server} {did}, under the changed rule {rules}.")
    title = Text("“{title}”")
    decided = Text("{server} {did}.")
    local_read = Text(
        "The client asked for a local read, so {server} answered from its own state. "
        "Raft would first have confirmed with a majority that this state is current (§8)."
    )
    lost_disk = Text("{server} lost its disk. Raft assumes that a server keeps its term, vote and log (Figure 2).")
    forced = Text("{server} was forced to start a new cluster. Raft would have waited for a majority of the old one.")
    clock = Text("{server}'s clock ran at another speed. A lease is safe only while the clocks stay within its bound.")
    unknown = Text("The lab cannot tell. It found no single decision or lost disk without which this does not happen.")


class Harmed(Texts):
    """The moments of a harm."""

    lost = Text("{client} was told OK, and {entry} is now missing on {servers}.")
    twice = Text("{entry} has taken effect twice on {servers}.")
    denied = Text("{client} was told that {entry} had failed, and it is committed at index {index}.")
    read = Text("{client} read {key} = {value} from {server}.")
    stalled = Text("The log is committed up to index {index}.")
    stalled_at_start = Text("No entry has been committed.")
    committed = Text("When {leader} committed {entry}, that entry was on {servers}.")
    rival = Text(
        "{server} had an entry of the later term {term} at index {index}, so it could still win and replace {entry}."
    )
    unaware = Text("{server} had {entry}, but did not know that it was committed.")


class Outcomes(Texts):
    """The outcomes of a run with Raft's rule, or without one action."""

    with_raft = Text("With Raft's rule, {facts}.")
    without = Text("Without that action, {facts}.")
    also = Text("{first}, {second}")
    and_also = Text("{first}, and {second}")
    then = Text("{first} {second}")

    not_elected = Text("{server} has not won term {term}")
    leads = Text("{server} leads term {term}")
    still_leads = Text("{server} still leads term {term}")
    no_leader = Text("no server leads")
    state = Text("{server} is {role} in term {term} with a log up to index {index}")
    is_down = Text("{server} is down")
    is_paused = Text("{server} is paused")
    nothing_committed = Text("nothing is committed")
    committed_until = Text("the log is committed up to index {index}")
    committed = Text("{entry} is committed and is on {servers}")
    lost = Text("{entry} is lost although it was committed (it is on {servers})")
    uncommitted = Text("{entry} is not committed and is on {servers}")
    unconfirmed = Text("{entry} is neither committed nor confirmed to the client (it is on {servers})")
    runs_once = Text("{entry} takes effect once")
    not_sent = Text("{request} is never sent")
    waits = Text("{request} still waits for an answer")
    confirmed = Text("{request} is confirmed by {server}")
    refused = Text("{request} is refused")
    unanswered = Text("{client} gives up on {request} without learning its outcome")
    returns = Text("{request} returns {value}")

    happens = Text("Without that action, it happens anyway, at {time}: {event}")
    safe = Text("All properties still hold at {time}.")
    unsafe = Text("Safety is still broken: {finding}")
    too_late = Text("The rule is restored only from this decision on, and safety is still broken: {finding}")
    was_unsafe = Text("Nothing new breaks. This violation had happened before: {finding}")
    impossible = Text("These later actions are no longer possible: {actions}.")
