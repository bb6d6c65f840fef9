"""The server signs only the work that it saw, however a trace is opened and saved again."""

from dataclasses import replace
from itertools import product

import pytest

from app.lab.live.store import room_store
from app.lab.saving.notes import Note
from app.lab.saving.records import RoomOpened
from app.teaching.grading.pages import traces_in
from app.teaching.grading.signature import check_signature
from tests.app.classmates import act, person
from tests.grading.sessions import changed, current_session, signed, wrong

pytestmark = [pytest.mark.slow, pytest.mark.one_server(reason="restarts its server")]


def open_trace(served, trace, resume):
    return person(served).ask("POST", "/api/rooms", {"trace": trace.decode(), "resume": resume}, 201)


def save_in_every_way(served, seat):
    """Return the traces in each of a room's downloads. The first is that of its active branch."""
    who, path, query = person(served), f"/api/rooms/{seat['room']}", f"?key={seat['control']}"
    work = who.ask("GET", f"{path}/work{query}")["traces"]
    saved = who.ask("POST", "/api/saved-work", {"traces": work, "name": "Ada"})["page"]
    pages = saved.encode(), who.client.get(f"{path}/offline{query}").content
    assert all(map(traces_in, pages))
    branch = who.client.get(f"{path}/trace{query}").content
    return [branch, *map(str.encode, work), *(trace for page in pages for trace in traces_in(page).values())]


def test_only_a_trace_that_this_server_signed_is_signed_again(serve):
    served = serve()
    key, honest = served.context.signer.key, current_session("", choose=wrong)
    corrected = current_session("").encode() + signed(honest, key).splitlines(keepends=True)[-1]
    arrivals = {
        "as it was saved": (signed(honest, key), "valid"),
        "with Windows line ends": (signed(honest, key).replace(b"\n", b"\r\n"), "valid"),
        "with a corrected answer": (corrected, "missing"),
        "without a signature": (current_session("").encode(), "missing"),
        "from another server": (signed(honest), "missing"),
        "from another student's homework": (signed(current_session("Ben"), key), "missing"),
        "from a lecture": (signed(changed(honest, "header", given_until=40), key), "missing"),
    }
    seats = {
        (how, resume): open_trace(served, arrivals[how][0], resume) for how, resume in product(arrivals, (False, True))
    }
    for seat in seats.values():
        act(served.join(seat), "run 10ms", position=5)
    served.stop()
    served = serve()
    for (how, resume), seat in seats.items():
        traces = save_in_every_way(served, seat)
        # A browser resumes a run from its last trace, also to change its language.
        again = open_trace(served, traces[0], resume=True)
        traces.append(person(served).client.get(f"/api/rooms/{again['room']}/trace?key={again['control']}").content)
        assert {check_signature(trace, key) for trace in traces} == {arrivals[how][1]}, (how, resume)


def test_a_replay_that_an_earlier_version_stored_is_not_signed(serve, monkeypatch):
    def as_in_earlier_versions(room, created):
        opened, *rest = first_notes(room, created)
        return [Note.of(replace(RoomOpened.from_data(opened.data), is_signable=None)), *rest]

    first_notes = room_store.first_notes
    monkeypatch.setattr(room_store, "first_notes", as_in_earlier_versions)
    served = serve()
    seat = open_trace(served, current_session("").encode(), resume=False)
    served.stop()
    served = serve()
    assert {check_signature(each, served.context.signer.key) for each in save_in_every_way(served, seat)} == {"missing"}
