"""Decides whether an alias takes the place of a RecordSet's values."""

from libdnsapi.api.dns.bodies import RecordContent, RecordType

REQUIRE_ALIAS_BODY = "require-alias-body"
"""The validation that a Provider's `aliasTypes` turns off.

`disableValidations` cannot name it: in an upgrade, the old webhook would refuse a Provider with a new name there.
"""


def replaces_body(type_: RecordType, content: RecordContent, disabled: frozenset[str]) -> bool:
    """Return True if the content is an alias that needs no body."""
    return REQUIRE_ALIAS_BODY in disabled and type_ is not RecordType.NS and "alias" in (content.options or {})
