"""The shipped nginx configurations, run with only their addresses and paths changed."""

import json
import re
import socket
import ssl
import subprocess
import threading
import time
import tomllib
from contextlib import ExitStack, closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import httpx
import pytest
from websockets.exceptions import InvalidStatus
from websockets.sync.client import connect

from app.common.http.request_body import MAX_UPLOAD_BYTES
from app.common.wire import PROTOCOL
from tests.app.conftest import make_settings, serve  # noqa: F401 - fixtures
from tests.app.line import NO_CERTIFICATES, PATIENCE_S
from tests.app.waiting import wait_until
from tests.project.deployment import EXAMPLES, nginx_command
from tests.servers import free_port, is_listening

pytestmark = pytest.mark.slow
CONFIGURATIONS = {"nginx.conf": "/raft", "sign-on.conf": "", "load-balancer.conf": ""}
"""The files, and the paths under which they serve the lab."""
HEADER = "X-Forwarded-Email"
SIGN_ON = {"trusted_proxies": ("127.0.0.1",), "sign_on_header": HEADER}


class SignOn(BaseHTTPRequestHandler):
    """A stand-in for oauth2-proxy, whose session cookie is the user's address."""

    def do_GET(self):
        user = self.headers.get("Cookie", "").partition("user=")[2].partition(";")[0]
        if self.path == "/oauth2/start":
            self.send_response(302)
            self.send_header("Location", f"https://login.example.edu/#{self.headers['X-Auth-Request-Redirect']}")
        else:
            self.send_response(202 if user else 401)
            self.send_header("X-Auth-Request-Email", user)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


class Echo(SignOn):
    """A stand-in for the lab, which responds with the users that the proxy names."""

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(self.headers.get_all(HEADER, [])).encode())


@pytest.fixture
def stack():
    with ExitStack() as stack:
        yield stack


def stand_in(stack, handler, port=0):
    server = stack.enter_context(ThreadingHTTPServer(("127.0.0.1", port), handler))
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    stack.callback(server.shutdown)
    return server.server_port


@pytest.fixture
def proxy(stack, tmp_path):
    """Return a function that starts nginx in front of one or two ports, and returns a client signed on as Bob."""

    def start(name, first, second=None, changes=()):
        config, port = (EXAMPLES / name).read_text(encoding="utf-8"), free_port()
        if "\nhttp {" not in config:
            config = f"events {{}}\nhttp {{\n{config}}}"
        replacements = {
            "listen 443": f"listen 127.0.0.1:{port}",
            "127.0.0.1:8080": f"127.0.0.1:{free_port()}",
            "127.0.0.1:4180": f"127.0.0.1:{stand_in(stack, SignOn)}",
            "127.0.0.1:8000": f"127.0.0.1:{first}",
            "172.30.0.11:8000": f"127.0.0.1:{first}",
            "172.30.0.12:8000": f"127.0.0.1:{second or first}",
            "/etc/ssl/lab.example.edu.pem": "tls/certificate.pem",
            "/etc/ssl/lab.example.edu.key": "tls/key.pem",
        }
        replacements = {old: new for old, new in replacements.items() if old in config} | dict(changes)
        log = stack.enter_context((tmp_path / "stderr.log").open("wb"))
        process = stack.enter_context(subprocess.Popen(nginx_command(tmp_path, config, replacements), stderr=log))
        stack.callback(process.terminate)
        wait_until(lambda: is_listening(port) or process.poll() is not None)
        assert process.poll() is None, (tmp_path / "stderr.log").read_text()
        tls = ssl.create_default_context(cafile=tmp_path / "tls/certificate.pem")
        url, cookie = f"https://127.0.0.1:{port}{CONFIGURATIONS[name]}", {"Cookie": "user=bob@example.edu"}
        client = httpx.Client(base_url=url, headers=cookie, verify=tls, trust_env=False, timeout=PATIENCE_S)
        client.tls = tls
        return stack.enter_context(client)

    return start


@pytest.mark.parametrize("name", CONFIGURATIONS)
def test_no_log_has_a_room_key_when_the_server_is_down(proxy, tmp_path, name):
    assert proxy(name, free_port()).get("/ws/rooms/r?key=SECRET").status_code == 502

    def logs():
        return "".join(log.read_text() for log in tmp_path.glob("*.log"))

    wait_until(lambda: '/ws/rooms/r" 502' in logs())
    assert "SECRET" not in logs()


@pytest.mark.parametrize("name", CONFIGURATIONS)
def test_no_location_passes_on_a_clients_own_user(proxy, stack, name):
    client = proxy(name, stand_in(stack, Echo))
    user = ["bob@example.edu"] if name == "sign-on.conf" else []
    for path, expected in {"/": user, "/api/x": user, "/api/x/gradebook": user, "/ws/x": user, "/lti/x": []}.items():
        assert client.get(path, headers={HEADER: "prof@example.edu"}).json() == expected, path


@pytest.mark.parametrize("name", CONFIGURATIONS)
def test_proxy_has_the_servers_upload_limit_and_response(proxy, serve, name):  # noqa: F811
    served = serve(root_path=CONFIGURATIONS[name])
    client, path = proxy(name, served.port), "/api/homework/none/files"
    headers = {"Content-Type": "application/json"}
    assert client.post(path, content=b"{}".ljust(MAX_UPLOAD_BYTES), headers=headers).status_code == 422
    options = {"content": b"{}".ljust(MAX_UPLOAD_BYTES + 1), "headers": headers, "timeout": PATIENCE_S}
    refused, direct = client.post(path, **options), httpx.post(served.http + path, verify=NO_CERTIFICATES, **options)
    assert (refused.status_code, refused.json()) == (413, direct.json())


def test_caddy_and_oauth2_proxy_agree_with_the_other_files():
    caddy = (EXAMPLES / "Caddyfile").read_text(encoding="utf-8")
    assert int(re.search(r"max_size (\d+)MiB", caddy)[1]) * 2**20 == MAX_UPLOAD_BYTES
    config = tomllib.loads((EXAMPLES / "oauth2-proxy.cfg").read_text(encoding="utf-8"))
    assert config["set_xauthrequest"]
    assert config["reverse_proxy"]
    assert f"proxy_pass http://{config['http_address']};" in (EXAMPLES / "sign-on.conf").read_text(encoding="utf-8")


def test_signed_on_student_works_in_a_room_and_cannot_be_the_owner(proxy, serve):  # noqa: F811
    served = serve(**SIGN_ON)
    client = proxy("sign-on.conf", served.port)
    key = served.context.lectures.instructor.fresh
    signed_in = client.post("/api/instructor", json={"key": key}).raise_for_status()
    owner = {"Cookie": f"user=prof@example.edu; {signed_in.headers['set-cookie'].partition(';')[0]}"}
    roster = "Name,Email\nBob,bob@example.edu\n"
    course = {"title": "Raft", "owner": "Prof", "ends": int(time.time()) + 86_400, "roster": roster}
    api = f"/api/courses/{client.post('/api/courses', json=course, headers=owner).raise_for_status().json()['id']}"
    assert client.get(f"{api}/gradebook", headers={"Cookie": "user=prof@example.edu"}).status_code == 200
    assert client.get(f"{api}/welcome", headers={HEADER: "prof@example.edu"}).json()["user"] == "bob@example.edu"
    assert client.get(f"{api}/gradebook", headers={HEADER: "prof@example.edu"}).status_code == 403

    nobody = {"Cookie": "", HEADER: "prof@example.edu"}
    assert client.get(f"{api}/gradebook", headers=nobody).status_code == 401
    assert client.get("/lab?lesson=a&x=1", headers=nobody).headers["location"].endswith("#/lab?lesson=a&x=1")
    assert client.get("/lti/keys", headers=nobody).status_code == 200

    seat = client.post("/api/rooms", json={}).json()
    address = f"wss://{client.base_url.netloc.decode()}/ws/rooms/{seat['room']}?key={seat['control']}"
    options = {"ssl": client.tls, "subprotocols": [PROTOCOL], "proxy": None, "open_timeout": PATIENCE_S}
    with connect(address, additional_headers={"Cookie": "user=bob@example.edu"}, **options) as connection:
        assert json.loads(connection.recv(PATIENCE_S))["type"] == "welcome"
    with pytest.raises(InvalidStatus, match="401"):
        connect(address, **options)


def test_load_balancer_leaves_a_frozen_server_out(proxy, stack):
    # The kernel accepts connections for this socket, as it does for a frozen process.
    frozen = stack.enter_context(closing(socket.create_server(("127.0.0.1", 0))))
    faster = {"proxy_read_timeout 15s": "proxy_read_timeout 1s", "fail_timeout=30s": "fail_timeout=1h"}
    client = proxy("load-balancer.conf", frozen.getsockname()[1], stand_in(stack, Echo), faster)
    assert [client.get("/").status_code for _ in range(6)] == [200] * 6
    frozen.accept()[0].close()
    frozen.setblocking(False)
    with pytest.raises(BlockingIOError):
        frozen.accept()


def test_load_balancer_uses_a_restarted_server_at_once_if_the_other_is_down(proxy, stack):
    first = free_port()
    client = proxy("load-balancer.conf", first, free_port())
    assert client.get("/").status_code == 502
    stand_in(stack, Echo, first)
    assert client.get("/").status_code == 200


@pytest.mark.parametrize(
    "path",
    [
        "/api/courses/c/me/assignments/a/problems/1/1",
        "/api/homework/h/problems/1/1/answers",
        "/api/classes/c/problems",
        "/api/saved-work",
    ],
)
def test_load_balancer_waits_for_a_job_in_a_worker(proxy, stack, path):
    received = []

    class Slow(Echo):
        def do_GET(self):
            received.append(self.path)
            time.sleep(0.3)
            super().do_GET()

    faster = {"proxy_read_timeout 15s": "proxy_read_timeout 50ms"}
    client = proxy("load-balancer.conf", stand_in(stack, Slow), stand_in(stack, Slow), faster)
    assert (client.get(path).status_code, received) == (200, [path])
