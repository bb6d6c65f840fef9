"""`make manual` keeps the generated parts of the manual current."""

import pytest

from tools import manual
from tools.manual_routes import list_routes


@pytest.fixture
def page(tmp_path, monkeypatch):
    monkeypatch.setattr(manual, "ROOT", tmp_path)
    monkeypatch.setattr(manual, "REGIONS", {"page.md": {"table": lambda: manual.format_table(["a"], [["b|c"]])}})
    return tmp_path / "page.md"


def test_an_outdated_region_fails_the_check_until_it_is_rewritten(page):
    page.write_text("before\n<!-- make manual: table -->\nold\n<!-- end -->\nafter\n")
    with pytest.raises(SystemExit, match="run `make manual`"):
        manual.main(["--check"])
    assert "old" in page.read_text()
    manual.main([])
    assert page.read_text() == "before\n<!-- make manual: table -->\n\n| a |\n|---|\n| b\\|c |\n\n<!-- end -->\nafter\n"
    manual.main(["--check"])


@pytest.mark.parametrize("text", ["<!-- make manual: table -->", "<!-- end -->"])
def test_a_missing_marker_is_an_error(page, text):
    page.write_text(text)
    with pytest.raises(ValueError, match="expected <!-- make manual: table -->"):
        manual.main([])


@pytest.mark.slow
def test_the_tables_of_routes_show_what_each_handler_reads():
    rows = [row for area in list_routes().values() for row in area]
    assert [request for request, summary in rows if not summary.endswith(".")] == []
    assert {request for request, _ in rows} >= {
        "`POST /api/courses/ID/staff` `{name, role?=assistant|owner, login?}`",
        "`POST /api/classes/ID/reveal` `{question, revealed?=true}`",
        "`POST /api/courses/ID/material/MATERIAL/publish` `{version}`",  # The model is named with its module.
        "`POST /api/proofs/answers` `{digest, response}`",  # Another function reads the body.
        "`POST /api/homework/ID/problems/EXERCISE/N/preview` `{digest, response}`",  # The router is nested.
        "`PUT /api/uploads/ID/files/N?offset=0`",
        "`GET /api/uploads/ID/grades?scenario=&problems=&unsigned=&layout=&join=&accept=&refuse=`",
    }
