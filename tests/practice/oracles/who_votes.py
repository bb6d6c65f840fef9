"""The RequestVote box of Figure 2 applied directly to the picture."""


def confirm(problem):
    message = problem.picture.message
    request = {fact.label: fact.value for fact in message.facts}
    granted = []
    for row in problem.picture.rows:
        state = {fact.label: fact.value for fact in row.facts}
        if row.name == message.source or request["term"] < state["currentTerm"]:
            continue
        if request["term"] == state["currentTerm"] and state["votedFor"] not in {"none", message.source}:
            continue
        if not row.log or (request["lastLogTerm"], request["lastLogIndex"]) >= (row.log[-1], len(row.log)):
            granted.append(row.name)
    assert problem.solution == {"answer": granted}
