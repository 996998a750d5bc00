"""BIND's $GENERATE. All lines of an import are added up before any of their records is made."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

import dns.exception
import dns.grange

from kubectl_dns.inputs import limits
from kubectl_dns.readers.zone_lines import Entry, LineError, bare

DIRECTIVE = "$GENERATE"
_EXAMPLE = "Example: $GENERATE 1-9 host$ 300 IN A 192.0.2.$"
_WIDTH = re.compile(r"\$\{[+-]?\d+,(\d+)")
_COUNTER = re.compile(r"\\.|\$\$|\$(?:\{(?P<offset>[+-]?\d+)(?:,(?P<width>\d+)(?:,(?P<base>[doxXnN]))?)?\})?")


@dataclass(slots=True)
class Generated:
    """The total output of the $GENERATE lines so far."""

    _records: int = 0
    _characters: int = 0

    def add(self, entry: Entry) -> None:
        """Add the output size of a $GENERATE line to the totals. Raises LineError if a limit is exceeded."""
        span = _span(entry)
        words = entry.words[2:]
        try:
            widths = [int(width) for word in words for width in _WIDTH.findall(word)]
        except ValueError as error:
            raise LineError(entry.line, "a number in $GENERATE cannot be read", _EXAMPLE) from error
        number = (span.stop - 1 - span.start) // span.step + 1
        digits = len(str(span.stop - 1))
        self._records += number
        self._characters += number * (sum(widths) + sum(len(word) + word.count("$") * digits for word in words))
        for amount, most, unit in (
            (max(widths, default=0), limits.GENERATED_WIDTH, "digits in one number"),
            (self._records, limits.GENERATED_RECORDS, "records"),
            (self._characters, limits.GENERATED_CHARACTERS, "characters"),
        ):
            if amount > most:
                raise LineError(entry.line, f"$GENERATE makes more than the limit of {most:,} {unit}")


def lines(entry: Entry) -> Iterator[str]:
    """Expand a $GENERATE directive into record lines. Quotes around the value only keep its words together."""
    if not entry.words[4:]:
        raise LineError(entry.line, "$GENERATE needs a range, a name, a type and a value", _EXAMPLE)
    value = entry.words[-1]
    template = " ".join([*entry.words[2:-1], value if value == bare(value) else bare(value).replace('\\"', '"')])
    for counter in _span(entry):
        yield _COUNTER.sub(lambda found, counter=counter: _written(found, counter), template)  # type: ignore[misc]  # binds the counter


def _span(entry: Entry) -> range:
    try:
        start, stop, step = dns.grange.from_text(bare(entry.words[1]))
    except (dns.exception.SyntaxError, AssertionError, IndexError, ValueError) as error:  # it asserts a step above 0
        raise LineError(entry.line, "a number in $GENERATE cannot be read", _EXAMPLE) from error
    return range(start, stop + 1, step)


def _written(found: re.Match[str], counter: int) -> str:
    if found[0] == "$$" or found[0].startswith("\\"):
        return found[0].replace("$$", "\\$")
    number = counter + int(found["offset"] or 0)
    width = int(found["width"] or 0)
    base = found["base"] or "d"
    if base not in "nN":
        return format(number, base).zfill(width)
    nibbles = ".".join(reversed(format(number, "x" if base == "n" else "X")))
    return (nibbles + ".0" * width)[: max(width, len(nibbles))]  # the width counts the dots
