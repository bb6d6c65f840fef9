"""A leader's timers: heartbeats, check-quorum and leadership transfer (5.2, dissertation 6.2, 3.10)."""

from raft_core.event import TransferEnded, TransferStarted
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.messages import TimeoutNow
from raft_core.protocol.election import campaign
from raft_core.protocol.quorums import confirmed, tally
from raft_core.protocol.reasons import Because
from raft_core.protocol.replication import send_heartbeat, send_what_is_due
from raft_core.protocol.terms import observe_term
from raft_core.reaction import Reaction
from raft_core.role import NEVER, Leader
from raft_core.rules.candidates import BY_TRANSFER
from raft_core.rules.handover import Target, Waiting


def on_leader_timer(reaction: Reaction, _: None) -> None:
    """Handle an expired leader deadline."""
    node = reaction.node
    if NEVER < node.transfer_deadline_us <= reaction.now_us:
        _give_transfer_up(reaction)
    elif NEVER < node.quorum_deadline_us <= reaction.now_us:
        _check_quorum(reaction)
    else:
        on_heartbeat_timer(reaction, None)


def on_heartbeat_timer(reaction: Reaction, _: None) -> None:
    """Send a heartbeat to every peer (5.2), with any entries that are due."""
    role = reaction.node.role
    reaction.node.heartbeat_deadline_us = NEVER
    if isinstance(role, Leader):
        reaction.arm_heartbeat_timer()
        begin_round(reaction, role, role.round + 1)
        for peer in role.progress:
            send_heartbeat(reaction, role, peer)
        _order_if_ready(reaction, role)


def begin_round(reaction: Reaction, leader: Leader, number: int) -> None:
    """Start a heartbeat round, and drop the rounds before the last confirmed one (6.4.1)."""
    if number <= leader.round:
        return
    known, _ = confirmed(reaction, leader)
    kept = [(round_, start) for round_, start in leader.round_starts if round_ >= known]
    leader.round_starts = (*kept, (number, reaction.now_us))
    leader.round = number


def on_transfer(reaction: Reaction, target: ServerId) -> None:
    """Start a leadership transfer: refuse commands, update the target, and send it TimeoutNow (3.10)."""
    node, role = reaction.node, reaction.node.role
    if not reaction.rules.may_transfer.holds(node, Target(target)) or not isinstance(role, Leader):
        return
    role.transfer_to, role.timeout_sent, role.leases_void = target, False, True
    reaction.arm_transfer_timer()
    reaction.events.append(TransferStarted(node.id, target))
    send_what_is_due(reaction, role, target)
    _order_if_ready(reaction, role)


def go_on_with_transfer(reaction: Reaction) -> None:
    """Continue a leadership transfer after a reply, since the target may be up to date now."""
    if isinstance(reaction.node.role, Leader):
        _order_if_ready(reaction, reaction.node.role)


def on_timeout_now(reaction: Reaction, request: TimeoutNow) -> None:
    """Start an election immediately, without a pre-vote (3.10)."""
    node = reaction.node
    if request.term > node.current_term:
        observe_term(reaction, request)
    if reaction.rules.obeys_timeout_now.holds(node, request):
        node.election_deadline_us = NEVER
        reaction.arm_election_timer()
        if reaction.rules.may_campaign.holds(node, BY_TRANSFER):
            campaign(reaction, disrupts=True)


def _order_if_ready(reaction: Reaction, leader: Leader) -> None:
    node, target = reaction.node, leader.transfer_to
    if target == NOBODY or leader.timeout_sent or target not in leader.progress:
        return
    if leader.progress[target].match_index == node.log.last_index:
        leader.timeout_sent = True
        reaction.send(TimeoutNow(node.id, target, node.current_term))


def _give_transfer_up(reaction: Reaction) -> None:
    node, role = reaction.node, reaction.node.role
    began_us, node.transfer_deadline_us = node.transfer_deadline_us - reaction.least_timeout_us, NEVER
    if not isinstance(role, Leader) or role.transfer_to == NOBODY:
        return
    waiting = Waiting(reaction.now_us - began_us, reaction.least_timeout_us)
    if reaction.rules.gives_transfer_up.holds(node, waiting):
        reason = Because.transfer_timed_out(target=SERVER_NAMES[role.transfer_to], timeout=waiting.timeout)
        reaction.events.append(TransferEnded(node.id, role.transfer_to, reason))
        role.transfer_to = NOBODY


def _check_quorum(reaction: Reaction) -> None:
    """Step down unless a quorum has replied within the minimum election timeout (6.2)."""
    node, role = reaction.node, reaction.node.role
    node.quorum_deadline_us = NEVER
    if not isinstance(role, Leader) or not reaction.options.check_quorum:
        return
    since = reaction.now_us - reaction.least_timeout_us
    heard = [peer for peer, progress in role.progress.items() if progress.heard_at_us > since]
    if reaction.rules.stays_in_office.holds(node, tally(reaction, node.current_term, sorted([node.id, *heard]))):
        _, heard_us = confirmed(reaction, role)
        node.quorum_deadline_us = min(heard_us, reaction.now_us) + reaction.least_timeout_us
    else:
        reaction.step_down(Because.no_quorum_heard)
