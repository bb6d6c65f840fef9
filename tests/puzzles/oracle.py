"""The named goals, restated over a whole run without the product's judges. Each yields the positions that count.

`run[n]` has the servers' plain states and the names and fields of the events at position n. The cluster follows Raft's
quorums and has instant disks.
"""

from dataclasses import fields
from itertools import combinations, pairwise
from types import SimpleNamespace


def record(session):
    timeline, branch, run = session.timeline, session.main, []
    for position in range(branch.last_position + 1):
        world, step = timeline.world(branch, position), timeline.step(branch, position)
        events = [(type(each).__name__, _plain(each)) for each in (step.events if step else ())]
        servers = {each.id: _server(each) for each in world.members()}
        cuts = {(a, b) for a in servers for b in servers if a != b and world.network.is_cut(a, b)}
        run.append(SimpleNamespace(servers=servers, events=events, cuts=cuts, position=position))
    return run


def _plain(event):
    return SimpleNamespace(**{each.name: getattr(event, each.name) for each in fields(event)})


def _server(server):
    node, log = server.node, server.node.log.whole
    entries = {index: log.entry(index) for index in range(log.base_index + 1, log.last_index + 1)}
    return SimpleNamespace(
        up=server.up,
        role=node.role_name,
        term=node.current_term,
        vote=node.voted_for,
        commit=node.commit_index,
        length=log.last_index,
        entries=entries,
        voters=frozenset(node.configuration.voters),
    )


def _events(run, kind, until=None):
    return [(at.position, event) for at in run[:until] for name, event in at.events if name == kind]


def _is_majority(servers, voters):
    return 2 * len(voters & set(servers)) > len(voters)


def _committed(run, until):
    """Return the entries that any server has committed up to a position, by index."""
    servers = [each for at in run[: until + 1] for each in at.servers.values()]
    return {index: entry for each in servers for index, entry in each.entries.items() if index <= each.commit}


def _removed(run, position):
    changes = [entry.data for _, entry in sorted(_committed(run, position).items()) if hasattr(entry.data, "voters")]
    return set(run[0].servers) - set(changes[-1].voters) if changes else set()


def _deposed(run):
    """Yield each position at which a leader becomes a follower in a higher term, with that server."""
    for before, at in pairwise(run):
        for name, now in at.servers.items():
            was = before.servers[name]
            if was.up and was.role == "leader" and now.up and now.term > was.term:
                yield at, name


def two_leaders(run):
    return (at.position for at in run if sum(each.up and each.role == "leader" for each in at.servers.values()) > 1)


def split_vote(run):
    for at in run:
        standing = [each for each in at.servers.values() if each.up and each.role == "candidate"]
        term = max((each.term for each in standing), default=0)
        rivals = [each for each in standing if each.term == term]
        if len(rivals) < 2 or any(each.term == term for _, each in _events(run, "BecameLeader", at.position + 1)):
            continue
        voters = rivals[0].voters
        running = {name for name in voters if at.servers[name].up}
        votes = {name: each.vote for name, each in at.servers.items() if each.term == term and each.vote}
        has_winner = any(
            _is_majority([name for name in votes if votes[name] == one], at.servers[one].voters)
            for one in votes.values()
        )
        if running <= votes.keys() and _is_majority(running, voters) and not has_winner:
            yield at.position


def shorter_leader(run):
    for position, won in _events(run, "BecameLeader"):
        length = run[position - 1].servers[won.server].length
        for granted, vote in _events(run, "VoteGranted", position):
            is_counted = (vote.candidate, vote.term) == (won.server, won.term) and vote.server in won.votes
            if is_counted and run[granted].servers[vote.server].length > length:
                yield position


def majority_overwritten(run):
    def holders(at, index, term):
        return [name for name, each in at.servers.items() if getattr(each.entries.get(index), "term", 0) == term]

    for position, cut in _events(run, "EntriesTruncated"):
        entries = run[position - 1].servers[cut.server].entries
        for index in range(cut.first_index, cut.last_index + 1):
            for at in run[:position]:
                found = holders(at, index, entries[index].term)
                if any(_is_majority(found, at.servers[name].voters) for name in found):
                    yield position


def _requests(run):
    """Yield each finished request, with its positions, its words, its serial number and its end."""
    for began, invoked in _events(run, "ClientInvoked"):
        ends = [(at, each) for at, each in _events(run, "ClientCompleted") if each.client == invoked.client]
        for ended, end in [each for each in ends if each[0] >= began][:1]:
            yield began, ended, invoked, end


def write_without_ok(run):
    for _, ended, invoked, end in _requests(run):
        if end.outcome != "ok" and not invoked.words.startswith("get"):
            for position in range(ended, len(run)):
                commands = [each.data for each in _committed(run[position:], 0).values()]
                earlier = [each.data for each in _committed(run, ended).values()] if position == ended else []
                names = [
                    (getattr(each, "client_id", ""), getattr(each, "serial_number", 0)) for each in commands + earlier
                ]
                if (invoked.client, invoked.serial) in names:
                    yield position
                    break


def needless_step_down(run):
    def is_connected(at, leader):
        reached = [
            name for name, each in at.servers.items() if each.up and not {(name, leader), (leader, name)} & at.cuts
        ]
        return _is_majority(reached, at.servers[leader].voters)

    for at, leader in _deposed(run):
        term = run[at.position - 1].servers[leader].term
        leading = [
            each
            for each in run[: at.position]
            if (each.servers[leader].role, each.servers[leader].term) == ("leader", term)
        ]
        if all(is_connected(each, leader) for each in leading):
            yield at.position


def removed_server_deposes(run):
    for at, leader in _deposed(run):
        starts = _events(run, "ElectionStarted", at.position)
        stood = {each.server for _, each in starts if each.term == at.servers[leader].term}
        sender = next(event.message.source for name, event in at.events if name == "MessageDelivered")
        if (stood & {sender} or stood) <= _removed(run, at.position):
            yield at.position


def needs_snapshot(run):
    for position, sent in _events(run, "MessageSent"):
        if type(sent.message).__name__ == "InstallSnapshot":
            yield position


def two_configurations(run):
    for at in run:
        differing = [
            {one, other}
            for (one, a), (other, b) in combinations(at.servers.items(), 2)
            if a.up and b.up and a.voters != b.voters
        ]
        if differing and any(not pair & _removed(run, at.position) for pair in differing):
            yield at.position


def stale_read(run):
    """Each write has its own value, and all are to one key."""
    for began, ended, invoked, end in _requests(run):
        if invoked.words.startswith("get") and end.outcome == "ok":
            log = sorted(_committed(run, ended).items())
            indices = {
                entry.data.value: index for index, entry in reversed(log) if getattr(entry.data, "op", "") == "put"
            }
            finished = [
                each.words.split()[2] if each.words.startswith("put") else done.result
                for _, at, each, done in _requests(run)
                if at < began and done.outcome == "ok"
            ]
            # A write without an OK may take effect at any time, unless a read has already seen it.
            is_pinned = end.result is None or end.result in finished
            if is_pinned and any(indices.get(value, 0) > indices.get(end.result, 0) for value in finished):
                yield ended
