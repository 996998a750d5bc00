"""Stories in which etcd is restored from a snapshot while the replicas run."""

from tests.simulation.helpers import answers, publish
from tests.simulation.simulation import Simulation


def restore_after_a_busy_day(*, raises_revision: bool, leaders_stay: bool, other_writes: int = 0) -> None:
    with Simulation("route53") as s:
        publish(s, "same", "edited", "ended", "reused")
        s.etcd.back_up()
        s.tenants.edit("team-a/edited-a", series=2)
        s.tenants.delete("team-a/reused-a", "team-a/ended-a")
        publish(s, "newer")
        s.stranger.write("put", "reused", "A")
        today = s.world.zone.records
        s.etcd.roll_back(raises_revision=raises_revision, leaders_stay=leaders_stay)
        s.etcd.let_others_write(other_writes)
        s.time.wait(120)
        s.etcd.mark()
        s.etcd.read_statuses()
        s.etcd.apply_manifests()
        s.time.wait(120)
        s.etcd.finish()
        s.time.wait(120)
        assert s.world.zone.records is today
        assert s.claims == ["team-a/edited-a", "team-a/newer-a", "team-a/same-a"]
    assert answers(s, "reused")


def test_second_replicas_follow_a_restore_with_a_raised_revision() -> None:
    restore_after_a_busy_day(raises_revision=True, leaders_stay=False)


def test_second_replicas_follow_a_restore_without_a_raised_revision() -> None:
    restore_after_a_busy_day(raises_revision=False, leaders_stay=False)


def test_second_replicas_follow_a_restored_revision_that_has_overtaken_theirs() -> None:
    restore_after_a_busy_day(raises_revision=False, leaders_stay=False, other_writes=5000)


def test_leaders_follow_a_restore_with_a_raised_revision() -> None:
    restore_after_a_busy_day(raises_revision=True, leaders_stay=True)


def test_leaders_follow_a_restore_without_a_raised_revision() -> None:
    restore_after_a_busy_day(raises_revision=False, leaders_stay=True)


def test_leaders_follow_a_restored_revision_that_has_overtaken_theirs() -> None:
    restore_after_a_busy_day(raises_revision=False, leaders_stay=True, other_writes=5000)


def test_a_result_that_only_the_snapshots_ledger_has_is_corrected_once_that_is_marked() -> None:
    with Simulation("route53") as s:
        s.time.wait(60)
        s.tenants.create("team-a", "www", "A")
        s.time.wait(3)
        s.machine.kill("core", down_for=200)
        s.time.wait(100)
        s.etcd.back_up()
        s.tenants.delete("team-a/www-a")
        s.etcd.roll_back(raises_revision=False)
        s.time.wait(120)
        s.etcd.mark()
        s.etcd.read_statuses()
        s.etcd.apply_manifests()
        s.time.wait(120)
        s.etcd.finish()
        assert not answers(s)
