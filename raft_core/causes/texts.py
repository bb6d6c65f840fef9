"""The sentences of answers. They never say "you", because the reader need not be the one who acted."""

from raft_core.phrase import Text, Texts


class Questions(Texts):
    """The questions that are answered."""

    anything = Text("Why is that?")
    stall = Text("Why is there no progress?")
    idle = Text("Why does {server} do nothing?")
    stands = Text("Why did {server} start an election?")
    asks_for_pre_votes = Text("Why did {server} ask whether it could win an election?")
    leads = Text("Why does {server} lead?")
    still_leads = Text("Why does {server} still believe that it leads?")
    leads_alone = Text("Why does {server} still lead without a majority?")
    leads_from_outside = Text("Why does {server} still lead, although it is no member?")
    quorum = Text("Why does {server} need {count} servers?")
    stepped_down = Text("Why did {server} step down?")
    no_longer_leads = Text("Why does {server} no longer lead?")
    term = Text("Why is {server} in term {term}?")
    high_term = Text("Why is {server}'s term so high?")
    voted = Text("Why did {server} vote for {candidate}?")
    not_won = Text("Why has {server} not won?")
    defeated = Text("Why did {server} not win term {term}?")
    not_standing = Text("Why has {server} not started an election?")
    not_deposed = Text("Why has {candidate}'s timeout not deposed {server}?")
    rejected = Text("Why did {server} refuse {leader}'s entries?")
    refused = Text("Why did {server} not vote for {candidate}?")
    behind = Text("Why has {server} not caught up?")
    no_member = Text("Why is {server} no longer a member?")
    no_vote = Text("Why does {server} have no vote?")
    change_unfinished = Text("Why is the change of members not finished?")
    no_change = Text("Why does {server} accept no change of members?")
    deleted = Text("Why did {server} delete {entry}?")
    snapshot = Text("Why did {server} get a snapshot?")
    compacted = Text("Why has {server} replaced its entries up to index {index} with a snapshot?")
    committed = Text("Why is {entry} committed?")
    committed_again = Text("Why did {leader} commit {entry} again?")
    commit_index_fell = Text("Why is {server}'s commit index back at {index}?")
    repeated = Text("Why is {entry} in the log again?")
    uncommitted = Text("Why is {entry} not committed?")
    unknown_commit = Text("Why does {server} not know that {entry} is committed?")
    absent = Text("Why is {entry} not on {server}?")
    no_op = Text("Why did {leader} add a no-op at index {index}?")
    two_entries = Text("Why does this change of members take two entries?")
    waiting = Text("Why has {request} not been answered?")
    redirected = Text("Why was {request} redirected?")
    turned_away = Text("Why did {server} not take {request}?")
    not_retried = Text("Why did {client} try no other server?")
    quick_read = Text("Why was {request} answered at once?")
    retried = Text("Why did {client} get no answer from {server}?")
    slow_read = Text("Why was {request} not answered at once?")
    write_lost = Text("Why was {entry} lost?")
    read = Text("Why did {client} read that value of {key}?")
    unanswered = Text("Why was {request} not answered?")
    request_refused = Text("Why did {server} refuse {request}?")
    stale = Text("Why did {client} read an old value?")
    lost = Text("Why was a message from {source} to {target} lost?")


class Answers(Texts):
    """Answers in one sentence."""

    unknown = Text("No cause was found.")
    too_far_back = Text("The cause lies too far back to be found.")
    nobody_has_majority = Text("No server can reach a quorum. {reason}")
    term_without_leader = Text("The newest term, {term}, has no leader.")
    is_down = Text("{server} is down.")
    is_paused = Text("{server} is paused.")
    disk_stopped = Text("{server}'s disk takes no writes.")
    timer_by_hand = Text("{server}'s election timer was made to run out.")
    handed_over = Text("{leader} asked it to take over.")
    no_leader_yet = Text("No leader had been elected when {server}'s timer ran out.")
    leader_gone = Text("{leader} no longer led, so no heartbeat restarted {server}'s timer.")
    led_itself = Text("{server} no longer led, and heard no other leader before its timer ran out.")
    leader_unheard = Text("No heartbeat from {leader} restarted {server}'s timer, which ran out after {time}.")
    heartbeat_on_its_way = Text("{leader} had just been elected, and {server} had not heard of it yet.")
    voted_for = Text("{server} got the votes of {servers}: {share}.")
    timed_out_first = Text(
        "{server}'s random timeout made it the first to stand in term {term}, and it got the votes of {servers}."
    )
    beat_rivals = Text("{rivals} also stood, but {server} got the votes of {servers}: {share}.")
    vote_was_free = Text(
        "{server} had not voted for another server in term {term}, and {candidate}'s log was at least as up-to-date."
    )
    vote_seemed_free = Text(
        "{server} remembered no vote for another server in term {term}, and {candidate}'s log was at least as up-to-"
        "date."
    )
    not_asked = Text("{candidate}'s request did not reach {server} during that election.")
    was_refused = Text("{voter} refused: {reason}")
    split = Text("{rivals} all stand in term {term}, and each server has only one vote.")
    own_vote = Text("{server} stood in term {term} too, and had voted for itself.")
    votes_missing = Text("So far, {server} has the votes of {share}.")
    too_few_votes_in_time = Text("{server} got the votes of only {share} in time.")
    rival_won = Text("{leader} won that term with the votes of {servers}, and each server has only one vote.")
    votes_were_split = Text("{rivals} all stood in term {term}, and each server has only one vote.")
    log_was_too_old = Text("{server}'s log was behind those of too many voters, and they had to refuse it.")
    timer_runs = Text("A follower stands only when its election timer runs out, and {server}'s runs until {time}.")
    still_hears = Text("Heartbeats from {leader} still restart {server}'s timer, with or without a majority.")
    leader_still_heard = Text("Too many voters still hear their leader, {leader}, and such a server supports no other.")
    timers_by_hand = Text("In this run, an election timer runs out only by hand.")
    only_pre_votes = Text("{candidate} only asked for pre-votes, and they change nobody's term.")
    term_not_newer = Text("Only a newer term deposes a leader, and {candidate} stood in term {term}.")
    sticks = Text("With leader stickiness, a server that has a leader ignores requests for votes and their terms.")
    term_unheard = Text("No message has told {server} of term {term} yet.")
    began_term = Text("{server} started an election, and each election begins a new term.")
    adopted_term = Text("{server}'s election began this term, and a server adopts any newer term that it sees.")
    elections_failed = Text("Each election begins a new term, and nobody has won those of terms {first} to {last}.")
    restarted_as_follower = Text("{server} crashed, and every server restarts as a follower.")
    removed = Text("{server} was taken out of the configuration that the leader {leader} uses.")
    removed_aware = Text("{server} was removed and knows that this is committed, so it does not stand for election.")
    removed_unaware = Text("{server} was removed, but that entry has not reached it, so it goes on as a member would.")
    is_learner = Text("{server} is a learner, which gets the log but does not vote until it is promoted.")
    leads_until_committed = Text("A leader that removes itself leads until that change is committed.")
    change_pending = Text("The previous change is not committed yet.")
    own_term_uncommitted = Text("{server} has not committed an entry of its own term yet.")
    newer_term = Text("{server} learned that term {term} had begun.")
    no_quorum_heard = Text("{server} had heard from fewer than {quorum} for an election timeout.")
    removed_itself = Text("{server} has committed a configuration in which it has no vote.")
    unaware = Text("{server} has not heard that {leader} leads term {term}.")
    keeps_leading = Text("Without CheckQuorum, a leader steps down only when a message tells it of a newer term.")
    checks_quorum_later = Text("{server} checks only once in each election timeout whether it still hears a majority.")
    log_too_old = Text("{server}'s log is behind those of too many voters, and they must refuse it.")
    majority_of = Text("Its configuration has {voters} voters, and {count} are the smallest majority of them.")
    no_majority = Text("{server} can count on only {share}.")
    no_joint_majority = Text("Joint consensus needs two majorities, and {server} reaches {share}.")
    entries_missing = Text("Entries that {leader} has committed have not reached {server}.")
    replaced = Text("It was not committed, and the leader {leader} has another entry at index {index}.")
    replaced_after = Text(
        "It was not committed, and it came after index {index}, where the leader {leader} has another entry."
    )
    replaced_by_twin = Text(
        "It was not committed, and {leader}'s log differs from index {index} on. The client's retry has added "
        "{entry} again, as a new entry."
    )
    replaced_although_committed = Text(
        "It was committed, and yet the leader {leader} has another entry at index {index}."
    )
    compacted = Text("{leader} had replaced the entries that {server} lacked with a snapshot.")
    compacted_unconfirmed = Text("{leader} replaced entries with a snapshot before it learned that {server} had them.")
    snapshot_by_hand = Text("{server} was told to take a snapshot.")
    snapshot_due = Text("Each server takes a snapshot whenever it has applied {count:more entry|more entries}.")
    commit_unknown_to_leader = Text(
        "{earlier} had committed it, but {leader} did not know, and found out by committing an entry of its own term."
    )
    sent_again = Text("{client} had no confirmation of index {index}, and sent the same request again.")
    enough_copies = Text("{leader} committed it when it had counted copies on {share}.")
    committed_by_counting = Text(
        "{leader} counted its copies in term {term}, which is unsafe for an entry of the earlier term {earlier} "
        "(§5.4.2)."
    )
    committed_with_later = Text("{leader} committed the later entry {index}, and with it all entries before it.")
    waits_for_own_entry = Text(
        "It is from an earlier term, so it commits only together with an entry of {leader}'s own term."
    )
    never_led = Text("Only a leader can commit it, and none has been elected.")
    leader_ended = Text("Only a leader can commit it, and {leader} no longer leads.")
    leader_has_other = Text(
        "It is of term {term}, and the newest leader, {leader}, has another entry at index {index}."
    )
    leader_lacks = Text("The newest leader, {leader}, does not have it.")
    only_own_term = Text("{leader} counts the copies only of entries from its own term, and has no such entry yet.")
    confirmations_missing = Text("As far as {leader} knows, the entry is stored on {share}.")
    needs_quorum = Text("Before it answers, {leader} must hear from {quorum}.")
    commit_not_inherited = Text(
        "It is committed, but a new leader learns that only when it commits an entry of its own term."
    )
    two_entries = Text(
        "The first entry makes the old and the new voters decide together, so that neither can decide alone. Once it "
        "is committed, the second leaves only the new voters."
    )
    commit_index_lost = Text("The commit index is not stored on disk, so {server} lost it in the crash.")
    commit_not_announced = Text("{server} learns that from a leader's later messages, and none has told it yet.")
    other_entry = Text("{server} has another entry at index {index}, from the newer term {term}.")
    wiped = Text("{server} lost its disk, and no leader has copied the entry to it since.")
    believes_copied = Text(
        "{leader} remembers that {server} had the entries up to index {index}, and does not send them again."
    )
    lost_in_crash = Text("{server} added it, but crashed before its disk had it.")
    not_sent = Text("A leader sends entries only to members, and {server} was removed.")
    not_copied = Text("Only a leader sends entries, and none has managed to copy it to {server}.")
    no_op = Text(
        "A new leader can commit older entries only together with one of its own term, so it adds an empty one."
    )
    elected_without = Text("The client was told OK, but the newer leader {leader} does not have the write.")
    client_waits = Text("{reason} {client} waits {time} for an answer before it tries again.")
    no_leader_found = Text("{client} has found no leader.")
    leader_ended_first = Text("{leader} stopped leading before it could answer.")
    no_reply = Text("{server}, which was asked, does not lead and has not replied.")
    takes_no_requests = Text("{leader} leads, but could not take the request at that moment.")
    hands_over = Text("{leader} is handing its leadership over to {target}, and takes no requests meanwhile.")
    read_confirmed = Text("A newer leader could exist, so a majority first had to confirm that the leader still leads.")
    read_locally = Text("A local read asks no other server, so its value can be old.")
    one_target = Text("This request was meant only for {server}.")
    read_logged = Text("This read is an entry in the log, and had to be committed like a write.")
    last_write = Text("{entry} was the last write of {key} that {server} had applied.")
    no_value = Text("{server} had applied no write that gave {key} a value.")
    own_state = Text("That was the value in {server}'s state machine.")
    not_the_leader = Text("{server} is not the leader.")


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
    snapshots_on = Text("The cluster was set up to take snapshots.")
    variant = Text("The cluster was set up with a changed rule: {variant}.")
    too_slow = Text(
        "Between {one} and {other}, a heartbeat or a reply can take {silence}, but a timer can run out after {timeout}."
    )

    no_change = Text("This action changed nothing.")
    delivered = Text("A message from {source} to {target} was delivered by hand.")
    heartbeat_by_hand = Text("{server} was made to send a heartbeat.")
    disk_speed = Text("From now on, each write to {server}'s disk takes {time}.")
    rule_changed = Text("A rule was changed: {variant}.")
    separated = Text("A partition separated {some} from {others}.")
    rules_restored = Text("All rules are as in the paper again.")
    healed = Text("The network was healed.")
    timed_out_by_hand = Text("{server} was timed out by hand.")
    own_timeout = Text("{server} was given its own election timeout.")
    addition_requested = Text("The leader was asked to add {server}.")
    learner_requested = Text("The leader was asked to add {server} as a learner.")
    promotion_requested = Text("The leader was asked to promote {server}.")
    removal_requested = Text("The leader was asked to remove {server}.")
    voters_requested = Text("The leader was asked to change the voters to {servers}.")
    transfer_requested = Text("A transfer of leadership to {server} was requested.")
    forced = Text("{server} was forced to start a new cluster.")

    drew_timeout = Text("{server} drew its election timeout at random.")
    unheard = Text("{leader}'s heartbeats did not reach {server} in time.")
    sends_nothing = Text("{leader} sent {server} no heartbeats, because {server} is not a member.")
    no_winner = Text("Nobody had won the election of term {first}.")
    no_winners = Text("Nobody had won the elections of terms {first} to {last}.")
    split = Text("{rivals} split the votes of term {term}, and nobody had won it.")
    request_waited = Text("{candidate}'s request had waited until {server} ran again.")
    still_asks = Text("{server} still asks for votes.")
    gave_up = Text("{server}'s election of term {term} ended without a victory.")
    still_follows = Text("{server} is still a follower.")
    still_waits = Text("{client} still waits.")
    no_leader_yet = Text("No leader had been elected yet.")
    rivals = Text("{one} and {other} both stood in term {term}.")

    entry = Text("entry {index}")
    background_write = Text("The background load sent a write.")
    appended = Text("{leader} added {entry} to its log.")
    appended_late = Text("{leader} had not heard of that, and added {entry} to its log.")
    on_its_way = Text("{leader} added the entry, and it takes time to reach {server}.")
    committed = Text("{leader} committed {entry}.")
    lacks = Text("{server} lacks {entry}, which {holder} has.")
    differs = Text("At index {index}, {server} has another entry than {holder}.")
    only_on = Text("Only {servers} had {entry}.")
    stored = Text("At this point, {entry} is on {servers}.")
    elected_without = Text("{leader}, which lacks {entry}, was elected.")
    replaced = Text("{server} replaced its entry at index {index} with {leader}'s.")
