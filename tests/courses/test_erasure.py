"""Nothing that the server stores identifies a person who was erased, whichever release wrote the data."""

import re
import time
from contextlib import ExitStack
from dataclasses import asdict
from unittest.mock import AsyncMock

import psycopg
import pytest

from app.lab.live.store.rebuild import Rebuilding
from app.storage import SqliteJournal
from app.teaching.courses.registry import Courses
from tests.app.classmates import instructor, person, presenter, student
from tests.app.homework import begin, set_homework
from tests.app.released_data import FOREVER, RELEASES, unpack
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.storage.test_personal_fields import filled_personal_fields
from tests.courses.term import DAY, ROSTER, Term
from tests.courses.test_migration import append, sign_in
from tests.several_servers.servers import two_servers
from tests.several_servers.test_transfer import copy

pytestmark = [pytest.mark.slow, pytest.mark.one_server(reason="searches the data folder, or starts its own servers")]

PEOPLE = [
    {"name": f"student {each}", "id": f"ID-700{each}", "login": f"login-{each}", "email": f"{each}@example.edu"}
    for each in "abcz"
]
"""The students of the releases' data, and one who never came."""


def files_in(folder):
    return b"".join(path.read_bytes() for path in folder.rglob("*") if path.is_file())


def tables_in(database):
    with psycopg.connect(database) as connection:
        tables = connection.execute("SELECT relid::regclass::text FROM pg_stat_user_tables").fetchall()
        return repr([connection.execute(f"TABLE {name}").fetchall() for (name,) in tables]).encode()


def found_in(stored, values):
    return [each for each in values if re.search(re.escape(each.encode()) + b"(?![a-z])", stored)]


def add_rosters(folder):
    """Give each class and homework that has no course a class list, as versions before 0.5.0 stored it."""
    journal = SqliteJournal(folder)
    streams = journal.read_streams("class:") | journal.read_streams("homework:")
    journal.close()
    for stream, records in streams.items():
        if not any(each.data.get("course") for each in records):
            append(folder, stream, ("listed", {"people": PEOPLE[::-1]}), ("listed", {"people": PEOPLE}))


def tick(served):
    for server in getattr(served, "servers", [served]):
        server.run(server.context.courses.tick())


INSTALLATIONS = [
    *((release, "sqlite") for release in RELEASES),
    # Both databases store the same records. The one release needs a migration, and the other has every kind of record.
    *((release, "postgres") for release in ("736d5e8", "ecfc47e2")),
]


@pytest.fixture
def installation(request, release, storage, tmp_path, serve, make_settings, monkeypatch):
    """Serve a release's data. Yield its courses, and a function that returns every stored byte."""
    expected, folder = unpack(release, tmp_path), tmp_path / "data"
    add_rosters(folder)
    # A room is loaded before it is deleted. Replaying it as well is half the cost, and one installation shows that.
    if (release, storage) != ("736d5e8", "sqlite"):
        monkeypatch.setattr(Rebuilding, "run", AsyncMock(return_value=None))
    served = serve(**FOREVER)
    courses = [each.id for each in served.context.courses.all]
    with ExitStack() as stack:
        if storage == "postgres":
            # A course that moves to the other server during a tick is left for the next one.
            monkeypatch.setattr("app.server.several_servers.balancing.INTERVAL_S", DAY)
            database = request.getfixturevalue("database")
            unpack(release, tmp_path / "copy")
            add_rosters(tmp_path / "copy/data")
            assert copy("import", tmp_path / "copy/data", database) == 0
            sessions = [f"classes/{each.state.id}" for each in served.context.lectures.sessions]
            sessions += [f"homework/{each.state.id}" for each in served.context.homework.sessions]
            served = stack.enter_context(two_servers(make_settings(database=database, **FOREVER)))
            for each in sessions:
                person(served).client.get(f"/api/{each}/retention")
        admin = sign_in(served, expected)
        terms = [Term(served, each, admin, admin) for each in courses]
        yield terms, lambda: files_in(folder) if storage == "sqlite" else tables_in(database)


def students_of(term):
    return term.owner.ask("GET", f"{term.path}/gradebook")["students"]


@pytest.mark.usefixtures("replay_cache")
@pytest.mark.parametrize(("release", "storage"), INSTALLATIONS)
def test_each_person_is_erased_in_turn(installation, release):
    terms, stored = installation
    journal = terms[0].served.contexts[0].journal if release == RELEASES[-1] else None
    assert journal is None or len(filled_personal_fields(journal)) > 20
    rows = [(term, row) for term in terms for row in students_of(term)]
    for name in sorted({row["name"] for _, row in rows}):
        own = [(term, row) for term, row in rows if row["name"] == name]
        values = {row[field] for _, row in own for field in ("name", "login", "email") if row[field]}
        # The releases' students have IDs such as S1, which is also a server's name.
        ids = {row["sis_id"] for _, row in own if row["sis_id"]}
        values |= {each if each.startswith("ID") else f'"id":"{each}","login"' for each in ids}
        assert set(found_in(stored(), values)) == values
        for term, row in own:
            path = f"{term.path}/students/{row['id']}"
            members = (
                f"member={each['member']}" for each in term.owner.ask("GET", f"{path}/name-matches")["name_matches"]
            )
            term.owner.ask("DELETE", f"{path}?{'&'.join(members)}")
        assert found_in(stored(), values) == []
    assert journal is None or filled_personal_fields(journal) == set()

    for term in terms:
        staff = term.owner.ask("GET", term.path)["staff"]
        term.invite("Successor", "owner")
        for path in (f"{term.path}/staff/{each['id']}" for each in staff):
            logins = ["first-login", "second-login"]
            for login in logins:
                term.owner.ask("PATCH", path, {"login": login})
            term.owner.ask("DELETE", path)
            assert found_in(stored() + str(term.history()).encode(), logins) == []


@pytest.mark.usefixtures("replay_cache")
@pytest.mark.parametrize(("release", "storage"), INSTALLATIONS)
def test_nobody_is_left_after_the_retention_period(installation):
    terms, stored = installation
    values = ['"instructor"', *(row["name"] for term in terms for row in students_of(term))]
    assert found_in(stored(), values) == values
    for context in terms[0].served.contexts:
        context.courses.clock = lambda: time.time() + 3 * FOREVER["grade_days"] * DAY
    tick(terms[0].served)
    assert found_in(stored(), [*values, *(value for each in PEOPLE for value in each.values())]) == []


def test_personal_data_left_by_an_earlier_version_is_erased_at_startup(tmp_path, serve, monkeypatch):
    async def do_nothing(*_):
        pass

    expected = unpack("736d5e8", tmp_path)
    add_rosters(tmp_path / "data")
    values = [*PEOPLE[-1].values(), "former-login"]
    with monkeypatch.context() as patch:
        patch.setattr(Courses, "erase_unused_data", do_nothing)
        served = serve(**FOREVER)
        admin = sign_in(served, expected)
        terms = [Term(served, each.id, admin, admin) for each in served.context.courses.all]
        for term in terms:
            admin.ask("DELETE", f"{term.path}/students/{term.rows()['student z']['id']}")
        staff = admin.ask("POST", f"{term.path}/staff", {"name": "T", "role": "assistant", "login": values[-1]}, 201)
        admin.ask("DELETE", f"{term.path}/staff/{staff['staff']['id']}")
        columns = [term.column() for term in terms]
        served.stop()
    assert found_in(files_in(tmp_path / "data"), values) == values
    for _ in range(2):
        served = serve(**FOREVER)
        assert [term.again(served).column() for term in terms] == columns
        tick(served)
        assert found_in(files_in(tmp_path / "data"), values) == []
        served.stop()


@pytest.mark.parametrize("was_erased", [False, True])
def test_work_that_an_earlier_version_moved_keeps_its_own_roster(serve, tmp_path, was_erased):
    def names():
        totals = term.owner.ask("POST", f"/api/homework/{homework['target']}/grades", {"form": "totals"})
        return totals["missing"]

    term, folder = Term.create(serve()), tmp_path / "data"
    homework, people = term.assign("homework"), [{"name": "Ada Lovelace"}, {"name": "Ben Stone"}, PEOPLE[0]]
    # Her login is also the name of another student.
    term.owner.ask("PATCH", f"{term.path}/students/{term.rows()['Ada Lovelace']['id']}", {"login": "Lace"})
    people.append({"name": "Lace"})
    term.served.stop()
    append(folder, f"homework:{homework['target']}", ("listed", {"people": PEOPLE}), ("listed", {"people": people}))
    if was_erased:
        append(folder, f"course:{term.course.id}", ("student_deleted", {"by": "Owner"}))
    outsiders = [] if was_erased else ["student a", "Lace"]

    term = term.again(serve())
    tick(term.served)
    assert names() == ["Ada Lovelace", "Ben Stone", *outsiders]
    term.owner.ask("DELETE", f"{term.path}/students/{term.rows()['Ada Lovelace']['id']}")
    term.served.stop()
    assert found_in(files_in(folder), ["Ada Lovelace", *(each["name"] for each in PEOPLE), "Lace"]) == outsiders
    term = term.again(serve())
    assert names() == ["Ben Stone", *outsiders]


def erase_ada(term, folder):
    ada = term.course.students[term.rows()["Ada Lovelace"]["id"]]
    term.owner.ask("DELETE", f"{term.path}/students/{ada.id}")
    assert found_in(files_in(folder), filter(None, asdict(ada.person).values())) == []


@pytest.mark.parametrize(("route", "body"), [("remove", {}), ("role", {"role": "presenter"})])
def test_a_student_who_is_no_longer_graded_is_erased_with_wrong_links_to_them(serve, tmp_path, route, body):
    owner = presenter(serve(), students=ROSTER.replace("S1", "ID-7001"))
    ada, benny = student(owner, "Ada Lovelace"), student(owner, "Benny")
    for entry in ("ID-7001", "S2"):
        owner.ask("PUT", f"{owner.path}/members/{benny.id}/entry", {"entry": entry})
    owner.ask("POST", f"{owner.path}/members/{ada.id}/{route}", body)
    erase_ada(term := Term.of(owner, owner.path), tmp_path / "data")
    term.served.stop()
    assert term.again(serve()).column()["Ben Stone"] == 0


def test_a_name_from_an_earlier_version_is_erased_only_after_a_confirmation(serve, tmp_path):
    expected = unpack("1a60e709", tmp_path)
    admin = sign_in(serve(**FOREVER), expected)
    admin.ask("POST", f"{expected['unlinked']}/owner", {})
    term = Term.of(admin, expected["unlinked"])
    removed, presenting = (f"{term.path}/students/{term.rows()[f'student {each}']['id']}" for each in "hi")
    (match,) = term.owner.ask("GET", f"{presenting}/name-matches")["name_matches"]
    assert (match["name"], match["lecture"], match["is_removed"]) == ("student i", "Unlinked", False)

    # A member who does not match cannot be confirmed.
    (kept,) = term.owner.ask("DELETE", f"{removed}?member={match['member']}")["name_matches"]
    assert (kept["name"], kept["is_removed"]) == ("student h", True)
    assert found_in(files_in(tmp_path / "data"), ["student h", "ID-h", "student i"]) == ["student h", "student i"]
    assert term.owner.ask("DELETE", f"{presenting}?member={match['member']}") == {"name_matches": []}
    assert found_in(files_in(tmp_path / "data"), ["student i"]) == []


def test_a_name_that_another_student_picked_by_mistake_is_erased(serve, tmp_path):
    teacher = instructor(serve())
    homework = set_homework(teacher, students=ROSTER.replace("S1", "ID-7001"))
    path = f"/api/homework/{homework['homework']}"
    begin(teacher.served, homework, "Ada Lovelace").ask("PUT", f"{path}/identity", {"identity": "Ben Stone"})
    erase_ada(term := Term.of(teacher, path), tmp_path / "data")
    term.served.stop()
    assert term.again(serve()).rows()["Ben Stone"]["joined"]


def test_erasing_a_student_keeps_the_link_of_one_whose_id_is_that_login(serve):
    owner = presenter(serve(), students="Name,Login,ID\nStudent A,1002,1001\nStudent B,b,1002")
    term = Term.of(owner, owner.path)
    member = student(owner, "Nickname").id
    owner.ask("PUT", f"{owner.path}/members/{member}/entry", {"entry": "1002"})
    [session] = term.served.context.courses.sessions(term.course)
    term.rows()
    owner.ask("DELETE", f"{term.path}/students/{term.rows()['Student A']['id']}")
    assert session.state.roster.members[member].entry == "1002"
