"""Reads a command line without click, which takes long to import."""

import re
from collections.abc import Sequence
from itertools import pairwise

from kubectl_dns.start.program import COMMANDS, GROUPS, HANDED_OVER, command_in

_OFTEN_WITHOUT_CLUSTER = {"init", "migrate external-dns", *GROUPS}
_WORDS_WITHOUT_CLUSTER = {"--offline", "--dry-run=client", "client", "-h", "--help"}


def normalise(typed: Sequence[str]) -> list[str]:
    """Return the arguments as click needs them. `--debug` is left out."""
    end = [*typed, "--"].index("--")  # only values follow it
    given = [re.sub(r"^(-[a-zA-Z])=", r"\1", word) for word in typed[:end]]  # kubectl takes -o=json, click -ojson
    return [*ordered([word for word in given if word != "--debug"]), *typed[end:]]


def ordered(arguments: Sequence[str]) -> list[str]:
    """Move connection options from before the command to after it, as in `dnsapi --context prod records`."""
    before, left = list[str](), list(arguments)
    while left and left[0].startswith("-") and left[0] not in {"-h", "--help", "--version"}:
        before.append(left.pop(0))
        if left and before[-1] in HANDED_OVER:
            before.append(left.pop(0))
    length = len(command_in(left).split())
    return [*left[:length], *before, *left[length:]]


def read_connection(arguments: Sequence[str]) -> tuple[list[str], str]:
    """Return the connection flags and the namespace. A value that looks like such an option is taken for one."""
    flags, namespace = list[str](), ""
    for word, following in pairwise([*arguments, ""]):
        name, _, value = re.sub(r"^-n", "--namespace=", word).partition("=")
        if name == "--namespace":
            namespace = value or following
        elif name in HANDED_OVER:
            flags.append(f"{name}={value or following}")
    return flags, namespace


def needs_cluster(arguments: list[str]) -> bool:
    """Return True if normalised arguments are sure to need a cluster, unless they have a mistake."""
    is_command = bool(arguments) and arguments[0] in COMMANDS
    if not is_command or command_in(arguments) in _OFTEN_WITHOUT_CLUSTER:
        return False
    if arguments[0] == "import" and not _looks_up_zone(arguments):
        return False
    return _WORDS_WITHOUT_CLUSTER.isdisjoint(arguments)


def _looks_up_zone(arguments: Sequence[str]) -> bool:
    """Return True if `import` must read its Zone: for --protect, or because --zone has no namespace."""
    zone = ""
    for word, following in pairwise([*arguments, ""]):
        name, _, value = word.partition("=")
        if name == "--zone":
            zone = value or following
    return bool(zone) and ("/" not in zone or "--protect" in arguments)
