"""The cluster in which the commands are timed: one Zone that many teams share, published by the controllers.

The team `shop` has 20 records, and two of them come from Ingresses. Other teams have 100 each. Two more Zones
are for the commands that pause, switch and migrate.
"""

import asyncio
import json
from contextlib import closing
from functools import partial
from pathlib import Path

import yaml

from benchmarks.plugin.cases import OWNER, TEAM
from benchmarks.rig import client_of, in_parallel, until
from benchmarks.zone import LIMIT, Watcher
from e2e.bulk_objects import NAMESPACE, platform, record, zone_of
from e2e.claims import DNS
from e2e.kube import Document
from e2e.stack import sources
from e2e.stack.stack import Stack
from e2e.suite.sources import EXTERNAL_DNS, Implementer, document
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, ALLOW_RETAIN_ANNOTATION
from libdnsapi.runtime.informer import Informer

DOMAIN = "example.com"
SHOP = "shop"
INGRESSES = {"web": f"web.{DOMAIN}", "old": "web.old.example"}
OF_SHOP = 20 - len(INGRESSES)
"""The RecordSets that the team writes itself."""
PER_TEAM = 100
RBAC = "rbac.authorization.k8s.io"
TEAM_ROLES = ("system:aggregate-to-view", "system:aggregate-to-edit", "dnsapi-tenant-view", "dnsapi-tenant-edit")
"""What a cluster aggregates into the role `edit`."""
TEAM_LABELS = {"publishes": "yes"}


def set_up(found: Stack) -> None:
    """Create the Zones and their pipelines, and the team with its rights and its Ingresses."""
    *account, _ = platform()
    with closing(found.kube()) as kube:
        kube.apply_all([*account, _make_namespace(SHOP), _make_namespace("team-0")])
        kube.apply(_make_zone(DOMAIN))
        kube.apply(_make_pipeline(DOMAIN))
        kube.apply(_make_zone("spare.example", activePassive={"group": "prod"}))
        kube.apply(_make_zone("old.example"))
        kube.apply(_make_pipeline("old.example", takeOver={"txtOwnerId": "old"}))
        kube.apply(_make_object("v1", "ServiceAccount", TEAM, namespace=SHOP))
        kube.apply_all(map(_make_binding, TEAM_ROLES))
        for name, host in INGRESSES.items():
            ingress = document("networking.k8s.io/v1", "Ingress", SHOP, name, {"rules": [{"host": host}]})
            Implementer(kube).implement(kube.apply(ingress))
    sources.start_from_values(found)


async def grow(found: Stack, records: int) -> None:
    """Add RecordSets until the cluster has so many, and wait until all are live. Delete those that commands created."""
    with closing(found.kube()) as kube:
        present = {claim["metadata"]["name"] for claim in kube.list(DNS, "RecordSet")}
        for name in present:
            if name.startswith("new-"):
                kube.delete(DNS, "RecordSet", SHOP, name)
        missing = [index for index in range(records - len(INGRESSES)) if f"r{index}" not in present]
        kube.apply_all(map(_make_namespace, {_find_team(index) for index in missing}))

    client, watcher = await client_of(found), Watcher()
    informer = Informer(client, RECORD_SETS, RecordSet)
    informer.add_listener(watcher.note)
    following = asyncio.create_task(informer.run())
    try:
        await in_parallel(
            partial(client.create, RECORD_SETS, _find_team(index), _make_record(f"r{index}", index))
            for index in missing
        )
        await until(lambda: len(watcher.programmed) == records, LIMIT)
        await client.merge_patch(RECORD_SETS, ObjectKey(SHOP, "r3"), {"spec": {"ttl": 600}})  # for `undo`
    finally:
        following.cancel()
        await client.close()


def write_kubeconfig(found: Stack, user: str, server: str, path: Path) -> Path:
    """Write the kubeconfig of the owner, who administers the cluster, or of the team. Its namespace is the team's."""
    plane = found.control_plane
    original = plane.kubeconfig if user == OWNER else plane.kubeconfig_for(SHOP, TEAM, path)
    config = yaml.safe_load(original.read_text())
    config["clusters"][0]["cluster"]["server"] = server
    config["contexts"][0]["context"]["namespace"] = SHOP
    path.write_text(yaml.safe_dump(config))
    return path


def write_inputs(folder: Path, run: int) -> None:
    """Write the files that the commands of one run read."""
    (folder / f"new-{run}.json").write_text(json.dumps(_make_record(f"new-{run}", 1)))
    (folder / f"{DOMAIN}.zone").write_text(f"$ORIGIN {DOMAIN}.\nimported 300 IN A 192.0.2.7\n")

    arguments = ["--provider=aws", "--source=ingress", "--domain-filter=example.org", "--txt-owner-id=old"]
    container = {"name": "external-dns", "image": "registry.k8s.io/external-dns/external-dns:v0.19.0"}
    deployment = _make_object("apps/v1", "Deployment", "external-dns", namespace=NAMESPACE)
    deployment["spec"] = {"template": {"spec": {"containers": [container | {"args": arguments}]}}}
    (folder / "external-dns.json").write_text(json.dumps(deployment))


def _find_team(index: int) -> str:
    return SHOP if index < OF_SHOP else f"team-{index // PER_TEAM}"


def _make_zone(domain: str, **more: object) -> Document:
    names = {"name": {"pattern": ".*"}, "types": ["A", "AAAA", "CNAME"]}
    rule = {"namespaces": {"selector": {"matchLabels": TEAM_LABELS}}, "records": [names]}
    zone: Document = zone_of(domain, domain)
    zone["metadata"]["annotations"] = {ALLOW_RETAIN_ANNOTATION: "true", ALLOW_ADOPTION_ANNOTATION: "true"}  # for `move`
    zone["spec"] |= {"allowedRecordSets": [rule], **more}
    return zone


def _make_pipeline(domain: str, **more: object) -> Document:
    spec = {"type": "dns-api", "zones": {"refs": [{"namespace": NAMESPACE, "name": domain}]}, **more}
    return _make_object(EXTERNAL_DNS, "ClusterDNSProvider", domain) | {"spec": spec}


def _make_record(name: str, index: int) -> Document:
    claim: Document = record(index)
    claim["metadata"] = {"namespace": _find_team(index), "name": name}
    claim["spec"] |= {"name": name, "zoneRef": {"namespace": NAMESPACE, "name": DOMAIN}}
    return claim


def _make_object(api_version: str, kind: str, name: str, **metadata: object) -> Document:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name, **metadata}}


def _make_namespace(name: str) -> Document:
    return _make_object("v1", "Namespace", name, labels=TEAM_LABELS)


def _make_binding(role: str) -> Document:
    return _make_object(f"{RBAC}/v1", "RoleBinding", role, namespace=SHOP) | {
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": role},
        "subjects": [{"kind": "ServiceAccount", "namespace": SHOP, "name": TEAM}],
    }
