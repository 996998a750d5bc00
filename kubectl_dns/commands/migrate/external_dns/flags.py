"""Reads the flags of ExternalDNS from arguments and variables, as its own parser does. Pure."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from kubectl_dns.commands.migrate.external_dns.installation import Installation
from kubectl_dns.commands.migrate.external_dns.notes import Note, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS, row_of
from kubectl_dns.commands.migrate.external_dns.table.rows import Takes

PREFIX = "EXTERNAL_DNS_"
DEFAULTS = {"policy": ["sync"], "txt-owner-id": ["default"], "managed-record-types": ["A", "AAAA", "CNAME"]}
"""ExternalDNS's defaults that differ from dnsapi's. Its later versions have no default policy."""
_FLAG = re.compile(r"--([a-z][a-z0-9-]{0,80})(?:[= ](.*))?", re.DOTALL)
_TRUTH = {**dict.fromkeys(("1", "t", "true"), "true"), **dict.fromkeys(("0", "f", "false"), "false")}


@dataclass(frozen=True, slots=True)
class Given:
    """The values of a flag, without empty ones. A switch has "true" or "false"."""

    values: tuple[str, ...]
    subject: str
    """The setting's name in the report: the flag or variable, and where it comes from."""
    is_default: bool = False


def variable_of(flag: str) -> str:
    """Return the variable that can stand for a flag."""
    return PREFIX + flag.upper().replace("-", "_")


def flag_of(variable: str, installation: Installation) -> str | None:
    """Return the flag that a variable sets. A variable that is not a known flag may exist only for `$(NAME)`."""
    flag = variable.removeprefix(PREFIX).lower().replace("_", "-")
    is_flag = variable == variable_of(flag) and (flag in FLAGS or variable not in installation.referenced)
    return flag if is_flag else None


def read(installation: Installation, changes: Mapping[str, Sequence[str]]) -> tuple[dict[str, Given], list[Note]]:
    """Return the effective flags.

    `changes` override arguments, including a chart's, arguments override variables, and those override a file.
    """
    notes: list[Note] = []
    arguments: dict[str, list[str]] = {}
    for name, value in arguments_of(installation.arguments, notes):
        arguments.setdefault(name, []).append(value)
    found = {name: _given(name, values, f"--{name}") for name, values in arguments.items()}
    for name, values in installation.defaults.items():
        if name not in found:
            found[name] = _given(name, values, f"--{name} (the chart's default)")
        elif row_of(name).takes is Takes.MANY:
            found[name] = _given(name, [*values, *found[name].values], f"--{name} (with the chart's default)")
    for variable, value in installation.variables.items():
        if (flag := flag_of(variable, installation)) in found:
            notes.append(Note(SettingOutcome.NOT_NEEDED, variable, "the flag of the same name wins"))
        elif flag is not None:
            found[flag] = _given(flag, value.splitlines() if row_of(flag).takes is Takes.MANY else [value], variable)
    found |= _of_file(installation, found)
    found |= {name: _given(name, values, f"--{name} (from --set)") for name, values in changes.items()}
    missing = [name for name in DEFAULTS if name not in found or not found[name].values]
    found |= {name: Given(tuple(DEFAULTS[name]), f"--{name} (default)", is_default=True) for name in missing}
    return found, notes


def _of_file(installation: Installation, found: Mapping[str, Given]) -> dict[str, Given]:
    """Return the flags that only azure.json gives."""
    unset = (name for name in installation.file_flags if name not in found or not found[name].values)
    return {name: _given(name, [installation.file_flags[name]], f"--{name} (from azure.json)") for name in unset}


def _given(name: str, values: Sequence[str], subject: str) -> Given:
    if row_of(name).takes is Takes.NOTHING:
        values = [_TRUTH.get(value.lower(), value) for value in values]
    return Given(tuple(dict.fromkeys(filter(None, values))), subject)


def arguments_of(words: Sequence[str], notes: list[Note]) -> Iterator[tuple[str, str]]:
    """Yield each flag with its value.

    A word that is not a flag is named by its position, because it may be a secret.
    """
    place = 0
    while place < len(words):
        word = words[place]
        place = place + 1
        if (match := _FLAG.fullmatch(word.lstrip())) is None:
            words_about = "is an unknown flag, so it may restrict what ExternalDNS publishes"
            if word.strip():
                notes.append(Note(SettingOutcome.WIDER, f"argument {place}", words_about))
        elif match[2] is not None:
            yield match[1], match[2]
        elif match[1].startswith("no-"):
            yield match[1].removeprefix("no-"), "false"
        elif row_of(match[1]).takes is Takes.NOTHING:
            yield match[1], "true"
        elif place < len(words) and not (words[place].startswith("--") and not row_of(match[1]).is_secret):
            yield match[1], words[place]
            place += 1
        elif match[1] in FLAGS:
            notes.append(Note(SettingOutcome.REFUSED, f"--{match[1]}", f"has no value. Write --{match[1]}=VALUE"))
        else:
            yield match[1], "true"
