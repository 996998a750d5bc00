"""TXT: whole texts, without quotes and not split into parts (RFC 1035)."""

from collections.abc import Iterator

from libdnsapi.api.dns.bodies import MAX_TXT_OCTETS, RecordContent, RecordType
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.records.kind import repeats, unprintable
from libdnsapi.dns.validations import RecordSetValidation


class TXT:
    """The TXT record type."""

    type = RecordType.TXT
    required_by = RecordSetValidation.REQUIRE_TXT_VALUES

    def problems(self, content: RecordContent, disabled: frozenset[str]) -> Iterator[Problem]:
        """Yield values with a wrong length, unprintable characters or repetitions."""
        values = content.txt.values if content.txt else ()
        printable = RecordSetValidation.FORBID_TXT_NON_PRINTABLE_ASCII not in disabled
        for index, value in enumerate(values):
            message = _message(value, printable=printable)
            if message is not None:
                yield Problem(f"txt.values[{index}]", message)
        yield from repeats("txt.values", values)

    def values(self, content: RecordContent) -> tuple[str, ...]:
        """Return the texts unchanged, because case, spaces and quotes have a meaning."""
        return content.txt.values if content.txt else ()


def _message(value: str, *, printable: bool) -> str | None:
    octets = len(value.encode("utf-8", "surrogatepass"))
    if not 1 <= octets <= MAX_TXT_OCTETS:
        return f"must be 1 to {MAX_TXT_OCTETS} octets long, this has {octets}"
    return unprintable(value) if printable else None
