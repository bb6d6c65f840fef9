// Examples of unit tests: call a handler, and then inspect the state and the effects.
#include "../raft.hpp"

#include <cassert>
#include <iostream>

using namespace std::chrono_literals;

constexpr ServerId S1{1}, S2{2}, S3{3};

// Starts S1 in a cluster of three, and discards the effects of the start.
Raft start(const Disk& disk) {
    Config config{.id = S1, .servers = {S1, S2, S3}, .election_timeout = {150ms, 300ms}, .heartbeat_interval = 50ms};
    Raft raft(config, disk, 0ms);
    raft.effects.take();
    return raft;
}

void restarted_server_remembers_its_vote() {
    Raft raft = start({.current_term = 3, .voted_for = S2});

    assert(raft.state.current_term() == 3);
    assert(raft.state.voted_for() == S2);
}

void follower_redirects_client() {
    Raft raft = start({});

    raft.on_request("put x 1");

    assert(std::holds_alternative<effect::NotLeader>(raft.effects.take().at(0)));
    assert(raft.state.log().empty());
}

int main() {
    restarted_server_remembers_its_vote();
    follower_redirects_client();
    std::cout << "ok\n";
}
