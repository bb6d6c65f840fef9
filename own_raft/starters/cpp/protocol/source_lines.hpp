// The lines of your code that a failure names.
#pragma once

#include <source_location>
#include <utility>
#include <vector>

// As a default argument, Caller::current() is the line of the call.
using Caller = std::source_location;

namespace protocol {

class Reporter;

// The latest line that is known to have run in the current handler. It is global for the sake of a signal handler.
inline Caller last_caller;

// The lines that have set or produced each field of an answer.
class SourceLines {
public:
    void record(const char* field, Caller caller) {
        last_caller = caller;
        lines_.emplace_back(field, caller);
    }

    auto take() { return std::exchange(lines_, {}); }

private:
    std::vector<std::pair<const char*, Caller>> lines_;
};

}  // namespace protocol
