"""`check` warns while a pipeline lets target-from read other namespaces, or fills a quota for good."""

import pytest

from kubectl_dns.commands.check import pipelines
from tests.core_controller.zoneunit.objects import zone
from tests.kubectl_dns.commands.check.test_check import Listed


def pipeline(level: int, **metadata: str) -> dict:
    spec = {"compatibility": {"level": level}} if level else {}
    return {"metadata": {"name": "main", **metadata}, "spec": spec}


@pytest.mark.parametrize(
    ("objects", "named"),
    [
        ({}, None),
        ({"clusterdnsproviders": [pipeline(3)], "dnsproviders": []}, None),
        ({"clusterdnsproviders": [pipeline(0)]}, "ClusterDNSProvider main"),
        ({"clusterdnsproviders": [pipeline(2)]}, "ClusterDNSProvider main"),
        ({"clusterdnsproviders": [pipeline(3)], "dnsproviders": [pipeline(1, namespace="a")]}, "DNSProvider a/main"),
    ],
)
def test_a_pipeline_below_level_3_is_named(objects: dict, named: str | None) -> None:
    found = [
        (finding.result, finding.message.partition("through ")[2]) for finding in pipelines.findings(Listed(objects))
    ]

    assert found == ([("wait", f"{named}. Set spec.compatibility.level: 3 there")] if named else [])


@pytest.mark.parametrize(
    ("policy", "zone_name", "quota", "warns"),
    [
        ("upsert-only", "z", {"total": 4, "disposable": True}, True),
        ("create-only", "z", {"total": 4, "disposable": True}, True),
        ("sync", "z", {"total": 4, "disposable": True}, False),
        ("upsert-only", "other", {"total": 4, "disposable": True}, False),
        ("upsert-only", "z", {"total": 4}, False),
        ("upsert-only", "z", {"perNamespace": 4, "disposable": True}, False),
    ],
)
def test_a_pipeline_that_never_deletes_is_named_beside_a_disposable_total(
    policy: str, zone_name: str, quota: dict, warns: bool
) -> None:
    keeping = pipeline(3)
    keeping["spec"] |= {"type": "dns-api", "policy": policy, "zones": {"refs": [{"namespace": "dns", "name": "z"}]}}
    limited = {"metadata": {"namespace": "dns", "name": zone_name}, "spec": zone()[1]["spec"]}
    limited["spec"]["quotas"] = [{"name": "previews", "namespaces": {"selector": {"matchLabels": {"a": "b"}}}, **quota}]

    found = pipelines.findings(Listed({"clusterdnsproviders": [keeping], "zones": [limited]}))

    assert ['quota "previews"' in finding.message for finding in found] == ([True] if warns else [])
