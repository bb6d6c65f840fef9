"""The handbook's pages are short, their links lead somewhere, and what they say about a run is true."""

import re
import shutil
from dataclasses import fields
from statistics import mean, median

import pytest

from app.common.data import data_folder
from app.learning.handbook.election_times import election_times
from app.learning.handbook.load import handbook, load_handbook
from app.learning.handbook.runs import deciding_position, opening_position
from app.learning.lessons.citations import citations_in, is_known
from app.learning.lessons.load import note_translation
from app.learning.lessons.render import plain_html, word_count
from app.learning.lessons.words import words
from raft_core.practice import TYPES
from raft_core.rules import RAFT
from raft_core.script import parse, run
from raft_core.script.run import run_silently
from raft_core.variant import rules_for
from tests.catalogue import built_in_lessons

BOOK = handbook()
FIGURE_2 = {item.id: item for section in BOOK.pages["figure-2"].sections for item in section.items}
MAX_WORDS = 400


@pytest.mark.parametrize("page", BOOK.pages.values(), ids=BOOK.pages)
def test_a_page_is_short_and_complete_and_its_references_exist(page):
    lessons = built_in_lessons().working
    html = " ".join(section.text for section in page.sections)
    assert word_count(plain_html(html)) <= MAX_WORDS
    if page.id != "figure-2":
        assert [section.kind for section in page.sections][:4] == ["rule", "why", "figure", "breaks"]
        assert page.sections[2].run or page.sections[2].picture
    assert page.scenarios
    assert set(page.scenarios) <= {scenario.id for lesson in lessons for scenario in lesson.scenarios}
    assert page.practice
    assert all(1 <= level <= len(TYPES[name].levels) for name, level in page.practice.items())
    assert set(page.words) <= {word.name for word in words()}
    # test_chapters.py follows the links to the chapters.
    assert set(re.findall(r'href="(?!/chapter/)([^"]*)"', html)) <= set(BOOK.pages)
    works = {name: work for lesson in lessons for name, work in lesson.works.items()}
    assert [cited for cited in citations_in(plain_html(html)) if not is_known(cited, works)] == []


@pytest.mark.parametrize("pair", BOOK.runs.values(), ids=BOOK.runs)
@pytest.mark.slow
def test_a_run_ends_as_its_text_says_and_only_because_of_the_rule(pair):
    for ending, other in ((pair.with_rule, pair.without_rule), (pair.without_rule, pair.with_rule)):
        outcome = run(parse(f"{ending.script}expect {ending.holds}"))
        assert (outcome.failure, outcome.refused) == (None, [])
        assert not run_silently(parse(f"{other.script}expect {ending.holds}")).passed
    assert run_silently(parse(f"{pair.with_rule.script}expect violations = 0")).passed
    assert not pair.with_rule.opens_us or 0 < opening_position(pair.with_rule) <= deciding_position(pair)


@pytest.mark.parametrize("item", FIGURE_2.values(), ids=FIGURE_2)
@pytest.mark.slow
def test_a_rule_of_figure_2_links_to_a_step_that_it_decides(item):
    position = deciding_position(item.run)
    kept, broken = (run(parse(ending.script)) for ending in (item.run.with_rule, item.run.without_rule))
    assert 0 < position <= kept.branch.last_position
    variant = re.search(r"variant=(\w+)", item.run.without_rule.script)
    if variant is None:
        return
    changed = rules_for((variant[1],))
    replaced = {rule.name for rule in fields(RAFT) if getattr(changed, rule.name) is not getattr(RAFT, rule.name)}

    def decisions(outcome):
        verdicts = (each for at in range(position + 1) for each in outcome.session.timeline.explain(outcome.branch, at))
        return [(each.rule, each.holds, each.value) for each in verdicts if each.rule in replaced]

    # The first timeouts are drawn before the first step.
    assert decisions(kept) != decisions(broken) or replaced == {"election_timeout"}


@pytest.mark.slow
def test_the_comparison_with_figure_16_has_the_simulators_results():
    text = plain_html(next(section.text for section in BOOK.pages["timeouts"].sections if section.id == "paper"))
    assert "our split is fitted" in text
    assert f"In {election_times(150, 0).count(None)} of our 100 trials, there's still no leader" in text
    assert f"287 ms. Ours is about {round(median(election_times(150, 5)), -1):.0f} ms" in text
    assert f"takes about {round(max(election_times(150, 50)), -1):.0f} ms" in text
    assert f"35 ms. Ours is about {round(mean(election_times(12, 12)), -1):.0f} ms" in text
    slower = median(ms or 3000 for ms in election_times(150, 5, "5ms..10ms"))
    assert f"rises to about {slower / 1000:.1f} s" in text


def test_a_page_with_an_outdated_translation_shows_english_and_says_so(tmp_path):
    folder = shutil.copytree(data_folder("lessons") / "handbook", tmp_path / "handbook")
    original = folder / "15-leases" / "page.md"
    original.write_text("---\ntitle: Leases\nsummary: Short\n---\n::: rule\nWait.\n:::\n")
    assert not load_handbook(folder, "de").pages["leases"].is_translated
    translation = original.with_name("page.de.md")
    translation.write_text("---\ntitle: Fristen\nsummary: Kurz\n---\n::: rule\nWarte.\n:::\n")
    assert note_translation(translation) == []
    page = load_handbook(folder, "de").pages["leases"]
    assert (page.title, page.sections[0].text, page.is_translated) == ("Fristen", "<p>Warte.</p>", True)
    original.write_text(original.read_text().replace("Wait.", "Stop."))
    page = load_handbook(folder, "de").pages["leases"]
    assert (page.title, page.sections[0].text, page.is_translated) == ("Fristen", "<p>Stop.</p>", False)
