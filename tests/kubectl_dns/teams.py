"""A cluster in memory as a team sees it, and ZoneGrants that list deletions."""

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.zonegrant import ZoneGrantSpec
from tests.kubectl_dns.connection.admission import refuse_probe
from tests.kubectl_dns.connection.rights import LEDGERS, Right, make_owner_rights, make_team_rights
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
    head = {"kind": "Event", "metadata": {"namespace": namespace, "name": f"{name}.{minute}"}}
    return head | {"involvedObject": about, "eventTime": at(minute), "reason": "R", "message": message}


class TeamCluster(RecordedCluster):
    """Allows what the tenant roles allow in one namespace."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document, team: str = "team-a") -> None:
        super().__init__(monkeypatch, *objects, rights=make_team_rights(team))


class Tenant(MemoryCluster):
    """Forbids everything outside of team-a. The webhook admits every dry run in a Zone that exists."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document) -> None:
        super().__init__(monkeypatch, *objects, rights=make_owner_rights("team-a"), admit=refuse_probe)

    def grant(self, zone: str, visibility: str = "Public") -> None:
        spec: Document = {
            "zoneRef": {"namespace": "dns", "name": zone},
            "domainName": "example.com",
            "provider": PUBLIC["spec"]["provider"],
            "visibility": visibility,
            "records": [{"name": {"pattern": r"(.+\.)?team-a"}, "types": ["A", "TXT", "SRV", "TLSA"]}],
        }
        self.objects["zonegrants", "team-a", zone] = {"metadata": {"namespace": "team-a", "name": zone}, "spec": spec}


class WithoutLedgers(MemoryCluster):
    """Refuses ZoneGrants too, as an installation does that has turned them off."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, *objects: Document) -> None:
        super().__init__(monkeypatch, *objects, rights=[Right(but=[*LEDGERS, "zonegrants"])])
