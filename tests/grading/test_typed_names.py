"""The name that a student typed before solving a puzzle is compared with that of the submitter."""

import pytest

from app.teaching.grading.typed_names import whose_name
from app.teaching.roster_files.people import Person, called

ADA = Person("Ada Lovelace", "S1815", "alovelace", "countess@example.edu")
CLASSMATES = [Person("Ada Yonath"), Person("Anna Lee"), Person("hoppergrace", canvas_id="7"), Person("李 娜")]


@pytest.mark.parametrize(
    ("typed", "submitter", "expected"),
    [
        *((typed, ADA, "own") for typed in ("ada  LOVELACE", "Lovelace, Ada", "Ada", "A. Lovelace", "Ada Lovlace")),
        *((typed, ADA, "own") for typed in ("Ada King Lovelace", "s1815", "countess", "Ada (S1815)", "Adá Lovelace")),
        ("Ada Lovelace", Person("lovelaceada", canvas_id="1"), "own"),
        ("Ada Lovelace", Person("lovelaceadaking", canvas_id="1"), "own"),
        ("Ada", Person("lovelaceada", canvas_id="1"), "own"),
        ("王伟", Person("伟 王"), "own"),
        ("Ada Lovelace", called("s1815"), "own"),
        ("Ada Yonath", ADA, "other"),
        ("Grace Hopper", ADA, "other"),
        ("李娜", Person("伟 王"), "other"),
        ("Anna Lee", called("s1815"), "other"),
        ("Anna Lee", Person("Ann Lee"), "unclear"),
        ("Bob", Person("Robert Tarjan"), "unclear"),
        ("Grace", ADA, "unclear"),
        ("Ben Lovelace", ADA, "unclear"),
        ("王伟", Person("Wei Wang"), "unclear"),
        ("A", ADA, "unclear"),
        ("S1816", ADA, "unclear"),
    ],
)
def test_whose_name(typed, submitter, expected):
    assert whose_name(typed, [submitter], CLASSMATES) == expected


def test_a_short_name_that_two_students_hand_in_is_unclear():
    assert whose_name("Ada", [ADA], CLASSMATES, is_shared=True) == "unclear"
    assert whose_name("Ada Lovelace", [ADA], CLASSMATES, is_shared=True) == "own"
    assert whose_name("Zoe", [called("s1815")], CLASSMATES, is_shared=True) == "unclear"


@pytest.mark.parametrize(
    ("typed", "expected"),
    [("garcia mario", "own"), ("Mario J. Garcia", "own"), ("Maria Garcia", "unclear"), ("Mario", "unclear")],
)
def test_a_similar_name_may_be_that_of_an_unknown_classmate(typed, expected):
    assert whose_name(typed, [Person("Mario Garcia")], [], is_class_unknown=True) == expected
