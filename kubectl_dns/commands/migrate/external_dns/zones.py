"""Keeps a pipeline from creating a second Zone for a zone that has one. Pure."""

from collections.abc import Sequence

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns import zone_types
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.notes import Fate, Option
from kubectl_dns.commands.migrate.external_dns.providers.aws import MATCH_PARENT
from kubectl_dns.commands.migrate.external_dns.reading.shapes import at, mapping, text, texts
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS, VARIABLES
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.terminal.commands import spell_kubectl
from kubectl_dns.terminal.errors import CommandError
from kubectl_dns.terminal.steps import Step
from libdnsapi.api._providers import PIPELINE_PROVIDERS
from libdnsapi.api.bridge._pipeline import zones_of as bridged_zones
from libdnsapi.api.externaldns._described import SETTINGS
from libdnsapi.api.externaldns._labels import hashed, pipeline_name
from libdnsapi.api.externaldns.names import PIPELINE_LABEL
from libdnsapi.api.externaldns.rfc2136 import zones_of
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.dns.names import is_subdomain
from libdnsapi.dns.patterns import matches_anywhere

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


def use_named(draft: Draft, target: Target) -> None:
    """Publish into the Zones of `--zone`."""
    known = {_key(one): one for one in target.zones}
    keys = list(dict.fromkeys(draft.request.zones))
    if not all(len(parts := key.split("/")) == 2 and all(parts) for key in keys):  # noqa: PLR2004 — namespace and name
        raise CommandError("write --zone NAMESPACE/NAME")
    for key in keys:
        if key not in known and target.is_installed and not target.unchecked:
            draft.note(Fate.REFUSED, f"--zone {key}", "this Zone does not exist")
        elif key in known and not _is_of_provider(known[key], draft):
            draft.note(Fate.REFUSED, f"--zone {key}", "this Zone is at another provider")
    zone_types.check_named(draft, {key: known[key] for key in keys if key in known})
    use(draft, {"refs": [dict(zip(("namespace", "name"), key.split("/"), strict=True)) for key in keys]})
    closed = [
        key for key in keys if mapping(known.get(key), "metadata.annotations").get(ALLOW_ADOPTION_ANNOTATION) != "true"
    ]
    annotate = ["annotate", "--overwrite", "--field-manager=dnsapi", "zones.dns.appthrust.io", "--namespace"]
    lines = tuple(spell_kubectl(*annotate, *key.split("/"), f"{ALLOW_ADOPTION_ANNOTATION}=true") for key in closed)
    draft.steps += [Step("Allow other namespaces to take over records in the Zones:", lines)] if lines else []
    if draft.request.protect and (bare := [key for key in keys if at(known.get(key), "spec.protection") is None]):
        patch = ["patch", "--field-manager=dnsapi", "zones.dns.appthrust.io", "--namespace"]
        lines = tuple(spell_kubectl(*patch, *key.split("/"), "--type=merge", "--patch", _PROTECT) for key in bare)
        draft.steps.append(Step("Protect the Zones, also in their manifests or in the pipeline that made them:", lines))
    draft.note(Fate.REMARK, "--zone", "the Zones' allowedRecordSets must admit the namespaces, names and types")


def refuse_second_zones(draft: Draft, target: Target) -> None:
    """Refuse a managed pipeline if other Zones have its domains. Only the user knows if they are the same zones."""
    others = (one for one in target.zones if mapping(one, "metadata.labels").get(PIPELINE_LABEL) != label_of(draft))
    if found := [_key(one) for one in others if _is_of_provider(one, draft) and _would_find(draft, one)]:
        options = " ".join(f"--zone {key}" for key in found)
        words = f"the cluster has Zones for these domains, and a second one would conflict. Add {options}. {ANYWAY}"
        draft.note(Fate.REFUSED, "Zones", words, *(Option("--zone", key) for key in found))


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
            draft.revise(flag, Fate.NOT_NEEDED, words)
    for note in [one for one in draft.notes if one.subject in VARIABLES and one.fate is Fate.TRANSLATED]:
        draft.notes.remove(note)
        draft.note(Fate.NOT_NEEDED, note.subject, words)


def _key(zone: Document) -> str:
    return f"{text(zone, 'metadata.namespace')}/{text(zone, 'metadata.name')}"


def label_of(draft: Draft) -> str:
    """Return the label that the Zones of a managed pipeline have."""
    return hashed(pipeline_name(ObjectKey("", draft.name)))


def _is_of_provider(zone: Document, draft: Draft) -> bool:
    return text(zone, "spec.provider.name") == PIPELINE_PROVIDERS[draft.spec["type"]].group


def domains_of(draft: Draft) -> list[str]:
    """Return the domains at or below which a managed pipeline has zones; [""] stands for all."""
    return _named_domains(draft) or texts(draft.spec, "domainFilter.include") or [""]


def _named_domains(draft: Draft) -> list[str]:
    """Return the zones of a provider that cannot list them."""
    config = draft.spec.get("config", {})
    return zones_of(config) or [zone.domain for zone in bridged_zones(config)]


def finds_parents(draft: Draft) -> bool:
    """Return True if a managed pipeline also has the zones above its domains."""
    return MATCH_PARENT in draft.spec.get("config", {})


def reach_of(draft: Draft) -> list[str]:
    """Return the highest domains at which a managed pipeline may find zones, including parent zones below a TLD."""
    return [".".join(one.split(".")[-2:]) if finds_parents(draft) else one for one in domains_of(draft)]


def is_in_any(domain: str, others: Sequence[str]) -> bool:
    """Return True if a domain is at or below one of the others."""
    return any(not other or is_subdomain(domain, other) for other in others)


def _would_find(draft: Draft, zone: Document) -> bool:
    domain, filters = text(zone, "spec.domainName"), mapping(draft.spec, "domainFilter")
    if zone_types.type_of(zone) not in zone_types.types_of(draft):
        return False
    if named := _named_domains(draft):
        return domain in named
    ids, known = texts(draft.spec, "zoneIDFilter"), str((at(zone, "spec.adoption"), at(zone, "status.provider.data")))
    if ids:
        return any(f"{one.rpartition('/')[2]}'" in known for one in ids)
    if finds_parents(draft) and (
        "include" not in filters or any(is_subdomain(one, domain) for one in filters["include"])
    ):
        return not is_in_any(domain, filters.get("exclude", ()))
    if "regexExclude" in filters and matches_anywhere(filters["regexExclude"], domain):
        return False
    is_listed = is_in_any(domain, domains_of(draft)) and not is_in_any(domain, filters.get("exclude", ()))
    return is_listed and matches_anywhere(filters.get("regexInclude", ""), domain)
