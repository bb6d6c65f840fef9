// A Raft server as a deterministic state machine, without sockets, threads or clocks.
#pragma once

#include <map>
#include <set>

#include "effects.hpp"
#include "state.hpp"

// One server. The caller passes each event to a handler, and then carries out the effects that it has queued.
class Raft {
public:
    Raft(const Config& config, const Disk& disk, Duration now);

    void on_timer(Timer timer);
    void on_message(ServerId from, const Message& message);
    void on_request(const std::string& command);
    void on_snapshot(Index index, const std::string& data);
    void on_change(const std::vector<ServerId>& servers);

    const Config config;
    // The term, vote, role, log and commit index, which the tests read after each handler.
    State state;
    // The actions that the handlers have asked for.
    Effects effects;
    // The time on this server's clock, which the caller sets before each handler.
    Duration now;

private:
    void on_election_timer();
    void on_heartbeat_timer();
    void on_request_vote(ServerId from, const RequestVote& request);
    void on_request_vote_reply(ServerId from, const RequestVoteReply& reply);
    void on_append_entries(ServerId from, const AppendEntries& request);
    void on_append_entries_reply(ServerId from, const AppendEntriesReply& reply);
    void on_install_snapshot(ServerId from, const InstallSnapshot& request);
    void on_install_snapshot_reply(ServerId from, const InstallSnapshotReply& reply);

    // The leader of the current term, if this server has heard from it.
    std::optional<ServerId> leader_id;
    // Add the members that you need, such as the votes or nextIndex.
};
