import java.util.ArrayList;
import java.util.List;

/** Your part: what a server does when something happens to it. Everything that follows goes into `answer`. */
public class Raft {
    /** What follows from the input that is being handled; the loop sends it and empties it. */
    public Answer answer = new Answer();

    private final Start start;
    // Persistent state on all servers (Figure 2): save whatever changes, and find it in `start.disk`.
    private long term;
    private String vote;
    private List<Json> log = new ArrayList<>();

    /** A new process. Set the election timer here, and report your state: term, vote, role and log. */
    public Raft(Start start) {
        this.start = start;
    }

    /** No leader was heard for as long as the election timeout: stand for election (5.2). */
    public void onElectionTimer() {}

    /** It is time for the leader's next heartbeat (5.2). */
    public void onHeartbeatTimer() {}

    /** A timer of your own ran out. The time is in answer.now. */
    public void onOtherTimer(String name) {}

    /** A message of another server arrived, as it was sent (5.2, 5.3). */
    public void onMessage(String from, Json message) {}

    /**
     * A client asks for something. Store the text as it is, and apply it when it is committed (5.3).
     * If you do not lead, say who does with answer.notLeader. The client asks that server next.
     */
    public void onRequest(String command) {}

    /** The state after an index, to be kept in place of the log up to there (7). Comes only if you ask for "snapshot". */
    public void onSnapshot(long index, String data) {}

    /** These servers are to be the cluster (6, dissertation 4.1). Comes only if you ask for "change". To refuse, do nothing. */
    public void onChange(List<String> servers) {}
}
