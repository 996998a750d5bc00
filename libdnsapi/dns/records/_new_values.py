"""Rules that only new values must pass. Stored values stay valid, so core does not apply these rules."""

from collections.abc import Iterable, Iterator

from libdnsapi.api.dns.bodies import RecordContent
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.records.kind import unprintable


def new_value_problems(content: RecordContent, stored: Iterable[RecordContent] = ()) -> Iterator[Problem]:
    """Yield a problem for each CAA value that is not printable ASCII, unless `stored` has the same entry.

    Providers do not agree on how to store other characters. Paths are relative to `spec`.
    """
    known = {record for old in stored if old.caa for record in old.caa.records}
    for index, record in enumerate(content.caa.records if content.caa else ()):
        if record not in known and (message := unprintable(record.value)):
            yield Problem(f"caa.records[{index}].value", message)
