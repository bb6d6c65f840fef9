// The loop: one line of JSON in, one line of JSON out.
#include "raft.hpp"

#include <iostream>
#include <memory>

int main() {
    std::unique_ptr<Raft> raft;
    for (std::string line; std::getline(std::cin, line);) {
        const Json told = Json::parse(line);
        if (told.has("start")) raft = std::make_unique<Raft>(Start(told["start"]));
        raft->answer.now = told["now"].number();
        if (told["timer"].text() == "election") raft->on_election_timer();
        else if (told["timer"].text() == "heartbeat") raft->on_heartbeat_timer();
        else if (told.has("timer")) raft->on_other_timer(told["timer"].text());
        if (told.has("receive")) raft->on_message(told["receive"]["from"].text(), told["receive"]["message"]);
        if (told.has("request")) raft->on_request(told["request"].text());
        if (told.has("snapshot")) raft->on_snapshot(told["snapshot"]["index"].number(), told["snapshot"]["data"].text());
        if (told.has("change")) raft->on_change(told["change"].texts());
        std::cout << raft->answer.fields.str() << std::endl;
        raft->answer = Answer();
    }
}
