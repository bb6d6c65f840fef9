"""The sheet of rules: Raft as a few statements in plain words, each with the variants that replace it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any, Final

from app.common.languages import ENGLISH, Words
from app.learning.explain.ideas import IDEAS
from app.learning.explain.rulebook import source_words, variant_document
from raft_core.analysis.facts.reach import leaders_of
from raft_core.explore.challenge import RuleChallenge, derive_challenge
from raft_core.explore.demonstration import list_scripts, run_demonstration
from raft_core.phrase import Text, Texts
from raft_core.script.format import format_script
from raft_core.script.run import run_silently
from raft_core.settings import format_setting
from raft_core.trace.document import settings_document
from raft_core.variant import VARIANTS


class Statements(Texts):
    """The rules, as instructions to a server."""

    timeout = Text("If you don't hear from a leader for a random time, start an election in a new term.")
    one_vote = Text("Vote at most once per term.")
    up_to_date = Text("Vote only for a candidate whose log is at least as up to date as yours.")
    majority = Text("Become leader only if more than half of the servers voted for you in this term.")
    terms = Text("Become a follower when you see a higher term. Reject requests from a lower one.")
    append_only = Text("As leader, only append to your log, and keep sending each follower what it's missing.")
    consistency = Text("Accept entries only if you have the entry that comes before them.")
    conflicts = Text("Delete entries only from the first one that conflicts with the leader's.")
    commit = Text("Commit an entry once a majority has stored it. Don't tell the client OK before that.")
    own_term = Text("Count copies only for entries from your own term. Older entries commit with them.")
    apply = Text("Apply only committed entries, in order, and apply each command only once.")
    persistence = Text("Keep your term, your vote and your log through a crash.")
    write_first = Text("Write to disk before you reply, and before you count yourself.")
    reads = Text("Answer a read only when you know that you have applied every committed write.")
    changes = Text("Change one voter at a time, or require both the old and the new majority.")
    voters = Text("Count only the voters in the latest configuration in your log.")


class Headings(Texts):
    """The titles of the sheet's sections, and of the groups that are folded under a rule."""

    elections = Text("Elections")
    logs = Text("Logs")
    commits = Text("Commits")
    crashes = Text("Crashes")
    reads_and_members = Text("Reads and membership")
    rare = Text("Rarer mistakes")
    snapshots = Text("With snapshots")
    sessions = Text("With client sessions")
    pre_votes = Text("With PreVote")
    leases = Text("With leases")


@dataclass(slots=True, frozen=True)
class SheetLine:
    """A rule with the names of its variants, the most instructive one first. `folded` has further ones by heading."""

    says: Text
    source: str
    variants: str
    folded: Mapping[Text, str] = field(default_factory=dict)


SUGGESTED: Final = "votes_for_any_log"
"""The variant to try first. It loses a write in three servers, with one partition and one crash."""

SHEET: Final[Mapping[Text, tuple[SheetLine, ...]]] = {
    Headings.elections: (
        SheetLine(
            Statements.timeout,
            "5.2",
            "equal_timeouts waits_after_refusing operator_failover",
            {
                Headings.rare: "never_gives_transfer_up",
                Headings.pre_votes: "pre_vote_ignores_log leader_grants_pre_vote silent_to_old_pre_candidates",
            },
        ),
        SheetLine(
            Statements.one_vote,
            "5.2",
            "votes_twice keeps_vote_in_new_term",
            {Headings.rare: "clears_vote_under_leader leaves_own_vote_free refuses_repeated_request"},
        ),
        SheetLine(
            Statements.up_to_date,
            "5.4.1",
            "votes_for_any_log compares_log_length_only compares_last_term_only",
            {Headings.rare: "wants_term_and_length compares_with_commit_index refuses_equal_logs"},
        ),
        SheetLine(
            Statements.majority,
            "5.2",
            "half_is_enough counts_old_votes",
            {Headings.rare: "counts_votes_twice promise_counts_as_vote"},
        ),
        SheetLine(
            Statements.terms,
            "5.1",
            "accepts_old_leaders never_steps_down",
            {Headings.rare: "silent_to_old_leaders ignores_term_in_reply", Headings.snapshots: "term_from_snapshot"},
        ),
    ),
    Headings.logs: (
        SheetLine(
            Statements.append_only,
            "5.3",
            "leader_drops_its_tail backs_up_one_by_one",
            {
                Headings.rare: "never_probes_full_window next_index_goes_back",
                Headings.snapshots: "misses_its_snapshot never_leaves_snapshot_mode",
            },
        ),
        SheetLine(
            Statements.consistency,
            "5.3",
            "skips_consistency_check checks_index_only",
            {Headings.snapshots: "appends_compacted_again mixes_snapshots"},
        ),
        SheetLine(
            Statements.conflicts,
            "5.3",
            "keeps_conflicting_entries truncates_always",
            {
                Headings.rare: "checks_first_entry_only",
                Headings.snapshots: "snapshot_drops_suffix installs_old_snapshot snapshot_keeps_conflict",
            },
        ),
    ),
    Headings.commits: (
        SheetLine(
            Statements.commit,
            "5.3",
            "commits_alone match_when_sent waits_for_all",
            {
                Headings.rare: "acks_whole_log match_from_refusal believes_old_acks keeps_old_match "
                "calls_unknown_refused match_index_goes_back"
            },
        ),
        SheetLine(Statements.own_term, "5.4.2", "counts_old_terms stuck_on_old_terms"),
        SheetLine(
            Statements.apply,
            "5.3, 8",
            "applies_uncommitted skips_in_batches",
            {
                Headings.rare: "commits_own_tail trusts_leader_commit commit_goes_back",
                Headings.sessions: "forgets_sessions revives_expired_session expires_by_own_clock",
                Headings.snapshots: "snapshot_of_unapplied snapshot_without_sessions",
            },
        ),
    ),
    Headings.crashes: (
        SheetLine(
            Statements.persistence,
            "Figure 2",
            "forgets_vote forgets_term loses_log_tail",
            {Headings.rare: "saves_vote_separately"},
        ),
        SheetLine(
            Statements.write_first,
            "Figure 2",
            "ack_before_fsync votes_before_fsync",
            {Headings.rare: "counts_itself_before_fsync counts_own_vote_before_fsync"},
        ),
    ),
    Headings.reads_and_members: (
        SheetLine(
            Statements.reads,
            "8",
            "reads_without_asking reads_before_own_commit follower_reads_alone",
            {
                Headings.rare: "reads_before_applying believes_old_heartbeats reuses_read_round forgets_waiting_reads",
                Headings.leases: "lease_ignores_drift lease_from_answer votes_under_lease lease_outlives_transfer",
            },
        ),
        SheetLine(
            Statements.changes,
            "6",
            "changes_many_at_once overlapping_changes",
            {Headings.rare: "changes_before_own_commit joint_union leaves_joint_early leaves_joint_repeatedly"},
        ),
        SheetLine(
            Statements.voters,
            "6",
            "removed_leader_counts_itself etcd_configuration learners_count",
            {
                Headings.rare: "keeps_truncated_configuration elects_the_removed leaves_before_commit "
                "refuses_strangers",
                Headings.snapshots: "snapshot_forgets_configuration",
            },
        ),
    ),
}


@cache
def sheet_document(words: Words = ENGLISH) -> dict[str, Any]:
    """Return the sheet, and each variant with the kind of harm that its demonstration shows."""
    scripts = list_scripts()
    return {
        "suggested": SUGGESTED,
        "sections": [
            {"title": words(title()), "rules": [_line_document(line, words) for line in lines]}
            for title, lines in SHEET.items()
        ],
        "variants": {
            name: {**variant_document(variant, words), "harm": scripts[name].parent.name if name in scripts else None}
            for name, variant in VARIANTS.items()
        },
    }


@cache
def demonstration_document(script: Path, words: Words = ENGLISH) -> dict[str, Any]:
    """Return a variant's demonstration and challenge. A harm without a violation of safety is one of liveness."""
    shown = run_demonstration(script)
    return {
        "script": shown.script,
        "start": shown.start,
        "position": shown.end,
        "says": shown.harm and words(shown.harm),
        "property": shown.finding.property if shown.finding else shown.harm and "liveness",
        "culprits": shown.culprits,
        "challenge": challenge_document(derive_challenge(script)) | {"idea": words(IDEAS[script.stem]())},
    }


def challenge_document(challenge: RuleChallenge) -> dict[str, Any]:
    """Return a challenge as data, which the browser puts into words."""
    scenario, prepared = challenge.set_up.scenario, run_silently(challenge.set_up)
    world, records = prepared.session.world(prepared.branch), prepared.session.timeline.recorded(prepared.branch)
    return {
        "goal": challenge.goal,
        "set_up": format_script(challenge.set_up),
        "set_up_lines": {str(each.position): each.directive for each in records},
        "leader": next((each.node.name for each in leaders_of(world)), None),
        "moves": [move.directive for move in challenge.moves],
        "servers": len(scenario.servers) + len(scenario.learners),
        "settings": settings_document(scenario.settings),
        "needs": {key: format_setting(scenario.settings, key) for key in challenge.needs},
    }


def _line_document(line: SheetLine, words: Words) -> dict[str, Any]:
    return {
        "id": line.says.key.partition(".")[2],
        "says": words(line.says()),
        "source": f"§{line.source}" if line.source[0].isdigit() else source_words(line.source, words),
        "variants": line.variants.split(),
        "folded": [{"title": words(title()), "variants": names.split()} for title, names in line.folded.items()],
    }
