import java.util.List;
import java.util.TreeSet;

/** Leader election on the Java starter of 0.5.0. */
public class Raft {
    public Answer answer = new Answer();
    private final Start start;
    private final TreeSet<String> votes = new TreeSet<>();
    private long term;
    private String role, vote;

    public Raft(Start start) {
        this.start = start;
        become("follower", 0, null, true);
    }

    private void become(String newRole, long newTerm, String newVote, boolean restartsTimer) {
        if (restartsTimer) {
            answer.stopTimer("heartbeat");
            answer.setTimer("election", start.electionLeast, start.electionMost);
        }
        answer.tell("role", role = newRole);
        answer.tell("term", term = newTerm);
        answer.tell("vote", vote = newVote);
    }

    private void broadcast(String type) {
        for (String id : start.servers) {
            if (!id.equals(start.you)) answer.send(id, Json.object("type", type, "term", term));
        }
    }

    public void onElectionTimer() {
        become("candidate", term + 1, start.you, true);
        votes.clear();
        votes.add(start.you);
        broadcast("RequestVote");
    }

    public void onHeartbeatTimer() {
        answer.setTimer("heartbeat", start.heartbeat, start.heartbeat);
        broadcast("AppendEntries");
    }

    public void onMessage(String from, Json m) {
        if (m.get("term").number() > term) become("follower", m.get("term").number(), null, role.equals("leader"));
        boolean isCurrent = m.get("term").number() == term;
        if (m.get("type").text().equals("RequestVote")) {
            boolean granted = isCurrent && (vote == null || vote.equals(from));
            if (granted) become("follower", term, from, true);
            answer.send(from, Json.object("type", "RequestVoteReply", "term", term, "granted", granted));
        } else if (isCurrent && m.get("type").text().equals("AppendEntries")) {
            become("follower", term, vote, true);
        } else if (isCurrent && m.get("granted").isTrue() && role.equals("candidate")) {
            votes.add(from);
            if (votes.size() <= start.servers.size() / 2) return;
            become("leader", term, vote, false);
            answer.stopTimer("election");
            onHeartbeatTimer();
        }
    }

    public void onOtherTimer(String name) {}
    public void onRequest(String command) {}
    public void onSnapshot(long index, String data) {}
    public void onChange(List<String> servers) {}
}
