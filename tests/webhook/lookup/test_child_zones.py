"""What admission says about child Zones: their visibility, `ns.fromZone`, and the order of their deletion."""

import pytest
from pydantic import JsonValue

from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, JsonObject
from tests.manifests import document
from tests.webhook.lookup.clusters import HELD, SERVED, cluster, lookup, published, served, warnings
from tests.webhook.objects import changed, creation, deletion, zone_unit
from webhook.routes import BY_PATH

PUBLIC: JsonObject = SERVED | {"nameServers": ["ns.child.example.net"]}
PRIVATE: JsonObject = SERVED | {"visibility": "Private"}
DELETED = "2026-01-01T00:00:00Z"


def child(status: JsonObject = PUBLIC, **changes: JsonValue) -> JsonObject:
    named = {"metadata__namespace": "team-b", "metadata__name": "eu", "spec__domainName": "eu.example.com"}
    return served(status=status, **(named | changes))


def following(owner: str = "team-b", **reference: JsonValue) -> JsonObject:
    body: JsonObject = {"fromZone": {"name": "eu", **reference}}
    return changed(document("delegation.yaml"), metadata__namespace=owner, spec__ns=body)


@pytest.mark.parametrize(
    ("above", "below", "count"),
    [
        (PUBLIC, PUBLIC, 1),
        (PRIVATE, PRIVATE, 1),
        (PUBLIC, PRIVATE, 0),
        (PRIVATE, PUBLIC, 0),
        (PUBLIC, HELD, 0),
        (HELD, PUBLIC, 0),
    ],
)
async def test_a_name_belongs_only_to_a_zone_that_is_known_to_have_the_same_visibility(
    above: JsonObject, below: JsonObject, count: int
) -> None:
    parent = served(metadata__namespace="team-a", metadata__name="parent", status=above)
    claim = changed(document("name-below.yaml"), spec__zoneRef={"name": "parent"})
    assert len(await warnings(cluster(zones=(parent, child(below))), creation(claim))) == count


@pytest.mark.parametrize("status", [PRIVATE, HELD], ids=["private", "not known yet"])
async def test_a_second_zone_of_a_domain_causes_no_warning(status: JsonObject) -> None:
    twin = served(metadata__namespace="team-a", metadata__name="twin", status=status)
    claim = changed(document("name-below.yaml"), metadata__name="inner", spec__zoneRef={"name": "twin"})
    assert not await warnings(cluster(published(document("name-below.yaml")), zones=(twin,)), creation(claim))


@pytest.mark.parametrize(
    ("zones", "claim", "told"),
    [
        ((), following(), []),
        ((child(),), following(), []),
        ((child(PRIVATE),), following(), ["is private and needs no delegation"]),
        ((child(spec__domainName="us.example.com"),), following(), ["but this RecordSet delegates eu.example.com"]),
        ((child(PRIVATE),), following("team-a", namespace="team-b"), []),
    ],
    ids=["not there yet", "fits", "private", "another domain", "of another namespace"],
)
async def test_who_names_an_unfit_child_of_their_namespace_is_told(
    zones: tuple[JsonObject, ...], claim: JsonObject, told: list[str]
) -> None:
    found = await warnings(cluster(zones=zones), creation(claim))
    assert all(text in warning for text, warning in zip(told, found, strict=True))


async def test_who_deletes_a_child_is_told_that_its_delegation_is_withdrawn() -> None:
    entry, review = BY_PATH["/warn-dns-appthrust-io-v1alpha1-zone"], deletion(child())
    async with lookup(cluster(published(following()), zones=(child(),))) as asked:
        assert entry.delete is not None
        [warning] = entry.delete(review, await asked.gather(entry, review)).warnings
    assert warning.startswith("The delegation of eu.example.com by RecordSet team-b/eu-delegation is withdrawn")


@pytest.mark.parametrize(
    ("claim", "has_zone", "allowed"),
    [
        (published(following()), True, False),
        (published(following()), False, True),
        (following(), True, True),
        (published(document("delegation.yaml")), True, True),
        (published(following("team-a", namespace="team-b")), True, True),
    ],
    ids=["followed", "Zone released", "withdrawn", "plain name servers", "named without the right"],
)
async def test_a_deleted_namespace_keeps_a_ledger_that_a_delegation_follows(
    claim: JsonObject, *, has_zone: bool, allowed: bool
) -> None:
    server = cluster(claim, zones=(child(),))
    server.seed(NAMESPACES, {"metadata": {"name": "team-b", "deletionTimestamp": DELETED, "finalizers": ["a/b"]}})
    reference: JsonObject = {"namespace": "team-b", "name": "eu"}
    unit = zone_unit(metadata__namespace="team-b", metadata__name="eu", spec__zone__ref=reference)
    entry, review = BY_PATH["/validate-dns-appthrust-io-v1alpha1-zoneunit"], deletion(unit)
    async with lookup(server) as asked:
        if not has_zone:
            await server.delete(ZONES, review.key)
        assert entry.delete is not None
        assert entry.delete(review, await asked.gather(entry, review)).allowed is allowed


@pytest.mark.parametrize(("role", "is_told"), [("Active", True), ("Passive", False), ("Unknown", False)])
async def test_only_an_active_child_is_said_to_lose_its_delegation(role: str, is_told: bool) -> None:
    zone = child(PUBLIC | {"activePassive": {"role": role}})
    entry, review = BY_PATH["/warn-dns-appthrust-io-v1alpha1-zone"], deletion(zone)
    async with lookup(cluster(published(following()), zones=(zone,))) as asked:
        assert ("is withdrawn" in str(entry.delete(review, await asked.gather(entry, review)).warnings)) is is_told


@pytest.mark.parametrize(
    ("provider", "domain", "is_told"),
    [("azure", "eu", True), ("bridge", "eu", True), ("google", "eu", False), ("azure", "us", False)],
)
async def test_who_asks_for_a_ds_that_can_never_come_is_told(provider: str, domain: str, is_told: bool) -> None:
    zone = changed(child(spec__domainName=f"{domain}.example.com"), spec__provider__name=f"{provider}.dns.appthrust.io")
    body: JsonObject = {"fromZone": {"namespace": "team-b", "name": "eu"}}
    claim = changed(following("dns-platform"), spec__type="DS", spec__rdata=body)
    del claim["spec"]["ns"]

    found = await warnings(cluster(zones=(zone,)), creation(claim))

    assert ["Write the DS into spec.rdata.values" in warning for warning in found] == [True] * is_told
