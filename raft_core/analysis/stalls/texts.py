"""The sentences of a diagnosis."""

from raft_core.phrase import Text, Texts


class Stalls(Texts):
    """The state of the cluster, and the chances of its servers in an election."""

    commits = Text("Writes can commit. On a copy of the cluster, {server} committed one after {time}.")
    no_leader = Text("There is no leader.")
    cannot_commit = Text("{server} leads term {term}, but can't commit a write.")
    too_few = Text("Too few voters are working: {working} of {voters}, with {needed} needed.")
    no_informed_voter = Text("No working member knows who the voters are.")
    too_few_joint = Text("A membership change needs both an old and a new majority, and too few voters are working.")
    leader_below_quorum = Text("It can't exchange messages with as many voters as its rules require.")
    leader_cut_off = Text("It can't exchange messages with a majority in both directions.")
    connected_lose = Text("{servers} can reach a majority, but can't get its votes.")
    manual_timers = Text("Timers expire only when you trigger them.")
    variant = Text("One of Raft's rules is changed: “{title}”.")
    dissertation = Text("dissertation §{section}")
    disconnected = Text("No server can exchange messages with a majority.")
    held = Text("The network holds every message until you deliver it.")
    slow_messages = Text("A request and its reply can take {time}, but an election timer can expire after {timeout}.")
    slow_disk = Text("{server}'s disk can take {time} to write, but an election timer can expire after {timeout}.")
    equal_timeouts = Text("All servers have the same election timeout, {timeout}, so they can keep splitting the vote.")
    close_timeouts = Text("The election timeouts ({timeouts}) are too similar to give any candidate a head start.")
    joint_count = Text("{new} of the new voters ({new_needed} needed) and {old} of the old ({old_needed} needed)")
    no_attempt = Text("No server has asked for votes recently.")
    rare_heartbeats = Text("Heartbeats can be {time} apart, but an election timer can expire after {timeout}.")
    strict_quorum = Text("A request and its reply can take {time}, but CheckQuorum lets a leader wait only {timeout}.")
    wiped = Text("{server} lost its disk, including its log and its vote, but it still counts as a voter.")
    raised_majority = Text(
        "An uncommitted membership change adds {servers} and raises the majority from {old} to {new}. No other change "
        "can start until it commits."
    )
    removed = Text("{server} was removed from the cluster.")
    all_removed = Text("{servers} were removed from the cluster.")
    voters = Text("Only votes from {servers} count.")
    counts_votes = Text("{server} counts votes from {servers}.")

    disrupted = Text("Leaders don't last.")
    step_downs = Text("On a copy of the cluster, a leader stepped down {count:time|times} in {time}.")
    outsider_deposes = Text(
        "{server} wasn't in the leader's configuration, so it got no heartbeats, and its elections deposed the leader."
    )
    cut_off_deposes = Text("{server} couldn't hear from {leader} and deposed it by starting an election.")
    timer_deposes = Text("{server}'s election timer expired before a heartbeat arrived.")
    loss = Text("The network loses {share} of all messages.")

    behind = Text("{servers} wouldn't catch up in the next {time}.")
    follower_cut_off = Text("{server} can't exchange messages with {leader} in both directions.")
    follower_wiped = Text("{server} has lost its disk, and {leader} doesn't resend entries that were acknowledged.")
    follower_slow = Text(
        "Entries reach {server} too slowly: its link can take {latency}, and its disk can take {fsync}."
    )
    snapshot_loop = Text(
        "{server} gets snapshot after snapshot: by the time one arrives, {leader} has discarded the next entries."
    )

    down = Text("{server} is down.")
    paused = Text("{server} is paused.")
    disk_stopped = Text("{server} can't write to its disk.")
    may_not_stand = Text("{server} isn't allowed to start an election: {reason} ({citation}).")
    reaches_too_few = Text("{server} can exchange messages with {servers}, so it would get only {count}.")
    reaches_no_voter = Text("{server} can't reach any other voter: its configuration doesn't give {servers} a vote.")
    is_refused = Text("{server} can't win: {servers} would refuse. {reason}")
    leads = Text("{server} is already the leader.")
    alone = Text("{server} can't exchange messages with any other working server.")
    follows = Text("{server} could win, but it won't start an election while it hears from {leader}.")
    voters_follow = Text("{server} needs {servers}, who won't vote while {leader}'s heartbeats keep arriving.")
    waits = Text("{server} could win, but its timer hasn't expired.")
    could_win = Text("{server} would win if it got votes from {servers} in time, before a rival did.")

    all_down = Text("{group} are down.")
    all_paused = Text("{group} are paused.")
    all_disks_stopped = Text("{group} can't write to their disks.")
    all_alone = Text("{group} are each cut off from every other working server.")
    all_reach_too_few = Text("{group} can't reach enough voters, so each would get only {count}.")
    all_follow = Text("{group} could win, but they won't start an election while they hear from {leader}.")
    all_wait = Text("{group} could win, but their timers haven't expired.")
    all_could_win = Text("Any of {group} would win if it got votes from {servers} in time, before a rival did.")
    all_count_votes = Text("{group} count votes from {servers}.")
    all_cut_off = Text("{group} can't exchange messages with {leader} in both directions.")


class Attempts(Texts):
    """A request to the voters, and what became of it at each of them."""

    votes = Text("At {time}, {server} asked {servers} for votes in term {term}. Counting itself, it got {count}.")
    pre_votes = Text(
        "At {time}, {server} asked {servers} for pre-votes for term {term}. Counting itself, it got {count}."
    )
    write = Text("On a copy of the cluster, {server} was given a write. It counted copies on {count}.")
    joint = Text("During this membership change, the old voters are {old}, and the new ones are {new}.")
    own_disk = Text("{server} was still waiting for its own disk.")
    stepped_down = Text("{server} stepped down: {reason}.")
    no_writes = Text("{server} isn't accepting writes: {reason} ({citation}).")

    agreed = Text("{servers} agreed")
    counted = Text("{servers} agreed.")
    stored = Text("{servers} stored the entry.")
    answered = Text("{servers} replied, but hadn't acknowledged the entry.")
    received = Text("{servers} got the request")
    refused = Text("{servers} refused ({citation})")
    ignored = Text("{servers} ignored the request ({citation})")
    but = Text("{answer}, but {server} got no reply: {obstacle}.")
    not_counted = Text("{servers} agreed, but too late: the reply arrived after {time}.")
    with_reason = Text("{answer}. {reason}")
    reason = Text("Its reason: {reason}.")
    never_heard = Text("{servers} never received the request: {obstacle}.")
    not_yet_heard = Text("{servers} hadn't received the request yet: {obstacle}.")

    cut = Text("the link from {server} was cut")
    down = Text("{server} was down")
    paused = Text("{server} was paused")
    lost = Text("the network lost the message")
    dropped = Text("the message was dropped by hand")
    in_flight = Text("the message was still on its way")
    disk = Text("{server}'s disk hadn't finished writing")
    disk_stopped = Text("{server}'s disk had stopped")
    cut_back = Text("the return link was cut")
    unsent = Text("{server} sent nothing")

    all_down = Text("they were down")
    all_paused = Text("they were paused")
    all_counted = Text("{group} agreed.")
    all_stored = Text("{group} stored the entry.")


class Cures(Texts):
    """The actions that restore progress."""

    commits = Text("Then {server} can commit a write after {time}.")
    catches_up = Text("Then {servers} can catch up within {time}.")
    loses = Text("Warning: this loses {count:acknowledged write|acknowledged writes}: {writes}.")
    loses_many = Text("Warning: this loses {count} acknowledged writes, including {writes}.")
    may_lose = Text("Warning: {server} could be elected, which would lose committed entries.")
    breaks = Text("Warning: this breaks a safety property. {finding}")
    waiting_harms = Text("Waiting lets a write commit, but it isn't safe. {warning}")
    both = Text("{first} {second}")
    waiting_fails = Text("Waiting doesn't help: with all timers running, no write is acknowledged in the next {time}.")
    waiting_disrupted = Text("Waiting doesn't fix it: a write can commit, but its leader doesn't last.")
    waiting_needs_luck = Text("Waiting doesn't fix it: it helped on some copies of the cluster, but not all.")
    none_found = Text("None of the repairs that the lab tried helped.")

    wait = Text("Wait.")
    restart = Text("Restart {server}.")
    reboot = Text("Crash and restart {server}.")
    resume = Text("Resume {server}.")
    disk = Text("Repair {server}'s disk.")
    clock = Text("Correct {server}'s clock.")
    heal = Text("Heal {one}–{other}.")
    heal_all = Text("Heal all links.")
    loss = Text("Stop dropping messages.")
    timeouts = Text("Change the election timeout from {old} to {new}.")
    all_timeouts = Text("Change every server's election timeout to {new}.")
    trailing = Text("Keep {count} log entries behind each snapshot.")
    send_more = Text("Send more at a time: raise {key} to {value}.")
    stop = Text("Stop {server}, so that it can't vote.")
    shut_down = Text("Shut down {server}, which isn't in the latest configuration.")
    check_quorum = Text("Turn on CheckQuorum, so that a leader without a majority steps down.")
    pre_vote = Text("Turn on PreVote, so that a server that can't win doesn't increment its term.")
    stickiness = Text("Turn on leader stickiness, so that servers ignore candidates while they hear from a leader.")
    variant = Text("Restore Raft's own rules.")
    timeout = Text("Let {server}'s election timer expire.")
    heartbeat = Text("Let {server} send a heartbeat.")
    timers = Text("Let the timers run.")
    network = Text("Let the network deliver its messages.")
    force = Text("As a last resort, force {server} to be the only member, which can lose committed writes.")


def cite(citation: str) -> str:
    """Format the citation of a clause as §5.2, dissertation §9.6 or Figure 2."""
    if citation.startswith("diss. "):
        return Stalls.dissertation(citation.removeprefix("diss. "))
    return f"§{citation}" if citation[:1].isdigit() else citation
