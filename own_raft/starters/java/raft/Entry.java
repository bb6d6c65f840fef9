package raft;

import java.util.List;

/** An entry of the log. The tests know these components, so it cannot have others. */
public sealed interface Entry {
    long term();

    /** A client's command. */
    record Command(long term, String command) implements Entry {}

    /** The empty entry with which a leader may begin its term (section 8). */
    record NoOp(long term) implements Entry {}

    /** A new set of servers (dissertation 4.1). */
    record Configuration(long term, List<ServerId> servers) implements Entry {}
}
