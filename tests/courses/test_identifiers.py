"""By default, students enter their identifier if the roster has one, and get only their own work."""

import pytest

from tests.app.classmates import LESSON, SCENARIO, instructor, person
from tests.courses.term import ROSTER, Term, in_days

MIXED = (
    "Name,ID,Login,Email\n"
    "Ada Lovelace,S1,ada,ada@example.edu\n"
    "Ben Stone,,ben,ben@example.edu\n"
    "Cy Young,,,cy@example.edu\n"
    "Di Prince,,,\n"
)
COURSE = {"title": "CS 451", "owner": "Dr. Okafor", "ends": in_days(100)}
DROPPED = "You're no longer in this course"
WAYS = ["course", "copy", "lecture", "homework"]


class Door:
    """A course, a lecture or homework that was created with the defaults. The last two take other `settings`."""

    def __init__(self, served, way, roster, **settings):
        self.served, admin = served, instructor(served)
        place = {"title": "Week 3", "lesson": LESSON, "students": roster, **settings}
        if way in ("course", "copy"):
            path = "/api/courses" if way == "course" else f"{Term.create(served, admin).path}/copy"
            self.term = Term(served, admin.ask("POST", path, {**COURSE, "roster": roster}, 201)["id"], admin, admin)
            self._look, self._join = ("GET", f"{self.term.path}/welcome"), (f"{self.term.path}/me", "identity", {})
            return
        if way == "lecture":
            made = admin.ask("POST", "/api/classes", {**place, "name": "Dr. Okafor", "scenario": SCENARIO}, 201)
            api, identity, action, field = "/api/classes", made["class"], "join", "name"
        else:
            made = admin.ask("POST", "/api/homework", place, 201)
            api, identity, action, field = "/api/homework", made["homework"], "begin", "identity"
        self.path = f"{api}/{identity}"
        self.term, code = Term.of(admin, self.path), {"code": made["code"]}
        self._look, self._join = ("POST", f"{api}/look", code), (f"{api}/{action}", field, code)

    def look(self):
        found = person(self.served).ask(*self._look)
        return found["accepts"], sorted(found["names"])

    def join(self, typed, **more):
        path, field, body = self._join
        return person(self.served).client.post(path, json={**body, field: typed, **more})

    def drop(self, label):
        self.term.owner.ask("PATCH", f"{self.term.path}/students/{self.term.rows()[label]['id']}", {"dropped": True})

    def joined(self):
        return [label for label, row in self.term.rows().items() if row["joined"]]


@pytest.mark.parametrize("is_uploaded_later", [False, True])
@pytest.mark.parametrize("way", WAYS)
def test_students_enter_their_id_and_no_names_are_listed(serve, way, is_uploaded_later):
    door = Door(serve(), way, "" if is_uploaded_later else ROSTER)
    if is_uploaded_later:
        assert door.look() == (["name"], [])
        door.term.owner.ask("PUT", f"{door.term.path}/roster", {"text": ROSTER})
    assert door.look() == (["id"], [])
    for typed in ("Ada Lovelace", "Lovelace, Ada", "adalovelace", "ada@example.edu", "Wei Wang"):
        assert door.join(typed).is_client_error
        assert door.join(typed, sure=True).is_client_error
    if way == "lecture":
        assert door.join("Ada Lovelace", picked=True).is_client_error
    assert door.joined() == []
    assert (door.join("s1").status_code, door.join("S4").status_code) == (201, 201)
    assert door.joined() == ["Ada Lovelace", "Wei Wang (S4)"]
    taken = door.join("S1", sure=True).json()
    assert (taken["code"], "Ada" in taken["says"]) == ("identity_taken", False)


@pytest.mark.parametrize("way", ["course", "lecture", "homework"])
def test_each_student_enters_the_best_identifier_that_the_roster_has_for_them(serve, way):
    door = Door(serve(), way, MIXED)
    assert door.look() == (["id", "login", "email", "name"], [])
    assert all(door.join(typed, sure=True).is_client_error for typed in ("ada", "ben@example.edu", "Cy Young"))
    assert all(door.join(typed).status_code == 201 for typed in ("S1", "ben", "cy@example.edu", "Di Prince"))
    assert door.joined() == ["Ada Lovelace", "Ben Stone", "Cy Young", "Di Prince"]


@pytest.mark.parametrize("way", ["course", "lecture", "homework"])
def test_a_roster_without_identifiers_lists_its_names(serve, way):
    door = Door(serve(), way, "Name\nAda Lovelace\nBen Stone\n")
    assert door.look() == (["name"], ["Ada Lovelace", "Ben Stone"])
    assert door.join("Ben Stone").status_code == 201
    assert door.joined() == ["Ben Stone"]


@pytest.mark.parametrize("way", ["lecture", "homework"])
def test_a_guest_joins_after_a_warning(serve, way):
    door = Door(serve(), way, ROSTER)
    assert door.join("Gus Guest").json()["code"] == "not_listed"
    assert door.join("Gus Guest", sure=True).status_code == 201
    assert door.joined() == ["Gus Guest"]


def test_the_setting_outlasts_a_restart_and_is_stored_so_that_earlier_versions_can_read_it(serve):
    term, by_name = Door(served := serve(), "course", ROSTER).term, Term.create(served)
    assert term.course.log.read()[0].data["settings"]["asks"] == "name"
    served.stop()
    term, by_name = term.again(served := serve()), by_name.again(served)
    assert (term.course.asks, by_name.course.asks) == ("identifier", "name")
    for asks in ("name", "identifier"):
        assert term.owner.ask("PATCH", term.path, {"asks": asks})["asks"] == asks
        assert term.history()[0]["after"] == {"asks": asks}


@pytest.mark.parametrize(("asks", "own"), [("name", "Wei Wang (S4)"), ("identifier", "S4")])
def test_a_dropped_student_is_told_and_cannot_take_the_place_of_a_namesake(serve, asks, own):
    term = Term.create(serve(), asks=asks)
    wei, fresh = term.join(own), person(term.served)
    link = {"token": wei.ask("GET", f"{term.path}/me/link")["token"]}
    term.owner.ask("PATCH", f"{term.path}/students/{wei.id}", {"dropped": True})

    welcome = wei.ask("GET", f"{term.path}/welcome")
    assert (welcome["dropped"], welcome["names"]) == (wei.id, [])
    for response in (
        wei.client.get(f"{term.path}/me"),
        wei.client.post(f"{term.path}/me", json={"identity": "Wei Wang"}),
        fresh.client.post(f"{term.path}/me", json={"identity": own}),
        fresh.client.post(f"{term.path}/sign-in", json=link),
    ):
        assert response.json()["says"].startswith(DROPPED)
    assert fresh.client.post(f"{term.path}/me", json={"identity": "Wei Wang"}).is_client_error
    assert not term.rows()["Wei Wang (S3)"]["joined"]
    assert next(note for note in term.export("csv")[1] if "dropped" in note).endswith("Wei Wang (S4)")


@pytest.mark.parametrize("has_joined", [False, True])
@pytest.mark.parametrize(("way", "picked"), [("lecture", {"picked": True}), ("homework", {})])
def test_a_dropped_student_cannot_take_the_place_of_a_namesake_without_a_course(serve, way, picked, has_joined):
    door = Door(serve(), way, ROSTER, asks="name")
    if has_joined:
        assert door.join("Wei Wang (S4)", **picked).status_code == 201
    door.drop("Wei Wang (S4)")
    assert door.join("Wei Wang", **picked).json()["code"] == "namesake"
    assert door.join("Wei Wang (S4)", **picked).json()["says"].startswith("You're no longer on the roster")
    # A guest with that name isn't matched with the remaining student either.
    assert door.join("Wei Wang", sure=True).status_code == 201
    assert "Wei Wang (S3)" not in door.joined()
    assert door.join("Wei Wang (S3)", **picked).status_code == 201
    assert "Wei Wang (S3)" in door.joined()


@pytest.mark.parametrize("way", ["lecture", "homework"])
def test_a_dropped_student_who_enters_their_id_is_told_without_a_course(serve, way):
    door = Door(serve(), way, ROSTER)
    door.drop("Ada Lovelace")
    for sure in (False, True):
        assert door.join("S1", sure=sure).json()["says"].startswith("You're no longer on the roster")
    assert door.joined() == []


@pytest.mark.parametrize("way", ["course", "lecture", "homework"])
def test_one_student_with_an_email_address_leaves_the_others_entering_their_names(serve, way):
    door = Door(serve(), way, "Name\nAda Lovelace\nBen Stone\n")
    door.term.owner.ask("POST", f"{door.term.path}/students", {"name": "Cy Young", "email": "cy@example.edu"}, 201)
    assert door.look() == (["name", "email"], [])
    assert door.join("Cy Young").json()["code"] == "identifier_needed"
    assert all(door.join(typed).status_code == 201 for typed in ("Ada Lovelace", "cy@example.edu"))
    assert door.joined() == ["Ada Lovelace", "Cy Young"]


@pytest.mark.parametrize("way", ["course", "lecture", "homework"])
def test_namesakes_without_identifiers_are_told_to_add_their_number(serve, way):
    door, roster = Door(serve(), way, ""), "Name,Email\nWei Wang,\nWei Wang,\nCy Young,cy@example.edu\n"
    door.term.owner.ask("PUT", f"{door.term.path}/roster", {"text": roster})
    assert door.join("wei wang").json()["says"].endswith("after your name, as in “Wei Wang (1)”.")
    assert door.join("Wei Wang (2)").status_code == 201
    assert door.joined() == ["Wei Wang (2)"]


def test_a_student_on_a_second_device_is_told_how_to_rejoin_a_lecture(serve):
    door = Door(serve(), "lecture", ROSTER)
    assert door.join("S1").status_code == 201
    assert door.join("S1").json()["says"].endswith("ask your instructor for a link to rejoin.")


@pytest.mark.parametrize(
    ("way", "other", "is_uploaded_later"),
    [
        ("lecture", "Cy Young,", True),
        ("lecture", "Cy Young,cy@example.edu", True),
        ("lecture", "Wei Wang (1),", False),
        ("homework", "Cy Young,", True),
        ("course", "Wei Wang (1),", False),
    ],
)
def test_identical_rows_are_students_with_their_own_work(serve, way, other, is_uploaded_later):
    roster = f"Name,Email\nWei Wang,\nWei Wang,\n{other}\n"
    door = Door(serve(), way, "" if is_uploaded_later else roster)
    if is_uploaded_later:
        door.term.owner.ask("PUT", f"{door.term.path}/roster", {"text": roster})
    labels = [label for label in door.term.rows() if label.startswith("Wei")]
    assert len(door.term.rows()) == 3
    for number, label in enumerate(labels, 1):
        assert door.join(label, **({"picked": True} if way == "lecture" else {})).status_code == 201
        assert door.joined() == labels[:number]
    if way != "course":
        assert len({each["entry"] for each in door.term.owner.ask("GET", f"{door.path}/list")["entries"]}) == 3
        grades = door.term.owner.ask("POST", f"{door.path}/grades", {"form": "totals"})["students"]
        assert len({each["student"] for each in grades if each["student"].startswith("Wei")}) == len(labels)


@pytest.mark.parametrize("way", ["course", "lecture", "homework"])
def test_a_student_who_sees_no_list_need_not_know_how_the_roster_writes_their_name(serve, way):
    names = ["Lovelace, Ada", "José García", "Wang Wei", "Wei Wang", "Ben Alan Stone"]
    door = Door(serve(), way, "Name,ID\n" + "".join(f'"{name}",\n' for name in names) + "Cy Young,S1\n")
    for typed in ("Young, Cy", "Wei, Wang", "Ada", "Ben Stone"):
        assert door.join(typed).is_client_error
    assert all(door.join(typed).status_code == 201 for typed in ("Ada Lovelace", "jose garcia", "Wei Wang"))
    assert sorted(door.joined()) == sorted(["Lovelace, Ada", "José García", "Wei Wang"])


@pytest.mark.parametrize("way", ["course", "lecture", "homework"])
def test_a_student_with_an_identifier_is_not_sent_to_the_place_of_a_namesake_without_one(serve, way):
    door = Door(serve(), way, "Name,ID\nWei Wang,S1\nWei Wang,\nCy Young,\n")
    assert "student ID" in door.join("Wei Wang").json()["says"]
    assert door.joined() == []
    assert (door.join("S1").status_code, door.join("Wei Wang (2)").status_code) == (201, 201)
    assert door.joined() == ["Wei Wang (2)", "Wei Wang (S1)"]
