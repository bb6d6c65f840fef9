// The actions that a handler can ask for.
#pragma once

#include <utility>

#include "message.hpp"
#include "protocol/source_lines.hpp"

// The actions. The method of Effects with the same name describes each.
namespace effect {
struct Send { ServerId to; Message message; };
struct Save { Disk disk; };
struct SetTimer { Timer timer; Timeout timeout; };
struct StopTimer { Timer timer; };
struct Apply { Index index; Entry entry; };
struct Restore { Index index; std::string data; };
struct NotLeader { std::optional<ServerId> leader; };
struct Want { std::string input; };
}  // namespace effect

using Effect = std::variant<effect::Send, effect::Save, effect::SetTimer, effect::StopTimer, effect::Apply,
                            effect::Restore, effect::NotLeader, effect::Want>;

// A queue of actions, each with the line that asked for it. Leave out the argument `caller`.
//
// They are carried out after the handler returns, once everything that was saved is on disk. So the order of save and
// send within a handler does not matter.
class Effects {
public:
    // Sends a message, which may be lost, delayed, reordered or duplicated.
    void send(ServerId to, Message message, Caller caller = Caller::current()) {
        push("send", effect::Send{to, std::move(message)}, caller);
    }

    // Replaces the contents of the disk, atomically.
    void save(Disk disk, Caller caller = Caller::current()) { push("write", effect::Save{std::move(disk)}, caller); }

    // Starts or restarts a timer, which then expires once. Its duration is drawn from a range.
    void set_timer(Timer timer, Timeout timeout, Caller caller = Caller::current()) {
        push("timers", effect::SetTimer{timer, timeout}, caller);
    }

    // Starts or restarts a timer with a fixed duration.
    void set_timer(Timer timer, Duration duration, Caller caller = Caller::current()) {
        set_timer(timer, Timeout{duration, duration}, caller);
    }

    // Stops a timer, if it is running.
    void stop_timer(Timer timer, Caller caller = Caller::current()) {
        push("timers", effect::StopTimer{timer}, caller);
    }

    // Applies a committed entry to the state machine. On the leader, this also answers the client.
    //
    // Apply every index once and in order, including no-ops and configurations.
    void apply(Index index, Entry entry, Caller caller = Caller::current()) {
        push("apply", effect::Apply{index, std::move(entry)}, caller);
    }

    // Loads a snapshot into the state machine: the leader's, or your own after a restart.
    void restore(Index index, std::string data, Caller caller = Caller::current()) {
        push("restore", effect::Restore{index, std::move(data)}, caller);
    }

    // Redirects the client whose request is being handled. Pass std::nullopt if no leader is known.
    void not_leader(std::optional<ServerId> leader, Caller caller = Caller::current()) {
        push("not_leader", effect::NotLeader{leader}, caller);
    }

    // Asks for calls of on_snapshot. Call it in Raft::Raft.
    void want_snapshots() { queue_.emplace_back(effect::Want{"snapshot"}); }

    // Asks for calls of on_change. Call it in Raft::Raft.
    void want_changes() { queue_.emplace_back(effect::Want{"change"}); }

    // Removes and returns the queued actions, in the order of the calls.
    std::vector<Effect> take() { return std::exchange(queue_, {}); }

private:
    friend class protocol::Reporter;

    void push(const char* field, auto action, Caller caller) {
        lines_.record(field, caller);
        queue_.emplace_back(std::move(action));
    }

    std::vector<Effect> queue_;
    protocol::SourceLines lines_;
};
