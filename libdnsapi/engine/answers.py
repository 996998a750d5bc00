"""Makes a provider's answers safe to show: the cause of a refusal, and the field of an unexpected answer. Pure."""

import re
from itertools import groupby
from textwrap import shorten

import msgspec

HIDDEN_TEXT = "…"
_LONGEST, _LONGEST_READ = 240, 4000
_PIECE = re.compile(r"""(?:(?<!\w)'(?:[^']|'(?=\w))*'|"[^"]*"|\S)+""")
_WORD = re.compile(r"\(?(?:[A-Za-z]{1,24}(?:'[st])?|[0-9]{1,5})\)?[.,:;]?")
_BEFORE_A_NAME = re.compile(
    r"\(?(?:project|consumer|organization|folder|tenant|directory|group|subscription|id):?", re.IGNORECASE
)
_MISSING = re.compile(r"Object missing required field `(\w+)`")
_PLACE = re.compile(r" - at `\$([\w.\[\]]*)`$")


class UnexpectedAnswerError(ValueError):
    """An answer does not have the documented form. The text has nothing of its content."""


def decode_answer[ResultT](content: bytes, kind: type[ResultT]) -> ResultT:
    """Read JSON of this kind. Raises UnexpectedAnswerError."""
    try:
        return msgspec.json.decode(content, type=kind)
    except (msgspec.MsgspecError, ValueError, RecursionError) as error:
        raise UnexpectedAnswerError(explain_unreadable(error)) from None


def explain_unreadable(error: Exception) -> str:
    """Say why an answer could not be read. Only the names of our own fields are taken from a library's error."""
    if isinstance(error, UnexpectedAnswerError):
        return str(error)
    if not isinstance(error, msgspec.ValidationError):
        return "it is not valid JSON" if isinstance(error, msgspec.DecodeError) else "it cannot be read"
    place = found[1] if (found := _PLACE.search(str(error))) else ""
    if missing := _MISSING.match(str(error)):
        return f"the field {f'{place}.{missing[1]}'.lstrip('.')} is missing"
    return f"the field {place.lstrip('.')} has a wrong type or value" if place else "it has a wrong type"


def plain_words(message: str, permission: re.Pattern[str], account: str = "") -> str:
    """Return a provider's message with only its ordinary words, small numbers and names of permissions.

    Ids and secrets have too many forms to search for, so all else is hidden. A name can look like a word, so this
    also hides `account`, anything in quotes, and the word after one such as "project". Returns "" if nothing is left.
    """
    pieces, shown = _PIECE.findall(message[:_LONGEST_READ]), []
    for before, piece in zip(("", *pieces), pieces, strict=False):
        bare = piece.strip("'\"().,:;")
        is_name = _BEFORE_A_NAME.fullmatch(before) or (account and account.lower() in piece.lower())
        is_safe = permission.fullmatch(bare) or (_WORD.fullmatch(piece) and not is_name)
        shown.append(piece if is_safe else HIDDEN_TEXT)
    text = " ".join(piece for piece, _ in groupby(shown))
    return "" if text == HIDDEN_TEXT else shorten(text, _LONGEST, placeholder=f" {HIDDEN_TEXT}").rstrip(".")


def point_to_log(advice: str) -> str:
    """Return the advice for a denial, and where to find out who was denied. Use it if the caller is known."""
    pointer = "the controller's log names the caller"
    return f"{advice}; {pointer}" if advice else pointer
