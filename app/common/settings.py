"""Server settings, read from flags, environment variables (ORBITAL_PORT), a file and defaults, in that priority."""

from __future__ import annotations

import os
import re
import tomllib
from collections.abc import Mapping
from dataclasses import dataclass
from difflib import get_close_matches
from ipaddress import ip_network
from pathlib import Path
from typing import Any, Final

from pydantic import BaseModel, ConfigDict, Field, ValidationError, ValidationInfo, field_validator

from raft_core.text import TextError, text_of

PREFIX: Final = "ORBITAL_"
CONFIG: Final = "config"
"""The option that selects the settings file (--config, ORBITAL_CONFIG). It cannot be set in the file itself."""
LOG_LEVELS: Final = ("debug", "info", "warning", "error")
DAY_S: Final = 86_400
CLASS_DAYS: Final = 60
GRADE_DAYS: Final = 366

_PATH: Final = re.compile(r"(?:/[A-Za-z0-9._~-]+)+")
_ADDRESS: Final = re.compile(r"(?:[A-Za-z0-9._-]+|\[[0-9A-Fa-f:]+\])(?::[0-9]{1,5})?")
_PASSWORD: Final = re.compile(r"(://[^:/@]*:).*(?=@)|(password\s*=\s*)(?:'[^']*'|[^\s&]*)")
_CONTACT: Final = re.compile(r"(?:mailto:|https://|tel:)[!-~]+")
_HEADER: Final = re.compile(r"[A-Za-z0-9_-]+")
ORIGIN: Final = re.compile(r"https?://(?:\*\.)?[a-z0-9-]+(?:\.[a-z0-9-]+)*(?::[0-9]{1,5})?")


def default_data_dir(environment: Mapping[str, str] = os.environ) -> Path:
    """Return the default folder for the signing key and the journal."""
    base = environment.get("XDG_DATA_HOME") or environment.get("LOCALAPPDATA")
    return (Path(base) if base else Path.home() / ".local" / "share") / "orbital-raft"


class Settings(BaseModel):
    """The server's network, storage and limit settings."""

    model_config = ConfigDict(frozen=True, extra="forbid")

    host: str = Field("127.0.0.1", min_length=1, description="address to listen on")
    port: int = Field(8000, ge=0, le=65_535, description="port to listen on; 0 picks a free one")
    data_dir: Path = Field(default_factory=default_data_dir, description="folder for the signing key and the journal")
    lessons_dir: Path | None = Field(
        None, description="folder of additional lessons; separate several folders with : (on Windows, with ;)"
    )
    only_lessons_dir: bool = Field(
        False, description="offer only the lessons in lessons_dir, without the built-in ones"
    )
    editor: bool = Field(
        False,
        description="build the browser's editor for a student's Raft in the background, which needs downloads",
    )
    site_dir: Path | None = Field(
        None,
        description="a folder that `orbital-raft site` has built, whose editor for a student's Raft the server offers",
    )
    authoring: bool = Field(
        False, description="reload lessons and static files when they change, and show the lessons' errors"
    )
    log_level: str = Field(
        "info", description="debug, info, warning or error; unless it is set, a terminal shows only warnings and errors"
    )
    origins: tuple[str, ...] = Field(
        (), description="other origins whose pages may connect, such as https://lab.example"
    )
    root_path: str = Field("", description="the path under which a proxy serves the lab, such as /raft")
    trusted_proxies: tuple[str, ...] = Field(
        (), description="addresses or networks of proxies whose X-Forwarded-For and -Proto are trusted"
    )
    max_rooms: int = Field(500, ge=1, le=100_000, description="maximum number of rooms in memory at a time")
    max_viewers: int = Field(500, ge=1, le=100_000, description="maximum number of viewers of one room")
    max_steps: int = Field(
        100_000,
        ge=1,
        le=10_000_000,
        description="maximum number of simulation steps in one room, on all its branches together",
    )
    max_branches: int = Field(64, ge=1, le=10_000, description="maximum number of branches in one room")
    max_rate: int = Field(20, ge=1, le=100_000, description="maximum number of actions per second from one viewer")
    max_openings: int = Field(
        600, ge=1, le=100_000, description="maximum number of rooms that one address may open per minute"
    )
    max_connections: int = Field(
        1_000, ge=1, le=100_000, description="maximum number of viewers connected from one address"
    )
    max_jobs: int = Field(
        100,
        ge=1,
        le=100_000,
        description="maximum number of public jobs of one kind, such as searches, that one address may run at a time",
    )
    max_classes: int = Field(50, ge=0, le=10_000, description="maximum number of lectures that are open at a time")
    max_members: int = Field(
        400,
        ge=1,
        le=100_000,
        description="maximum number of members of one lecture or homework that students join by name",
    )
    class_days: int = Field(
        CLASS_DAYS,
        ge=1,
        le=3_650,
        description="days that a lecture stays open if nobody ends it, and that its cookies last",
    )
    max_frame_bytes: int = Field(
        65_536, ge=1_024, le=16_777_216, description="maximum size of one frame from a browser, in bytes"
    )
    idle_minutes: int = Field(
        120, ge=1, le=100_000, description="minutes without viewers after which a room is unloaded from memory"
    )
    keep_days: int = Field(
        60,
        ge=1,
        le=36_500,
        description="days without activity before a room outside lectures and homework, or copied progress, is deleted",
    )
    stall_seconds: float = Field(
        5.0, gt=0, le=600, description="seconds after which a viewer that receives no frames is disconnected"
    )
    lag_frames: int = Field(
        60, ge=1, le=100_000, description="number of frames that a slow viewer may fall behind before it skips ahead"
    )
    stop_seconds: float = Field(
        3.0, ge=0, le=60, description="seconds that viewers get to receive their last frames when the server stops"
    )
    grade_days: int | None = Field(
        None,
        ge=1,
        le=36_500,
        description=(
            f"days after which courses, lectures and homework are deleted; if unset, they're kept for {GRADE_DAYS} "
            "days, or for class_days if you have changed that, and then until their grades are exported"
        ),
    )
    embed_origins: tuple[str, ...] = Field(
        (), description="sites that may show embedded figures, such as https://course.example"
    )
    database: str = Field("", description="a PostgreSQL URL, for a journal that several servers share")
    processes: int = Field(
        1, ge=1, le=256, description="number of server processes on this port; more than one needs a database"
    )
    peer_address: str = Field(
        "",
        description=(
            "HOST or HOST:PORT at which other servers reach this one; "
            "the default is the address from which it connects to the database"
        ),
    )
    lease_seconds: float = Field(
        5.0,
        ge=2,
        le=600,
        description="seconds before other servers take over the courses of one that has stopped responding",
    )
    sign_on_header: str = Field(
        "", description="header in which trusted proxies name the signed-on user, such as X-Forwarded-Email"
    )
    security_contact: tuple[str, ...] = Field(
        (), description="where to report vulnerabilities, for security.txt: mailto:, https: or tel: addresses"
    )

    @property
    def grade_retention_days(self) -> int:
        """The number of days that lectures and homework are kept after the last work in them."""
        if self.grade_days is not None:
            return self.grade_days
        # `class_days` used to decide this, and an operator who changed it may have promised that period to students.
        return GRADE_DAYS if self.class_days == CLASS_DAYS else self.class_days

    @property
    def lesson_folders(self) -> tuple[Path, ...]:
        """The lesson folders other than the built-in course."""
        return tuple(map(Path, str(self.lessons_dir).split(os.pathsep))) if self.lessons_dir is not None else ()

    @field_validator("origins", "embed_origins", "trusted_proxies", mode="before")
    @classmethod
    def _split(cls, value: object) -> object:
        return tuple(value.replace(",", " ").split()) if isinstance(value, str) else value

    @field_validator("security_contact", mode="before")
    @classmethod
    def _split_at_spaces(cls, value: object) -> object:
        return tuple(value.split()) if isinstance(value, str) else value

    @field_validator("security_contact")
    @classmethod
    def _known_contacts(cls, value: tuple[str, ...]) -> tuple[str, ...]:
        if not all(map(_CONTACT.fullmatch, value)):
            raise ValueError(
                "expected addresses such as mailto:security@school.example or https://school.example/report"
            )
        return value

    @field_validator("root_path")
    @classmethod
    def _plain_path(cls, value: str) -> str:
        path = value.rstrip("/")
        if path and not _PATH.fullmatch(path):
            raise ValueError("expected a path of letters, digits and . _ ~ - that begins with a slash: /raft")
        return path

    @field_validator("peer_address")
    @classmethod
    def _plain_address(cls, value: str) -> str:
        if value and not _ADDRESS.fullmatch(value):
            raise ValueError("expected a host with an optional port, such as 10.0.0.5, node1:8100 or [fd00::5]")
        return value

    @field_validator("embed_origins")
    @classmethod
    def _plain_origins(cls, value: tuple[str, ...]) -> tuple[str, ...]:
        origins = tuple(each.lower().removesuffix("/") for each in value)
        if not all(map(ORIGIN.fullmatch, origins)):
            raise ValueError(
                "expected origins without a path, such as https://course.example or https://*.school.example"
            )
        return origins

    @field_validator("trusted_proxies")
    @classmethod
    def _known_proxies(cls, value: tuple[str, ...]) -> tuple[str, ...]:
        for each in value:
            try:
                ip_network(each)
            except ValueError as error:
                raise ValueError(f"{error}; expected addresses or networks such as 127.0.0.1 or 10.0.0.0/8") from None
        return value

    @field_validator("sign_on_header")
    @classmethod
    def _trusted_header(cls, value: str, info: ValidationInfo) -> str:
        if value and not _HEADER.fullmatch(value):
            raise ValueError("expected the name of a header, such as X-Forwarded-Email")
        if value and info.data.get("trusted_proxies") == ():
            raise ValueError("the header is believed only from trusted_proxies, so set those too")
        return value

    @field_validator("log_level")
    @classmethod
    def _known_level(cls, value: str) -> str:
        level = value.lower()
        if level not in LOG_LEVELS:
            raise ValueError(f"legal values are {', '.join(LOG_LEVELS)}")
        return level


@dataclass(slots=True, frozen=True)
class Sources:
    """The settings, with the flag, variable or file that set each one. Defaults have no entry in `origins`."""

    settings: Settings
    origins: Mapping[str, str]

    def table(self) -> str:
        """Format the settings as a valid `--config` file, with each value's source in a comment."""
        lines = [_line(name, getattr(self.settings, name)) for name in Settings.model_fields]
        width = max(map(len, lines))
        return "\n".join(
            f"{line:<{width}}  # {self.origins.get(name, 'default')}"
            for name, line in zip(Settings.model_fields, lines, strict=True)
        )


def read_settings(environment: Mapping[str, str] = os.environ, **flags: object) -> Settings:
    """Read the settings, ignoring flags that are None. Raises ValueError naming the invalid value and its source."""
    return read_sources(environment, **flags).settings


def read_sources(environment: Mapping[str, str] = os.environ, **flags: object) -> Sources:
    """Read the settings and their sources. Raises ValueError like `read_settings`."""
    file = flags.get(CONFIG) or environment.get(PREFIX + CONFIG.upper())
    given = _read_file(Path(str(file))) if file else {}
    origins = {field: f"{file}: {field}" for field in given}
    for field in Settings.model_fields:
        if (variable := PREFIX + field.upper()) in environment:
            given[field], origins[field] = environment[variable], variable
        if flags.get(field) is not None:
            given[field], origins[field] = flags[field], flag_of(field)
    try:
        return Sources(Settings(**given), origins)
    except ValidationError as error:
        wrong = []
        for found in error.errors():
            field = str(found["loc"][0])
            wrong.append(f"{origins.get(field, field)}={found['input']}: {found['msg'].removeprefix('Value error, ')}")
        raise ValueError("; ".join(wrong)) from None


def flag_of(field: str) -> str:
    """Return the command-line flag for a setting."""
    return f"--{field.replace('_', '-')}"


def _read_file(path: Path) -> dict[str, Any]:
    """Read settings from a TOML file. Relative folder paths are resolved against the file's directory."""
    try:
        found = tomllib.loads(text_of(path.read_bytes()))
    except OSError as error:
        raise ValueError(f"{path}: {error.strerror or error}") from None
    except TextError as error:
        raise ValueError(f"{path}: {error}") from None
    except tomllib.TOMLDecodeError as error:
        legal = 'legal are lines such as port = 8000 and host = "127.0.0.1"; a path with \\ goes into single quotes'
        raise ValueError(f"{path}: this is not TOML: {error}; {legal}") from None
    given: dict[str, Any] = {}
    for written, value in found.items():
        # Also accept the spellings of flags (dashes) and environment variables (upper case).
        key = written.lower().replace("-", "_")
        if key not in Settings.model_fields:
            near = get_close_matches(key, Settings.model_fields, 1)
            legal = f"did you mean {near[0]}?" if near else f"legal keys are {', '.join(Settings.model_fields)}"
            raise ValueError(f"{path}: {written} is not a setting; {legal}")
        if key in given:
            raise ValueError(f"{path}: {key} is set twice")
        is_folder = key.endswith("_dir") and isinstance(value, str)
        given[key] = _beside(path, value) if is_folder else value
    return given


def _beside(file: Path, folders: str) -> str:
    """Resolve a list of folders against the directory of `file`."""
    return os.pathsep.join(str(file.parent / Path(each).expanduser()) for each in folders.split(os.pathsep))


def _line(name: str, value: object) -> str:
    if name == "database":
        value = _PASSWORD.sub(r"\1\2***", str(value))
    return f"# {name} is not set" if value is None else f"{name} = {_as_toml(value)}"


def _as_toml(value: object) -> str:
    if isinstance(value, bool):
        return str(value).lower()
    if isinstance(value, int | float):
        return str(value)
    if isinstance(value, tuple):
        return f"[{', '.join(map(_as_toml, value))}]"
    return '"' + str(value).replace("\\", "\\\\").replace('"', '\\"') + '"'
