"""The Python starter's library, and the briefs that describe the stages in its terms."""

import json
import re
from pathlib import Path

import pytest

from app.checking.own_raft.in_process import SourceProcess, SourceProcesses, starter_file
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.talk import interview
from app.checking.own_raft.trial import try_once
from app.lab.own_raft.briefs import load_briefs
from app.learning.handbook.load import handbook
from raft_core.programs.moment import ProgramError

FULL = (Path(__file__).parent / "programs" / "student_full.py").read_text(encoding="utf-8")
START = {"you": "S1", "servers": ["S1"], "election_timeout": [1, 2], "heartbeat": 1, "disk": {}}
A, B, C = ({"term": 1, "command": name} for name in "abc")


def answers(*statements, base="RaftServer"):
    """Return the starter's answer to its start, and to one request for each statement, which it executes."""
    text = starter_file("my_raft.py").replace("RaftServer", base)
    text = text.replace("play(Raft)", "Raft.on_request = lambda self, command: exec(command)\nplay(Raft)")
    process = SourceProcess(text, Timeouts())
    inputs = [{"start": START}, *({"request": statement} for statement in statements)]
    return [json.loads(process.ask(json.dumps({"now": 0, **each}).encode())[0]) for each in inputs]


def test_the_attributes_are_reported_at_the_start_and_when_they_change():
    assert answers("pass", "self.current_term, self.voted_for = 1, 'S1'", "self.voted_for = None") == [
        {"term": 0, "vote": None, "role": "follower", "commit": 0, "log": {"from": 1, "entries": []}},
        {},
        {"term": 1, "vote": "S1", "role": "follower", "commit": 0},
        {"vote": None},
    ]


@pytest.mark.parametrize(
    ("statement", "first", "entries"),
    [
        (f"self.log.append({C})", 3, [C]),
        (f"self.log = [{A}, {C}]", 2, [C]),
        ("del self.log[1:]", 2, []),
        ("self.log[0]['command'] = 'c'", 1, [C, B]),
        ("self.last_included_index = self.last_included_term = 1; del self.log[0]", 2, [B]),
    ],
)
def test_the_log_is_reported_from_its_first_change(statement, first, entries):
    assert answers(f"self.log += {[A, B]}", statement)[-1]["log"] == {"from": first, "entries": entries}


@pytest.mark.parametrize("entry", [None, {"term": 0}, (1, "a")])
def test_a_placeholder_in_the_log_is_explained(entry):
    with pytest.raises(ProgramError, match="no placeholder for index 0"):
        answers(f"self.log.append({entry})")


@pytest.mark.parametrize("arguments", ["2, term=1", "2, index=2, term=1", "index=2, term=1"])
@pytest.mark.slow
def test_an_applied_entry_may_have_its_own_index(arguments):
    assert answers(f"self.apply({arguments})")[-1] == {"apply": [{"index": 2, "term": 1}]}


def test_the_attributes_of_a_program_that_reports_by_itself_are_not_read():
    assert answers("self.log = [None]; self.tell(term=2)", base="Server") == [{}, {"term": 2}]


@pytest.mark.parametrize(("second", "first", "entries"), [(4, 2, [A, B, C]), (3, 2, [A, C]), (1, 1, [C])])
def test_two_reports_of_the_log_in_one_handler_are_merged(second, first, entries):
    *_, answer = answers(f"self.tell_log(2, {[A, B]}); self.tell_log({second}, {[C]})", base="Server")
    assert answer == {"log": {"from": first, "entries": entries}}


@pytest.mark.slow
def test_a_program_that_only_keeps_the_attributes_passes_every_script():
    with SourceProcesses(FULL, Timeouts()) as program:
        assert interview(program, STAGES[0], scenes("talk")[0], 1).profile.lacks == set()
        tried = {
            scene.name: try_once(program, stage, scene, 1001, compares=True)
            for stage in STAGES
            for scene in scenes(stage.name)
        }
    assert [name for name, each in tried.items() if each.broken] == []
    # This leader sends its no-op together with all older entries. Whether a leader leaves depends on the seed.
    removed, figure_8 = sorted(each.unmet for name, each in tried.items() if each.unmet and name != "the leader leaves")
    assert "Figure 8 didn't arise" in figure_8
    # A server that is no longer a member never stands for election in this program.
    assert "S1 is no longer a member" in removed
    deviations = [deviation for each in tried.values() for deviation in each.deviations]
    assert [each.says for each in deviations if each.what in ("currentTerm", "votedFor", "role")] == []


def test_every_stage_has_a_brief_with_hints_and_links_to_the_handbook():
    briefs = load_briefs("en", "")
    assert list(briefs) == [stage.name for stage in STAGES]
    for brief in briefs.values():
        pages = set(re.findall(r'href="/handbook/([^"]*)"', brief.rules))
        assert brief.hints
        assert set() < pages <= handbook("en").pages.keys()


STATED = {
    "election": [
        *("starts an election", "keep it while nothing fails", "replace it when it crashes", "more than half"),
        *("reply with an older term is ignored", "counts once", "starts its election timer", "stops its heartbeats"),
        *("one candidate per term", "reply with a newer term", "reply with a newer term", "keeps its vote"),
        *("doesn't change anything", "older term is refused", "No other request restarts it", "when it grants a vote"),
        *("follower or candidate starts an election", "more than half", "more than half", "Only a newer term clears"),
    ],
    "replication": [
        *("once for each entry", "lost entries are sent again", "more than half", "later last term wins"),
        *("every matchIndex to 0", "ignores replies from earlier terms", "with equal terms the longer log"),
        *(
            "late request doesn't remove anything",
            "first one that conflicts",
            "from an older term",
            "from its current term",
        ),
        *("later last term wins", "not to the end of its own log", "itself included", "lowers nextIndex"),
        *("the last new entry, and never lowers it", "commits all earlier entries", "the entries from nextIndex on"),
        *("replies with that as matchIndex", "the last new entry, and never lowers it"),
        *("the last new entry, and never lowers it", "with equal terms the longer log"),
        *("the last new entry, and never lowers it", "late request doesn't remove anything", "lowers nextIndex"),
    ],
    "persistence": [
        *(
            "Save voted_for",
            "applies its entries again",
            "Save log",
            "even if you don't grant a vote",
            "vote for yourself",
        ),
        *(
            "on the leader",
            "the length stays the same",
            "a term that you already knew",
            "in the handler that makes the change",
        ),
        *("with commit_index 0", "the length stays the same", "when entries are replaced", "on the leader"),
    ],
    "snapshots": [
        *("Keep only the later entries", "starts with a snapshot", "sends InstallSnapshot", "keeps the entries after"),
        *("ignores a snapshot", "discards its whole log", "not to the current term", "If no entry follows"),
        *("it saves the snapshot", "at or before its commit_index"),
        *("together with the shortened log", "Keep only the later entries", "sends InstallSnapshot"),
        *("sets both attributes", "Terms and the election timer work", "keeps the entries after", "is sent again"),
        *("the end of that snapshot", "the end of that snapshot", "keeps the entries after", "but still replies"),
        *("together with the shortened log", "discards its whole log", "keeps the entries after"),
        *("together with the shortened log", "keeps the entries after"),
    ],
    "membership": [
        *("A new server starts", "latest configuration", "steps down once", "until the previous one is committed"),
        *("does not count its own copy", "an entry from its own term", "send it in InstallSnapshot"),
        *("Save it with the snapshot", "goes back to the previous one", "not a later one"),
        *("steps down once the change is committed", "for all majorities", "without counting its own vote"),
        *("latest configuration in its log", "goes back to the previous one", "the leader appends"),
        "until the previous one is committed",
    ],
    "safety": ["A command must also be committed", "may arrive again"],
    "liveness": ["must not delay an election"],
}
"""For each script of a stage, in order, the words of the brief that state its rule."""


@pytest.mark.parametrize("stage", STATED)
def test_the_brief_states_the_rule_of_every_script(stage):
    rules = load_briefs("en", "")[stage].rules.striptags()
    assert [scene.name for scene, words in zip(scenes(stage), STATED[stage], strict=True) if words not in rules] == []


def test_the_chinese_briefs_have_the_same_rules_names_and_links():
    def outline(brief):
        parts = [*brief.rules.split("<li>"), *brief.hints.values()]
        return [set(re.findall(r'<code[^<]*|href="[^"]*', part)) for part in parts]

    english, chinese = load_briefs("en", ""), load_briefs("zh-CN", "")
    assert english != chinese
    for stage, brief in english.items():
        assert outline(chinese[stage]) == outline(brief)
