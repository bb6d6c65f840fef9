"""Readers for the Dockerfile, the Compose file and their nginx configuration."""

import json
import re
import subprocess

import yaml

from tests.servers import require
from tools.environment import ROOT

EXAMPLES = ROOT / "docs" / "operators" / "examples"
COMPOSE = yaml.safe_load((ROOT / "compose.yaml").read_text(encoding="utf-8"))
SERVERS = [service for service in COMPOSE["services"].values() if "build" in service]
DOCKERFILE = (ROOT / "Dockerfile").read_text(encoding="utf-8").replace("\\\n", "")


def instruction(name):
    """Return the arguments of the Dockerfile's last instruction of a kind."""
    return re.findall(rf"^{name} (.*)$", DOCKERFILE, re.MULTILINE)[-1]


def command_of(name):
    """Return the JSON list of an ENTRYPOINT, CMD or HEALTHCHECK."""
    return json.loads("[" + instruction(name).partition("[")[2])


def address_of(service):
    return service["networks"]["default"]["ipv4_address"]


def environment_of(service):
    """Return a server's variables, with the mounted settings file's path in the checkout."""
    variables = dict(re.findall(r"(ORBITAL_\w+)=(\S+)", instruction("ENV"))) | service["environment"]
    sources = {volume.split(":")[1]: volume.split(":")[0] for volume in service["volumes"]}
    return variables | {"ORBITAL_CONFIG": str(ROOT / sources[variables["ORBITAL_CONFIG"]])}


def nginx_command(folder, config, replacements):
    """Write a configuration with other addresses, and its files in a folder. Return the command that runs it."""
    nginx = require("nginx")
    (folder / "tls").mkdir()
    subject = ["-subj", "/CN=lab", "-addext", "subjectAltName=IP:127.0.0.1"]
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", "tls/key.pem"]
    request = ["openssl", "req", "-x509", *subject, *key, "-out", "tls/certificate.pem"]
    subprocess.run(request, cwd=folder, check=True, capture_output=True)
    temporary = " ".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    for old, new in {"/var/log/nginx/": "", "\nhttp {": f"\nhttp {{ {temporary}", **replacements}.items():
        # A free port that was filled in before may begin with the digits of one in the example.
        config, count = re.subn(re.escape(old) + r"(?!(?<=\d)\d)", lambda _, new=new: new, config)
        assert count, old
    (folder / "nginx.conf").write_text(config, encoding="utf-8")
    in_foreground = "daemon off; master_process off; pid nginx.pid;"
    return [nginx, "-p", folder, "-c", "nginx.conf", "-e", "stderr", "-g", in_foreground]
