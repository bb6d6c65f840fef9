"""The messages that describe property violations."""

from raft_core.phrase import Text, Texts


class Found(Texts):
    """Messages for findings, and the fragments that they are built from."""

    keys_and_values_are = Text("keys and values")
    sessions_are = Text("sessions")
    configuration_is = Text("configuration ({configuration})")
    last_operation_differs = Text(
        "{client}'s last operation is {serial} ({result}) in one and {other_serial} ({other_result}) in the other"
    )
    keys_differ = Text("one has {one:key|keys} and the other has {other:key|keys}")
    sessions_differ = Text("one has {one:client session|client sessions} and the other has {other}")
    values_differ = Text("after {entry}, one has {one} and the other has {other}")
    refused_yet_took_effect = Text(
        "The request {operation} took effect even though {client} was told that it had failed."
    )
    no_order_explains = Text(
        "{client} got an impossible answer to {operation}: no ordering of the requests on {key} that fits their timing "
        "gives {result}."
    )
    committed_without_majority = Text(
        "{server} committed index {index} too early. It was on the disk of {holders}, but a majority is "
        "{needed:server|servers}."
    )
    committed_without_copies = Text(
        "{server} committed index {index} too early. Among voters, it was in the log of {holders}, but a majority is "
        "{needed:server|servers}."
    )
    committed_distant_configuration = Text(
        "{server} committed {new} at index {index}, right after {old}: two majorities might not share a server."
    )
    uses_old_configuration = Text(
        "{server} uses the configuration {configuration}; the latest in its log, at index {index}, is {latest}."
    )
    overlapping_changes = Text(
        "{server} appended a configuration at index {new}, but the one at index {index} isn't committed yet."
    )
    change_before_own_commit = Text(
        "{server} appended a configuration at index {index} before it committed anything from its own term ({term}). A "
        "change by an earlier leader may still take effect."
    )
    leader_is_no_voter = Text("{server} leads term {term}, but isn't a voter in {configuration}.")
    too_great_a_change = Text("{server} went from {old} to {new} in one step: two majorities might not share a server.")
    led_without_majority = Text(
        "{server} leads term {term} with votes from {votes}: only {count} of the {needed} it needs from {voters}."
    )
    vote_not_on_disk = Text("{server} told {candidate} about its vote in term {term} before that vote was on disk.")
    term_not_on_disk = Text("{server} answered {other} in term {term} before that term was on disk.")
    own_vote_not_on_disk = Text("{server} counted its own vote in term {term} before that vote was on disk.")
    snapshot_not_on_disk = Text(
        "{server} told {target} that it holds the snapshot up to {index} before that snapshot was on disk."
    )
    restarted_without_entries = Text(
        "{server} had acknowledged index {index}, but its log ends at {last} after a restart."
    )
    entry_not_on_disk = Text("{server} acknowledged index {index} to {target} before the entry was on disk.")
    took = Text("took")
    installed = Text("installed")
    took_it_for_a_retry = Text("treated it as a retry")
    executed_it = Text("executed it")
    executed_differently = Text("At index {index}, {server} {did}, but the servers that applied it earlier didn't.")
    executed_twice = Text(
        "{server} executed {operation} twice, at index {earlier} and at index {index}. It was a single request from "
        "{sender}."
    )
    read_under_old_lease = Text(
        "{server} answered a read under its lease as leader of term {term}, while {other} leads term {led}."
    )
    elected_during_lease = Text(
        "{server} was elected to lead term {term}, while {other}'s lease as leader of term {led} was still valid for "
        "{left}."
    )
    not_live = Text("{property}: undisturbed since {since} s, {servers} {failed}.")
    had_no_leader = Text("had no leader for {waited} ms, although {bound} ms should be enough")
    did_not_all_apply = Text("didn't all apply index {index} within {bound} ms after the leader had it")
    holds_another_log = Text("{server} holds {entry}, but {other} wrote a different log up to that entry.")
    wrote_another_log = Text("{server} holds {entry}, but it previously wrote a different log up to that entry.")
    appended_newer_term = Text("{server} is in term {term}, but appended an entry from term {entry_term}.")
    terms_out_of_order = Text("{server} put {entry} after {before}.")
    different_entries = Text(
        "{server} and {other} hold different entries from term {term} at index {index}: {entry} and {other_entry}."
    )
    different_predecessors = Text(
        "{server} and {other} both hold {entry}, but their logs differ before it. {server} has {before}, where {other} "
        "has {other_before}."
    )
    match_index_went_back = Text("{whose} decreased from {before} to {match}.")
    commit_index_too_low = Text(
        "{server} leads term {term} and knows that index {index} is on {holders}, but hasn't committed it. Its "
        "commitIndex is {commit}."
    )
    next_index_not_beyond = Text("{whose} is {match}, but nextIndex {next} isn't greater.")
    match_index_beyond_log = Text("{whose} is {match}, but its own log ends at {last}.")
    commit_index_went_back = Text("{server}'s commitIndex decreased from {old} to {new}.")
    commit_index_beyond_log = Text("{server}'s commitIndex is {commit}, but its log ends at {last}.")
    committed_old_term_by_counting = Text(
        "{server}, the leader of term {term}, committed entry {index} from term {entry_term} by counting copies."
    )
    removed_committed_entry = Text("{server} removed the entry at index {index} while its commitIndex was {commit}.")
    snapshot_took_commit_index_back = Text(
        "{server}'s commitIndex decreased from {commit} to {index}, where the snapshot ends."
    )
    snapshot_of_unapplied = Text("{server} took a snapshot up to index {index}, but had only applied up to {applied}.")
    applied_out_of_order = Text("{server} applied index {index} right after index {applied}.")
    applied_uncommitted = Text("{server} applied index {index}, but its commitIndex is {commit}.")
    stood_in_another_term = Text("{server} leads term {term}, but started its election in term {stood}.")
    term_went_back = Text("{server}'s term decreased from {old} to {new}.")
    leads_another_term = Text("{server} leads term {term}, but was elected in term {elected}.")
    impossible_role_change = Text("{server} went from {old} to {new} in term {term}.")
    disk_held_newer_term = Text("{server} restarted in term {term}, but its disk had term {durable}.")
    restarted_in_older_term = Text("{server} restarted in term {term}, but it had been in term {durable}.")
    states_differ = Text("{servers} applied everything up to index {index}, but their states differ: {difference}.")
    state_was_different = Text(
        "{server} applied everything up to index {index} once before, but the two states differ: {difference}."
    )
    confirmed_write_lost = Text("Client {client} was told that its write {write} had succeeded. Now no server has it.")
    both_lead = Text("{one} and {other} both lead term {term}.")
    second_leader = Text("{server} leads term {term}, but {other} was already elected in that term.")
    leader_removed_entries = Text("{server} leads term {term} and removed {entries} from its own log.")
    leader_lacks_committed = Text(
        "{server} leads term {term} and lacks {entry}, which was committed in term {committed}."
    )
    applied_before = Text("{server} applied {entry}, but it had already applied {other} at that index.")
    applied_another = Text("{server} applied {entry}, but at the same index {other} applied {other_entry}.")
    discarded_matching_log = Text(
        "{server} discarded its log up to index {last} for the snapshot at index {index}, even though the log has that "
        "entry and later ones."
    )
    kept_conflicting_log = Text(
        "{server} kept its log after the snapshot at index {index}, although the log has term {term} there and the "
        "snapshot has term {snapshot_term}."
    )
    snapshot_of_uncommitted = Text(
        "{server} {did} a snapshot up to index {index}, but the log is only committed up to {committed}."
    )
    snapshot_has_wrong_term = Text(
        "{server} {did} a snapshot up to index {index} with term {term}, but the entry there has term {entry_term}."
    )
    snapshot_is_wrong = Text("{server} {did} a snapshot up to index {index} with the wrong {what}.")
    voted_twice = Text("{server} voted for both {first} and {second} in term {term}.")
    voted_for_another = Text("{server} leads term {term}, but its vote in that term is {vote}.")
    vote_never_given = Text("{server} leads term {term} with a vote from {voters} that was never given in that term.")
    disk_forgot_vote = Text("{server} voted for {first} in term {term}, but its disk no longer has that vote.")
    forgot_vote = Text("{server} voted for {first} in term {term}, but it no longer has that vote.")
    quorum_without_committed = Text("Index {index} is committed, but {servers} form a quorum without it.")
    up_to_date_without_committed = Text(
        "{server}'s log is as up to date as {other}'s, but lacks index {index}, which {other} has committed."
    )
