"""Keywords are case-insensitive, and client keys and values keep their case."""

from __future__ import annotations

from pathlib import Path

import pytest

from raft_core.script import Script, ScriptError, format_script, parse, parse_directive, parse_predicate
from raft_core.variant import VARIANTS

SCENARIOS = Path(__file__).parents[1] / "scenarios"


def capitals(text: str) -> str:
    """Convert a script to upper case, except for lines with client keys and values."""
    kept = ('"', "client", "committed.", ".kv.", ".value")
    return "\n".join(line if any(word in line for word in kept) else line.upper() for line in text.split("\n"))


@pytest.mark.parametrize("script", sorted(SCENARIOS.glob("*.raft")), ids=lambda path: path.stem)
def test_an_upper_case_script_parses_the_same(script: Path) -> None:
    text = script.read_text(encoding="utf-8")
    shouted = capitals(text)
    assert shouted != text
    assert parse(shouted) == parse(text)


@pytest.mark.parametrize(
    ("written", "usual"),
    [
        ("Crash s1", "crash S1"),
        ("CLIENT C1 Put Key Value TO=s2", "client c1 put Key Value to=S2"),
        ("client c1 GET Key READ=Index", "client c1 get Key"),
        ("partition s1 S2 | s3", "partition S1 S2 | S3"),
        ("Link s1>s2 Latency=5MS..15Ms LOSS=10%", "link S1>S2 latency=5ms..15ms loss=10%"),
        ("deliver s1>s2 appendentries ALL", "deliver S1>S2 AppendEntries all"),
        ("set Pre_Vote=ON Variant=Forgets_Vote", "set pre_vote=on variant=forgets_vote"),
        ("Run Until Leader != None Within 5S", "run until leader != none within 5s"),
        ("Expect s1.Role = Leader AND NOT s2.KV.Key = Value", "expect S1.role = leader and not S2.kv.Key = Value"),
        (
            "expect S1.voters = s1,s2 or Violated.Election_Safety",
            "expect S1.voters = S1,S2 or violated.election_safety",
        ),
        ("expect C1.Last = OK and c1.value = None", "expect c1.last = ok and c1.value = None"),
    ],
)
def test_keywords_are_case_insensitive(written: str, usual: str) -> None:
    assert parse_directive(written) == parse_directive(usual)


def test_quoted_words_keep_their_case() -> None:
    assert parse_predicate('leader = "None"') != parse_predicate("leader = None")
    assert parse_predicate(parse_predicate('leader = "None"').text) == parse_predicate('leader = "None"')


def test_errors_show_the_original_case() -> None:
    with pytest.raises(ScriptError) as caught:
        parse("Cluster s1 s2\nCRSH s1")
    assert str(caught.value).startswith(
        "<script>:2:1: found 'CRSH': that is not a valid directive; did you mean crash?"
    )


def test_formatting_normalizes_the_case() -> None:
    script: Script = parse("CLUSTER s1 s2 TIMING=Classroom\nCRASH s1")
    assert format_script(script) == "cluster S1 S2 seed=1 timing=classroom\ncrash S1\n"


@pytest.mark.parametrize("spelling", [str, str.lower, str.upper])
def test_every_catalogue_id_selects_its_variant(spelling) -> None:
    for variant in VARIANTS.values():
        for identity in map(spelling, variant.ids):
            assert parse(f"cluster S1 S2 S3 variant={identity}").scenario.settings.variant == (variant.name,)
            assert parse_directive(f"set variant={identity}").directive == f"set variant={variant.name}"
