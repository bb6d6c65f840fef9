package raft.protocol;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import raft.*;

/**
 * The line protocol of {@code orbital-raft test}: one line of JSON for each input, and one in answer.
 *
 * <p>You do not need to read or change this package.
 */
public final class Protocol {
    /** One input. It has {@code now}, and one other component. */
    private record Input(
            Duration now,
            Start start,
            Timer timer,
            Received receive,
            String request,
            Snapshot snapshot,
            List<ServerId> change) {}

    private record Start(
            ServerId you,
            List<ServerId> servers,
            List<Duration> election_timeout,
            Duration heartbeat,
            long random,
            Disk disk) {
        Config config() {
            var timeout = new Timeout(election_timeout.get(0), election_timeout.get(1));
            return new Config(you, servers, timeout, heartbeat, random);
        }
    }

    private record Received(ServerId from, Message message) {}

    private record Snapshot(int index, String data) {}

    private Raft raft;
    private Reporter reporter;

    /** Passes each input to a server and writes its answer, until the inputs end. */
    public void serve(BufferedReader inputs, Writer answers) throws IOException {
        for (String line = inputs.readLine(); line != null; line = inputs.readLine()) {
            dispatch((Input) Codec.decode(Json.parse(line), Input.class));
            answers.append(Json.format(Codec.encode(reporter.answer(raft)))).append('\n').flush();
        }
    }

    private void dispatch(Input input) {
        if (input.start != null) {
            raft = new Raft(input.start.config(), input.start.disk, input.now);
            reporter = new Reporter();
        } else if (raft == null) {
            throw new IllegalStateException("the first input must be start");
        }
        raft.now = input.now;
        if (input.receive != null) {
            raft.onMessage(input.receive.from, input.receive.message);
        } else if (input.timer != null) {
            raft.onTimer(input.timer);
        } else if (input.request != null) {
            raft.onRequest(input.request);
        } else if (input.snapshot != null) {
            raft.onSnapshot(input.snapshot.index, input.snapshot.data);
        } else if (!input.change.isEmpty()) {
            raft.onChange(input.change);
        }
    }
}
