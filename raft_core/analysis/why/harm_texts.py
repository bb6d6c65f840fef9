"""The sentences of the answers about harms, and of the runs that go differently."""

from raft_core.phrase import Text, Texts


class HarmQuestions(Texts):
    """The question about each property, under its name, and those about wrong answers to clients."""

    election_safety = Text("Why did one term get two leaders?")
    leader_append_only = Text("Why did a leader delete its own entries?")
    log_matching = Text("Why do the logs no longer match?")
    leader_completeness = Text("Why is a committed entry missing?")
    state_machine_safety = Text("Why do the state machines disagree?")
    leader_term = Text("Why is a server the leader of a term that it didn't win?")
    one_vote_per_term = Text("Why did a server forget or change its vote within a term?")
    durability = Text("Why did a server rely on something that wasn't on disk?")
    commit_backing = Text("Why was an entry committed without a majority?")
    own_term_commit = Text("Why was an entry from an earlier term committed too early?")
    monotonic_commit = Text("Why was a server wrong about what is committed?")
    monotonic_term = Text("Why did a term decrease?")
    monotonic_match = Text("Why is the leader wrong about a follower's log?")
    apply_order = Text("Why was the wrong entry applied?")
    configuration = Text("Why were the majority and membership rules broken?")
    snapshot = Text("Why did a snapshot go wrong?")
    lease_exclusion = Text("Why did a lease overlap with another leader?")
    exactly_once = Text("Why did a request run twice?")
    linearizability = Text("Why did a client get an impossible answer?")
    liveness = Text("Why was there no progress even though a majority was working?")

    late_commit = Text("Why didn't {server} commit an entry that a majority had?")
    impossible = Text("Why did {client} get an impossible answer to {request}?")
    twice = Text("Why did {request} run twice?")
    denied = Text("Why did {request} take effect even though it was refused?")
    contradicted = Text("Why do the reads of {key} contradict each other?")


class Causes(Texts):
    """The causes of a harm."""

    changed_rule = Text("{server} {did}, under the changed rule {rules}.")
    also = Text("{first} Another change was needed too: {second}")
    rule_needed = Text("the rule {rules}.")
    decided = Text("{server} {did}.")
    local_read = Text(
        "The client asked for a local read, so {server} answered from its own state. "
        "Raft would first have confirmed with a majority that this state is current (§8)."
    )
    lost_disk = Text("{server} lost its disk. Raft assumes that a server keeps its term, vote and log (Figure 2).")
    forced = Text("{server} was forced to start a new cluster. Raft would have waited for a majority of the old one.")
    clock = Text("{server}'s clock ran at a different speed. A lease is safe only within its drift limit.")
    unknown = Text("The lab can't tell. It couldn't trace this to a single decision or lost disk.")


class Harmed(Texts):
    """The moments of a harm."""

    lost = Text("{client} was told OK, and {entry} is now missing on {servers}.")
    twice = Text("The request {request} has taken effect twice on {servers}.")
    denied = Text("{client} was told that {request} had failed, but it's committed at index {index}.")
    read = Text("{client} read {key} = {value} from {server}.")
    stalled = Text("Nothing after index {index} has been committed yet.")
    stalled_at_start = Text("No entry has been committed.")
    committed = Text("When {leader} committed {entry}, that entry was on {servers}.")
    rival = Text(
        "{server} had an entry from a later term ({term}) at index {index}, so it could still win and replace {entry}."
    )
    unaware = Text("{server} had {entry}, but didn't know that it was committed.")


class Outcomes(Texts):
    """The outcomes of a run with Raft's rule, or without one action."""

    with_raft = Text("With Raft's rule, {facts}.")
    without = Text("Without that action, {facts}.")
    and_also = Text("{first}, and {second}")
    then = Text("{first} {second}")
    decided = Text("With Raft's rule, {server} {did}.")

    not_elected = Text("{server} doesn't win term {term}")
    leads = Text("{server} leads term {term}")
    still_leads = Text("{server} still leads term {term}")
    leads_later = Text("{server} is elected only later, in term {term}")
    no_leader = Text("there is no leader")
    one_winner = Text("only {server} wins term {term}")
    no_winner = Text("nobody wins term {term}")
    state = Text("{server} is {role} in term {term} with a log up to index {index}")
    is_down = Text("{server} is down")
    is_paused = Text("{server} is paused")
    nothing_committed = Text("nothing is committed")
    committed_until = Text("the log is committed up to index {index}")
    committed = Text("{entry} is committed and is on {servers}")
    lost = Text("{entry} is lost even though it was committed (it is on {servers})")
    uncommitted = Text("{entry} isn't committed and is on {servers}")
    unconfirmed = Text("{entry} is neither committed nor acknowledged to {client}")
    confirmed_elsewhere = Text("{old} never says OK, so {client} tries again, and {server} acknowledges {entry}")
    runs_once = Text("{request} takes effect once")
    not_sent = Text("{request} is never sent")
    waits = Text("{request} is still waiting for an answer")
    confirmed = Text("{server} says OK to {request}")
    acknowledged_and_lost = Text("{request} is acknowledged and then lost")
    condition_fails = Text("the condition of {request} is false")
    refused = Text("{request} is refused")
    unanswered = Text("{client} gets no answer to {request}")
    returns = Text("the read returns {value}")
    finds_nothing = Text("the read finds no value")

    happens = Text("Without that action, it happens anyway, at {seconds} s: {event}")
    other_write = Text("In that run, {facts}.")
    restored_earlier = Text(
        "The changed rule went wrong earlier too, so this run uses Raft's rule from {seconds} s on."
    )
    unsafe = Text("Safety is broken in that run too: {finding}")


class Upheld(Texts):
    """The sentences that say that a property holds, named after the property."""

    leader_append_only = Text("no leader deletes its own entries")
    log_matching = Text("the logs match")
    leader_completeness = Text("every leader has all committed entries")
    state_machine_safety = Text("all servers apply the same entries")
    exactly_once = Text("every request runs only once")
    other = Text("that doesn't happen")
