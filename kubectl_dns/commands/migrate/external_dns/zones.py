"""Keeps a pipeline from creating a second Zone for a zone that has one. Pure."""

from collections.abc import Iterator, Mapping, Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns import zone_types
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import Option, SettingOutcome
from kubectl_dns.commands.migrate.external_dns.providers.aws import MATCH_PARENT
from kubectl_dns.commands.migrate.external_dns.reading.shapes import mapping, texts
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS, VARIABLES
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.objects import reading, zone_facts
from kubectl_dns.objects.models import Zone
from kubectl_dns.readers.target import given_zone
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.steps import Step
from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.api.dns.permitted_markers import NO_MARKERS, read_permitted_markers
from libdnsapi.api.externaldns.dnsprovider import pipeline_name, short_hash
from libdnsapi.api.externaldns.pipeline_types.bridge import zones_of as bridged_zones
from libdnsapi.api.externaldns.pipeline_types.rfc2136 import zones_of
from libdnsapi.api.externaldns.pipeline_types.table import SETTINGS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_MARKER_ADOPTION_ANNOTATION
from libdnsapi.api.provider_table import PIPELINE_PROVIDERS
from libdnsapi.api.source_metadata.names import PIPELINE_LABEL
from libdnsapi.dns.names import is_subdomain
from libdnsapi.rules.access.patterns import matches_anywhere

ACCOUNT = ("aws-account-id", "rfc2136-host", "rfc2136-port", *(key for key in SETTINGS if SETTINGS[key].names_account))
_OF_IDENTITY = (
    *(*ACCOUNT, "aws-assume-role", "aws-assume-role-external-id", "aws-region", MATCH_PARENT),
    *(key for key in SETTINGS if SETTINGS[key].is_of_identity),
)
_OF_SERVER = ("rfc2136-tsig-keyname", "rfc2136-tsig-secret", "rfc2136-tsig-secret-alg", "rfc2136-zone")
FILTERS = {
    *("domain-filter", "exclude-domains", "regex-domain-filter", "regex-domain-exclusion", "zone-id-filter"),
    *("aws-zone-type", "google-zone-visibility", "rfc2136-zone", "zone-name-filter"),
}
"""The flags that choose zones."""
_PROTECT = '{"spec":{"protection":{}}}'
ANYWAY = "If it is another zone of the same name, add --create-zones"


def use_named_zones(draft: Draft, target: Target, earlier: Sequence[Draft]) -> None:
    """Publish into the Zones of `--zone`. The steps of the `earlier` pipelines are taken first."""
    keys = [_parse_zone_option(option) for option in dict.fromkeys(draft.request.zones)]
    existing = reading.index_by_key(target.zones)
    sees_all_zones = target.is_installed and not target.unchecked
    for key in keys:
        if key not in existing:
            if sees_all_zones:
                draft.note(SettingOutcome.REFUSED, f"--zone {key}", "this Zone does not exist")
        elif not _is_of_provider(existing[key], draft):
            draft.note(SettingOutcome.REFUSED, f"--zone {key}", "this Zone is at another provider")
    zone_types.check_named(draft, [existing[key] for key in keys if key in existing])

    use(draft, {"refs": [{"namespace": key.namespace, "name": key.name} for key in keys]})
    draft.steps += _list_zone_steps(draft, keys, existing, earlier)
    draft.note(
        SettingOutcome.REMARK, "--zone", "the Zones' allowedRecordSets must admit the namespaces, names and types"
    )


def _parse_zone_option(option: str) -> ObjectKey:
    namespace, _, name = option.partition("/")
    if not namespace or not name or "/" in name:
        raise CommandError("write --zone NAMESPACE/NAME")
    return given_zone(namespace, name)


def _list_zone_steps(
    draft: Draft, keys: Sequence[ObjectKey], existing: Mapping[ObjectKey, Zone], earlier: Sequence[Draft]
) -> Iterator[Step]:
    """Yield the changes that the named Zones need. A Zone that could not be read gets all of them."""
    annotations = []
    patches = []
    for key in keys:
        zone = existing.get(key)
        named = ["--field-manager=dnsapi", "zones.dns.appthrust.io", "--namespace", key.namespace, key.name]

        # The annotation has one value, so it must keep what other migrations into this Zone need.
        before = NO_MARKERS if zone is None else read_permitted_markers(zone.metadata.annotations)
        others = [other for other in earlier if key in map(_parse_zone_option, other.request.zones)]
        before = before.extend(map(_read_take_over, others))
        after = before.extend([_read_take_over(draft)])
        if after != before:
            # Without --overwrite, kubectl refuses to replace a value that could not be read here.
            overwrite = ["--overwrite"] if zone is not None or others else []
            permission = f"{ALLOW_MARKER_ADOPTION_ANNOTATION}={after.spell()}"
            annotations.append(spell_kubectl("annotate", *overwrite, *named, permission))

        if zone is None or not zone_facts.is_protected(zone):
            patches.append(spell_kubectl("patch", *named, "--type=merge", "--patch", _PROTECT))

    if annotations:
        yield Step("Allow other namespaces to take over this deployment's records in the Zones:", tuple(annotations))
    if patches:
        yield Step("Protect the Zones, also in their manifests or in the pipeline that made them:", tuple(patches))


def _read_take_over(draft: Draft) -> MarkerSettings:
    return MarkerSettings.model_validate(draft.spec["takeOver"])


def refuse_second_zones(draft: Draft, target: Target) -> None:
    """Refuse a managed pipeline if other Zones have its domains. Only the user knows if they are the same zones."""
    others = [zone for zone in target.zones if zone.metadata.labels.get(PIPELINE_LABEL) != label_of(draft)]
    found = [str(zone.key) for zone in others if _is_of_provider(zone, draft) and _would_find(draft, zone)]
    if found:
        options = " ".join(f"--zone {key}" for key in found)
        words = f"the cluster has Zones for these domains, and a second one would conflict. Add {options}. {ANYWAY}"
        draft.note(SettingOutcome.REFUSED, "Zones", words, *(Option("--zone", key) for key in found))


def use(draft: Draft, selection: Document) -> None:
    """Set a pipeline's `spec.zones`, and remove the fields of a managed pipeline."""
    config = {key: value for key, value in draft.spec.pop("config", {}).items() if key not in _OF_IDENTITY + _OF_SERVER}
    for key in ("credentialsRef", "allowedNamespaces", "allowedRecords", "protection"):
        draft.spec.pop(key, None)
    draft.put("spec.config", config)
    draft.put("spec.zones", selection)
    words = "existing Zones have their own identity"
    for flag in (*_OF_IDENTITY, *_OF_SERVER):
        if flag in FLAGS and flag in draft.flags:
            draft.revise(flag, SettingOutcome.NOT_NEEDED, words)
    for note in [
        note for note in draft.notes if note.subject in VARIABLES and note.outcome is SettingOutcome.TRANSLATED
    ]:
        draft.notes.remove(note)
        draft.note(SettingOutcome.NOT_NEEDED, note.subject, words)


def label_of(draft: Draft) -> str:
    """Return the label that the Zones of a managed pipeline have."""
    return short_hash(pipeline_name(draft.key))


def select_zones_of(draft: Draft) -> Document:
    """Return the `spec.zones` with which another pipeline uses the Zones of a managed one."""
    return {"selector": {"matchLabels": {PIPELINE_LABEL: label_of(draft)}}}


def _is_of_provider(zone: Zone, draft: Draft) -> bool:
    return zone.spec.provider.name == PIPELINE_PROVIDERS[draft.spec["type"]].group


def domains_of(draft: Draft) -> list[str]:
    """Return the domains at or below which a managed pipeline has zones; [""] stands for all."""
    return list_named_domains(draft) or texts(draft.spec, "domainFilter.include") or [""]


def list_named_domains(draft: Draft) -> list[str]:
    """Return the zones of a provider that cannot list them."""
    config = draft.spec.get("config", {})
    return zones_of(config) or [zone.domain for zone in bridged_zones(config)]


def list_known_domains(draft: Draft, target: Target) -> list[str]:
    """Return the domains of the zones that a managed pipeline names, or that its preview has found."""
    label = label_of(draft)
    found = [zone.spec.domain_name for zone in target.zones if zone.metadata.labels.get(PIPELINE_LABEL) == label]
    return list_named_domains(draft) or found


def finds_parents(draft: Draft) -> bool:
    """Return True if a managed pipeline also has the zones above its domains."""
    return MATCH_PARENT in draft.spec.get("config", {})


def reach_of(draft: Draft) -> list[str]:
    """Return the highest domains at which a managed pipeline may find zones, including parent zones below a TLD."""
    return [".".join(domain.split(".")[-2:]) if finds_parents(draft) else domain for domain in domains_of(draft)]


def is_in_any(domain: str, others: Sequence[str]) -> bool:
    """Return True if a domain is at or below one of the others."""
    return any(not other or is_subdomain(domain, other) for other in others)


def list_id_ends(draft: Draft) -> list[str]:
    """Return the entries of a pipeline's `zoneIDFilter`, each without a path such as /hostedzone/."""
    return [id_.rpartition("/")[2] for id_ in texts(draft.spec, "zoneIDFilter")]


def _would_find(draft: Draft, zone: Zone) -> bool:
    domain = zone.spec.domain_name
    if zone_types.type_of(zone) not in zone_types.types_of(draft):
        return False
    if named := list_named_domains(draft):
        return domain in named
    if id_ends := list_id_ends(draft):
        # Providers have their own fields for the id, so any text of these payloads may end with it.
        data = None if zone.status.provider is None else zone.status.provider.data
        payloads = str((zone.spec.adoption, data))
        return any(f"{end}'" in payloads for end in id_ends)

    filters = mapping(draft.spec, "domainFilter")
    if is_in_any(domain, filters.get("exclude", ())):
        return False
    if finds_parents(draft):
        if "include" not in filters or any(is_subdomain(included, domain) for included in filters["include"]):
            return True
    if "regexExclude" in filters and matches_anywhere(filters["regexExclude"], domain):
        return False
    return is_in_any(domain, domains_of(draft)) and matches_anywhere(filters.get("regexInclude", ""), domain)
