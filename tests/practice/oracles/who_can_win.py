"""Section 5.4.1 applied directly to the picture, without the engine's rules."""


def confirm(problem):
    logs = {row.name: row.log for row in problem.picture.rows}

    def grants(voter, candidate):
        voter_term, candidate_term = (log[-1] if log else 0 for log in (voter, candidate))
        return candidate_term > voter_term or (candidate_term == voter_term and len(candidate) >= len(voter))

    votes = {name: sum(grants(other, log) for other in logs.values()) for name, log in logs.items()}
    assert problem.solution == {"answer": [name for name in logs if votes[name] > len(logs) / 2]}
