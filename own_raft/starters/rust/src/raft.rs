//! Your part: what a server does when something happens to it. Everything that follows goes into `self.answer`.

#![allow(unused_variables, dead_code)] // until you use all of it

use crate::json::Json;
use crate::protocol::{Answer, Start};

pub struct Raft {
    /// What follows from the input that is being handled. The loop sends it and empties it.
    pub answer: Answer,
    me: String,
    servers: Vec<String>,
    election_timeout: (i64, i64),
    heartbeat: i64,
    // Persistent state on all servers (Figure 2): `self.answer.save(..)` whatever changes, and find it in `start.disk`.
    term: i64,
    vote: Option<String>,
    log: Vec<Json>,
}

impl Raft {
    /// A new process. Set the election timer here, and report your state: term, vote, role and log.
    pub fn start(start: Start) -> Raft {
        Raft {
            answer: Answer::default(),
            me: start.you,
            servers: start.servers,
            election_timeout: start.election_timeout,
            heartbeat: start.heartbeat,
            term: 0,
            vote: None,
            log: Vec::new(),
        }
    }

    /// No leader was heard for as long as the election timeout: stand for election (5.2).
    pub fn on_election_timer(&mut self) {}

    /// It is time for the leader's next heartbeat (5.2).
    pub fn on_heartbeat_timer(&mut self) {}

    /// A timer of your own ran out. The time is in `self.answer.now`.
    pub fn on_other_timer(&mut self, name: &str) {}

    /// A message of another server arrived, as it was sent (5.2, 5.3).
    pub fn on_message(&mut self, from: &str, message: &Json) {}

    /// A client asks for something. Store the text as it is, and apply it when it is committed (5.3).
    /// If you do not lead, say who does with `self.answer.not_leader(..)`. The client asks that server next.
    pub fn on_request(&mut self, command: &str) {}

    /// The state after `index`, to be kept in place of the log up to there (7). Report it with `tell_snapshot`.
    /// Comes only if the first answer asks for it: `answer.want(&["snapshot", "change"])`.
    pub fn on_snapshot(&mut self, index: i64, data: &str) {}

    /// These servers are to be the cluster (6, dissertation 4.1). Comes only if you ask for "change". To refuse, do nothing.
    pub fn on_change(&mut self, servers: Vec<String>) {}
}
