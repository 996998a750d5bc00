"""Stories with a backup in which records wait."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.simulation.judge.objects import condition
from tests.simulation.simulation import Simulation
from tests.simulation.stories.protection.zones import OVERDUE, SIX, guarded
from tests.simulation.stories.restore.records import publish, published, warnings
from tests.simulation.world.world import ZONE


def restore_slowly(s: Simulation, way: str) -> None:
    s.backups.restore(way)
    s.time.wait(OVERDUE)
    s.backups.apply_manifests()
    s.time.wait(OVERDUE)
    s.backups.finish()
    s.time.wait(OVERDUE)


def accepted(s: Simulation, namespace: str) -> str:
    return condition(s.world.api.read(RECORD_SETS, ObjectKey(namespace, "www-a"))["status"], "Accepted")["reason"]


def is_settled(s: Simulation) -> bool:
    return not warnings(s) and "waitingDeletions" not in s.world.api.read(ZONES, ZONE)["status"]


@pytest.mark.parametrize(("provider", "way"), [("route53", "kubectl"), ("cloudflare", "velero")])
def test_overdue_records_of_a_backup_cause_no_write_whatever_became_of_them(provider: str, way: str) -> None:
    with guarded(provider) as s:
        publish(s, "back", "renamed", "reused", "ended")
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        s.backups.back_up()
        s.tenants.apply_again("team-a/back-a")
        s.tenants.apply_again("team-a/renamed-a", to="team-a/new")
        s.time.wait(OVERDUE)
        s.stranger.write("put", "reused", "A", series=1)
        today = s.world.zone.records
        restore_slowly(s, way)
        assert s.world.zone.records is today
        assert is_settled(s)
    assert published(s).keys() == {"reused"}


def test_a_hold_in_the_backup_deletes_nothing_and_ends_with_the_restore() -> None:
    with guarded("rfc2136") as s:
        publish(s, *SIX)
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        assert "DeletionsHeld" in warnings(s)
        s.backups.back_up()
        publish(s, *SIX[2:])
        s.owner.confirm()
        s.time.wait(OVERDUE)
        s.stranger.write("put", SIX[0], "A", series=1)
        today = s.world.zone.records
        restore_slowly(s, "etcd")
        assert s.world.zone.records is today
        assert is_settled(s)
    assert published(s).keys() == {SIX[0]}


def test_another_namespace_does_not_get_a_record_that_only_the_backup_gives_up() -> None:
    with guarded("rfc2136") as s:
        publish(s, "api", "mail")  # www gets a slice, whose status is written before the hold
        publish(s, "www")
        s.tenants.create("team-b", "www", "A")
        s.tenants.delete("team-a/www-a")
        s.time.wait(30)
        s.backups.back_up()
        s.tenants.apply_again("team-a/www-a")
        s.time.wait(OVERDUE)
        s.backups.restore("kubectl")
        s.tenants.delete("team-a/www-a")  # before core starts: this manifest is applied last
        s.time.wait(60)
        s.backups.apply_manifests()
        s.time.wait(60)
        assert (accepted(s, "team-a"), accepted(s, "team-b")) == ("Accepted", "RecordSetConflict")
        assert is_settled(s)


def test_another_namespace_gets_a_name_once_the_deletion_from_the_backup_is_confirmed() -> None:
    with guarded("rfc2136") as s:
        s.owner.protect("10m")
        publish(s, "www")
        s.tenants.create("team-b", "www", "A", series=2)
        s.tenants.delete("team-a/www-a")
        s.time.wait(30)
        s.backups.back_up()
        s.backups.restore("kubectl")
        s.time.wait(600)
        assert published(s) == {"www": "192.0.1.1"}
        s.owner.confirm()
        s.time.wait(60)
        assert published(s) == {"www": "192.0.2.1"}
