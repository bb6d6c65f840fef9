"""Changes to a hand-in's build files that let the grader's compiler read them, without changing the program.

They are made as root, in a copy of the hand-in, so no symbolic link is followed.
"""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Final
from urllib.parse import unquote

VENDOR_CONFIG: Final = '[source.crates-io]\nreplace-with = "vendor"\n\n[source.vendor]\ndirectory = "vendor"\n'


def adapt_build_files(folder: Path, compiler: str) -> None:
    """Adapt a hand-in to the grader. `compiler` is the version line of its language's compiler."""
    _lower_lock_version(folder / "Cargo.lock")
    _restore_vendoring(folder)
    _lower_go_version(folder / "go.mod", compiler)
    _remove_class_files(folder)


def missing_crates(folder: Path) -> list[str]:
    """Return the crates that a project would have to download, because they are not in its `vendor` folder."""
    locked = re.findall(r'^name = "([\w-]+)"\nversion = .*\nsource = ', _read(folder / "Cargo.lock"), re.MULTILINE)
    return sorted({name for name in locked if not (folder / "vendor" / name / "Cargo.toml").is_file()})


def describe_missing_crates(folder: Path) -> str:
    """Return a warning about `missing_crates`, or "" if there are none."""
    if not (crates := missing_crates(folder)):
        return ""
    return (
        f"A grader has no network, so it cannot download these crates: {', '.join(crates)}. "
        "Remove them, or run `cargo vendor` and hand in the folder `vendor` too."
    )


def _lower_lock_version(path: Path) -> None:
    """Change a lock file to version 3. Version 4, which needs cargo 1.78, only escapes the URLs of Git sources."""
    text = _read(path)
    found = re.search(r"^version = (\d{1,3})$", text, re.MULTILINE)
    if found is None or int(found[1]) <= 3:
        return
    # A later version may describe dependencies differently, so it is changed only if there are none.
    if not re.search(r"^source = .*%" if found[1] == "4" else r"^source = ", text, re.MULTILINE):
        _write(path, text.replace(found[0], "version = 3", 1))


def _restore_vendoring(folder: Path) -> None:
    """Write the hidden files that vendored crates need. Uploads leave them out, and `cargo vendor` only prints one."""
    crates = [path.parent for path in folder.glob("vendor/*/Cargo.toml") if _is_plain(path)]
    config, lock = folder / ".cargo/config.toml", folder / "Cargo.lock"
    checksums = [crate / ".cargo-checksum.json" for crate in crates]
    if not crates or not all(map(_is_plain, (config, *checksums))) or config.parent.is_file():
        return
    if "[source." not in _read(config) + _read(config.with_suffix("")):
        config.parent.mkdir(exist_ok=True)
        _write(config, f"{_read(config)}\n{VENDOR_CONFIG}{_git_sources(_read(lock))}")
    # The checksums cover files that an upload leaves out, too.
    for path in checksums:
        _write(path, '{"files":{}}')
    if text := _read(lock):
        _write(lock, re.sub(r"^checksum = .*\n", "", text, flags=re.MULTILINE))


def _git_sources(lock: str) -> str:
    """Return the configuration that replaces each Git source in a lock file with the folder `vendor`."""
    is_escaped = re.search(r"^version = (?![123]$)\d+$", lock, re.MULTILINE)
    lines = []
    for source in sorted(set(re.findall(r'^source = "(git\+[^"#\n]+)', lock, re.MULTILINE))):
        url, _, query = source.removeprefix("git+").partition("?")
        lines += ["", f"[source.{_quote(source)}]", f"git = {_quote(url)}", 'replace-with = "vendor"']
        kind, _, reference = query.partition("=")
        if kind in ("branch", "tag", "rev"):
            lines.append(f"{kind} = {_quote(unquote(reference) if is_escaped else reference)}")
    return "".join(f"{line}\n" for line in lines)


def _quote(text: str) -> str:
    return json.dumps(text, ensure_ascii=False)


def _lower_go_version(path: Path, compiler: str) -> None:
    """Ask for no newer Go than the grader's, which would download one, or fail to parse `go 1.24.0`."""
    text = _read(path)
    installed = re.search(r"\bgo1\.(\d+)", compiler)
    wanted = re.search(r"^go 1\.(\d{1,4}).*", text, re.MULTILINE)
    if installed and wanted:
        if int(wanted[1]) >= int(installed[1]):
            # Since Go 1.21, a dependency's `go 1.21.0` is newer than `go 1.21`.
            text = text.replace(wanted[0], f"go 1.{installed[1]}{'.0' if int(installed[1]) >= 21 else ''}", 1)
        _write(path, re.sub(r"^toolchain .*", "", text, flags=re.MULTILINE))


def _remove_class_files(folder: Path) -> None:
    """Remove the classes that were compiled from the hand-in's own sources, perhaps for a newer Java."""
    sources = {path.stem for path in folder.rglob("*.java")}
    for path in list(folder.rglob("*.class")):
        if path.stem.partition("$")[0] in sources and _is_plain(path) and path.is_file():
            path.unlink()


def _is_plain(path: Path) -> bool:
    """Return whether a path is no folder, and neither it nor one of the two folders above it is a link."""
    return not path.is_dir() and not any(each.is_symlink() for each in (path, path.parent, path.parent.parent))


def _read(path: Path) -> str:
    return path.read_text("utf-8", "surrogateescape") if path.is_file() and not path.is_symlink() else ""


def _write(path: Path, text: str) -> None:
    """Write a file, with the bytes that `_read` could not decode unchanged."""
    path.write_text(text, "utf-8", "surrogateescape")
