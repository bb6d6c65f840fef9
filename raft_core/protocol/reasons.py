"""The reasons that events give for giving up or keeping a role."""

from raft_core.phrase import Text, Texts


class Because(Texts):
    """Reasons in events.

    This English is fixed: the digest of a run covers its events, so saved traces would differ from their replay.
    """

    not_in_configuration = Text("the configuration of index {index} is without it")
    no_quorum_heard = Text("it did not hear a quorum for an election timeout")
    transfer_timed_out = Text("{target} did not take over within {timeout}")
    other_leader = Text("another leader of term {term} exists")
    recognizes_leader = Text("it recognizes the leader of term {term}")
    forced = Text("an operator forced a new configuration")
    saw_term = Text("it saw term {term}")
