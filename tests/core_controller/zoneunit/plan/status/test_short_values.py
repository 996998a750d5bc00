"""`status.shortValues`: the values of a RecordSet's own spec, for `kubectl get`."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.core_controller.zoneunit.objects import record_set
from tests.core_controller.zoneunit.reading import WWW, words
from tests.core_controller.zoneunit.world import World


def txt(*values: str) -> JsonObject:
    return {"type": "TXT", "a": None, "txt": {"values": [*values]}}


@pytest.mark.parametrize(
    ("spec", "shown"),
    [
        ({"a": {"addresses": ["192.0.2.2", "192.0.2.1"]}}, "192.0.2.2, 192.0.2.1"),
        (
            {"a": {"addresses": [f"192.0.2.{number}" for number in range(1, 21)]}},
            "192.0.2.1, 192.0.2.2, 192.0.2.3, 192.0.2.4, 192.0.2.5 +15 more",
        ),
        (txt("k" * 4000, "b"), f'"{"k" * 56}... +1 more'),
        (txt("a\x1b[2J\n\t\u202e"), r'"a\x1b[2J\n\t\u202e"'),
        (txt("\U000e0001" * 99), '"' + r"\U000e0001" * 5 + r"\U000e..."),
        ({"type": "NS", "a": None, "ns": {"fromZone": {"namespace": "other", "name": "lab"}}}, "ZONE other/lab"),
        ({"a": None, "options": {"alias": {"dnsName": "lb.example.net."}}}, "ALIAS lb.example.net"),
        ({"a": None}, ""),
    ],
)
async def test_the_status_shows_the_spec_in_one_short_and_harmless_line(
    served: World, spec: JsonObject, shown: str
) -> None:
    served.put(record_set("www", **spec))
    await served.settle()

    assert served.record_set(WWW).status.short_values == shown
    assert await served.renew() == 0


async def test_a_refused_record_set_shows_its_own_values_and_not_the_owner_s(served: World) -> None:
    served.put(record_set("www"), record_set("www", "team-a", a={"addresses": ["203.0.113.7"]}))
    await served.settle()

    refused = ObjectKey("team-a", "www")
    assert words(served, refused)["Accepted"][0] != "True"
    assert served.record_set(refused).status.short_values == "203.0.113.7"


async def test_new_values_cost_no_more_status_writes_than_a_new_ttl(served: World) -> None:
    served.put(record_set("www"))
    await served.settle()
    counts = []
    for edit in ({"ttl": 77}, {"a": {"addresses": ["203.0.113.7"]}}):
        served.api.requests.clear()
        await served.edit(RECORD_SETS, WWW, {"spec": edit})
        await served.settle()
        counts.append(served.api.writes()["json_patch", "recordsets/status"])

    assert counts[0] == counts[1] > 0
    assert served.record_set(WWW).status.short_values == "203.0.113.7"
