"""The directives `title`, `note` and `marks`."""

import json

import pytest

from raft_core.notes import RunNote
from raft_core.script import ScriptError, parse
from raft_core.script.editing import EditableScript
from raft_core.script.run import run_silently
from raft_core.trace.read import TraceError, read_trace
from raft_core.trace.record import Header, write_trace


@pytest.mark.parametrize(
    "text",
    [
        'title "Who Wins?"\ncluster S1 S2\nstep\nnote "S2 Refuses." at=S2:9,S1 ask="Why?" answers="A"|"B c" right=2',
        (
            'Cluster s1 s2\r\nTitle " Who  Wins?"\r\nStep\r\nNote "S2 Refuses." '
            'At=s2:9,s1 Ask="Why?" answers="A" | "B c" right=2'
        ),
    ],
)
def test_texts_keep_their_letter_case(text):
    notebook = run_silently(parse(text)).session.notebook
    assert notebook.title == "Who Wins?"
    assert [(each.position, each.note) for each in notebook.notes] == [
        (1, RunNote("S2 Refuses.", ("S2:9", "S1"), "Why?", ("A", "B c"), 1))
    ]


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ("title Figure 7", "a text in double quotes"),
        ("note “Curly”", "only looks like"),
        ('title "a"; title "b"', "only one title"),
        ('note "a" at=S2:4..3', "can't be marked"),
        ('note "a" ask="b"', "needs 2 to 6 answers"),
        ('note "a" answers="b"|"c"', "need a question"),
        ('note "a" ask="b" answers="c"|"c"', "are the same"),
        ('note "a" ask="b" answers="c"|"d" right=3', "one of the answers"),
        ('note ""', "needs a text"),
        (f'note "{"a" * 281}"', "281 characters"),
        ('note "a";' * 51, "at most 50 notes"),
    ],
    ids=lambda value: value[:30],
)
def test_a_mistake_is_named(line, says):
    with pytest.raises(ScriptError, match=says):
        parse(f"cluster S1 S2\n{line}")


@pytest.mark.parametrize(
    "text", ['title "No. #1" # why\ncluster S1 S2\nstep', '# why\ncluster S1 S2\ntitle "No. #1"\nstep']
)
def test_editing_the_setup_keeps_the_title(text):
    edited = EditableScript.read(text).with_size(3).text
    assert parse(edited).title == "No. #1"
    assert edited.count("#") == 2


@pytest.mark.parametrize(
    "fields", [{"title": 1}, {"marks": "S1"}, {"notes": [1]}, {"notes": [{"position": 9, "says": "Too late."}]}]
)
def test_a_trace_with_invalid_notes_is_refused(fields):
    ran = run_silently(parse("cluster S1; step"))
    *lines, end = write_trace(ran.session, ran.branch, Header()).splitlines()
    with pytest.raises(TraceError, match="no valid 'notes'"):
        read_trace("\n".join([*lines, json.dumps(json.loads(end) | fields)]))
