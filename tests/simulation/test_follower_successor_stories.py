"""Who gets a name at a follower when several RecordSets want it."""

from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.search import search


def test_a_copy_that_no_longer_names_its_original_yields_to_no_team() -> None:
    with PairSimulation("rfc2136", deletes_zones=True, most_deletions=1, follower="google", other_domain=True) as s:
        s.tenants.create("team-a", "api", "A", series=1, size=2, twin="")
        s.time.wait(60)
        s.follower.follow()
        s.time.wait(0.5)
        s.tenants.replace("team-a/api-a", "CNAME", series=2)
        s.follower.unfollow()
        s.time.wait(40)
        s.follower.follow()
        s.follower.override("team-b", "api", "A")


def test_core_rests_while_successors_of_two_namespaces_are_refused() -> None:
    assert search("followers", [491634570]).failure is None


def test_a_conflict_ends_when_the_leader_frees_the_name_during_a_freeze() -> None:
    assert search("followers-short", [971202405]).failure is None


def test_a_restart_during_a_freeze_changes_no_warning() -> None:
    with PairSimulation("route53", follower="rfc2136") as s:
        s.tenants.join("team-a/www-a-blue", series=1, weight=0)
        s.follower.follow()
        s.time.wait(90)
        s.owner.delete_zone(with_ledger=False)


def test_filling_ends_although_a_ds_waits_for_a_delegation_that_a_stranger_blocks() -> None:
    with PairSimulation("rfc2136", follower="cloudflare") as s:
        s.follower.follow()
        s.time.wait(0.5)
        s.follower.stranger.write("put", "api", "A")
        s.tenants.create("team-a", "api", "DS")
        s.tenants.create("team-b", "api", "NS")
