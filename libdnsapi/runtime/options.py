"""Reads a service's settings from command-line options, then environment variables, then defaults.

An error is one line per option. It never shows the value, which may be secret. The help uses the form in which options
are typed, not Python's names.
"""

import argparse
import re
import sys
from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta
from pathlib import Path
from typing import TYPE_CHECKING, get_origin

from pydantic import ValidationError
from pydantic_settings import BaseSettings, CliSettingsSource, SettingsError

from libdnsapi import __version__

if TYPE_CHECKING:
    from pydantic.fields import FieldInfo


USAGE_ERROR = 2
_KINDS: Mapping[str, str] = {
    "str": "TEXT",
    "int": "NUMBER",
    "{int,None}": "NUMBER",
    "float": "NUMBER",
    "timedelta": "DURATION",
    "{Path,None}": "FILE",
    "tuple[str,...]": "A,B,...",
    "dict[str,str]": "NAME=VALUE",
}
"""The names of value types in the help."""
_FIELD = re.compile(r'(?:field|encountered for) "?([a-z][a-z0-9_]+)')
"""Finds the field in the library's error message. The rest of that message is about Python."""
_UNITS = (("h", 3_600_000), ("m", 60_000), ("s", 1000), ("ms", 1))


def run_with[S: BaseSettings](settings: type[S], arguments: Sequence[str], run: Callable[[S], int]) -> int:
    """Read the settings and return the exit status of `run`. After an error, report it on stderr and return 2.

    An unknown option ends the process with a usage message. `--help` ends it too.
    """
    parser = _Parser(settings)
    try:
        options = CliSettingsSource[S](settings, root_parser=parser)
        read = settings(_cli_settings_source=options(args=list(arguments)))
    except (ValidationError, SettingsError) as error:
        sys.stderr.writelines(f"{parser.prog}: {line}\n" for line in _problems(settings, error))
        return USAGE_ERROR
    return run(read)


def called_as(otherwise: str) -> str:
    """Return the name of the installed command that was called, such as `dnsapi-core`, or `otherwise`."""
    name = Path(sys.argv[0]).name
    return name if name.startswith("dnsapi-") else otherwise


def duration_text(duration: timedelta) -> str:
    """Return a duration as it is typed: `1m30s`, `100ms`, `0s`."""
    left = round(duration.total_seconds() * 1000)
    parts = []
    for unit, size in _UNITS:
        count, left = divmod(left, size)
        if count:
            parts.append(f"{count}{unit}")
    return "".join(parts) or "0s"


class _Parser(argparse.ArgumentParser):
    """Writes the help for each option."""

    def __init__(self, settings: type[BaseSettings]) -> None:
        self._fields: Mapping[str, FieldInfo] = settings.model_fields
        prefix = settings.model_config.get("env_prefix") or ""
        super().__init__(
            prog=called_as(settings.model_config.get("cli_prog_name") or ""),
            usage="%(prog)s [OPTION ...]",
            description=settings.__doc__,
            epilog=f"Each option can also be set by an environment variable: --log-level is {prefix}LOG_LEVEL, and so "
            "on; --kubeconfig is KUBECONFIG.",
            allow_abbrev=False,
        )
        self.add_argument("--version", action="version", version=f"dnsapi {__version__}", help="Show the version.")

    def _add_action[A: argparse.Action](self, action: A) -> A:
        """Add an option with its type and default to the help."""
        field = self._fields.get(action.dest)
        if field is not None:
            default = _default_text(field.default)
            action.help = f"{field.description} (default: {default})" if default else field.description
            action.help = (action.help or "").replace("%", "%%")
        if isinstance(action.metavar, str):
            action.metavar = _KINDS.get(action.metavar, action.metavar)
        return super()._add_action(action)


def _default_text(default: object) -> str:
    """Return a default as it is typed, or "" for none."""
    match default:
        case bool():
            return "on" if default else "off"
        case timedelta():
            return duration_text(default)
        case tuple():
            return ",".join(map(str, default))
        case str() | int() | float():
            return str(default)
        case _:
            return ""


def _problems(settings: type[BaseSettings], error: ValidationError | SettingsError) -> Sequence[str]:
    if isinstance(error, SettingsError):
        named = _FIELD.search(str(error))
        return (_not_taken_apart(settings, "" if named is None else named[1]),)
    found = [(".".join(map(str, problem["loc"])), problem["msg"]) for problem in error.errors()]
    lines = [(name.replace("_", "-"), text.removeprefix("Value error, ")) for name, text in found]
    return [f"--{name}: {text}" if name else text for name, text in lines]


def _not_taken_apart(settings: type[BaseSettings], name: str) -> str:
    """Return the error message for a list or map option that cannot be parsed, with the right syntax."""
    field = settings.model_fields.get(name)
    if field is None:
        return "cannot parse a list or map in the options or environment variables"
    is_list = get_origin(field.annotation) is tuple
    form = 'A,B,... or ["A", "B"]' if is_list else 'NAME=VALUE, in an environment variable {"NAME": "VALUE"}'
    return f"--{name.replace('_', '-')}: must be {form}"
