"""A brute-force model of the logs that Raft can reach. It shares no code with the search that it checks."""

from itertools import combinations_with_replacement, product


def reachable(current_terms, max_entries, *, loses_tail=False):
    """Return all reachable states, each as sorted pairs of a server's current term and log.

    With `loses_tail`, a leader may crash after it has sent entries and before it has stored them.
    """
    states = {tuple((last, ()) for last in sorted(current_terms))}
    for term in range(1, max(current_terms) + 1):
        states |= {after for state in states for after in after_term(state, term, max_entries, loses_tail)}
    return states


def after_term(state, term, max_entries, loses_tail):
    for last, own in set(state):
        votes = sum(each >= term and (log[-1:], len(log)) <= (own[-1:], len(own)) for each, log in state)
        if last < term or 2 * votes <= len(state):
            continue
        for count in range(max_entries - len(own) + 1):
            written = own + (term,) * count
            prefixes = [written[:length] for length in range(len(written) + 1)]
            choices = [
                [(each, log), *((each, sent) for sent in prefixes if each >= term and log[: len(sent)] != sent)]
                for each, log in state
            ]
            kept = prefixes[len(own) :] if loses_tail else [written]
            choices[state.index((last, own))] = [(last, log) for log in kept]
            yield from (tuple(sorted(after)) for after in product(*choices))


def well_formed(current_terms, max_entries):
    """Return all states in which terms never decrease along a log, and each term's entries follow one prefix."""
    states = {()}
    for last in sorted(current_terms):
        terms = range(1, last + 1)
        logs = [log for length in range(max_entries + 1) for log in combinations_with_replacement(terms, length)]
        states = {
            tuple(sorted([*state, (last, log)]))
            for state in states
            for log in logs
            if all(agree(log, other) for _, other in state)
        }
    return states


def agree(one, other):
    return all(one[: one.index(term)] == other[: other.index(term)] for term in set(one) & set(other))
