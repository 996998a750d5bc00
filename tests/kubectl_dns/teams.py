"""A cluster in memory as a team sees it, and ZoneGrants that list deletions."""

from typing import Any

import pytest

from kubectl_dns.client.admission import ABSENT
from kubectl_dns.client.cluster import ClusterAnswer, Document
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.api.dns._zonegrant import ZoneGrantSpec
from tests.kubectl_dns.histories import PROVIDER, RecordedCluster, a, at
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster
from tests.kubectl_dns.protected import DUE, SINCE

RULES = [{"name": {"pattern": ".*"}, "types": ["A", "AAAA", "TXT"]}]


def deletion(name: str = "www", cause: str = "DeletionDelay", **fields: object) -> Document:
    waits_for = {"cause": cause, "needsPerson": cause not in {"DeletionDelay", "Deletion"}}
    listed = {"recordSetName": name, "name": name, "type": "A", **a(1), "deletedAt": SINCE, "dueAt": DUE}
    return {key: value for key, value in (listed | {"waitsFor": waits_for} | fields).items() if value is not None}


def grant(*deleted: Document, zone: str = "public", omitted: int = 0, allows: bool = True) -> Document:
    spec = {"zoneRef": {"namespace": "dns", "name": zone}, "domainName": "example.com", "provider": PROVIDER}
    deletions = {"provider": PROVIDER, "records": list(deleted), "omitted": omitted}
    spec |= {"records": RULES if allows else [], **({"deletions": deletions} if deleted or omitted else {})}
    ZoneGrantSpec.model_validate(spec)
    return {"kind": "ZoneGrant", "metadata": {"namespace": "team-a", "name": zone}, "spec": spec}


def edited(claim: Document, minute: int, old: Document | None, **fields: object) -> Document:
    last = {"time": at(minute), **({"old": old} if old else {}), **fields}
    metadata = claim["metadata"] | {"generation": claim["metadata"]["generation"] + 1}
    status = claim["status"] | {"observedGeneration": 2, "lastEdit": last}
    if "conditions" in status:
        status["conditions"] = [condition | {"observedGeneration": 2} for condition in status["conditions"]]
    return claim | {"metadata": metadata, "status": status}


def event(name: str, minute: int, message: str, namespace: str = "team-a") -> Document:
    about = {"kind": "RecordSet", "namespace": namespace, "name": name}
    return {"kind": "Event", "involvedObject": about, "eventTime": at(minute), "reason": "R", "message": message}


class TeamCluster(RecordedCluster):
    """Allows what the tenant roles allow in one namespace."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document, team: str = "team-a") -> None:
        super().__init__(monkeypatch, *objects)
        self.team = team
        self.events = [one for one in self.events if one["involvedObject"]["namespace"] == team]

    def request(self, method: str, path: str, body: Any = None, content_type: str = "") -> ClusterAnswer:  # noqa: ANN401
        if f"/namespaces/{self.team}/" not in path or "/zoneunit" in path or "/zonehistories" in path:
            raise RequestError('it is forbidden: User "me" cannot use resource', 403)
        return super().request(method, path, body, content_type)


class Tenant(MemoryCluster):
    """Forbids everything outside of team-a. The webhook admits every dry run in a Zone that exists."""

    has_webhook = True
    dry_run_error = 0

    def grant(self, zone: str, visibility: str = "Public") -> None:
        spec: Document = {
            "zoneRef": {"namespace": "dns", "name": zone},
            "domainName": "example.com",
            "provider": PUBLIC["spec"]["provider"],
            "visibility": visibility,
            "records": [{"name": {"pattern": r"(.+\.)?team-a"}, "types": ["A", "TXT", "SRV", "TLSA"]}],
        }
        self.objects["zonegrants", "team-a", zone] = {"metadata": {"namespace": "team-a", "name": zone}, "spec": spec}

    def request(self, method: str, path: str, body: Any = None, content_type: str = "") -> ClusterAnswer:  # noqa: ANN401
        if "/namespaces/team-a/" not in path:
            raise RequestError("forbidden", 403)
        if "dryRun" in path and self.dry_run_error:
            raise RequestError("no dry run", self.dry_run_error)
        if "dryRun" in path and self.has_webhook and body["spec"]["provider"] == ABSENT:
            raise RequestError("no such provider", 422)
        return super().request(method, path, body, content_type)


class WithoutLedgers(MemoryCluster):
    """Refuses ZoneGrants too, as an installation does that has turned them off."""

    def request(self, method: str, path: str, body: object = None, content_type: str = "") -> ClusterAnswer:
        if "/zoneunit" in path or "/zonegrants" in path:
            raise RequestError("forbidden", 403)
        return super().request(method, path, body, content_type)
