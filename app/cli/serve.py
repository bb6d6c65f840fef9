"""`orbital-raft serve`: run the web application."""

from __future__ import annotations

import argparse
import os
import types
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final, get_args, get_origin

from app.cli.files import missing_extra, not_started, print_error
from app.common import shell

if TYPE_CHECKING:
    from app.checking.own_raft.live import GuestProgram
    from app.common.settings import Settings


REPEATABLE: Final = "lessons_dir"
"""The setting whose flag can be repeated."""
EVERYWHERE: Final = "0.0.0.0"  # noqa: S104 - students must be able to connect
"""The address that listens on all network interfaces."""


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "serve",
        help="start the lab",
        description="Serves the lab until Ctrl+C. A setting comes from its flag, then the environment "
        "(ORBITAL_PORT for --port, and so on), then the file, then the default.",
    )
    parser.add_argument(
        "--config", metavar="FILE", help="a TOML file of settings, named like the flags: max_rooms = 50"
    )
    parser.add_argument("--show-settings", action="store_true", help="print each setting and its source, then exit")
    parser.add_argument(
        "--open", action=argparse.BooleanOptionalAction, help="open a browser; the default where there is a screen"
    )
    parser.add_argument(
        "--class",
        dest="for_class",
        action="store_true",
        help="listen on the network, and print an address and a QR code for students' phones",
    )
    parser.add_argument(
        "--program",
        metavar="COMMAND",
        help="let your own Raft play the servers of new sandboxes, on this machine only: ./my-raft, 'python3 raft.py'",
    )
    _add_flags(parser)
    parser.set_defaults(execute=execute)


def _add_flags(parser: argparse.ArgumentParser) -> None:
    """Add a flag for each setting. `Settings` validates the values."""
    from app.common.settings import Settings, flag_of

    group = parser.add_argument_group("settings")
    for name, field in Settings.model_fields.items():
        says = f"{field.description}{_default(field.get_default())}".replace("%", "%%")
        if field.annotation is bool:
            group.add_argument(flag_of(name), dest=name, action=argparse.BooleanOptionalAction, help=says)
        elif name == REPEATABLE:
            group.add_argument(flag_of(name), dest=name, metavar="DIR", action="append", help=says)
        else:
            group.add_argument(flag_of(name), dest=name, metavar=_metavar(name, field.annotation), help=says)


def _default(value: object) -> str:
    return f" ({value})" if isinstance(value, str | int | float) and value not in ("", False) else ""


def _metavar(name: str, kind: Any) -> str:  # noqa: ANN401 - any type annotation
    if name.endswith("_dir"):
        return "DIR"
    kinds = get_args(kind) if get_origin(kind) in (types.UnionType, tuple) else (kind,)
    return "N" if int in kinds or float in kinds else "TEXT"


def execute(args: argparse.Namespace) -> int:
    """Run the server and return the exit code."""
    from app.common.settings import Settings, read_sources
    from app.server.serving import serve
    from app.storage.copy import is_backup, open_backup

    try:
        flags = {name: getattr(args, name) for name in Settings.model_fields}
        if flags[REPEATABLE] is not None:
            flags[REPEATABLE] = os.pathsep.join(flags[REPEATABLE])
        sources = read_sources(config=args.config, **flags)
    except ValueError as error:
        print_error(f"orbital-raft: {error}")
        return 2
    if args.for_class and "host" not in sources.origins:
        settings = sources.settings.model_copy(update={"host": EVERYWHERE})
        sources = replace(sources, settings=settings, origins={**sources.origins, "host": "--class"})
    if args.show_settings:
        print(sources.table())
        return 0
    if sources.settings.database or sources.settings.processes > 1:
        return _serve_on_database(sources.settings, args)
    if is_backup(backup := sources.settings.data_dir):
        try:
            copy = open_backup(backup)
        except OSError as error:
            print_error(f"orbital-raft: {error}")
            return 2
        print_error(f"orbital-raft: {backup} is a backup and stays unchanged; the server works on its copy in {copy}")
        sources = replace(sources, settings=sources.settings.model_copy(update={"data_dir": copy}))
    if args.program is None:
        return serve(sources.settings, args.open, for_class=args.for_class)
    try:
        guest = _guest(args.program, sources.settings)
    except ValueError as error:
        print_error(f"orbital-raft: --program: {error}")
        return 2
    return serve(sources.settings, args.open, guest)


def _serve_on_database(settings: Settings, args: argparse.Namespace) -> int:
    if not settings.database:
        print_error("orbital-raft: several processes need --database postgresql://..., because SQLite has one writer")
        return 2
    if args.program is not None:
        print_error("orbital-raft: --program is for one server on your own machine, and can't be used with --database")
        return 2
    try:
        from app.server.shared_database_server import serve
    except ModuleNotFoundError as error:
        print_error(f"orbital-raft: --database: {missing_extra(error, 'postgres')}")
        return 2
    return serve(settings, for_class=args.for_class)


def _guest(text: str, settings: Settings) -> GuestProgram:
    """Check the `--program` command. Raises ValueError if it cannot start or the server is reachable remotely."""
    from app.checking.own_raft.live import LOOPBACK, GuestProgram

    if settings.host not in LOOPBACK or settings.trusted_proxies:
        legal = f"--host {' or '.join(LOOPBACK)}, and no trusted proxies"
        raise ValueError(f"a program plays for visitors from this machine only; legal is {legal}")
    command = shell.split(text)
    if not command:
        raise ValueError("there is no command")
    guest = GuestProgram(command)
    try:
        guest.processes().rest()
    except OSError as error:
        raise ValueError(not_started(command[0], error)) from None
    return guest
