"""A record with Cloudflare's TTL Auto has no `ttl`, like an alias, and yet has addresses."""

import json

import pytest

from kubectl_dns.objects import claims
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.answers import is_right
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import MemoryCluster, claim

DIRECT = claim("direct", spec__ttl=None, spec__options={"ttl": "Auto"})
PROXIED = claim("proxied", spec__ttl=None, spec__options={"ttl": "Auto", "proxied": True})
ALIAS = claim("alias", spec__ttl=None, spec__a=None, spec__options={"alias": {"dnsName": "lb.example.net"}})


def test_a_search_finds_its_address(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, DIRECT, PROXIED, ALIAS)

    items = json.loads(called("records", "-A", "--points-to=192.0.2.1", "-ojson").out)["items"]

    found = [(item["owner"]["name"], item["alias"], item.get("proxied")) for item in items]
    assert found == [("direct", False, None), ("proxied", False, True)]
    assert called("records", "-A").out.count("192.0.2.1 (proxied)") == 1


@pytest.mark.parametrize(("stored", "accepts_others"), [(DIRECT, False), (PROXIED, True), (ALIAS, True)])
def test_only_a_proxy_or_an_alias_may_answer_with_other_addresses(stored: dict, accepts_others: bool) -> None:
    record = claims.describe_record(RecordSet.read(stored), {})

    assert (is_right([record], ["192.0.2.1"]), is_right([record], ["192.0.2.99"])) == (True, accepts_others)
