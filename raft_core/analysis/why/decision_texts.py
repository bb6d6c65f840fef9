"""The sentences for a decision, and for what Raft would have done. They belong to rules, and not to variants."""

from collections.abc import Callable, Mapping, Sized
from typing import Any, Final, TypeAlias, cast

from raft_core.analysis.facts.durations import format_time
from raft_core.explain import Choice, Judgement, in_words
from raft_core.ids import server_name
from raft_core.machine import name_request
from raft_core.messages import Message
from raft_core.node import Node
from raft_core.phrase import Phrase, Text, Texts, Value, translatable
from raft_core.role import Leader
from raft_core.rules.pre_vote import Approach
from raft_core.rules.reads import Acknowledgement
from raft_core.snapshot import Snapshot

Rule: TypeAlias = Judgement[Node, Any] | Choice[Node, Any, Any]


class Decided(Texts):
    """The results of rules. Each must fit after a server's name and after "Raft would have".

    Several servers can react alike to a message, so a text with a `sender` or a `receiver` must fit a plural too.
    """

    sent_at_once = Text("sent the {message} to {receiver} without waiting for the disk")
    waited_for_disk = Text("waited for the disk")
    answered = Text("answered {sender}")
    gave_no_answer = Text("left {sender} without an answer")
    accepted_entries = Text("accepted {sender}'s AppendEntries")
    refused_entries = Text("refused {sender}'s AppendEntries")
    merged = Text("let {sender}'s request change the log")
    left_log = Text("left the log unchanged")
    voted = Text("voted for {sender}")
    refused_vote = Text("refused to vote for {sender}")
    restarted_timer = Text("restarted the election timer on {sender}'s request")
    kept_timer = Text("kept the election timer running")
    executed = Text("executed {command}")
    skipped = Text("skipped {command}")
    stepped_down = Text("stepped down")
    kept_role = Text("kept the same role after {sender}'s message")
    stood = Text("started an election")
    did_not_stand = Text("started no election")
    counted_own_vote = Text("counted its own vote")
    counted_vote = Text("counted this reply from {sender} as one more vote")
    ignored_reply = Text("left this reply from {sender} out of the count")
    won = Text("declared itself the winner of term {number}")
    waited_for_votes = Text("waited for more votes")
    counted_copy = Text("counted {sender}'s reply toward matchIndex")
    committed = Text("committed index {number}")
    left_uncommitted = Text("left index {number} uncommitted")
    accepted_change = Text("accepted a membership change")
    refused_change = Text("refused the membership change")
    left_joint = Text("appended C_new, the configuration with only the new voters")
    kept_configuration = Text("appended no configuration")
    led_on = Text("remained leader")
    sent_snapshot = Text("sent the snapshot")
    sent_no_snapshot = Text("sent an AppendEntries instead of its snapshot")
    stored_chunk = Text("stored a chunk of {sender}'s snapshot")
    refused_chunk = Text("refused the chunk")
    installed = Text("installed {sender}'s snapshot")
    ignored_snapshot = Text("ignored the snapshot")
    kept_suffix = Text("kept the entries after the snapshot")
    dropped_suffix = Text("discarded the entries after the snapshot")
    resumed_entries = Text("returned to sending entries to {sender}")
    kept_snapshot_mode = Text("kept sending the snapshot to {sender}")
    considered = Text("considered {sender}'s vote request")
    ignored_request = Text("ignored {sender}'s request")
    granted_pre_vote = Text("granted {sender} a pre-vote")
    refused_pre_vote = Text("refused {sender} a pre-vote")
    counted_pre_vote = Text("counted {sender}'s pre-vote")
    aborted_transfer = Text("aborted the leadership transfer")
    kept_transfer = Text("kept waiting for its leadership transfer")
    trusted_commit_index = Text("started a read based on the commits it knew about")
    held_read = Text("made the read wait")
    counted_for_read = Text("counted {sender}'s reply as confirming a read")
    confirmed_read = Text("let the read go ahead")
    served_read = Text("answered a read")
    used_lease = Text("relied on its lease for a read")
    asked_others = Text("asked the other servers first")

    executed_again = Text("executed {command} again")
    read_unconfirmed = Text("let a read go ahead before a majority had confirmed that it was still the leader")
    read_too_early = Text("started a read before it knew which writes were committed")
    read_unapplied = Text("answered a read before it had applied all committed writes")

    kept_state = Text("kept term {term}, {vote} and {log} through the crash")
    no_vote = Text("no vote")
    vote_for = Text("a vote for {server}")
    empty_log = Text("an empty log")
    log_until = Text("a log up to index {index}")
    set_vote = Text("kept its vote for {value}")
    forgot_vote = Text("forgot its vote")
    merged_log = Text("kept the log up to index {index} and appended {entries:entry|entries} from {sender}")
    set_commit_index = Text("marked the log as committed up to index {value}")
    acknowledged = Text("told {sender} that their logs match up to index {value}")
    applied_until = Text("applied the log up to index {value}")
    applied_next = Text("applied index {value} next")
    dropped_sessions = Text("forgot which requests it had executed for {count:client|clients}")
    kept_sessions = Text("remembered the last request of every client")
    continued_in_term = Text("continued in term {value} after {sender}'s message")
    entered_term = Text("kept its old vote for {value} in the new term")
    entered_without_vote = Text("entered the new term without a vote")
    picked_timeout = Text("picked an election timeout between {shortest} and {longest}")
    stood_with = Text("started an election and voted for itself")
    stood_without_vote = Text("started an election without recording its own vote")
    required = Text("waited for {value} of {voters:voter|voters} to agree")
    required_fewer = Text("waited for only {value} of {voters:voter|voters} to agree")
    won_with_few = Text("became leader with only {count} of {voters:vote|votes}")
    confirmed_alone = Text("said OK when no other server had the write")
    confirmed_with_few = Text("said OK when the write was known to be on only {count} of {voters:voter|voters}")
    committed_with_few = Text("committed index {index}, known to be on only {count} of {voters:voter|voters}")
    read_with_few = Text("answered a read before a majority had confirmed that it was still the leader")
    led_with_log = Text("started as leader with the log up to index {value}")
    led_with_match = Text("started as leader assuming that {follower} had its log up to index {value}")
    sent_heartbeat = Text("sent {follower} a heartbeat that checks index {value} of its log")
    assumed_match = Text("assumed that {receiver} had the log up to index {value} before it replied")
    set_match = Text("noted that {sender} has the log up to index {value} (matchIndex)")
    set_next = Text("picked index {value} as the next entry for {sender} (nextIndex)")
    counted_own_log = Text("counted the leader's own copy up to index {value}")
    reported_failure = Text("told the client that {command} had failed")
    left_open = Text("left the outcome of {command} unknown")
    used_configuration = Text("used the configuration {value}")
    kept_members = Text("used the configuration {value} after deleting entries")
    required_majority = Text("required a majority of {value}")
    counted_servers = Text("counted {value} as voters")
    appended_configuration = Text("changed the members to {value} in one step")
    appended_joint = Text("first used a joint configuration, so that the old and new voters decide together")
    made_snapshot = Text("took a snapshot up to index {value}")
    filled_snapshot = Text("saved {count:client session|client sessions} and the configuration {members} in a snapshot")
    used_round = Text("relied on heartbeat round {value} for a read")
    used_read_index = Text("started a read that sees the log up to index {value}")
    asked_leader = Text("asked the leader how much of the log is committed")
    began_lease = Text("started the lease at {time}")
    held_lease = Text("let the lease last for {value}")


class Purposes(Texts):
    """The reason for each choice, under its name. A judgement gives its own, with the values that it compared."""

    survives_restart = Text("The term, the vote and the log are on disk, so that a server keeps its promises.")
    vote_under_leader = Text("A vote is binding for the whole term, even after a leader is known.")
    merged_log = Text(
        "A follower deletes only the first conflicting entry and all later ones, and appends only what it lacks."
    )
    follower_commit_index = Text(
        "A follower commits an entry only if the request proves it matches the leader's. commitIndex never decreases."
    )
    acknowledged_index = Text(
        "A reply covers only the entries that the request has verified. Later entries may come from another leader."
    )
    applies_until = Text("Only committed entries are applied, because any other entry can still be replaced.")
    applies_next = Text("Every server applies every entry, in log order.")
    forgets_sessions = Text("A server needs a client's session to recognize a retry.")
    observed_term = Text("A server adopts any newer term that it sees, in a request or in a reply.")
    vote_in_new_term = Text("A server gets a new vote in each term.")
    election_timeout = Text("Random timeouts let one server time out first, so split votes are rare.")
    candidate_vote = Text("A candidate's vote for itself is its only vote in that term.")
    quorum = Text("Any two majorities share a server, and a majority still works when a minority has failed.")
    log_in_office = Text("A leader never deletes its entries. They may be committed without the leader knowing it.")
    match_index_in_office = Text("A follower's log may have changed since this server was last leader.")
    heartbeat_after = Text("A heartbeat names the last entry that was sent, so that the follower can report a loss.")
    match_index_when_sent = Text("A message can be lost, so only a reply proves that a follower has an entry.")
    match_index = Text("matchIndex is the highest index that the follower has accepted in this term.")
    next_index_after_success = Text("A late reply must not make the leader forget what it has sent in the meantime.")
    next_index_after_conflict = Text("The follower's reply lets the leader skip a whole term of conflicting entries.")
    own_match_index = Text("A copy counts only once it's on disk, because until then a crash would lose it.")
    outcome_without_office = Text("The entry is in a log, so another leader may still commit it.")
    effective_configuration = Text("A server uses the latest configuration in its log, committed or not.")
    configurations_after_truncation = Text("A configuration no longer applies once its entry is deleted.")
    majorities = Text("Only voters count. During joint consensus, the old and the new voters each need a majority.")
    counted_servers = Text("A server that isn't in its own configuration doesn't count itself.")
    next_configuration = Text(
        "A larger change goes through a joint configuration, so that old and new voters can't decide separately."
    )
    snapshot_index = Text("A snapshot covers only applied entries, because only those are in the state machine.")
    snapshot_contents = Text(
        "A snapshot replaces entries, so it must include the client sessions and the latest configuration from them."
    )
    term_after_snapshot = Text("A server's term never decreases, regardless of the term of the snapshot's last entry.")
    read_round = Text("Only heartbeats sent after a read arrives can show that the server is still the leader.")
    follower_read_index = Text("A follower's own commitIndex may be stale.")
    lease_start = Text(
        "A lease begins when the heartbeats are sent, because the followers' timers may have been running since then."
    )
    lease_end = Text("A lease is shorter than the election timeout by the maximum clock drift.")


class Instead(Texts):
    """The sentences that say what Raft would have done, and why."""

    because = Text("Raft would have {did} ({section}). {reason}")
    answers_no = Text("Raft would have {did} ({section}). {question} No: {reason}.")
    answers_yes = Text("Raft would have {did} ({section}). {question} Yes: {reason}.")
    asks_more = Text("Raft would have {did} ({section}). Only the changed rule asks: {question} No: {reason}.")
    older_term = Text(
        "The entry is from an earlier term, so another leader can still replace it, even if a majority has it. It "
        "commits only along with an entry from the leader's own term."
    )
    not_on_disk = Text("The term, vote or entries behind this message aren't on disk, so a crash erases them.")
    unconfirmed = Text("No majority has confirmed its leadership, so a newer leader may have changed the value.")
    counted_before = Text("It's a duplicate of a reply whose vote was already counted.")
    retry = Text("The client had only resent the same request, as its serial number shows.")
    dissertation = Text("dissertation {section}")


JUDGEMENTS: Final[Mapping[str, tuple[Text, Text]]] = {
    "may_answer": (Decided.sent_at_once, Decided.waited_for_disk),
    "answers_old_leader": (Decided.answered, Decided.gave_no_answer),
    "accepts_entries": (Decided.accepted_entries, Decided.refused_entries),
    "compares_log": (Decided.merged, Decided.left_log),
    "may_grant_vote": (Decided.voted, Decided.refused_vote),
    "restarts_timer": (Decided.restarted_timer, Decided.kept_timer),
    "may_execute": (Decided.executed, Decided.skipped),
    "steps_down": (Decided.stepped_down, Decided.kept_role),
    "may_campaign": (Decided.stood, Decided.did_not_stand),
    "counts_own_vote": (Decided.counted_own_vote, Decided.waited_for_disk),
    "counts_vote": (Decided.counted_vote, Decided.ignored_reply),
    "wins_election": (Decided.won, Decided.waited_for_votes),
    "counts_as_match": (Decided.counted_copy, Decided.ignored_reply),
    "may_commit": (Decided.committed, Decided.left_uncommitted),
    "may_change_membership": (Decided.accepted_change, Decided.refused_change),
    "leaves_joint": (Decided.left_joint, Decided.kept_configuration),
    "leaves_office": (Decided.stepped_down, Decided.led_on),
    "needs_snapshot": (Decided.sent_snapshot, Decided.sent_no_snapshot),
    "accepts_chunk": (Decided.stored_chunk, Decided.refused_chunk),
    "installs_snapshot": (Decided.installed, Decided.ignored_snapshot),
    "retains_entries": (Decided.kept_suffix, Decided.dropped_suffix),
    "leaves_snapshot_mode": (Decided.resumed_entries, Decided.kept_snapshot_mode),
    "hears_candidate": (Decided.considered, Decided.ignored_request),
    "answers_pre_vote": (Decided.answered, Decided.gave_no_answer),
    "may_grant_pre_vote": (Decided.granted_pre_vote, Decided.refused_pre_vote),
    "counts_pre_vote": (Decided.counted_pre_vote, Decided.ignored_reply),
    "gives_transfer_up": (Decided.aborted_transfer, Decided.kept_transfer),
    "knows_commit_index": (Decided.trusted_commit_index, Decided.held_read),
    "counts_for_read": (Decided.counted_for_read, Decided.ignored_reply),
    "confirms_read": (Decided.confirmed_read, Decided.held_read),
    "may_serve_read": (Decided.served_read, Decided.held_read),
    "holds_lease": (Decided.used_lease, Decided.asked_others),
}
"""The texts for yes and for no. A test requires an entry here or in `CHOICES` for each rule that a variant changes."""

CHOICES: Final[Mapping[str, Text]] = {
    "survives_restart": Decided.kept_state,
    "vote_under_leader": Decided.set_vote,
    "merged_log": Decided.merged_log,
    "follower_commit_index": Decided.set_commit_index,
    "acknowledged_index": Decided.acknowledged,
    "applies_until": Decided.applied_until,
    "applies_next": Decided.applied_next,
    "forgets_sessions": Decided.dropped_sessions,
    "observed_term": Decided.continued_in_term,
    "vote_in_new_term": Decided.entered_term,
    "election_timeout": Decided.picked_timeout,
    "candidate_vote": Decided.stood_with,
    "quorum": Decided.required,
    "log_in_office": Decided.led_with_log,
    "match_index_in_office": Decided.led_with_match,
    "heartbeat_after": Decided.sent_heartbeat,
    "match_index_when_sent": Decided.assumed_match,
    "match_index": Decided.set_match,
    "next_index_after_success": Decided.set_next,
    "next_index_after_conflict": Decided.set_next,
    "own_match_index": Decided.counted_own_log,
    "outcome_without_office": Decided.reported_failure,
    "effective_configuration": Decided.used_configuration,
    "configurations_after_truncation": Decided.kept_members,
    "majorities": Decided.required_majority,
    "counted_servers": Decided.counted_servers,
    "next_configuration": Decided.appended_configuration,
    "snapshot_index": Decided.made_snapshot,
    "snapshot_contents": Decided.filled_snapshot,
    "term_after_snapshot": Decided.continued_in_term,
    "read_round": Decided.used_round,
    "follower_read_index": Decided.used_read_index,
    "lease_start": Decided.began_lease,
    "lease_end": Decided.held_lease,
}

FORBIDDEN: Final[Mapping[str, Text]] = {
    "may_execute": Decided.executed_again,
    "confirms_read": Decided.read_unconfirmed,
    "knows_commit_index": Decided.read_too_early,
    "may_serve_read": Decided.read_unapplied,
}
"""The texts for a yes where Raft says no, if the neutral one would not show what is wrong."""

EMPTY_CHOICES: Final[Mapping[str, Text]] = {
    "vote_under_leader": Decided.forgot_vote,
    "vote_in_new_term": Decided.entered_without_vote,
    "candidate_vote": Decided.stood_without_vote,
    "forgets_sessions": Decided.kept_sessions,
}
"""The texts for the choice of no server or no client."""

REFUSALS: Final[Mapping[str, Text]] = {
    "may_commit.own_term": Instead.older_term,
    "may_answer": Instead.not_on_disk,
    "counts_vote.once": Instead.counted_before,
    "confirms_read": Instead.unconfirmed,
    "may_execute": Instead.retry,
}
"""The reasons of the rules and clauses whose own sentences only compare numbers, which does not show the danger."""

FIELDS: Final[Mapping[str, Callable[[Any, Any], Value]]] = {
    "sender": lambda subject, _: _name_sender(subject),
    "receiver": lambda message, _: server_name(message.target),
    "message": lambda message, _: message.type_name,
    "follower": lambda server, _: server_name(server),
    "command": lambda command, _: name_request(command),
    "number": lambda tally, _: tally.subject,
    "voters": lambda voters, _: len(voters),
    "term": lambda _, state: state.current_term,
    "vote": lambda _, state: Decided.vote_for(server_name(state.voted_for)) if state.voted_for else Decided.no_vote(),
    "log": lambda _, state: Decided.log_until(state.log.last_index) if state.log.last_index else Decided.empty_log(),
    "index": lambda _, merge: merge.keep,
    "members": lambda _, snapshot: snapshot.configuration.words,
    "shortest": lambda _, bounds: format_time(bounds[0]),
    "longest": lambda _, bounds: format_time(bounds[1]),
    "time": lambda _, time_us: format_time(time_us),
    "entries": lambda request, merge: max(0, len(request.entries) - merge.skip),
    "count": lambda _, result: len(result.sessions if isinstance(result, Snapshot) else result),
}
"""The values in the texts, from a rule's second argument and its result. `value` is the result itself."""


def describe_decision(rule: Rule, node: Node, subject: object, *, is_changed: bool = False) -> Phrase:
    """Say what a rule makes a server do, without the server's name. If it `is_changed`, Raft's decides otherwise."""
    if isinstance(rule, Judgement):
        holds = rule.holds(node, subject)
        text = JUDGEMENTS[rule.name][not holds]
        text = FORBIDDEN.get(rule.name, text) if holds and is_changed else text
        return text(**{name: FIELDS[name](subject, None) for name in text.fields})
    text, result = CHOICES[rule.name], rule.pick(node, subject)
    if not result and rule.name in EMPTY_CHOICES:
        return EMPTY_CHOICES[rule.name]()
    if text is Decided.required and is_changed and result <= len(cast("Sized", subject)) // 2:
        text = Decided.required_fewer
    if text is Decided.used_read_index and result < 0:
        return Decided.asked_leader()
    if text is Decided.appended_configuration and result.is_joint:
        return Decided.appended_joint()
    if text is Decided.reported_failure and result == "lost":
        text = Decided.left_open
    value = in_words(result if rule.words is None else rule.words(result))
    return text(**{name: value if name == "value" else FIELDS[name](subject, result) for name in text.fields})


def describe_raft(changed: Rule, raft: Rule, node: Node, subject: object) -> Phrase:
    """Say what Raft's rule does where a changed one differs, with the clause that decides and its values."""
    did = describe_decision(raft, node, subject)
    if isinstance(raft, Choice):
        section = _cite(_find_section(raft, node, did))
        if describe_decision(changed, node, subject, is_changed=True).key == Decided.required.key:
            did = Decided.required_fewer(value=did.values["value"], voters=did.values["voters"])
        return Instead.because(did=did, section=section, reason=getattr(Purposes, raft.name)())
    if (verdict := raft.explain(node, subject)).holds and isinstance(changed, Judgement):
        failed = changed.explain(node, subject).clauses[-1]
        clause = next((each for each in verdict.clauses if each.question == failed.question), failed)
        text = Instead.asks_more if clause is failed else Instead.answers_yes
    else:
        text, clause = Instead.answers_no, verdict.clauses[-1]
        reason = REFUSALS.get(f"{raft.name}.{clause.name}") or REFUSALS.get(raft.name)
        if objection := reason() if reason else raft.objection(node, subject):
            return Instead.because(did=did, section=_cite(clause.citation), reason=objection)
    return text(did=did, section=_cite(clause.citation), question=translatable(clause.question), reason=clause.says)


def _find_section(rule: Choice[Node, Any, Any], node: Node, did: Phrase) -> str:
    """Return the section of a choice. Two choices also serve a purpose that another section describes."""
    if did.key == Decided.appended_joint.key:
        return "6"
    if did.key != Decided.required.key or not isinstance(node.role, Leader):
        return rule.citation
    # A leader that has no copies to count is counting the replies that confirm its reads.
    is_idle = node.commit_index >= node.log.last_index
    return "8" if is_idle or (node.role.reads and max(node.match_table(0)) <= node.commit_index) else "5.3"


def _cite(section: str) -> str:
    if section.startswith("diss. "):
        return Instead.dissertation(section.removeprefix("diss. "))
    return f"§{section}" if section[:1].isdigit() else translatable(section)


def _name_sender(subject: Message | Approach | Acknowledgement) -> str:
    if isinstance(subject, Acknowledgement):
        return subject.peer_name
    return server_name((subject.request if isinstance(subject, Approach) else subject).source)
