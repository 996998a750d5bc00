"""Manifests for `plan --offline`, and a way to run it on them."""

from collections.abc import Sequence
from pathlib import Path

import yaml

from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.engine.adapter import Dialect, RecordSet
from tests.apiserver.manifests import ABSENT, RECORD_SET, ZONE, ZONE_CLASS, Document, changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.follower_zones import CLOUDFLARE

TENANT = changed(RECORD_SET, metadata__namespace="team-b", spec__zoneRef__namespace="team-a")
CLASS = changed(
    ZONE_CLASS, metadata={"namespace": "dns", "name": "cloudflare"}, spec__provider=CLOUDFLARE, spec__parameters={}
)
AS_CNAME = {"spec__type": "CNAME", "spec__a": ABSENT, "spec__cname": {"target": "a.example.net"}}
VPCS = [{"id": "vpc-1", "region": "eu-west-1"}]
PRIVATE_CLASS = changed(ZONE_CLASS, spec__parameters={"zoneType": "Private", "vpcs": VPCS})
A = {"a": {"addresses": ["192.0.2.1", "192.0.2.2"]}}


def planned(folder: Path, new: Sequence[Document], old: Sequence[Document] = ()) -> Ended:
    for name, documents in {"new": new, "old": old}.items():
        (folder / f"{name}.yaml").write_text(yaml.safe_dump_all(documents))
    return called("plan", "--offline", "-f", folder / "new.yaml", "--old", folder / "old.yaml")


def rdata(type_: str, *values: str) -> Document:
    return changed(RECORD_SET, spec__type=type_, spec__a=ABSENT, spec__rdata={"values": list(values)})


def shared(pattern: str, **labels: str) -> Document:
    selector = {"matchLabels": labels or {"kubernetes.io/metadata.name": "team-b"}}
    rule = {"namespaces": {"selector": selector}, "records": [{"name": {"pattern": pattern}, "types": ["A"]}]}
    return changed(ZONE, spec__allowedRecordSets=[rule])


def namespace(**labels: str) -> Document:
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "team-b", "labels": labels}}


def publish(content: Document, dialect: Dialect) -> RecordSet:
    item = content | {"recordSetNamespace": "team-a", "recordSetName": "www", "name": "www", "type": "A"}
    return dialect.desired(RecordSetItem.model_validate(item), "example.com")
