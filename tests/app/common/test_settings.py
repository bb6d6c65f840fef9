"""Settings come from flags, the environment, a file, or defaults, in that order."""

from __future__ import annotations

import os
import tomllib
from pathlib import Path

import pytest

from app.cli import main
from app.common.settings import Settings, default_data_dir, flag_of, read_settings, read_sources
from app.server.application import library_of
from tests.lessons.samples import LESSON, write_lesson


def written(folder: Path, text: str) -> Path:
    """Write a settings file and return its path."""
    path = folder / "orbital.toml"
    path.write_text(text, encoding="utf-8")
    return path


def test_server_listens_on_loopback_by_default() -> None:
    settings = read_settings({})
    assert (settings.host, settings.port) == ("127.0.0.1", 8000)


def test_flags_override_the_environment_and_defaults() -> None:
    environment = {"ORBITAL_PORT": "9001", "ORBITAL_MAX_ROOMS": "3"}
    settings = read_settings(environment, port=9002, host=None)
    assert (settings.port, settings.max_rooms, settings.host) == (9002, 3, "127.0.0.1")


def test_origins_are_separated_by_spaces() -> None:
    settings = read_settings({"ORBITAL_ORIGINS": "https://lab.example https://other.example"})
    assert settings.origins == ("https://lab.example", "https://other.example")


@pytest.mark.parametrize(
    ("environment", "said"),
    [
        ({"ORBITAL_PORT": "http"}, "ORBITAL_PORT=http"),
        ({"ORBITAL_PORT": "70000"}, "ORBITAL_PORT=70000"),
        ({"ORBITAL_LOG_LEVEL": "loud"}, "ORBITAL_LOG_LEVEL=loud: legal values are debug, info"),
        ({"ORBITAL_STALL_SECONDS": "0"}, "ORBITAL_STALL_SECONDS=0"),
    ],
)
def test_invalid_value_error_names_the_environment_variable(environment: dict[str, str], said: str) -> None:
    with pytest.raises(ValueError, match=said):
        read_settings(environment)


def test_invalid_value_error_names_the_flag() -> None:
    with pytest.raises(ValueError, match="--max-rooms=0"):
        read_settings({}, max_rooms=0)


def test_default_data_dir_follows_xdg() -> None:
    assert default_data_dir({"XDG_DATA_HOME": "data"}) == Path("data/orbital-raft")
    assert default_data_dir({}).parts[-3:] == (".local", "share", "orbital-raft")


def test_config_file_overrides_only_defaults(tmp_path: Path) -> None:
    file = written(tmp_path, "port = 9001\nmax_rooms = 9001\nmax_viewers = 9001\n")
    environment = {"ORBITAL_CONFIG": str(file), "ORBITAL_MAX_ROOMS": "9002", "ORBITAL_PORT": "9002"}
    settings = read_settings(environment, port=9003)
    assert (settings.port, settings.max_rooms, settings.max_viewers) == (9003, 9002, 9001)


def test_config_flag_overrides_the_environment(tmp_path: Path) -> None:
    file = written(tmp_path, "port = 9001\n")
    assert read_settings({"ORBITAL_CONFIG": "/nowhere.toml"}, config=str(file)).port == 9001


def test_relative_paths_are_resolved_against_the_config_file(tmp_path: Path) -> None:
    file = written(tmp_path, 'data_dir = "data"\nlessons_dir = "/srv/lessons"\n')
    settings = read_settings({}, config=file)
    assert (settings.data_dir, settings.lessons_dir) == (tmp_path / "data", Path(tmp_path.anchor, "srv/lessons"))


@pytest.mark.parametrize(
    ("text", "said"),
    [
        ("port = 70000\n", r"orbital\.toml: port=70000: .* less than or equal to 65535"),
        ('authoring = "perhaps"\n', r"orbital\.toml: authoring=perhaps"),
        ("prot = 8000\n", r"orbital\.toml: prot is not a setting; did you mean port\?"),
        ("zebra = 8000\n", r"orbital\.toml: zebra is not a setting; legal keys are host, port"),
        ("port = 1\nPort = 2\n", r"orbital\.toml: port is set twice"),
        ('data_dir = "C:\\\\Users"\n'.replace("\\\\", "\\"), r"a path with \\ goes into single quotes"),
        ("port 8000\n", r"orbital\.toml: this is not TOML: .*line 1"),
        ('root_path = "raft"\n', r"orbital\.toml: root_path=raft: expected a path .* begins with a slash"),
        ('trusted_proxies = ["proxy"]\n', "trusted_proxies=.*expected addresses or networks"),
        ("host = 4\n", r"orbital\.toml: host=4: "),
    ],
)
def test_config_error_names_the_file_key_and_allowed_values(tmp_path: Path, text: str, said: str) -> None:
    with pytest.raises(ValueError, match=said):
        read_settings({}, config=written(tmp_path, text))


def test_config_file_tolerates_encodings_and_key_spellings(tmp_path: Path) -> None:
    path = tmp_path / "orbital.toml"
    for encoding in ("utf-8", "utf-8-sig", "utf-16"):
        path.write_bytes('Port = 9001\r\nMAX_ROOMS = 7\r\nmax-viewers = 8\r\nlog_level = "Info"\r\n'.encode(encoding))
        settings = read_settings({}, config=path)
        assert (settings.port, settings.max_rooms, settings.max_viewers, settings.log_level) == (9001, 7, 8, "info")


def test_unsupported_encoding_has_its_own_error(tmp_path: Path) -> None:
    path = tmp_path / "orbital.toml"
    path.write_bytes('port = 9001\nhost = "Zoë"\n'.encode("cp1252"))
    with pytest.raises(ValueError, match=r"orbital\.toml: line 2: found the byte 0xEB, .* save the file as UTF-8"):
        read_settings({}, config=path)


def test_missing_config_file_is_reported(tmp_path: Path) -> None:
    with pytest.raises(ValueError, match=r"nowhere\.toml: No such file"):
        read_settings({}, config=tmp_path / "nowhere.toml")


def test_settings_table_shows_each_source(tmp_path: Path) -> None:
    file = written(tmp_path, "max_rooms = 7\n")
    table = read_sources({"ORBITAL_LOG_LEVEL": "debug"}, config=file, port="9002").table()
    lines = [line.split("#") for line in table.splitlines() if not line.startswith("#")]
    shown = {setting.strip(): origin.strip() for setting, origin in lines}
    assert shown["port = 9002"] == "--port"
    assert shown['log_level = "debug"'] == "ORBITAL_LOG_LEVEL"
    assert shown["max_rooms = 7"] == f"{file}: max_rooms"
    assert shown["max_viewers = 500"] == "default"


def test_settings_table_is_a_valid_config_file(tmp_path: Path) -> None:
    shown = read_sources({}, origins="https://a.example https://b.example", max_rooms=5)
    again = read_settings({}, config=written(tmp_path, shown.table()))
    assert again == shown.settings
    assert tomllib.loads(shown.table())["max_rooms"] == 5


def test_every_setting_has_a_flag(capsys: pytest.CaptureFixture[str]) -> None:
    with pytest.raises(SystemExit):
        main(["serve", "--help"])
    told = capsys.readouterr().out
    for name in Settings.model_fields:
        assert flag_of(name) in told


def test_every_setting_is_in_the_manual() -> None:
    manual = (Path(__file__).parents[3] / "docs/reference/settings.md").read_text(encoding="utf-8")
    for name in Settings.model_fields:
        assert f"`{name}`" in manual, f"docs/reference/settings.md does not tell of {name}"


def test_show_settings_prints_and_exits(capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch) -> None:
    for variable in [name for name in os.environ if name.startswith("ORBITAL_")]:
        monkeypatch.delenv(variable)
    assert main(["serve", "--show-settings", "--root-path", "/raft/", "--no-authoring"]) == 0
    told = capsys.readouterr().out
    assert 'root_path = "/raft"' in told
    assert main(["serve", "--port", "99999"]) == 2
    assert "--port=99999" in capsys.readouterr().err


def test_lesson_folders_extend_or_replace_the_course(tmp_path: Path) -> None:
    folders = [
        write_lesson(tmp_path / name, LESSON.replace("id: small", f"id: {name}"), name=f"09-{name}") for name in "ab"
    ]
    given = Settings(lessons_dir=Path(os.pathsep.join(map(str, folders))))
    assert given.lesson_folders == tuple(folders)
    ids = [lesson.id for lesson in library_of(given).catalogue.lessons]
    assert ids[-2:] == ["a", "b"]
    assert "the-raft-algorithm" in ids
    alone = library_of(given.model_copy(update={"only_lessons_dir": True}))
    assert [lesson.id for lesson in alone.catalogue.lessons] == ["a", "b"]
