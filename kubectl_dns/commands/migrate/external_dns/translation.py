"""Turns one installation into a pipeline, chart values and notes. Pure."""

from collections.abc import Callable, Iterator, Mapping
from importlib import import_module

from pydantic import ValidationError

from kubectl_dns.client.cluster import Document
from kubectl_dns.commands.migrate.external_dns import domains, selection, sorting, versions
from kubectl_dns.commands.migrate.external_dns.draft import Draft
from kubectl_dns.commands.migrate.external_dns.flags import Given
from kubectl_dns.commands.migrate.external_dns.installation import missing_variables
from kubectl_dns.commands.migrate.external_dns.notes import Fate, Option
from kubectl_dns.commands.migrate.external_dns.table.clouds import OTHER_NAMES
from kubectl_dns.commands.migrate.external_dns.table.lookup import FLAGS
from kubectl_dns.commands.migrate.external_dns.table.rows import Takes
from libdnsapi.api._providers import PIPELINE_PROVIDERS
from libdnsapi.api.dns.references import is_object_name
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS, ClusterDNSProviderSpec
from libdnsapi.api.externaldns.names import EXTERNALDNS_GROUP, EXTERNALDNS_VERSION
from libdnsapi.dns._pipeline_filters import pipeline_filter_problems

API_VERSION = f"{EXTERNALDNS_GROUP}/{EXTERNALDNS_VERSION}"
_LEVEL = 2
"""The level that is closest to ExternalDNS. Level 3 would leave the wildcard records of certificates behind."""
PROVIDERS: Mapping[str, Callable[[Draft, Mapping[str, Given]], None]] = {
    type_: import_module(f"{__package__}.providers.{row.pipeline_type}").translate
    for type_, row in PIPELINE_PROVIDERS.items()
}
"""The translation for each provider, by ExternalDNS's name for it. That name is also the pipeline's type."""


def translate(draft: Draft) -> None:
    """Translate an ExternalDNS installation into the draft's pipeline. A refused setting leaves it incomplete."""
    given = sorting.sort(draft)
    provider = OTHER_NAMES.get(draft.one("provider"), draft.one("provider"))
    if provider not in PROVIDERS and (provider or "provider" not in given or not given["provider"].values):
        words = f"dnsapi has no provider {provider[:63]}" if provider else "is missing"
        draft.revise("provider", Fate.REFUSED, f"{words}. Supported are {', '.join((*PROVIDERS, *OTHER_NAMES))}")
    draft.spec = {"type": provider, "preview": True, "compatibility": {"level": _LEVEL}}
    draft.values = {"sources": {"enabled": True}}
    selection.sources(draft)
    if provider not in PROVIDERS or draft.installation.is_partial:
        return
    draft.is_read = True
    versions.adjust(draft)
    for name, row in ((name, FLAGS[name]) for name in FLAGS if name in draft.flags and FLAGS[name].is_copied):
        draft.put(row.text, {Takes.NOTHING: True, Takes.ONE: draft.one(name), Takes.MANY: draft.many(name)}[row.takes])
    if draft.one("policy") == "upsert-only":  # ExternalDNS updates a record for an object of any namespace
        draft.put("spec.namespaceHandover", value=True)
    domains.translate(draft, may_have_parent=provider == "cloudflare" and "zone-id-filter" in draft.flags)
    draft.put("spec.zoneIDFilter", draft.many("zone-id-filter"))
    selection.translate(draft)
    PROVIDERS[provider](draft, given)
    if not draft.request.zones:
        draft.spec |= {"protection": {}} if draft.request.protect else {}
        draft.put("sources.managed.enabled", value=True)
        draft.put(f"{PIPELINE_PROVIDERS[provider].name}.enabled", value=True)
        draft.put("sources.settings.pipelineNamespace", draft.request.pipeline_namespace)
    if not is_object_name(draft.name):
        options = missing_variables(draft.name) or (Option("--name", "<NAME>"),)
        draft.note(Fate.REFUSED, "metadata.name", "is not a valid name for a Kubernetes object. Add --name", *options)
    for subject, problem in list(_problems(draft)) if draft.lacks_only_options else ():
        draft.note(Fate.REFUSED, subject, problem)


def manifest(draft: Draft) -> Document:
    """Return the draft pipeline as a ClusterDNSProvider manifest."""
    kind = CLUSTER_DNS_PROVIDERS.kind
    return {"apiVersion": API_VERSION, "kind": kind, "metadata": {"name": draft.name}, "spec": draft.spec}


def _problems(draft: Draft) -> Iterator[tuple[str, str]]:
    """Yield what the API server would refuse, as far as that is known without it."""
    if {"txt-prefix", "txt-suffix"} <= draft.flags.keys():
        yield "spec.takeOver", "ExternalDNS accepts either --txt-prefix or --txt-suffix"
    try:
        spec = ClusterDNSProviderSpec.model_validate(draft.spec)
    except ValidationError as error:
        errors = (one for one in error.errors() if one["type"] != "missing" or not draft.has(Fate.REFUSED))
        yield from ((".".join(map(str, ("spec", *one["loc"]))), one["msg"]) for one in errors)
    else:
        problems = (str(one).partition(": ") for one in pipeline_filter_problems(spec, ""))
        yield from ((path, words) for path, _, words in problems)
