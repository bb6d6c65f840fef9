"""The table of texts for each event type. Add a row here for a new event."""

from collections.abc import Callable, Mapping
from typing import Any, Final, NamedTuple, TypeAlias

from raft_core import event as happened
from raft_core.descriptions.texts import Events
from raft_core.descriptions.values import value_of
from raft_core.event import Event
from raft_core.phrase import Phrase, Text

Choice: TypeAlias = Text | Callable[[Any], Text | None] | None
"""A fixed text, a function that selects the text for an event, or None for no text."""


class Telling(NamedTuple):
    """The texts for one event type. Placeholders name fields of the event, or derived fields from `values`.

    `sentence` is used in headlines, explanations and the lab. `line` is used in transcripts, which also supply
    {entries}, {why}, {commits}, {operation}, {answer} and {unsure}. `label` follows the server's name in diagrams.
    """

    sentence: Choice
    line: Choice = None
    label: Choice = None


def either(field: str, yes: Text | None, no: Text | None) -> Choice:
    """Select `yes` if the event's `field` is truthy, and `no` otherwise."""
    return lambda event: yes if getattr(event, field) else no


def by(field: str, texts: Mapping[str, Text]) -> Choice:
    """Select a text by the value of the event's `field`."""
    return lambda event: texts[getattr(event, field)]


def _vote_counted(event: happened.VoteCounted) -> Text:
    if not event.granted:
        return Events.refusal_arrived
    # Whether the vote counts, and how many are needed, depends on the configuration. The explanation covers that.
    return Events.has_own_vote if event.voter == event.server else Events.got_vote


def _client_moved(event: happened.ClientMoved) -> Text:
    if not event.unreached:
        return Events.client_unplaced
    return Events.client_placed if event.reached else Events.client_alone


_CLIENT_LOSS: Final = by("what", {"request": Events.request_lost, "reply": Events.reply_lost})
COMMITS: Final = Text("commits {range}")
COMMIT_IS: Final = Text("commit is {new}")

TABLE: Final[dict[type[Any], Telling]] = {
    happened.BecameLeader: Telling(
        # A server that an operator names has only its own vote, and an imported log may list none.
        lambda event: Events.leads if len(event.votes) > 1 else Events.leads_term,
        line=Text("{server} becomes leader of term {term}, elected by {votes}."),
        label=Text("becomes leader of term {term}"),
    ),
    happened.SteppedDown: Telling(
        Events.stepped_down,
        line=Text("{server} steps down: {reason}."),
        label=Text("steps down in term {term}"),
    ),
    happened.ElectionStarted: Telling(
        Events.stands,
        line=Text("{server} starts an election in term {term}."),
        label=Text("starts an election in term {term}"),
    ),
    happened.PreVoteStarted: Telling(
        Events.asks_for_pre_votes,
        line=Text("{server} asks whether it would be elected in term {term}."),
        label=Text("asks for pre-votes for term {term}"),
    ),
    happened.TransferStarted: Telling(
        Events.hands_over,
        line=Text("{server} begins to hand over to {target}."),
        label=Text("hands over to {target}"),
    ),
    happened.TransferEnded: Telling(
        Events.leads_on,
        line=Text("{server} remains leader: {reason}."),
        label=Text("remains leader; the transfer failed"),
    ),
    happened.ConfigurationAppended: Telling(
        Events.configuration_appended,
        line=Text("{server} uses configuration {members} now (index {index})."),
        label=Text("configuration {index}: {plain_members}"),
    ),
    happened.SnapshotTaken: Telling(
        Events.snapshot_taken,
        line=Text("{server} takes a snapshot up to index {index}, term {term}."),
        label=Text("takes a snapshot up to {index}"),
    ),
    happened.SnapshotStarted: Telling(
        Events.snapshot_sent,
        line=Text("{server} turns to its snapshot up to {index} for {follower}."),
    ),
    happened.SnapshotInstalled: Telling(
        Events.snapshot_installed,
        line=either(
            "kept",
            Text("{server} installs the snapshot up to index {index} and keeps its log after it."),
            Text("{server} installs the snapshot up to index {index} and discards its log."),
        ),
        label=Text("installs the snapshot up to {index}"),
    ),
    happened.ConfigurationRestored: Telling(
        Events.configuration_restored,
        line=Text("{server} uses configuration {members} now."),
    ),
    happened.ServerAdded: Telling(
        Events.added,
        line=Text("{server} is created, empty."),
        label=Text("is added"),
    ),
    happened.CandidateIgnored: Telling(
        Events.ignored_candidate,
        line=Text("{server} ignores {candidate}'s request: it has a leader (diss. 4.2.3)."),
        label=Text("ignores candidate {candidate}"),
    ),
    happened.VoteRefused: Telling(
        Events.refused_vote,
        line=Text("{server} refuses to vote for {candidate} in term {term}{why}."),
        label=Text("refuses to vote for {candidate} in term {term}"),
    ),
    happened.VoteGranted: Telling(
        Events.voted,
        line=Text("{server} votes for {candidate} in term {term}."),
        label=Text("votes for {candidate} in term {term}"),
    ),
    happened.CommitAdvanced: Telling(
        Events.knows_committed,
        line=Text("{server} {commits} {indices}: {entries}."),
        # In a log imported from another implementation, commitIndex can decrease.
        label=lambda event: COMMITS if event.new > event.old else COMMIT_IS,
    ),
    happened.EntriesTruncated: Telling(
        Events.removed,
        line=Text("{server} removes {indices}."),
        label=Text("removes {range}"),
    ),
    happened.EntriesRejected: Telling(
        Events.refused_entries,
        line=Text("{server} refuses entries after index {prev_log_index} from {leader}{why}."),
        label=Text("refuses entries after {prev_log_index}"),
    ),
    happened.VoteCounted: Telling(
        _vote_counted,
        line=either(
            "granted",
            Text("{server} counts {vote}: {votes} of the {needed} needed."),
            Text("{server} counts the refusal of {voter}."),
        ),
    ),
    happened.ServerCrashed: Telling(
        either("lost_entries", Events.crashed_and_lost, Events.crashed),
        line=either("lost_entries", Text("{server} loses {lost_entries:entry|entries} not yet on disk."), None),
        label=Text("crashes"),
    ),
    happened.ServerRestarted: Telling(Events.restarted, label=Text("restarts")),
    happened.ServerPaused: Telling(Events.paused, label=Text("is paused")),
    happened.ServerResumed: Telling(Events.resumed, label=Text("resumes")),
    happened.DiskWiped: Telling(Events.lost_disk, label=Text("loses its disk")),
    happened.DiskChanged: Telling(Events.disk_changed),
    happened.DiskStopped: Telling(
        by("how", {"full": Events.disk_full, "hang": Events.disk_hangs}),
        label=by("how", {"full": Text("has a full disk"), "hang": Text("has a disk that hangs")}),
    ),
    happened.ClockChanged: Telling(Events.clock_changed),
    happened.SettingChanged: Telling(Events.setting_changed),
    happened.LinkCut: Telling(Events.link_cut),
    happened.LinkHealed: Telling(Events.link_healed),
    happened.LinkChanged: Telling(Events.link_changed),
    happened.ClientMoved: Telling(_client_moved),
    happened.ClientMessageLost: Telling(_CLIENT_LOSS, line=_CLIENT_LOSS),
    happened.ClientCompleted: Telling(
        by("outcome", {"ok": Events.answered, "refused": Events.refused, "timeout": Events.gave_up}),
        line=by(
            "outcome",
            {
                "ok": Text("{client} has done {operation}{answer}."),
                "refused": Text("{client} is refused {operation} by {server}."),
                "timeout": Text("{client} gives up {operation}{unsure}."),
            },
        ),
    ),
    happened.ReadServed: Telling(
        by(
            "how",
            {
                "index": Events.read_by_leader,
                "follower": Events.read_by_follower,
                "lease": Events.read_under_lease,
                "local": Events.read_from_own_state,
            },
        ),
        line=Text("{server} answers the read of {client} ({how}, index {index})."),
    ),
    happened.ReadRegistered: Telling(
        Events.read_registered,
        line=Text("{server} notes read index {index} for {client}, to be confirmed by round {round}."),
    ),
    happened.SnapshotChunkStored: Telling(
        Events.chunk_stored,
        line=Text("{server} has {offset} pairs of the snapshot up to {index}."),
    ),
    happened.PreVoteAnswered: Telling(
        either("granted", Events.would_vote, Events.would_not_vote),
        line=either("granted", Events.would_vote, Text("{server} would not vote for {candidate} in term {term}{why}.")),
    ),
    happened.ClientInvoked: Telling(Events.asked),
    happened.ClientRedirected: Telling(
        either("leader", Events.redirected, Events.knows_no_leader),
        line=either(
            "leader",
            Text("{server} does not serve {client} and names {leader}."),
            Text("{server} does not serve {client} and knows no leader."),
        ),
    ),
    happened.ClientRetried: Telling(
        Events.asked_again,
        line=Text("{client} tries again, at {server}."),
    ),
    happened.EntriesAppended: Telling(
        Events.appended,
        line=Text("{server} appends {indices}: {entries}."),
        label=Text("appends {range}, up to term {term}"),
    ),
    happened.MatchAdvanced: Telling(
        Events.learned_match,
        line=Text("{server} knows {follower} to match up to {match_index}."),
    ),
    happened.TermChanged: Telling(
        Events.changed_term,
        line=Text("{server} moves on to term {new}."),
        label=Text("moves to term {new}"),
    ),
    happened.EntriesApplied: Telling(Events.applied),
    happened.MessageDropped: Telling(
        by(
            "reason",
            {
                "loss": Events.message_lost,
                "cut": Events.message_cut_off,
                "down": Events.message_to_stopped,
                "dropped": Events.message_dropped,
            },
        )
    ),
    happened.MessageDuplicated: Telling(
        Events.message_doubled,
        line=Text("There are two copies of the {message_type} now."),
    ),
    happened.MessageDelayed: Telling(Events.message_delayed),
    happened.MessageWaiting: Telling(
        Events.message_waits,
        line=Text("It waits until {target} resumes."),
    ),
    happened.WriteCompleted: Telling(Events.log_on_disk),
}
"""The texts for each event type that has any, most important type first."""

WEIGHT: Final = {kind: weight for weight, kind in enumerate(TABLE)}
"""The rank of each event type. Headlines prefer events with a lower rank."""


def text_for(choice: Choice, event: Event) -> Text | None:
    """Resolve a choice to the text for `event`."""
    return choice if choice is None or isinstance(choice, Text) else choice(event)


def tell(event: Event) -> Phrase | None:
    """Return the sentence for an event, or None if its type has none."""
    telling = TABLE.get(type(event))
    return filled(text_for(telling.sentence, event), event) if telling is not None else None


def label(event: Event) -> str | None:
    """Return the diagram label that follows the server's name, or None if the event has none."""
    telling = TABLE.get(type(event))
    return filled(text_for(telling.label, event), event) if telling is not None else None


def filled(text: Text | None, event: Event) -> Phrase | None:
    """Fill in a text with the values of an event."""
    return text(**{field: value_of(event, field) for field in text.fields}) if text is not None else None
