"""What an applied RecordSet is warned about, from the API server's answer to the warning: caches, indexes and words."""

from typing import TYPE_CHECKING

import pytest

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.manifests import document
from tests.webhook.lookup.clusters import WARN, cluster, lookup, published, served, told, warnings
from tests.webhook.objects import changed, condition, creation, deletion, record_set
from tests.yardstick import Stopwatch
from webhook.routes import BY_PATH
from webhook.validators.snapshot import KnownRecordSet

if TYPE_CHECKING:
    from pydantic import JsonValue


async def test_who_delegates_is_told_whose_names_go_dark() -> None:
    [warning] = await warnings(cluster(published(document("name-below.yaml"))), creation(document("delegation.yaml")))
    assert "hides 1 record set from resolvers: A web.eu.example.com of RecordSet team-a/web-eu" in warning


async def test_who_publishes_below_a_delegation_is_told_that_nobody_sees_it() -> None:
    [warning] = await warnings(cluster(published(document("delegation.yaml"))), creation(document("name-below.yaml")))
    assert "Resolvers do not see web.eu.example.com here" in warning
    assert "by RecordSet team-b/eu-delegation" in warning


async def test_who_writes_a_child_zones_name_into_its_parent_is_told_where_it_belongs() -> None:
    child = served(metadata__namespace="team-a", metadata__name="eu", spec__domainName="eu.example.com")
    server = cluster(zones=(child,))
    [mine] = await warnings(server, creation(document("name-below.yaml")))
    other = changed(document("name-below.yaml"), metadata__namespace="dns-platform")
    [theirs] = await warnings(server, creation(other))
    assert "belongs to the Zone team-a/eu of eu.example.com" in mine
    assert "belongs to the Zone of eu.example.com" in theirs


async def test_a_name_below_a_wildcards_ends_its_answer() -> None:
    server = cluster(published(document("wildcard.yaml")))
    [warning] = await warnings(server, creation(document("name-under-wildcard.yaml")))
    assert (
        "the wildcard *.apps.example.com (RecordSet team-a/wild) no longer answers for shop.apps.example.com" in warning
    )


async def test_who_deletes_a_zone_is_told_what_still_delegates_to_it() -> None:
    servers: list[JsonValue] = ["ns1.example.net"]
    child = changed(
        served(metadata__namespace="team-b", metadata__name="eu", spec__domainName="eu.example.com"),
        status__nameServers=servers,
    )
    entry, review = BY_PATH["/warn-dns-appthrust-io-v1alpha1-zone"], deletion(child)
    async with lookup(cluster(published(document("delegation.yaml")), zones=(child,))) as asked:
        assert entry.delete is not None
        [warning] = entry.delete(review, await asked.gather(entry, review)).warnings
    assert warning.startswith("eu.example.com stays delegated to this Zone's name servers by RecordSet team-b/eu-deleg")


async def test_owners_of_names_that_one_may_not_use_are_not_told() -> None:
    server = cluster(published(document("wildcard.yaml")), patterns=("_acme-challenge.*",))
    [warning] = await warnings(server, creation(document("name-under-wildcard.yaml")))
    assert "*.apps.example.com no longer answers" in warning
    assert "team-a" not in warning


async def test_a_refused_record_set_hides_nothing() -> None:
    refused = changed(document("delegation.yaml"), status={"conditions": [condition("Accepted", "False", "Denied")]})
    assert not await warnings(cluster(refused), creation(document("name-below.yaml")))


@pytest.mark.parametrize(
    ("namespace", "reference", "told"),
    [
        ("team-a", {"namespace": "dns-platfrom", "name": "example-com"}, "Do you mean dns-platform/example-com?"),
        ("team-a", {"namespace": "dns-platform", "name": "exmple-com"}, "Do you mean dns-platform/example-com?"),
        (
            "stranger",
            {"namespace": "dns-platform", "name": "exmple-com"},
            "until it does. `kubectl dns zones --namespace stranger` lists",
        ),
        ("team-a", {"name": "example-com"}, "Zone team-a/example-com does not exist"),
    ],
)
async def test_a_mistyped_zone_is_told_at_once(namespace: str, reference: JsonObject, told: str) -> None:
    claim = record_set(metadata__namespace=namespace, spec__zoneRef=reference)
    [warning] = await warnings(cluster(), creation(claim))
    assert told in warning
    assert "if it is misspelt, delete this RecordSet and create it again" in warning


async def test_a_zone_that_was_applied_a_moment_ago_is_not_missed() -> None:
    async with lookup(cluster()) as asked:
        asked._client.seed(ZONES, served(metadata__namespace="team-a", metadata__name="new"))  # type: ignore[attr-defined]
        claim = record_set(
            metadata__namespace="team-a", spec__zoneRef={"name": "new"}, spec__provider__name="route53.dns.appthrust.io"
        )
        assert not await told(asked, creation(claim))


async def test_two_who_need_one_name_are_told_to_share_a_record_set() -> None:
    theirs = document("apex-txt.yaml", "google-verification")
    [warning] = await warnings(cluster(published(document("apex-txt.yaml", "spf"))), creation(theirs))
    assert "One RecordSet holds all values of a name and type; ask the owner of team-a/spf to add yours." in warning


@pytest.mark.slow
async def test_warnings_cost_less_than_a_millisecond_in_a_zone_of_ten_thousand() -> None:
    key, below = ObjectKey("dns-platform", "example-com"), RecordType.A
    many = [KnownRecordSet(ObjectKey("team-a", f"n{n}"), key, f"n{n}.eu", below, held=True) for n in range(10_000)]
    review, rule = creation(document("delegation.yaml")), WARN.create
    assert rule is not None
    async with lookup(cluster(), *many) as asked:
        assert "hides 10000 record sets" in (await told(asked, review))[0]
        least = float("inf")
        for _ in range(10):
            with Stopwatch() as watch:
                for _ in range(20):
                    rule(review, await asked.gather(WARN, review))
            least = min(least, watch.seconds / 20)
    assert least < 0.001
