"""Homework that a version without courses stored for a link keeps its link, students and grades."""

from __future__ import annotations

import asyncio
import threading
import time
from dataclasses import asdict, replace

import httpx
import pytest

from app.common.settings import DAY_S
from app.lab.live.opening import OpenRoomRequest
from app.lab.live.opening import open_room as open_lesson_room
from app.teaching.grading.weights import HOMEWORK_WEIGHTS
from app.teaching.homework.records import HomeworkChanged, ScoreSent, ScoreVerified, ServicesNamed
from app.teaching.lectures.records import LectureOpened
from app.teaching.lectures.registry import Account
from app.teaching.lti.connection import Connection
from app.teaching.lti.grade_sync import POLL_S
from app.teaching.roster_files.people import Person
from app.teaching.sessions.records import RosterStored
from app.teaching.sessions.resource_link import ResourceLink
from tests.app.classmates import LESSON, SCENARIO, act, person
from tests.app.homework import work
from tests.app.line import NO_CERTIFICATES
from tests.app.waiting import wait_until
from tests.lti.school import DEPLOYMENT
from tests.lti.students import ELECTION, connections_of, course_api, launch, open_room, wait_for_score, wait_until_sent

DUE = int(time.time()) + DAY_S


async def open_room_for_class(context):
    wanted = OpenRoomRequest(lesson=LESSON, scenario=SCENARIO)
    return await open_lesson_room(wanted, context.catalogue, context.settings, context.metrics, context.workers)


def store_linked_work(served, school):
    """Write what 736d5e8 stored for a running class, and for homework on which Ada has 2 of 15 points.

    Return the path of her report.
    """
    wait_until(lambda: served.server.started)
    context = served.context
    link = ResourceLink(context.lti.platforms.all[0].id, DEPLOYMENT, school.context, "week-3")
    settings = {"lesson": LESSON, "scenarios": [SCENARIO], "due": DUE, "asks": "name", "late_per_day": 10.0}
    people = [Person("Ada Lovelace", id="ada"), Person("Ben Stone", id="ben")]
    settings |= {"title": "Week 3", "place": asdict(link), "weights": dict(HOMEWORK_WEIGHTS)}
    homework = served.run(context.homework.set(settings, context.catalogue.lesson(settings["lesson"])))
    served.run(homework.log.write(RosterStored(people=[asdict(each) for each in people])))
    served.run(homework.log.write(HomeworkChanged(weights={"problems": 0})))
    member = served.run(context.homework.admit(homework, "ada", people[0]))
    seat = served.run(homework.seat_of(member, SCENARIO, False, lambda: open_room_for_class(context)))
    work(person(served).enter(seat.model_dump()))
    served.run(homework.hand_in(member))
    services = {"column": f"{school.url}/lineitems/week-3", "columns": f"{school.url}/lineitems", "home": served.http}
    served.run(homework.log.write(ServicesNamed(services=services)))
    served.run(homework.log.write(ScoreVerified(member=member.id, given=2, possible=15)))
    served.run(homework.log.write(ScoreSent(member=member.id, trouble="")))
    room = served.run(open_room_for_class(context))
    session = served.run(context.lectures.open("Tuesday", "Dr. Okafor", room)).session
    served.run(
        session.log.write(
            LectureOpened(code=session.state.code, title="Tuesday", place=asdict(replace(link, link="live")))
        )
    )
    served.run(context.lectures.admit(session, Account("ben", people[1]), "learner"))
    signature = context.signer.sign(f"orbital lti report\n{homework.state.id} {member.id}".encode())[:32]
    return f"/lti/report/{homework.state.id}/{member.id}/{signature}"


@pytest.mark.slow
def test_linked_homework_of_an_earlier_version_moves_into_a_course(served, serve, school):
    report = store_linked_work(served, school)
    served.stop()
    upgraded = serve()
    school.register(upgraded.http)
    school.links["week-3"].url = f"{upgraded.http}/lti/launch"
    wait_until(lambda: [each for each in connections_of(upgraded) if each.is_upgraded])
    wait_until_sent(upgraded)
    assert "Ada Lovelace" in httpx.get(upgraded.http + report, timeout=120, verify=NO_CERTIFICATES).text

    teacher = launch(upgraded, school, "okafor", "week-3")
    gradebook = teacher.ask("GET", f"{course_api(upgraded)}/gradebook")
    assignment, lecture = gradebook["assignments"]
    # The instructor had set the date and the penalty in the lab, and the link has neither.
    assert (assignment["due"], assignment["late_per_day"], assignment["possible"]) == (DUE, 10, 15)
    points = {row["name"]: row["cells"][0]["points"] for row in gradebook["students"]}
    assert points == {"Ada Lovelace": 2, "Ben Stone": None}
    assert school.scores == []

    school.link("live", "Tuesday", {**ELECTION, "opens": "class"})
    ben = launch(upgraded, school, "ben", "live")
    assert ben.ask("GET", f"/api/classes/{lecture['target']}")
    assert [each.name for each in upgraded.context.lectures.find(lecture["target"]).state.students] == ["Ben Stone"]
    launch(upgraded, school, "ben", "week-3")
    line = open_room(upgraded, launch(upgraded, school, "ada", "week-3"))
    for server in ("S1", "S2", "S3"):
        act(line, f"crash {server}")
    assert wait_for_score(school, 3)["userId"] == "ada"
    assert teacher.ask("GET", course_api(upgraded))["students"] == 2


@pytest.mark.slow
def test_a_slow_upgrade_does_not_send_a_score_again(served, serve, school, monkeypatch):
    store_linked_work(served, school)
    served.stop()
    record_delivery, may_go_on = Connection.record_delivery, threading.Event()

    async def record_late(self, link, student, delivery):
        if not self.is_upgraded and not delivery.comment:
            await asyncio.to_thread(may_go_on.wait, 120)
        await record_delivery(self, link, student, delivery)

    async def grade_and_poll(context):
        await context.courses.gradebook(context.courses.all[0]).settle()
        await asyncio.sleep(3 * POLL_S)

    monkeypatch.setattr(Connection, "record_delivery", record_late)
    upgraded = serve()
    school.register(upgraded.http)
    try:
        wait_until(lambda: [each for each in connections_of(upgraded) if each.links])
        upgraded.run(grade_and_poll(upgraded.context))
    finally:
        may_go_on.set()
    wait_until(lambda: [each for each in connections_of(upgraded) if each.is_upgraded])
    wait_until_sent(upgraded)
    assert school.scores == []
