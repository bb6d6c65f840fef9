// Leader election for the Rust starter. Save this file as src/raft.rs.

use crate::json::Json;
use crate::protocol::{Answer, Start};
use std::collections::BTreeSet;

pub struct Raft {
    pub answer: Answer,
    start: Start,
    term: i64,
    vote: Option<String>,
    role: &'static str,
    votes: BTreeSet<String>,
}

impl Raft {
    pub fn start(start: Start) -> Raft {
        let vote = start.disk["vote"].text();
        let mut raft = Raft {
            answer: Answer::default(),
            term: start.disk["term"].number(),
            vote: if vote.is_empty() { None } else { Some(vote.into()) },
            role: "follower",
            votes: BTreeSet::new(),
            start,
        };
        raft.wait();
        raft.report();
        raft
    }

    /// Wait for a leader, for as long as the election timeout.
    fn wait(&mut self) {
        let (least, most) = self.start.election_timeout;
        self.answer.set_timer("election", least, most);
    }

    fn report(&mut self) {
        self.answer.tell("term", self.term);
        self.answer.tell("role", self.role);
        self.answer.tell("vote", self.vote.as_deref());
    }

    /// Change the term or the role, and save what has to survive a crash (5.1, Figure 2).
    fn enter(&mut self, term: i64, role: &'static str, vote: Option<String>) {
        if self.role == "leader" {
            self.wait();
            self.answer.stop_timer("heartbeat");
        }
        (self.term, self.role, self.vote) = (term, role, vote);
        self.answer.save("term", term);
        self.answer.save("vote", self.vote.as_deref());
        self.report();
    }

    fn send_to_others(&mut self, message: Json) {
        for server in self.start.servers.iter().filter(|server| **server != self.start.you) {
            self.answer.send(server, message.clone());
        }
    }

    pub fn on_election_timer(&mut self) {
        let me = self.start.you.clone();
        self.enter(self.term + 1, "candidate", Some(me.clone()));
        self.wait();
        self.votes = BTreeSet::from([me]);
        let ask = Json::object().with("type", "RequestVote").with("term", self.term);
        self.send_to_others(ask.with("lastLogIndex", 0).with("lastLogTerm", 0));
    }

    pub fn on_heartbeat_timer(&mut self) {
        self.answer.set_timer("heartbeat", self.start.heartbeat, self.start.heartbeat);
        let beat = Json::object().with("type", "AppendEntries").with("term", self.term).with("commit", 0);
        self.send_to_others(beat.with("prev_index", 0).with("prev_term", 0).with("entries", Vec::new()));
    }

    pub fn on_message(&mut self, from: &str, message: &Json) {
        if message["term"].number() > self.term {
            self.enter(message["term"].number(), "follower", None);
        }
        let is_current = message["term"].number() == self.term;
        match message["type"].text() {
            "RequestVote" => {
                let is_free = self.vote.is_none() || self.vote.as_deref() == Some(from);
                let granted = is_current && is_free;
                if granted {
                    self.enter(self.term, "follower", Some(from.into()));
                    self.wait();
                }
                let reply = Json::object().with("type", "RequestVoteReply").with("term", self.term);
                self.answer.send(from, reply.with("granted", granted));
            }
            "RequestVoteReply" if is_current && message["granted"].is_true() && self.role == "candidate" => {
                self.votes.insert(from.into());
                if 2 * self.votes.len() > self.start.servers.len() {
                    self.role = "leader";
                    self.answer.tell("role", "leader");
                    self.answer.stop_timer("election");
                    self.on_heartbeat_timer();
                }
            }
            "AppendEntries" if is_current => {
                if self.role != "follower" {
                    self.enter(self.term, "follower", self.vote.clone());
                }
                self.wait();
            }
            _ => {}
        }
    }

    pub fn on_request(&mut self, _command: &str) {}
    pub fn on_snapshot(&mut self, _index: i64, _data: &str) {}
    pub fn on_change(&mut self, _servers: Vec<String>) {}
}
