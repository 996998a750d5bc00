"""Prints results on standard output, as a table or one JSON object, and everything else on standard error."""

import json
import os
import shutil
import stat
import sys
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import click
import orjson

from kubectl_dns.terminal.commands import notice_commands
from kubectl_dns.terminal.wrapping import read_width, wrap_text
from libdnsapi.api.printable import printable

API_VERSION = "cli.dns.appthrust.io/v1"
GAP = 3
YAML = "kubectl_dns.yaml"
"""The key in a command's context that says whether its result is written as YAML."""
COLOURS = {
    **dict.fromkeys(("Live", "ok", "+"), "green"),
    **dict.fromkeys(("Pending", "Held", "Leaving", "wait", "warn", "~", "?"), "yellow"),
    **dict.fromkeys(("Refused", "Conflict", "Failed", "FAIL", "-", "!"), "red"),
}


class Sign(str):
    """A word that has a colour on terminals, with any blanks around it."""

    __slots__ = ()


def table(head: Sequence[str], rows: Iterable[Sequence[str]]) -> None:
    """Print columns as kubectl does; no trailing blanks. Columns that a terminal has no room for go below their row."""
    lines = [tuple(head), *(tuple(map(_shown, row)) for row in rows)]
    widths = {column: max(len(line[column]) for line in lines) for column in range(len(head))}
    below = _too_wide(lines[-1], widths, shutil.get_terminal_size().columns) if sys.stdout.isatty() else []
    kept = {column: width for column, width in widths.items() if column not in below}
    coloured, text = _in_colour(), list[str]()
    for number, line in enumerate(lines):
        cells = (_cell(line[column], width, coloured=coloured) for column, width in kept.items())
        text.append((" " * GAP).join(cells).rstrip())
        for column in below:
            if number and line[column]:
                text += _fit_text(line[column], read_width(sys.stdout), f"  {head[column].lower()}: ")
    _echo("\n".join(text))


def _too_wide(row: Sequence[str], widths: Mapping[int, int], room: int) -> list[int]:
    """Return the widest columns that must move below their row. The first column and the state never move."""
    movable = sorted(
        (column for column in widths if column and not isinstance(row[column], Sign)), key=widths.__getitem__
    )
    needed, moved = sum(widths.values()) + GAP * (len(widths) - 1), list[int]()
    while needed > room and movable:
        moved.append(movable.pop())
        needed -= widths[moved[-1]] + GAP
    return sorted(moved)


def document(kind: str, fields: Mapping[str, Any]) -> None:
    """Print the answer as one JSON object with its version."""
    text = json_text(kind, fields)
    context = click.get_current_context(silent=True)
    if context is not None and context.meta.get(YAML):
        from kubectl_dns.terminal import yaml_output  # noqa: PLC0415 — a slow import that JSON does not need

        text = yaml_output.text(json.loads(text))
    sys.stdout.buffer.write(text.encode())


def json_text(kind: str, fields: Mapping[str, Any]) -> str:
    """Return JSON in which all terminal control characters are escaped. Plain JSON escapes only some of them."""
    content = {"apiVersion": API_VERSION, "kind": kind, **fields}
    with suppress(orjson.JSONEncodeError):  # it refuses long numbers, and file names that are not Unicode
        text = orjson.dumps(content, option=orjson.OPT_INDENT_2 | orjson.OPT_APPEND_NEWLINE).decode()
        if text.replace("\n", "").isprintable():
            return text
    return json.dumps(content, indent=2) + "\n"


def line(*parts: str) -> None:
    """Print one line of the result. Control characters in it are escaped."""
    coloured = _in_colour()
    _echo("".join(_cell(_shown(part), 0, coloured=coloured) for part in parts))


def paragraph(*parts: str) -> None:
    """Print a line of the result whose last part is prose. A terminal gets it wrapped, in a column of its own."""
    *labels, prose = map(_shown, parts)
    lead = "".join(labels)
    text = "\n".join(_fit_text(prose, read_width(sys.stdout), lead))
    coloured = _in_colour()
    coloured_lead = "".join(_cell(label, 0, coloured=coloured) for label in labels)
    _echo(coloured_lead + text.removeprefix(lead))


def _fit_text(text: str, width: int | None, lead: str = "") -> list[str]:
    """Return the lines of a text. Files and pipes get one line, so that scripts can search it."""
    if width is None or len(lead + text) <= width:
        return [lead + text]
    return wrap_text(text, width, lead)


def _in_colour() -> bool:
    """Return whether the answer goes to a terminal that wants colours, or `--color` asks for them."""
    context = click.get_current_context(silent=True)
    chosen = None if context is None else context.color
    return sys.stdout.isatty() if chosen is None else chosen


def _shown(text: str) -> str:
    """Return a text with its control characters escaped. A Sign is returned unchanged."""
    return text if isinstance(text, Sign) else printable(text)


def _cell(text: str, width: int, *, coloured: bool) -> str:
    filled = text.ljust(width)
    colour = COLOURS.get(text.strip()) if coloured and isinstance(text, Sign) else None
    return click.style(filled, fg=colour) if colour else filled


def say(text: str) -> None:
    """Print one line for the user on standard error. A terminal gets it wrapped, unless it is indented.

    An indented line is something to copy, or a row of a list.
    """
    width = None if text.startswith(" ") else read_width(sys.stderr)
    _echo("\n".join(_fit_text(printable(text), width)), err=True)


def say_indented(text: str) -> None:
    """Print prose on standard error. Unlike `say`, a terminal gets it wrapped even if it is indented."""
    words = printable(text).lstrip(" ")
    indent = " " * (len(text) - len(text.lstrip(" ")))
    width = read_width(sys.stderr)
    lines = _fit_text(words, width and max(width - len(indent), 1))
    _echo("\n".join(indent + line for line in lines), err=True)


def find_output_file() -> str:
    """Return the file in the current folder to which the shell sends standard output, or ""."""
    with suppress(OSError):
        target = os.fstat(sys.stdout.fileno())
        for path in Path().iterdir():
            if stat.S_ISREG(target.st_mode) and os.path.samestat(path.lstat(), target):
                return path.name
    return ""


def _echo(text: str, *, err: bool = False) -> None:
    notice_commands(text)
    click.echo(text, err=err)


def join_first(texts: Sequence[str], most: int = 5) -> str:
    """Return the first texts and the number of the others, as in "a, b and 3 more"."""
    shown = ", ".join(texts[:most])
    return f"{shown} and {len(texts) - most} more" if len(texts) > most else shown


def count(number: int, one: str, many: str = "") -> str:
    """Return a number with its noun: `1 record`, `2 records`."""
    return f"{number} {one if number == 1 else many or f'{one}s'}"
