"""The removal of other types meets aliases, routing groups, ExternalDNS's markers and shared zones."""

import pytest

from libdnsapi.api.dns.fields.adoptable import OtherType
from libdnsapi.api.meta import JsonObject
from libdnsapi.api.names import SHARED_TAG
from libdnsapi.testing.items import DOMAIN, a, cname, item, txt
from tests.libdnsapi.engine.zone.active_passive.clusters import Cluster, Site
from tests.route53_controller.members import alias_to

IPV6 = item("www", "AAAA", claim="ipv6", ttl=60, aaaa={"addresses": ["2001:db8::1"]})
MARKER = txt("aaaa-www", "heritage=external-dns,external-dns/owner=old")


def build_records(keys: str, target: str) -> list[JsonObject]:
    """Return an alias or a CNAME for each `TYPE` or `TYPE/IDENTIFIER`."""
    records = []
    for key in keys.split():
        type_, _, member = key.partition("/")
        record = (
            cname("www", target) if type_ == "CNAME" else item("www", type_, options=alias_to(f"{target}.", "ZELB"))
        )
        if member:
            record |= {"setIdentifier": member, "options": record.get("options", {}) | {"weight": 1}}
        records.append(record | {"recordSetName": f"{type_.lower()}{member}"})
    return records


async def list_keys(site: Site) -> str:
    found = [record for type_ in ("A", "AAAA", "CNAME") for record in await site.read("www", type_)]
    return " ".join("/".join(filter(None, record.key.set_key)) for record in found)


def list_removals(cluster: Cluster) -> list[OtherType]:
    offers = [entry.adoptable for entry in cluster.item_statuses() if entry.adoptable]
    return [other for offer in offers for other in offer.other_types or ()]


async def confirm_all(cluster: Cluster) -> None:
    offers = [cluster.status, *list_removals(cluster), *(entry.adoptable for entry in cluster.item_statuses())]
    await cluster.annotate(confirm_adoptions=",".join(offer.token for offer in offers if offer and offer.token))
    await cluster.work()


@pytest.mark.parametrize(
    ("old", "new", "left", "batches"),
    [
        ("A AAAA", "A", "A", 1),
        ("A AAAA", "CNAME", "CNAME", 1),
        ("CNAME", "A AAAA", "A AAAA", 1),
        ("A/x A/y AAAA/x AAAA/y", "A/x", "A/x A/y AAAA/y", 1),
        ("A/x A/y AAAA/x AAAA/y", "A/x A/y", "A/x A/y", 2),
        ("A/x AAAA", "A/x A/y", "A/x A/y", 1),
        ("A/y AAAA/y", "A/x A/y", "A/x A/y", 1),
        ("A AAAA/x AAAA/y", "A", "A", 1),
        ("A/x A/y AAAA/x", "CNAME/x CNAME/z", "CNAME/x CNAME/z", 1),
        ("CNAME/x CNAME/y", "A", "A", 1),
        ("A AAAA", "A/x", "A AAAA", 0),
        ("A/y AAAA", "A/x", "A/y AAAA", 0),
    ],
)
async def test_aliases_and_members_go_only_for_a_new_answer(old: str, new: str, left: str, batches: int) -> None:
    site = Site()
    await site.add("blue", *build_records(old, "blue.example.net"))
    green = await site.add("green", *build_records(new, "green.example.net"))
    assert bool(list_removals(green)) == bool(batches)
    site.route53.batches.clear()
    await confirm_all(green)
    assert (await list_keys(site), len(site.route53.batches)) == (left, 1 + batches)  # one is the activation
    assert set(green.causes().values()) == {"Programmed" if batches else "ProviderConflict"}
    assert not list_removals(green)


async def test_the_list_names_an_alias_that_would_lose_its_target() -> None:
    site = Site()
    await site.add("blue", a("www"), IPV6)
    await site.put(item("shop", "A", options=alias_to(f"www.{DOMAIN}.", site.zone_id)))
    green = await site.add("green", cname("www"))
    assert [other.type for other in list_removals(green) if f"shop.{DOMAIN}" in other.found] == ["A"]
    await confirm_all(green)
    assert (await list_keys(site), len(await site.read("shop", "A"))) == ("CNAME", 1)


@pytest.mark.parametrize(("is_listed", "left"), [(True, "A"), (False, "A AAAA")])
async def test_a_marked_record_goes_only_if_the_list_named_its_owner(is_listed: bool, left: str) -> None:
    site = Site()
    await site.add("blue", a("www"), IPV6, *[MARKER] * is_listed)
    green = await site.add("green", a("www"))
    assert [other.marker_owners for other in list_removals(green)] == [("old",) if is_listed else None]
    await site.put(MARKER)
    await confirm_all(green)
    assert (await list_keys(site), len(await site.read("aaaa-www", "TXT"))) == (left, 1)


async def test_a_shared_zone_needs_allow_adoption_and_its_clusters_do_not_fight() -> None:
    site = Site(tags={SHARED_TAG: "true"})
    blue, green = await site.add("blue", a("www"), IPV6, group=""), Cluster("green", site)
    await green.edit_zone(adoption={"hostedZoneId": site.zone_id})
    await green.publish(a("www"))
    assert not list_removals(green)
    await green.annotate(allow_adoption="true")
    await green.work()
    await confirm_all(green)
    assert await list_keys(site) == "A"
    for cluster in (blue, green):
        await cluster.compare()
        await cluster.work()
        assert await list_keys(site) == "A AAAA"


@pytest.mark.parametrize(("permitted", "left"), [("old", "A"), ("other", "A AAAA")])
async def test_in_a_shared_zone_the_permission_for_its_markers_is_enough(permitted: str, left: str) -> None:
    site = Site(tags={SHARED_TAG: "true"})
    await site.add("blue", a("www"), IPV6, group="")
    green = Cluster("green", site)
    await green.edit_zone(adoption={"hostedZoneId": site.zone_id})
    await green.annotate(allow_marker_adoption=f'{{"txtOwnerId": "{permitted}"}}')
    await green.publish(a("www", adoption={"enabled": True, "marker": {"txtOwnerId": "old"}}))

    if list_removals(green):
        await confirm_all(green)

    assert await list_keys(site) == left


async def test_a_passive_adoption_reports_the_alias_that_it_would_leave() -> None:
    site, (ipv4, ipv6) = Site(), build_records("A AAAA", "lb.example.net")
    await site.add("blue", ipv4, ipv6)
    green = await site.add("green", adopting := ipv4 | {"adoption": {"enabled": True}})
    await green.compare()
    assert [warning.reason for warning in green.item_status("a").warnings] == ["AliasLeftBehind"]
    await green.publish(adopting, ipv6)
    assert not green.item_status("a").warnings
