"""A class keeps working on two server processes while they and the database fail, and nothing confirmed is lost."""

import os
import re
import signal
import threading
from collections import Counter
from contextlib import ExitStack, closing, suppress
from itertools import count
from types import SimpleNamespace

import httpx
import pytest
from websockets.exceptions import WebSocketException

from app.server.several_servers.database import Database
from app.server.several_servers.leases import ROOT
from tests.app.classmates import LESSON, SCENARIO, act, person
from tests.app.homework import begin, set_homework
from tests.app.waiting import wait_until
from tests.servers import Postgres, nginx
from tests.several_servers.servers import ServerProcess

pytestmark = pytest.mark.slow
INTERRUPTED = (WebSocketException, httpx.TransportError, OSError, EOFError)
UNAVAILABLE = (502, 503)


class Worker(threading.Thread):
    """A client that repeats a numbered step, and remembers which numbers the server confirmed."""

    def __init__(self, step):
        super().__init__(daemon=True)
        self._step, self.is_stopped = step, threading.Event()
        self.confirmed, self.tried, self.error = [], 0, None

    def run(self):
        try:
            for self.tried in count(1):
                with suppress(*INTERRUPTED):
                    if self._step(self.tried):
                        self.confirmed.append(self.tried)
                if self.is_stopped.wait(0.2):
                    return
        except BaseException as error:  # noqa: BLE001 - raised by the test
            self.error = error


def post(who, path, body):
    """Return the response's body, or None if the service is unavailable."""
    response = who.client.post(path, json=body)
    return None if response.status_code in UNAVAILABLE else response.raise_for_status().json()


def acting(who, seat):
    """Return a step that acts in a room. It keeps its connection for as long as that works, like a browser."""
    lines = []

    def step(number):
        line = lines.pop() if lines else who.enter(seat)
        reply = act(line, f"link S1-S2 latency={number}us")
        lines.append(line)
        return reply["type"] == "accepted"

    return step


class School:
    """Two servers behind nginx, with a lecture and homework that both begin on the first."""

    def __init__(self, stack, folder, url):
        self.database = stack.enter_context(closing(Database(url)))
        # Only one is forked, so that each takes over rooms from a process with another hash seed.
        options = "--lease-seconds", "2", "--max-members", "9999"
        self.servers = [ServerProcess(folder / name, url, *options, is_forked=name == "a") for name in "ab"]
        for server in self.servers:
            server.start()
            stack.callback(server.stop)
        port = stack.enter_context(nginx(folder / "nginx", [server.port for server in self.servers]))
        self.served = SimpleNamespace(port=port, http=f"http://127.0.0.1:{port}", lines=stack)
        self.teacher = teacher = person(self.served)
        self.wait_until_ready()
        (key,) = re.findall(r"instructor key is (\S+)", "".join(server.log for server in self.servers))
        teacher.client.base_url = f"http://127.0.0.1:{self.servers[0].port}"
        teacher.ask("POST", "/api/instructor", {"key": key})
        lecture = {"title": "Lecture", "name": "Presenter", "lesson": None, "scenario": None}
        teacher.course = teacher.ask("POST", "/api/classes", lecture, 201)
        self.homework = set_homework(teacher, lesson=LESSON, scenarios=[SCENARIO])
        teacher.client.base_url = self.served.http

        self.voter, explorer = (person(self.served).join(teacher.course["code"], name) for name in ("Ada", "Ben"))
        self.author = begin(self.served, self.homework, "Cy")
        self.author.ask("POST", f"/api/homework/{self.homework['homework']}/room", {"scenario": SCENARIO})
        self.seats = [teacher.course["seat"], explorer.explore()]
        question = {"prompt": "Ready?", "options": ["yes", "no"]}
        self.question = teacher.ask("POST", f"{teacher.path}/questions", question, 201)["question"]
        self.members = {}
        steps = [acting(teacher, self.seats[0]), acting(explorer, self.seats[1]), self._vote, self._hand_in]
        self.workers = [Worker(step) for step in steps]
        for worker in self.workers:
            worker.start()
            stack.callback(worker.is_stopped.set)

    def _vote(self, number):
        """Join the lecture as a new student, and answer its question."""
        self.voter.client.cookies.clear()
        joined = post(self.voter, "/api/classes/join", {"code": self.teacher.course["code"], "name": f"Voter {number}"})
        if joined is None:
            return False
        self.members[number] = joined["member"]
        return post(self.voter, f"{self.teacher.path}/answer", {"question": self.question, "choice": "1"}) is not None

    def _hand_in(self, _):
        return post(self.author, f"/api/homework/{self.homework['homework']}/hand-in", {}) is not None

    def wait_until_ready(self):
        for server in self.servers:
            server.wait_until_ready(self.teacher.client)

    def lease(self):
        """Return the fencing number under which the lecture is held, or None."""
        _, fence, address = self.database.query(ROOT, f"class:{self.teacher.course['class']}")[0]
        return fence if address is not None else None

    def holder(self):
        """Return the server that has most recently worked on the presenter's room."""
        wait_until(self.lease)
        return max(self.servers, key=lambda server: server.last_logged(self.seats[0]["room"]))

    def wait_for_progress(self):
        """Wait until every client has had two more steps confirmed."""
        before = [worker.tried for worker in self.workers]

        def has_progressed():
            for worker in self.workers:
                if worker.error is not None:
                    raise worker.error
            return all(
                sum(number > old for number in each.confirmed) >= 2
                for each, old in zip(self.workers, before, strict=True)
            )

        wait_until(has_progressed)

    def check(self):
        """Stop the clients, and assert that each confirmed step took effect exactly once, and no other one twice."""
        for worker in self.workers:
            worker.is_stopped.set()
        for worker in self.workers:
            worker.join()
            assert worker.error is None
        *actors, voter, author = self.workers
        for seat, worker in zip(self.seats, actors, strict=True):
            script = self.teacher.client.get(f"/api/rooms/{seat['room']}/script", params={"key": seat["key"]})
            applied = [int(number) for number in re.findall(r"latency=(\d+)us", script.raise_for_status().text)]
            assert applied == sorted(set(applied))
            assert set(applied) >= set(worker.confirmed)
        votes = Counter(each["member"] for each in self._records(f"class:{self.teacher.course['class']}", "voted"))
        assert set(votes.values()) == {1}
        assert votes.keys() >= {self.members[number] for number in voter.confirmed}
        hand_ins = self._records(f"homework:{self.homework['homework']}", "handed_in")
        assert len(author.confirmed) <= len(hand_ins) <= author.tried

    def _records(self, stream, kind):
        query = "SELECT convert_from(data, 'utf8')::jsonb FROM orbital.record WHERE stream = %s AND kind = %s"
        return [data for (data,) in self.database.query(query, stream, kind)]


def test_nothing_confirmed_is_lost_or_repeated_in_faults_and_restarts(tmp_path):
    with ExitStack() as stack:
        postgres = stack.enter_context(Postgres.running())
        school = School(stack, tmp_path, postgres.create_database())
        school.wait_for_progress()

        # The holder is killed.
        killed, fence = school.holder(), school.lease()
        killed.stop(signal.SIGKILL)
        school.wait_for_progress()
        assert school.lease() != fence
        killed.start()
        school.wait_until_ready()

        # The holder is paused until the other server has taken over, and then continues with its old state.
        paused, fence = school.holder(), school.lease()
        (other,) = set(school.servers) - {paused}
        paused.send_signal(signal.SIGSTOP)
        # The other server passes this request on, gives up when the lease expires, and then handles it.
        seat = school.seats[0]
        school.teacher.ask("GET", f"http://127.0.0.1:{other.port}/api/rooms/{seat['room']}?key={seat['key']}")
        taken = school.lease()
        assert taken not in (None, fence)
        paused.send_signal(signal.SIGCONT)
        wait_until(lambda: "lease ended" in paused.log)
        school.wait_for_progress()

        # The database crashes. Rooms are read-only until it is back.
        watching = school.teacher.enter()
        postgres.crash()
        with suppress(*INTERRUPTED):
            watching.until("standing", lambda frame: frame["reason"] == "journal")
        wait_until(lambda: school.teacher.client.get("/readyz").status_code == 503)
        postgres.start()
        school.wait_for_progress()

        # A rolling restart.
        for server in school.servers:
            assert server.stop(signal.SIGTERM) == 0
            school.wait_for_progress()
            server.start()
            school.wait_until_ready()
        school.wait_for_progress()

        school.check()
        for server in school.servers:
            assert "Traceback" not in server.log


def test_several_processes_share_a_port_and_a_dead_one_is_replaced(tmp_path, database):
    server = ServerProcess(tmp_path / "server", database, "--processes", "2", "--lease-seconds", "2")
    with ExitStack() as stack:
        server.start()
        stack.callback(server.stop)
        served = SimpleNamespace(port=server.port, http=f"http://127.0.0.1:{server.port}", lines=stack)
        client, db = person(served), stack.enter_context(closing(Database(database)))
        server.wait_until_ready(client.client)
        wait_until(lambda: len(server.started_processes()) == 2)
        room = client.ask("POST", "/api/rooms", {}, 201)
        seat = {"room": room["room"], "key": room["control"]}
        assert act(client.enter(seat), "crash S1")["type"] == "accepted"

        for process in server.started_processes():
            os.kill(process, signal.SIGKILL)
        assert "crash S1" in person(served).client.get(f"/api/rooms/{seat['room']}/script?key={seat['key']}").text
        wait_until(lambda: len(server.started_processes()) >= 4)
        assert server.stop(signal.SIGTERM) == 0
        assert not db.query("SELECT FROM orbital.server WHERE expires > now()")
