"""Ledger objects and their items as core writes them."""

from collections.abc import Mapping
from copy import deepcopy
from types import MappingProxyType

from libdnsapi.api.meta import JsonObject, ObjectKey

DOMAIN = "example.com"
UNIT = ObjectKey("dns", "example-com")
CLASS = ObjectKey("platform", "public")
NOTHING: Mapping[str, object] = MappingProxyType({})


def a(name: str, *addresses: str, generation: int = 1, ttl: int = 300, claim: str = "", **more: object) -> JsonObject:
    """Return a ledger item of type A for the RecordSet `app/<claim or name>`."""
    return item(
        name,
        "A",
        generation=generation,
        claim=claim,
        content={"ttl": ttl, "a": {"addresses": list(addresses or ("192.0.2.1",))}, **more},
    )


def cname(name: str, target: str = "lb.example.net", claim: str = "", **more: object) -> JsonObject:
    """Return a CNAME item."""
    return item(name, "CNAME", claim=claim, content={"ttl": 300, "cname": {"target": target}, **more})


def txt(name: str, value: str = "hello", claim: str = "", **more: object) -> JsonObject:
    """Return a TXT item."""
    return item(name, "TXT", claim=claim or f"{name}-txt", content={"ttl": 300, "txt": {"values": [value]}, **more})


def ns(name: str, server: str = "ns.example.net", claim: str = "", **more: object) -> JsonObject:
    """Return an NS item."""
    return item(name, "NS", claim=claim or f"{name}-ns", content={"ttl": 300, "ns": {"nameServers": [server]}, **more})


def rdata(name: str, type_: str, *values: str, generation: int = 1, claim: str = "", **more: object) -> JsonObject:
    """Return an item of a type whose values are written as in a zone file."""
    content = {"ttl": 300, "rdata": {"values": list(values)}, **more}
    return item(name, type_, generation=generation, claim=claim or f"{name}-{type_.lower()}", content=content)


def item(
    name: str,
    type_: str,
    *,
    generation: int = 1,
    claim: str = "",
    content: Mapping[str, object] = NOTHING,
    **more: object,
) -> JsonObject:
    """Return an item of the ledger; `content` and `more` are its other fields."""
    document: JsonObject = {
        "recordSetNamespace": "app",
        "recordSetName": claim or name.replace("@", "apex").replace("*", "any"),
        "observedGeneration": generation,
        "name": name,
        "type": type_,
    }
    return {**document, **content, **more}  # type: ignore[dict-item]


def leaving(document: JsonObject) -> JsonObject:
    """Return an item whose deletion is requested."""
    return {**deepcopy(document), "deletionRequested": True}


def unit_document(
    provider: str, adoption: JsonObject | None = None, key: ObjectKey = UNIT, domain: str = DOMAIN, uid: str = ""
) -> JsonObject:
    """Return a ZoneUnit without records."""
    zone: JsonObject = {
        "ref": {"namespace": key.namespace, "name": key.name},
        "observedGeneration": 1,
        "domainName": domain,
        "zoneClassRef": {"namespace": CLASS.namespace, "name": CLASS.name},
    }
    if adoption is not None:
        zone["adoption"] = adoption
    return {
        "metadata": {
            "namespace": key.namespace,
            "name": key.name,
            **({"uid": uid} if uid else {}),
            "generation": 1,
            "finalizers": ["dns.appthrust.io/zoneunit-finalizer"],
        },
        "spec": {"provider": {"name": provider, "version": "v1alpha1"}, "zone": zone, "recordSets": []},
    }


def slice_document(name: str) -> JsonObject:
    """Return a slice without records."""
    return {
        "metadata": {"namespace": UNIT.namespace, "name": name, "generation": 1},
        "spec": {"zoneUnitRef": {"name": UNIT.name}, "recordSets": []},
    }
