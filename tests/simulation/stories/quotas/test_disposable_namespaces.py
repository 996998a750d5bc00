"""The guard ignores the records of a disposable namespace, and no others."""

from collections.abc import Iterator
from contextlib import closing, contextmanager

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from tests.simulation.followers.simulation import PairSimulation
from tests.simulation.helpers import answers, publish
from tests.simulation.judge.quota_disposables import QUOTA
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.protection.zones import count_held
from tests.simulation.stories.quotas.records import list_marked

NAMES = ("www", "api", "mail")
CLAIMS = [f"team-a/{name}-a" for name in NAMES]


@contextmanager
def begin(*, labelled: bool = True, protected: bool = True, most_deletions: int = 2) -> Iterator[Simulation]:
    s = Simulation("route53", protected=protected, most_deletions=most_deletions)
    with closing(s.time):
        s.owner.allow_disposable()
        s.tenants.label("team-a", disposable=labelled)
        s.time.wait(40)
        yield s


def prune(s: Simulation) -> dict[str, int]:
    s.tenants.delete(*s.claims)
    s.time.wait(400)
    return count_held(s)


def test_disposable_records_keep_their_delay_and_pass_the_hold_of_another_team() -> None:
    with begin() as s:
        for name in NAMES:
            s.tenants.create("team-b", name, "TXT")
        publish(s, *NAMES)
        s.tenants.delete(*s.claims)
        s.time.wait(290)
        assert answers(s)
        s.time.wait(60)
        assert (len(s.world.zone.records), count_held(s)) == (3, {"team-b": 3})


def test_disposable_deletions_do_not_count_against_those_of_others() -> None:
    with begin(protected=False) as s:
        for name in ("www", "shop"):
            s.tenants.create("team-b", name, "TXT")
        publish(s, *NAMES)
        s.provider.lose_answer()
        s.tenants.delete(*CLAIMS, "team-b/www-txt")
        s.time.wait(90)
        assert (prune(s), s.world.zone.records) == ({}, {})


def test_disposable_records_do_not_hide_the_loss_of_all_others() -> None:
    with begin(most_deletions=100) as s:
        for number in range(5):
            s.tenants.create("team-b", f"host{number}", "A")
        publish(s, *NAMES, "shop", "blog")
        s.tenants.delete(*(claim for claim in s.claims if "team-b" in claim))
        s.time.wait(400)
        assert count_held(s) == {"team-b": 5}


def test_a_wrong_label_unguards_no_existing_record() -> None:
    with begin(labelled=False) as s:
        publish(s, *NAMES)
        s.tenants.label("team-a")
        s.tenants.edit(CLAIMS[0], series=2)
        s.tenants.recreate(CLAIMS[1], "api")
        s.time.wait(60)
        assert prune(s) == {"team-a": 3}


def test_a_successor_is_disposable_only_if_its_predecessor_was() -> None:
    with begin(labelled=False) as s:
        publish(s, *NAMES)
        s.tenants.label("team-a")
        publish(s, "shop")
        for claim in s.claims:
            s.tenants.replace(claim, "CNAME")
        s.time.wait(90)
        assert prune(s) == {"team-a": 3}
        assert not answers(s, "shop", "CNAME")


def test_a_lost_label_guards_even_the_deletions_that_wait_for_the_provider() -> None:
    with begin(protected=False) as s:
        publish(s, *NAMES)
        s.provider.lose_call("write")
        s.tenants.delete(*CLAIMS)
        s.time.wait(5)
        s.tenants.label("team-a", disposable=False)
        assert prune(s) == {"team-a": 3}


def test_a_label_that_comes_back_unguards_nothing() -> None:
    with begin() as s:
        publish(s, *NAMES)
        s.tenants.label("team-a", disposable=False)
        s.time.wait(30)
        s.tenants.edit(CLAIMS[0], series=2)
        s.tenants.label("team-a")
        assert prune(s) == {"team-a": 3}


def test_a_namespace_that_is_gone_before_its_record_sets_stays_disposable() -> None:
    with begin() as s:
        publish(s, *NAMES)
        s.machine.kill("core", down_for=10)
        s.world.api.drop(NAMESPACES, ObjectKey("", "team-a"))
        assert (prune(s), s.world.zone.records) == ({}, {})


def test_an_adopted_record_is_never_disposable() -> None:
    with begin() as s:
        s.owner.allow_adoption(allowed=True)
        for name in NAMES:
            s.stranger.write("put", name, "A")
            s.tenants.adopt("team-a", name, "A")
        s.stranger.write("put", "shop", "A")
        for name in ("shop", "missing"):
            s.tenants.take_over(f"team-a/{name}-a")
        s.time.wait(90)
        assert prune(s) == {"team-a": 4}
        assert not answers(s, "missing")


def test_a_record_is_guarded_after_a_hand_over_in_either_direction() -> None:
    with begin() as s:
        for name in ("shop", "blog"):
            s.tenants.create("team-b", name, "A")
        publish(s, "www")
        publish(s, "blog")
        s.tenants.hand_over("team-a/www-a", "team-b")
        s.tenants.hand_over("team-b/shop-a", "team-a")
        s.tenants.delete("team-b/blog-a")
        s.time.wait(400)
        assert not list_marked(s)
        assert prune(s) == {"team-a": 2, "team-b": 1}


def test_a_deleted_zone_holds_disposable_records() -> None:
    with begin() as s:
        publish(s, "www")
        s.owner.delete_zone()
        assert prune(s) == {"team-a": 1}


def test_the_restored_deletion_of_a_disposable_record_is_held() -> None:
    with begin() as s:
        publish(s, "www")
        s.tenants.delete(*s.claims)
        s.time.wait(30)
        s.backups.back_up()
        s.backups.restore("kubectl")
        s.time.wait(400)
        assert answers(s)
        assert s.world.api.read(ZONE_UNITS, s.world.key)["status"]["zone"]["heldDeletions"]["count"] == 1


def test_a_copy_has_the_mark_for_as_long_as_its_original() -> None:
    s = PairSimulation("route53", follower="rfc2136", protected=True)
    with closing(s.time):
        s.owner.allow_disposable()
        s.follower.follow()
        for namespace, name in (("team-a", "www"), ("team-b", "api"), ("dns", "mail")):
            s.tenants.label(namespace)
            s.time.wait(30)
            s.tenants.create(namespace, name, "A")
        s.time.wait(90)
        assert list_marked(s) == ["dns", "dns", "team-a", "team-b"]
        s.tenants.label("team-b", disposable=False)
        s.time.wait(5)
        assert list_marked(s) == ["dns", "team-a"]
        s.follower.unfollow()
        s.time.wait(30)
        assert list_marked(s) == ["team-a"]


@pytest.mark.parametrize("records_first", [False, pytest.param(True, marks=pytest.mark.repetition)])
def test_the_records_of_ingresses_go_with_their_disposable_namespace(*, records_first: bool) -> None:
    s = SourcesSimulation("route53", pipeline="managed", protected=True)
    with closing(s.time):
        s.pipeline.apply(quotas=[QUOTA | {"namespaces": {"selector": {"matchLabels": {"dns": "yes"}}}}])
        for balancer in ("one", "host"):
            s.teams.apply("Ingress/team-a/web", hosts=" ".join(NAMES), balancer=balancer)
            s.time.wait(90)
        assert list_marked(s) == ["team-a"] * 3
        s.teams.delete_namespace("team-a", records_first=records_first)
        s.time.wait(400)
        assert not s.world.zone.records
