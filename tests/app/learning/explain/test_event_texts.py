"""The browser shows the sentences and the reasons of the Why tab, under every variant."""

import json
import re
from collections import defaultdict, deque
from pathlib import Path

import pytest

from app.common.languages import ENGLISH
from app.lab.offline.imported_log import recording_of_log
from app.learning.explain.client_words import ClientWords
from app.learning.explain.deciding import reason_for
from app.learning.explain.sentences import about, event_sentence, headline
from raft_core import event as happened
from raft_core.analysis.facts.action_sentences import describe_action_at
from raft_core.rules import RAFT
from raft_core.rules.objections import ShortObjections
from raft_core.variant import VARIANTS
from raft_core.variant.choices import CHOICES
from tests.app.telling import broadcast_of, told
from tests.variants.scripts import SCRIPTS

SCENARIOS = Path(__file__).parents[3] / "scenarios"
REFUSING = ("may_grant_vote", "may_grant_pre_vote", "accepts_entries")
RELATED = ("candidate_vote", "vote_in_new_term", "vote_under_leader", "counts_vote", "merged_log", "compares_log")
CHANGED = [
    name
    for name, variant in VARIANTS.items()
    if any(getattr(variant.rules(RAFT), rule) is not getattr(RAFT, rule) for rule in REFUSING + RELATED)
]
BUILT = ["refuses_same_longer", "votes_for_older_longer"]
DISAGREEMENTS = """
cluster S1 S2 S3 S4 S5 timers=manual latency=5ms fsync=1ms {options}
server S1 term=3 log=1,3
server S2 term=3 log=1,2,2,2
server S3 term=3 log=1,3,3 commit=2
server S4 term=3 log=1
server S5 term=3 log=1,3
timeout S4; run 40ms
timeout S2; run 40ms
timeout S1; timeout S5; run 40ms
timeout S3; run 80ms
timeout S4; run 40ms
isolate S3; timeout S1; run 40ms; timeout S2; run 40ms
heal; timeout S3; run 40ms
"""
LONGER_LOG = """
cluster S1 S2 timers=manual latency=5ms fsync=1ms variant=refuses_same_longer
server S1 term=1 log=1,1
server S2 term=1 log=1
timeout S1; run 40ms
"""
AGREES = {
    "{asker}'s term is old": (("current_term", "newer_term"), r"is already in term (\d+)", r"^\d+ [<≤] {0}\b"),
    "already voted": (
        ("one_vote",),
        r"has (voted for S\d in term \d+)|(still belongs to S\d)",
        "already {0}|{1}$",
    ),
    "{asker}'s log is behind": (
        ("up_to_date",),
        r"is from term (\d+), but S\d's is from term (\d+)|committed entry (\d+)",
        r"term (is )?{0}\b.*'s (is )?(\(term )?{1}\b|commitIndex {2}$",
    ),
    "{asker}'s log is shorter": (
        ("up_to_date",),
        r"index (\d+), but S\d's ends at index (\d+)",
        r"index (is )?{0}\b.*(index|'s is|'s) {1}\b",
    ),
    "logs are equal": (("up_to_date",), "logs are equal", r"(\(.*?\)), no newer than S\d's \1"),
    "not {asker}'s log": (("up_to_date",), r"Under its rule, (S\d) refuses", r"\), {0}'s is"),
    "{asker} isn't a member": (("current_term",), "isn't in S.'s configuration", "isn't one of|who the members are"),
    "leader is alive": (
        ("leader_gone",),
        "(heard) from a leader|is the (lead)er",
        "it {0} from its leader|is the {1}er$",
    ),
    "{server} lacks entries": (("prev_log_index",), r"no entry (\d+)\.", "prevLogIndex {0} >"),
    "logs differ": (("prev_log_term",), r"no entry (\d+) from term (\d+)", "at {0} doesn't have prevLogTerm {1}$"),
}
"""For each short reason: the clauses that Why may cite, the shown sentence, and Why's sentence with the same values."""


def refusals(session, texts):
    """Yield the short reason of each refusing reply, the sentence that was shown for it, and the clause in Why."""
    timeline, unsent = session.timeline, defaultdict(deque)
    for step, said in zip(timeline.steps(session.main), texts, strict=True):
        for event in step.events:
            match event:
                case happened.VoteRefused() | happened.EntriesRejected() | happened.PreVoteAnswered(granted=False):
                    why = reason_for(step, event, timeline.explain(session.main, step.position))
                    sentence = next(each for each in said["narration"] if each.startswith(event_sentence(step, event)))
                    unsent[event.server].append((sentence, why.clause))
                case happened.ServerCrashed():
                    unsent[event.server].clear()
                case happened.MessageSent(number, message):
                    if getattr(message, "vote_granted", getattr(message, "success", True)):
                        assert said["refusals"].get(str(number)) is None
                        continue
                    decision = unsent[message.source].popleft()
                    if str(number) in said["refusals"]:
                        short = said["refusals"][str(number)].replace(f"S{message.source}", "{server}")
                        yield short.replace(f"S{message.target}", "{asker}"), *decision


@pytest.mark.slow
def test_the_shown_reason_agrees_with_why_under_each_variant_that_changes_voting_or_appending():
    options = ["", "pre_vote=on", *(f"variant={name}" for name in CHANGED + BUILT)]
    scripts = [DISAGREEMENTS.format(options=each) for each in options]
    scripts += [SCRIPTS[name].read_text() for name in CHANGED] + [LONGER_LOG]
    sessions, broadcasts = zip(*map(broadcast_of, scripts), strict=True)
    seen = defaultdict(set)
    for session, texts in zip(sessions, told(broadcasts), strict=True):
        variant = "".join(session.timeline.start.settings.variant)
        for short, sentence, clause in refusals(session, texts):
            names, shown, explained = AGREES[short]
            values = re.search(shown, sentence)
            assert clause.name in names, (variant, sentence)
            assert values, (variant, short, sentence)
            assert re.search(explained.format(*values.groups()), clause.says), (variant, sentence, clause.says)
            seen[variant].add(short)
    assert set(seen) == {"", *CHANGED, *BUILT}
    assert set().union(*seen.values()) == {text.english for text in ShortObjections.all()}
    assert "{asker}'s log is behind" not in seen["compares_log_length_only"]
    assert "already voted" not in seen["votes_twice"]


def test_every_clause_that_can_refuse_has_an_objection():
    for variant in (*VARIANTS.values(), *CHOICES.values()):
        for rule in REFUSING:
            assert all(each.objection or each.left_out for each in getattr(variant.rules(RAFT), rule).clauses)


def test_a_keyframe_has_the_reasons_of_the_replies_in_flight():
    script = "cluster S1 S2 timers=manual latency=5ms fsync=1ms\nserver S2 term=1 log=1\ntimeout S1; run 9ms"
    session, broadcast = broadcast_of(script)
    [reply] = json.loads(broadcast.keyframe(session.main, session.main.last_position))["state"]["messages"]
    assert reply["refusal"] == ShortObjections.behind.key


@pytest.mark.slow
def test_the_browser_words_each_event_as_why_does():
    sessions, broadcasts = zip(*(broadcast_of(path.read_text()) for path in SCENARIOS.glob("*.raft")), strict=True)
    # The browser omits minor events beside others.
    minor = (happened.EntriesAppended, happened.MatchAdvanced, happened.TermChanged, happened.EntriesApplied)
    kinds, everything = set(), []
    for session, texts in zip(sessions, told(broadcasts), strict=True):
        for step, said in zip(session.timeline.steps(session.main), texts, strict=True):
            event, narration = about(step), " ".join(said["narration"])
            everything += [narration, said["first"]]
            if event is None:
                continue
            world = session.timeline.world(session.main, step.position)
            action = describe_action_at(session.timeline, session.main, step.position)
            if ClientWords(ENGLISH, world)(headline(step, None, action)) in narration:
                kinds.add(type(event))
            else:
                assert isinstance(event, minor), narration
    assert len(kinds) >= 35
    assert not [text for text in everything if re.search(r"undefined|null|NaN|[{\[]", text)]
    for detail in ("The votes came from S1 and S2.", "That is 2 of the 3 needed.", "is stale", "write's outcome"):
        assert any(detail in text for text in everything)


def test_an_imported_log_gives_no_reason():
    reply = {"id": "1", "type": "RequestVoteReply", "term": 1, "granted": False}
    lines = [
        {"node": "n1", "time": 0.1, "term": 1, "role": "candidate"},
        {"node": "n2", "time": 0.2, "term": 1, "send": [{**reply, "to": "n1"}]},
        {"node": "n1", "time": 0.3, "receive": {**reply, "from": "n2"}},
    ]
    recording = recording_of_log("\n".join(map(json.dumps, lines)), "log")
    assert '"vote_granted":false' in recording
    assert '"key":"objections.' not in recording
    assert '"refusal":' not in recording
