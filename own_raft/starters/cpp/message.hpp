// The messages of Figures 2 and 13.
//
// You can add fields and messages. List each field in RECORD, and each message in Message. A field may be an integer,
// a bool, a std::string, a Term, a Duration, a ServerId, an Entry, another struct with a RECORD, or a std::optional,
// std::vector or std::set of these. Keep the existing names, because the tests use them to compare messages with the
// paper.
#pragma once

#include "types.hpp"

// A candidate's request for a vote (5.2).
struct RequestVote {
    Term term = 0;
    ServerId candidate_id{};
    Index last_log_index = 0;
    Term last_log_term = 0;
    RECORD(RequestVote, term, candidate_id, last_log_index, last_log_term)
};

struct RequestVoteReply {
    Term term = 0;
    bool vote_granted = false;
    RECORD(RequestVoteReply, term, vote_granted)
};

// A leader's request to store entries (5.3). Without entries, it is a heartbeat.
struct AppendEntries {
    Term term = 0;
    ServerId leader_id{};
    Index prev_log_index = 0;
    Term prev_log_term = 0;
    std::vector<Entry> entries;
    Index leader_commit = 0;
    RECORD(AppendEntries, term, leader_id, prev_log_index, prev_log_term, entries, leader_commit)
};

struct AppendEntriesReply {
    Term term = 0;
    bool success = false;
    // The index of the request's last entry, or 0 after a refusal. Figure 2 does without it, because the caller of an
    // RPC knows which request a reply belongs to.
    Index match_index = 0;
    RECORD(AppendEntriesReply, term, success, match_index)
};

// A leader's snapshot, in one piece, for a follower that needs discarded entries (section 7).
struct InstallSnapshot {
    Term term = 0;
    ServerId leader_id{};
    Index last_included_index = 0;
    Term last_included_term = 0;
    // The configuration as of the snapshot's last entry.
    std::vector<ServerId> servers;
    std::string data;
    RECORD(InstallSnapshot, term, leader_id, last_included_index, last_included_term, servers, data)
};

struct InstallSnapshotReply {
    Term term = 0;
    // The request's last_included_index, or 0 after a refusal.
    Index match_index = 0;
    RECORD(InstallSnapshotReply, term, match_index)
};

using Message = std::variant<RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, InstallSnapshot,
                             InstallSnapshotReply>;

// Returns the term that a message carries.
inline Term term_of(const Message& message) {
    return std::visit([](const auto& alternative) { return alternative.term; }, message);
}

// Calls the handler that takes a variant's value. It does not compile unless every alternative has a handler.
template <typename Variant, typename... Handlers>
auto dispatch(const Variant& variant, Handlers... handlers) {
    struct Overloaded : Handlers... {
        using Handlers::operator()...;
    };
    return std::visit(Overloaded{handlers...}, variant);
}
