"""The warnings that tell tenants and the webhook about records without a RecordSet."""

import pytest

from core_controller.zoneunit.plan.deletion import releases
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.simulation.helpers import WWW, publish
from tests.simulation.simulation import Simulation
from tests.simulation.stories.commands import keep
from tests.simulation.stories.protection.zones import delete_www, protected
from tests.simulation.world.world import ZONE


def warnings(s: Simulation, claim: str = "") -> list[str]:
    found = s.world.api.read(RECORD_SETS, ObjectKey.parse(claim)) if claim else s.world.api.read(ZONES, ZONE)
    return [one["reason"] for one in found["status"].get("warnings", ())]


@pytest.mark.parametrize(("type_", "said"), [("A", ["TakeoverPending"]), ("AAAA", ["TakeoverPending"]), ("CNAME", [])])
def test_a_takeover_is_pending_only_while_no_live_record_set_is_in_the_way(type_: str, said: list[str]) -> None:
    with protected() as s:
        s.tenants.create("team-a", "www", "TXT")
        publish(s, "www")
        s.tenants.create("team-b", "www", type_, series=2)
        for step, expected in ((s.tenants.delete, said), (s.tenants.apply_again, []), (s.tenants.delete, said)):
            step(WWW)
            s.time.wait(10)
            assert warnings(s, f"team-b/www-{type_.lower()}") == expected
        s.time.wait(330)
        assert warnings(s, f"team-b/www-{type_.lower()}") == []


def test_a_zone_reports_kept_records_until_they_come_back() -> None:
    with protected() as s:
        delete_www(s)
        keep(s)
        assert warnings(s) == ["RecordsKept"]
        s.tenants.apply_again(WWW)
        s.time.wait(10)
        assert warnings(s) == []


def test_an_event_tells_the_tenant_of_a_waiting_record_unless_there_are_many(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(releases, "MAX_WAITING_EVENTS", 1)
    with protected() as s:
        publish(s, "www", "api")
        for claim in (WWW, "team-a/api-a"):
            s.tenants.delete(claim)
            s.time.wait(10)
        assert [one.regarding.name for one in s.world.events if "stays until 20" in one.note] == ["www-a"]
