// Your own lines on the call stack. This needs glibc and addr2line, which comes with the linker, and prints nothing elsewhere.
#pragma once

#include <charconv>
#include <iterator>

#ifdef __GLIBC__
#include <execinfo.h>
#include <sys/wait.h>
#include <unistd.h>

extern "C" char __executable_start;
#endif

namespace protocol {

#ifdef __GLIBC__
// The first backtrace loads a library, which a signal handler must not do.
inline void prepare_call_stack() {
    void* frame;
    backtrace(&frame, 1);
}

inline void print_call_stack() {
    constexpr int max_frames = 32;
    void* frames[max_frames];
    char offsets[max_frames * 17 + 1] = {}, *end = offsets;
    for (int i = 0, count = backtrace(frames, max_frames); i < count; i++) {
        // A frame has the address that follows its call.
        auto offset = static_cast<char*>(frames[i]) - &__executable_start - 1;
        end = std::to_chars(end, std::end(offsets), static_cast<unsigned long>(offset), 16).ptr;
        *end++ = ' ';
    }
    const char* script =
        "addr2line -i -e /proc/$PPID/exe $0 2>/dev/null | grep -v '^/usr/\\|/protocol/\\|main.cpp\\|^??\\|:?' |"
        "sed 's|.*/|  at |; s| (discriminator.*||' | head -n 6 >&2";
    if (pid_t child = fork(); child == 0) {
        execl("/bin/sh", "sh", "-c", script, offsets, nullptr);
        _exit(1);
    } else if (child > 0) {
        waitpid(child, nullptr, 0);
    }
}
#else
inline void prepare_call_stack() {}
inline void print_call_stack() {}
#endif

}  // namespace protocol
