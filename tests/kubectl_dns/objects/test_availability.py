"""Which of the known Zones can have a name."""

import pytest

from kubectl_dns.objects.availability import KnownPlaces, Place
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.meta import ObjectKey

PROVIDER = ProviderRef(name="route53.dns.appthrust.io", version="v1alpha1")
KNOWN = KnownPlaces(
    [
        Place("example.com", ObjectKey("dns", "inside"), PROVIDER, private=True),
        Place("example.com", ObjectKey("dns", "follower"), PROVIDER, leader=ObjectKey("dns", "public")),
        Place("example.com", ObjectKey("dns", "public"), PROVIDER),
        Place("shop.example.com", ObjectKey("shop", "shop"), PROVIDER),
        Place("internal", ObjectKey("dns", "top"), PROVIDER),
    ]
)


@pytest.mark.parametrize(
    ("name", "zones"),
    [
        ("example.com", ["public", "inside"]),
        ("*.example.com", ["public", "inside"]),
        ("a.b.shop.example.com", ["shop", "inside"]),
        ("myshop.example.com", ["public", "inside"]),
        ("db.internal", ["top"]),
        ("myexample.com", []),
        ("com", []),
        ("", []),
    ],
)
def test_a_name_is_in_the_closest_public_and_private_zone(name: str, zones: list[str]) -> None:
    assert [place.zone.name for place in KNOWN.find_closest(name)] == zones


def test_without_a_grant_a_namespace_may_use_only_its_own_zones() -> None:
    assert [place.domain for place in KNOWN.list_usable("shop")] == ["shop.example.com"]
    assert KNOWN.list_usable("other") == []
