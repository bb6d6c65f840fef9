"""The data folders are found beside the package in a checkout and inside it in a wheel."""

from __future__ import annotations

from pathlib import Path

import pytest

from app.common.data import FOLDERS, data_folder
from tools.environment import ROOT


@pytest.mark.parametrize("name", FOLDERS)
def test_checkout_has_data_beside_the_package(name: str) -> None:
    assert data_folder(name) == ROOT / name


@pytest.mark.parametrize("name", FOLDERS)
def test_wheel_has_data_inside_the_package(name: str, tmp_path: Path) -> None:
    # A folder beside the package may belong to another distribution.
    (tmp_path / name).mkdir(parents=True)
    own = tmp_path / "app" / "_data" / name
    own.mkdir(parents=True)
    assert data_folder(name, tmp_path / "app") == own


def test_unknown_folder_error_lists_the_valid_names() -> None:
    with pytest.raises(
        ValueError,
        match="'tests' is not a data folder; the data folders are static, templates, locales, lessons, own_raft",
    ):
        data_folder("tests")


def test_missing_folder_error_names_the_folder(tmp_path: Path) -> None:
    with pytest.raises(FileNotFoundError, match=r"static is missing.*install orbital-raft again"):
        data_folder("static", tmp_path / "app")
