import pytest

from app.cli import main


@pytest.fixture
def import_log(tmp_path, monkeypatch, capsys):
    """Return a function that imports text or bytes as the file `log`, and returns the exit code and the output."""
    monkeypatch.chdir(tmp_path)

    def run(content, *options):
        (tmp_path / "log").write_bytes(content if isinstance(content, bytes) else content.encode())
        return main(["import", "log", *options]), *capsys.readouterr()

    return run
