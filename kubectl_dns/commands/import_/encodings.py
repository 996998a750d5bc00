"""Finds the names that depend on a guessed encoding.

A file that is not Unicode is read as Windows-1252. If it has another code page, a name beyond ASCII becomes another
valid name. That one may even be ASCII: the Polish `mały` is read as `ma³y`, which IDNA spells `ma3y`.
"""

import json
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace

from kubectl_dns.objects.names import canonical
from kubectl_dns.readers.files import decoded, is_unicode
from kubectl_dns.readers.found import ImportedRecordSet, Read
from kubectl_dns.terminal.errors import CommandError

GUESS = "the file is not UTF-8, so it is read as Windows-1252"
_LABEL = re.compile(r"(?:[A-Za-z0-9_-]|[^\x00-\x7f\s])+")
_PUNYCODE = "xn--"


class Texts:
    """Decodes the files of one import, and remembers which of them needed a guess."""

    def __init__(self) -> None:
        """Begin without files."""
        self._guessed: list[str] = []
        self._certain: list[str] = []

    def decode(self, content: bytes) -> str:
        """Return a file's text."""
        text = decoded(content)
        (self._certain if is_unicode(content) else self._guessed).append(text)
        return text

    @contextmanager
    def explain_errors(self) -> Iterator[None]:
        """Add the guess to an error that quotes characters beyond ASCII."""
        try:
            yield
        except CommandError as error:
            if not self._guessed or error.message.isascii():
                raise
            hint = f"Save the file as UTF-8: {GUESS}."
            raise CommandError(error.message, *error.hints, hint, code=error.code) from error

    def check_names(self, read: Read, given_domain: str, *, refuses: bool) -> Read:
        """Warn of each record set with a guessed name or target. With `refuses`, leave it out."""
        if not self._guessed:
            return read
        guessed, trusted = self._collect_labels()
        trusted.update(given_domain.split("."))

        checked = []
        for found in read.found:
            labels = [label for label in _list_labels(found) if label not in trusted]
            # A reader may also have built a label from parts, as $GENERATE does.
            doubtful = [label for label in labels if label in guessed or label.startswith(_PUNYCODE)]
            if doubtful and not found.left:
                written = guessed.get(doubtful[0], doubtful[0])
                doubt = f"`{written}` may be another name: {GUESS}; save it as UTF-8"
                checked.append(replace(found, left=doubt) if refuses else found.reduced(doubt))
            else:
                checked.append(found)

        has_texts = any(not str(found.body).isascii() for found in read.found)
        notes = [f"{GUESS}; check the texts that have other characters than ASCII"] if has_texts else []
        return replace(read, found=checked, notes=[*read.notes, *notes])

    def _collect_labels(self) -> tuple[dict[str, str], set[str]]:
        """Return how each label that depends on the guess is written, and the labels in Punycode that do not."""
        guessed = {}
        trusted = set()
        for text in self._guessed:
            for written, label in _find_labels(text):
                if not written.isascii():
                    guessed[label] = written
                elif label.startswith(_PUNYCODE):
                    trusted.add(label)
        for text in self._certain:
            trusted.update(label for _, label in _find_labels(text) if label.startswith(_PUNYCODE))
        return guessed, trusted


def _find_labels(text: str) -> Iterator[tuple[str, str]]:
    """Yield each word that can be the label of a name, as it is written and as a RecordSet would spell it."""
    for written in set(_LABEL.findall(text)):
        with suppress(ValueError):
            yield written, canonical(written)


def _list_labels(found: ImportedRecordSet) -> list[str]:
    """Return the labels of a record set's name and of its targets. A text has no targets."""
    values = [] if found.type == "TXT" else [found.body, (found.options or {}).get("alias")]
    return _LABEL.findall(f"{found.name} {json.dumps(values, default=str)}".lower())
