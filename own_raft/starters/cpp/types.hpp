// The types of terms, servers, timers and entries, and the contents of the disk.
#pragma once

#include <array>
#include <chrono>
#include <compare>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <ostream>
#include <string>
#include <variant>
#include <vector>

#include "protocol/record.hpp"

// A term. The first election is in term 1. An int converts to it but an Index does not, so the two cannot be swapped.
class Term {
public:
    constexpr Term() = default;
    constexpr Term(std::same_as<int> auto number) : number_(number) {}
    constexpr explicit Term(std::int64_t number) : number_(number) {}

    constexpr std::int64_t number() const { return number_; }
    constexpr Term operator+(int count) const { return Term(number_ + count); }
    constexpr Term operator-(int count) const { return Term(number_ - count); }
    constexpr Term& operator++() { return *this = *this + 1; }
    constexpr auto operator<=>(const Term&) const = default;

private:
    std::int64_t number_ = 0;
};

inline std::ostream& operator<<(std::ostream& out, Term term) { return out << term.number(); }

// A position in the log. The first entry has index 1, and 0 stands for the empty log. It is signed, like std::ssize.
using Index = std::ptrdiff_t;

using Duration = std::chrono::microseconds;

// The number of a server. ServerId{2} is S2 in the tests' output.
enum class ServerId {};

inline std::ostream& operator<<(std::ostream& out, ServerId id) { return out << 'S' << static_cast<int>(id); }

// A server's role (5.1). Only a Raft with pre-votes needs PreCandidate.
enum class Role { Follower, PreCandidate, Candidate, Leader };
inline constexpr std::array role_names{"follower", "pre_candidate", "candidate", "leader"};

// A server's timers. You can add your own, at the end of both lists.
enum class Timer { Election, Heartbeat };
inline constexpr std::array timer_names{"election", "heartbeat"};

// The range from which a timer's duration is drawn.
struct Timeout {
    Duration min{};
    Duration max{};
};

// The settings that a server starts with.
struct Config {
    ServerId id{};
    // The first servers of the cluster, including this one. It is empty if this one joins later.
    std::vector<ServerId> servers;
    Timeout election_timeout;
    Duration heartbeat_interval{};
    // A seed, in case you want random numbers of your own.
    std::uint64_t seed = 0;
};

// The empty entry with which a leader may begin its term (section 8).
struct NoOp {
    bool operator==(const NoOp&) const = default;
};

// A client's command.
struct Command {
    std::string text;
    bool operator==(const Command&) const = default;
};

// A new set of servers (dissertation 4.1).
struct Configuration {
    std::vector<ServerId> servers;
    bool operator==(const Configuration&) const = default;
};

// An entry of the log. The tests know these fields, so it cannot have others.
struct Entry {
    Term term = 0;
    std::variant<NoOp, Command, Configuration> payload;
    bool operator==(const Entry&) const = default;
};

// Everything that survives a crash. Add fields as you need them, such as a snapshot, and list them in RECORD.
struct Disk {
    Term current_term = 0;
    std::optional<ServerId> voted_for;
    std::vector<Entry> log;
    RECORD(Disk, current_term, voted_for, log)
};
