import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import raft.protocol.Protocol;
import raft.protocol.SourceLines;

/** The program that {@code orbital-raft test} starts for each server. */
public final class Main {
    public static void main(String[] arguments) throws IOException {
        // The tests read stdout, so System.out.println has to write to stderr.
        var answers = new OutputStreamWriter(System.out, UTF_8);
        System.setOut(System.err);

        try {
            new Protocol().serve(new BufferedReader(new InputStreamReader(System.in, UTF_8)), answers);
        } catch (RuntimeException | Error failure) {
            SourceLines.printStackTrace(failure);
            System.exit(1);
        }
    }
}
