"""Endpoints, the RecordSets that were made of them, and the planner's actions."""

from dataclasses import replace
from typing import Any

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.fields.adoption import MarkerSettings
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.sources.objects.endpoints import HostKey, SourceEndpoint, SourceKey
from libdnsapi.sources.pipelines.model import Pipeline
from libdnsapi.sources.records.desired import desired
from libdnsapi.sources.records.plan import HostSnapshot
from libdnsapi.sources.records.previews import plan_host
from tests.libdnsapi.sources.pipelines.zones import pipeline, table, zone

HOST = HostKey("apps", "www.example.com")
MAIN = pipeline("main", zone("example.com"))
TABLE = table(MAIN)
TAKES = replace(MAIN, take_over=MarkerSettings(txt_owner_id="prod"), policy="upsert-only")


def endpoint(*values: str, type_: str = "A", source: str = "one") -> SourceEndpoint:
    return SourceEndpoint(HOST.hostname, RecordType(type_), values, SourceKey("Service", "apps", source))


def existing(*endpoints: SourceEndpoint, **metadata: object) -> RecordSet:
    """Return the RecordSet that these endpoints were published as."""
    body: dict[str, Any] = desired(HOST, endpoints, TABLE).record_sets[0].body()
    body["metadata"] = {**body["metadata"], "uid": "u", "resourceVersion": "5", **metadata}
    return RecordSet.model_validate(body)


def plan(*endpoints: SourceEndpoint, **fields: object) -> list[Any]:
    return plan_host(HostSnapshot(HOST, endpoints, fields.pop("table", TABLE), **fields)).actions


def kinds(actions: list[Any]) -> list[type]:
    return [type(action) for action in actions]


OLD = endpoint("192.0.2.1")


def stored(body: dict[str, Any], **status: object) -> RecordSet:
    metadata = {**body["metadata"], "uid": "u", "resourceVersion": "5"}
    return RecordSet.model_validate({**body, "metadata": metadata, "status": status})


def made_by(maker: Pipeline, asked: SourceEndpoint = OLD, **status: object) -> RecordSet:
    return stored(desired(HOST, [asked], table(maker)).record_sets[0].body(), **status)
