"""A failure stays data until it is shown, and each starter words it from a table."""

import pickle

import pytest

from app.checking.own_raft.mit.wording import LabWording
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.starter_wording import StarterWording
from app.checking.own_raft.typed_starters import TYPED_STARTERS
from app.checking.own_raft.typed_wording import TypedWording
from app.checking.own_raft.wording import Wording
from raft_core.programs import failures

STARTERS = {"python": StarterWording(), **{name: TypedWording(each) for name, each in TYPED_STARTERS.items()}}
INPUTS = [
    '{"now":0,"start":{"id":"S1","disk":{}}}',
    '{"now":5,"timer":"election"}',
    '{"now":5,"receive":{"from":"S2","message":{"type":"RequestVote","term":1}}}',
    '{"now":5,"request":"put x 1"}',
    '{"now":5,"snapshot":{"index":3}}',
    '{"now":5,"change":{"add":"S4"}}',
]


def crash_at(line, says="it stopped"):
    failure = failures.WITH_INPUT(failure=failures.as_sentence(says), line=line, shown=f"{line[:20]}...")
    return failures.AT_SERVER(server="S1", failure=failures.as_sentence(failure))


def test_the_line_protocol_shows_a_failure_as_it_reads():
    says = crash_at(INPUTS[1])
    assert Wording().message(says) == says == 'S1: it stopped. The input was {"now":5,"timer":"el...'


@pytest.mark.parametrize("wording", [*STARTERS.values(), LabWording()], ids=[*STARTERS, "6.5840"])
def test_no_starter_quotes_an_input_even_after_a_worker_has_sent_the_failure(wording):
    for line in INPUTS:
        says = wording.message(pickle.loads(pickle.dumps(crash_at(line))))  # noqa: S301 - our own bytes
        assert says.startswith("S1: it stopped.")
        assert says.endswith(".")
        assert '"now"' not in says


@pytest.mark.parametrize("name", STARTERS)
def test_the_stages_sentences_use_no_field_of_the_protocol(name):
    scripts = [scene for stage in STAGES for scene in scenes(stage.name)]
    texts = [says for scene in scripts for says in (*scene.sentences.values(), *scene.hints.values())]
    assert set(failures.SCRIPT_SENTENCES.values()) <= set(texts)
    assert [says for says in map(STARTERS[name].message, texts) if "answers with" in says or "{" in says] == []


def test_what_a_program_prints_is_never_reworded():
    printed = 'its log ends at 3. It answers with "restore". The input was {"now":1,"timer":"election"}'
    assert printed in StarterWording().message(crash_at(INPUTS[0], failures.RAISED(f"ValueError: {printed}")))


def test_an_error_from_within_the_python_starter_gets_advice():
    error = failures.RAISED("TypeError: Object of type set is not JSON serializable")
    assert StarterWording().message(crash_at(INPUTS[1], error)) == (
        "S1: it raised TypeError: Object of type set is not JSON serializable. Send, save and report only numbers, "
        "strings, lists and dictionaries. The server's election timer had expired."
    )
