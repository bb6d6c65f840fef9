"""What the clauses mark: the values that each has read, with a label that names whose they are.

A function here takes a clause's two subjects, and for a choice also its value. It runs only in an explanation.
"""

from raft_core.ids import NOBODY, SERVER_NAMES, server_names
from raft_core.marks import MarkedValue, Marking, MarkKind
from raft_core.messages import AppendEntries, InstallSnapshot, Message, PreVote, RequestVote
from raft_core.node import FollowerRead, Node
from raft_core.phrase import Phrase, Text, Texts
from raft_core.quorum import Tally
from raft_core.role import NEVER, Leader
from raft_core.units import told_duration


class Compares(Texts):
    """The labels of comparisons. Each stands below a decision. A `sign` is <, =, > or ≠."""

    terms = Text("{sender}'s term {theirs} {sign} {server}'s {own}")
    proposed_term = Text("{sender}'s proposed term {theirs} {sign} {server}'s term {own}, and must be greater")
    voted = Text("{server} voted for {candidate} in term {term}")
    own_vote = Text("{server} voted for itself in term {term}")
    kept_vote = Text("{server}'s vote still belongs to {candidate}")
    last_terms = Text("{sender}'s last term {theirs} {sign} {server}'s {own}")
    last_indices = Text("{sender}'s last index {theirs} {sign} {server}'s {own}")
    same_last_term = Text("same last term {term}; {indices}")
    both = Text("{first}, and {second}")
    both_empty = Text("both logs are empty")
    one_empty = Text("{empty}'s log is empty, and {other}'s isn't")
    leads = Text("{server} is the leader")
    has_leader = Text("{server} heard from its leader only {silence} ago")
    gap = Text("prevLogIndex {index} > {server}'s last index {last}")
    nothing_before = Text("prevLogIndex is 0, so nothing has to match")
    in_snapshot = Text("index {index} is in {server}'s snapshot, so it matches")
    terms_at = Text("index {index}: {sender}'s term {theirs} {sign} {server}'s {own}")
    no_entry = Text("{server} has no entry {index} from term {term}")
    first_only = Text("only the first new entry is compared; {comparison}")
    smaller = Text("min(leaderCommit {commit}, last new entry {index}) = {value}")
    log_ends = Text("{follower} rejected, and its log ends at {last}")
    conflict_starts = Text("{follower} rejected, and its entries from term {term} start at {first}")
    one_earlier = Text("{follower} rejected prevLogIndex {index}")
    share = Text("{who}: {count} of {voters}, needs {needed}")
    no_share = Text("none of {voters}, needs {needed}")
    joint_shares = Text("old voters {old}; new voters {new}")
    copies = Text("{server} counts copies on {shares}")
    confirmed = Text("leadership confirmed by {shares}; read index {index}")
    answered = Text("recent replies from {shares}")
    own_term = Text("entry {index} is from term {term}, which {server} leads")
    older_term = Text("entry {index} is from term {theirs}, but {server} leads term {term}")
    term_committed = Text("an entry from term {term} is committed")
    term_not_committed = Text("no entry from {server}'s term {term} is committed")
    applied = Text("lastApplied {applied} {sign} read index {index}")
    lease = Text("{server} checks its lease, and {left}")
    transferred = Text("{server} has started a leadership transfer, which ends its lease")
    discarded = Text("nextIndex is {next}, and {server}'s log starts at {first}")
    snapshot_ends = Text("the snapshot's last index {index} {sign} {server}'s commitIndex {commit}")


def sign(theirs: int, own: int) -> str:
    """Return the sign that is true between two numbers."""
    return "<" if theirs < own else ">" if theirs > own else "="


def own(kind: MarkKind, node: Node, index: int = 0, value: int = 0) -> MarkedValue:
    """Mark a value of the server that decides."""
    return MarkedValue(kind, node.id, index, value)


def sent(kind: MarkKind, message: Message, index: int = 0, value: int = 0) -> MarkedValue:
    """Mark a value of a message's sender, as the message carries it."""
    return MarkedValue(kind, message.source, index, value, is_sent=True)


def own_term(node: Node) -> MarkedValue:
    """Mark a server's currentTerm."""
    return own("term", node, value=node.current_term)


def own_entry(node: Node, index: int) -> MarkedValue:
    """Mark the term of a server's entry."""
    return own("term_at", node, index, node.log.term_at(index))


def own_end(node: Node) -> MarkedValue:
    """Mark the length of a server's log."""
    return own("last_index", node, node.log.last_index, node.log.last_term)


def _compare(text: Text, node: Node, message: Message, theirs: int, mine: int) -> Phrase:
    sender = SERVER_NAMES[message.source]
    return text(sender=sender, theirs=theirs, sign=sign(theirs, mine), server=node.name, own=mine)


def role(node: Node, _: object) -> Marking:
    """Mark a server's role."""
    return Marking(None, (own("role", node),))


def terms(node: Node, message: Message) -> Marking:
    """Mark a message's term and the server's."""
    label = _compare(Compares.terms, node, message, message.term, node.current_term)
    return Marking(label, (sent("term", message, value=message.term), own_term(node)))


def proposed_term(node: Node, request: RequestVote | PreVote) -> Marking:
    """Mark the term in which a pre-candidate would stand, and the server's."""
    label = _compare(Compares.proposed_term, node, request, request.term, node.current_term)
    return terms(node, request)._replace(label=label)


def vote(node: Node, _: object) -> Marking:
    """Mark the vote that a server has cast."""
    marks = (own("vote", node, value=node.voted_for),)
    if node.voted_for == NOBODY:
        return Marking(None, marks)
    if node.voted_for == node.id:
        return Marking(Compares.own_vote(server=node.name, term=node.current_term), marks)
    return Marking(Compares.voted(server=node.name, candidate=node.voted_for_name, term=node.current_term), marks)


def last_terms(node: Node, request: RequestVote | PreVote) -> Marking:
    """Mark the terms of both last entries."""
    log, theirs = node.log, request.last_log_term
    marks = (
        sent("last_term", request, request.last_log_index, theirs),
        own("last_term", node, log.last_index, log.last_term),
    )
    label = _describe_empty(node, request) or _compare(Compares.last_terms, node, request, theirs, log.last_term)
    return Marking(label, marks)


def last_indices(node: Node, request: RequestVote | PreVote) -> Marking:
    """Mark the indices of both last entries."""
    label = _compare(Compares.last_indices, node, request, request.last_log_index, node.log.last_index)
    marks = (sent("last_index", request, request.last_log_index, request.last_log_term), own_end(node))
    return Marking(_describe_empty(node, request) or label, marks)


def last_terms_and_indices(node: Node, request: RequestVote | PreVote) -> Marking:
    """Mark the terms and the indices of both last entries."""
    by_term, by_index = last_terms(node, request), last_indices(node, request)
    if request.last_log_term == node.log.last_term:
        label = Compares.same_last_term(term=node.log.last_term, indices=by_index.label or "")
    else:
        label = Compares.both(first=by_term.label or "", second=by_index.label or "")
    return Marking(_describe_empty(node, request) or label, by_term.marks + by_index.marks)


def last_entries(node: Node, request: RequestVote | PreVote) -> Marking:
    """Mark the terms of both last entries, and their indices only if the terms are equal."""
    is_tied = request.last_log_term == node.log.last_term
    return last_terms_and_indices(node, request) if is_tied else last_terms(node, request)


def _describe_empty(node: Node, request: RequestVote | PreVote) -> Phrase | None:
    names = node.name, SERVER_NAMES[request.source]
    if node.log.last_index == 0:
        return Compares.one_empty(empty=names[0], other=names[1]) if request.last_log_index else Compares.both_empty()
    return None if request.last_log_index else Compares.one_empty(empty=names[1], other=names[0])


def silence(node: Node, silence_us: int) -> Marking:
    """Mark the time since a server has heard from a leader."""
    marks = (own("silence", node, value=silence_us),)
    if isinstance(node.role, Leader):
        return Marking(Compares.leads(node.name), marks)
    if silence_us == NEVER:
        return Marking(None, marks)
    return Marking(Compares.has_leader(server=node.name, silence=told_duration(silence_us)), marks)


def log_length(node: Node, request: AppendEntries) -> Marking:
    """Mark prevLogIndex, the end of the follower's log, and the gap between them."""
    index, last = request.prev_log_index, node.log.last_index
    marks = (sent("index", request, index), own_end(node))
    if index <= last:
        return Marking(None, marks)
    label = Compares.gap(index=index, server=node.name, last=last)
    return Marking(label, marks, (own("index", node, index),))


def previous_entries(node: Node, request: AppendEntries) -> Marking:
    """Mark the entry at prevLogIndex in both logs."""
    index, term = request.prev_log_index, request.prev_log_term
    marks = (sent("term_at", request, index, term), own_entry(node, index))
    if index == 0:
        return Marking(Compares.nothing_before(), marks)
    if index < node.log.base_index:
        return Marking(Compares.in_snapshot(index=index, server=node.name), marks)
    return Marking(_compare_entries(node, request, index, term) if index <= node.log.last_index else None, marks)


def _compare_entries(node: Node, message: Message, index: int, term: int) -> Phrase:
    mine, sender = node.log.term_at(index), SERVER_NAMES[message.source]
    if not node.log.base_index <= index <= node.log.last_index:
        return Compares.no_entry(server=node.name, index=index, term=term)
    equality = "=" if term == mine else "≠"
    return Compares.terms_at(index=index, sender=sender, theirs=term, sign=equality, server=node.name, own=mine)


def new_entries(node: Node, request: AppendEntries, count: int) -> Marking:
    """Mark the terms of a request's first entries in both logs. The label is about the last of them."""
    entries = list(enumerate(request.entries[:count], request.prev_log_index + 1))
    marks = [mark for at, entry in entries for mark in (sent("term_at", request, at, entry.term), own_entry(node, at))]
    return Marking(_compare_entries(node, request, entries[-1][0], entries[-1][1].term), tuple(marks))


def leader_commit(request: AppendEntries) -> MarkedValue:
    """Mark a request's leaderCommit."""
    return sent("commit_index", request, request.leader_commit)


def commit_limits(node: Node, request: AppendEntries, value: int) -> Marking:
    """Mark leaderCommit and the last new entry."""
    label = Compares.smaller(commit=request.leader_commit, index=request.last_index, value=value)
    return Marking(label, (leader_commit(request), own("index", node, request.last_index)))


def _describe_shares(tally: Tally) -> Phrase:
    """Name the supporters in each group of voters."""
    shares = []
    for voters, count, needed in zip(tally.groups, tally.counts, tally.needed, strict=True):
        who = server_names([server for server in tally.in_favour if server in voters])
        share = (
            Compares.share(count=count, voters=len(voters), who=who, needed=needed)
            if count
            else Compares.no_share(voters=len(voters), needed=needed)
        )
        shares.append(share)
    return Compares.joint_shares(new=shares[0], old=shares[1]) if shares[1:] else shares[0]


def _mark_supporters(kind: MarkKind, tally: Tally, index: int = 0) -> tuple[MarkedValue, ...]:
    return tuple(MarkedValue(kind, server, index) for server in tally.supporters)


def copies(node: Node, tally: Tally) -> Marking:
    """Mark the copies of an entry that the leader counts."""
    return Marking(
        Compares.copies(server=node.name, shares=_describe_shares(tally)),
        _mark_supporters("copy", tally, tally.subject),
    )


def entry_term(node: Node, index: int) -> Marking:
    """Mark the term of an entry and that of its leader."""
    theirs, term = node.log.term_at(index), node.current_term
    if theirs == term:
        label = Compares.own_term(index=index, term=term, server=node.name)
    else:
        label = Compares.older_term(index=index, theirs=theirs, server=node.name, term=term)
    return Marking(label, (own_entry(node, index), own_term(node)))


def replies(_: Node, tally: Tally) -> Marking:
    """Mark the servers that have answered a leader recently."""
    return Marking(Compares.answered(_describe_shares(tally)), _mark_supporters("reply", tally))


def committed_term(node: Node, _: object) -> Marking:
    """Mark the term of a leader's last committed entry, and its own."""
    index, term = node.commit_index, node.current_term
    is_own = node.log.term_at(index) == term
    label = Compares.term_committed(term) if is_own else Compares.term_not_committed(server=node.name, term=term)
    return Marking(label, (own("commit_index", node, index), own_entry(node, index), own_term(node)))


def confirmations(node: Node, tally: Tally) -> Marking:
    """Mark the servers that have confirmed a round of heartbeats, and the index of the read that waits for it."""
    reads = node.role.reads if isinstance(node.role, Leader) else ()
    index = next((read.index for read in reads if read.round == tally.subject), node.commit_index)
    label = Compares.confirmed(index=index, shares=_describe_shares(tally))
    return Marking(label, _mark_supporters("reply", tally), (own("index", node, index),))


def applied(node: Node, read: FollowerRead) -> Marking:
    """Mark lastApplied and the read index."""
    label = Compares.applied(applied=node.last_applied, sign=sign(node.last_applied, read.index), index=read.index)
    return Marking(label, (own("last_applied", node, node.last_applied), own("index", node, read.index)))


def log_start(node: Node, prev: int) -> Marking:
    """Mark the last entry that a leader has discarded, and the one before a follower's nextIndex."""
    label = Compares.discarded(next=prev + 1, server=node.name, first=node.log.base_index + 1)
    return Marking(label, (own("log_start", node, node.log.base_index), own("index", node, prev)))


def snapshot_end(node: Node, request: InstallSnapshot) -> Marking:
    """Mark a snapshot's last index and the follower's commitIndex."""
    index, commit = request.last_included_index, node.commit_index
    label = Compares.snapshot_ends(index=index, sign=sign(index, commit), server=node.name, commit=commit)
    return Marking(label, (sent("index", request, index), own("commit_index", node, commit)))


def snapshot_entries(node: Node, request: InstallSnapshot) -> Marking:
    """Mark a snapshot's last entry, and the follower's entry at that index."""
    index, term = request.last_included_index, request.last_included_term
    marks = (sent("term_at", request, index, term), own_entry(node, index))
    return Marking(_compare_entries(node, request, index, term), marks)
