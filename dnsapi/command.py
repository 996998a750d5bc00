"""The command line of `dnsapi`."""

import argparse
import sys
from collections.abc import Mapping, Sequence
from pathlib import Path

from dnsapi import manifests
from kubectl_dns.start.examples import format_examples
from kubectl_dns.start.program import COMMANDS, PRINTING_STATUSES
from libdnsapi import __version__
from libdnsapi.api.provider_table import BUILT_IN

_INTRODUCTION = """\
Print the objects that a cluster needs before the dnsapi services run:

  dnsapi crds | kubectl apply --server-side -f -
  dnsapi providers | kubectl apply --server-side -f -
"""
_OTHERS = f"""\
With the extra 'cli' there are more commands: {", ".join(COMMANDS)}.
The services are dnsapi-core, {", ".join(row.process for row in BUILT_IN)} and dnsapi-webhook; each has a
--help of its own.
"""


def main(arguments: Sequence[str], program: str = "dnsapi") -> int:
    """Run the command and return its exit status; exits with a message for wrong usage."""
    parser = argparse.ArgumentParser(
        prog=program,
        description=_INTRODUCTION,
        epilog=_OTHERS,
        formatter_class=argparse.RawDescriptionHelpFormatter,
        allow_abbrev=False,
    )
    parser.add_argument("--version", action="version", version=f"dnsapi {__version__}")
    commands = parser.add_subparsers(metavar="COMMAND", required=True)
    _add(commands, "crds", "CustomResourceDefinitions", manifests.crds())
    _add(commands, "providers", "Provider objects", manifests.providers())
    chosen = parser.parse_args(arguments)
    unknown = [name for name in chosen.names if _short(name) not in chosen.files]
    if unknown:
        chosen.parser.error(f"there is no {unknown[0]}; there are {', '.join(chosen.files)}")
    return _print([chosen.files[_short(name)] for name in chosen.names] or [*chosen.files.values()])


def _add(
    commands: argparse._SubParsersAction[argparse.ArgumentParser], name: str, what: str, files: Mapping[str, Path]
) -> None:
    """Add the command that prints one kind of manifest."""
    summary = f"print the {what} as YAML"
    parser = commands.add_parser(
        name,
        help=summary,
        description=f"P{summary[1:]}.\n\n{PRINTING_STATUSES}\n\n{format_examples(name)}",
        formatter_class=argparse.RawDescriptionHelpFormatter,
        allow_abbrev=False,
    )
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"print only these: {', '.join(files)}")
    parser.set_defaults(parser=parser, files=files)


def _short(name: str) -> str:
    """Return the name of a file for the name of an object: `zones` for `zones.dns.appthrust.io`."""
    return name.partition(".")[0]


def _print(files: Sequence[Path]) -> int:
    """Write the files as one stream of YAML documents."""
    try:
        for file in files:
            sys.stdout.buffer.write(b"---\n" + file.read_bytes())
        sys.stdout.buffer.flush()
    except OSError as error:
        sys.stderr.write(f"dnsapi: cannot write the output: {error.strerror}\n")
        return 1
    return 0
