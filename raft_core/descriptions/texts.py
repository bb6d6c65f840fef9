"""Translatable sentences that describe events."""

from raft_core.phrase import Text, Texts


class Events(Texts):
    """Sentence templates whose placeholders are event fields. The browser receives them and fills them in itself."""

    heartbeat = Text("heartbeat")
    a_heartbeat = Text("A heartbeat")

    leads = Text("{server} won the election for term {term}.")
    leads_term = Text("{server} leads term {term}.")
    stepped_down = Text("{server} stepped down: {reason}.")
    stands = Text("{server} asks for votes in term {term}.")
    asks_for_pre_votes = Text("{server} asks whether it could win an election in term {term}.")
    would_vote = Text("{server} would vote for {candidate} in term {term}.")
    would_not_vote = Text("{server} wouldn't vote for {candidate} in term {term}.")
    voted = Text("{server} voted for {candidate} in term {term}.")
    refused_vote = Text("{server} refused to vote for {candidate} in term {term}.")
    ignored_candidate = Text("{server} ignored {candidate}'s request because it has a leader.")
    has_own_vote = Text("{server} counted its own vote.")
    got_vote = Text("{server} got {voter}'s vote.")
    refusal_arrived = Text("{voter}'s refusal reached {server}.")
    hands_over = Text("{server} started to transfer leadership to {target}.")
    leads_on = Text("{server} is still the leader: {reason}.")
    changed_term = Text("{server} moved from term {old} to term {new}.")

    appended = Text("{server} added {indices} to its log.")
    removed = Text("{server} discarded {indices}.")
    refused_entries = Text("{server} refused {leader}'s entries.")
    learned_match = Text("{server} learned that {follower}'s log matches its own up to index {match_index}.")
    committed = Text("{server} committed {indices}.")
    knows_committed = Text("{server} marked {indices} as committed.")
    applied = Text("{server} applied {indices}.")
    log_on_disk = Text("{server}'s log is on disk up to index {durable_index}.")
    configuration_appended = Text("{server} has a new configuration in its log: {members} (index {index}).")
    configuration_restored = Text("{server} now uses the configuration {members}.")
    snapshot_taken = Text("{server} took a snapshot up to index {index}.")
    snapshot_sent = Text("{server} sends {follower} its snapshot up to index {index}.")
    chunk_stored = Text(
        "{server} stored a chunk of the snapshot up to index {index} ({offset:key-value pair|key-value pairs} so far)."
    )
    snapshot_installed = Text("{server} installed a snapshot up to index {index}.")

    asked = Text("{client} asked to {request}.")
    asked_again = Text("{client} tried again, this time with {server}.")
    client_placed = Text("{client} can reach only {reached}.")
    client_alone = Text("{client} can't reach any server.")
    client_unplaced = Text("{client} can reach every server again.")
    request_lost = Text("{client}'s request to {server} was lost because of the partition.")
    reply_lost = Text("{server}'s reply to {client} was lost because of the partition.")
    redirected = Text("{server} redirected {client} to {leader}.")
    knows_no_leader = Text("{server} didn't accept {client}'s request or name a leader.")
    answered = Text("{client} got its answer from {server}.")
    refused = Text("{server} refused {client}'s request. It wasn't executed.")
    gave_up = Text("{client} gave up waiting for an answer.")
    read_registered = Text(
        "{server} will answer {client}'s read at index {index} or later, once round {round} confirms that it's still "
        "the leader."
    )
    read_by_leader = Text("{server} answered {client}'s read as leader, at index {index}.")
    read_by_follower = Text("{server} answered {client}'s read as follower, at index {index}.")
    read_under_lease = Text("{server} answered {client}'s read under its lease.")
    read_from_own_state = Text("{server} answered {client}'s read from its own state, which may be outdated.")

    added = Text("{server} was added without any data.")
    crashed = Text("{server} crashed.")
    shut_down = Text("{server} was shut down, because its removal is committed.")
    crashed_and_lost = Text("{server} crashed and lost {lost_entries:entry|entries} not yet on disk.")
    restarted = Text("{server} restarted from its disk.")
    paused = Text("{server} was paused.")
    resumed = Text("{server} resumed.")
    lost_disk = Text("{server} lost its disk.")
    disk_changed = Text("{server}'s disk speed changed.")
    disk_full = Text("{server}'s disk is full and can't accept writes.")
    disk_hangs = Text("{server}'s disk hangs.")
    clock_changed = Text("{server}'s clock runs at {percent}%.")
    setting_changed = Text("The {key} setting is now {value}.")

    link_cut = Text("Messages from {source} no longer reach {target}.")
    link_healed = Text("Messages from {source} reach {target} again.")
    link_changed = Text("The link from {source} to {target} now has its own latency and loss.")
    message_lost = Text("{message} from {source} to {target} was lost on the way.")
    message_cut_off = Text("{message} from {source} to {target} was lost because the link is cut.")
    message_to_stopped = Text("{message} from {source} to {target} was lost because the server is down.")
    message_dropped = Text("{message} from {source} to {target} was dropped.")
    message_doubled = Text("{message} from {source} was duplicated.")
    message_delayed = Text("{message} from {source} to {target} was delayed by {delay}.")
    message_waits = Text("{target} can't read the message now and will read it later.")


class Details(Texts):
    """Sentences that can follow that of an event."""

    voters = Text("The votes came from {votes}.")
    count = Text("That is {votes} of the {needed} needed.")
    may_still_happen = Text("It doesn't know the write's outcome.")
    stale = Text("The value is stale: {key} had a newer value before the read began.")
