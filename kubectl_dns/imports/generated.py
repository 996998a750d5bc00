"""Adds up what the $GENERATE lines of a zone file would make, before any record is made."""

import re
from collections.abc import Iterator

import dns.exception
import dns.grange
import dns.tokenizer

from kubectl_dns import limits
from kubectl_dns.errors import CommandError

DIRECTIVE = "$GENERATE"
_WIDTH = re.compile(r"\$\{[+-]?\d+,(\d+)")


def check(text: str) -> None:
    """Raise CommandError at the line where a zone file passes a limit."""
    records = characters = 0
    for line, (span, *words) in _directives(text):
        try:
            start, stop, step = dns.grange.from_text(span)
            widths = [int(width) for word in words for width in _WIDTH.findall(word)]
        except (dns.exception.SyntaxError, AssertionError, ValueError) as error:  # dnspython asserts a step above 0
            example = "$GENERATE 1-9 host$ 300 IN A 192.0.2.$"
            raise CommandError(f"line {line}: a number in $GENERATE cannot be read", f"Example: {example}") from error
        number = (stop - start) // step + 1
        records += number
        characters += number * (sum(widths) + sum(len(word) + word.count("$") * len(str(stop)) for word in words))
        for amount, most, unit in (
            (max(widths, default=0), limits.GENERATED_WIDTH, "digits in one number"),
            (records, limits.GENERATED_RECORDS, "records"),
            (characters, limits.GENERATED_CHARACTERS, "characters"),
        ):
            if amount > most:
                raise CommandError(f"line {line}: $GENERATE makes more than the limit of {most:,} {unit}")


def _directives(text: str) -> Iterator[tuple[int, list[str]]]:
    """Yield the line and the words of each directive. The reader's own tokenizer finds them, so that none is missed."""
    last = text.upper().rpartition(DIRECTIVE)[0].count("\n") + 1
    tokens = dns.tokenizer.Tokenizer(text)
    try:
        while tokens.line_number <= last and not (first := tokens.get()).is_eof():
            line, words = tokens.line_number, []
            while not first.is_eol() and not (token := tokens.get()).is_eol_or_eof():
                words.append(token.value)
            if words and first.value.upper() == DIRECTIVE:
                yield line, words
    except dns.exception.DNSException as error:
        raise CommandError(f"the zone file cannot be read, line {tokens.line_number}: {error}") from error
