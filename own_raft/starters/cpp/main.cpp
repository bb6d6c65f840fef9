// The line protocol of `orbital-raft test`: one line of JSON for each input, and one in answer.
//
// You do not need to read or change this file, or the folder `protocol`.
#include <unistd.h>

#include <cstdio>
#include <iostream>
#include <memory>

#include "protocol/answer.hpp"
#include "protocol/crash.hpp"
#include "raft.hpp"

namespace protocol {

std::unique_ptr<Raft> start(const Json& settings, Duration now) {
    Config config{
        .id = decode<ServerId>(settings["you"]),
        .servers = decode<std::vector<ServerId>>(settings["servers"]),
        .election_timeout = decode<Timeout>(settings["election_timeout"]),
        .heartbeat_interval = decode<Duration>(settings["heartbeat"]),
        .seed = decode<std::uint64_t>(settings["random"]),
    };
    const Json& disk = settings["disk"];
    return std::make_unique<Raft>(config, disk.as<Json::Object>().empty() ? Disk{} : decode<Disk>(disk), now);
}

void handle(Raft& raft, const Json& input) {
    raft.now = decode<Duration>(input["now"]);
    if (const Json& received = input["receive"]) {
        raft.on_message(decode<ServerId>(received["from"]), decode<Message>(received["message"]));
    } else if (const Json& timer = input["timer"]) {
        raft.on_timer(decode<Timer>(timer));
    } else if (const Json& command = input["request"]) {
        raft.on_request(decode<std::string>(command));
    } else if (const Json& snapshot = input["snapshot"]) {
        raft.on_snapshot(decode<Index>(snapshot["index"]), decode<std::string>(snapshot["data"]));
    } else if (const Json& servers = input["change"]) {
        raft.on_change(decode<std::vector<ServerId>>(servers));
    }
}

// Passes each input to a server and writes its answer, until the inputs end.
void serve(std::istream& inputs, std::FILE* answers) {
    std::unique_ptr<Raft> raft;
    Reporter reporter;
    for (std::string line; std::getline(inputs, line);) {
        const Json input = JsonParser(line).read_value();
        if (const Json& settings = input["start"]) {
            raft = start(settings, decode<Duration>(input["now"]));
            reporter = {};
        } else if (!raft) {
            throw std::runtime_error("the first input must be start");
        }
        handle(*raft, input);
        last_caller = {};
        std::fprintf(answers, "%s\n", reporter.answer(raft->state, raft->effects).format().c_str());
        std::fflush(answers);
    }
}

}  // namespace protocol

int main() {
    // The tests read stdout, so std::cout and printf have to write to stderr.
    std::FILE* answers = fdopen(dup(STDOUT_FILENO), "w");
    dup2(STDERR_FILENO, STDOUT_FILENO);
    std::setvbuf(stdout, nullptr, _IONBF, 0);

    protocol::report_crashes();
    protocol::serve(std::cin, answers);
}
