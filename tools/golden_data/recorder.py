"""A client that uses one server as several people.

It uses routes and frames, and a few attributes of a room. Earlier releases run it too, so it doesn't import `app`.
"""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator
from concurrent.futures import CancelledError
from contextlib import contextmanager, suppress
from itertools import count
from typing import Any, Final, cast

from anyio.from_thread import BlockingPortal
from starlette.applications import Starlette
from starlette.testclient import TestClient

from raft_core.script import RunFor, RunUntil, parse, parse_directive

LESSON: Final = "why-consensus-is-hard"
SCENARIOS: Final = ("the-runbook", "two-generals")
"""The scenarios of most classes and homework. Their goals differ between the first two releases."""
ROUNDS_LESSON: Final = "invent-raft"
ROUNDS: Final = ("the-ok", "whose-log")
"""The rounds of the other classes and homework."""
ELECTION_LESSON: Final = "the-raft-algorithm"
ELECTION: Final = "an-election"
"""The scenario for work of one or two steps. Its first question is asked at once."""
STUDENTS: Final = ("student a", "student b", "student c", "student d")
ROSTER: Final = "Name,ID\n" + "".join(f"{name},S{number}\n" for number, name in enumerate(STUDENTS, 1))
PAST: Final = 1_600_000_000
FUTURE: Final = 4_000_000_000
"""A time in 2096, so that open assignments are still open whenever the tests run."""
GIVES_UP: Final = 2
"""A student who answers every second question wrongly also stops after a wrong repair."""
FINISH: Final = {"type": "finish"}

Json = Any


@contextmanager
def serve(app: Starlette, instructor_key: str) -> Iterator[Recorder]:
    """Run an application, and sign the instructor in."""
    with TestClient(app) as client:
        recorder = Recorder(client, app.state.context)
        recorder.post("instructor", "/api/instructor", key=instructor_key)
        yield recorder


class Recorder:
    """Plays lessons on one server, as several people."""

    def __init__(self, client: TestClient, context: Any) -> None:  # noqa: ANN401 - its type depends on the release
        self.client = client
        self.context = context
        self._requests = count(1)
        self.cookies: dict[str, dict[str, str]] = {}

    def request(self, who: str, method: str, path: str, body: Json = None) -> Json:
        """Send a request with a person's cookies, and return the response."""
        self.client.cookies = self.cookies.get(who, {})
        response = self.client.request(method, path, json=body)
        # The jar lists a new cookie after the one that it replaces.
        self.cookies[who] = {cookie.name: cookie.value or "" for cookie in self.client.cookies.jar}
        return response.raise_for_status()

    def post(self, who: str, path: str, **body: Json) -> Json:
        return self.request(who, "POST", path, body).json()

    def patch(self, who: str, path: str, **body: Json) -> Json:
        return self.request(who, "PATCH", path, body).json()

    def put(self, who: str, path: str, **body: Json) -> Json:
        return self.request(who, "PUT", path, body).json()

    def delete(self, who: str, path: str) -> Json:
        return self.request(who, "DELETE", path).json()

    def get(self, who: str, path: str) -> Json:
        return self.request(who, "GET", path).json()

    def play(self, seat: Json, share: float = 1, wrong: int = 0, voters: Iterable[Json] = ()) -> None:
        """Play a share of a scenario's solution. Every `wrong`th question is answered wrongly, and voters vote."""
        room = self.context.rooms.find(seat["room"])
        scenario = room.guide.scenario
        actions = [each.action for each in parse(f"{scenario.setup}\n{scenario.solution}").directives]
        asked = count(1)

        def answer() -> bool:
            question = room.guide.held(room.branch)
            if question is None:
                return False
            if room.guide.lesson.id == ROUNDS_LESSON:
                self._test_repairs(seat, question, voters, gives_up=wrong == GIVES_UP)
                return False
            others = [option.id for option in getattr(question, "options", ()) if option.id != question.right_choice]
            mistake = others[0] if others and question.kind != "design" else question.right_choice
            for number, voter in enumerate(voters):
                self.send(voter, "answer", question=question.id, choice=mistake if number else question.right_choice)
            choice = mistake if wrong and next(asked) % wrong == 0 else question.right_choice
            self.send(seat, "answer", question=question.id, choice=choice)
            return True

        answer()
        for action in self._with_detours(seat, actions[: round(len(actions) * share)]):
            line = action.directive
            end_us = room.branch.now_us + action.duration_us if isinstance(action, RunFor) else 0
            self.send(seat, "intervene", directive=line, branch=room.branch.id, position=None)
            # A question or a broken property interrupts the time that a line lets run.
            while (answer() and isinstance(action, RunUntil)) or end_us > room.branch.now_us:
                before_us, rest = room.branch.now_us, f"run {end_us - room.branch.now_us}us" if end_us else line
                self.send(seat, "intervene", directive=rest, branch=room.branch.id, position=None)
                if room.branch.now_us == before_us and room.guide.held(room.branch) is None:
                    break

    def _with_detours(self, seat: Json, solution: Iterable[Json]) -> Iterator[Json]:
        """Yield the actions of a solution, and those of each detour with a question, which is then rewound."""
        room = self.context.rooms.find(seat["room"])
        steps = room.guide.scenario.steps
        detours = [at for at, step in enumerate(steps) if step.is_detour and step.question]
        for action in solution:
            if detours and room.guide.progress(room.branch).step > detours[0]:
                branch, position = room.branch.id, room.branch.last_position
                for act in steps[detours.pop(0)].acts:
                    yield from map(parse_directive, act.lines)
                    if act.plays:
                        yield parse_directive(f"run until {act.until}" if act.until else f"run {act.for_us}us")
                self.send(seat, "fork", branch=branch, position=position)
            yield action

    def _test_repairs(self, seat: Json, repair: Json, voters: Iterable[Json], *, gives_up: bool) -> None:
        """Test a wrong repair and then a right one, each against the learner's attack and the lab's."""
        room = self.context.rooms.find(seat["room"])
        accepted = repair.answer.split(",")
        mistake = next(rule for rule in repair.rules() if rule not in accepted)
        for number, voter in enumerate(voters):
            self.send(voter, "answer", question=repair.id, choice=mistake if number else accepted[0])
        for option in [mistake] if gives_up else [mistake, accepted[0]]:
            for choice in (option, f"{option}/attack"):
                self.send(seat, "answer", question=repair.id, choice=choice)
                # Each broken property interrupts the time that a line lets run.
                end_us, before_us = room.branch.now_us + 60_000_000, None
                while before_us != room.branch.now_us < end_us:
                    before_us, rest = room.branch.now_us, f"run {end_us - room.branch.now_us}us"
                    self.send(seat, "intervene", directive=rest, branch=room.branch.id, position=None)

    def send(self, seat: Json, kind: str, **fields: Json) -> None:
        """Send a frame that has a reply, and wait for that."""
        self._exchange(seat, {"type": kind, "request": next(self._requests), **fields})

    def tell(self, seat: Json, *frames: Json) -> None:
        """Send frames, and wait until they have taken effect."""
        self._exchange(seat, *frames, {"type": "sync", "request": next(self._requests)})

    def _exchange(self, seat: Json, *frames: Json) -> None:
        address = f"/ws/rooms/{seat['room']}?key={seat['key']}"
        # The test client cancels the route when the socket closes.
        with suppress(CancelledError), self.client.websocket_connect(address, ["orbital-raft.v1"]) as socket:
            for frame in frames:
                socket.send_json(frame)
            while socket.receive_json().get("request") != frames[-1]["request"]:
                pass

    def play_step(self, seat: Json, step: int, *, skips: bool = False) -> None:
        """Press a step's buttons without waiting for real time. Answer its question rightly, unless this `skips` it."""
        room = self.context.rooms.find(seat["room"])

        def reply() -> None:
            if (question := room.guide.held(room.branch)) is not None and question.step == step:
                frame = {"type": "skip_question"} if skips else {"type": "answer", "choice": question.right_choice}
                self.tell(seat, {**frame, "request": next(self._requests), "question": question.id}, FINISH)

        reply()
        for act in room.guide.scenario.steps[step].acts:
            pressed = {"type": "act", "text": act.text, "speed": 1, "branch": room.branch.id, "position": None}
            self.tell(seat, {**pressed, "request": next(self._requests)}, FINISH)
            reply()
            self.tell(seat, {"type": "pause"})

    def answer(self, seat: Json) -> None:
        """Answer the open question rightly."""
        room = self.context.rooms.find(seat["room"])
        question = room.guide.held(room.branch)
        self.send(seat, "answer", question=question.id, choice=question.right_choice)

    def open_room(self, lesson: str, scenario: str) -> Json:
        """Open a room that belongs to no class or homework, and return its seat."""
        opened = self.post("", "/api/rooms", lesson=lesson, scenario=scenario)
        return {"room": opened["room"], "key": opened["control"]}

    def do_scheduled_work(self) -> None:
        """Do now what the server does from time to time, such as collecting homework that is due."""
        portal = cast("BlockingPortal", self.client.portal)
        portal.call(self.context.courses.tick)
        portal.call(self.context.homework.run_scheduled_work)

    def totals(self, path: str) -> dict[str, list[float]]:
        """Return each student's score and possible score in a class or homework."""
        totals = self.post("instructor", f"{path}/grades", form="totals")["students"]
        return {each["student"]: [each["score"], each["possible"]] for each in totals}

    def gradebook(self, path: str) -> Json:
        """Return a course's gradebook once everything is graded."""
        while True:
            gradebook = self.get("instructor", f"{path}/gradebook")
            if any(cell["status"] == "failed" for row in gradebook["students"] for cell in row["cells"]):
                raise RuntimeError(f"some work in {path} cannot be graded")
            if not any(each["grading"] for each in gradebook["assignments"]) and gradebook["assignments"][0]["graded"]:
                return gradebook
            time.sleep(1)

    def summary(self, seat: Json) -> Json:
        """Return a room's seat with its points, goals and answers."""
        room = self.context.rooms.find(seat["room"])
        goals = room.guide.goals(room.branch)
        return {
            **seat,
            "points": [goals.points, goals.possible_points],
            "goals": {goal.id: goal.met_at_position for goal in goals.goals},
            "answers": room.guide.answers(room.branch),
        }

    def trace(self, seat: Json) -> str:
        branch = self.context.rooms.find(seat["room"]).branch.id
        path = f"/api/rooms/{seat['room']}/trace?key={seat['key']}&branch={branch}"
        return str(self.request("", "GET", path).text)
