r"""Reads and writes DNS names, values and record sets in Route 53's own form, and measures their size. Pure.

Reading a listed value never raises an error. A value that cannot be read equals no other value. Escapes are octal
(`\052`) and differ from those of zone files, so dnspython cannot read them. Source: Route 53 developer guide, "DNS
domain name format", "Supported DNS record types", "Quotas".
"""

from libdnsapi.provider import UnwritableError
from route53_controller.aws.wire.names import id_from_wire, is_plain, name_from_wire, name_to_wire, sort_key
from route53_controller.aws.wire.record_sets import desired_record_set, digest, matches
from route53_controller.aws.wire.routing import Policy, Routing, clash, routing_of
from route53_controller.aws.wire.sizes import MAX_CHARACTERS, MAX_ELEMENTS, characters, elements, fits, size_problem
from route53_controller.aws.wire.specs import spec_fields

__all__ = [
    "MAX_CHARACTERS",
    "MAX_ELEMENTS",
    "Policy",
    "Routing",
    "UnwritableError",
    "characters",
    "clash",
    "desired_record_set",
    "digest",
    "elements",
    "fits",
    "id_from_wire",
    "is_plain",
    "matches",
    "name_from_wire",
    "name_to_wire",
    "routing_of",
    "size_problem",
    "sort_key",
    "spec_fields",
]
