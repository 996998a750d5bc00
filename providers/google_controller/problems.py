"""Reads the errors of Google's APIs and token services. Their messages can name projects and accounts. Pure."""

import re
from collections.abc import Sequence

import msgspec

from libdnsapi.provider import plain_words

_PERMISSION = re.compile(r"(dns|iam|serviceusage)\.[A-Za-z]+\.[A-Za-z]+")
_IN_WORDS = {
    "insufficient authentication scopes": "ACCESS_TOKEN_SCOPE_INSUFFICIENT",
    "vpcServiceControlsUniqueIdentifier": "SECURITY_POLICY_VIOLATED",
}
"""The reason for each phrase in an error message. A response without `details` may only say "forbidden"."""


class Problem(msgspec.Struct, frozen=True):
    """One entry of `error.errors` or `error.details`."""

    reason: str = ""
    message: str = ""

    @property
    def code(self) -> str:
        """Google's reason for the error if it is safe to show, otherwise `unknown`."""
        return self.reason if re.fullmatch("[A-Za-z_]{1,64}", self.reason) else "unknown"


class _Error(msgspec.Struct, frozen=True):
    message: str = ""
    errors: tuple[Problem, ...] = ()
    details: tuple[Problem, ...] = ()


class _Answer(msgspec.Struct, frozen=True):
    error: _Error


class _OAuthError(msgspec.Struct, frozen=True):
    error: str
    error_description: str = ""


def problems_of(body: bytes, *, with_details: bool = False) -> tuple[Problem, ...]:
    """Return the problems in an answer. There is none if the answer is no error of Google.

    `errors` names the elements of a request. `with_details` puts `details` first, which has the cause of a denial.
    """
    try:
        error = msgspec.json.decode(body, type=_Answer).error
    except msgspec.MsgspecError, ValueError:
        return ()
    reasons = [detail.reason for detail in error.details if detail.reason]
    reasons += [reason for words, reason in _IN_WORDS.items() if words in error.message]
    details = tuple(Problem(reason, error.message) for reason in dict.fromkeys(reasons))
    return (details + error.errors if with_details else error.errors or details) or (Problem("", error.message),)


def token_problems(body: bytes) -> tuple[Problem, ...]:
    """Return the problems in an answer of a token service, which can also have the form of RFC 6749, 5.2."""
    try:
        found = msgspec.json.decode(body, type=_OAuthError)
    except msgspec.MsgspecError, ValueError:
        return problems_of(body, with_details=True)
    return (Problem(found.error, found.error_description),)


def with_cause(text: str, problems: Sequence[Problem], project: str = "") -> str:
    """Add Google's words and reason to a text, as far as they are safe to show."""
    first = problems[0] if problems else Problem()
    words = plain_words(first.message, _PERMISSION, project)
    text += f": {words}" if words.lower() not in {"", first.reason.lower()} else ""
    return f"{text} ({first.code})" if first.reason else text
