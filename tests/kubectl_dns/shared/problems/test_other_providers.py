"""No controller warns of a target in a Zone of another provider. The commands do."""

import json
from collections.abc import Callable

import pytest

from libdnsapi.api.dns.zone import ZONES
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.installation import Installation
from tests.kubectl_dns.whole_zone.running import TEAMS, record_set


@pytest.mark.slow
@pytest.mark.parametrize(("status", "reasons"), [({"unmanagedRecordSets": 0}, ["DanglingTarget"]), ({}, [])])
def test_a_missing_target_is_a_problem_if_all_records_of_its_zone_are_known(
    status: dict[str, int], reasons: list[str], install: Callable[..., Installation]
) -> None:
    cluster = install()
    cluster.put(record_set(TEAMS[0], "www", "CNAME", "edge.example.org"))
    spec = {"domainName": "example.org", "provider": {"name": "other.example", "version": "v1"}}
    cluster.api.seed(ZONES, {"metadata": {"namespace": "dns", "name": "org"}, "spec": spec, "status": status})

    listed = json.loads(called("records", "--problems", "--all-namespaces", "-ojson").out)

    assert [problem["reason"] for problem in listed["problems"]] == reasons
    assert [record["problem"] for record in listed["items"]] == reasons
    assert called("explain", "www.example.com", "--no-dns").status == len(reasons)
