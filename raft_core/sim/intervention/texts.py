"""The messages for refused interventions. Each is a clause without a full stop."""

from raft_core.phrase import Text, Texts


class Refused(Texts):
    """Refusal messages."""

    runs_nothing_paused = Text("{server} is paused, so it can't do anything")
    runs_nothing_stopped = Text("{server} is stopped, so it can't do anything")
    input_not_asked_for = Text("the program that runs {server} did not ask for the input {input}")
    no_such_server = Text("there is no {server}; the cluster has {names}")
    operation_pending = Text("{client} is still waiting for the answer to {operation}")
    too_many_clients = Text("there are already {clients} clients")
    leases_need_stickiness = Text("leases require leader stickiness; set leader_stickiness=on")
    disk_hangs_already = Text("{server}'s disk is already hanging")
    disk_full_already = Text("{server}'s disk is already full")
    not_a_learner = Text("{server} is not a learner in {configuration}")
    not_a_member = Text("{server} is not in {configuration}")
    only_member_already = Text("{server} is already the only member of its cluster")
    no_leader = Text("there is no leader to ask")
    stopped_cannot_lead = Text("{server} is stopped; it cannot lead")
    one_voter_at_a_time = Text("a program can only add or remove one voter at a time, so it can't carry out “{change}”")
    nothing_to_compact = Text("{server} has applied nothing after index {index}; there is nothing to compact")
    members_unknown = Text("{server} does not know the members yet, and a snapshot must contain them")
    no_such_id = Text("no message with id={id} is in flight from {source} to {target}")
    no_such_message = Text("no {message} is in flight from {source} to {target}")
    delivered_by_hand = Text("with network=manual a message waits until it is delivered by hand")
    stopped_already = Text("{server} is already stopped")
    up_already = Text("{server} is running; only a stopped server can be restarted")
    up_keeps_disk = Text("{server} is running; stop it before you wipe its disk")
    blocked_by_disk = Text("{server} is waiting for its disk; with blocking_disk=on, its timers wait too")
    paused_already = Text("{server} is already paused")
    program_has_its_rules = Text("a program runs the servers, with its own rules")
    not_paused = Text("{server} is not paused")
    leader_has_no_election_timer = Text("{server} is the leader; it has no election timer")
    only_leaders_send_heartbeats = Text("{server} is {role}; only a leader sends heartbeats")
    not_settled = Text("the cluster didn't settle within {limit} steps")
