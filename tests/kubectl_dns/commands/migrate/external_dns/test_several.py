"""Several deployments, and Zones that exist."""

import re

import pytest

from libdnsapi.api.externaldns.pipeline_types.google import IMPERSONATE
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import PIPELINE_LABEL
from libdnsapi.sources.pipelines.model import Pipeline
from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    AWS,
    BIND,
    CLOUDFLARE,
    GOOGLE,
    deployment,
    from_secret,
    translated,
)

ROUTES = ("--provider=cloudflare", "--source=gateway-httproute")


def test_two_deployments_with_one_owner_id_give_two_pipelines_with_their_own_sources() -> None:
    inside = deployment(*(one.replace("ingress", "service") for one in BIND), namespace="inside")
    done = translated(deployment(*AWS, namespace="outside"), inside)

    assert {one["metadata"]["name"]: (one["spec"]["sources"], one["spec"]["takeOver"]) for one in done.pipelines} == {
        "outside-external-dns": (["ingress"], {"txtOwnerId": "default"}),
        "inside-external-dns": (["service"], {"txtOwnerId": "default"}),
    }
    assert (done.status, sorted(done.values["sources"]["settings"]["source"])) == (0, ["ingress", "service"])


def test_the_narrower_of_two_deployments_uses_the_zones_of_the_wider_one_which_admit_both() -> None:
    narrow = deployment(*AWS, "--domain-filter=a.example.com", "--managed-record-types=MX", "--namespace=a", name="a")
    done = translated(narrow, deployment(*AWS, "--domain-filter=example.com", "--namespace=b", name="b"))
    first, second = (one["spec"] for one in done.pipelines)

    assert second["zones"] == {"selector": {"matchLabels": {PIPELINE_LABEL: Pipeline(ObjectKey("", "b"), "b").label}}}
    assert {"allowedRecords", "allowedNamespaces"}.isdisjoint(second)
    assert second["config"] == {"aws-zone-type": "any"}
    assert first["allowedRecords"]["types"] == ["A", "AAAA", "CNAME", "MX"]
    assert first["allowedNamespaces"]["selector"]["matchExpressions"][0]["values"] == ["b", "a"]
    assert (first["namespaces"], first["managedRecordTypes"]) == (["b"], ["A", "AAAA", "CNAME"])


@pytest.mark.parametrize(
    ("one", "other"),
    [
        ((*AWS, "--domain-filter=a.example"), (*AWS, "--domain-filter=b.example")),
        ((*AWS, "--zone-id-filter=Z1"), (*AWS, "--zone-id-filter=/hostedzone/Z2")),
        ((*AWS, "--exclude-domains=a.example"), (*AWS, "--domain-filter=a.example")),
        (BIND, tuple(one.replace("192.0.2.53", "192.0.2.54") for one in BIND)),
        (AWS, CLOUDFLARE),
        ((*AWS, "--aws-zone-type=public"), (*AWS, "--aws-zone-type=private")),
    ],
)
def test_deployments_with_different_zones_create_their_own(one: tuple[str, ...], other: tuple[str, ...]) -> None:
    done = translated(deployment(*one, name="a"), deployment(*other, name="b"))

    assert ["zones" in pipeline["spec"] for pipeline in done.pipelines] == [False, False]


def test_a_deployment_for_one_type_uses_only_those_zones_of_a_deployment_for_both() -> None:
    done = translated(deployment(*AWS, "--aws-zone-type=private", name="a"), deployment(*AWS, name="b"))

    found = [
        (one["metadata"]["name"], one["spec"]["config"]["aws-zone-type"], "zones" in one["spec"])
        for one in done.pipelines
    ]
    assert found == [("b", "any", False), ("a", "private", True)]


def test_a_deployment_for_both_types_does_not_lose_its_private_zones_to_a_public_one() -> None:
    both = deployment(*AWS, "--domain-filter=a.example", name="b")
    done = translated(deployment(*AWS, "--aws-zone-type=public", name="a"), both)

    assert (done.status, len(done.pipelines)) == (1, 1)


@pytest.mark.parametrize(
    ("one", "other", "selects"),
    [
        ("^a.example.com", "^b.example.org", [False, False]),
        ("^a.example.com", "b.example.com", [False, False]),
        ("^a.example.com", "^b.example.com", [False]),
        ("^a.example.com", "example.com", [False, True]),
        ("a.example.com", "^a.example.com", [False, True]),
    ],
)
def test_deployments_never_get_two_zones_for_one_parent(one: str, other: str, selects: list[bool]) -> None:
    def flags(domain: str) -> list[str]:
        return [*AWS, f"--domain-filter={domain.lstrip('^')}", *["--aws-zone-match-parent"] * domain.startswith("^")]

    done = translated(deployment(*flags(one), name="a"), deployment(*flags(other), name="b"))

    assert ["zones" in pipeline["spec"] for pipeline in done.pipelines] == selects


def test_a_deployment_that_shares_only_some_zones_is_left_for_later() -> None:
    both = (*AWS, "--domain-filter=a.example")
    done = translated(*(deployment(*both, f"--domain-filter={name}.example", name=name) for name in "bc"))

    assert (done.status, len(done.pipelines)) == (1, 1)
    assert "translate this one with --zone" in done.report


def test_a_deployment_that_only_its_token_restricts_does_not_get_the_zones_of_another_token() -> None:
    done = translated(
        *(deployment(*CLOUDFLARE, name=name, env=[from_secret("CF_API_TOKEN", name, "k")]) for name in "ab")
    )

    assert (done.status, len(done.pipelines)) == (1, 1)


def test_two_parts_of_one_zone_on_a_dns_server_share_its_zone() -> None:
    done = translated(*(deployment(*BIND, f"--domain-filter={name}.example.com", name=name) for name in "ab"))

    assert (done.status, ["zones" in one["spec"] for one in done.pipelines]) == (1, [False, True])
    assert "a.example.com may lie below its zone's domain" in done.report


def test_each_deployment_keeps_its_own_gateway() -> None:
    done = translated(deployment(*ROUTES, name="a"), deployment(*ROUTES, "--gateway-name=b", name="b"))

    assert [one["spec"].get("gateways") for one in done.pipelines] == [None, {"refs": [{"name": "b"}]}]
    assert (done.status, done.values["sources"]["settings"]) == (0, {"source": ["gateway-httproute"]})


def test_a_setting_of_the_whole_controller_refuses_the_deployment_that_would_change_another() -> None:
    documents = deployment(*ROUTES, name="a"), deployment(*ROUTES, "--ignore-hostname-annotation", name="b")
    done, advice = translated(*documents), "--set edns/b:ignore-hostname-annotation="

    assert (done.status, done.out, advice in done.report) == (1, translated(documents[0]).out, True)
    assert translated(*documents, options=advice).status == 0


def test_a_setting_for_one_source_does_not_concern_a_deployment_without_it() -> None:
    routes = deployment(*CLOUDFLARE, "--source=openshift-route", "--openshift-router-name=b", name="b")
    done = translated(deployment(*AWS, name="a"), routes)

    assert (done.status, done.values["sources"]["settings"]["openshiftRouterName"]) == (0, "b")


@pytest.mark.parametrize(
    ("flags", "annotation", "principal", "key"),
    [
        (AWS[:2], "eks.amazonaws.com/role-arn", "arn:aws:iam::123456789012:role/{}", "aws-assume-role"),
        (GOOGLE, "iam.gke.io/gcp-service-account", "dns-of-{}@acme-dns.iam.gserviceaccount.com", IMPERSONATE),
    ],
)
def test_each_pipeline_acts_as_the_principal_of_its_deployment(
    flags: tuple[str, ...], annotation: str, principal: str, key: str
) -> None:
    accounts = [
        {"name": "default", "namespace": one, "annotations": {annotation: principal.format(one)}} for one in "ab"
    ]
    done = translated(
        *(deployment(*flags, f"--domain-filter={one}.example", namespace=one) for one in "ab"),
        *({"kind": "ServiceAccount", "metadata": one} for one in accounts),
    )

    assert principal.format("a") in str(done.values)
    assert [one["spec"]["config"].get(key) for one in done.pipelines] == [None, principal.format("b")]


def test_one_deployment_that_cannot_be_translated_does_not_hide_the_other() -> None:
    documents = deployment(*AWS, name="a"), deployment("--provider=oci", "--source=ingress", name="b")
    both, named = translated(*documents), translated(*documents, options="deployment/a")

    assert (both.status, named.status, both.out) == (1, 0, named.out)


def test_existing_zones_need_no_identity_but_the_permission_to_take_over() -> None:
    done = translated(deployment(*AWS, "--aws-prefer-cname"), options="--zone dns/example-com")

    assert done.spec["zones"] == {"refs": [{"namespace": "dns", "name": "example-com"}]}
    assert done.spec["config"] == {"aws-prefer-cname": "true", "aws-zone-type": "any"}
    assert "managed" not in done.values["sources"]
    assert """dns example-com 'dns.appthrust.io/allow-marker-adoption={"txtOwnerId":"default"}'""" in done.report
    assert ("allow-adoption" in done.report, "--overwrite" in done.report) == (False, False)


def test_the_step_of_a_second_deployment_keeps_the_permission_of_the_first() -> None:
    documents = [deployment(*AWS, f"--txt-owner-id={name}", name=name) for name in ("a", "b")]

    done = translated(*documents, options="--zone a:dns/example-com --zone b:dns/example-com")

    values = re.findall(r"allow-marker-adoption=(\S+)'", done.report)
    assert values == ['{"txtOwnerId":"a"}', '[{"txtOwnerId":"a"},{"txtOwnerId":"b"}]']


@pytest.mark.parametrize(
    ("first", "second", "is_warned"),
    [
        ("--source=gateway-httproute", "--source=gateway-httproute --gateway-name=outer", True),
        ("--source=ingress", "--source=crd", False),
        ("--source=crd --namespace=a", "--source=crd --namespace=b", False),
        ("--source=ingress --ingress-class=a", "--source=ingress --ingress-class=b", False),
    ],
)
def test_the_report_warns_of_objects_that_two_pipelines_select_for_one_zone(
    first: str, second: str, *, is_warned: bool
) -> None:
    pair = (deployment(CLOUDFLARE[0], *flags.split(), name=name) for name, flags in (("a", first), ("b", second)))

    done = translated(*pair)
    assert (done.status, "cluster-provider" in done.report) == (0, is_warned)
