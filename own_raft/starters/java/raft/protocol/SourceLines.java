package raft.protocol;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The lines of your code, such as "raft/Raft.java:40", that have set or produced each field of an answer. */
public final class SourceLines {
    private static final int MAX_PRINTED_CALLS = 20;

    private Map<String, Set<String>> places = new LinkedHashMap<>();

    /** Adds the line that is running. If that is in a helper, also adds the helper's caller. */
    public void record(String field) {
        for (var call : ownCalls(new Throwable(), 2)) {
            String folder = call.getClassName().substring(0, call.getClassName().lastIndexOf('.') + 1);
            places.computeIfAbsent(field, missing -> new LinkedHashSet<>())
                    .add(folder.replace('.', '/') + call.getFileName() + ":" + call.getLineNumber());
            if (call.getMethodName().startsWith("on")) {
                break;
            }
        }
    }

    /** Removes and returns the lines, by field. */
    Map<String, Set<String>> take() {
        var taken = places;
        places = new LinkedHashMap<>();
        return taken;
    }

    /** Prints an exception and its causes, without the starter's and Java's parts of the stack. */
    public static void printStackTrace(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            System.err.println(cause == failure ? cause : "Caused by: " + cause);
            for (var call : ownCalls(cause, MAX_PRINTED_CALLS)) {
                System.err.println("    at " + call);
            }
        }
    }

    private static List<StackTraceElement> ownCalls(Throwable throwable, int maxCalls) {
        var calls = new ArrayList<StackTraceElement>();
        for (var call : throwable.getStackTrace()) {
            if (calls.size() < maxCalls && call.getModuleName() == null && !isStarterClass(call.getClassName())) {
                calls.add(call);
            }
        }
        return calls;
    }

    private static boolean isStarterClass(String name) {
        return name.startsWith("raft.protocol.") || List.of("Main", "raft.State", "raft.Effects").contains(name);
    }
}
