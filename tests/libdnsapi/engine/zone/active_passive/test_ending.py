"""What becomes of the receipts when their Zone is deleted, and its records are kept."""

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import NAMESPACES
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.engine.errors import Failure, ServiceError
from libdnsapi.engine.zone.plan.active_passive import pages as active_passive_pages
from libdnsapi.testing.interceptor import nothing
from libdnsapi.testing.items import DOMAIN, UNIT, a
from tests.libdnsapi.engine.zone.active_passive.clusters import BLUE, GREEN, PROVIDERS, RECORD, Cluster, fail
from tests.libdnsapi.engine.zone.active_passive.rebuilds import SETTLED, RebuiltSite


async def delete_and_retain(cluster: Cluster, seconds: float = 5) -> None:
    await cluster.set_items()
    await cluster.delete_unit()
    await cluster.work(seconds)


def has_ended(cluster: Cluster) -> bool:
    unit = cluster.kubernetes.read(ZONE_UNITS, UNIT)
    return unit is None or cluster.names.unit_finalizer not in unit["metadata"].get("finalizers", ())


def read_message(cluster: Cluster) -> str:
    (programmed,) = (condition for condition in cluster.unit.status.zone.conditions if condition.type == "Programmed")
    return programmed.message


@pytest.mark.parametrize("provider", PROVIDERS)
@pytest.mark.parametrize("restarts", [False, True])
async def test_no_page_stays_and_the_same_manifests_get_a_conflict(provider: str, *, restarts: bool) -> None:
    site = RebuiltSite(provider)
    old = await site.build("old", a("www"))
    if restarts:
        old.start()
    await delete_and_retain(old)
    assert (has_ended(old), await site.pages()) == (True, {})
    assert f"TXT record {RECORD}.{DOMAIN} stays" in old.events[-1].note

    new = await site.build("new", a("www", GREEN))
    assert (await site.values("www"), new.all_programmed()) == ([BLUE], {"www": "False ProviderConflict"})


async def test_the_pages_of_a_shared_zone_go_although_the_class_cannot_delete_it() -> None:
    site = RebuiltSite(zoneDeletionPolicy="Delete", tags={SHARED_TAG: "true"})
    old = await site.build("old", a("www"))
    assert await site.pages()
    await delete_and_retain(old)
    assert (has_ended(old), await site.pages(), await site.values("www")) == (True, {}, [BLUE])


@pytest.mark.parametrize("field", [None, {"activation": "Manual"}])
async def test_the_pages_go_if_the_field_changes_together_with_the_deletion(field: dict | None) -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"))
    await old.edit_zone(activePassive=field)
    await delete_and_retain(old)
    assert (has_ended(old), await site.pages()) == (True, {})


async def test_pages_that_were_not_read_back_go_too(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(active_passive_pages, "RECEIPTS_A_PAGE", 1)
    site = RebuiltSite("ids")
    old = await site.build("old")

    async def delete_after_first_page(call: str) -> None:
        if call == "submit" and await site.pages():
            old.calls.after = nothing
            await old.set_items()
            await old.delete_unit()

    old.calls.after = delete_after_first_page
    await old.publish(a("www"), a("api"), a("shop"))
    assert (has_ended(old), await site.pages()) == (True, {})


@pytest.mark.parametrize("has_noticed", [False, True])
async def test_a_replaced_ledger_leaves_the_pages_to_its_successor(*, has_noticed: bool) -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"))
    new = await site.prepare("new")
    await new.step()
    pages = await site.pages()
    if has_noticed:
        await old.work(SETTLED)
    await delete_and_retain(old)
    assert pages
    assert (has_ended(old), await site.pages()) == (True, pages)


@pytest.mark.parametrize("call", ["submit", "read_txt"])
@pytest.mark.parametrize("failure", [Failure.UNAVAILABLE, Failure.ACCESS_DENIED])
async def test_the_deletion_waits_until_the_provider_works_again(call: str, failure: Failure) -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"))
    old.calls.before = fail(call, failure)
    await delete_and_retain(old, SETTLED)
    assert not has_ended(old)
    assert read_message(old).startswith("Deletion waits until the receipts are deleted. No; ")
    old.calls.before = nothing
    await old.work(600)
    assert (has_ended(old), await site.pages()) == (True, {})


@pytest.mark.parametrize("is_mended", [True, False])
async def test_without_an_identity_the_zone_names_both_ways_out(*, is_mended: bool) -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"))
    old.put_identity(ready="False")
    await delete_and_retain(old)
    assert "Fix that, or remove the provider controller's finalizer" in read_message(old)
    if is_mended:
        old.put_identity()
    else:
        await old.edit(ZONE_UNITS, UNIT, {"metadata": {"finalizers": None}})
    await old.work(5)
    assert (has_ended(old), bool(await site.pages())) == (True, not is_mended)


async def test_the_deletion_waits_for_the_end_of_a_pause() -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"))
    await old.annotate(paused="true")
    await delete_and_retain(old, SETTLED)
    assert "paused: its deletion waits, because its receipts" in read_message(old)
    assert await site.pages()
    await old.annotate(paused=None)
    await old.work(5)
    assert (has_ended(old), await site.pages()) == (True, {})


@pytest.mark.parametrize(("failure", "ends"), [(Failure.ACCESS_DENIED, True), (Failure.UNAVAILABLE, False)])
async def test_a_terminating_namespace_does_not_wait_for_lost_credentials(failure: Failure, *, ends: bool) -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"))
    metadata = {"name": UNIT.namespace, "deletionTimestamp": old.clock.now().isoformat(), "finalizers": ["kubernetes"]}
    old.put(NAMESPACES, {"metadata": metadata})
    old.calls.before = fail("submit", failure)
    await delete_and_retain(old, SETTLED)
    warnings = [event for event in old.events if "Delete the TXT records _dnsapi-active-_" in event.note]
    assert (has_ended(old), bool(warnings)) == (ends, ends)


async def test_a_zone_without_receipts_ends_without_its_provider() -> None:
    site = RebuiltSite()
    old = await site.build("old", a("www"), field={"group": "prod"})

    async def refuse(_: str) -> None:
        raise ServiceError(Failure.ACCESS_DENIED, "no")

    old.calls.before = refuse
    old.start()
    await delete_and_retain(old)
    assert has_ended(old)
