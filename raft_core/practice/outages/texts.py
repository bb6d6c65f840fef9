"""The texts of the causes."""

from raft_core.phrase import Text, Texts


class Causes(Texts):
    """For each cause: its label, how it shows in general, and why it had its effect here."""

    leader_disk = Text("Slow disk on leader")
    leader_disk_sign = Text(
        "A slow disk on the leader shows up in its disk write times and as late heartbeats or an election."
    )
    leader_disk_why = Text("{server} does nothing else while it waits for its disk, so every commit waits too.")
    leader_stall_why = Text("{server} sent no heartbeats while it waited for its disk, so the others elected a leader.")
    slow_disk = Text("Slow disk on follower")
    slow_disk_sign = Text("A follower's slow disk shows up as consistently high disk write times.")
    slow_disk_spared = Text("The leader and a majority have fast disks, so no write waits for {server}.")
    slow_disk_needed = Text("Every majority includes one of {servers}, so every commit waits for a slow disk.")
    hanging_disk = Text("Hanging disk")
    hanging_disk_sign = Text("A hung disk never finishes a write. That server falls behind, but no sends fail.")
    hanging_disk_why = Text("{server} waits for a write that never ends, and handles nothing else.")
    flapping_link = Text("Link down and up")
    flapping_link_sign = Text(
        "A link that goes down and up shows up as failed sends that come and go, in both directions."
    )
    flapping_link_why = Text("While {server} is cut off, it starts elections. Its higher term then deposes the leader.")
    one_way_link = Text("One-way link")
    one_way_link_sign = Text("A one-way link shows up as failed sends in only one direction.")
    deaf_leader_why = Text("{server}'s heartbeats prevent elections, but no reply reaches it, so it can't commit.")
    deaf_follower_why = Text(
        "{server} can't hear any leader. Its own messages arrive, and their terms depose each leader."
    )
    mute_why = Text(
        "{server} hears from the leader and doesn't start an election. Without replies, the leader stops sending "
        "entries."
    )
    short_timeouts = Text("Timeouts too short")
    short_timeouts_sign = Text("Short timeouts cause elections even though no server, disk or link stands out.")
    short_timeouts_why = Text("The election timeout can expire between two heartbeats (§5.6).")
    slow_network = Text("Slow network")
    slow_network_sign = Text("A slow network shows up as a long round trip on every server.")
    slow_network_why = Text("Every commit needs a round trip to a majority (§5.3).")
    removed_server = Text("Removed server runs")
    removed_server_sign = Text("A removed server doesn't know of a leader and falls behind, even though no sends fail.")
    removed_server_why = Text(
        "No leader sends anything to {server}, which is no longer a member. Its elections depose each leader "
        "(dissertation §4.2.3)."
    )
    frequent_snapshots = Text("Too many snapshots")
    frequent_snapshots_sign = Text("Overly frequent snapshots show up on every server: one every few commits.")
    frequent_snapshots_why = Text("Each snapshot writes the whole state to disk and leaves almost no log (§7).")
    cannot_catch_up = Text("Endless catching up")
    cannot_catch_up_sign = Text("A follower that can't catch up keeps receiving snapshots, and stays behind.")
    cannot_catch_up_why = Text(
        "By the time {server} has received a snapshot over its slow link, the leader has discarded the entries that "
        "follow (§7)."
    )
    nothing = Text("Nothing is wrong")
    nothing_sign = Text("In a healthy cluster, every line stays steady.")
    nothing_why = Text("The cluster is healthy, so the user’s problem is somewhere else.")

    distant = Text("One anomaly was harmless: {server} is farther away than the others.")
    handover = Text("One anomaly was harmless: the first leader change was a planned handover.")
    compaction = Text("One anomaly was harmless: the servers take a snapshot now and then.")


class InEtcd(Texts):
    """The ways in which etcd prevents a fault that the problem shows under the names of its metrics."""

    removed_server = Text("etcd itself prevents this: it rejects messages from a removed member, which then exits.")
    disruption = Text("etcd itself prevents these elections: PreVote is on by default since version 3.5.")
    deaf_leader = Text("etcd itself handles this: a leader in this situation steps down.")
    short_timeouts = Text("etcd itself prevents this: it rejects an election timeout of less than five heartbeats.")
    cannot_catch_up = Text("etcd itself guards against this: it keeps its log while it sends a snapshot.")


class Notes(Texts):
    """The notes on the charts."""

    only_disk = Text("Only {server}'s disk became slow.")
    disks = Text("The disks on {servers} became slow.")
    leads = Text("{server} is the leader.")
    follows = Text("{server} only follows.")
    late_heartbeats = Text("Its heartbeats wait for the disk too.")
    replaced = Text("{server} was replaced as leader when its disk stalled.")
    commits_fast = Text("Commits are as fast as before.")
    commits_wait = Text("Every commit now waits for a slow write.")
    heartbeats_in_time = Text("The leader’s heartbeats are on time.")
    no_write = Text("{server} never finishes another write.")
    behind = Text("{server} falls further and further behind.")
    no_failures = Text("No send fails, so the links work.")
    comes_and_goes = Text("{server} keeps losing contact with the leader.")
    catches_up = Text("In between, {server} catches up.")
    own_sends_fail = Text("Its own sends fail too, but only sometimes.")
    only_own_sends_fail = Text("Only {server}'s sends fail.")
    only_others_fail = Text("The others' sends fail, but {server}'s don't.")
    keeps_leading = Text("{server} is still the leader: its heartbeats arrive.")
    keeps_following = Text("{server} is still a follower: it hears from the leader.")
    no_commits = Text("Nothing is committed.")
    never_led = Text("{server} never learns of a leader.")
    all_see_changes = Text("All servers see repeated leader changes.")
    nobody_behind = Text("No server falls behind.")
    round_trips = Text("Every round trip got longer.")
    disks_fast = Text("The disks are as fast as before.")
    snapshots = Text("Every server takes a snapshot every few commits.")
    same_load = Text("The load hasn't changed.")
    transfers = Text("{server} receives one snapshot after another.")
    stays_behind = Text("{server} is back, but stays behind.")
    far = Text("Its long round trip slows each transfer.")
