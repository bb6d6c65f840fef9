"""The sites that may frame a figure."""

import pytest

from app.common.settings import Settings, read_settings
from app.lab.saving import embed_sites
from app.server.application import create_app
from tests.app.browser import Browser
from tests.app.classmates import instructor, person

POLICY = "Content-Security-Policy"
SITES = "/api/embed-sites"


def test_no_site_may_frame_a_figure_by_default(client):
    headers = client.get("/embed").headers
    assert headers[POLICY].endswith("frame-ancestors 'none'")
    assert headers["X-Frame-Options"] == "DENY"
    assert 'data-embed-origins=""' in client.get("/lab").text


@pytest.mark.slow
def test_listed_sites_may_frame_a_figure_and_no_other_page(tmp_path):
    sites = "https://course.example http://127.0.0.1:8080"
    application = create_app(Settings(data_dir=tmp_path, embed_origins=sites))
    client = Browser(application)
    figure = client.get("/embed")
    assert figure.headers[POLICY].endswith(f"frame-ancestors {sites}")
    assert not {"X-Frame-Options", "Set-Cookie"} & set(map(str.title, figure.headers))
    for path in ("/", "/lab", "/practice/nothing", "/classroom", "/puzzle"):
        assert "course.example" not in client.get(path).headers[POLICY]
    assert f'data-embed-origins="{sites}"' in client.get("/lab").text
    application.state.context.journal.close()


def test_origins_are_normalised():
    settings = read_settings({"ORBITAL_EMBED_ORIGINS": "https://Course.example/, https://*.school.example:8443"})
    assert settings.embed_origins == ("https://course.example", "https://*.school.example:8443")


@pytest.mark.parametrize(
    "origin",
    ["*", "https://*", "course.example", "https://course.example/raft", "https://a.example;script-src", "https:"],
)
def test_anything_but_an_origin_is_refused(origin):
    with pytest.raises(ValueError, match=r"--embed-origins.*such as https://course\.example"):
        read_settings({}, embed_origins=origin)


def framers(who, path):
    return who.client.get(path).headers[POLICY].rpartition("frame-ancestors ")[2]


@pytest.mark.slow
@pytest.mark.on_two_servers
def test_an_instructor_allows_a_site_until_they_remove_it(serve):
    first, mine, theirs = serve(), "https://course.example", "http://127.0.0.1:8080"
    teacher, visitor = instructor(first), person(first)
    for origin in (mine, theirs, mine):
        teacher.ask("POST", SITES, {"origin": origin})
    assert sorted(teacher.ask("GET", SITES)) == [theirs, mine]
    assert framers(visitor, f"/embed?site={mine}&site=https://other.example") == mine
    for path in ("/embed", f"/lab?site={mine}", f"/classroom?site={mine}", f"/embed?site={mine};script-src"):
        assert framers(visitor, path) == "'none'"
    assert "course.example" not in visitor.client.get("/lab").text
    assert visitor.refused("GET", SITES) == (403, "instructor_only")
    assert visitor.refused("POST", SITES, {"origin": "https://other.example"}) == (403, "instructor_only")
    assert visitor.refused("DELETE", f"{SITES}?origin={mine}") == (403, "instructor_only")
    first.stop()

    again = person(serve())
    assert framers(again, f"/embed?site={mine}") == mine
    again.client.cookies.update(teacher.client.cookies)
    assert again.ask("DELETE", f"{SITES}?origin={mine}") == [theirs]
    assert framers(again, f"/embed?site={mine}") == "'none'"


def test_an_instructor_can_only_allow_a_limited_number_of_exact_origins(serve, monkeypatch):
    teacher = instructor(serve())
    for origin in ("https://*.a.example", "*", "https://a.example; script-src", "https://a.example\n", "ftp://a", ""):
        assert teacher.refused("POST", SITES, {"origin": origin}) == (422, "bad_origin")
    monkeypatch.setattr(embed_sites, "MAX_SITES", 1)
    teacher.ask("POST", SITES, {"origin": "https://a.example"})
    assert teacher.refused("POST", SITES, {"origin": "https://b.example"}) == (409, "sites_limit")
