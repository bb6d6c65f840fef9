// The state and the methods that Rust listings use, like `Server` in listing_runs.py. test_listings.py fills in the names of the fields.
pub use std::cmp::{max, min};
pub use Sent::*;

#[derive(Clone, Copy, PartialEq)]
pub enum Role { Follower, Candidate, Leader }

#[derive(Clone, Copy)]
pub struct Entry { pub term: usize }

#[derive(Clone, Copy)]
pub enum Sent { VoteReply(usize, bool), AppendReply(usize, bool, usize), VoteRequest(usize, usize, usize, usize) }

pub struct Message {
    pub sender: usize, pub candidate_id: usize, pub leader_id: usize, pub term: usize,
    pub last_log_index: usize, pub prev_log_index: usize, pub last_log_term: usize, pub prev_log_term: usize,
    pub success: bool, pub vote_granted: bool, pub leader_commit: usize, pub entry_count: usize, pub entries: Vec<Entry>,
}
pub type RequestVote = Message;
pub type RequestVoteReply = Message;
pub type AppendEntries = Message;
pub type AppendEntriesReply = Message;

pub struct Server {
    pub id: usize, pub size: usize, pub $role: Role, pub $term: usize, pub $vote: Option<usize>, pub $commit: usize,
    pub log: Vec<Entry>, pub votes: Vec<usize>, pub $match: Vec<usize>, pub next_index: Vec<usize>, pub leader_id: Option<usize>,
    disk: Vec<usize>, sent: [usize; 5],
}

impl Server {
    fn terms(&self) -> Vec<usize> { self.log.iter().map(|entry| entry.term).collect() }
    fn persistent(&self) -> Vec<usize> { [vec![self.$term, self.$vote.unwrap_or(0)], self.terms()].concat() }
    pub fn persist(&mut self) { self.disk = self.persistent(); }
    pub fn send(&mut self, _: usize, message: Sent) {
        let (a, b, c) = match message {
            VoteReply(term, granted) => (term, granted as usize, 0),
            AppendReply(term, success, index) => (term, success as usize, index * success as usize),
            VoteRequest(term, _, index, last_term) => (term, index, last_term),
        };
        self.sent = [1, (self.disk == self.persistent()) as usize, a, b, c];
    }
    pub fn last_index(&self) -> usize { self.log.len() }
    pub fn last_term(&self) -> usize { self.term_at(self.log.len()) }
    pub fn term_at(&self, index: usize) -> usize { self.log.get(index.wrapping_sub(1)).map_or(0, |entry| entry.term) }
    pub fn truncate_after(&mut self, index: usize) { self.log.truncate(index); }
    pub fn peers(&self) -> Vec<usize> { (2..=self.size).collect() }
    pub fn reset_progress(&mut self) { self.$match.fill(0); }
    pub fn store_entries(&mut self, request: &Message) {
        let previous = request.prev_log_index;
        if let Some(at) = (0..request.entry_count).find(|&at| self.term_at(previous + at + 1) != request.entries[at].term) {
            self.log.truncate(previous + at);
            self.log.extend(&request.entries[at..]);
        }
        self.$commit = max(self.$commit, min(request.leader_commit, previous + request.entry_count));
    }
    pub fn advance_commit_index(&mut self) {
        let mut indices = [&[self.log.len()], &self.$match[2..]].concat();
        indices.sort();
        let index = indices[(self.size - 1) / 2];
        if self.term_at(index) == self.$term { self.$commit = max(self.$commit, index); }
    }
    pub fn reset_election_timer(&mut self) {}
    pub fn send_heartbeats(&mut self) {}
    pub fn send_entries(&mut self, _: usize) {}
    pub fn apply_committed(&mut self) {}
}

/// Run a handler on each line of `cases`, and print the results.
pub fn run(cases: &str, handler: fn(&mut Server, &Message)) {
    for case in cases.lines() {
        let numbers = std::cell::RefCell::new(case.split(' ').map(|word| word.parse::<usize>().unwrap()));
        let next = || numbers.borrow_mut().next().unwrap();
        let list = || (0..next()).map(|_| next()).collect::<Vec<_>>();
        let entries = || list().into_iter().map(|term| Entry { term }).collect::<Vec<_>>();
        let mut server = Server {
            id: 1, size: next(), $role: [Role::Follower, Role::Candidate, Role::Leader][next()], $term: next(),
            $vote: Some(next()).filter(|&vote| vote > 0), $commit: next(), log: entries(), votes: list(), $match: list(),
            next_index: vec![0; 10], leader_id: None, disk: vec![], sent: [0; 5],
        };
        server.persist();
        let (sender, term, index, index_term, flag, leader_commit, entries) = (next(), next(), next(), next(), next() > 0, next(), entries());
        let message = Message {
            sender, candidate_id: sender, leader_id: sender, term, last_log_index: index, prev_log_index: index,
            last_log_term: index_term, prev_log_term: index_term, success: flag, vote_granted: flag, leader_commit,
            entry_count: entries.len(), entries,
        };
        handler(&mut server, &message);
        server.votes.sort();
        let own: &[usize] = match server.$role { Role::Follower => &[], Role::Candidate => &server.votes, Role::Leader => &server.$match[2..] };
        let state = [server.$role as usize, server.$term, server.$vote.unwrap_or(0), server.$commit];
        println!("{:?}", [&state[..], &server.sent, &[server.log.len()], &server.terms(), own].concat());
    }
}
