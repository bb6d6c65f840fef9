// Leader election on the C++ starter of 0.5.0.
#include <set>

#include "protocol.hpp"

struct Raft {
    Answer answer;
    Start start;
    std::set<std::string> votes;
    int64_t term = 0;
    std::string role;
    Json vote;

    explicit Raft(const Start &start) : start(start) { become("follower", 0, nullptr, true); }

    void become(std::string new_role, int64_t new_term, Json new_vote, bool restarts_timer) {
        if (restarts_timer) {
            answer.stop_timer("heartbeat");
            answer.set_timer("election", start.election_least, start.election_most);
        }
        answer.tell("role", role = new_role);
        answer.tell("term", term = new_term);
        answer.tell("vote", vote = new_vote);
    }

    void broadcast(const char *type) {
        for (const std::string &id : start.servers) {
            if (id != start.you) answer.send(id, Json::object({{"type", type}, {"term", term}}));
        }
    }

    void on_election_timer() {
        become("candidate", term + 1, start.you, true);
        votes = {start.you};
        broadcast("RequestVote");
    }

    void on_heartbeat_timer() {
        answer.set_timer("heartbeat", start.heartbeat, start.heartbeat);
        broadcast("AppendEntries");
    }

    void on_message(const std::string &from, const Json &m) {
        if (m["term"].number() > term) become("follower", m["term"].number(), nullptr, role == "leader");
        bool is_current = m["term"].number() == term;
        if (m["type"].text() == "RequestVote") {
            bool granted = is_current && (vote.is_null() || vote.text() == from);
            if (granted) become("follower", term, from, true);
            answer.send(from, Json::object({{"type", "RequestVoteReply"}, {"term", term}, {"granted", granted}}));
        } else if (is_current && m["type"].text() == "AppendEntries") {
            become("follower", term, vote, true);
        } else if (is_current && m["granted"].is_true() && role == "candidate") {
            votes.insert(from);
            if (votes.size() <= start.servers.size() / 2) return;
            become("leader", term, vote, false);
            answer.stop_timer("election");
            on_heartbeat_timer();
        }
    }

    void on_other_timer(const std::string &) {}
    void on_request(const std::string &) {}
    void on_snapshot(int64_t, const std::string &) {}
    void on_change(const std::vector<std::string> &) {}
};
