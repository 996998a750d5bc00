"""Translates the flags that select objects, types and addresses. Pure."""

import ipaddress

from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome, setting
from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.kubernetes.selector_text import parse_selector, selector_problem
from libdnsapi.api.source_metadata.names import ORDINARY_NAMES
from libdnsapi.rules.pipeline_filters import SOURCE_NAMES
from libdnsapi.sources.templates import TemplateError, parse

_GATEWAYS = ("gateway-name", "gateway-namespace", "gateway-label-filter")
_NETWORKS = {"target-net-filter": "include", "exclude-target-net": "exclude"}


def translate(draft: Draft) -> None:
    """Set what the pipeline reads, and what its Zones admit."""
    _gateways(draft)
    _networks(draft)
    if draft.get_value("exclude-unschedulable"):  # only "false" has an effect
        draft.put("spec.compatibility", {"excludeUnschedulable": False})
    _template(draft)
    namespaces = [name.strip() for value in draft.get_values("namespace") for name in value.split(",")]
    draft.put("spec.namespaces", namespaces)
    chosen = {"operator": "In", "values": [*namespaces]} if namespaces else {"operator": "Exists"}
    types = _types(draft)
    draft.put("spec.allowedNamespaces.selector.matchExpressions", [{"key": "kubernetes.io/metadata.name", **chosen}])
    draft.put("spec.allowedRecords", {"name": {"pattern": ORDINARY_NAMES}, "types": types})
    delegating = [type_ for type_ in types if type_ in ("NS", "DS")]
    if delegating and not draft.request.zones:
        words = (
            f"as with ExternalDNS, every admitted namespace may write {' and '.join(delegating)} at any unused name. "
            "To give each team only its own delegations, write Zones with a rule for each, and add --zone"
        )
        draft.note(SettingOutcome.REMARK, "spec.allowedRecords.types", words)


def sources(draft: Draft) -> None:
    """Translate --source into the pipeline's `spec.sources`, and report the sources that dnsapi does not support."""
    named = [name.strip() for value in draft.get_values("source") for name in value.split(",")]
    served = [name for name in dict.fromkeys(named) if name in SOURCE_NAMES]
    for name in (name for name in named if name not in SOURCE_NAMES and name != "empty"):
        words = "dnsapi does not read this kind. Its records stay, and nobody updates them"
        draft.note(SettingOutcome.UNSUPPORTED, f"--source={name[:63]}", words)
    if not served:
        draft.revise("source", SettingOutcome.REFUSED, f"names none of {', '.join(SOURCE_NAMES)}")
    draft.put("spec.sources", served)
    draft.put("sources.settings.source", [*served])
    draft.note(
        SettingOutcome.REMARK, "annotations", "ExternalDNS reads one prefix, dnsapi both: with and without `alpha`"
    )


def _template(draft: Draft) -> None:
    """Translate --fqdn-template. The sources would not start with a template that they cannot read."""
    template = ",".join(draft.get_values("fqdn-template"))
    try:
        parse(template)
    except TemplateError as error:
        words = f"dnsapi cannot read this template: {error}. Write another with --set fqdn-template=TEMPLATE"
        draft.revise("fqdn-template", SettingOutcome.REFUSED, words, setting("fqdn-template"))
    else:
        draft.put("sources.settings.fqdnTemplate", template)


def _gateways(draft: Draft) -> None:
    """Translate the three flags that select Gateways. As in ExternalDNS, a Gateway must match all of them."""
    name, namespace, labels = map(draft.get_value, _GATEWAYS)
    if problem := selector_problem(labels):
        draft.revise("gateway-label-filter", SettingOutcome.REFUSED, problem)
        return
    if name:
        draft.put("spec.gateways.refs", [{"namespace": namespace, "name": name} if namespace else {"name": name}])
    elif namespace:
        draft.put("spec.gateways.namespaces", [namespace])
    draft.put("spec.gateways.selector", parse_selector(labels).to_json() if labels else None)
    draft.put("spec.gateways.matchAll", len(draft.spec.get("gateways", ())) > 1)


def _networks(draft: Draft) -> None:
    for flag, member in _NETWORKS.items():
        try:
            networks = [str(ipaddress.ip_network(text.strip(), strict=False)) for text in draft.get_values(flag)]
        except ValueError:
            draft.revise(flag, SettingOutcome.REFUSED, "each value must be one network, such as 10.0.0.0/8")
        else:
            draft.put(f"spec.targetNetFilter.{member}", networks)


def _types(draft: Draft) -> list[str]:
    """Set the pipeline's record types explicitly, because dnsapi defaults to all. Return the published types."""
    known = list(RecordType)
    managed = draft.get_values("managed-record-types")
    excluded = draft.get_values("exclude-record-types")
    for name in (name for name in managed if name not in known and name not in excluded):
        words = "dnsapi has no such type. Its records stay, and nobody updates them"
        draft.note(SettingOutcome.UNSUPPORTED, f"--managed-record-types={name[:63]}", words)
    draft.put("spec.managedRecordTypes", [name for name in managed if name in known])
    draft.put("spec.excludeRecordTypes", [name for name in excluded if name in known])
    if not (types := [name for name in managed if name in known and name not in excluded]):
        draft.revise(
            "managed-record-types",
            SettingOutcome.REFUSED,
            "leaves no type to publish. Write one type in upper case in each flag",
        )
    return types
