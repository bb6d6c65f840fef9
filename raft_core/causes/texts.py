"""The sentences of answers. They never say "you", because the reader need not be the one who acted."""

from raft_core.phrase import Text, Texts


class Questions(Texts):
    """The questions that are answered."""

    stands = Text("Why did {server} start an election?")
    asks_for_pre_votes = Text("Why did {server} ask whether it could win an election?")
    leads = Text("Why does {server} lead?")
    still_leads = Text("Why does {server} still believe that it leads?")
    stepped_down = Text("Why did {server} step down?")
    not_won = Text("Why has {server} not won?")
    refused = Text("Why did {server} not vote for {candidate}?")
    behind = Text("Why has {server} not caught up?")
    deleted = Text("Why did {server} delete {entry}?")
    snapshot = Text("Why did {server} get a snapshot?")
    committed = Text("Why is {entry} committed?")
    unanswered = Text("Why did {request} get no answer?")
    request_refused = Text("Why did {server} refuse {request}?")
    stale = Text("Why did {client} read an old value?")
    lost = Text("Why was a message from {source} to {target} lost?")


class Answers(Texts):
    """Answers in one sentence."""

    unknown = Text("No cause was found.")
    timer_by_hand = Text("{server}'s election timer was made to run out.")
    handed_over = Text("{leader} asked it to take over.")
    no_leader_yet = Text("No leader had been elected when {server}'s timer ran out.")
    leader_gone = Text("{leader} no longer led, so no heartbeat restarted {server}'s timer.")
    led_itself = Text("{server} no longer led, and heard no other leader before its timer ran out.")
    leader_unheard = Text("No heartbeat from {leader} restarted {server}'s timer before it ran out.")
    heartbeat_on_its_way = Text("{leader} had just been elected, and {server} had not heard of it yet.")
    voted_for = Text("{server} got enough votes: those of {servers}.")
    newer_term = Text("{server} learned that term {term} had begun.")
    no_quorum_heard = Text("{server} had not heard from enough voters for an election timeout.")
    removed_itself = Text("{server} has committed a configuration in which it has no vote.")
    unaware = Text("{server} has not heard that {leader} leads term {term}.")
    no_majority = Text("{server} cannot reach enough voters that work.")
    entries_missing = Text("Entries that {leader} has committed have not reached {server}.")
    replaced = Text("It was not committed, and the newer leader {leader} has another entry at index {index}.")
    replaced_although_committed = Text(
        "It was committed, and yet the leader {leader} has another entry at index {index}."
    )
    compacted = Text("{leader} had replaced the entries that {server} lacked with a snapshot.")
    compacted_unconfirmed = Text("{leader} replaced entries with a snapshot before it learned that {server} had them.")
    enough_copies = Text("{leader} has learned that enough servers have stored it.")
    asked_stopped = Text("The request went to {server}, which cannot work on it.")
    not_the_leader = Text("{server} is not the leader.")
    old_state = Text("{server} answered from its own state, and lacks newer entries.")


class Moments(Texts):
    """The moments that lead to an answer, other than those that are described like any event."""

    unknown = Text("No earlier cause was found.")
    set_up = Text("The cluster was set up this way.")
    lossy = Text("The network was set up to lose messages.")
    held = Text("The network was set up to deliver messages only by hand.")
    variant = Text("The cluster was set up with a changed rule: {variant}.")
    too_slow = Text(
        "Between {one} and {other}, a heartbeat or a reply can take {silence}, but a timer can run out after {timeout}."
    )

    by_hand = Text("This was done by hand.")
    separated = Text("A partition separated {some} from {others}.")
    healed = Text("The network was healed.")
    timed_out_by_hand = Text("{server} was timed out by hand.")
    own_timeout = Text("{server} was given its own election timeout.")
    change_requested = Text("A change of members was requested.")
    transfer_requested = Text("A transfer of leadership to {server} was requested.")
    forced = Text("{server} was forced to start a new cluster.")

    drew_timeout = Text("{server} drew its election timeout at random.")
    unheard = Text("{leader}'s heartbeats did not reach {server} in time.")
    sends_nothing = Text("{leader} sent {server} no heartbeats, because {server} is not a member.")
    no_winner = Text("There had been {count:election|elections} without a winner.")
    still_asks = Text("{server} still asks for votes.")
    rivals = Text("{one} and {other} both stood in term {term}.")

    entry = Text("entry {index}")
    background_write = Text("The background load sent a write.")
    appended = Text("{leader} added {entry} to its log.")
    appended_late = Text("{leader} had not heard of that, and added {entry} to its log.")
    on_its_way = Text("{leader} added the entry, and it takes time to reach {server}.")
    lacks = Text("{server} lacks {entry}, which {holder} has.")
    only_on = Text("Only {servers} had {entry}.")
    stored = Text("The logs of {servers} have {entry}.")
    elected_without = Text("{leader}, which lacks {entry}, was elected.")
    replaced = Text("{server} replaced its entry at index {index} with {leader}'s.")


class Alternatives(Texts):
    """The results of a run without one action."""

    happens = Text("Without that action, it happens anyway, at {time}: {event}")
    does_not_happen = Text("Without that action, this has not happened by {time}: {event}")
    still_so = Text("Without that action, this is still so at {time}: {says}")
    not_so = Text("Without that action, this is not so at {time}: {says}")
    impossible = Text("{outcome} These later actions were no longer possible: {actions}.")
