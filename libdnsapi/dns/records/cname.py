"""CNAME: one target name (RFC 1035)."""

from collections.abc import Iterator

from libdnsapi.api.dns.bodies import RecordContent, RecordType
from libdnsapi.dns.names import target_name_problem
from libdnsapi.dns.problems import Problem
from libdnsapi.dns.validations import RecordSetValidation


class CNAME:
    """The CNAME record type."""

    type = RecordType.CNAME
    required_by = RecordSetValidation.REQUIRE_CNAME_TARGET

    def problems(self, content: RecordContent, disabled: frozenset[str]) -> Iterator[Problem]:
        """Yield a problem if the target is not a canonical DNS name."""
        message = target_name_problem(content.cname.target, underscores=True) if content.cname else None
        if message is not None:
            yield Problem("cname.target", message)

    def values(self, content: RecordContent) -> tuple[str, ...]:
        """Return the target."""
        return (content.cname.target,) if content.cname else ()
