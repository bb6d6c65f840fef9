"""Figure 2 written out once more, and applied to the pictures, without the engine's rules."""

from dataclasses import asdict

from raft_core.practice import solve

PERSISTENT = ("current_term", "voted_for", "log")


def confirm(problem):
    previous = None
    for part, _ in solve(problem):
        before, field = asdict(part.picture.state), part.fields[0]
        before |= {"log": list(before["log"]), "votes": list(before["votes"])}
        assert max([before["current_term"], *before["log"]]) < 10
        if previous is not None:
            written = [before["current_term"]] * (len(before["log"]) - len(previous["log"]))
            assert before == previous | {"log": previous["log"] + written}
            assert bool(written) == ("A client has sent you" in part.question)
        state = before | {"match_index": dict(before["match_index"])}
        message = react(state, part.picture.incoming, field.server, field.peers)
        if state["role"] != "candidate":
            state["votes"] = []
        if state["role"] != "leader":
            state["match_index"] = {}
        answer = part.solution["answer"]
        assert answer["state"] == state
        assert answer["message"]["fields"] == message
        assert answer["saved"] == [name for name in PERSISTENT if message and state[name] != before[name]]
        previous = state


def react(state, incoming, name, peers):
    """Change the state, and return the fields of the reply or of RequestVote."""
    kind, log = incoming.title.split()[0], state["log"]
    last_term = log[-1] if log else 0
    if kind == "Crash":
        state.update(role="follower", commit_index=0)
        return {}
    if kind == "Election":
        state.update(role="candidate", current_term=state["current_term"] + 1, voted_for=name, votes=[])
        return {"term": state["current_term"], "lastLogIndex": len(log), "lastLogTerm": last_term}
    facts = {fact.label: fact.value for fact in incoming.facts}
    if facts["term"] > state["current_term"]:
        state.update(role="follower", current_term=facts["term"], voted_for=None)
    is_current = facts["term"] == state["current_term"]
    if kind == "RequestVote":
        up_to_date = (facts["lastLogTerm"], facts["lastLogIndex"]) >= (last_term, len(log))
        granted = is_current and up_to_date and state["voted_for"] in (None, incoming.source)
        if granted:
            state["voted_for"] = incoming.source
        return {"term": state["current_term"], "voteGranted": granted}
    if kind == "AppendEntries":
        return {"term": state["current_term"], "success": is_current and append(state, facts, list(incoming.entries))}
    if is_current and state["role"] == "candidate" and facts.get("voteGranted") == "true":
        state["votes"] = sorted({*state["votes"], incoming.source})
        if len(state["votes"]) + 1 > (len(peers) + 1) / 2:
            state.update(role="leader", match_index=dict.fromkeys(peers, 0))
    elif is_current and state["role"] == "leader" and facts.get("success") == "true":
        acknowledge(state, incoming.source, sum(incoming.note.values.values()))
    return {}


def append(state, facts, entries):
    state["role"] = "follower"
    log, previous = state["log"], facts["prevLogIndex"]
    if previous > len(log) or [0, *log][previous] != facts["prevLogTerm"]:
        return False
    if log[previous : previous + len(entries)] != entries:
        state["log"] = log[:previous] + entries
    if facts["leaderCommit"] > state["commit_index"]:
        state["commit_index"] = min(facts["leaderCommit"], previous + len(entries))
    return True


def acknowledge(state, follower, index):
    match = state["match_index"]
    match[follower] = max(match[follower], index)
    for candidate, term in enumerate(state["log"], 1):
        copies = 1 + sum(each >= candidate for each in match.values())
        if copies > (len(match) + 1) / 2 and term == state["current_term"]:
            state["commit_index"] = max(state["commit_index"], candidate)
