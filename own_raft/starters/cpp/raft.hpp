// Your part: what a server does when something happens to it. Everything that follows goes into `answer`.
#pragma once

#include "protocol.hpp"

class Raft {
public:
    Answer answer;  // what follows from the input that is being handled; the loop sends it and empties it

    // A new process. Set the election timer here, and report your state: term, vote, role and log.
    explicit Raft(const Start &start) : start(start) {}

    // No leader was heard for as long as the election timeout: stand for election (5.2).
    void on_election_timer() {}

    // It is time for the leader's next heartbeat (5.2).
    void on_heartbeat_timer() {}

    // A timer of your own ran out. The time is in `answer.now`.
    void on_other_timer(const std::string &name) {}

    // A message of another server arrived, as it was sent (5.2, 5.3).
    void on_message(const std::string &from, const Json &message) {}

    // A client asks for something. Store the text as it is, and apply it when it is committed (5.3).
    // If you do not lead, say who does with answer.not_leader. The client asks that server next.
    void on_request(const std::string &command) {}

    // The state after `index`, to be kept in place of the log up to there (7). Comes only if you ask for "snapshot".
    void on_snapshot(int64_t index, const std::string &data) {}

    // These servers are to be the cluster (6, dissertation 4.1). Comes only if you ask for "change". To refuse, do nothing.
    void on_change(const std::vector<std::string> &servers) {}

private:
    Start start;
    // Persistent state on all servers (Figure 2): save whatever changes, and find it in `start.disk`.
    int64_t term = 0;
    std::string vote;
    std::vector<Json> log;
};
