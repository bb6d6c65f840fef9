"""One sentence for all the servers of which the same is true."""

from collections import defaultdict
from collections.abc import Mapping
from typing import Final

from raft_core.analysis.stalls.texts import Attempts, Stalls
from raft_core.ids import ServerId, server_names
from raft_core.phrase import Phrase, Value
from raft_core.quorum import Tally

_PLURALS: Final = {
    Stalls.down.key: Stalls.all_down,
    Stalls.paused.key: Stalls.all_paused,
    Stalls.disk_stopped.key: Stalls.all_disks_stopped,
    Stalls.alone.key: Stalls.all_alone,
    Stalls.reaches_too_few.key: Stalls.all_reach_too_few,
    Stalls.follows.key: Stalls.all_follow,
    Stalls.waits.key: Stalls.all_wait,
    Stalls.could_win.key: Stalls.all_could_win,
    Stalls.counts_votes.key: Stalls.all_count_votes,
    Stalls.follower_cut_off.key: Stalls.all_cut_off,
    Attempts.down.key: Attempts.all_down,
    Attempts.paused.key: Attempts.all_paused,
    Attempts.counted.key: Attempts.all_counted,
    Attempts.stored.key: Attempts.all_stored,
}
"""The text for a `group` of servers, by the key of the text for one. They must agree in its other fields."""


def group_sentences(sentences: Mapping[ServerId, Phrase]) -> dict[ServerId, Phrase]:
    """Return each server's sentence, reworded to include the other servers of which it is true."""
    groups: dict[tuple[str, tuple[tuple[str, Value], ...]], list[ServerId]] = defaultdict(list)
    for server, says in sentences.items():
        if plural := _PLURALS.get(says.key):
            shared = tuple((name, says.values[name]) for name in plural.fields if name != "group")
            groups[says.key, shared].append(server)
    grouped = dict(sentences)
    for (key, shared), servers in groups.items():
        if len(servers) > 1:
            grouped.update(dict.fromkeys(servers, _PLURALS[key](group=server_names(servers), **dict(shared))))
    return grouped


def merge_sentences(sentences: Mapping[ServerId, Phrase]) -> dict[Phrase, tuple[ServerId, ...]]:
    """Return each sentence of `group_sentences` once, with its servers."""
    merged: dict[Phrase, tuple[ServerId, ...]] = {}
    for server, says in group_sentences(sentences).items():
        merged[says] = (*merged.get(says, ()), server)
    return merged


def describe_count(tally: Tally) -> str:
    """Return a count as a phrase, which tells the new voters from the old during joint consensus."""
    if len(tally.counts) != 2:
        return tally.words
    (new, old), (new_needed, old_needed) = tally.counts, tally.needed
    return Stalls.joint_count(new=new, new_needed=new_needed, old=old, old_needed=old_needed)
