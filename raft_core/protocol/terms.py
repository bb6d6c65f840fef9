"""Terms (5.1): a server that hears of a newer one adopts it and returns to follower."""

from raft_core.event import TermChanged
from raft_core.ids import NOBODY
from raft_core.messages import Message
from raft_core.protocol.reasons import Because
from raft_core.reaction import Reaction


def observe_term(reaction: Reaction, message: Message) -> None:
    """Adopt a message's term if it is newer than the server's (Figure 2, rules for all servers)."""
    node = reaction.node
    stays = not reaction.rules.steps_down.holds(node, message)
    old, term = node.current_term, reaction.rules.observed_term.pick(node, message)
    if term == old:
        return
    node.voted_for = reaction.rules.vote_in_new_term.pick(node, message)
    node.current_term = term
    node.is_dirty = True
    reaction.events.append(TermChanged(node.id, old, term))
    if stays:
        return
    node.leader_id = NOBODY
    reaction.step_down(Because.saw_term, term)
