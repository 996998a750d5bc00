"""The largest source objects: their work grows with their size, and past a limit their records stay."""

import hashlib
import threading
from datetime import timedelta

import pytest

from libdnsapi.api.externaldns.dnsendpoint import DNSEndpoint
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION
from libdnsapi.dns.hostnames import canonical
from libdnsapi.sources.kinds.ingress import source as ingress_source
from libdnsapi.sources.kinds.ingress.evaluation import Ingress, evaluate_ingress
from libdnsapi.sources.objects import size_limits
from libdnsapi.sources.objects.adapters import LARGE_BYTES
from libdnsapi.sources.objects.claimant import Claimant, Rules
from libdnsapi.sources.objects.endpoint_entries import digests
from libdnsapi.sources.objects.endpoints import SourceEvaluation
from sources_controller.objects import long_work
from sources_controller.settings import SourcesSettings
from tests.sources_controller.world import (
    DNS_ENDPOINTS,
    ENDPOINT_SLICES,
    INGRESSES,
    PREFIX,
    SERVICES,
    Document,
    World,
    load_balancer,
)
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
    world.put(DNS_ENDPOINTS, dns_endpoint([entry(number, recordType="a") for number in range(2000)]))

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


PAST_A_LIMIT = {
    "overfull record sets": ({"hostname": names(1500), "target": addresses(1500)}, "at most 400 values"),
    "names times addresses": ({"hostname": names(2500), "target": addresses(400)}, "the limit is 1,000,000"),
    "names times pipelines": ({"hostname": names(500), "provider": names(500)}, "times its pipelines are 250,500"),
    "names": ({"hostname": names(3000)}, "more than 3,000 names"),
}


@pytest.fixture
def lower_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    """Lower the limits that take seconds to reach."""
    monkeypatch.setattr(size_limits, "MOST_NAMES", 3000)
    monkeypatch.setattr(size_limits, "MOST_ADDRESSES", 1_000_000)


@pytest.mark.slow
@pytest.mark.usefixtures("lower_limits")
@pytest.mark.parametrize(("annotations", "note"), PAST_A_LIMIT.values(), ids=PAST_A_LIMIT)
async def test_past_a_limit_the_records_stay_also_over_a_restart(
    world: World, annotations: dict[str, str], note: str
) -> None:
    published = {"apps/x A": ["192.0.2.1"], "apps/old A": ["192.0.2.1"]}
    world.settings = SourcesSettings(gateway_address_grace=timedelta(seconds=2))
    world.put(INGRESSES, ingress(hostname="old.example.com", target="192.0.2.1"))
    await world.start()

    world.put(INGRESSES, ingress(**{"target": "192.0.2.2", **annotations}))
    await world.settle(6)
    assert world.records() == published
    assert world.events().count(("Ingress/x", "ObjectTooLarge")) == 1
    assert note in world.notes()

    await world.stop()
    await world.start()
    await world.settle(6)
    assert world.records() == published

    world.put(INGRESSES, ingress(target="192.0.2.3"))
    await world.settle(6)
    assert world.records() == {"apps/x A": ["192.0.2.3"]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("entries", "note"),
    [([{}] * 40_000, "more than 40,000 entries"), ([7] * 10_500, "more than 10,000 entries have a wrong form")],
    ids=["entries", "mistakes"],
)
async def test_a_dns_endpoint_that_is_not_read_to_its_end_loses_no_record(
    world: World, entries: list[Document], note: str
) -> None:
    last = entry(1, dnsName="last.example.com")
    world.install(DNS_ENDPOINTS)
    world.put(DNS_ENDPOINTS, dns_endpoint([last]))
    await world.start()

    world.put(DNS_ENDPOINTS, dns_endpoint([entry(2), *entries, last]))
    await world.settle(10)

    assert world.records() == {"apps/last A": [address(1)]}
    assert note in world.notes()


async def test_targets_count_after_the_filter_of_a_pipeline(world: World) -> None:
    world.cluster_provider("main", "example-com", targetNetFilter={"include": ["10.0.0.0/31"]})
    world.put(INGRESSES, ingress(target=addresses(1500)))
    await world.start()

    assert world.records() == {"apps/x A": [address(0), address(1)]}


async def test_targets_count_after_the_filter_of_the_sources(world: World, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(size_limits, "MOST_OVERFULL_ADDRESSES", 1000)
    world.settings = SourcesSettings(target_net_filter=("10.0.0.0/31",))
    world.put(INGRESSES, ingress(target=addresses(1500)))
    await world.start()

    assert world.records() == {"apps/x A": [address(0), address(1)]}


async def test_a_large_object_follows_the_object_that_it_takes_its_target_from(world: World) -> None:
    reference = "services/svc#{{ (index .status.loadBalancer.ingress 0).ip }}"
    world.put(SERVICES, load_balancer("svc.example.net", ip="192.0.2.1"))
    world.put(INGRESSES, ingress(**{"target-from": reference, "cloudflare-record-comment": "x" * LARGE_BYTES}))
    await world.start()
    assert world.records() == {"apps/x A": ["192.0.2.1"]}

    world.put(SERVICES, load_balancer("svc.example.net", ip="192.0.2.2"))
    await world.settle()

    assert world.records() == {"apps/x A": ["192.0.2.2"]}


async def test_other_teams_pass_a_long_evaluation_and_its_own_team_does_not(
    world: World, monkeypatch: pytest.MonkeyPatch
) -> None:
    may_end = threading.Event()

    def evaluate_slowly(claimant: Claimant, found: Ingress, rules: Rules) -> SourceEvaluation:
        if found.metadata.name == "large":
            assert may_end.wait(60)
        return evaluate_ingress(claimant, found, rules)

    def put(namespace: str, name: str, **annotations: str) -> None:
        head = metadata({"target": "192.0.2.1", **annotations}) | {"namespace": namespace, "name": name}
        world.put(INGRESSES, {"metadata": head})

    monkeypatch.setattr(ingress_source, "evaluate_ingress", evaluate_slowly)
    monkeypatch.setattr(long_work, "SLICE_SECONDS", 0.001)
    put("apps", "small", hostname="moves.example.com")
    put("apps", "large")
    may_end.set()
    await world.start()
    uid = world.record_sets()[0]["metadata"]["uid"]

    may_end.clear()
    put("apps", "large", hostname="moves.example.com", **{"cloudflare-record-comment": "x" * LARGE_BYTES})
    put("apps", "small")
    put("default", "other", hostname="other.example.com")
    await world.settle()
    meanwhile = set(world.records())
    may_end.set()
    monkeypatch.undo()
    await world.settle()

    assert meanwhile == {"apps/moves A", "default/other A"}
    moved = next(record_set for record_set in world.record_sets() if record_set["spec"]["name"] == "moves")
    assert moved["metadata"]["uid"] == uid
    assert moved["metadata"]["annotations"][CONTRIBUTORS_ANNOTATION] == "Ingress/apps/large"


async def test_a_large_headless_service_publishes_its_members(world: World) -> None:
    spec = {"type": "ClusterIP", "clusterIP": "None"}
    head = metadata({"hostname": "db.example.com", "cloudflare-record-comment": "x" * LARGE_BYTES})
    members = [{"addresses": [address(number)], "hostname": f"m{number}"} for number in range(2)]
    labelled = {"name": "x", "namespace": "apps", "labels": {"kubernetes.io/service-name": "x"}}
    world.put(SERVICES, {"metadata": head, "spec": spec})
    world.put(ENDPOINT_SLICES, {"metadata": labelled, "addressType": "IPv4", "endpoints": members})
    await world.start()

    assert world.records() == {
        "apps/db A": [address(0), address(1)],
        "apps/m0.db A": [address(0)],
        "apps/m1.db A": [address(1)],
    }
