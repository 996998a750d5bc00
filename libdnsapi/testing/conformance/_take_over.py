"""Record sets of another tool that are overwritten, taken over by ExternalDNS's marker, or only compared."""

from datetime import timedelta

import pytest

from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.items import a, leaving, txt

OVERWRITE: JsonObject = {"enabled": True, "whenMissing": "Create", "whenDifferent": "Overwrite"}
BY_MARKER: JsonObject = {**OVERWRITE, "marker": {"txtOwnerId": "prod"}}
PREVIEW: JsonObject = {**BY_MARKER, "preview": True}
THEIRS = a("www", "198.51.100.9")


def marker(name: str, owner: str = "prod") -> JsonObject:
    """Return the item of a TXT record as ExternalDNS writes it."""
    return txt(name, f"heritage=external-dns,external-dns/owner={owner},external-dns/resource=ingress/app/www")


async def _zone_with(provider: ProviderSetup, *items: JsonObject) -> TestedZone:
    world = await TestedZone.open(provider)
    await world.annotate(allow_adoption="true")
    for item in items:
        await world.stranger_puts(item)
    world.forget_calls()
    return world


async def _has_other_ttl(world: TestedZone, item: JsonObject) -> bool:
    """Return True if the provider has adjusted the TTL. A takeover that overwrites then sends the TTL once."""
    wanted = world.written(item)
    return not world.provider.keeps_ttl and (await world.standing())[wanted.key].ttl != wanted.ttl


def _tokens(world: TestedZone) -> str:
    return ",".join(status.adoptable.token for status in world.item_statuses() if status.adoptable)


class TestTakeOver:
    """Tests the adoption options `whenDifferent`, `marker` and `preview`, which work with every provider."""

    async def test_a_record_set_that_differs_is_overwritten_and_the_event_has_its_content(
        self, provider: ProviderSetup
    ) -> None:
        """An overwritten record set is managed like any other, and an Event shows its old content."""
        world = await _zone_with(provider, THEIRS)
        world.claim("www")
        await world.set_items(a("www", adoption=OVERWRITE))
        await world.run()
        await world.check(a("www"))
        world.check_programmed(a("www"))
        (event,) = (event for event in world.events if event.reason == "ExternalResourceOverwritten")
        assert "198.51.100.9" in event.note

        await world.set_items(leaving(a("www", generation=2, adoption=OVERWRITE)))
        await world.run()
        await world.check()

    @pytest.mark.parametrize("name", ["a-www", "www"])
    async def test_a_marked_record_set_is_taken_over_without_a_change(self, provider: ProviderSetup, name: str) -> None:
        """A marker in either of ExternalDNS's formats permits a takeover, and is deleted with the record set."""
        world = await _zone_with(provider, a("www"), marker(name))
        await world.set_items(a("www", adoption=BY_MARKER))
        await world.run()
        world.check_programmed(a("www"))
        assert world.service.calls["submit"] == int(await _has_other_ttl(world, a("www")))

        await world.set_items(leaving(a("www", generation=2, adoption=BY_MARKER)))
        await world.run()
        await world.check()

    @pytest.mark.parametrize(
        "markers",
        [(), (marker("a-www", "staging"),), (marker("a-www", "staging"), marker("www")), (marker("aaaa-www"),)],
        ids=["none", "another owner", "the newer one decides", "another type"],
    )
    async def test_an_equal_record_set_without_the_owners_marker_is_left_alone(
        self, provider: ProviderSetup, markers: tuple[JsonObject, ...]
    ) -> None:
        """A record set without the owner's marker is neither adopted nor deleted with the RecordSet."""
        world = await _zone_with(provider, a("www"), *markers)
        await world.set_items(a("www", adoption=BY_MARKER))
        await world.run()
        assert world.programmed("www") == "False ExternalResourceNotMarked"
        await world.set_items(leaving(a("www", adoption=BY_MARKER)))
        await world.run()
        await world.check(a("www"), *markers)

    @pytest.mark.parametrize("retained", [False, True])
    async def test_a_marker_that_a_record_set_wrote_proves_nothing(
        self, provider: ProviderSetup, *, retained: bool
    ) -> None:
        """A marker that dnsapi wrote allows no takeover, even after a restart."""
        world = await _zone_with(provider, THEIRS)
        await world.set_items(marker("a-www"))
        await world.run()
        await world.set_items(a("www", adoption=BY_MARKER), *(() if retained else (marker("a-www"),)))
        world.start()
        await world.pass_time(timedelta(minutes=30))
        assert world.programmed("www") == "False ExternalResourceNotMarked"
        await world.check(THEIRS, marker("a-www"))

    async def test_a_marker_is_read_again_before_it_counts(self, provider: ProviderSetup) -> None:
        """A takeover reads the TXT marker again, because its owner may have changed since the last comparison."""
        world = await _zone_with(provider, a("www"), marker("a-www"))
        await world.pass_time(timedelta(minutes=15))
        await world.stranger_puts(marker("a-www", "staging"))
        await world.set_items(a("www", adoption=BY_MARKER))
        await world.run()
        assert world.programmed("www") == "False ExternalResourceNotMarked"

    async def test_the_zones_owner_can_confirm_the_takeover_of_equal_and_different_record_sets(
        self, provider: ProviderSetup
    ) -> None:
        """A confirmation needs neither `adoption` nor a marker, and its result outlasts it."""
        world = await _zone_with(provider, THEIRS, a("mail"))
        await world.set_items(a("www"), a("mail", adoption=BY_MARKER))
        await world.run()
        await world.check(THEIRS, a("mail"))
        await world.annotate(confirm_adoptions=_tokens(world))
        await world.run()
        await world.annotate(confirm_adoptions=None)
        await world.pass_time(timedelta(minutes=15))
        await world.check(a("www"), a("mail"))
        world.check_programmed(a("www"), a("mail"))

    @pytest.mark.parametrize("change", ["record", "marker", "wish"])
    async def test_a_confirmation_counts_only_for_what_was_shown(self, provider: ProviderSetup, change: str) -> None:
        """The record set and its markers are read again before a confirmed takeover."""
        world = await _zone_with(provider, THEIRS)
        await world.set_items(a("www"))
        await world.run()
        shown = _tokens(world)
        there = {"record": [a("www", "198.51.100.8")], "marker": [THEIRS, marker("a-www")], "wish": [THEIRS]}[change]
        if change == "wish":
            await world.set_items(a("www", "192.0.2.66", generation=2))
        else:
            await world.stranger_puts(there[-1])
        await world.annotate(confirm_adoptions=shown)
        await world.run()
        await world.check(*there)
        assert _tokens(world) not in {"", shown}

    async def test_a_preview_says_what_would_happen_and_neither_writes_nor_deletes(
        self, provider: ProviderSetup
    ) -> None:
        """A preview only reports its result. Each record in this test is named after the expected result."""
        marked = (a("adopt"), a("correct", ttl=600), a("overwrite", "198.51.100.9"))
        there = (*marked, *(marker(f"a-{item['name']}") for item in marked), a("other"))
        world = await _zone_with(provider, *there)
        names = ("adopt", "correct", "overwrite", "create", "other")
        await world.set_items(*(a(name, adoption=PREVIEW) for name in names))
        await world.pass_time(timedelta(minutes=15))
        assert [world.programmed(name) for name in names] == [
            "False WouldCorrect" if await _has_other_ttl(world, marked[0]) else "False WouldAdopt",
            *(f"False Would{name.capitalize()}" for name in names[1:-1]),
            "False ExternalResourceNotMarked",
        ]
        assert world.aggregate() == "True Programmed"

        await world.set_items(*(leaving(a(name, generation=2, adoption=PREVIEW)) for name in names))
        await world.run()
        assert all(status.deletion_completed and status.provider is None for status in world.item_statuses())
        assert not world.service.calls["submit"]
        await world.check(*there)

    async def test_the_end_of_a_preview_does_what_it_said(self, provider: ProviderSetup) -> None:
        """When an item stops being a preview, it takes the record set over."""
        world = await _zone_with(provider, THEIRS, marker("a-www"))
        await world.set_items(a("www", adoption=PREVIEW))
        await world.run()
        await world.set_items(a("www", generation=2, adoption=BY_MARKER))
        await world.run()
        await world.check(a("www"), marker("a-www"))
        world.check_programmed(a("www"))
