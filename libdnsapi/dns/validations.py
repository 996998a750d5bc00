"""The named core validations that a Provider may switch off."""

from enum import StrEnum

from libdnsapi.api.dns.bodies import RecordContent, RecordType

REQUIRE_ALIAS_BODY = "require-alias-body"
"""The validation that a Provider's `aliasTypes` turns off.

`disableValidations` cannot name it: in an upgrade, the old webhook would refuse a Provider with a new name there.
"""


class RecordSetValidation(StrEnum):
    """Validations of one RecordSet that `recordSet.disableValidations` may name."""

    REQUIRE_TTL = "require-ttl"
    REQUIRE_A_ADDRESSES = "require-a-addresses"
    REQUIRE_AAAA_ADDRESSES = "require-aaaa-addresses"
    REQUIRE_TXT_VALUES = "require-txt-values"
    REQUIRE_CNAME_TARGET = "require-cname-target"
    FORBID_CNAME_APEX = "forbid-cname-apex"
    FORBID_TXT_NON_PRINTABLE_ASCII = "forbid-txt-non-printable-ascii"


class ZoneUnitValidation(StrEnum):
    """Validations of a pair of items that `zoneUnit.disableValidations` may name."""

    FORBID_CNAME_COEXISTENCE = "forbid-cname-coexistence"


def replaces_body(type_: RecordType, content: RecordContent, disabled: frozenset[str]) -> bool:
    """Return True if the content is an alias that needs no body."""
    return REQUIRE_ALIAS_BODY in disabled and type_ is not RecordType.NS and "alias" in (content.options or {})
