"""The largest source objects: their work grows with their size, and past a limit their records stay."""

import hashlib

import pytest

from libdnsapi.api.externaldns.dnsendpoint import DNSEndpoint
from libdnsapi.dns._endpoint_entries import digests
from libdnsapi.dns._hostnames import canonical
from tests.sources_controller.world import DNS_ENDPOINTS, INGRESSES, PREFIX, Document, World
from tests.yardstick import Stopwatch, least_seconds

LONG_LABEL = "".join(chr(0x4E00 + number) for number in range(240))


def address(number: int) -> str:
    return f"10.0.{number >> 8}.{number & 255}"


def addresses(count: int) -> str:
    return ",".join(map(address, range(count)))


def names(count: int, first: str = "h") -> str:
    return ",".join(f"{first}{number}.example.net" for number in range(count))


def metadata(annotations: dict[str, str]) -> Document:
    return {"name": "x", "namespace": "apps", "annotations": {PREFIX + key: text for key, text in annotations.items()}}


def ingress(**annotations: str) -> Document:
    return {"metadata": metadata(annotations), "spec": {"rules": [{"host": "x.example.com"}]}}


def dns_endpoint(entries: list[Document], **annotations: str) -> Document:
    return {"metadata": metadata(annotations), "spec": {"endpoints": entries}}


def entry(number: int, **fields: object) -> Document:
    return {"dnsName": f"h{number}.example.net", "recordType": "A", "targets": [address(number)], **fields}


@pytest.mark.slow
async def test_a_typo_in_each_of_thousands_of_entries_is_reported_soon(world: World) -> None:
    world.install(DNS_ENDPOINTS)
    world.put(DNS_ENDPOINTS, dns_endpoint([entry(number, recordType="a") for number in range(3000)]))

    with Stopwatch() as watch:
        await world.start()

    assert world.events() == [("DNSEndpoint/x", "RecordTypeNotSupported")] * 25
    assert watch.seconds < 2


async def test_many_names_share_the_work_for_their_targets(world: World) -> None:
    world.put(INGRESSES, ingress(hostname=names(1000), target=addresses(1500)))

    with Stopwatch() as watch:
        await world.start()

    assert ("Ingress/x", "NoPipeline") in world.events()
    assert watch.seconds < 2


def test_a_long_annotation_is_hashed_once_and_the_digests_are_those_of_earlier_releases() -> None:
    comment = "é'" + "x" * 250_000
    source = DNSEndpoint.model_validate(dns_endpoint([entry(number) for number in range(2000)], comment=comment))
    written = ascii(source.spec.endpoints[7].model_dump(exclude_defaults=True))
    text = ascii(("x", [(PREFIX + "comment", comment)], [written]))

    assert digests(source)[7] == hashlib.sha256(text.encode()).hexdigest()[:16]
    assert least_seconds(lambda: digests(source), 0.2) < 0.2


def test_a_label_that_is_too_long_is_not_encoded() -> None:
    long_names = [f"{LONG_LABEL}{number}" for number in range(350)]

    assert list(map(canonical, long_names)) == long_names
    assert least_seconds(lambda: list(map(canonical, long_names)), 0.2) < 0.2


@pytest.mark.parametrize(
    ("written", "plain"),
    [
        ("e\u0301" * 40 + ".example.com", "é" * 40 + ".example.com"),
        ("é" + "\u00ad" * 300 + ".example.com", "é.example.com"),
        ("é" * 40 + "\u3002" + "é" * 40 + "\uff61com", "é" * 40 + "." + "é" * 40 + ".com"),
    ],
    ids=["combining accents", "soft hyphens", "ideographic dots"],
)
def test_a_long_spelling_of_a_short_label_is_encoded(written: str, plain: str) -> None:
    assert canonical(written) == canonical(plain)
    assert canonical(written).startswith("xn--")
