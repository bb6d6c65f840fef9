"""A complete Raft: elections, replication, snapshots and single-server changes (paper 5 to 7, diss. 4.1)."""

import json
import sys


class Server:
    """One Raft server."""

    def __init__(self, start):
        disk = start["disk"]
        self.me, self.first_servers = start["you"], start["servers"]
        self.election_timeout, self.heartbeat = start["election_timeout"], start["heartbeat"]
        self.term, self.vote = disk.get("term", 0), disk.get("vote")
        self.snapshot = disk.get("snapshot", {"index": 0, "term": 0, "servers": self.first_servers})
        self.log = disk.get("log", [])  # the entries after the snapshot
        self.role, self.leader = "follower", None
        self.commit = self.applied = self.snapshot["index"]
        self.votes, self.next, self.match = set(), {}, {}
        self.answer = {"wants": ["snapshot", "change"]}
        if self.snapshot["index"]:
            self.answer["restore"] = {"index": self.snapshot["index"], "data": self.snapshot["data"]}
            self.tell_snapshot()
        self.answer |= {"term": self.term, "vote": self.vote, "role": self.role}
        self.answer["log"] = {"from": self.snapshot["index"] + 1, "entries": self.log}
        self.wait()

    # The log. Indices start at 1, and entries up to the snapshot's index are compacted.

    def last_index(self):
        return self.snapshot["index"] + len(self.log)

    def term_at(self, index):
        place = index - self.snapshot["index"] - 1
        return self.log[place]["term"] if place >= 0 else self.snapshot["term"]

    def entries_after(self, index):
        return self.log[index - self.snapshot["index"] :]

    def replace_after(self, index, entries):
        """Replace everything after `index` with `entries`."""
        self.log = self.log[: index - self.snapshot["index"]] + entries
        self.save(log=self.log)
        self.answer["log"] = {"from": index + 1, "entries": entries}

    def configuration(self, until=None):
        """Return the index and the voters of the latest configuration (diss. 4.1)."""
        first = self.snapshot["index"] + 1
        for index in range(self.last_index() if until is None else until, first - 1, -1):
            if "servers" in self.log[index - first]:
                return index, self.log[index - first]["servers"]
        return self.snapshot["index"], self.snapshot["servers"]

    def servers(self):
        return self.configuration()[1]

    def peers(self):
        return [server for server in self.servers() if server != self.me]

    # Effects.

    def save(self, **changed):
        self.answer.setdefault("write", {}).update(changed)

    def send(self, to, **message):
        self.answer.setdefault("send", []).append({"to": to, "message": {"term": self.term, **message}})

    def set_timer(self, **after):
        self.answer.setdefault("timers", {}).update(after)

    def wait(self):
        """Restart the election timer and stop the heartbeat timer."""
        self.set_timer(election=self.election_timeout, heartbeat=None)

    def tell_snapshot(self):
        self.answer["snapshot"] = {"index": self.snapshot["index"], "term": self.snapshot["term"]}

    def become(self, role):
        if self.role == "leader" and role != "leader":
            self.wait()
        self.role = self.answer["role"] = role

    def vote_for(self, server):
        self.vote = self.answer["vote"] = server
        self.save(term=self.term, vote=server)

    def enter(self, term):
        """Adopt a newer term, which clears the vote and the known leader (5.1)."""
        self.term = self.answer["term"] = term
        self.vote_for(None)
        self.leader = None
        self.become("follower")

    def commit_until(self, index):
        if index > self.commit:
            self.commit = self.answer["commit"] = index
        while self.applied < self.commit:
            self.applied += 1
            entry = self.entries_after(self.applied - 1)[0]
            self.answer.setdefault("apply", []).append({"index": self.applied, **entry})

    # Elections (section 5.2).

    def on_election_timer(self):
        self.wait()
        if self.role == "leader" or not self.may_stand():
            return
        self.term += 1
        self.answer["term"] = self.term
        self.vote_for(self.me)
        self.become("candidate")
        self.leader, self.votes = None, {self.me}
        for peer in self.peers():
            self.send(peer, type="RequestVote", last_index=self.last_index(), last_term=self.term_at(self.last_index()))
        self.count_votes()

    def may_stand(self):
        """Return whether this server may be a candidate. A removed one may until the change commits (diss. 4.2.2)."""
        index, servers = self.configuration()
        return self.me in servers or (index > self.commit and self.me in self.configuration(index - 1)[1])

    def on_request_vote(self, candidate, asked):
        mine = self.term_at(self.last_index()), self.last_index()
        is_up_to_date = (asked["last_term"], asked["last_index"]) >= mine
        granted = asked["term"] == self.term and self.vote in (None, candidate) and is_up_to_date
        if granted:
            self.vote_for(candidate)
            self.wait()
        self.send(candidate, type="RequestVoteReply", granted=granted)

    def on_request_vote_reply(self, voter, reply):
        if self.role == "candidate" and reply["term"] == self.term and reply["granted"]:
            self.votes.add(voter)
            self.count_votes()

    def count_votes(self):
        servers = self.servers()
        if 2 * len(self.votes & set(servers)) > len(servers):
            self.become("leader")
            self.leader = self.me
            self.next = {peer: self.last_index() + 1 for peer in self.peers()}
            self.match = dict.fromkeys(self.peers(), 0)
            self.set_timer(election=None)
            self.append({"term": self.term})

    # Replication (section 5.3).

    def append(self, entry):
        self.replace_after(self.last_index(), [entry])
        self.on_heartbeat_timer()
        self.advance_commit()

    def on_heartbeat_timer(self):
        if self.role == "leader":
            self.set_timer(heartbeat=self.heartbeat)
            for peer in self.peers():
                self.replicate(peer)

    def replicate(self, peer):
        before = self.next.setdefault(peer, self.last_index() + 1) - 1
        if before < self.snapshot["index"]:
            self.send(peer, type="InstallSnapshot", last=self.snapshot)
            return
        entries = self.entries_after(before)
        prev = {"prev_index": before, "prev_term": self.term_at(before)}
        self.send(peer, type="AppendEntries", **prev, entries=entries, commit=self.commit)

    def on_append_entries(self, leader, asked):
        if not self.follow(leader, asked):
            self.send(leader, type="AppendEntriesReply", success=False, match=0)
            return
        before, entries = asked["prev_index"], asked["entries"]
        if before < self.snapshot["index"]:
            # Entries up to the snapshot are committed, so they match the leader's.
            entries = entries[self.snapshot["index"] - before :]
            before = self.snapshot["index"]
        if before > self.last_index() or (before == asked["prev_index"] and self.term_at(before) != asked["prev_term"]):
            self.send(leader, type="AppendEntriesReply", success=False, match=min(before - 1, self.last_index()))
            return
        for index, entry in enumerate(entries, before + 1):
            if index > self.last_index() or self.term_at(index) != entry["term"]:
                self.replace_after(index - 1, entries[index - before - 1 :])
                break
        match = before + len(entries)
        self.commit_until(min(asked["commit"], match))
        self.send(leader, type="AppendEntriesReply", success=True, match=match)

    def follow(self, leader, asked):
        """Accept the sender as leader and restart the election timer. Return False if its term is stale."""
        if asked["term"] < self.term:
            return False
        self.become("follower")
        self.leader = leader
        self.wait()
        return True

    def on_append_entries_reply(self, peer, reply):
        if self.role != "leader" or reply["term"] != self.term or peer not in self.next:
            return
        if reply["success"]:
            self.match[peer] = max(self.match.get(peer, 0), reply["match"])
            self.next[peer] = self.match[peer] + 1
            self.advance_commit()
        elif reply["match"] + 1 < self.next[peer]:
            self.next[peer] = max(self.match.get(peer, 0), reply["match"]) + 1
            self.replicate(peer)

    def advance_commit(self):
        """Commit the highest index that a majority has, if its entry is from the current term (5.4.2)."""
        servers = self.servers()
        held = sorted([self.last_index() if server == self.me else self.match.get(server, 0) for server in servers])
        index = held[(len(held) - 1) // 2]
        if index > self.commit and self.term_at(index) == self.term:
            self.commit_until(index)
            at, servers = self.configuration()
            if at <= self.commit and self.me not in servers:
                self.become("follower")

    def on_request(self, command):
        if self.role == "leader":
            self.append({"term": self.term, "command": command})
        else:
            self.answer["not_leader"] = self.leader

    # Snapshots (section 7).

    def on_snapshot(self, index, data):
        if index > self.snapshot["index"]:
            log, term, servers = self.entries_after(index), self.term_at(index), self.configuration(index)[1]
            self.keep_snapshot({"index": index, "term": term, "servers": servers, "data": data}, log)

    def keep_snapshot(self, snapshot, log):
        self.snapshot, self.log = snapshot, log
        self.save(snapshot=snapshot, log=log)
        self.tell_snapshot()
        self.answer["log"] = {"from": snapshot["index"] + 1, "entries": log}

    def on_install_snapshot(self, leader, asked):
        if not self.follow(leader, asked):
            self.send(leader, type="InstallSnapshotReply", success=False, match=0)
            return
        last = asked["last"]
        if last["index"] > self.commit:
            agrees = last["index"] <= self.last_index() and self.term_at(last["index"]) == last["term"]
            self.keep_snapshot(last, self.entries_after(last["index"]) if agrees else [])
            self.commit = self.applied = self.answer["commit"] = last["index"]
            self.answer["restore"] = {"index": last["index"], "data": last["data"]}
        self.send(leader, type="InstallSnapshotReply", success=True, match=last["index"])

    # Membership (diss. 4.1).

    def on_change(self, servers):
        at, now = self.configuration()
        is_settled = at <= self.commit and self.term_at(self.commit) == self.term
        if self.role == "leader" and is_settled and len(set(now) ^ set(servers)) == 1:
            self.append({"term": self.term, "servers": servers})

    # Dispatch.

    def on_message(self, sender, message):
        if message["term"] > self.term:
            self.enter(message["term"])
        handle = {
            "RequestVote": self.on_request_vote,
            "RequestVoteReply": self.on_request_vote_reply,
            "AppendEntries": self.on_append_entries,
            "AppendEntriesReply": self.on_append_entries_reply,
            "InstallSnapshot": self.on_install_snapshot,
            "InstallSnapshotReply": self.on_append_entries_reply,
        }
        handle[message["type"]](sender, message)


def react(server, told):
    """Handle one input and return the answer as JSON."""
    if "timer" in told:
        server.on_election_timer() if told["timer"] == "election" else server.on_heartbeat_timer()
    elif "receive" in told:
        server.on_message(told["receive"]["from"], told["receive"]["message"])
    elif "request" in told:
        server.on_request(told["request"])
    elif "snapshot" in told:
        server.on_snapshot(told["snapshot"]["index"], told["snapshot"]["data"])
    elif "change" in told:
        server.on_change(told["change"])
    answer, server.answer = server.answer, {}
    return json.dumps(answer)


def main():
    server = None
    for line in sys.stdin:
        told = json.loads(line)
        if "start" in told:
            server = Server(told["start"])
        print(react(server, told), flush=True)


main()
