"""What a cluster remembers of its replacement, and which Zones that binds. This world's Zone is a team's."""

from dataclasses import replace

import pytest

from libdnsapi.api.dns.provider import PROVIDERS
from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.engine.zone.model.active_passive_roles import hash_ledger
from libdnsapi.runtime.errors import UnavailableError
from libdnsapi.testing.faults import Fault, refused
from libdnsapi.testing.items import CLASS, UNIT, a
from tests.libdnsapi.engine.zone.active_passive.clusters import BLUE, GREEN, Cluster, Site
from tests.libdnsapi.engine.zone.active_passive.rebuilds import AUTOMATIC, SETTLED, RebuiltSite, apply

WHOLE, OWN = "dns.appthrust.io/replaced", f"replaced.dns.appthrust.io/{UNIT.namespace}"
SUCCESSOR = "v=1 ledger=0123456789abcdef turn=2 name=lab"


def put_provider(cluster: Cluster, *annotations: str, name: str = "") -> None:
    metadata = {"name": name or cluster.provider_name, "annotations": dict.fromkeys(annotations, "some/zone")}
    version = {"name": "v1alpha1", "served": True, "storage": True}
    cluster.put(PROVIDERS, {"metadata": metadata, "spec": {"display": {"name": "Test"}, "versions": [version]}})


def read_annotations(cluster: Cluster) -> set[str]:
    provider = cluster.kubernetes.read(PROVIDERS, ObjectKey("", cluster.provider_name))
    return set(provider["metadata"].get("annotations") or ())


async def prepare_rebuild() -> tuple[RebuiltSite, Cluster]:
    site = RebuiltSite()
    await site.build("old", a("www", BLUE))
    return site, await site.prepare("new")


async def prepare_replacement(*annotations: str) -> Cluster:
    """Return an active cluster that has yet to read its successor's record."""
    site = RebuiltSite()
    old = await site.build("old", a("www", BLUE))
    put_provider(old, *annotations)
    await site.put_record(SUCCESSOR)
    return old


async def test_a_teams_zone_sets_and_clears_only_the_annotation_of_its_namespace() -> None:
    old = await prepare_replacement()
    await old.work(SETTLED)
    assert read_annotations(old) == {OWN}

    put_provider(old, WHOLE, OWN)
    await old.activate()
    assert (old.status.role, read_annotations(old)) == ("Active", {WHOLE})


@pytest.mark.parametrize(
    ("annotation", "address"), [(WHOLE, BLUE), (OWN, BLUE), ("replaced.dns.appthrust.io/team", GREEN)]
)
async def test_the_annotation_of_any_provider_binds_the_whole_cluster_or_one_namespace(
    annotation: str, address: str
) -> None:
    site, new = await prepare_rebuild()
    put_provider(new, annotation, name="other.example")
    await apply(new, a("www", GREEN))
    assert await site.values("www") == [address]


@pytest.mark.parametrize(("namespace", "address"), [("team", GREEN), (CLASS.namespace, BLUE)])
@pytest.mark.parametrize("role", ["Active", "Passive"])
async def test_a_teams_zone_never_blocks_the_rebuild_of_another(namespace: str, role: str, address: str) -> None:
    """The other Zone was replaced, or is active and does not answer. No annotation is set."""
    site, new = await prepare_rebuild()
    new.put_other_zone("other", role, namespace=namespace)
    other = new.kubernetes.read(ZONE_UNITS, ObjectKey(namespace, "other"))
    other["status"]["provider"]["state"]["role"]["isReplaced"] = role == "Passive"
    new.put(ZONE_UNITS, other)

    await new.publish(a("www", GREEN))

    assert await site.values("www") == [address]


async def test_a_removed_annotation_comes_back_while_the_zone_is_still_replaced() -> None:
    old = await prepare_replacement()
    await old.work(SETTLED)
    put_provider(old)
    await old.work(SETTLED)
    assert read_annotations(old) == {OWN}


async def test_a_spare_is_not_replaced() -> None:
    site, _ = await prepare_rebuild()
    spare = await site.prepare("spare", name="spare")
    put_provider(spare)
    await apply(spare, a("www", GREEN))
    assert (spare.status.role, read_annotations(spare)) == ("Passive", set())


async def test_a_cluster_that_has_missed_its_turn_is_replaced() -> None:
    site, slow = await prepare_rebuild()
    put_provider(slow)
    await slow.annotate(paused="true")
    await apply(slow, a("www", GREEN))
    await site.put_record(SUCCESSOR)
    await slow.work(SETTLED)
    assert read_annotations(slow) == {OWN}


async def test_without_the_right_to_annotate_the_role_is_stored_anyway() -> None:
    old = await prepare_replacement()
    old.kubernetes.fail(Fault(refused(403, "Forbidden"), resource=PROVIDERS, times=100))
    await old.work(SETTLED)
    assert (old.status.role, read_annotations(old)) == ("Passive", set())


async def test_the_annotation_is_set_before_the_role_is_stored() -> None:
    old = await prepare_replacement()
    old.kubernetes.fail(Fault(refused(503, "Unavailable"), resource=PROVIDERS))
    with pytest.raises(UnavailableError):
        await old.work(SETTLED)
    assert old.status.role == "Active"

    await old.work(SETTLED)
    assert (old.status.role, read_annotations(old)) == ("Passive", {OWN})


@pytest.mark.parametrize("renamed", ["old", "new"])
async def test_a_displacement_is_reported_until_the_names_differ(renamed: str) -> None:
    site = RebuiltSite()
    clusters = {uid: await site.build(uid, a("www", BLUE)) for uid in ("old", "new")}
    old, new = clusters.values()
    await old.work(SETTLED)
    assert (old.status.displaced.ledger, old.status.displaced.by) == (hash_ledger("old"), hash_ledger("new"))

    clusters[renamed].settings = replace(clusters[renamed].settings, cluster_name="other")
    clusters[renamed].start()
    for cluster in (new, old):
        await cluster.work(SETTLED)
    assert (old.status.role, old.status.displaced, old.zone_condition()) == ("Passive", None, "True Programmed")


async def test_a_new_zone_keeps_naming_the_successor_when_the_annotation_goes() -> None:
    """The activation of another Zone removes it. This Zone's token must stay valid meanwhile."""
    site, new = await prepare_rebuild()
    put_provider(new, WHOLE)
    await apply(new, a("www", GREEN))
    before = new.status
    assert (before.active, before.displaced.by) == ("lab", hash_ledger("old"))

    put_provider(new)
    await new.work(SETTLED)
    assert (new.status, await site.values("www")) == (before, [BLUE])


async def test_a_replaced_cluster_leaves_a_new_zone_for_its_successor_to_create() -> None:
    site = Site()
    old = Cluster("old", site, "lab")
    put_provider(old, WHOLE)
    await old.edit_zone(activePassive=AUTOMATIC)
    await apply(old, a("www", BLUE))
    assert site.route53.zones == {}
    assert "another cluster has replaced this one. Apply this Zone in the active cluster" in old.zone_message()

    await site.add("new", a("www", GREEN), cluster_name="lab", activation="Automatic")
    await old.work(700)
    assert (len(site.route53.zones), old.status.displaced.by) == (1, hash_ledger("new"))
