"""ExternalDNS's TXT markers: the list that a Zone's owner can ask for, and their removal."""

from libdnsapi.api.meta import JsonObject
from libdnsapi.testing.conformance.provider import ProviderSetup, TestedZone
from libdnsapi.testing.items import a, item

REQUEST = '{"txtOwnerId":"prod"}'
OURS, THEIRS = (f"heritage=external-dns,external-dns/owner={owner}" for owner in ("prod", "test"))


def texts(name: str, *values: str) -> JsonObject:
    """Return a TXT item with these values."""
    return item(name, "TXT", claim=f"{name}-txt", content={"ttl": 300, "txt": {"values": list(values)}})


class TestMarkers:
    """A zone that ExternalDNS has written."""

    async def test_markers_are_listed_and_only_those_of_one_owner_are_removed(self, provider: ProviderSetup) -> None:
        """Records stay, and so do the other values of a TXT record set."""
        world = await TestedZone.open(provider)
        staying = [a("www"), a("api"), texts("a-api", THEIRS)]
        shared = texts("www", "v=spf1 -all", OURS)
        for found in (*staying, shared, texts("a-www", OURS)):
            await world.stranger_puts(found)
        await world.annotate(list_markers=REQUEST, reconcile_request="1")
        await world.run()
        report = world.markers()
        assert report is not None
        assert (report.count, report.other_owners) == (2, ("test",))
        assert [(record.name, record.type) for record in report.unmanaged or ()] == [(f"www.{world.domain}", "A")]
        await world.check(*staying, shared, texts("a-www", OURS))

        await world.annotate(list_markers=None, remove_markers=REQUEST)
        await world.run()
        # Without ids or atomic batches, a failure could lose the other values.
        is_safe = provider.dialect.traits.atomic or bool((await world.standing())[world.written(shared).key].handles)
        await world.check(*staying, texts("www", "v=spf1 -all") if is_safe else shared)
        report = world.markers()
        assert report is not None
        assert report.count == report.kept_count == (0 if is_safe else 1)
