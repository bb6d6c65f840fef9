import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** The loop: one line of JSON in, one line of JSON out. */
public class Main {
    public static void main(String[] arguments) throws IOException {
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var out = new PrintStream(System.out, false, StandardCharsets.UTF_8);
        Raft raft = null;
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            Json told = Json.parse(line);
            if (told.has("start")) raft = new Raft(new Start(told.get("start")));
            raft.answer.now = told.get("now").number();
            if (told.get("timer").text().equals("election")) raft.onElectionTimer();
            else if (told.get("timer").text().equals("heartbeat")) raft.onHeartbeatTimer();
            else if (told.has("timer")) raft.onOtherTimer(told.get("timer").text());
            if (told.has("receive")) raft.onMessage(told.get("receive").get("from").text(), told.get("receive").get("message"));
            if (told.has("request")) raft.onRequest(told.get("request").text());
            if (told.has("snapshot")) raft.onSnapshot(told.get("snapshot").get("index").number(), told.get("snapshot").get("data").text());
            if (told.has("change")) raft.onChange(told.get("change").texts());
            out.print(raft.answer + "\n");
            out.flush();
            raft.answer = new Answer();
        }
    }
}
