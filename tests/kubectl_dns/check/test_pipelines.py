"""`check` warns while a pipeline lets target-from read other namespaces."""

import pytest

from kubectl_dns.check import pipelines
from tests.kubectl_dns.check.test_check import Listed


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
