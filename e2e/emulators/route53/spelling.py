"""Another spelling of the same values, for the setting `respell_values`. Pure.

Assumed: AWS does not document whether Route 53 lists a value as it was sent. A client must work either way.
"""

import re
from dataclasses import replace
from typing import Final

from e2e.emulators.route53.model import Change

_FIELD: Final = re.compile(r'(?:"(?:[^"\\]|\\.)*"|\\.|[^\s"\\])+')
_NEEDLESS_QUOTES: Final = re.compile(r'="([\w,.:]+)"$')
_SPECIAL: Final = re.compile(r"\\[0-7]{3}|\\(.)|([@+])")
_NAME_AT: Final = {"PTR": 0, "HTTPS": 1, "SVCB": 1, "SRV": 3, "NAPTR": 5}
_HEX_FROM: Final = {"SSHFP": 2, "DS": 3, "TLSA": 3}


def respelled(change: Change) -> Change:
    """Return a change that writes its values in another spelling. A deletion must repeat what is listed."""
    record = change.record_set
    if change.action == "DELETE" or record.type not in {*_NAME_AT, *_HEX_FROM}:
        return change
    values = tuple(respell(record.type, value) for value in reversed(record.values))
    return replace(change, record_set=replace(record, values=values))


def respell(type_: str, value: str) -> str:
    """Return a valid value in upper case, without final dot, with octal escapes and its parameters reversed."""
    fields = _FIELD.findall(value)
    if type_ in _HEX_FROM:
        start = _HEX_FROM[type_]
        return " ".join([*fields[:start], "".join(fields[start:]).upper()])
    place = _NAME_AT[type_]
    name = fields[place].upper().removesuffix(".") or "."
    parameters = (_NEEDLESS_QUOTES.sub(r"=\1", each) for each in reversed(fields[place + 1 :]))
    return " ".join([*(_SPECIAL.sub(_octal, each) for each in fields[:place]), name, *parameters])


def _octal(match: re.Match[str]) -> str:
    char = match[1] or match[2]
    return f"\\{ord(char):03o}" if char else match[0]
