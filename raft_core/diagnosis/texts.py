"""The sentences of a diagnosis."""

from raft_core.phrase import Text, Texts


class Stalls(Texts):
    """The state of the cluster, and the chances of its servers in an election."""

    commits = Text("Writes can commit. On a copy of the cluster, {server} committed one after {time}.")
    no_leader = Text("There is no leader.")
    cannot_commit = Text("{server} leads term {term}, but cannot commit a write.")
    too_few = Text("Too few voters work: {working} of {voters}, with {needed} needed.")
    no_informed_voter = Text("No working member knows who the voters are.")
    too_few_joint = Text("A change of members needs majorities of both the old and the new voters, and too few work.")
    leader_below_quorum = Text("It cannot exchange messages with as many voters as its rules require.")
    leader_cut_off = Text("It cannot exchange messages with a majority in both directions.")
    connected_lose = Text("{servers} can reach a majority, but cannot get its votes.")
    manual_timers = Text("Timers run out only by hand.")
    variant = Text("One of Raft's rules is changed: “{title}”.")
    dissertation = Text("dissertation §{section}")
    disconnected = Text("No server can exchange messages with a majority.")
    held = Text("The network holds every message until you deliver it.")
    slow_messages = Text("A request and its reply can take {time}, but an election timer can run out after {timeout}.")
    slow_disk = Text("{server}'s disk can take {time} to write, but an election timer can run out after {timeout}.")
    equal_timeouts = Text("All servers have the same election timeout, {timeout}, so they can keep splitting the vote.")
    close_timeouts = Text("The election timeouts ({timeouts}) differ too little to give one candidate a head start.")
    joint_count = Text("{new} of the new voters ({new_needed} needed) and {old} of the old ({old_needed} needed)")
    no_attempt = Text("No server has asked for votes recently.")
    rare_heartbeats = Text("Heartbeats can be {time} apart, but an election timer can run out after {timeout}.")
    strict_quorum = Text("A request and its reply can take {time}, but CheckQuorum lets a leader wait only {timeout}.")
    wiped = Text("{server} has lost its disk, and with it its log and its vote, but it still counts as a voter.")
    raised_majority = Text(
        "An uncommitted change of members adds {servers}, and has raised the majority from {old} to {new}. "
        "No other change can start until it commits."
    )
    removed = Text("{server} was removed from the cluster.")
    all_removed = Text("{servers} were removed from the cluster.")
    voters = Text("Only the votes of {servers} count.")
    counts_votes = Text("{server} counts the votes of {servers}.")

    disrupted = Text("Leaders do not last.")
    step_downs = Text("On a copy of the cluster, a leader stepped down {count:time|times} in {time}.")
    outsider_deposes = Text(
        "{server} was not in the leader's configuration, so it got no heartbeats, and its elections deposed the leader."
    )
    cut_off_deposes = Text("{server} could not hear {leader}, and deposed it by starting an election.")
    timer_deposes = Text("{server}'s election timer ran out before a heartbeat arrived.")
    loss = Text("The network loses {share} of all messages.")

    behind = Text("{servers} would not catch up in the next {time}.")
    follower_cut_off = Text("{server} cannot exchange messages with {leader} in both directions.")
    follower_wiped = Text("{server} has lost its disk, and {leader} does not resend entries that were acknowledged.")
    follower_slow = Text("Entries reach {server} too slowly: its link can take {latency}, and its disk {fsync}.")
    snapshot_loop = Text(
        "{server} gets snapshot after snapshot: by the time one has arrived, {leader} has discarded the next entries."
    )

    down = Text("{server} is down.")
    paused = Text("{server} is paused.")
    disk_stopped = Text("{server} cannot write to its disk.")
    may_not_stand = Text("{server} may not start an election: {reason} ({citation}).")
    reaches_too_few = Text("{server} can exchange messages with {servers}, so it would get only {count}.")
    reaches_no_voter = Text("{server} reaches no other voter: its configuration gives {servers} no vote.")
    is_refused = Text("{server} cannot win: {servers} would refuse. {reason}")
    leads = Text("{server} leads already.")
    alone = Text("{server} can exchange messages with no other working server.")
    follows = Text("{server} could win, but starts no election while it hears {leader}.")
    voters_follow = Text("{server} needs {servers}, who will not vote while {leader} is heard.")
    waits = Text("{server} could win, but its timer has not run out.")
    could_win = Text("{server} would win if the votes of {servers} reached it in time, before any rival got them.")

    all_down = Text("{group} are down.")
    all_paused = Text("{group} are paused.")
    all_disks_stopped = Text("{group} cannot write to their disks.")
    all_alone = Text("{group} are each cut off from every other working server.")
    all_reach_too_few = Text("{group} reach too few voters, so each would get only {count}.")
    all_follow = Text("{group} could win, but start no election while they hear {leader}.")
    all_wait = Text("{group} could win, but their timers have not run out.")
    all_could_win = Text("Any of {group} would win if it got the votes of {servers} in time, before a rival did.")
    all_count_votes = Text("{group} count the votes of {servers}.")
    all_cut_off = Text("{group} cannot exchange messages with {leader} in both directions.")


class Attempts(Texts):
    """A request to the voters, and what became of it at each of them."""

    votes = Text("At {time}, {server} asked {servers} for votes in term {term}. Counting itself, it got {count}.")
    pre_votes = Text(
        "At {time}, {server} asked {servers} for pre-votes for term {term}. Counting itself, it got {count}."
    )
    write = Text("On a copy of the cluster, {server} was given a write. It counted copies on {count}.")
    joint = Text("During this change of members, the old voters are {old}, and the new ones are {new}.")
    own_disk = Text("{server} was still waiting for its own disk.")
    stepped_down = Text("{server} stepped down: {reason}.")
    no_writes = Text("{server} takes no writes: {reason} ({citation}).")

    agreed = Text("{servers} agreed")
    counted = Text("{servers} agreed.")
    stored = Text("{servers} stored the entry.")
    answered = Text("{servers} replied, but had not acknowledged the entry.")
    received = Text("{servers} got the request")
    refused = Text("{servers} refused ({citation})")
    ignored = Text("{servers} ignored the request ({citation})")
    but = Text("{answer}, but {server} got no reply: {obstacle}.")
    not_counted = Text("{servers} agreed, but too late: the reply arrived after {time}.")
    with_reason = Text("{answer}. {reason}")
    reason = Text("Its reason: {reason}.")
    never_heard = Text("{servers} never heard the request: {obstacle}.")
    not_yet_heard = Text("{servers} had not heard the request yet: {obstacle}.")

    cut = Text("the link from {server} was cut")
    down = Text("{server} was down")
    paused = Text("{server} was paused")
    lost = Text("the network lost the message")
    dropped = Text("the message was dropped by hand")
    in_flight = Text("the message was still on its way")
    disk = Text("{server}'s disk had not finished writing")
    disk_stopped = Text("{server}'s disk had stopped")
    cut_back = Text("the way back was cut")
    unsent = Text("{server} sent nothing")

    all_down = Text("they were down")
    all_paused = Text("they were paused")
    all_counted = Text("{group} agreed.")
    all_stored = Text("{group} stored the entry.")


class Cures(Texts):
    """The actions that restore progress."""

    commits = Text("Then {server} can commit a write after {time}.")
    catches_up = Text("Then {servers} can catch up within {time}.")
    loses = Text("Warning: this loses {count:confirmed write|confirmed writes}: {writes}.")
    loses_many = Text("Warning: this loses {count} confirmed writes, among them {writes}.")
    may_lose = Text("Warning: {server} could be elected, which would lose committed entries.")
    breaks = Text("Warning: this breaks a safety property. {finding}")
    waiting_harms = Text("Waiting lets a write commit, but is not safe. {warning}")
    both = Text("{first} {second}")
    waiting_fails = Text("Waiting does not help: with all timers running, no write is confirmed in the next {time}.")
    waiting_disrupted = Text("Waiting is no cure: a write can commit, but its leader does not last.")
    waiting_needs_luck = Text("Waiting is no cure: it helped with some draws of the timers, but not with all.")
    none_found = Text("None of the repairs that were tried helps.")

    wait = Text("Wait.")
    restart = Text("Restart {server}.")
    reboot = Text("Crash and restart {server}.")
    resume = Text("Resume {server}.")
    disk = Text("Repair {server}'s disk.")
    clock = Text("Correct {server}'s clock.")
    heal = Text("Heal {one}–{other}.")
    loss = Text("Stop the loss of messages.")
    timeouts = Text("Change the election timeout from {old} to {new}.")
    all_timeouts = Text("Change every server's election timeout to {new}.")
    trailing = Text("Keep {count} entries of the log behind each snapshot.")
    send_more = Text("Send more at once: raise {key} to {value}.")
    stop = Text("Stop {server}, so that it cannot vote.")
    shut_down = Text("Shut down {server}, which the latest configuration leaves out.")
    check_quorum = Text("Turn on CheckQuorum, so that a leader without a majority steps down.")
    pre_vote = Text("Turn on PreVote, so that a server that cannot win raises no term.")
    stickiness = Text("Turn on leader stickiness, so that servers ignore candidates while they hear a leader.")
    variant = Text("Restore Raft's own rules.")
    timeout = Text("Let {server}'s election timer run out.")
    heartbeat = Text("Let {server} send a heartbeat.")
    timers = Text("Let the timers run.")
    network = Text("Let the network deliver its messages.")
    force = Text("As a last resort, force {server} to be the only member, which can lose committed writes.")


def cite(citation: str) -> str:
    """Format the citation of a clause as §5.2, dissertation §9.6 or Figure 2."""
    if citation.startswith("diss. "):
        return Stalls.dissertation(citation.removeprefix("diss. "))
    return f"§{citation}" if citation[:1].isdigit() else citation
