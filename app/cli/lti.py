"""`orbital-raft lti`: manage the learning platforms that may launch the lab."""

from __future__ import annotations

import argparse
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.files import print_error, tell

if TYPE_CHECKING:
    from app.teaching.lti.platforms import Platforms

KINDS: Final = ("moodle", "canvas", "other")


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "lti",
        help="register learning platforms (LTI 1.3)",
        description="Registers the learning platforms whose courses may open the lab. A running server notices within "
        "a second. Its page /lti lists what the platform needs.",
    )
    tasks = parser.add_subparsers(title="tasks", metavar="TASK", required=True)
    add = tasks.add_parser("add", help="register a platform, or change its registration")
    add.add_argument("kind", choices=KINDS, help="with `other`, the three addresses are needed too")
    add.add_argument("site", metavar="URL", help="where people open the platform: https://moodle.school.example")
    add.add_argument("--client-id", metavar="ID", required=True, help="the client ID that the platform gave the lab")
    add.add_argument(
        "--deployment",
        metavar="ID",
        action="append",
        required=True,
        help="the deployment ID; may be given several times; '*' is all",
    )
    add.add_argument("--name", metavar="TEXT", help="a name for the platform (default: its host)")
    add.add_argument("--issuer", metavar="URL", help="the issuer, where it is not the usual one")
    add.add_argument("--login-url", metavar="URL", help="the authentication request URL")
    add.add_argument("--token-url", metavar="URL", help="the access token URL")
    add.add_argument("--keys-url", metavar="URL", help="the public keyset URL")
    add.add_argument("--audience", metavar="TEXT", help="the audience of token requests (Brightspace has one)")
    add.set_defaults(execute=add_platform)
    invite = tasks.add_parser("invite", help="let a platform register itself, if it can")
    invite.add_argument("kind", choices=KINDS)
    invite.add_argument("site", metavar="URL", help="where people open the platform")
    invite.add_argument("lab", metavar="LAB", help="where people open the lab: https://lab.school.example")
    invite.set_defaults(execute=invite_platform)
    for task in (add, invite):
        task.add_argument(
            "--site",
            metavar="URL",
            dest="more_sites",
            action="append",
            default=[],
            help="another address of the platform, such as a second domain; may be given several times",
        )
    listed = tasks.add_parser("list", help="list the registered platforms")
    listed.set_defaults(execute=list_platforms)
    remove = tasks.add_parser("remove", help="remove a platform's registration")
    remove.add_argument("name", metavar="NAME")
    remove.set_defaults(execute=remove_platform)
    key = tasks.add_parser("new-key", help="publish another key, which is used starting tomorrow")
    key.set_defaults(execute=new_key)
    for task in (add, invite, listed, remove, key):
        task.add_argument("--data-dir", metavar="DIR", help="the server's folder (as for serve)")


def add_platform(args: argparse.Namespace) -> int:
    """Register a platform and return the exit code."""
    from pydantic import ValidationError

    from app.teaching.lti.presets import build_platform

    try:
        platforms = _platforms(args)
        overrides = {
            "name": args.name,
            "issuer": args.issuer,
            "login_url": args.login_url,
            "token_url": args.token_url,
            "keys_url": args.keys_url,
            "audience": args.audience,
        }
        platform = build_platform(args.kind, args.site, args.client_id, args.deployment, overrides, args.more_sites)
        platform = platforms.add(platform)
    except ValidationError as error:
        found = error.errors(include_url=False)[0]
        return _fail(f"{'.'.join(map(str, found['loc']))}: {found['msg'].removeprefix('Value error, ')}")
    except (OSError, ValueError) as error:
        return _fail(str(error))
    tell(f"{platform.name} may launch the lab. The page /lti of your server lists what to enter there.")
    return 0


def invite_platform(args: argparse.Namespace) -> int:
    """Print a URL for dynamic registration and return the exit code."""
    from time import time

    from app.common.security import Signer
    from app.teaching.lti.platforms import origin_of
    from app.teaching.lti.registration import create_invitation

    try:
        origin_of(args.lab)
        signer = Signer(_data_dir(args))
        token = create_invitation(args.kind, args.site, signer, time(), args.more_sites)
    except (OSError, ValueError) as error:
        return _fail(str(error))
    print(f"{args.lab.rstrip('/')}/lti/register/{token}")
    return 0


def list_platforms(args: argparse.Namespace) -> int:
    """Print the registered platforms and return the exit code."""
    try:
        platforms = _platforms(args).all
    except (OSError, ValueError) as error:
        return _fail(str(error))
    for platform in platforms:
        tell(f"{platform.name}: {platform.issuer}, client {platform.client_id}, {', '.join(platform.deployments)}")
    if not platforms:
        tell("No platform is registered.")
    return 0


def remove_platform(args: argparse.Namespace) -> int:
    """Remove a platform and return the exit code."""
    try:
        platforms = _platforms(args)
        left = [platform for platform in platforms.all if platform.name != args.name]
        if len(left) == len(platforms.all):
            known = ", ".join(platform.name for platform in platforms.all) or "none"
            return _fail(f"there is no platform {args.name}; registered are {known}")
        platforms.write(left)
    except (OSError, ValueError) as error:
        return _fail(str(error))
    tell(f"{args.name} can no longer launch the lab.")
    return 0


def new_key(args: argparse.Namespace) -> int:
    """Publish a new signing key and return the exit code."""
    from app.teaching.lti.signing_keys import SigningKeys

    try:
        SigningKeys(_data_dir(args)).rotate()
    except (OSError, ValueError) as error:
        return _fail(str(error))
    tell("The new key is published now and will be used starting tomorrow.")
    return 0


def _platforms(args: argparse.Namespace) -> Platforms:
    from app.teaching.lti.platforms import Platforms

    return Platforms(_data_dir(args))


def _fail(message: str) -> int:
    print_error(f"orbital-raft: {message}")
    return 2


def _data_dir(args: argparse.Namespace) -> Path:
    from app.common.settings import read_settings
    from app.storage.copy import folder_in_use

    return folder_in_use(read_settings(data_dir=args.data_dir).data_dir)
