"""ExternalDNS's settings for Cloudflare become options of its records, and of no others."""

from dataclasses import replace
from typing import Any

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.names import CLOUDFLARE_PROVIDER
from libdnsapi.sources.objects.annotations import Annotations
from libdnsapi.sources.objects.cloudflare import CloudflareOptions
from libdnsapi.sources.objects.endpoints import read_options
from libdnsapi.sources.pipelines.routing import ZonePlacement
from tests.libdnsapi.sources.pipelines.deployments import warnings
from tests.libdnsapi.sources.pipelines.zones import pipeline, zone
from tests.libdnsapi.sources.records.addresses import LIVE, after, ingress
from tests.libdnsapi.sources.records.contents import PLACEMENT, endpoint, merged
from tests.sources_controller.world import INGRESSES, World

ZONE = replace(zone("example.com"), provider=ProviderRef(name=CLOUDFLARE_PROVIDER, version="v1alpha1"))
AT_CLOUDFLARE = ZonePlacement(pipeline("main", ZONE), ZONE)
PROXIED = CloudflareOptions(proxied=True)
A = {"a": {"addresses": ["192.0.2.1"]}}
REFUSAL = {"status": "False", "reason": "ProviderInvalidRequest", "observedGeneration": 1}
REFUSED = {"conditions": [LIVE["conditions"][0] | REFUSAL]}
UNFIT = [{"cloudflare_record_comment": "c" * 130}, {"cloudflare_tags": "a=b"}, {"ttl": "30"}]


def wish(**annotations: str) -> CloudflareOptions:
    named = {
        f"external-dns.alpha.kubernetes.io/cloudflare-{name.replace('_', '-')}": text
        for name, text in annotations.items()
    }
    options, findings = read_options(Annotations(named))
    assert findings == ()
    return options.cloudflare


def at_cloudflare(world: World) -> None:
    world.zone("example.com", provider=CLOUDFLARE_PROVIDER)
    world.cluster_provider("main", "example-com")


def test_annotations_are_read() -> None:
    assert wish(proxied="true") == PROXIED
    assert wish(record_comment=" shop ", tags="team:web, env:prod") == CloudflareOptions(
        None, "shop", ("team:web", "env:prod")
    )


@pytest.mark.parametrize(
    ("own", "default", "expected"),
    [
        (CloudflareOptions(), CloudflareOptions(), {"ttl": 300, **A}),
        (PROXIED, CloudflareOptions(), {**A, "options": {"ttl": "Auto", "proxied": True}}),
        (CloudflareOptions(), PROXIED, {**A, "options": {"ttl": "Auto", "proxied": True}}),
        (CloudflareOptions(proxied=False), PROXIED, {"ttl": 300, **A}),
        (
            CloudflareOptions(comment="x"),
            CloudflareOptions(tags=("a:b",)),
            {"ttl": 300, **A, "options": {"comment": "x", "tags": ["a:b"]}},
        ),
    ],
)
def test_an_object_wins_over_its_pipeline(
    own: CloudflareOptions, default: CloudflareOptions, expected: dict[str, Any]
) -> None:
    placement = replace(AT_CLOUDFLARE, pipeline=replace(AT_CLOUDFLARE.pipeline, cloudflare=default))
    assert merged(endpoint("A", "192.0.2.1", cloudflare=own), placement=placement)[0] == {"A": expected}


def test_text_records_are_never_proxied() -> None:
    assert "options" not in merged(endpoint("TXT", "hello", cloudflare=PROXIED), placement=AT_CLOUDFLARE)[0]["TXT"]


def test_other_providers_get_no_such_options() -> None:
    assert merged(endpoint("A", "192.0.2.1", cloudflare=PROXIED), placement=PLACEMENT)[0] == {"A": {"ttl": 300, **A}}


def test_a_host_name_stands_at_the_apex() -> None:
    found, reasons = merged(endpoint("CNAME", "lb.example.net"), name="@", placement=AT_CLOUDFLARE)
    assert found == {"CNAME": {"ttl": 300, "cname": {"target": "lb.example.net"}}}
    assert reasons == []


@pytest.mark.parametrize(
    ("own", "default", "expected"),
    [
        (1, 300, {**A, "options": {"ttl": "Auto"}}),
        (None, 1, {**A, "options": {"ttl": "Auto"}}),
        (120, 1, {**A, "ttl": 120}),
    ],
)
def test_a_ttl_of_one_means_auto_at_cloudflare_only(own: int | None, default: int, expected: dict[str, Any]) -> None:
    at_cloudflare, elsewhere = (
        replace(one, pipeline=replace(one.pipeline, ttl=default)) for one in (AT_CLOUDFLARE, PLACEMENT)
    )
    asked = endpoint("A", "192.0.2.1", ttl=own)

    assert merged(asked, placement=at_cloudflare)[0] == {"A": expected}
    assert merged(asked, placement=elsewhere)[0] == {"A": {**A, "ttl": own or default}}


@pytest.mark.parametrize(
    ("own", "options", "is_changed"),
    [
        (CloudflareOptions(comment="c" * 130), {"comment": "c" * 100}, True),
        (CloudflareOptions(comment="one\r\ntwo"), {"comment": "one two"}, True),
        (CloudflareOptions(comment="é  " + "c" * 97), {"comment": "é  " + "c" * 97}, False),
        (
            CloudflareOptions(tags=("a=b", "a b:c", ":c", "n" * 33, "a:" + "v" * 101, "ü:x y")),
            {"tags": ["ü:x y"]},
            True,
        ),
        (CloudflareOptions(tags=tuple(map(str, range(21)))), {"tags": [*map(str, range(20))]}, True),
    ],
)
def test_a_comment_or_tag_that_does_not_fit_never_blocks_the_address(
    own: CloudflareOptions, options: dict[str, Any], *, is_changed: bool
) -> None:
    found, reasons = merged(endpoint("A", "192.0.2.1", cloudflare=own), placement=AT_CLOUDFLARE)
    assert (found, reasons) == ({"A": {"ttl": 300, **A, "options": options}}, ["OptionAdjusted"] * is_changed)


@pytest.mark.parametrize(("asked", "ttl"), [(30, 60), (604800, 86400)])
def test_a_ttl_outside_of_cloudflares_range_becomes_the_nearest(asked: int, ttl: int) -> None:
    found = merged(endpoint("A", "192.0.2.1", ttl=asked), placement=AT_CLOUDFLARE)
    assert found == ({"A": {"ttl": ttl, **A}}, ["OptionAdjusted"])


async def test_tags_that_the_plan_refuses_are_left_out_until_they_are_edited(world: World) -> None:
    def options() -> object:
        return world.record_sets()[0]["spec"].get("options")

    at_cloudflare(world)
    await world.start()
    await after(world, (INGRESSES, ingress(cloudflare_tags="team:web")), minutes=0)
    assert options() == {"tags": ["team:web"]}

    (made,) = world.record_sets()
    await after(world, (RECORD_SETS, made | {"status": REFUSED}), minutes=0)
    assert (options(), warnings(world).count("TagsRefused")) == (None, 1)

    await after(world, (INGRESSES, ingress(address="192.0.2.8", cloudflare_tags="team:web")), minutes=0)
    assert (options(), world.records()) == (None, {"apps/www A": ["192.0.2.8"]})
    await after(world, (INGRESSES, ingress(cloudflare_tags="team:shop")), minutes=0)
    assert options() == {"tags": ["team:shop"]}


@pytest.mark.parametrize("unfit", UNFIT)
async def test_a_new_name_is_published_despite_an_unfit_setting(world: World, unfit: dict[str, str]) -> None:
    at_cloudflare(world)
    await world.start()
    await after(world, (INGRESSES, ingress(**unfit)), minutes=0)
    assert world.records() == {"apps/www A": ["192.0.2.7"]}
    assert "OptionAdjusted" in warnings(world)


@pytest.mark.parametrize("status", [LIVE, REFUSED | {"provider": {"data": {"records": [{"id": "0" * 32}]}}}])
@pytest.mark.parametrize("unfit", UNFIT)
async def test_a_published_record_follows_its_address_despite_an_unfit_setting(
    world: World, status: dict[str, Any], unfit: dict[str, str]
) -> None:
    at_cloudflare(world)
    world.put(INGRESSES, ingress())
    await world.start()
    await after(world, (RECORD_SETS, world.record_sets()[0] | {"status": status}), minutes=0)
    await after(world, (INGRESSES, ingress(address="192.0.2.8", **unfit)), minutes=0)
    assert world.records() == {"apps/www A": ["192.0.2.8"]}
    assert "OptionAdjusted" in warnings(world)


async def test_a_published_record_loses_refused_tags(world: World) -> None:
    at_cloudflare(world)
    world.put(INGRESSES, ingress(cloudflare_tags="team:web"))
    await world.start()
    status = REFUSED | {"provider": {"data": {"records": [{"id": "0" * 32}]}}}
    await after(world, (RECORD_SETS, world.record_sets()[0] | {"status": status}), minutes=0)
    assert "options" not in world.record_sets()[0]["spec"]
