"""A translated pipeline admits ordinary host names, and only those others that are published today."""

from pathlib import Path

import pytest
import yaml

from libdnsapi.api.externaldns.dnsprovider import ClusterDNSProviderSpec, pipeline_name, short_hash
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import PIPELINE_LABEL
from libdnsapi.rules.access.open_rules import warn_of_open_pipeline
from libdnsapi.rules.access.patterns import matches_fully
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    AWS,
    BASES,
    BIND,
    NEWEST,
    WITNESS,
    Document,
    Translated,
    deployment,
    translated,
)
from tests.kubectl_dns.memory_cluster import MemoryCluster, zone

CRD = ("--source=crd", "--domain-filter=example.com")
HOSTS = ["www", "a.b.c"]
SPECIAL = ["@", "*", "*.apps", "a_b.shop"]
OTHERS = ["_acme-challenge", "_acme-challenge.shop", "_acme-challenge.www", "_dmarc", "k1._domainkey", "*._tcp"]
UNKNOWN = "objects in the cluster are not known here"


def endpoint(*names: str, type_: str = "CNAME", namespace: str = "shop", **metadata: object) -> Document:
    target = "192.0.2.1" if type_ == "A" else "target.example.net"
    return {
        "apiVersion": "externaldns.k8s.io/v1alpha1",
        "kind": "DNSEndpoint",
        "metadata": {"namespace": namespace, "name": "records", **metadata},
        "spec": {"endpoints": [{"dnsName": name, "recordType": type_, "targets": [target]} for name in names]},
    }


def select_admitted(spec: Document, names: list[str]) -> list[str]:
    return [name for name in names if matches_fully(spec["allowedRecords"]["name"]["pattern"], name)]


def translate_in_cluster(folder: Path, *flags: str) -> Translated:
    (file := folder / "in.yaml").write_text(yaml.safe_dump(deployment(*flags)))
    done = called("--context=any", "migrate", "external-dns", "-f", file)
    return Translated(done.status, done.out, " ".join(done.err.split()), {})


@pytest.mark.parametrize("provider", BASES)
def test_only_ordinary_host_names_are_admitted(provider: str) -> None:
    done = translated(deployment(*BASES[provider]), options=WITNESS)

    assert select_admitted(done.spec, HOSTS + SPECIAL + OTHERS) == HOSTS
    assert done.spec["protection"] == {}
    assert list(warn_of_open_pipeline(ClusterDNSProviderSpec.model_validate(done.spec))) == []


@pytest.mark.parametrize("provider", BASES)
def test_published_names_are_spelled_out_and_the_report_says_who_may_ask_for_them(provider: str) -> None:
    published = ["_acme-challenge.shop", "_acme-challenge.a.b", "_dmarc", "k1._domainkey", "k2._domainkey", "*._x"]
    similar = ["_acme-challenge", "_acme-challenge.a-b", "_acme-challenge.a", "_dmarc.shop", "k3._domainkey", "a._x"]
    objects = endpoint(*(f"{name}.example.com" for name in published))
    done = translated(deployment(*BASES[provider], *CRD), objects, options=WITNESS)

    assert select_admitted(done.spec, HOSTS + published + similar) == HOSTS + published
    assert "_dmarc.example.com, k1._domainkey.example.com" in done.report
    assert "Every admitted namespace may ask for these" in done.report


@pytest.mark.parametrize(
    ("flags", "objects"),
    [
        (("--domain-filter=example.com",), endpoint("_dmarc.example.com")),
        (CRD, endpoint("_dmarc.example.org")),
        (CRD, endpoint("_dmarc.example.com", type_="TXT")),
        (CRD, endpoint("_dmarc.example.com", type_="A")),
        ((*CRD, "--namespace=other"), endpoint("_dmarc.example.com")),
        ((*CRD, "--label-filter=dns=public"), endpoint("_dmarc.example.com")),
        ((*CRD, "--exclude-domains=in.example.com"), endpoint("_dmarc.in.example.com")),
        (("--source=crd", r"--regex-domain-filter=\.org$"), endpoint("_dmarc.example.com")),
    ],
    ids=["kind", "domain", "type", "reserved type", "namespace", "label", "excluded domain", "expression"],
)
def test_a_name_that_the_pipeline_would_not_publish_is_not_admitted(flags: tuple[str, ...], objects: Document) -> None:
    done = translated(deployment(*AWS, *flags), objects)

    assert select_admitted(done.spec, ["_dmarc", "_dmarc.in"]) == []


@pytest.mark.parametrize(
    ("flags", "expected"),
    [
        ((*AWS, "--domain-filter=shop.example.com"), "_acme-challenge"),
        ((*AWS, "--domain-filter=shop.example.com", "--aws-zone-match-parent"), "_acme-challenge.shop"),
        ((*AWS, "--domain-filter=shop.example.com", "--domain-filter=example.com"), "_acme-challenge.shop"),
        (AWS, "_acme-challenge.shop"),
        ((*BIND, "--domain-filter=shop.example.com"), "_acme-challenge.shop"),
        ((*BIND, "--rfc2136-zone=shop.example.com"), "_acme-challenge"),
    ],
)
def test_an_unknown_zone_is_assumed_as_high_as_it_can_be(flags: tuple[str, ...], expected: str) -> None:
    done = translated(deployment(*flags, "--source=crd"), endpoint("_acme-challenge.shop.example.com"))

    assert select_admitted(done.spec, OTHERS) == [expected]
    assert ("it assumes the zones" in done.report) is (BIND[0] not in flags)


def test_the_cluster_tells_the_names_and_the_previews_zones(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    labels = {PIPELINE_LABEL: short_hash(pipeline_name(ObjectKey("", "external-dns")))}
    found = changed(zone("found", "example.co.uk"), metadata__labels=labels)
    MemoryCluster(monkeypatch, found, endpoint("_dmarc.example.co.uk"))
    done = translate_in_cluster(tmp_path, *AWS, "--source=crd")

    assert select_admitted(done.spec, [*OTHERS, "_dmarc.example"]) == ["_dmarc"]
    assert "assumes the zones" not in done.report
    assert UNKNOWN not in done.report


def test_the_annotation_of_a_service_counts_too(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    annotations = {"external-dns.alpha.kubernetes.io/hostname": "_acme-challenge.www.example.com"}
    service = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"namespace": "shop", "name": "cdn", "annotations": annotations},
        "spec": {"type": "ExternalName", "externalName": "validation.example.net"},
    }
    MemoryCluster(monkeypatch, service)
    done = translate_in_cluster(tmp_path, *AWS, "--source=service")

    assert select_admitted(done.spec, OTHERS) == ["_acme-challenge.www"]


def test_objects_that_may_not_be_listed_give_a_warning(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, endpoint("_dmarc.example.com"), rights=[])
    done = translate_in_cluster(tmp_path, *AWS, *CRD)

    assert select_admitted(done.spec, OTHERS) == []
    assert f"DNSEndpoint, Ingress {UNKNOWN}" in done.report
    assert "could publish less than ExternalDNS: see the apex, wildcards and names with an underscore" in done.report


def test_without_a_cluster_the_report_warns() -> None:
    done = translated(deployment(*AWS))

    assert (done.status, UNKNOWN in done.report, "could publish less" in done.report) == (0, True, True)


def ingress(*addresses: str) -> Document:
    status = {"loadBalancer": {"ingress": [{"ip": address} for address in addresses]}}
    metadata = {"namespace": "shop", "name": "web"}
    spec = {"rules": [{"host": "*.apps.example.com"}]}
    return {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "Ingress",
        "metadata": metadata,
        "spec": spec,
        "status": status,
    }


def plain_service(name: str) -> Document:
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": {"clusterIP": "10.0.0.1"}}


@pytest.mark.parametrize(
    ("source", "objects", "unknown"),
    [
        ("ingress", [ingress("192.0.2.1")], ""),
        ("ingress", [ingress()], "Ingress"),
        ("crd", [ingress("192.0.2.1"), endpoint("_dmarc.example.com")], ""),
        ("crd", [ingress("192.0.2.1")], "DNSEndpoint"),
        ("service", [ingress("192.0.2.1"), plain_service("kubernetes")], ""),
        ("service", [ingress("192.0.2.1"), plain_service("external-dns")], "Service"),
    ],
)
def test_without_a_cluster_only_kinds_whose_objects_were_not_passed_give_a_warning(
    source: str, objects: list[Document], unknown: str
) -> None:
    done = translated(deployment(*AWS, f"--source={source}", "--domain-filter=example.com", image=NEWEST), *objects)

    assert ("could publish less" in done.report, f"the {unknown} {UNKNOWN}" in done.report) == (bool(unknown),) * 2
    assert ("were read only from your files" in done.report) is (unknown != "Ingress")


def test_shared_zones_admit_the_names_of_both_deployments() -> None:
    done = translated(
        deployment(*AWS, *CRD, "--namespace=shop", name="a"),
        deployment(*AWS, *CRD, "--namespace=mail", name="b"),
        endpoint("_acme-challenge.shop.example.com"),
        endpoint("_dmarc.example.com", namespace="mail"),
        endpoint("_acme-challenge.example.com", namespace="other"),
    )
    first, second = (pipeline["spec"] for pipeline in done.pipelines)

    assert select_admitted(first, OTHERS) == ["_acme-challenge.shop", "_dmarc"]
    assert "allowedRecords" not in second


def test_names_beyond_the_length_of_a_pattern_are_reported_and_not_generalised() -> None:
    names = [f"_acme-challenge.host-{number:03}" for number in range(120)]
    done = translated(deployment(*AWS, *CRD), endpoint(*(f"{name}.example.com" for name in names)))
    admitted = select_admitted(done.spec, names + OTHERS)

    ClusterDNSProviderSpec.model_validate(done.spec)
    assert 100 < len(admitted) < len(names)
    assert admitted == names[: len(admitted)]
    assert f"the pattern has no room for {names[len(admitted)]}.example.com" in done.report
    assert "could publish less" in done.report


@pytest.mark.parametrize("type_", ["NS", "DS"])
def test_the_report_says_that_a_delegating_type_is_open_to_all(type_: str) -> None:
    done = translated(deployment(*AWS, f"--managed-record-types={type_}"))

    assert f"every admitted namespace may write {type_} at any unused name" in done.report


def test_the_apex_and_the_wildcards_of_today_are_spelled_out() -> None:
    names = ("example.com", "*.apps.example.com", "*.eu.example.com", "a_b.shop.example.com")
    done = translated(deployment(*AWS, *CRD), endpoint(*names, type_="A"))

    assert select_admitted(done.spec, [*SPECIAL, "*.eu", "*.intranet", "*.www.apps"]) == ["@", *SPECIAL[2:], "*.eu"]


@pytest.mark.parametrize(
    ("flags", "status"),
    [
        ((*AWS, "--domain-filter=example.com", "--exclude-domains=pci.example.com"), 0),
        ((*AWS, "--domain-filter=apps.example.com"), 0),
        ((*AWS, "--domain-filter=example.com", "--aws-zone-match-parent"), 0),
        ((*AWS, "--domain-filter=apps.example.com", "--aws-zone-match-parent"), 1),
        ((*AWS, r"--regex-domain-filter=example\.com$"), 1),
        ((*AWS, "--regex-domain-filter=com$", "--regex-domain-exclusion=^pay"), 1),
        ((*AWS, "--domain-filter=example.com", "--exclude-domains=.pci.example.com"), 1),
        ((*BIND, "--domain-filter=example.com"), 0),
        ((*BIND, "--domain-filter=example.com", "--domain-filter=apps.example.com"), 0),
        ((*BIND, "--domain-filter=apps.example.com"), 1),
        ((*BASES["cloudflare"], "--domain-filter=apps.example.com", f"--zone-id-filter={'a' * 32}"), 1),
    ],
)
def test_a_filter_that_no_rule_can_follow_needs_zones_of_your_own(flags: tuple[str, ...], status: int) -> None:
    done = translated(deployment(*flags))
    with_zone = translated(deployment(*flags), options="--zone dns/zone")

    assert (done.status, "again with --zone NAMESPACE/NAME" in done.report) == (status, bool(status)), done.report
    assert with_zone.status == 0
