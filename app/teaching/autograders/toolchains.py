"""The commands that build and run the starter projects, and the files by which a hand-in's language is known."""

from __future__ import annotations

from collections.abc import Collection
from typing import Final, NamedTuple

MEMORY_MIB: Final = 512
"""The default memory limit of each process of a graded program."""
NO_BUILD: Final = "true"
CARGO_BINARY: Final = "{cargo-binary}"
"""In a run command, the name of the binary that Cargo reports for the project."""


class Toolchain(NamedTuple):
    """The build command, run command and Debian packages for a starter project of `orbital-raft new`.

    Such a project has the `main_file`, and needs the `programs`. `version` prints the compiler's version.

    A distribution's default compiler is often years old, so the autograder installs the latest package that matches
    the pattern `newest`. `binaries` are that package's programs, as shell words in which `$version` is its number.
    """

    build: str
    run: str
    packages: str
    main_file: str = ""
    programs: tuple[str, ...] = ()
    version: str = ""
    newest: str = ""
    binaries: str = ""


LANGUAGES: Final = {
    # Without -B, make would keep a binary from the student's machine.
    "cpp": Toolchain(
        "make -B",
        "./my-raft",
        "g++ make",
        "main.cpp",
        ("g++", "make"),
        version="g++ --version",
        newest=r"g\+\+-[0-9]+",
        binaries="/usr/bin/g++-$version",
    ),
    "go": Toolchain(
        "GOCACHE=$HOME/.cache go build -o my-raft",
        "./my-raft",
        "",
        "go.mod",
        ("go",),
        version="go version",
        newest=r"golang-1\.[0-9]+-go",
        binaries="/usr/lib/go-$version/bin/go",
    ),
    "java": Toolchain(
        "javac -d build -Xprefer:source *.java",
        "java -Xmx256m -XX:+UseSerialGC -Xshare:auto -XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp build Main",
        "",
        "Main.java",
        ("javac",),
        version="javac -version",
        newest="openjdk-[0-9]+-jdk-headless",
        binaries="/usr/lib/jvm/java-$version-openjdk-*/bin/{java,javac}",
    ),
    "python": Toolchain(NO_BUILD, "python3 my_raft.py", "", "my_raft.py", ("python3",), version="python3 --version"),
    # Ubuntu has packages such as cargo-1.85, and Debian has a current one as cargo-web.
    "rust": Toolchain(
        "cargo build --release --offline --ignore-rust-version",
        f"target/release/{CARGO_BINARY}",
        "",
        "Cargo.toml",
        ("cargo",),
        version="rustc --version",
        newest=r"cargo(-1\.[0-9]+|-web)?",
        binaries="/usr/lib/rust-$version/bin/{cargo,rustc}",
    ),
}
MAIN_FILES: Final = ", ".join(each.main_file for each in LANGUAGES.values())


def find_toolchain(paths: Collection[str]) -> Toolchain | None:
    """Return the toolchain of the starter project that a hand-in grew from. It may be wrapped in one folder."""
    if len({path.partition("/")[0] for path in paths}) == 1:
        paths = [path.partition("/")[2] or path for path in paths]
    return next((each for each in LANGUAGES.values() if each.main_file in paths), None)


def report_commands(last_stage: str) -> dict[str, str]:
    """Return the command that builds a starter project and writes its report, by language."""
    test = f"orbital-raft test --keep-going --stage {last_stage} --json report.json"
    commands = {
        name: f"{each.build} && {test} {each.run}".removeprefix(f"{NO_BUILD} && ") for name, each in LANGUAGES.items()
    }
    # Without a program, the command builds the project and asks Cargo for its binary.
    return commands | {"rust": test}
