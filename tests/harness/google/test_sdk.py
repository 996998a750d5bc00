"""Google's own client works with the emulator, and meets the refusals that users report of Cloud DNS."""

import asyncio

import pytest
from googleapiclient.errors import HttpError

from e2e.emulators.google import schema
from e2e.emulators.google.world import PROJECT
from tests.google_controller.builders import google

WWW = {"name": "www.example.com.", "type": "A", "ttl": 300, "rrdatas": ["192.0.2.1"]}
NEW = WWW | {"name": "new.example.com."}


async def test_a_zone_is_created_changed_listed_and_deleted() -> None:
    def use() -> None:
        zones, changes, sets = emulated.sdk.managedZones(), emulated.sdk.changes(), emulated.sdk.resourceRecordSets()
        body = {"name": "example", "dnsName": "example.com.", "description": ""}
        at = {"project": PROJECT, "managedZone": zones.create(project=PROJECT, body=body).execute()["id"]}
        assert zones.get(project=PROJECT, managedZone="example").execute()["id"] == at["managedZone"]
        change = changes.create(**at, body={"additions": [WWW]}).execute()
        assert (change["status"], changes.get(**at, changeId=change["id"]).execute()["status"]) == ("pending", "done")
        assert changes.list(**at, sortOrder="descending", maxResults=1).execute()["changes"][0]["id"] == change["id"]
        first = sets.list(**at, maxResults=2)
        assert sets.list_next(first, first.execute()).execute() == {"rrsets": [WWW]}
        with pytest.raises(HttpError, match="containerNotEmpty"):
            zones.delete(**at).execute()
        changes.create(**at, body={"deletions": [WWW]}).execute()
        zones.delete(**at).execute()
        assert zones.list(project=PROJECT).execute() == {"managedZones": []}

    async with google() as emulated:
        await asyncio.to_thread(use)


@pytest.mark.parametrize(
    ("change", "status", "reason"),
    [
        ({}, 400, "required"),
        ({"deletions": [NEW]}, 404, "notFound"),
        ({"deletions": [WWW | {"ttl": 60}], "additions": [NEW]}, 412, "conditionNotMet"),
        ({"deletions": [WWW | {"rrdatas": ["192.0.2.2"]}]}, 412, "conditionNotMet"),
        ({"additions": [NEW, WWW]}, 409, "alreadyExists"),
        ({"additions": [WWW | {"type": "CNAME", "rrdatas": ["a.example."]}]}, 400, "cnameResourceRecordSetConflict"),
        ({"additions": [NEW | {"type": "NS", "rrdatas": ["no-final-dot.example"]}]}, 400, "invalid"),
        ({"additions": [NEW | {"name": "www.example.org."}]}, 400, "invalid"),
        ({"additions": [NEW | {"rrdata": []}]}, 400, "invalid"),
        ({"additions": [NEW | {"rrdatas": [f"192.0.2.{number}" for number in range(101)]}]}, 403, "quotaExceeded"),
    ],
)
async def test_a_refused_change_changes_nothing(change: dict[str, object], status: int, reason: str) -> None:
    async with google() as emulated:
        zone = emulated.world.add_zone("example", "example.com")
        await emulated.change(zone.id, additions=[WWW])
        before = dict(zone.record_sets)
        with pytest.raises(HttpError) as raised:
            await emulated.change(zone.id, **change)
        assert (raised.value.status_code, raised.value.error_details[0]["reason"]) == (status, reason)
        assert zone.record_sets == before


def test_the_discovery_document_shows_wrong_fields() -> None:
    body = {"status": "over", "additions": [WWW | {"ttl": "300", "values": []}]}
    assert list(schema.misfits(body, {"$ref": "Change"})) == [
        "body.status",
        "body.additions[0].ttl",
        "body.additions[0].values",
    ]
