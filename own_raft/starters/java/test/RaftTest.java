package test;

import static raft.ServerId.*;

import java.time.Duration;
import java.util.List;
import raft.*;

/** Examples of unit tests: call a handler, and then inspect the state and the effects. Run them with -ea. */
public final class RaftTest {
    public static void main(String[] arguments) {
        restartedServerRemembersItsVote();
        followerRedirectsClient();
        System.out.println("ok");
    }

    static void restartedServerRemembersItsVote() {
        var raft = start(3, S2);

        assert raft.state.currentTerm() == 3;
        assert raft.state.votedFor() == S2;
    }

    static void followerRedirectsClient() {
        var raft = start(0, null);

        raft.onRequest("put x 1");

        assert raft.effects.take().equals(List.of(new Effect.NotLeader(null)));
        assert raft.state.log().isEmpty();
    }

    /** Starts S1 in a cluster of three, and discards the effects of the start. */
    static Raft start(long savedTerm, ServerId savedVote) {
        var timeout = new Timeout(Duration.ofMillis(150), Duration.ofMillis(300));
        var config = new Config(S1, List.of(S1, S2, S3), timeout, Duration.ofMillis(50), 1);
        var raft = new Raft(config, new Disk(savedTerm, savedVote, List.of()), Duration.ZERO);
        raft.effects.take();
        return raft;
    }
}
