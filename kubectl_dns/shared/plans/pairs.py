"""Whether two record sets can share a name. The rules of their Provider decide, as they do in core."""

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import members
from kubectl_dns.shared.plans.changes import KeyedSpec
from kubectl_dns.shared.plans.providers import ProviderContracts
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract.targets import Target, payload_of
from libdnsapi.contract.versions import VersionContract
from libdnsapi.dns.record_set_key import RecordSetKey

_USES_ZONE = re.compile(r"(?<![.\w])zone\b")


class PairRules:
    """The rules of each Provider for two record sets at one name."""

    def __init__(self, providers: ProviderContracts, zones: Mapping[ObjectKey, Document] | None = None) -> None:
        """Store the Providers. For an unknown one, only the rules of DNS apply.

        The Zones are JSON, because a Provider's rules are CEL expressions.
        """
        self._providers = providers
        self._zones = zones or {}

    def has_rules(self, spec: Document) -> bool:
        """Return True if a RecordSet's Provider refuses pairs that DNS allows."""
        contract = self._contract(provider_field(spec, "name"))
        return contract is not None and bool(contract.pair_rules)

    def exclude(self, zone_key: ObjectKey, first: KeyedSpec, second: KeyedSpec) -> bool:
        """Return True if two RecordSets cannot share a DNS name, by the rules of the Provider that `second` names."""
        first_set = _identify(first.spec)
        second_set = _identify(second.spec)
        if first_set.type == second_set.type:
            # A group belongs to one namespace.
            is_same_namespace = first.key.namespace == second.key.namespace
            if first_set.conflicts_with(second_set) or not is_same_namespace:
                return True

        has_cname_conflict = first_set.cname_excludes(second_set)
        contract = self._contract(provider_field(second.spec, "name"))
        zone = self._zones.get(zone_key)
        if contract is None or (zone is None and _needs_zone(contract)):
            return has_cname_conflict

        first_item = _make_item(first, contract)
        second_item = _make_item(second, contract)
        if has_cname_conflict and not contract.coexistence_allowed(first_item, second_item, zone or {}):
            return True
        # The rules are written for the storage version, and only core converts to it.
        versions = {provider_field(first.spec, "version"), provider_field(second.spec, "version")}
        return versions == {contract.name} and bool(contract.pair_problems(first_item, second_item, zone or {}))

    def _contract(self, name: str) -> VersionContract | None:
        """Return a Provider's storage version, or None if it has no rules for pairs."""
        contract = self._providers.contract(name)
        storage = contract and contract.storage
        return storage if storage and storage.declared.zone_unit else None


def _identify(spec: Document) -> RecordSetKey:
    return RecordSetKey(str(spec.get("type")), members.identifier(spec))


def _needs_zone(contract: VersionContract) -> bool:
    rules = contract.declared.zone_unit
    if rules is None:
        return False
    expressions = [validation.rule for validation in rules.validation_rules]
    expressions += [exemption.when for exemption in rules.disable_validations]
    return any(_USES_ZONE.search(expression) for expression in expressions)


def provider_field(spec: Document, name: str) -> str:
    """Return a field of `spec.provider`, or "". The manifest may be invalid."""
    reference = spec.get("provider")
    return str(reference.get(name, "")) if isinstance(reference, Mapping) else ""


def _make_item(record_set: KeyedSpec, contract: VersionContract) -> dict[str, Any]:
    """Return the ledger item that the rules expect. An invalid manifest gives only its name and type."""
    key, spec = record_set
    item: dict[str, Any] = {"name": str(spec.get("name")), "type": str(spec.get("type"))}
    with suppress(ValueError):
        content = RecordSetSpec.model_validate(spec).to_json()
        item = {name: value for name, value in content.items() if name not in {"zoneRef", "provider"}}
        item |= contract.with_defaults(Target.RECORD_SET, payload_of(Target.RECORD_SET, content))
    return {**item, "recordSetNamespace": key.namespace, "recordSetName": key.name}
