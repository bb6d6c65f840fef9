"""Using the routes behind the page Grade traces."""

import base64

from tests.app.waiting import wait_until

PART = {"Content-Type": "application/octet-stream"}


def upload(teacher, contents):
    """Send each file in two parts, wait for the grades, and return the upload's path."""
    announced = [{"path": path, "size": len(content)} for path, content in contents.items()]
    path = f"/api/uploads/{teacher.ask('POST', '/api/uploads', {'files': announced}, 201)['id']}"
    for number, content in enumerate(contents.values()):
        for offset, part in ((0, content[:100]), (100, content[100:])):
            teacher.client.put(f"{path}/files/{number}?offset={offset}", content=part, headers=PART).raise_for_status()
    teacher.ask("POST", f"{path}/start", {}, 202)
    wait_until(lambda: teacher.ask("GET", path)["state"] != "grading")
    return path


def export(teacher, path, query, form, **options):
    """Return the content of a download."""
    return base64.b64decode(teacher.ask("POST", f"{path}/export?{query}", {"form": form, **options})["content"])
