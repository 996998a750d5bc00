"""Creates record sets from ledger items, and compares them with those that Route 53 lists."""

import json
import sys
from functools import lru_cache
from hashlib import sha256

from pydantic import ValidationError

from libdnsapi.api.providers.route53.payloads import RecordSetOptions
from libdnsapi.provider import RecordKey, RecordSet, RecordSetItem, UnwritableError, fqdn, unfit_fields
from route53_controller.aws.api import AliasRecord, alias_of
from route53_controller.aws.wire.names import id_from_wire, name_from_wire
from route53_controller.aws.wire.routing import desired_routing, routing_of
from route53_controller.aws.wire.sizes import size_problem
from route53_controller.aws.wire.values import read_values, text_problem, write_values

DIGEST_LENGTH = 16
_CACHED_DIGESTS = 2048
"""The number of cached digests: enough for the old and new content of two batches, which each round needs."""
_NO_OPTIONS = RecordSetOptions()


def desired_record_set(item: RecordSetItem, domain: str) -> RecordSet:
    """Return the record set that an item asks for. It has either a TTL and values, or an alias.

    Raises UnwritableError for a payload, text or size that Route 53 would refuse.
    """
    key = RecordKey(sys.intern(fqdn(item.name, domain)), item.type.value, item.set_identifier or "")
    options = _options(item)
    routing = desired_routing(key.set_identifier, options) if item.options or key.set_identifier else None
    if (alias := options.alias) is not None:
        target = AliasRecord(_target(alias.dns_name), id_from_wire(alias.hosted_zone_id), alias.evaluate_target_health)
        return RecordSet(key, ttl=None, extra=target, routing=routing)
    problem = text_problem(item)
    if problem:
        raise UnwritableError(problem)
    values = write_values(item.type, item)
    if item.ttl is None or not values:
        raise UnwritableError("a record set that is not an alias needs a TTL and at least one value")
    record_set = RecordSet(key, ttl=item.ttl, values=values, routing=routing)
    problem = size_problem(record_set)
    if problem:
        raise UnwritableError(problem)
    return record_set


def _options(item: RecordSetItem) -> RecordSetOptions:
    try:
        return RecordSetOptions.model_validate(item.options) if item.options else _NO_OPTIONS
    except ValidationError as error:
        raise UnwritableError(f"options do not fit the Provider's schema: {', '.join(unfit_fields(error))}") from None


def _target(dns_name: str) -> str:
    return name_from_wire(dns_name.lower())


def matches(desired: RecordSet, observed: RecordSet) -> bool:
    """Return True if an observed record set has the desired key and routing, and TTL and values or alias target.

    Spelling does not matter: forms of IPv6 addresses, quotes and parts of TXT values, final dots, case of names,
    `/hostedzone/`. The result is False for a foreign record set, and for a value that cannot be read.
    """
    if desired.key != observed.key or observed.foreign or desired.routing != observed.routing:
        return False
    if desired.extra is not None or observed.extra is not None:
        return _same_alias(alias_of(desired), alias_of(observed))
    if desired.ttl != observed.ttl:
        return False
    if desired.values == observed.values:
        return True
    meaning = read_values(observed.key.type, observed.values)
    return meaning is not None and meaning == read_values(desired.key.type, desired.values)


def _same_alias(desired: AliasRecord | None, observed: AliasRecord | None) -> bool:
    return desired is not None and observed is not None and _alias_meaning(desired) == _alias_meaning(observed)


def _alias_meaning(alias: AliasRecord) -> tuple[str, str, bool]:
    return _target(alias.dns_name), id_from_wire(alias.hosted_zone_id), alias.evaluate_target_health


@lru_cache(maxsize=_CACHED_DIGESTS)
def digest(record_set: RecordSet) -> str:
    """Return a short digest for the meaning of a record set. Equal meanings have equal digests.

    The ledger stores it with the intent of a write, so it must be the same in every process. For a record set that
    cannot be read, the digest depends on its spelling and never equals one of ours.
    """
    alias = alias_of(record_set)
    if alias is not None:
        meaning = repr(_alias_meaning(alias))
    else:
        readable = read_values(record_set.key.type, record_set.values)
        values = sorted(map(str, record_set.values if readable is None else readable))
        meaning = repr((record_set.ttl, readable is not None, values))
    text = repr((record_set.key.name, str(record_set.key.type), record_set.foreign or (), meaning))
    if record_set.key.set_identifier:
        routing = routing_of(record_set)
        policy = routing and (routing.policy.value, routing.value, routing.health_check)
        text += json.dumps((record_set.key.set_identifier, policy))  # repr depends on Python's version of Unicode
    return sha256(text.encode()).hexdigest()[:DIGEST_LENGTH]
