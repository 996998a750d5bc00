"""Whether two record sets can share a name. The rules of their Provider decide, as they do in core."""

import re
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from kubectl_dns.objects import members
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.providers import ProviderContracts
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.contract.targets import Target, payload_of
from libdnsapi.contract.versions import VersionContract
from libdnsapi.dns._record_set_key import RecordSetKey

RecordSet = tuple[Key, Document]
"""A RecordSet's key and spec."""
_USES_ZONE = re.compile(r"(?<![.\w])zone\b")


class PairRules:
    """The rules of each Provider for two record sets at one name."""

    def __init__(self, providers: ProviderContracts, zones: Mapping[ZoneKey, Document] | None = None) -> None:
        """Store the Providers. For an unknown one, only the rules of DNS apply."""
        self._providers = providers
        self._zones = zones or {}

    def has_rules(self, spec: Document) -> bool:
        """Return True if a RecordSet's Provider refuses pairs that DNS allows."""
        contract = self._contract(provider_field(spec, "name"))
        return contract is not None and bool(contract.pair_rules)

    def exclude(self, zone_key: ZoneKey, one: RecordSet, other: RecordSet) -> bool:
        """Return True if two RecordSets cannot share a DNS name, by the rules of the Provider that `other` names."""
        mine, theirs = (RecordSetKey(str(spec.get("type")), members.identifier(spec)) for _, spec in (one, other))
        if mine.type == theirs.type and (mine.conflicts_with(theirs) or one[0][1] != other[0][1]):
            return True  # a group belongs to one namespace
        contract = self._contract(provider_field(other[1], "name"))
        zone = self._zones.get(zone_key)
        if contract is None or (zone is None and _needs_zone(contract)):
            return mine.cname_excludes(theirs)
        first, second = _item(one, contract), _item(other, contract)
        if mine.cname_excludes(theirs) and not contract.coexistence_allowed(first, second, zone or {}):
            return True
        # The rules are written for the storage version, and only core converts to it.
        comparable = all(provider_field(spec, "version") == contract.name for _, spec in (one, other))
        return comparable and bool(contract.pair_problems(first, second, zone or {}))

    def _contract(self, name: str) -> VersionContract | None:
        """Return a Provider's storage version, or None if it has no rules for pairs."""
        contract = self._providers.contract(name)
        storage = contract and contract.storage
        return storage if storage and storage.declared.zone_unit else None


def _needs_zone(contract: VersionContract) -> bool:
    rules = contract.declared.zone_unit
    texts = (
        [*(one.rule for one in rules.validation_rules), *(one.when for one in rules.disable_validations)]
        if rules
        else []
    )
    return any(_USES_ZONE.search(text) for text in texts)


def provider_field(spec: Document, name: str) -> str:
    """Return a field of `spec.provider`, or "". The manifest may be invalid."""
    reference = spec.get("provider")
    return str(reference.get(name, "")) if isinstance(reference, Mapping) else ""


def _item(record_set: RecordSet, contract: VersionContract) -> dict[str, Any]:
    """Return the ledger item that the rules expect. An invalid manifest gives only its name and type."""
    key, spec = record_set
    item: dict[str, Any] = {"name": str(spec.get("name")), "type": str(spec.get("type"))}
    with suppress(ValueError):
        content = RecordSetSpec.model_validate(spec).to_json()
        item = {name: value for name, value in content.items() if name not in {"zoneRef", "provider"}}
        item |= contract.with_defaults(Target.RECORD_SET, payload_of(Target.RECORD_SET, content))
    return {**item, "recordSetNamespace": key[1], "recordSetName": key[2]}
