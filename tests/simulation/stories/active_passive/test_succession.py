"""Which cluster makes itself active, with `activation: Automatic`."""

import pytest

from e2e.repetitions import repeated
from tests.simulation.active_passive.author import RebuildsAuthor
from tests.simulation.active_passive.simulation import RebuildSimulation
from tests.simulation.stories.active_passive.rebuilds import (
    FIRST,
    SECOND,
    THIRD,
    answers,
    apply_git,
    rebuild_once,
    replace_cluster,
    settle,
)

DOCS = {"name": "docs", "zone": "org"}


@pytest.mark.parametrize("provider", repeated(RebuildsAuthor.PROVIDERS, first={"route53"}))
@pytest.mark.parametrize("zones", repeated([2, 3], first={3}))
def test_a_rebuilt_cluster_gets_all_its_zones_back(provider: str, zones: int) -> None:
    with RebuildSimulation(provider, zones=zones) as s:
        apply_git(s, zones=tuple(s.zones))
        settle(s)
        replace_cluster(s)
        apply_git(s, zones=("com", "org"))
        s.time.wait(30)
        assert answers(s) == answers(s, **DOCS) == SECOND
        if zones == 3:
            apply_git(s, zones=("net",))
            s.time.wait(30)
            assert answers(s, "wiki", zone="net") == SECOND


def test_a_cluster_that_returns_with_an_edit_and_a_deletion_stays_passive() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        rebuild_once(s)
        replace_cluster(s)
        apply_git(s)
        s.time.wait(30)
        s.clusters.use(1)
        s.tenants.delete("team-a/www-a")
        s.clusters.bring_back()
        s.clusters.use(2)
        s.tenants.edit("team-a/www-a", series=5)
        s.clusters.bring_back()
        s.time.wait(90)
        assert answers(s) == THIRD


def test_a_cluster_that_gets_the_field_only_when_it_returns_stays_passive() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        rebuild_once(s, "")
        s.owner.restore()
        s.time.wait(30)
        s.clusters.use(1)
        s.owner.apply()
        s.clusters.bring_back()
        s.time.wait(90)
        assert answers(s) == SECOND


def test_a_zone_without_records_that_gets_the_field_late_stays_passive() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        apply_git(s)
        settle(s)
        replace_cluster(s)
        s.owner.apply("")
        s.time.wait(30)
        apply_git(s)
        s.time.wait(60)
        assert answers(s) == FIRST


def test_a_spare_does_not_take_a_zone_that_reaches_it_first() -> None:
    with RebuildSimulation("rfc2136", zones=2) as s:
        apply_git(s)
        s.time.wait(30)
        s.clusters.build("spare")
        apply_git(s)
        s.time.wait(30)
        apply_git(s, zones=("org",))
        s.time.wait(60)
        assert answers(s, **DOCS) == []


def test_a_cluster_that_has_missed_the_first_turn_stays_passive() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        apply_git(s)
        s.clusters.lose_at("write", after=False)
        s.clusters.build()
        apply_git(s)
        s.time.wait(90)
        s.clusters.use(1)
        s.clusters.bring_back()
        s.time.wait(90)
        assert (s.roles.status["role"], answers(s)) == ("Passive", SECOND)


def test_a_cluster_with_another_name_stays_passive() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        apply_git(s)
        settle(s)
        replace_cluster(s, "copy")
        apply_git(s)
        s.time.wait(60)
        assert answers(s) == FIRST


def test_a_cluster_without_a_name_does_not_follow_another_without_one() -> None:
    with RebuildSimulation("rfc2136", zones=1, nameless=True) as s:
        apply_git(s)
        settle(s)
        replace_cluster(s, "")
        apply_git(s)
        s.time.wait(60)
        assert answers(s) == FIRST


def test_a_ledger_from_a_backup_without_its_status_stays_passive() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        apply_git(s)
        settle(s)
        replace_cluster(s)
        s.clusters.load_backup(with_status=False)
        apply_git(s)
        s.time.wait(60)
        assert answers(s) == FIRST


def miss_the_turn(s: RebuildSimulation) -> None:
    """The second cluster is lost right before it writes the record, and the third takes that turn."""
    apply_git(s)
    settle(s)
    replace_cluster(s)
    apply_git(s)
    s.clusters.lose_at("write", after=False)
    s.clusters.build()
    apply_git(s)
    s.time.wait(90)
    s.clusters.use(2)


def test_a_cluster_that_has_missed_its_turn_stays_passive() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        miss_the_turn(s)
        s.clusters.bring_back()
        s.time.wait(90)
        assert answers(s) == THIRD


def test_a_cluster_that_has_missed_its_turn_does_not_replace_a_deleted_record() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        miss_the_turn(s)
        s.roles.delete_record()
        s.clusters.bring_back()
        s.time.wait(90)
        assert s.roles.status["role"] == "Passive"


def test_a_rebuilt_cluster_needs_the_permission_of_a_shared_zone() -> None:
    with RebuildSimulation("route53", zones=1) as s:
        apply_git(s)
        settle(s)
        s.owner.share()
        replace_cluster(s)
        apply_git(s)
        s.time.wait(60)
        assert answers(s) == FIRST
        s.owner.allow_adoption(allowed=True)
        s.time.wait(60)
        assert answers(s) == SECOND


def add_zone_meanwhile(s: RebuildSimulation, activation: str = "Automatic") -> None:
    """Git gets a second Zone while the first cluster is lost."""
    rebuild_once(s, activation)
    apply_git(s, zones=("org",))
    settle(s)
    s.clusters.use(1)


def test_a_passive_cluster_does_not_take_a_zone_that_was_added_meanwhile() -> None:
    with RebuildSimulation("rfc2136", zones=2) as s:
        add_zone_meanwhile(s)
        s.clusters.bring_back()
        s.time.wait(30)
        apply_git(s, zones=("org",))
        s.time.wait(60)
        assert answers(s, **DOCS) == SECOND


def test_a_cluster_that_has_yet_to_read_its_role_does_not_take_a_zone_that_was_added_meanwhile() -> None:
    with RebuildSimulation("rfc2136", zones=2) as s:
        add_zone_meanwhile(s)
        apply_git(s, zones=("org",))
        s.provider.hang(30)
        s.clusters.bring_back()
        s.time.wait(120)
        assert answers(s, **DOCS) == SECOND


def test_a_cluster_that_gets_the_field_late_does_not_take_a_zone_that_was_added_meanwhile() -> None:
    with RebuildSimulation("rfc2136", zones=2) as s:
        add_zone_meanwhile(s, "")
        apply_git(s, zones=("com", "org"))
        s.provider.hang(30)
        s.clusters.bring_back()
        s.time.wait(120)
        assert answers(s, **DOCS) == SECOND
