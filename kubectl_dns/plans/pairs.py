"""Whether two record sets can share a name. The rules of their Provider decide, as they do in core."""

import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from kubectl_dns.claims import Document, ZoneKey
from kubectl_dns.generated.built_in import PAIR_RULES
from kubectl_dns.plans.manifests import Key
from kubectl_dns.validation import checked
from libdnsapi.api.dns.provider import Provider
from libdnsapi.dns.exclusions import dns_excludes

if TYPE_CHECKING:
    from libdnsapi.contract.versions import VersionContract

RecordSet = tuple[Key, Document]
"""A RecordSet's key and spec."""
_NAME = re.compile(r"[a-z0-9][a-z0-9.-]*")
"""The name comes from a manifest and becomes part of a URL."""
_USES_ZONE = re.compile(r"(?<![.\w])zone\b")


class PairRules:
    """The rules of each Provider for two record sets at one name."""

    def __init__(
        self,
        provider_of: Callable[[str], Document | None] = lambda _: None,
        zones: Mapping[ZoneKey, Document] | None = None,
    ) -> None:
        """Take a function that reads a Provider object. If it gives None, the built-in rules or those of DNS apply."""
        self._provider_of = provider_of
        self._zones = zones or {}
        self._contracts: dict[str, VersionContract | None] = {}

    def exclude(self, zone_key: ZoneKey, one: RecordSet, other: RecordSet) -> bool:
        """Return True if the two cannot both exist. The Provider is the one that `other` names."""
        types = str(one[1].get("type")), str(other[1].get("type"))
        if types[0] == types[1]:
            return True
        contract = self._contract(_provider_field(other[1], "name"))
        zone = self._zones.get(zone_key)
        if contract is None or (zone is None and _needs_zone(contract)):
            return dns_excludes(*types)
        first, second = _item(one, contract), _item(other, contract)
        if dns_excludes(*types) and not contract.coexistence_allowed(first, second, zone or {}):
            return True
        # The rules are written for the storage version, and only core converts to it.
        comparable = all(_provider_field(spec, "version") == contract.name for _, spec in (one, other))
        return comparable and bool(contract.pair_problems(first, second, zone or {}))

    def _contract(self, name: str) -> "VersionContract | None":
        if name not in self._contracts:
            found = self._provider_of(name) if _NAME.fullmatch(name) else None
            self._contracts[name] = _compiled(_modelled(found) or _modelled(_built_in(name)))
        return self._contracts[name]


def _built_in(name: str) -> Document | None:
    if name not in PAIR_RULES:
        return None
    return {"metadata": {"name": name}, "spec": {"display": {"name": name}, "versions": [PAIR_RULES[name]]}}


def _modelled(document: Document | None) -> Provider | None:
    """Return None also for a Provider of a later release that this program cannot read."""
    with suppress(ValueError):
        return None if document is None else Provider.model_validate(document)
    return None


def _compiled(provider: Provider | None) -> "VersionContract | None":
    """Return a Provider's storage version, or None if it has no rules for pairs."""
    if provider is None or provider.storage is None or provider.storage.zone_unit is None:
        return None
    from libdnsapi.contract.cel import default_engine  # noqa: PLC0415 — slow imports that most plans do not need
    from libdnsapi.contract.versions import compile_contract  # noqa: PLC0415

    return compile_contract(provider, default_engine()).storage


def _needs_zone(contract: "VersionContract") -> bool:
    rules = contract.declared.zone_unit
    texts = (
        [*(one.rule for one in rules.validation_rules), *(one.when for one in rules.disable_validations)]
        if rules
        else []
    )
    return any(_USES_ZONE.search(text) for text in texts)


def _provider_field(spec: Document, name: str) -> str:
    reference = spec.get("provider")
    return str(reference.get(name, "")) if isinstance(reference, Mapping) else ""


def _item(record_set: RecordSet, contract: "VersionContract") -> dict[str, Any]:
    """Return the ledger item that the rules expect. An invalid manifest gives only its name and type."""
    from libdnsapi.contract.targets import Target, payload_of  # noqa: PLC0415 — as in `_compiled`

    key, spec = record_set
    item: dict[str, Any] = {"name": str(spec.get("name")), "type": str(spec.get("type"))}
    with suppress(ValueError):
        content = checked(spec).to_json()
        item = {name: value for name, value in content.items() if name not in {"zoneRef", "provider"}}
        item |= contract.with_defaults(Target.RECORD_SET, payload_of(Target.RECORD_SET, content))
    return {**item, "recordSetNamespace": key[1], "recordSetName": key[2]}
