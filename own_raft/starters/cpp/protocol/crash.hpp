// The lines that a crash names, because C++20 has no stack traces.
#pragma once

#include <signal.h>
#include <unistd.h>

#include <charconv>
#include <string_view>

#include "call_stack.hpp"
#include "source_lines.hpp"

namespace protocol {

// Prints without allocating or locking, which a signal handler must not do.
inline void print_last_caller(int signal) {
    auto print = [](std::string_view text) { return write(STDERR_FILENO, text.data(), text.size()); };
    if (last_caller.line() > 0) {
        char digits[16];
        print("The crash was at or after ");
        print(last_caller.file_name());
        print(":");
        print({digits, std::to_chars(digits, std::end(digits), last_caller.line()).ptr});
        print("\n");
    }
    print_call_stack();
    raise(signal);
}

// Handles failed assertions, uncaught exceptions and memory errors, unless a sanitizer already does.
inline void report_crashes() {
    prepare_call_stack();
#ifdef _WIN32
    for (int number : {SIGABRT, SIGFPE, SIGILL, SIGSEGV}) {
        signal(number, print_last_caller);
    }
#else
    for (int signal : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV, SIGTRAP}) {
        struct sigaction action {};
        sigaction(signal, nullptr, &action);
        if (action.sa_handler == SIG_DFL) {
            action.sa_handler = print_last_caller;
            action.sa_flags = SA_RESETHAND;
            sigaction(signal, &action, nullptr);
        }
    }
#endif
}

}  // namespace protocol
