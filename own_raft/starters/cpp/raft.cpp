// Your Raft. Fill in the handlers, one stage of BRIEFS.md at a time.
#include "raft.hpp"

#include <algorithm>
#include <iostream>

// Starts a server with what it last saved, or with Disk{} the first time.
Raft::Raft(const Config& config, const Disk& disk, Duration now)
    : config(config), state(disk.current_term, disk.voted_for, disk.log), now(now) {
    // TODO: Start the election timer.
}

// Handles a timer that has expired. It runs again only if you set it again.
void Raft::on_timer(Timer timer) {
    switch (timer) {
    case Timer::Election:
        return on_election_timer();
    case Timer::Heartbeat:
        return on_heartbeat_timer();
    }
}

// Handles a message from another server.
void Raft::on_message(ServerId from, const Message& message) {
    // TODO: Become a follower if term_of(message) is newer (5.1).
    dispatch(message,
             [&](const RequestVote& request) { on_request_vote(from, request); },
             [&](const RequestVoteReply& reply) { on_request_vote_reply(from, reply); },
             [&](const AppendEntries& request) { on_append_entries(from, request); },
             [&](const AppendEntriesReply& reply) { on_append_entries_reply(from, reply); },
             [&](const InstallSnapshot& request) { on_install_snapshot(from, request); },
             [&](const InstallSnapshotReply& reply) { on_install_snapshot_reply(from, reply); });
}

// Elections (5.2)

// Starts an election, because the timeout has passed without a message from a leader.
void Raft::on_election_timer() {}

void Raft::on_request_vote(ServerId from, const RequestVote& request) {}

void Raft::on_request_vote_reply(ServerId from, const RequestVoteReply& reply) {}

// Sends the leader's next heartbeat.
void Raft::on_heartbeat_timer() {}

// Replication (5.3)

// Handles a client's command.
void Raft::on_request(const std::string& command) {
    if (state.role() != Role::Leader) {
        effects.not_leader(leader_id);
        return;
    }
    // TODO: Append the command to the log, and replicate it.
}

void Raft::on_append_entries(ServerId from, const AppendEntries& request) {}

void Raft::on_append_entries_reply(ServerId from, const AppendEntriesReply& reply) {}

// Snapshots (section 7)

// Stores `data` in place of the log up to `index`. Needs Effects::want_snapshots.
void Raft::on_snapshot(Index index, const std::string& data) {}

void Raft::on_install_snapshot(ServerId from, const InstallSnapshot& request) {}

void Raft::on_install_snapshot_reply(ServerId from, const InstallSnapshotReply& reply) {}

// Membership (dissertation 4.1)

// Changes the cluster to `servers`, or refuses by doing nothing. Needs Effects::want_changes.
void Raft::on_change(const std::vector<ServerId>& servers) {}
