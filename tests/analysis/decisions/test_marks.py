"""In runs with random logs, rules and schedules, each decision marks exactly what its deciding clause has read."""

import operator
import re
from collections import Counter
from copy import copy
from random import Random

import pytest

from raft_core import event as happened
from raft_core.analysis.decisions.find import list_decisions
from raft_core.analysis.decisions.places import describe_decision
from raft_core.explain import Choice, Judgement
from raft_core.log import Entry, Log
from raft_core.messages import AppendEntries
from raft_core.role import Follower
from raft_core.rules import RAFT
from raft_core.rules.pre_vote import Approach
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.variant import VARIANTS
from raft_core.variant.choices import CHOICES
from tests.analysis.decisions.reads import place_of, record_reads
from tests.analysis.status.random_runs import SERVERS, random_fault

DRAWN = (
    *("may_grant_vote", "may_grant_pre_vote", "hears_candidate", "accepts_entries", "merged_log"),
    *("follower_commit_index", "next_index_after_conflict", "may_commit", "steps_down", "stays_in_office"),
    *("knows_commit_index", "confirms_read", "may_serve_read", "holds_lease"),
    *("needs_snapshot", "installs_snapshot", "retains_entries"),
)
CHANGED = [
    variant.name
    for variant in (*VARIANTS.values(), *CHOICES.values())
    if any(getattr(variant.rules(RAFT), rule) is not getattr(RAFT, rule) for rule in (*DRAWN, "quorum", "majorities"))
]
OPTIONS = ("noop=off", "pre_vote=on", "check_quorum=on", "leader_stickiness=on", "snapshot_every=2", "duplicate=20%")
EVENTS = {
    happened.VoteGranted: ("vote", "yes"),
    happened.VoteRefused: ("vote", "no"),
    happened.CandidateIgnored: ("vote", "no"),
    happened.EntriesRejected: ("entries", "no"),
    happened.EntriesTruncated: ("entries", "no"),
    happened.SnapshotStarted: ("snapshot", "yes"),
}
"""The kind of decision that an event needs, and the look of one of its labels."""
BOUNDS = {
    "merged_log": {"prev_log_index", "base_index", "last_index"},
    "follower_commit_index": {"commit_index", "prev_log_index"},
    "next_index_after_conflict": {"last_index"},
    "_holds_what_is_known_committed": {"last_index"},
}
"""The attributes that a choice or a variant's condition reads only as the bounds of a range."""
SIGNS = {"<": operator.lt, ">": operator.gt, "=": operator.eq, "≠": operator.ne}


def random_logs(random):
    """Return plausible logs. Each has a prefix of one history, and may continue in a term of its own."""
    history = sorted(random.choices((1, 3, 5), k=random.randint(0, 8)))
    lines = []
    for server in SERVERS:
        log = history[: random.randint(0, len(history))]
        if log and log[-1] < 5 and random.random() < 0.5 and not any(f",{log[-1] + 1}" in line for line in lines):
            log += [log[-1] + 1] * random.randint(1, 4)
        lines.append(f"server {server} term=6" + (f" log={','.join(map(str, log))}" if log else ""))
    return lines


def random_session(seed, variant):
    random = Random(f"{seed} {variant}")  # noqa: S311
    options = " ".join(random.sample(OPTIONS, 3))
    start = [f"cluster {' '.join(SERVERS)} seed={seed} latency=1ms..40ms {options} variant={variant}"]
    session = Session(parse("\n".join(start + random_logs(random)), "random.raft").scenario)
    for number in range(14):
        server = random.choice(SERVERS)
        request = random.choice(("put x 1", "put y 2", "get x", "get x read=lease", f"get x to={server}"))
        fault = random.choice((random_fault(random), f"timeout {server}", f"isolate {server}", "heal"))
        for line in (*fault.split("; "), f"client c{number % 5 + 1} {request}"):
            session.intervene(session.main, parse_directive(line))
        until_us = session.main.now_us + random.choice((15_000, 60_000, 200_000))
        while session.advance(session.main, until_us):
            pass
    return session


def each_decision(session):
    """Yield each step with the worlds before and after it, its verdicts and its decisions."""
    timeline = session.timeline
    for (before, after), step in zip(timeline.again(session.main), timeline.steps(session.main), strict=True):
        verdicts = timeline.explain(session.main, step.position)
        yield before, after, step, verdicts, list_decisions(before, step, verdicts)


@pytest.fixture
def reads(monkeypatch):
    """Record what each clause of a drawn rule reads when it is explained, by the identity of its verdict."""
    found, judge, choose = {}, Judgement.explain, Choice.explain

    def judging(rule, node, subject):
        verdict = judge(rule, node, subject)
        for told in verdict.clauses if rule.name in DRAWN else ():
            clause = next(each for each in rule.clauses if each.name == told.name)
            read = [] if clause.left_out else record_reads(clause.condition, node, subject)
            read = [each for each in read if each[0] not in BOUNDS.get(clause.condition.__name__, ())]
            if isinstance(subject, int) and read:
                read.append(("prev", (node.id, "entry", subject)))
            found[id(told)] = told, read, subject
        return verdict

    def choosing(rule, node, subject):
        value, verdict = choose(rule, node, subject)
        if rule.name in DRAWN:
            read = [each for each in record_reads(rule.pick, node, subject) if each[0] not in BOUNDS[rule.name]]
            found[id(verdict.clauses[0])] = verdict.clauses[0], read, subject
        return value, verdict

    monkeypatch.setattr(Judgement, "explain", judging)
    monkeypatch.setattr(Choice, "explain", choosing)
    return found


def check_marks(decision, label, verdicts, reads):
    """Check that a label has the marks of one clause, and that they are the values that this clause has read."""
    clauses = [(each.rule, clause) for each in verdicts if each.rule in DRAWN for clause in each.clauses]
    if not label.marks:
        unmarked = [clause for _, clause in clauses if clause.marking is None or not clause.marking.marks]
        assert any(not reads[id(clause)][1] for clause in unmarked), label.says
        return "nothing"
    rule, clause = next(each for each in clauses if each[1].marking and each[1].marking.marks is label.marks)
    _, read, subject = reads[id(clause)]
    expected = {place for _, place in read}
    marked = {
        (mark.server, "supporter", 0) if mark.kind in ("copy", "reply") else place_of(mark)
        for mark in label.marks
        if mark.kind != "role"
    }
    if rule == "follower_commit_index":
        # The last new entry is a sum, and so is not read from any one place.
        marked.discard((decision.server, "entry", subject.last_index))
    if rule != "next_index_after_conflict" or subject.conflict_term:
        assert marked == expected, (rule, label.says, label.reason)
    else:
        assert marked >= expected, (label.says, label.reason)
    return rule


def check_figure(decision, figure, world):
    """Check that every sign is true, and that a framed entry still has the term that was compared."""
    for label, drawn in zip(decision.labels[::-1], figure["labels"][::-1], strict=False):
        for left, sign, right in re.findall(r"(?<!S)(\d+) ([<>=≠]) (?:S\d's )?\D*(\d+)", drawn["reason"]):
            assert SIGNS[sign](int(left), int(right)), drawn
        for mark in label.marks:
            log = world.server(mark.server).node.log
            if mark.kind in ("last_term", "term_at") and mark.is_sent and (mark.server, mark.index) in framed([drawn]):
                assert log.term_at(mark.index) == mark.value or decision.kind == "retry", drawn
    assert not set(figure["spoken"]) & set("<>=≠→")


def framed(labels):
    ranges = (re.fullmatch(r"S(\d):(\d+)(?:\.\.(\d+))?", target) for label in labels for target in label["targets"])
    return {(int(each[1]), at) for each in ranges if each for at in range(int(each[2]), int(each[3] or each[2]) + 1)}


@pytest.mark.slow
@pytest.mark.plain
@pytest.mark.parametrize("seed", range(12))
@pytest.mark.ci_sample("0")
def test_the_marks_are_the_values_that_the_deciding_clause_has_read(seed, reads):
    seen = Counter()
    for number, variant in enumerate([*["none"] * 8, *CHANGED]):
        for _, after, step, verdicts, decisions in each_decision(random_session(100 * seed + number, variant)):
            for decision in decisions:
                check_figure(decision, describe_decision(decision, after), after)
                for label in decision.labels:
                    if label.look != "remark":
                        seen[check_marks(decision, label, verdicts, reads)] += 1
            drawn = {(decision.kind, label.look) for decision in decisions for label in decision.labels}
            for event in step.events:
                if variant == "none" and type(event) in EVENTS:
                    assert EVENTS[type(event)] in drawn, (step.position, event)
                if (
                    variant == "none"
                    and isinstance(event, happened.CommitAdvanced)
                    and not drawn & {("snapshot", "yes")}
                ):
                    is_follower = isinstance(after.server(event.server).node.role, Follower)
                    assert {("follower_commit" if is_follower else "commit", "yes"), ("commit", "yes")} & drawn
            reads.clear()
    assert set(seen) >= {"nothing", *DRAWN}


def with_other_term(node, index, random):
    """Return a copy of a server in which one entry has a different term."""
    twin, log = node.copy(), Log(node.log.base_index, node.log.base_term)
    for at in range(log.base_index + 1, node.log.last_index + 1):
        entry = node.log.entry(at)
        log.append(Entry(entry.term + random.choice((-1, 1, 9)), entry.kind, entry.data) if at == index else entry)
    twin.log = log
    return twin


def decide(rules, node, sender, message):
    """Decide again, on the request that the sender would make from its log."""
    request = copy(message)
    if isinstance(request, AppendEntries):
        request.prev_log_term = sender.log.term_at(request.prev_log_index)
        return rules.accepts_entries.holds(node, request)
    request.last_log_index, request.last_log_term = sender.log.last_index, sender.log.last_term
    if request.type_name == "PreVote":
        return rules.may_grant_pre_vote.holds(node, Approach(request, 10**9, 0))
    return rules.may_grant_vote.holds(node, request)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
@pytest.mark.ci_sample("0")
def test_an_unmarked_entry_does_not_change_a_vote_or_a_consistency_check(seed):
    random, changed = Random(seed), Counter()  # noqa: S311
    for number, variant in enumerate([*["none"] * 6, *random.sample(CHANGED, 12)]):
        for before, _, _, _, decisions in each_decision(random_session(100 * seed + number, variant)):
            for decision in decisions:
                checks = [
                    label
                    for label in decision.labels[:1]
                    if {"silence", "term", "vote"}.isdisjoint(m.kind for m in label.marks)
                ]
                if decision.kind not in ("vote", "entries") or decision.is_routine or not checks:
                    continue
                message, labels = decision.message, describe_decision(decision, before)["labels"]
                nodes = [before.server(each).node.copy() for each in (decision.server, message.source)]
                if (
                    labels[0]["look"] == "message"
                    or getattr(message, "prev_log_index", 10**9) < nodes[1].log.base_index
                ):
                    continue
                if message.term > nodes[0].current_term and message.type_name != "PreVote":
                    nodes[0].current_term, nodes[0].voted_for = message.term, 0
                outcome = decide(before.rules, *nodes, message)
                for at, node in enumerate(nodes):
                    for index in range(node.log.base_index + 1, node.log.last_index + 1):
                        others = [with_other_term(node, index, random) if each is node else each for each in nodes]
                        is_marked = (node.id, index) in framed(labels[:1])
                        is_same = decide(before.rules, *others, message) == outcome
                        assert is_same or is_marked, (variant, at, index, labels)
                        changed[decision.kind, is_marked, is_same] += 1
    # The same changes do matter where they are marked.
    assert all(changed[kind, is_marked, not is_marked] for kind in ("vote", "entries") for is_marked in (True, False))
