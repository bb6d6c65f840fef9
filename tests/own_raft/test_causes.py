"""Mistakes in a student's Raft: each fails its stage in every design, names its rule, and leads to its handler."""

import json
from pathlib import Path

import pytest

from app.checking.own_raft.cause import find_suspects
from app.checking.own_raft.console import Console
from app.checking.own_raft.in_process import COMMAND, SourceProcesses, SourceProgram
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.profile import Profile
from app.checking.own_raft.report import document
from app.checking.own_raft.running import RunPlan, StageRunner
from app.checking.own_raft.selection import select
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.starter_wording import StarterWording
from app.checking.own_raft.trial import schedules_break, try_once
from app.checking.own_raft.verdict import of_scene, of_schedule
from app.lab.offline.imported_log import recording_of_log
from app.teaching.grading.stages import checks_of
from raft_core.programs.reference import Reference
from tests.own_raft.designs import DESIGNS as VARIATIONS
from tests.own_raft.faults import source
from tests.own_raft.in_process import InProcessCluster
from tests.own_raft.scripts import SEED, failure, script

PROGRAMS = Path(__file__).parent / "programs"
SENDS_MORE = (
    "            self.advance()\n",
    "            self.advance()\n            if self.next[sender] <= self.last(): self.replicate(sender)\n",
)
NO_OP = (
    '        self.tell(role="leader")\n',
    '        self.log.append({"term": self.term})\n        self.persist()\n        self.tell_log(1, self.log)\n',
)
ONE_ENTRY = ("self.log[prev:]", "self.log[prev : prev + 1]", *SENDS_MORE)
EMPTY_HEARTBEATS = (
    *(
        "def replicate(self, p):",
        "def replicate(self, p, empty=False):",
        "entries=self.log",
        "entries=[] if empty else self.log",
    ),
    *("self.replicate(p)\n        self.set_timer", "self.replicate(p, empty=True)\n        self.set_timer"),
)
REPORTS_COMMIT = ("def apply_committed(self):\n", "def apply_committed(self):\n        self.tell(commit=self.commit)\n")
DESIGNS = {"plain": (), "no-op": NO_OP, "one entry": ONE_ENTRY, "no-op and one entry": (*NO_OP, *ONE_ENTRY)}

MISTAKES = {
    "truncates always": (
        ("        for i, e in enumerate(", "        del self.log[prev:]\n        for i, e in enumerate("),
        ("replication", "a late request removes nothing", "AppendEntries", "only from the first one that conflicts"),
    ),
    "counts old terms": (
        (" and self.term_at(n) == self.term", ""),
        ("replication", "an entry of an old term is not committed by counting", "AppendEntriesReply", "own term"),
    ),
    "takes matchIndex from its own log": (
        ('max(self.match[sender], m["matchIndex"])', "self.last()"),
        ("replication", "a reply acknowledges only its request", "AppendEntriesReply", "matchIndex"),
    ),
    "restarts the timer at a refusal": (
        (
            "            self.set_timer(election=self.election_timeout)\n        self.send(",
            "        self.set_timer(election=self.election_timeout)\n        self.send(",
        ),
        ("liveness", "an old log holds nobody up", "RequestVote", "when it grants a vote"),
    ),
    "counts an old reply": (
        (' or m["term"] != self.term', ""),
        ("replication", "an old answer does not count", "AppendEntriesReply", "ignores replies from earlier terms"),
    ),
    "commits up to the end of its log": (
        (*EMPTY_HEARTBEATS, 'min(m["leaderCommit"], new)', 'min(m["leaderCommit"], self.last())'),
        ("replication", "a heartbeat commits no stale entry", "AppendEntries", "the request's last new entry"),
    ),
    "acknowledges without saving": (
        ("log=self.log)", "log=list(self.log))", "append(e)\n        self.persist()\n", "append(e)\n"),
        ("persistence", "an acknowledged entry is saved", "AppendEntries", "check whether and what this handler saves"),
    ),
}
"""The changes of each mistake, and its stage, its script, the message whose handler has it, and a part of its cause."""


def student(*changes, file="student.py"):
    text = (PROGRAMS / file).read_text(encoding="utf-8")
    for right, wrong in zip(changes[::2], changes[1::2], strict=True):
        assert right in text
        text = text.replace(right, wrong, 1)
    return text


def fixed_scenes(stages):
    return [(stage, scene) for stage in stages for scene in scenes(stage.name) if scene.is_fixed]


def run(text, stage, check):
    stages, name = select(None, stage, check)
    plan = RunPlan(SourceProgram(COMMAND, Timeouts(), text), stages, seeds=1, check=name, wording=StarterWording())
    return list(StageRunner(plan).stages())


def first_failure(text, stage, check=None):
    return next(each for report in run(text, stage, check) for each in report.checks if each.state == "failed")


@pytest.mark.parametrize("design", DESIGNS)
@pytest.mark.parametrize("mistake", MISTAKES)
@pytest.mark.slow
def test_a_mistake_fails_its_script_and_the_cause_is_a_call_of_its_handler(mistake, design):
    changes, (stage_name, name, message, rule) = MISTAKES[mistake]
    stage, scene = script(name, stage_name)
    with SourceProcesses(student(*DESIGNS[design], *changes), Timeouts()) as program:
        broken = try_once(program, stage, scene, SEED).broken
        if (mistake, design) == ("counts old terms", "no-op"):
            # Every request of this leader includes its no-op, so no reply acknowledges only older entries.
            assert broken is None
            return
        assert broken is not None
        check = of_scene(program, stage, scene, broken)
    assert rule in check.cause.says
    call = json.loads(check.log.splitlines()[check.cause.step])
    assert (call["node"], call["receive"]["type"]) == (check.cause.server, message)
    assert (check.cause.index is None) == (message == "RequestVote")


@pytest.mark.slow
@pytest.mark.parametrize(
    "changes",
    [
        *DESIGNS.values(),
        (*EMPTY_HEARTBEATS, *SENDS_MORE),
        (
            "append(e)\n        self.persist()\n        self.tell_log(1, self.log)",
            "append(e)\n                self.tell_log(i, [e])\n        self.persist()",
        ),
    ],
    ids=[*DESIGNS, "empty heartbeats", "reports each entry"],
)
def test_a_correct_design_passes_the_scripts_of_single_rules(changes):
    stages = [stage for stage in STAGES if not stage.needs]
    with SourceProcesses(student(*changes), Timeouts()) as program:
        for stage, scene in fixed_scenes(stages):
            assert try_once(program, stage, scene, SEED).broken is None, scene.name


@pytest.mark.slow
@pytest.mark.parametrize("name", ["leader_stickiness", "pre_vote", "ignores_old_terms_silently", "applies_later"])
def test_a_legal_difference_of_design_is_never_a_suspect(name):
    program = InProcessCluster(source(next(each for each in VARIATIONS if each.name == name)))
    for stage, scene in fixed_scenes(STAGES[1:3]):
        program.witnesses = (reference := Reference(explains=True),)
        try_once(program, stage, scene, SEED)
        assert find_suspects(reference, None) == [], scene.name


@pytest.mark.slow
def test_the_failure_of_a_literal_step_5_recommends_max():
    with SourceProcesses(student(*ONE_ENTRY, *REPORTS_COMMIT), Timeouts()) as program:
        broken = schedules_break(program, STAGES[3], 1, range(40))
        check = of_schedule(program, "schedules", 1, broken, shrinks=False)
    assert "Step 5 of AppendEntries, taken literally" in check.cause.says
    assert "by Figure 2" not in check.figure_2
    assert "(State: it never decreases)" in check.log.splitlines()[check.cause.step]


def test_a_value_that_is_saved_and_not_loaded_leads_to_the_restart():
    check = first_failure(student('disk.get("log", [])', "[]"), "persistence", "an acknowledged entry")
    assert "restarted. Its disk has entry 1, but your program did not load it" in check.cause.says


def test_the_report_and_the_recording_name_the_same_step():
    reports = run(student(*MISTAKES["acknowledges without saving"][0]), "persistence", "an acknowledged entry")
    [check] = reports[0].checks
    assert "had saved" not in check.says
    about = json.loads(recording_of_log(check.log, "my_raft.py").partition("\n")[0])
    assert document(COMMAND, 1, reports)["stages"][0]["checks"][0]["cause"]["step"] == about["imported"]["mistake"]
    assert about["imported"]["mistake"] < len(check.log.splitlines()) - 1


def test_random_numbers_are_named_with_their_replacement():
    timeout = "self.set_timer(election=self.election_timeout)"
    drawn = 'self.set_timer(election=__import__("random").randint(*self.election_timeout))'
    says = first_failure(student(timeout, drawn), "talk").says
    assert "random numbers" in says
    assert timeout in says
    assert "{" not in says


def test_a_wrong_key_of_a_membership_entry_is_named_with_the_right_one():
    text = student('append({"servers"', 'append({"config"', file="student_full.py")
    says = first_failure(text, "membership", "a server joins").says
    assert 'has the key "config"' in says
    assert '"servers" of a membership change' in says


def test_an_error_is_a_plain_sentence():
    assert first_failure(student("def peers(self):", "def peers(self)"), "talk").says.startswith("Python cannot read")
    assert first_failure(student("self.term += 1", "1 / 0"), "talk").says.endswith("timer had expired.")


def test_the_stages_are_worth_what_they_were_in_stored_reports():
    assert [len(checks_of(stage)) for stage in STAGES] == [4, 9, 6, 4, 7, 7, 2, 2]


BATCHES = ("self.log[prev:]", "self.log[prev : prev + 20]")
KEEPS_NEXT_INDEX = ("            self.next[sender] = self.match[sender] + 1\n", "")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("changes", "check", "evidence"),
    [
        (
            (*BATCHES, *KEEPS_NEXT_INDEX),
            "a follower catches up on a long log",
            "acknowledged 20, yet the next request had prevLogIndex 0. After a success, a leader raises nextIndex",
        ),
        (
            (*ONE_ENTRY[:2], "self.match[sender] + 1", "max(1, self.match[sender])"),
            "a follower catches up on a long log",
            "acknowledged 1, yet the next request had prevLogIndex 0",
        ),
        (
            (
                "self.peers(), 0)",
                "self.peers(), self.last())",
                "max(1, self.next",
                "max(self.match[sender] + 1, self.next",
            ),
            "a leader goes back when a follower refuses",
            "refused prevLogIndex 1, and has acknowledged nothing in this term. So its matchIndex has to be 0",
        ),
    ],
    ids=["never raised", "one too low", "wrong initial matchIndex"],
)
def test_the_messages_lead_to_a_wrong_next_index_or_match_index(changes, check, evidence):
    with SourceProcesses(student(*changes), Timeouts()) as program:
        failed = failure(program, check)
    assert evidence in failed.cause.says
    assert json.loads(failed.log.splitlines()[failed.cause.step])["receive"]["type"] == "AppendEntriesReply"


@pytest.mark.slow
def test_an_endless_exchange_ends_a_check_early_but_fails_no_stage_before_replication():
    text = student(*BATCHES, *KEEPS_NEXT_INDEX, *SENDS_MORE)
    _, scene = script("a follower catches up on a long log")
    with SourceProcesses(text, Timeouts()) as program:
        broken = try_once(program, STAGES[2], scene, SEED).broken
        assert "more than 100 messages within a second with prevLogIndex 0" in broken.finding.says
        assert program.coverage["messages"] < 1_000
        assert "yet the next request had prevLogIndex 0" in of_scene(program, STAGES[2], scene, broken).cause.says
        assert try_once(program, STAGES[0], scenes("talk")[0], SEED).broken is None


@pytest.mark.slow
@pytest.mark.parametrize("is_storm", [False, True])
def test_a_storm_that_breaks_nothing_gets_a_remark(is_storm):
    waits_for_news = (
        *(
            "            self.match[sender] = max(",
            '            is_news = m["matchIndex"] > self.match[sender]\n            self.match[sender] = max(',
        ),
        *("if self.next[sender] <= self.last()", "if is_news and self.next[sender] <= self.last()"),
    )
    text = student(*BATCHES, *SENDS_MORE, *(() if is_storm else waits_for_news))
    [report] = run(text, "replication", "stale entries at the end of a long term")
    said = "\n".join(Console((), (), None).stage(report, Profile()))
    assert report.state == "passed"
    assert "messages per commit" in said
    assert ("A storm of messages" in said) == is_storm
