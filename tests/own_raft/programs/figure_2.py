"""Exactly Figure 2, as a student might write it: the paper's field names, no no-op and no client redirects."""

import json
import sys


class Server:
    """One Raft server."""

    def __init__(self, start):
        self.me, self.servers = start["you"], start["servers"]
        self.election_timeout, self.heartbeat = start["election_timeout"], start["heartbeat"]
        self.term, self.vote = start["disk"].get("term", 0), start["disk"].get("vote")
        self.log, self.role, self.votes = start["disk"].get("log", []), "follower", set()
        self.commit = self.applied = 0
        self.next_index, self.match_index = {}, {}
        self.answer = {}
        self.set_timer(election=self.election_timeout)
        self.tell(term=self.term, vote=self.vote, role=self.role, log={"from": 1, "entries": self.log})

    def save(self, **changed):
        self.answer.setdefault("write", {}).update(changed)

    def send(self, to, **message):
        self.answer.setdefault("send", []).append({"to": to, "message": {"term": self.term, **message}})

    def set_timer(self, **after):
        self.answer.setdefault("timers", {}).update(after)

    def tell(self, **state):
        self.answer.update(state)

    def others(self):
        return [server for server in self.servers if server != self.me]

    def term_at(self, index):
        return self.log[index - 1]["term"] if index else 0

    def replace_after(self, index, entries):
        self.log = self.log[:index] + entries
        self.save(log=self.log)
        self.tell(log={"from": 1, "entries": self.log})

    def commit_until(self, index):
        self.commit = max(self.commit, index)
        while self.applied < self.commit:
            self.applied += 1
            entry = {"index": self.applied, **self.log[self.applied - 1]}
            self.answer.setdefault("apply", []).append(entry)

    def step_down(self, term):
        if self.role == "leader":
            self.set_timer(heartbeat=None, election=self.election_timeout)
        self.term, self.role = term, "follower"
        self.vote = None
        self.save(term=term, vote=self.vote)
        self.tell(term=term, role="follower", vote=self.vote)

    def on_election_timer(self):
        self.term, self.vote, self.role, self.votes = self.term + 1, self.me, "candidate", {self.me}
        self.save(term=self.term, vote=self.vote)
        self.tell(term=self.term, vote=self.vote, role=self.role)
        self.set_timer(election=self.election_timeout)
        last = {"lastLogIndex": len(self.log), "lastLogTerm": self.term_at(len(self.log))}
        for server in self.others():
            self.send(server, type="RequestVote", **last)

    def on_heartbeat_timer(self):
        self.set_timer(heartbeat=self.heartbeat)
        for server in self.others():
            before = self.next_index[server] - 1
            prev = {"prevLogIndex": before, "prevLogTerm": self.term_at(before)}
            self.send(server, type="AppendEntries", **prev, entries=self.log[before:], leaderCommit=self.commit)

    def on_request_vote(self, candidate, asked):
        mine = self.term_at(len(self.log)), len(self.log)
        granted = asked["term"] == self.term and self.vote in (None, candidate)
        granted = granted and (asked["lastLogTerm"], asked["lastLogIndex"]) >= mine
        if granted:
            self.vote = candidate
            self.save(vote=candidate)
            self.tell(vote=candidate)
            self.set_timer(election=self.election_timeout)
        self.send(candidate, type="RequestVoteReply", voteGranted=granted)

    def on_request_vote_reply(self, voter, reply):
        if self.role == "candidate" and reply["term"] == self.term and reply["voteGranted"]:
            self.votes.add(voter)
            if 2 * len(self.votes) > len(self.servers):
                self.role = "leader"
                self.tell(role="leader")
                self.set_timer(election=None)
                self.next_index = {server: len(self.log) + 1 for server in self.others()}
                self.match_index = dict.fromkeys(self.others(), 0)
                self.on_heartbeat_timer()

    def on_append_entries(self, leader, asked):
        if asked["term"] < self.term:
            self.send(leader, type="AppendEntriesReply", success=False, matchIndex=0)
            return
        self.role = "follower"
        self.tell(role="follower")
        self.set_timer(election=self.election_timeout)
        before, entries = asked["prevLogIndex"], asked["entries"]
        success = before <= len(self.log) and self.term_at(before) == asked["prevLogTerm"]
        match = before + len(entries) if success else 0
        if success:
            for index, entry in enumerate(entries, before + 1):
                if index > len(self.log) or self.term_at(index) != entry["term"]:
                    self.replace_after(index - 1, entries[index - before - 1 :])
                    break
            self.commit_until(min(asked["leaderCommit"], match))
        self.send(leader, type="AppendEntriesReply", success=success, matchIndex=match)

    def on_append_entries_reply(self, follower, reply):
        if self.role != "leader" or reply["term"] != self.term:
            return
        if not reply["success"]:
            self.next_index[follower] = max(1, self.next_index[follower] - 1)
            return
        self.match_index[follower] = max(self.match_index[follower], reply["matchIndex"])
        self.next_index[follower] = self.match_index[follower] + 1
        for index in range(self.commit + 1, len(self.log) + 1):
            held = 1 + sum(match >= index for match in self.match_index.values())
            if self.term_at(index) == self.term and 2 * held > len(self.servers):
                self.commit_until(index)

    def on_message(self, sender, message):
        if message["term"] > self.term:
            self.step_down(message["term"])
        handle = {
            "RequestVote": self.on_request_vote,
            "RequestVoteReply": self.on_request_vote_reply,
            "AppendEntries": self.on_append_entries,
            "AppendEntriesReply": self.on_append_entries_reply,
        }
        handle[message["type"]](sender, message)

    def on_request(self, command):
        if self.role == "leader":
            self.replace_after(len(self.log), [{"term": self.term, "command": command}])
            self.on_heartbeat_timer()


def react(server, told):
    """Handle one input and return the answer as JSON."""
    if "timer" in told:
        server.on_election_timer() if told["timer"] == "election" else server.on_heartbeat_timer()
    elif "receive" in told:
        server.on_message(told["receive"]["from"], told["receive"]["message"])
    elif "request" in told:
        server.on_request(told["request"])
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
