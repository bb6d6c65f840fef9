"""The sentences about an action that happens earlier or later."""

from raft_core.phrase import Text, Texts


class Sweeps(Texts):
    """The names of subjects, and the events at the borders between bands."""

    not_movable = Text("Only an action can be moved, such as a crash, a cut or a request. A rule change can't.")
    request = Text("the request to {request}")
    election = Text("the election for term {term}")
    change = Text("the change to the configuration {members}")
    got_entry = Text("{server} got {entry}.")
    got_message = Text("A message from {source} reached {server}.")
    sent_heartbeats = Text("{server} sent heartbeats.")
    later_leader = Text("By then, {server} leads term {term}.")
    no_leader_left = Text("By then, nobody leads.")


class Bands(Texts):
    """The outcomes that aren't harm."""

    impossible = Text("The action isn't possible at this moment.")

    not_sent = Text("The request isn't sent.")
    client_busy = Text("The request isn't sent, because its client is waiting for an earlier one.")
    refused = Text("The request is refused.")
    waiting = Text("The client is still waiting.")
    unanswered = Text("The client gives up without an answer.")
    returns = Text("The read returns {value}.")
    finds_nothing = Text("The read finds no value.")
    condition_fails = Text("The client is told that the write's condition doesn't hold.")
    acknowledged = Text("The client gets OK, and {entry} survives.")
    retried = Text("The first attempt is dropped. Only the client's retry writes {entry}.")
    survives_before_retry = Text("{entry} survives without an OK. Only the retry gets one.")
    survives_unanswered = Text("{entry} survives, but the client gives up without an answer.")
    survives_waiting = Text("{entry} survives, but the client is still waiting.")

    elected = Text("{server} wins the election for term {term}.")
    still_leads = Text("No new leader is elected. {server} still leads term {term}.")
    no_leader = Text("The cluster is still waiting for a leader.")

    change_refused = Text("The change is refused.")
    change_finishes = Text("The change finishes.")
    change_dropped = Text("The change is dropped.")
    change_waiting = Text("The change is still waiting to be committed.")
    change_joint = Text("The joint configuration is committed, but the new one is still waiting.")


class HarmBands(Texts):
    """The harm to a request that is the subject, under the name of its kind."""

    lost_write = Text("The client gets OK, but {entry} is lost.")
    stale_read = Text("The read returns a stale value.")
    ran_twice = Text("{entry} is applied twice.")
    false_failure = Text("The request is refused, but {entry} takes effect.")


class OtherHarms(Texts):
    """Sentences that add a harm to an outcome, under the name of its kind."""

    lost_write = Text("{outcome} In the same run, an acknowledged write is lost.")
    stale_read = Text("{outcome} In the same run, a read returns a stale value.")
    ran_twice = Text("{outcome} In the same run, a write is applied twice.")
    false_failure = Text("{outcome} In the same run, a refused write takes effect.")
    unsafe = Text("{outcome} In the same run, a safety property is violated.")
