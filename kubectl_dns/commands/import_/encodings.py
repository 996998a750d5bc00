"""Tells the user which files of an import were read with a guessed encoding.

A file that is not Unicode is read as Windows-1252. If it has another code page, a name beyond ASCII becomes another
valid name. That one may even be ASCII: the Polish `mały` is read as `ma³y`, which IDNA spells `ma3y`.
"""

from collections.abc import Iterator
from contextlib import contextmanager

from kubectl_dns.readers.files import decode_file
from kubectl_dns.terminal.errors import CommandError


class Texts:
    """Decodes the files of one import, and remembers which of them needed a guess."""

    def __init__(self, *, strict: bool) -> None:
        """With `strict`, a guess is an error."""
        self._strict = strict
        self._guessed_files: set[str] = set()

    def decode(self, content: bytes, name: str) -> str:
        """Return a file's text. Raises CommandError."""
        text, is_guess = decode_file(content)
        if is_guess and self._strict:
            raise CommandError(f"{name} is not UTF-8, and --strict does not guess its encoding", "Save it as UTF-8.")
        if is_guess:
            self._guessed_files.add(name)
        return text

    def list_notes(self) -> list[str]:
        """Return a note for each file that needed a guess."""
        advice = "check its names and texts that have other characters than ASCII"
        return [f"{_describe_guess(name)}; {advice}" for name in sorted(self._guessed_files)]

    @contextmanager
    def explain_errors(self) -> Iterator[None]:
        """Add the guesses to an error, because a wrong one may be its cause."""
        try:
            yield
        except CommandError as error:
            guesses = [f"{_describe_guess(name)}. Save it as UTF-8." for name in sorted(self._guessed_files)]
            raise CommandError(error.message, *error.hints, *guesses, code=error.code) from error


def _describe_guess(name: str) -> str:
    return f"{name} is not UTF-8, so it is read as Windows-1252"
