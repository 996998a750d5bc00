"""Reads a namespace's ZoneGrants: its permissions in the Zones of other namespaces, and its waiting deletions."""

import re
from collections.abc import Iterable
from typing import TYPE_CHECKING

from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from kubectl_dns.terminal.output import count
from libdnsapi.api._active_passive import Role

if TYPE_CHECKING:
    from kubectl_dns.client.cluster import Cluster, Document


def read(cluster: "Cluster", namespace: str) -> list["Document"] | None:
    """Return a namespace's ZoneGrants, or None if grants are disabled or the installation is too old."""
    try:
        return cluster.list("zonegrants", namespace)
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
    return None


def granted(cluster: "Cluster", namespace: str) -> list["Document"]:
    """Return the specs of the ZoneGrants that allow a namespace something, by domain. Others only list deletions."""
    specs = (one["spec"] for one in read(cluster, namespace) or ())
    return sorted((one for one in specs if one.get("records")), key=lambda spec: str(spec["domainName"]))


def zone_of(grant: "Document") -> tuple[str, str]:
    """Return namespace and name of a grant's Zone."""
    return grant["zoneRef"]["namespace"], grant["zoneRef"]["name"]


def as_zone(grant: "Document") -> "Document":
    """Return what a grant tells of its Zone's domain, name servers and role, in the form of that Zone."""
    spec: Document = {name: grant[name] for name in ("domainName", "provider", "follows") if name in grant}
    status: Document = {name: grant[name] for name in ("nameServers", "visibility") if name in grant}
    if "passive" in grant:
        spec["activePassive"], status["activePassive"] = grant["passive"], {"role": Role.PASSIVE}
    return {"metadata": grant["zoneRef"], "spec": spec, "status": status}


def leader_of(grant: "Document") -> tuple[str, str] | None:
    """Return the Zone that a grant's Zone follows, or None."""
    return (grant["zoneRef"]["namespace"], grant["follows"]["name"]) if "follows" in grant else None


def domains(cluster: "Cluster", namespaces: Iterable[str]) -> dict[tuple[str, str], str]:
    """Return the domain of each Zone that gives one of these namespaces a grant."""
    specs = (one["spec"] for namespace in set(namespaces) for one in read(cluster, namespace) or ())
    return {zone_of(one): one["domainName"] for one in specs}


def refusal(grant: "Document", name: str, type_: str) -> str | None:
    """Return why a grant does not cover a type at a name relative to its Zone, or None. Core's own rule decides."""
    from libdnsapi.api.dns.bodies import RecordType  # noqa: PLC0415 — slow imports that other commands do not need
    from libdnsapi.api.dns.zone import AllowedRecordSetsRule  # noqa: PLC0415 — the same
    from libdnsapi.dns.policy import policy_refusal  # noqa: PLC0415 — the same

    labels = {"granted": "true"}  # a grant has only the entries that select its namespace
    rule = {"namespaces": {"selector": {"matchLabels": labels}}}
    rules = [AllowedRecordSetsRule.model_validate(rule | {"records": [entry]}) for entry in grant["records"]]
    return policy_refusal(rules, labels, name, RecordType(type_))


def allowed(grant: "Document") -> str:
    """Return the patterns and types of a grant, for messages."""
    entries = (f"{entry['name']['pattern']} ({','.join(entry['types'])})" for entry in grant["records"])
    return "; ".join((*entries, *describe_missing_labels(grant)))


def describe_missing_labels(grant: "Document") -> list[str]:
    """Return a text for each placeholder that core found no value for."""
    patterns = " ".join(entry["name"]["pattern"] for entry in grant["records"])
    return [
        f"{{label:{key}}} matches nothing until the namespace has that label, with a lower-case DNS label as its value"
        for key in sorted(set(re.findall(r"\{label:([\w./-]+)\}", patterns)))
    ]


def describe_kept_records(number: int) -> str:
    """Return the text about a grant's `keptRecordSets`. The team learns no names, which were another team's."""
    kept = count(number, "kept record")
    return f"{kept} among your names, without a RecordSet. The Zone's owner can list and delete them."
