"""The life of a full page of receipts, through the engine and a provider's real dialect and service."""

from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta

from libdnsapi.api.dns.zoneunit import ZONE_UNITS
from libdnsapi.api.meta import JsonObject
from libdnsapi.engine.adapter import RecordSet
from libdnsapi.engine.zone.model.active_passive_receipts import is_page, read_page
from libdnsapi.engine.zone.model.active_passive_roles import hash_ledger
from libdnsapi.testing.conformance import ProviderSetup, TestedZone
from libdnsapi.testing.items import UNIT, a

GROUP = "main"
LONGEST_TEXT = 2048
"""The lowest limit for a TXT value that a provider has documented: Cloudflare's. The emulators check the others."""


async def check_full_page(
    provider: ProviderSetup, adopt: Callable[[str], JsonObject] | None = None, *, size: int = 80, rebuilt_pages: int = 1
) -> None:
    """Write a page of `size` receipts, replace it in two rebuilt clusters, and delete it.

    `adopt` turns the zone's id into the `spec.adoption` of the last cluster. `rebuilt_pages` is the number of pages
    after each rebuild.
    """
    first = await _build_cluster(provider, _build_items("192.0.2.1", size))
    assert await _count_receipts(first, pages=1) == (size, 0)

    half = size // 2
    second = await _build_cluster(provider, _build_items("192.0.2.2", half))
    assert second.zone_id == first.zone_id
    assert await _count_receipts(second, pages=rebuilt_pages) == (half, half)

    adoption = adopt(first.zone_id) if adopt else None
    third = await _build_cluster(replace(provider, adoption=adoption), _build_items("192.0.2.3", size))
    assert third.zone_id == first.zone_id
    assert await _count_receipts(third, pages=rebuilt_pages) == (size, 0)

    # The provider's spelling of the page must not look like drift.
    third.start()
    third.forget_calls()
    await _settle(third)
    assert not third.service.writes

    await _set_activation(third, "Manual")
    await _settle(third)
    assert await _read_pages(third) == []


async def count_pages_of_rebuild(before: ProviderSetup, after: ProviderSetup, records: int) -> tuple[int, int]:
    """Return the number of pages before and after a rebuild, which must get all records back."""
    first = await _build_cluster(before, _build_items("192.0.2.1", records))
    first_pages = len(await _read_pages(first))
    second = await _build_cluster(after, _build_items("192.0.2.2", records))
    return first_pages, len(await _read_pages(second))


def _build_items(address: str, count: int) -> list[JsonObject]:
    return [a(f"host-{number}", address) for number in range(count)]


async def _build_cluster(provider: ProviderSetup, items: list[JsonObject]) -> TestedZone:
    cluster = await TestedZone.begin(provider, cluster_name="lab")
    await _set_activation(cluster, "Automatic")
    await cluster.set_items(*items)
    await _settle(cluster)
    cluster.check_programmed(*items)
    standing = await cluster.standing()
    for wanted in map(cluster.written, items):
        assert standing[wanted.key].values == wanted.values
    return cluster


async def _set_activation(cluster: TestedZone, activation: str) -> None:
    field = {"group": GROUP, "activation": activation}
    await cluster.edit(ZONE_UNITS, UNIT, {"spec": {"zone": {"activePassive": field}}})


async def _settle(cluster: TestedZone) -> None:
    """Work for three minutes. `run` would not end, because the role is read each minute."""
    end = cluster.clock.now() + timedelta(minutes=3)
    for _ in range(200):
        wait = await cluster.step()
        if wait is None or cluster.clock.now() + wait > end:
            return
        cluster.clock.jump(wait)
    raise AssertionError("the controller does not rest")


async def _read_pages(cluster: TestedZone) -> list[RecordSet]:
    standing = await cluster.standing()
    return [found for key, found in standing.items() if is_page(key.name, GROUP, cluster.domain)]


async def _count_receipts(cluster: TestedZone, *, pages: int) -> tuple[int, int]:
    """Return how many own and inherited receipts the zone has. It must have so many pages."""
    record_sets = await _read_pages(cluster)
    assert len(record_sets) == pages
    for record_set in record_sets:
        (text,) = record_set.values
        assert len(text) <= LONGEST_TEXT
    receipts = read_page(record_sets, hash_ledger(cluster.unit.metadata.uid))
    return len(receipts.own), len(receipts.inherited)
