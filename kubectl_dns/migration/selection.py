"""Translates the flags that select objects, types and addresses. Pure."""

import ipaddress

from kubectl_dns.migration.draft import Draft
from kubectl_dns.migration.notes import Fate
from libdnsapi.api._selector_text import parse_selector, selector_problem
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.dns._pipeline_filters import SOURCE_NAMES

_GATEWAYS = {
    "gateway-name": "gatewayName",
    "gateway-namespace": "gatewayNamespace",
    "gateway-label-filter": "gatewayLabelFilter",
}
_NETWORKS = {"target-net-filter": "include", "exclude-target-net": "exclude"}


def translate(draft: Draft) -> None:
    """Set what the pipeline reads, and what its Zones admit."""
    _gateways(draft)
    _networks(draft)
    draft.put("sources.settings.fqdnTemplate", ",".join(draft.many("fqdn-template")))
    namespaces = [name.strip() for value in draft.many("namespace") for name in value.split(",")]
    draft.put("spec.namespaces", namespaces)
    chosen = {"operator": "In", "values": [*namespaces]} if namespaces else {"operator": "Exists"}
    types = _types(draft)
    draft.put("spec.allowedNamespaces.selector.matchExpressions", [{"key": "kubernetes.io/metadata.name", **chosen}])
    draft.put("spec.allowedRecords", {"name": {"pattern": ".*"}, "types": types})


def sources(draft: Draft) -> None:
    """Set the kinds that the pipeline reads, and name the others."""
    named = [name.strip() for value in draft.many("source") for name in value.split(",")]
    served = [name for name in dict.fromkeys(named) if name in SOURCE_NAMES]
    for name in (name for name in named if name not in SOURCE_NAMES and name != "empty"):
        words = "dnsapi does not read this kind. Its records stay, and nobody updates them"
        draft.note(Fate.UNSUPPORTED, f"--source={name[:63]}", words)
    if not served:
        draft.revise("source", Fate.REFUSED, f"names none of {', '.join(SOURCE_NAMES)}")
    draft.put("spec.sources", served)
    draft.put("sources.settings.source", [*served])
    draft.note(Fate.REMARK, "annotations", "ExternalDNS reads one prefix, dnsapi both: with and without `alpha`")


def _gateways(draft: Draft) -> None:
    """Use `spec.gateways` if it is equivalent. With flags all conditions must match, with `spec.gateways` only one."""
    name, namespace, labels = map(draft.one, _GATEWAYS)
    if problem := selector_problem(labels):
        draft.revise("gateway-label-filter", Fate.REFUSED, problem)
    elif name and namespace and not labels:
        draft.put("spec.gateways.refs", [{"namespace": namespace, "name": name}])
    elif labels and not name and not namespace:
        draft.put("spec.gateways.selector", parse_selector(labels).to_json())
    else:
        for flag in filter(draft.one, _GATEWAYS):
            draft.put(f"sources.settings.{_GATEWAYS[flag]}", draft.one(flag))
            draft.revise(flag, Fate.TRANSLATED, f"sources.settings.{_GATEWAYS[flag]}")
        return
    for flag in filter(draft.one, _GATEWAYS) if not problem else ():
        draft.revise(flag, Fate.TRANSLATED, "spec.gateways")


def _networks(draft: Draft) -> None:
    for flag, member in _NETWORKS.items():
        try:
            networks = [str(ipaddress.ip_network(text.strip(), strict=False)) for text in draft.many(flag)]
        except ValueError:
            draft.revise(flag, Fate.REFUSED, "each value must be one network, such as 10.0.0.0/8")
        else:
            draft.put(f"spec.targetNetFilter.{member}", networks)


def _types(draft: Draft) -> list[str]:
    """Set the types, and return those that are published. The default is written out: dnsapi's is all types."""
    known = list(RecordType)
    managed, excluded = draft.many("managed-record-types"), draft.many("exclude-record-types")
    for name in (name for name in managed if name not in known and name not in excluded):
        words = "dnsapi has no such type. Its records stay, and nobody updates them"
        draft.note(Fate.UNSUPPORTED, f"--managed-record-types={name[:63]}", words)
    draft.put("spec.managedRecordTypes", [name for name in managed if name in known])
    draft.put("spec.excludeRecordTypes", [name for name in excluded if name in known])
    if not (types := [name for name in managed if name in known and name not in excluded]):
        draft.revise(
            "managed-record-types", Fate.REFUSED, "leaves no type to publish. Write one type in upper case in each flag"
        )
    return types
