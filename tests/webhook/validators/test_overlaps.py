"""Domain filters that meet draw warnings, within one scope only."""

from collections.abc import Callable

import pytest
from pydantic import JsonValue

from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProvider
from libdnsapi.api.meta import JsonObject, ObjectKey
from tests.growth import MOST_GROWTH, Work, measure_growth
from tests.webhook.objects import cluster_dns_provider, creation, dns_provider, update
from webhook.lookup.trims import trim_pipeline
from webhook.validators import overlaps
from webhook.validators.overlaps import preview_cluster_overlaps, preview_overlaps
from webhook.validators.pipelines import known_pipeline
from webhook.validators.snapshot import KnownPipeline, Snapshot


def _other(*include: str, exclude: tuple[str, ...] = (), namespace: str = "", name: str = "other") -> KnownPipeline:
    return KnownPipeline(ObjectKey(namespace, name), name, include, exclude)


def _cluster(*include: str, exclude: tuple[str, ...] = ()) -> JsonObject:
    return cluster_dns_provider(spec__domainFilter={"include": [*include], "exclude": [*exclude]})


@pytest.mark.parametrize(
    ("mine", "other", "shared"),
    [
        (_cluster("example.com"), _other("example.com"), "example.com"),
        (_cluster("a.example.com"), _other("example.com"), "a.example.com"),
        (_cluster("example.com"), _other("a.example.com"), "a.example.com"),
        (_cluster(".example.com"), _other("example.com"), "example.com"),
        (_cluster("x.net", "example.com"), _other("y.net", "a.example.com"), "a.example.com"),
        (_cluster("example.com", exclude=("a.example.com",)), _other("a.example.com"), ""),
        (_cluster("example.com", exclude=("example.com",)), _other("a.example.com"), ""),
        (_cluster("a.example.com"), _other("example.com", exclude=("a.example.com",)), ""),
        (_cluster("a.example.com"), _other("example.com", exclude=("b.a.example.com",)), "a.example.com"),
        (_cluster("ample.com"), _other("example.com"), ""),
        (_cluster("a.example.com"), _other("b.example.com"), ""),
        (_cluster("example.com"), _other(), ""),
        (_cluster("example.com"), _other("example.com", namespace="app"), ""),
        (_cluster("example.com"), _other("example.com", name="prod"), ""),
        (cluster_dns_provider(spec__domainFilter=None), _other("example.com"), ""),
        (cluster_dns_provider(spec__type="nonsense"), _other("prod.example.com"), ""),
    ],
)
@pytest.mark.spec("ROUTE-ST-001")
def test_filters_meet_on_whole_labels_and_around_what_is_excluded(
    mine: JsonObject, other: KnownPipeline, shared: str
) -> None:
    answer = preview_cluster_overlaps(creation(mine), Snapshot(pipelines=(other,)))
    expected = (
        f"spec.domainFilter overlaps with that of ClusterDNSProvider other at {shared}: names in both are published by "
        "neither unless their source names one with the annotation external-dns.kubernetes.io/cluster-provider"
    )
    assert answer.allowed
    assert answer.warnings == ((expected,) if shared else ())


@pytest.mark.spec("ROUTE-ST-002")
def test_a_namespace_hears_of_its_own_pipelines_alone() -> None:
    known = (
        _other("app.example.com"),
        _other("app.example.com", namespace="stranger"),
        _other("app.example.com", namespace="app"),
    )
    warnings = preview_overlaps(creation(dns_provider()), Snapshot(pipelines=known)).warnings
    assert len(warnings) == 1
    assert "DNSProvider app/other at app.example.com" in warnings[0]
    assert warnings[0].endswith("external-dns.kubernetes.io/provider")


@pytest.mark.spec("ROUTE-ST-003")
def test_a_filter_that_stays_is_told_of_once() -> None:
    known = Snapshot(pipelines=(_other("prod.example.com"),))
    before = cluster_dns_provider()
    assert not preview_cluster_overlaps(update(before, cluster_dns_provider(spec__policy="sync")), known).warnings
    moved = cluster_dns_provider(spec__domainFilter={"include": ["a.prod.example.com"]})
    assert preview_cluster_overlaps(update(before, moved), known).warnings


@pytest.mark.spec("ROUTE-ST-001")
def test_up_to_five_are_named_and_very_many_only_sampled() -> None:
    known = tuple(_other("prod.example.com", name=f"p{number}") for number in range(overlaps.COMPARED + 10))
    warnings = preview_cluster_overlaps(creation(cluster_dns_provider()), Snapshot(pipelines=known)).warnings
    assert len(warnings) == overlaps.NAMED + 1
    assert warnings[-1] == f"spec.domainFilter overlaps with that of {overlaps.COMPARED - overlaps.NAMED} more"


def _selecting(name: str, **spec: JsonValue) -> JsonObject:
    return cluster_dns_provider(metadata__name=name, **{f"spec__{member}": value for member, value in spec.items()})


def _labelled(*expressions: JsonObject, **labels: str) -> JsonObject:
    selector: JsonObject = {"matchLabels": {**labels}, "matchExpressions": [*expressions]}
    return {"gateways": {"selector": selector}}


def _classes(*names: str) -> JsonObject:
    return {"gateways": {"classNames": [*names]}}


def _refs(*names: str) -> JsonObject:
    return {"gateways": {"refs": [{"namespace": "infra", "name": name} for name in names]}}


def _nets(include: tuple[str, ...] = (), exclude: tuple[str, ...] = ()) -> JsonObject:
    members = {"include": include, "exclude": exclude}
    return {"targetNetFilter": {name: [*nets] for name, nets in members.items() if nets}}


def _expression(operator: str, *values: str) -> JsonObject:
    return {"key": "horizon", "operator": operator, **({"values": [*values]} if values else {})}


ALL, NO_ROUTE, NO_INGRESS, NEITHER = (
    "names in both are",
    "names in both that come from no route are",
    "names in both that come from no Ingress are",
    "names in both that come from neither a route nor an Ingress are",
)
SELECTIONS: list[tuple[JsonObject, JsonObject, str]] = [
    # what two pipelines select, and what is left to both of them
    (_nets(("10.0.0.0/8",)), _nets((), ("10.0.0.0/8",)), ""),
    (_nets(("10.0.0.0/8",)), _nets((), ("10.0.0.0/9", "10.128.0.0/9")), ""),
    (_nets(("10.0.0.0/8",)), _nets(("192.0.2.0/24", "fd00::/8")), ""),
    (_nets(("10.0.0.0/8",)), _nets((), ("10.0.0.0/9",)), ALL),
    (_nets(("10.0.0.0/8",)), _nets(("10.1.0.0/16",)), ALL),
    (_nets(("10.0.0.0/8", "10.1.0.0/16")), _nets(("192.0.2.0/24",)), ""),
    (_nets((), ("10.0.0.0/8",)), _nets((), ("192.0.2.0/24",)), ALL),
    (_nets((), ("0.0.0.0/0",)), _nets(("10.0.0.0/8",)), ""),
    (_nets(("10.0.0.0/8",)), {}, ALL),
    (_classes("inside"), _classes("outside", "other"), NO_ROUTE),
    (_classes("inside"), _classes("outside", "inside"), ALL),
    (_classes("inside"), {}, ALL),
    (_refs("inside"), _refs("outside"), NO_ROUTE),
    (_refs("inside"), _refs("inside"), ALL),
    (_refs("inside"), {"gateways": {"refs": [{"name": "inside"}]}}, ALL),
    (_refs("inside"), {"gateways": {"refs": [{"name": "outside"}]}}, NO_ROUTE),
    (_classes("inside"), {"gateways": {"classNames": ["outside"], "namespaces": ["a"]}}, ALL),
    (_classes("inside"), {"gateways": {"classNames": ["outside"], "namespaces": ["a"], "matchAll": True}}, NO_ROUTE),
    (_refs("inside"), _classes("outside"), ALL),
    (_labelled(horizon="inside"), _labelled(horizon="outside"), NO_ROUTE),
    (_labelled(horizon="inside"), _labelled(horizon="inside", more="yes"), ALL),
    (_labelled(horizon="inside"), _labelled(other="outside"), ALL),
    (_labelled(horizon="inside"), _labelled(_expression("NotIn", "inside")), NO_ROUTE),
    (_labelled(horizon="inside"), _labelled(_expression("DoesNotExist")), NO_ROUTE),
    (_labelled(horizon="inside"), _labelled(_expression("Exists")), ALL),
    (_labelled(_expression("NotIn", "inside")), _labelled(_expression("Exists")), ALL),
    (_labelled(), _labelled(horizon="outside"), ALL),
    ({"ingressClassNames": ["inside"]}, {"ingressClassNames": ["outside"]}, NO_INGRESS),
    ({"ingressClassNames": ["inside"]}, {"ingressClassNames": ["outside", "inside"]}, ALL),
    ({"ingressClassNames": ["inside"]}, _classes("outside"), ALL),
    (
        {**_classes("inside"), "ingressClassNames": ["inside"]},
        {**_classes("outside"), "ingressClassNames": ["outside"]},
        NEITHER,
    ),
    ({"sources": ["ingress"]}, {"sources": ["ingress", "service"]}, ""),
    ({"labelFilter": "dns=public"}, {"namespaces": ["apps"]}, ""),
    ({"sources": ["ingress"]}, {}, "names in both are"),
    ({"managedRecordTypes": ["TXT"]}, {"excludeRecordTypes": ["TXT"]}, ""),
    ({"managedRecordTypes": ["TXT", "A"]}, {"excludeRecordTypes": ["TXT"]}, "names in both are"),
]


@pytest.mark.parametrize(("mine", "theirs", "left"), SELECTIONS)
@pytest.mark.spec("ROUTE-ST-001")
def test_pipelines_that_select_other_sources_or_addresses_do_not_compete_for_them(
    mine: JsonObject, theirs: JsonObject, left: str
) -> None:
    """A doubt counts as a contest."""
    for one, other in ((mine, theirs), (theirs, mine)):
        document = _selecting("other", **other)
        trim_pipeline(document)
        known = Snapshot(pipelines=(known_pipeline(ClusterDNSProvider.model_validate(document)),))
        warnings = preview_cluster_overlaps(creation(_selecting("mine", **one)), known).warnings
        assert len(warnings) == (1 if left else 0)
        assert all(left in warning for warning in warnings)


@pytest.mark.spec("ROUTE-ST-003")
def test_a_selection_that_no_longer_keeps_pipelines_apart_is_told() -> None:
    known = Snapshot(
        pipelines=(known_pipeline(ClusterDNSProvider.model_validate(_selecting("o", **_nets(("::/0",))))),)
    )
    before, after = _selecting("m", **_nets(("10.0.0.0/8",))), _selecting("m")
    assert not preview_cluster_overlaps(creation(before), known).warnings
    assert preview_cluster_overlaps(update(before, after), known).warnings


def _with_many_refs(size: int, own: str) -> JsonObject:
    return _refs(*(f"{own}-{number}" for number in range(size)))


def _with_many_expressions(size: int, own: str) -> JsonObject:
    excluding = [_expression("NotIn", *(f"{own}-{row}-{column}" for column in range(10))) for row in range(size - 1)]
    return _labelled(*excluding, _expression("In", f"{own}-0-0"))


def _with_many_domains(size: int, own: str) -> JsonObject:
    excluded = [f"{own}-{number}.example.com" for number in range(size)]
    return {"domainFilter": {"include": ["example.com"] * size, "exclude": [*excluded]}}


@pytest.mark.parametrize("build", [_with_many_refs, _with_many_expressions, _with_many_domains])
def test_a_comparison_grows_no_faster_than_the_filters(build: Callable[[int, str], JsonObject]) -> None:
    def prepare(size: int) -> Work:
        other = ClusterDNSProvider.model_validate(_selecting("other", **build(size, "other")))
        known = Snapshot(pipelines=(known_pipeline(other),))
        review = creation(_selecting("mine", **build(size, "mine")))
        return lambda: preview_cluster_overlaps(review, known)

    assert measure_growth(prepare, 10) < MOST_GROWTH
