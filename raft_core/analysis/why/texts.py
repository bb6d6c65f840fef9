"""The sentences of answers. They never say "you", because the reader need not be the one who acted."""

from collections.abc import Sequence
from functools import reduce

from raft_core.phrase import Phrase, Text, Texts


class Questions(Texts):
    """The questions that are answered."""

    anything = Text("Why is that?")
    stall = Text("Why is there no progress?")
    idle = Text("Why isn't {server} doing anything?")
    stands = Text("Why did {server} start an election?")
    asks_for_pre_votes = Text("Why did {server} ask whether it could win an election?")
    leads = Text("Why is {server} the leader?")
    still_leads = Text("Why does {server} still think it's the leader?")
    leads_alone = Text("Why is {server} still the leader without a majority?")
    leads_from_outside = Text("Why is {server} still the leader if it isn't a member?")
    quorum = Text("Why does {server} need {count} servers?")
    stepped_down = Text("Why did {server} step down?")
    no_longer_leads = Text("Why is {server} no longer the leader?")
    term = Text("Why is {server} in term {term}?")
    high_term = Text("Why is {server}'s term so high?")
    voted = Text("Why did {server} vote for {candidate}?")
    not_won = Text("Why hasn't {server} won?")
    defeated = Text("Why didn't {server} win term {term}?")
    not_standing = Text("Why hasn't {server} started an election?")
    not_deposed = Text("Why hasn't {candidate}'s timeout deposed {server}?")
    rejected = Text("Why did {server} refuse {leader}'s entries?")
    refused = Text("Why didn't {server} vote for {candidate}?")
    behind = Text("Why hasn't {server} caught up?")
    no_member = Text("Why is {server} no longer a member?")
    no_vote = Text("Why can't {server} vote?")
    change_unfinished = Text("Why isn't the membership change finished?")
    no_change = Text("Why won't {server} accept a membership change?")
    deleted = Text("Why did {server} delete {entry}?")
    snapshot = Text("Why did {server} get a snapshot?")
    compacted = Text("Why has {server} replaced its entries up to index {index} with a snapshot?")
    committed = Text("Why is {entry} committed?")
    committed_again = Text("Why did {leader} commit {entry} again?")
    commit_index_fell = Text("Why is {server}'s commit index back at {index}?")
    repeated = Text("Why is {entry} in the log again?")
    uncommitted = Text("Why isn't {entry} committed?")
    unknown_commit = Text("Why doesn't {server} know that {entry} is committed?")
    learned_commit = Text("Why has {server} only now learned that {entry} is committed?")
    absent = Text("Why isn't {entry} on {server}?")
    no_op = Text("Why did {leader} add a no-op at index {index}?")
    two_entries = Text("Why does this membership change take two entries?")
    waiting = Text("Why hasn't {request} been answered?")
    redirected = Text("Why was {request} redirected?")
    turned_away = Text("Why didn't {server} accept {request}?")
    not_retried = Text("Why didn't {client} try another server?")
    quick_read = Text("Why was {request} answered immediately?")
    retried = Text("Why didn't {client} get an answer from {server}?")
    sent_again = Text("Why did {client} send its request again?")
    slow = Text("Why did {request} take {time}?")
    slow_read = Text("Why wasn't {request} answered immediately?")
    write_lost = Text("Why was {entry} lost?")
    read = Text("Why did {client} read that value of {key}?")
    unanswered = Text("Why wasn't {request} answered?")
    request_refused = Text("Why did {server} refuse {request}?")
    stale = Text("Why did {client} read a stale value?")
    lost = Text("Why was a message from {source} to {target} lost?")


class Answers(Texts):
    """Answers in one sentence."""

    both = Text("{first} {second}")
    unknown = Text("No cause was found.")
    too_far_back = Text("The cause is too far back to find.")
    nobody_has_majority = Text("No server can reach a quorum. {reason}")
    term_without_leader = Text("The newest term, {term}, has no leader.")
    is_down = Text("{server} is down.")
    is_paused = Text("{server} is paused.")
    disk_stopped = Text("{server}'s disk isn't accepting writes.")
    timer_by_hand = Text("{server} was forced to time out.")
    handed_over = Text("{leader} asked it to take over.")
    no_leader_yet = Text("No leader had been elected when {server}'s timer expired.")
    faster_clock = Text("The clock ran faster on {server} than on {servers}, so {server}'s timer expired sooner.")
    leader_gone = Text("{leader} was no longer the leader, so no heartbeat restarted {server}'s timer.")
    led_itself = Text("{server} was no longer the leader and didn't hear from another leader before its timer expired.")
    leader_unheard = Text("No heartbeat from {leader} restarted {server}'s timer, which expired after {time}.")
    heartbeat_on_its_way = Text("{leader} had just been elected, and {server} hadn't heard about it yet.")
    voted_for = Text("{server} got votes from {servers}: {share}.")
    timed_out_first = Text(
        "{server}'s random timeout made it the first candidate in term {term}, and it got votes from {servers}."
    )
    expired_first = Text("{server} timed out first, became a candidate in term {term} and got votes from {servers}.")
    beat_rivals = Text("{rivals} also started an election, but {server} got votes from {servers}: {share}.")
    vote_was_free = Text(
        "{server} hadn't voted for another server in term {term}, and {candidate}'s log was at least as up-to-date."
    )
    vote_seemed_free = Text(
        "{server} didn't remember voting for another server in term {term}, and {candidate}'s log was at least as "
        "up-to-date."
    )
    not_asked = Text("{candidate}'s request didn't reach {server} during that election.")
    was_refused = Text("{voter} refused: {reason}")
    no_reply = Text("{server} got no reply from {voters}.")
    voted_for_other = Text("{voters} refused, having already voted for {candidate} in term {term}.")
    cannot_win = Text(
        "{server} can't win term {term}. It stays a candidate until its timer expires or it hears of a leader or a "
        "newer term."
    )
    cannot_win_by_hand = Text(
        "{server} can't win term {term}. It stays a candidate until it's timed out by hand or hears of a leader or a "
        "newer term."
    )
    split = Text("{rivals} are all candidates in term {term}, and each server has only one vote.")
    split_by_two = Text("{rivals} are both candidates in term {term}, and each server has only one vote.")
    own_vote = Text("{server} was also a candidate in term {term} and had voted for itself.")
    votes_missing = Text("So far, {server} has votes from {share}.")
    too_few_votes_in_time = Text("{server} got votes from only {share} in time.")
    rival_won = Text("{leader} won that term with votes from {servers}, and each server has only one vote.")
    votes_were_split = Text("{rivals} were all candidates in term {term}, and each server has only one vote.")
    votes_were_split_by_two = Text("{rivals} were both candidates in term {term}, and each server has only one vote.")
    log_was_too_old = Text("Too many voters had a more up-to-date log than {server} and had to refuse it.")
    timer_runs = Text("A follower starts an election only on a timeout. {server}'s timer runs until {time}.")
    still_hears = Text("Heartbeats from {leader} still restart {server}'s timer, with or without a majority.")
    leader_still_heard = Text("Too many voters still hear from their leader, {leader}, and won't vote for anyone else.")
    timers_by_hand = Text("In this run, servers time out only when you tell them to.")
    only_pre_votes = Text("{candidate} only asked for pre-votes, which don't change anyone's term.")
    term_not_newer = Text("Only a newer term deposes a leader, and {candidate} was a candidate in term {term}.")
    sticks = Text("With leader stickiness, a server that has a leader ignores vote requests and their terms.")
    term_unheard = Text("No message has told {server} about term {term} yet.")
    began_term = Text("{server} started an election, and each election begins a new term.")
    adopted_term = Text("{server}'s election began this term, and a server adopts any newer term that it sees.")
    elections_failed = Text("Each election begins a new term, and nobody won terms {first} to {last}.")
    restarted_as_follower = Text("{server} crashed, and every server restarts as a follower.")
    removed = Text("{server} was removed from the configuration used by the leader, {leader}.")
    removed_aware = Text("{server} knows that its removal is committed, so it doesn't start elections.")
    removed_unaware = Text("{server} was removed, but that entry hasn't reached it, so it still acts like a member.")
    is_learner = Text("{server} is a learner, which gets the log but doesn't vote until it is promoted.")
    leads_until_committed = Text("A leader that removes itself remains leader until that change is committed.")
    change_pending = Text("The previous change isn't committed yet.")
    own_term_uncommitted = Text("{server} hasn't committed an entry from its own term yet.")
    newer_term = Text("{server} learned that term {term} had begun.")
    no_quorum_heard = Text("{server} had heard from fewer than {quorum} within an election timeout.")
    removed_itself = Text("{server} has committed a configuration in which it isn't a voter.")
    unaware = Text("{server} hasn't heard that {leader} leads term {term}.")
    keeps_leading = Text("Without CheckQuorum, a leader steps down only when a message tells it about a newer term.")
    checks_quorum_later = Text("{server} checks only once per election timeout whether it still hears from a majority.")
    checks_quorum_by_hand = Text("CheckQuorum needs a timer, and in this run, timers don't expire by themselves.")
    log_too_old = Text("Too many voters have a more up-to-date log than {server} and must refuse it.")
    majority_of = Text("Its configuration has {voters} voters, so a majority takes at least {count}.")
    no_majority = Text("{server} can count on only {share}.")
    no_joint_majority = Text("Joint consensus needs two majorities, and {server} reaches {share}.")
    entries_missing = Text("{server} hasn't received entries that {leader} has committed.")
    replaced = Text("It wasn't committed, and the leader {leader} has a different entry at index {index}.")
    replaced_after = Text(
        "It wasn't committed, and it came after index {index}, where the leader {leader} has a different entry."
    )
    replaced_by_twin = Text(
        "It wasn't committed, and {leader}'s log differs from index {index} on. The client's retry has added {entry} "
        "again, as a new entry."
    )
    replaced_although_committed = Text(
        "It was committed, but the leader {leader} has a different entry at index {index}."
    )
    compacted = Text("{leader} had replaced the entries that {server} lacked with a snapshot.")
    compacted_unconfirmed = Text("{leader} replaced entries with a snapshot before it learned that {server} had them.")
    snapshot_by_hand = Text("{server} was told to take a snapshot.")
    snapshot_due = Text("Each server takes a snapshot whenever it has applied {count:more entry|more entries}.")
    commit_unknown_to_leader = Text(
        "{earlier} had committed it, but {leader} didn't know that. It found out by committing an entry from its own "
        "term."
    )
    sent_again = Text("{client} got no acknowledgment for index {index}, so it resent the same request.")
    enough_copies = Text("{leader} committed it after counting copies on {share}.")
    committed_by_counting = Text(
        "{leader} counted its copies in term {term}, but the entry is from term {earlier}, so that's unsafe (§5.4.2)."
    )
    committed_with_later = Text("{leader} committed a later entry, {index}, which also commits all earlier entries.")
    waits_for_own_entry = Text(
        "It's from an earlier term, so it commits only together with an entry from {leader}'s own term."
    )
    never_led = Text("Only a leader can commit it, and none has been elected.")
    leader_ended = Text("Only a leader can commit it, and {leader} is no longer the leader.")
    leader_has_other = Text(
        "It's from term {term}, and the newest leader, {leader}, has a different entry at index {index}."
    )
    leader_lacks = Text("The newest leader, {leader}, doesn't have it.")
    only_own_term = Text("{leader} counts copies only for entries from its own term, and it doesn't have one yet.")
    confirmations_missing = Text("As far as {leader} knows, the entry is stored on {share}.")
    commit_not_inherited = Text(
        "It's committed, but a new leader learns that only when it commits an entry from its own term."
    )
    two_entries = Text(
        "The first entry makes the old and new voters decide together, so neither group can decide alone. Once it's "
        "committed, the second entry switches to just the new voters."
    )
    commit_index_lost = Text("The commit index isn't stored on disk, so {server} lost it in the crash.")
    commit_not_announced = Text("{server} learns that from a leader's later messages, and none has reported it yet.")
    commit_announced = Text("Followers learn that from a leader's messages, and {leader}'s reach {server} again.")
    other_entry = Text("{server} has a different entry at index {index}, from a newer term ({term}).")
    wiped = Text("{server} lost its disk, and no leader has copied the entry to it since.")
    believes_copied = Text(
        "{leader} remembers that {server} had the entries up to index {index}, and doesn't send them again."
    )
    lost_in_crash = Text("{server} added it, but crashed before it was on disk.")
    not_sent = Text("A leader sends entries only to members, and {server} was removed.")
    not_copied = Text("Only a leader sends entries, and no leader has managed to copy this one to {server}.")
    no_op = Text(
        "A new leader can commit older entries only together with one from its own term, so it adds an empty one."
    )
    elected_without = Text("The client was told OK, but the newer leader {leader} doesn't have the write.")
    client_waits = Text("{reason} {client} waits {time} for an answer before it tries again.")
    no_leader_found = Text("{client} has found no leader.")
    leader_ended_first = Text("{leader} stopped leading before it could answer.")
    takes_no_requests = Text("{leader} is the leader, but it couldn't accept the request at that moment.")
    hands_over = Text("{leader} is transferring leadership to {target} and doesn't accept requests in the meantime.")
    read_confirmed = Text("A newer leader could exist, so a majority first had to confirm this server's leadership.")
    read_locally = Text("A local read doesn't check with other servers, so its value can be stale.")
    one_target = Text("This request was meant only for {server}.")
    read_logged = Text("This read is an entry in the log, so it had to be committed like a write.")
    last_write = Text("{entry} was the last write to {key} that {server} had applied.")
    no_value = Text("{server} hadn't applied any write that gave {key} a value.")
    own_state = Text("That was the value in {server}'s state machine.")
    not_the_leader = Text("{server} isn't the leader.")


class Waits(Texts):
    """What a request waits for, and what is in the way."""

    backoff = Text("No server accepted the request when {client} last asked, so it pauses before it tries again.")
    blocked = Text("{server} is waiting for its disk and does nothing else meanwhile.")
    cut_off = Text("{client} can't reach {server}, so it won't get a reply.")
    forgotten = Text("{server} is running, but it doesn't have the request, so it won't answer.")
    commit = Text("{leader} has counted copies on {share}, but it hasn't committed the entry.")
    own_entry = Text(
        "{server} has no entry from its own term. Until it commits one, it doesn't know how much of the log is "
        "committed."
    )
    own_commit = Text(
        "{leader} can't serve reads until it commits an entry from its own term. That entry is stored on {share}."
    )
    confirmations = Text("{leader} must confirm that it's still the leader. So far, it has heard from {share}.")
    passed_on = Text("{server} has asked {leader} for the read index.")
    read_index = Text("{server} has asked for the read index, which only a leader knows, and hasn't received it.")
    apply = Text("{server} must first apply its log up to index {index}. So far, it has reached index {applied}.")

    write_helps = Text("One write would release the read.")
    leader_unreachable = Text("{server} can't get a reply from {leader}.")
    wiped = Text("{leader} needs {servers}, but doesn't resend entries that were acknowledged and then lost.")
    not_resent = Text("{leader} doesn't resend entries that {server} acknowledged and then lost.")
    held = Text("The network holds {server}'s messages to and from {servers} until they're delivered by hand.")
    in_flight = Text("{server}'s messages to or from {servers} are still on their way.")
    disk = Text("A disk write on {servers} hasn't finished.")
    not_repeated = Text("No reply is on its way, and {server} doesn't ask again.")
    next_heartbeat = Text(
        "{server} has no message on its way to or from {servers}. The next heartbeat restarts the exchange."
    )
    next_heartbeat_by_hand = Text(
        "{server} has no message on its way to or from {servers}. In this run, heartbeats are sent only by hand."
    )

    backoff_ended = Text("No server had accepted the request, so {client} paused and then tried again.")
    waited_for = Text("{client} waited {time} for {server} without getting a result.")
    searched = Text("{client} spent {time} looking for a leader.")
    last_attempt = Text("The last attempt took {time}.")
    waited_for_own_term = Text("{server} first had to commit an entry from its own term to learn its commit index.")
    waited_for_server = Text("{server} was paused or waiting for its disk when the request arrived.")


class Counts(Texts):
    """Numbers of voters."""

    voters = Text("{count} of {total:voter|voters}")
    new_voters = Text("{count} of {total:new voter|new voters}")
    old_voters = Text("{count} of {total:old voter|old voters}")
    share = Text("{count} ({needed} needed)")


class Moments(Texts):
    """The moments that lead to an answer, other than those that are described like any event."""

    unknown = Text("No earlier cause was found.")
    set_up = Text("The cluster was set up this way.")
    lossy = Text("The network was set up to lose messages.")
    held = Text("The network was set up to deliver messages only by hand.")
    blocking_disk = Text("The cluster was set up with disks that block their servers.")
    no_no_op = Text("The cluster was set up without no-op entries for new leaders.")
    snapshots_on = Text("The cluster was set up to take snapshots.")
    variant = Text("The cluster was set up with a changed rule: {variant}.")
    too_slow = Text(
        "Between {one} and {other}, a heartbeat or a reply can take {silence}, but a timer can expire after {timeout}."
    )

    drew_timeout = Text("{server} picked its election timeout at random.")
    fixed_timeout = Text("{server}'s election timeout is fixed at {time}, not picked at random.")
    unheard = Text("{leader}'s heartbeats didn't reach {server} in time.")
    sends_nothing = Text("{leader} didn't send {server} heartbeats, because {server} isn't a member.")
    no_winner = Text("Nobody had won the election for term {first}.")
    no_winners = Text("Nobody had won the elections for terms {first} to {last}.")
    split = Text("{rivals} split the vote in term {term}, and nobody won.")
    request_waited = Text("{candidate}'s request waited until {server} was running again.")
    still_asks = Text("{server} is still asking for votes.")
    gave_up = Text("{server} didn't win its election for term {term}.")
    still_follows = Text("{server} is still a follower.")
    still_waits = Text("{client} is still waiting.")
    no_leader_yet = Text("No leader had been elected yet.")
    rivals = Text("{one} and {other} were both candidates in term {term}.")

    entry = Text("entry {index}")
    background_write = Text("The background load sent a write.")
    appended = Text("{leader} added {entry} to its log.")
    appended_late = Text("{leader} hadn't heard about that yet and added {entry} to its log.")
    on_its_way = Text("{leader} added the entry, and it takes time to reach {server}.")
    committed = Text("{leader} committed {entry}.")
    lacks = Text("{server} lacks {entry}, which {holder} has.")
    differs = Text("At index {index}, {server} has a different entry than {holder}.")
    only_on = Text("Only {servers} had {entry}.")
    stored = Text("At this point, {entry} is on {servers}.")
    elected_without = Text("{leader} was elected although it lacks {entry}.")
    replaced = Text("{server} replaced its entry at index {index} with {leader}'s.")


def join_sentences(sentences: Sequence[Phrase]) -> Phrase:
    """Return one or more sentences as one answer."""
    return reduce(lambda first, second: Answers.both(first=first, second=second), sentences)
