"""Which records a rebuilt cluster takes over without a person."""

import pytest

from tests.simulation.active_passive.actors import FORGER
from tests.simulation.active_passive.simulation import RebuildSimulation
from tests.simulation.judge.exceptions import USES, Excuse
from tests.simulation.stories.active_passive.rebuilds import (
    FIRST,
    HAND_MADE,
    SECOND,
    THIRD,
    answers,
    apply_git,
    rebuild_once,
    replace_cluster,
    settle,
)


def begin_again(s: RebuildSimulation) -> None:
    """The first cluster publishes www. The second has only the Zone."""
    apply_git(s)
    settle(s)
    replace_cluster(s)
    s.owner.apply()


@pytest.mark.parametrize("protected", [False, True])
def test_a_team_gets_its_record_back_after_a_rebuild(protected: bool) -> None:
    with RebuildSimulation("rfc2136", zones=1, protected=protected) as s:
        rebuild_once(s)
        assert answers(s) == SECOND


def test_a_receipt_fits_no_other_namespace_content_or_name() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        s.tenants.create("team-a", "mail", "A")
        s.tenants.create("team-a", "shop", "A")
        begin_again(s)
        s.stranger.write("put", "mail", "A")
        s.stranger.write("put", "shop", "A")
        s.stranger.write("put", "blog", "A", series=1)
        s.tenants.create("team-b", "www", "A", series=2)
        s.tenants.create("team-a", "mail", "A", series=2)
        s.tenants.create("team-a", "shop", "CNAME")
        s.tenants.create("team-a", "blog", "A", series=2)
        s.time.wait(60)
        assert answers(s) == answers(s, "blog") == FIRST
        assert answers(s, "mail") == answers(s, "shop") == HAND_MADE


def test_a_receipt_fits_no_other_member_of_a_group() -> None:
    with RebuildSimulation("route53", zones=1) as s:
        s.tenants.join("team-a/api-a-blue", weight=1)
        begin_again(s)
        s.stranger.write_member("put", "api", "A", "green", series=1, weight=1)
        s.tenants.join("team-a/api-a-blue", series=2, weight=1)
        s.tenants.join("team-a/api-a-green", series=2, weight=1)
        s.time.wait(60)
        members = {record.key.member: [record.value] for record in s.world.zone.records.values() if record.key.member}
        assert members == {"blue": SECOND, "green": FIRST}


def test_a_name_that_each_cluster_publishes_itself_gets_no_receipt() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        s.owner.apply(own_names="www")
        s.tenants.create("team-a", "www", "A")
        settle(s)
        replace_cluster(s)
        apply_git(s)
        s.time.wait(60)
        assert answers(s) == FIRST


def test_a_cname_replaces_both_inherited_address_families() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        s.tenants.create("team-a", "www", "AAAA")
        begin_again(s)
        s.tenants.create("team-a", "www", "CNAME")
        s.time.wait(60)
        assert answers(s, "www", "CNAME")


def test_the_other_address_family_is_left_over_until_its_record_set_comes_two_rebuilds_later() -> None:
    with RebuildSimulation("rfc2136", zones=1, protected=True) as s:
        s.tenants.create("team-a", "www", "AAAA")
        rebuild_once(s)
        assert answers(s) == SECOND
        settle(s)
        replace_cluster(s)
        apply_git(s)
        settle(s)
        s.tenants.create("team-a", "www", "AAAA", series=3)
        s.time.wait(30)


def test_a_retained_record_loses_its_receipt() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        rebuild_once(s)
        settle(s)
        s.tenants.abandon("team-a/www-a")
        settle(s)
        replace_cluster(s)
        apply_git(s)
        s.time.wait(60)
        assert answers(s) == SECOND


def test_a_record_that_was_retained_at_the_last_moment_still_has_its_receipt() -> None:
    USES.clear()
    with RebuildSimulation("rfc2136", zones=1) as s:
        apply_git(s)
        settle(s)
        s.tenants.create("team-a", "mail", "A")  # the next write of pages must now wait for its minute
        s.time.wait(20)
        s.tenants.abandon("team-a/www-a")
        s.time.wait(5)
        replace_cluster(s)
        apply_git(s)
    assert USES[Excuse.OUTDATED_RECEIPT.name]


def test_no_receipt_counts_after_an_activation_by_a_person() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        rebuild_once(s)
        settle(s)
        s.clusters.use(1)
        s.clusters.bring_back()
        s.time.wait(30)
        s.owner.activate(takes_over=False)
        s.time.wait(90)
        assert s.roles.status["role"] == "Active"
        assert answers(s) == SECOND


def test_a_persons_no_stands_in_a_cluster_that_could_have_made_itself_active() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        begin_again(s)
        s.owner.pause()
        s.tenants.create("team-a", "www", "A", series=2)
        s.time.wait(30)
        s.owner.activate(takes_over=False)
        s.owner.resume()
        s.time.wait(90)
        assert s.roles.status["role"] == "Active"
        assert answers(s) == FIRST


def forge_page(s: RebuildSimulation) -> None:
    """Before the Zone has the field, a team publishes a receipt for a hand-made host."""
    apply_git(s, "")
    s.stranger.write("put", "blog", "A")
    s.time.wait(30)
    s.forger.forge_page("blog")
    s.time.wait(30)


def test_a_forged_page_is_replaced_when_the_zone_gets_the_field() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        forge_page(s)
        s.owner.apply()
        settle(s)
        replace_cluster(s)
        apply_git(s)
        s.tenants.create(FORGER, "blog", "A")
        s.time.wait(60)
        assert (answers(s), answers(s, "blog")) == (SECOND, HAND_MADE)


def test_the_first_cluster_of_a_group_trusts_no_page() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        forge_page(s)
        replace_cluster(s)
        s.owner.apply()
        s.tenants.create(FORGER, "blog", "A")
        s.time.wait(60)
        assert answers(s, "blog") == HAND_MADE


def test_pages_wait_for_their_minute_and_for_the_end_of_a_pause() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        apply_git(s)
        settle(s)
        s.tenants.edit("team-a/www-a", series=3)
        s.time.wait(20)
        s.tenants.edit("team-a/www-a", series=2)
        s.time.wait(20)
        s.owner.pause()
        settle(s)
        s.owner.resume()
        settle(s)
        replace_cluster(s)
        apply_git(s)
        s.time.wait(30)
        assert "leftOver" not in s.roles.status


def test_a_cluster_whose_role_is_unknown_marks_no_leftovers() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        begin_again(s)
        s.time.wait(60)
        assert s.world.ledger.list_marked_leftovers()
        s.roles.damage_record()
        s.time.wait(120)
        assert not s.world.ledger.list_marked_leftovers()


def test_a_page_that_is_deleted_before_it_was_read_back_is_written_again() -> None:
    with RebuildSimulation("cloudflare", zones=1) as s:
        apply_git(s)
        s.time.wait(5)
        s.stranger.write_at_call("delete", "write", after=True)
        settle(s)
        replace_cluster(s)
        apply_git(s)
        s.time.wait(60)
        assert answers(s) == SECOND


def delete_zone_and_retain(s: RebuildSimulation) -> None:
    s.tenants.abandon("team-a/www-a")
    s.time.wait(2)
    s.owner.delete_zone()
    s.time.wait(30)


def test_the_records_of_a_deleted_zone_are_not_taken_over() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        apply_git(s)
        settle(s)
        s.tenants.create("team-a", "mail", "A")  # the next write of pages must now wait for its minute
        s.time.wait(15)
        s.tenants.abandon("team-a/mail-a")
        delete_zone_and_retain(s)
        replace_cluster(s)
        apply_git(s)
        s.time.wait(60)
        assert answers(s) == FIRST


def test_a_paused_zone_that_is_deleted_keeps_its_pages() -> None:
    with RebuildSimulation("rfc2136", zones=1) as s:
        apply_git(s)
        settle(s)
        s.owner.pause()
        s.time.wait(30)
        delete_zone_and_retain(s)
        s.clusters.lose()


@pytest.mark.parametrize("seconds_without_records", [20, pytest.param(300, marks=pytest.mark.repetition)])
def test_a_cluster_that_is_lost_seconds_after_its_takeover_leaves_receipts(seconds_without_records: int) -> None:
    with RebuildSimulation("route53", zones=1, protected=True) as s:
        begin_again(s)
        s.time.wait(seconds_without_records)
        s.tenants.create("team-a", "www", "A", series=2)
        s.time.wait(3)  # Route 53 is still propagating the change
        replace_cluster(s)
        apply_git(s)
        s.time.wait(200)
        assert answers(s) == THIRD
