"""Fixtures for the tests of the grader."""

import pytest

from tests.grading.sessions import KEY


@pytest.fixture
def local_key(tmp_path_factory, monkeypatch):
    """Give this computer a server whose key has signed the tests' traces."""
    folder = tmp_path_factory.mktemp("data")
    (folder / "signing.key").write_bytes(KEY)
    monkeypatch.setenv("ORBITAL_DATA_DIR", str(folder))
