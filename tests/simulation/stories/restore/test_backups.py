"""Stories with a backup that is older than the manifests."""

import pytest

from tests.simulation.simulation import Simulation
from tests.simulation.stories.restore.records import publish, published, warnings


def restore_after_a_busy_day(provider: str, way: str) -> None:
    with Simulation(provider) as s:
        others = published(s).keys()
        publish(s, "edited", "handed", "reused", "moved", "ended")
        s.backups.back_up()
        s.tenants.edit("team-a/edited-a", series=2)
        s.tenants.abandon("team-a/handed-a")
        s.tenants.hand_over("team-a/moved-a", "team-b")
        s.tenants.delete("team-a/reused-a", "team-a/ended-a")
        s.time.wait(120)
        s.stranger.write("put", "reused", "A")
        today = s.world.zone.records
        s.backups.restore(way, core_after=60)
        s.time.wait(120)
        s.backups.apply_manifests()
        s.time.wait(120)
        waiting = warnings(s)
        s.backups.finish()
        s.time.wait(120)
        assert len(s.owner.list_takeovers()) == 1  # the backup does not know of the move
        s.owner.confirm_takeovers()
        s.owner.end_confirmations()
        assert s.world.zone.records is today
        assert ("RecordSetsMissing" if way in {"kubectl", "command"} else "RestoreUnfinished") in waiting
        assert (s.claims, warnings(s)) == (["team-a/edited-a", "team-b/moved-a"], set())
    assert published(s).keys() - others == {"handed", "reused"}


def test_a_restore_with_kubectl_writes_nothing() -> None:
    restore_after_a_busy_day("route53", "kubectl")


def test_a_restore_with_velero_writes_nothing() -> None:
    restore_after_a_busy_day("cloudflare", "velero")


@pytest.mark.sample(1)
@pytest.mark.parametrize(
    ("provider", "way"), [("rfc2136", "etcd"), ("google", "command"), ("azure", "etcd"), ("bridge", "command")]
)
def test_a_restore_by_the_runbook_writes_nothing(provider: str, way: str) -> None:
    restore_after_a_busy_day(provider, way)


def test_a_restored_mark_does_not_cover_a_strangers_record() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.backups.back_up()
        s.tenants.delete("team-a/www-a")
        s.time.wait(60)
        s.stranger.write("put", "www", "A")
        publish(s, "www")
        s.backups.restore("kubectl")
    assert published(s) == {"www": "192.0.9.1"}


def test_a_restored_mark_lets_an_unsent_edit_through_and_then_covers_drift_again() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.backups.back_up()
        s.owner.pause()
        s.time.wait(20)
        s.tenants.edit("team-a/www-a", series=2)
        s.backups.restore("kubectl")
        s.owner.resume()
        s.time.wait(120)
        assert published(s) == {"www": "192.0.2.1"}
        s.stranger.write("put", "www", "A")
        s.time.wait(800)
        assert published(s) == {"www": "192.0.2.1"}


def test_a_confirmation_from_the_backup_deletes_nothing() -> None:
    with Simulation("route53") as s:
        publish(s, "www", "api", "mail")
        s.tenants.delete_namespace("team-a")
        s.time.wait(60)
        s.provider.throttle("write")
        s.owner.confirm()
        s.time.wait(0.5)
        s.backups.back_up()
        s.time.wait(120)
        s.stranger.write("put", "www", "A", series=1)
        s.backups.restore("kubectl")
        s.time.wait(120)
        assert (published(s).keys(), "DeletionsHeld" in warnings(s)) == ({"www"}, True)
        s.owner.confirm()
        s.time.wait(60)
        assert not published(s)


def test_a_successor_does_not_replace_a_record_that_was_kept_since_the_backup() -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.owner.pause()
        s.time.wait(20)
        s.tenants.delete("team-a/www-a")
        s.time.wait(20)
        s.backups.back_up()
        s.tenants.retain("team-a/www-a")
        s.time.wait(20)
        s.owner.resume()
        s.tenants.create("team-a", "www", "CNAME")
        s.backups.restore("kubectl")
        s.time.wait(120)
        s.backups.finish()
    assert published(s) == {"www": "192.0.1.1"}


def test_the_review_holds_an_old_record_set_that_had_no_item() -> None:
    restore_a_record_set_that_core_had_not_seen("etcd")


def restore_a_record_set_that_core_had_not_seen(way: str) -> None:
    with Simulation("route53") as s:
        publish(s, "www")
        s.machine.kill("core", down_for=30)
        s.tenants.create("team-a", "api", "A")
        s.backups.back_up()
        s.tenants.delete("team-a/api-a")
        s.backups.restore(way)
        s.time.wait(60)
        s.backups.apply_manifests()
        s.time.wait(60)
        s.backups.finish()
        assert published(s).keys() == {"www"}


def test_pruning_after_a_restore_of_etcd_deletes_no_retained_record_and_no_strangers() -> None:
    with Simulation("route53") as s:
        publish(s, "handed", "reused")
        s.backups.back_up()
        s.tenants.abandon("team-a/handed-a")
        s.tenants.delete("team-a/reused-a")
        s.time.wait(120)
        s.stranger.write("put", "reused", "A")
        s.backups.restore("etcd", engine_after=60)
        s.backups.apply_manifests()
        s.time.wait(120)
        s.backups.finish()
    assert published(s) == {"handed": "192.0.1.1", "reused": "192.0.9.1"}
