"""The answers to "Who can be elected?" and "Which entries are safe?", for logs that satisfy Log Matching."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.ids import ServerId, server_name
from raft_core.phrase import Text, Texts, span
from raft_core.practice.futures import find_guards, find_loss, next_leaders_prefix, safe_prefix
from raft_core.practice.given_logs.runs import CaptionedRun, list_servers, run_onwards
from raft_core.practice.histories import LeadersTerm, Logs, Terms, common_length, log_end
from raft_core.practice.impossibilities import Place
from raft_core.practice.starting_states import with_empty_servers
from raft_core.quorum import majority
from raft_core.sim.scenario import ServerStart

MAX_LOSS_STATES: Final = 5_000


class OutlookTexts(Texts):
    """The sentences about future leaders and the entries that they keep."""

    assumes_new_term = Text(
        "The next election is in a new term, and no log changes before it. Stopped servers can restart, and all "
        "servers follow Raft's rules."
    )
    assumes_empty_logs = Text("Servers that aren't listed have empty logs.")
    winners = Text(
        "{servers} can be elected. A server votes only if the candidate's log is at least as up to date (§5.4.1)."
    )
    can_win = Text("{server} can win with {count:vote|votes} of {size}: {voters}.")
    cannot_win = Text("{server} needs {needed} votes, but only {voters} would vote for it.")
    winners_now = Text("With {down} down, {servers} can be elected now. A restart wouldn't let anyone else win.")
    winners_both = Text("With {down} down, {now} can be elected now, and {later} only after a restart.")
    winners_later = Text("With {down} down, nobody can be elected now. After a restart, {servers} can.")
    wins_later = Text("{server} can't win now. If you restart {down}, it can get votes from {voters}.")
    none_safe = Text("No entry is known to be safe.")
    safe = Text(
        "{server}'s log is safe at {indices}. Every majority includes one of {guards}, and none of them will ever vote "
        "for a candidate that lacks a safe entry (§5.4)."
    )
    lost = Text(
        "Entry {index} from term {term} can still be lost: {leader} can be elected without it and overwrite it."
    )
    lost_later = Text(
        "Entry {index} from term {term} can still be lost, although the next leader has it. A partial repair makes a "
        "log less up to date, and {leader} can then be elected without the entry."
    )


@dataclass(frozen=True)
class Candidacy:
    """A server, and all servers that would vote for it once every server runs.

    `voters_now` are those that run. A server that is down has none, because it cannot ask.
    """

    server: ServerId
    can_win: bool
    voters: tuple[ServerId, ...]
    says: str
    can_win_now: bool
    voters_now: tuple[ServerId, ...]


@dataclass(frozen=True)
class ElectionOutlook:
    """The chances of every server in the next election.

    `ranking` has the given logs from least to most up to date, with equally recent ones in one group.
    """

    says: str
    assumptions: tuple[str, ...]
    candidates: tuple[Candidacy, ...]
    ranking: tuple[tuple[ServerId, ...], ...] = ()


@dataclass(frozen=True)
class Loss:
    """A run from the given logs, and the entries that no server has at its end."""

    says: str
    entries: frozenset[Place]
    run: CaptionedRun


@dataclass(frozen=True)
class Safety:
    """The entries that every future leader has, which end at `index`, and runs that lose the others."""

    says: str
    assumptions: tuple[str, ...]
    index: int
    entries: frozenset[Place]
    losses: tuple[Loss, ...]
    undecided: frozenset[Place]


def find_electable(starts: Sequence[ServerStart], size: int) -> ElectionOutlook:
    """Return who would vote for each server of a cluster of `size`, now and after the stopped servers restart."""
    cluster = with_empty_servers(starts, size)
    candidates = tuple(_candidacy(start, cluster) for start in cluster)
    now = [each.server for each in candidates if each.can_win_now]
    later = [each.server for each in candidates if each.can_win and not each.can_win_now]
    stopped = [start.server for start in cluster if not start.up]
    if not stopped:
        says = OutlookTexts.winners(list_servers(now))
    elif not now:
        says = OutlookTexts.winners_later(servers=list_servers(later), down=list_servers(stopped))
    elif later:
        says = OutlookTexts.winners_both(now=list_servers(now), later=list_servers(later), down=list_servers(stopped))
    else:
        says = OutlookTexts.winners_now(servers=list_servers(now), down=list_servers(stopped))
    ends = sorted({log_end(start.log) for start in starts})
    ranking = tuple(tuple(start.server for start in starts if log_end(start.log) == end) for end in ends)
    return ElectionOutlook(says, tuple(_assumptions(starts, size)), candidates, ranking)


def _candidacy(candidate: ServerStart, cluster: Sequence[ServerStart]) -> Candidacy:
    size, name = len(cluster), server_name(candidate.server)
    voters = tuple(each.server for each in cluster if log_end(each.log) <= log_end(candidate.log))
    now = tuple(voter for voter in voters if candidate.up and cluster[voter - 1].up)
    can_win, can_win_now = len(voters) >= majority(size), len(now) >= majority(size)
    if can_win_now:
        says = OutlookTexts.can_win(server=name, count=len(now), size=size, voters=list_servers(now))
    elif can_win:
        down = list_servers([voter for voter in voters if not cluster[voter - 1].up])
        says = OutlookTexts.wins_later(server=name, down=down, voters=list_servers(voters))
    else:
        says = OutlookTexts.cannot_win(server=name, needed=majority(size), voters=list_servers(voters))
    return Candidacy(candidate.server, can_win, voters, says, can_win_now, now)


def find_safe(starts: Sequence[ServerStart], size: int) -> Safety:
    """Divide the entries into those that are proved safe, those that a run loses, and the rest."""
    cluster = with_empty_servers(starts, size)
    logs = tuple(start.log for start in cluster)
    safe = safe_prefix(logs)
    undecided, losses = _entries_outside(logs, safe), []
    # Losing an entry loses all that follow it, so one run for each first unsafe entry is enough. If the search for that
    # run gives up, the entries that a next leader can lack still get theirs.
    for kept in dict.fromkeys((safe, next_leaders_prefix(logs))):
        at_risk = {log[: common_length(log, kept) + 1]: server for server, log in enumerate(logs, 1)}
        for prefix, server in at_risk.items():
            if (server, len(prefix)) in undecided and (loss := _lose(cluster, prefix)):
                losses.append(loss)
                undecided -= loss.entries
    says = OutlookTexts.none_safe()
    if safe:
        guards = find_guards(logs, safe)
        says = OutlookTexts.safe(server=server_name(guards[0]), indices=span(1, len(safe)), guards=list_servers(guards))
    entries = _entries_outside(logs, ()) - _entries_outside(logs, safe)
    return Safety(says, tuple(_assumptions(starts, size)), len(safe), entries, tuple(losses), undecided)


def _lose(starts: Sequence[ServerStart], prefix: Terms) -> Loss | None:
    """Return a run after which no server has the last entry of a prefix, or None if none is found."""
    logs = repaired = tuple(start.log for start in starts)
    terms = find_loss(logs, prefix, MAX_LOSS_STATES)
    if terms is None:
        return None
    *repairs, last = terms
    for repair in repairs:
        repaired = repair.apply(repaired, 0)
    # A new entry conflicts with whatever a follower has beyond the leader's log.
    followers = [start.server for start in starts if start.server != last.leader]
    overwrite = LeadersTerm(last.leader, 1, dict.fromkeys(followers, len(repaired[last.leader - 1]) + 1))
    run = run_onwards(starts, [*repairs, overwrite])
    text = OutlookTexts.lost_later if repairs else OutlookTexts.lost
    says = text(index=len(prefix), term=prefix[-1], leader=server_name(last.leader))
    return Loss(says, _entries_outside(logs, run.logs[0]), run)


def _entries_outside(logs: Logs, kept: Terms) -> frozenset[Place]:
    return frozenset(
        (server, index + 1) for server, log in enumerate(logs, 1) for index in range(common_length(log, kept), len(log))
    )


def _assumptions(starts: Sequence[ServerStart], size: int) -> Iterator[str]:
    yield OutlookTexts.assumes_new_term()
    if size > len(starts):
        yield OutlookTexts.assumes_empty_logs()
