"""Compiles RE2 patterns. The library loads with the first pattern: it takes 2.4 MiB, and many processes see none."""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    import re2


class PatternError(Exception):
    """RE2 refuses a pattern. The text is its reason."""


def compile_pattern(pattern: str, max_bytes: int, *, captures: bool = True) -> re2._Regexp[str]:
    """Return the compiled pattern. Raises PatternError, also if it needs more than `max_bytes`.

    Without `captures`, only named groups capture. A pattern with many groups then matches much faster.
    """
    import re2  # noqa: PLC0415 — see the module's docstring

    options = re2.Options()
    options.log_errors = False
    options.max_mem = max_bytes
    options.never_capture = not captures
    try:
        return re2.compile(pattern, options=options)
    except re2.error as error:
        reason = error.args[0] if error.args else ""
        raise PatternError(reason.decode(errors="replace") if isinstance(reason, bytes) else str(reason)) from error
