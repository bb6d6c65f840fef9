"""The autograder builds what a student built with other tools, and its set-up tests its own."""

import os
import shutil
import subprocess
import sys

import pytest

from app.checking.own_raft.isolation import PATH
from app.checking.own_raft.typed_starters import TYPED_STARTERS
from app.cli import main
from app.teaching.autograders import program_autograder
from app.teaching.autograders.build_files import adapt_build_files, missing_crates
from app.teaching.autograders.toolchains import LANGUAGES
from raft_core import ENGINE_VERSION
from tests.own_raft.test_grading import graded, packaged, run_autograder, unpacked
from tests.own_raft.test_starters import new, skip_without_compiler

needs_root = pytest.mark.skipif(sys.platform != "linux" or os.geteuid() != 0, reason="ONLY ROOT CAN USE THE SANDBOX")
LOCK = 'version = 4\n\n[[package]]\nname = "my-raft"\nversion = "0.1.0"\n'
CRATE = '\n[[package]]\nname = "tiny"\nversion = "1.0.0"\nsource = "{}"\nchecksum = "' + "0" * 64 + '"\n'
REGISTRY = "registry+https://github.com/rust-lang/crates.io-index"
WITH_CRATE = {"Cargo.lock": LOCK + 'dependencies = ["tiny"]\n' + CRATE.format(REGISTRY)}
VENDORED = {"vendor/tiny/Cargo.toml": '[package]\nname = "tiny"\nversion = "1.0.0"\n', "vendor/tiny/src/lib.rs": ""}
FROM_NEWER_TOOLS = {
    "cpp": {"my-raft": "a binary for another processor"},
    "go": {"go.mod": "module my-raft\n\ngo 1.99.1\n\ntoolchain go1.99.2\n"},
    "java": {"raft/Raft.class": "a class for a later Java", "build/Main.class": "another"},
    "python": {},
    "rust": WITH_CRATE
    | VENDORED
    | {
        "Cargo.toml": '[package]\nname = "my-raft"\nversion = "0.1.0"\nedition = "2021"\nrust-version = "1.999"\n'
        '[[bin]]\nname = "renamed"\npath = "src/main.rs"\n[dependencies]\ntiny = "1"\n'
    },
}


def write(folder, files):
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding="utf-8")
    return folder


def autograder(folder, language):
    if not all(shutil.which(program, path=PATH) for program in LANGUAGES[language].programs):
        pytest.skip(f"THE AUTOGRADER FOR {language.upper()} IS NOT TESTED: its compiler is not in {PATH}")
    write(folder, {"rubric.yaml": "scenarios: [talk]\n"})
    return unpacked(folder, "--language", language, "--rubric", str(folder / "rubric.yaml"))


@pytest.mark.slow
@needs_root
@pytest.mark.parametrize("language", LANGUAGES)
def test_a_starter_with_the_files_of_newer_tools_is_built_with_the_systems_compiler(tmp_path, language):
    source = autograder(tmp_path, language)
    result = graded(source, write(new(language, tmp_path / "mine"), FROM_NEWER_TOOLS[language]))
    assert [test["name"] for test in result["tests"]] != ["build"], result["output"]
    assert "without setting a timer" in result["tests"][-1]["output"]
    assert language == "python" or TYPED_STARTERS[language].start_timer in result["tests"][-1]["output"]
    assert "\nTested with " in result["output"]
    assert f"The tests are those of Orbital Raft {ENGINE_VERSION}." in result["output"]


@pytest.mark.slow
@needs_root
def test_the_grader_asks_cargo_for_the_binary(tmp_path, monkeypatch):
    def with_any_cargo(mode, folder, command, *_):
        """Replace the sandbox, which can't see a Cargo in a home folder."""
        return ("true",) if mode == "sweep" else ("env", "-C", str(folder), *command)

    skip_without_compiler("rust")
    monkeypatch.setattr(program_autograder, "sandboxed", with_any_cargo)
    rust = LANGUAGES["rust"]
    write(tmp_path, {"Cargo.toml": '[workspace]\nmembers = ["mine"]\n'})
    write(tmp_path / "mine", {"Cargo.toml": '[package]\nname = "mine"\nversion = "0.1.0"\n'})
    write(tmp_path / "mine", {"src/bin/server.rs": 'fn main() { print!("started"); }'})
    with program_autograder.built(tmp_path, rust.build, rust.run) as (folder, run):
        assert subprocess.check_output([folder / run]) == b"started"
    write(tmp_path / "mine", {"src/bin/dump.rs": "fn main() {}"})
    with pytest.raises(program_autograder.UnrunnableError, match="Set default-run"):
        program_autograder.built(tmp_path, "true", rust.run).__enter__()


@pytest.mark.slow
@needs_root
def test_the_set_up_stops_unless_the_starter_builds_and_answers(tmp_path):
    source = autograder(tmp_path, "python")
    last_line = (source / "setup.sh").read_text(encoding="utf-8").splitlines()[-1]
    command = last_line.replace("/autograder/source", str(source)).replace("python3", sys.executable).split()
    assert "Tell your students the version: Python 3." in subprocess.check_output(command, text=True)
    write(source, {"starter/protocol.py": "import a_missing_library"})
    done = run_autograder(source, *command[-2:])
    assert done.returncode == 1
    assert "This image cannot grade programs" in done.stderr
    assert "a_missing_library" in done.stderr


@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.slow
def test_given_packages_replace_the_newest_compiler(tmp_path, language):
    usual = packaged(tmp_path, "--language", language).read("setup.sh").decode()
    subprocess.run(["bash", "-n"], input=usual, text=True, check=True)
    assert ("apt-cache search" in usual) == (language != "python")
    own = packaged(tmp_path, "--language", language, "--packages", "mine").read("setup.sh").decode()
    assert "python3 mine\n" in own
    assert "apt-cache search" not in own
    assert "--check-starter" in own


@pytest.mark.parametrize(
    ("lock", "version"),
    [
        (LOCK, 3),
        (LOCK.replace("\n", "\r\n"), 3),
        (LOCK + CRATE.format(REGISTRY), 3),
        (LOCK + CRATE.format("git+https://example.org/tiny?branch=a%2Fb"), 4),
        (LOCK.replace("= 4", "= 5"), 3),
        (LOCK.replace("= 4", "= 5") + CRATE.format(REGISTRY), 5),
    ],
)
def test_a_lock_files_version_is_lowered_only_where_that_is_harmless(tmp_path, lock, version):
    adapt_build_files(write(tmp_path, {"Cargo.lock": lock}), "")
    assert (tmp_path / "Cargo.lock").read_text(encoding="utf-8").startswith(f"version = {version}\n")


@pytest.mark.parametrize(
    ("wanted", "installed", "result"),
    [("1.26.3", "1.19.8", "1.19"), ("1.26.3", "1.24.4", "1.24.0"), ("1.19", "1.24.4", "1.19")],
)
def test_a_modules_go_version_is_never_raised(tmp_path, wanted, installed, result):
    adapt_build_files(write(tmp_path, {"go.mod": f"module m\ngo {wanted}\n"}), f"go version go{installed} linux/amd64")
    assert (tmp_path / "go.mod").read_text(encoding="utf-8") == f"module m\ngo {result}\n"


@pytest.mark.parametrize("link", ["Cargo.lock", "vendor", "vendor/tiny", ".cargo", ".cargo/config.toml", "go.mod"])
def test_no_file_is_changed_through_a_link(tmp_path, link):
    files = WITH_CRATE | VENDORED | {".cargo/config.toml": "", "go.mod": "go 1.99\n"}
    outside, folder = write(tmp_path / "outside", files), write(tmp_path / "mine", files)
    (folder / link).rename(tmp_path / "removed")
    (folder / link).symlink_to(outside / link)
    adapt_build_files(folder, "go1.19")
    paths = [path for path in outside.rglob("*") if path.is_file()]
    assert {path.relative_to(outside).as_posix(): path.read_text(encoding="utf-8") for path in paths} == files


@pytest.mark.slow
@pytest.mark.skipif(not (shutil.which("cargo") and shutil.which("git")), reason="GIT CRATES NEED CARGO AND GIT")
def test_vendored_git_crates_build_without_hidden_files_or_their_repositories(tmp_path):
    def crate(folder, dependencies=""):
        manifest = f'[package]\nname = "{folder.name}"\nversion = "1.0.0"\n[dependencies]\n{dependencies}'
        return write(folder, {"Cargo.toml": manifest, "src/lib.rs": ""})

    def run(commands, folder):
        environment = os.environ | {"CARGO_HOME": str(tmp_path / "remote/cache")}
        subprocess.run(["sh", "-ec", commands], cwd=folder, env=environment, check=True)

    dependencies = ""
    for name, reference in {"a": "", "b": ', branch = "fix/it"', "c": ', tag = "v1"', "d": ', rev = "v1"'}.items():
        repository = crate(tmp_path / "remote" / name)
        commit = "git -c user.name=test -c user.email=test@example.org commit -qm first"
        run(f"git init -q; git add .; {commit}; git branch fix/it; git tag v1", repository)
        dependencies += f'{name} = {{ git = "{repository.as_uri()}"{reference} }}\n'
    run("cargo vendor", crate(tmp_path / "mine", dependencies))
    shutil.rmtree(tmp_path / "remote")
    upload = shutil.copytree(tmp_path / "mine", tmp_path / "upload", ignore=shutil.ignore_patterns(".*"))
    adapt_build_files(upload, "")
    run(LANGUAGES["rust"].build, upload)
    assert missing_crates(upload) == []


def test_a_test_run_names_the_crates_that_a_grader_lacks(tmp_path, capsys):
    name, script = ("my-raft.bat", "@exit\n") if os.name == "nt" else ("my-raft", "#!/bin/sh\n")
    program = write(tmp_path, WITH_CRATE | {"Cargo.toml": "", name: script}) / name
    program.chmod(0o755)
    main(["test", "--stage", "talk", "--workers", "1", str(program)])
    assert "cannot download these crates: tiny." in capsys.readouterr().err
    assert missing_crates(write(tmp_path, VENDORED)) == []
