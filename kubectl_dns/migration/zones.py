"""Keeps a pipeline from creating a second Zone for a zone that has one. Pure."""

import shlex
from collections.abc import Sequence

from kubectl_dns.cluster import Document
from kubectl_dns.errors import CommandError
from kubectl_dns.migration.draft import Draft, Step
from kubectl_dns.migration.notes import Fate
from kubectl_dns.migration.reading.shapes import at, mapping, text, texts
from kubectl_dns.migration.table.lookup import FLAGS, VARIABLES
from kubectl_dns.migration.target import Target
from libdnsapi.api._providers import PIPELINE_PROVIDERS
from libdnsapi.api.externaldns._labels import hashed, pipeline_name
from libdnsapi.api.externaldns.names import PIPELINE_LABEL
from libdnsapi.api.externaldns.rfc2136 import zones_of
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION
from libdnsapi.dns.names import is_subdomain
from libdnsapi.dns.patterns import matches_anywhere

_ACCOUNT = ("aws-account-id", "rfc2136-host", "rfc2136-port")
_OF_IDENTITY = (*_ACCOUNT, "aws-assume-role", "aws-assume-role-external-id", "aws-region")
_OF_SERVER = ("rfc2136-tsig-keyname", "rfc2136-tsig-secret", "rfc2136-tsig-secret-alg", "rfc2136-zone")
_ANYWAY = "If it is another zone of the same name, add --create-zones"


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
    _use(draft, {"refs": [dict(zip(("namespace", "name"), key.split("/"), strict=True)) for key in keys]})
    closed = [
        key for key in keys if mapping(known.get(key), "metadata.annotations").get(ALLOW_ADOPTION_ANNOTATION) != "true"
    ]
    annotate = ["kubectl", "annotate", "--overwrite", "zones.dns.appthrust.io", "--namespace"]
    lines = tuple(shlex.join([*annotate, *key.split("/"), f"{ALLOW_ADOPTION_ANNOTATION}=true"]) for key in closed)
    draft.steps += [Step("Allow other namespaces to take over records in the Zones:", lines)] if lines else []
    draft.note(Fate.REMARK, "--zone", "the Zones' allowedRecordSets must admit the namespaces, names and types")


def refuse_second_zones(draft: Draft, target: Target) -> None:
    """Refuse a managed pipeline if Zones of others have its domains. Only the user knows whether they are the same."""
    others = (one for one in target.zones if mapping(one, "metadata.labels").get(PIPELINE_LABEL) != _label(draft))
    if found := [_key(one) for one in others if _is_of_provider(one, draft) and _would_find(draft, one)]:
        options = " ".join(f"--zone {key}" for key in found)
        words = f"the cluster has Zones for these domains, and a second one would conflict. Add {options}. {_ANYWAY}"
        draft.note(Fate.REFUSED, "Zones", words)


def share(draft: Draft, earlier: Sequence[Draft]) -> None:
    """Let a pipeline use the Zones of an earlier one that finds the same zones."""
    first = next((one for one in earlier if "zones" not in one.spec and _overlap(one, draft)), None)
    if first is None:
        return
    if not _covers(first, draft):
        words = f"shares some with the pipeline {first.name}. Apply that one, then translate this one with --zone"
        draft.note(Fate.REFUSED, "Zones", f"this deployment {words}. {_ANYWAY}")
        return
    types = [*first.spec["allowedRecords"]["types"], *draft.spec["allowedRecords"]["types"]]
    first.put("spec.allowedRecords.types", list(dict.fromkeys(types)))
    (admitted,) = first.spec["allowedNamespaces"]["selector"]["matchExpressions"]
    if "values" in admitted and "namespaces" in draft.spec:
        admitted["values"] = list(dict.fromkeys((*admitted["values"], *draft.spec["namespaces"])))
    elif "values" in admitted:
        first.put("spec.allowedNamespaces", draft.spec["allowedNamespaces"])
    _use(draft, {"selector": {"matchLabels": {PIPELINE_LABEL: _label(first)}}})
    draft.steps, draft.rights = [], []
    draft.values.pop(PIPELINE_PROVIDERS[draft.spec["type"]].name)
    words = (
        f"this pipeline uses those of {first.name}, so switch that one first, and keep its takeOver: it gives them "
        f"{ALLOW_ADOPTION_ANNOTATION}. If teams may create Zones, replace spec.zones.selector by refs"
    )
    draft.note(Fate.REMARK, "Zones", words)


def _use(draft: Draft, selection: Document) -> None:
    config = {key: value for key, value in draft.spec.pop("config", {}).items() if key not in _OF_IDENTITY + _OF_SERVER}
    for key in ("credentialsRef", "allowedNamespaces", "allowedRecords"):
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


def _label(draft: Draft) -> str:
    return hashed(pipeline_name(ObjectKey("", draft.name)))


def _is_of_provider(zone: Document, draft: Draft) -> bool:
    return text(zone, "spec.provider.name") == PIPELINE_PROVIDERS[draft.spec["type"]].group


def _domains(draft: Draft) -> list[str]:
    """Return the domains at or below which a managed pipeline has zones; [""] stands for all."""
    return zones_of(draft.spec.get("config", {})) or texts(draft.spec, "domainFilter.include") or [""]


def _is_below(domain: str, others: Sequence[str]) -> bool:
    return any(not other or is_subdomain(domain, other) for other in others)


def _would_find(draft: Draft, zone: Document) -> bool:
    domain, filters = text(zone, "spec.domainName"), mapping(draft.spec, "domainFilter")
    if named := zones_of(draft.spec.get("config", {})):
        return domain in named
    ids, known = texts(draft.spec, "zoneIDFilter"), str((at(zone, "spec.adoption"), at(zone, "status.provider.data")))
    if ids:
        return any(f"{one.rpartition('/')[2]}'" in known for one in ids)
    if "regexExclude" in filters and matches_anywhere(filters["regexExclude"], domain):
        return False
    is_listed = _is_below(domain, _domains(draft)) and not _is_below(domain, filters.get("exclude", ()))
    return is_listed and matches_anywhere(filters.get("regexInclude", ""), domain)


def _overlap(one: Draft, other: Draft) -> bool:
    """Return True if two managed pipelines may find the same zone."""
    accounts = {(each.spec["type"], *(at(each.spec, f"config.{key}") for key in _ACCOUNT)) for each in (one, other)}
    ids = [{id_.rpartition("/")[2] for id_ in texts(each.spec, "zoneIDFilter")} for each in (one, other)]
    if len(accounts) > 1 or (all(ids) and ids[0].isdisjoint(ids[1])):
        return False
    if zones_of(one.spec.get("config", {})):
        return not set(_domains(one)).isdisjoint(_domains(other))
    return any(_finds(first, domain) for first, second in ((one, other), (other, one)) for domain in _domains(second))


def _finds(draft: Draft, domain: str) -> bool:
    return _is_below(domain, _domains(draft)) and not _is_below(domain, texts(draft.spec, "domainFilter.exclude"))


def _covers(first: Draft, second: Draft) -> bool:
    """Return True if the first pipeline finds all zones of the second, and the second would use no further one."""
    if zones_of(first.spec.get("config", {})):
        return _domains(first) == _domains(second) and first.spec.get("domainFilter") == second.spec.get("domainFilter")
    if all(first.spec.get(key) == second.spec.get(key) for key in ("domainFilter", "zoneIDFilter")):
        return True
    is_plain = "zoneIDFilter" not in first.spec and mapping(first.spec, "domainFilter").keys() <= {"include"}
    return is_plain and all(_is_below(domain, _domains(first)) for domain in _domains(second))


def narrowness(draft: Draft) -> tuple[bool, int, int]:
    """Return a key that sorts the pipeline first whose Zones others can use."""
    domains = _domains(draft)
    return "zoneIDFilter" in draft.spec, min(map(len, domains)), -len(domains)
