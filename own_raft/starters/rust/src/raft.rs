//! Your Raft. Fill in the handlers, one stage of BRIEFS.md at a time.

// Remove this line once the handlers use their arguments.
#![allow(unused_variables)]

use std::time::Duration;

use crate::*;

/// One Raft server. Add the fields that you need, such as the votes or nextIndex.
#[derive(Debug)]
pub struct Raft {
    pub config: Config,
    /// The term, vote, role, log and commit index, which the tests read after each handler.
    pub state: State,
    /// The actions that the handlers have asked for.
    pub effects: Effects,
    /// The time on this server's clock, which the caller sets before each handler.
    pub now: Duration,
    /// The leader of the current term, if this server has heard from it.
    leader_id: Option<ServerId>,
}

impl Raft {
    /// Starts a server with what it last saved, or with `Disk::default()` the first time.
    pub fn new(config: Config, disk: Disk, now: Duration) -> Self {
        let effects = Effects::default();
        // TODO: Start the election timer.
        Self {
            config,
            state: State::new(disk.current_term, disk.voted_for, disk.log),
            effects,
            now,
            leader_id: None,
        }
    }

    /// Handles a timer that has expired. It runs again only if you set it again.
    pub fn on_timer(&mut self, timer: Timer) {
        match timer {
            Timer::Election => self.on_election_timer(),
            Timer::Heartbeat => self.on_heartbeat_timer(),
        }
    }

    /// Handles a message from another server.
    pub fn on_message(&mut self, from: ServerId, message: Message) {
        // TODO: Become a follower if `message.term()` is newer (5.1).
        match message {
            Message::RequestVote(request) => self.on_request_vote(from, request),
            Message::RequestVoteReply(reply) => self.on_request_vote_reply(from, reply),
            Message::AppendEntries(request) => self.on_append_entries(from, request),
            Message::AppendEntriesReply(reply) => self.on_append_entries_reply(from, reply),
            Message::InstallSnapshot(request) => self.on_install_snapshot(from, request),
            Message::InstallSnapshotReply(reply) => self.on_install_snapshot_reply(from, reply),
        }
    }

    // Elections (5.2)

    /// Starts an election, because the timeout has passed without a message from a leader.
    fn on_election_timer(&mut self) {}

    fn on_request_vote(&mut self, from: ServerId, request: RequestVote) {}

    fn on_request_vote_reply(&mut self, from: ServerId, reply: RequestVoteReply) {}

    /// Sends the leader's next heartbeat.
    fn on_heartbeat_timer(&mut self) {}

    // Replication (5.3)

    /// Handles a client's command.
    pub fn on_request(&mut self, command: String) {
        if self.state.role() == Role::Leader {
            // TODO: Append the command to the log, and replicate it.
        } else {
            self.effects.not_leader(self.leader_id);
        }
    }

    fn on_append_entries(&mut self, from: ServerId, request: AppendEntries) {}

    fn on_append_entries_reply(&mut self, from: ServerId, reply: AppendEntriesReply) {}

    // Snapshots (section 7)

    /// Stores `data` in place of the log up to `index`. Needs [`Effects::want_snapshots`].
    pub fn on_snapshot(&mut self, index: Index, data: String) {}

    fn on_install_snapshot(&mut self, from: ServerId, request: InstallSnapshot) {}

    fn on_install_snapshot_reply(&mut self, from: ServerId, reply: InstallSnapshotReply) {}

    // Membership (dissertation 4.1)

    /// Changes the cluster to `servers`, or refuses by doing nothing. Needs [`Effects::want_changes`].
    pub fn on_change(&mut self, servers: Vec<ServerId>) {}
}
