"""The RecordSet that `set --add` begins from an unmanaged record, and the console's preview of such a name."""

import json
from dataclasses import replace

import pytest

from cloudflare_controller.records import AUTOMATIC, Attributes
from libdnsapi.engine.adapter import RecordKey, RecordSet
from route53_controller.aws.api import AliasRecord
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.commands.import_.provider_zones import make_listing_zone
from tests.kubectl_dns.commands.ui.clients import run_consoles
from tests.kubectl_dns.memory_cluster import MemoryCluster

WWW = "www.example.com"
ADDRESS = RecordSet(RecordKey(WWW, "A"), 3600, ("192.0.2.1",))
PROXIED = replace(ADDRESS, ttl=AUTOMATIC, extra=Attributes(proxied=True))
COMMENTED = replace(ADDRESS, ttl=AUTOMATIC, extra=Attributes(comment="shop"))


def with_texts(*values: str) -> RecordSet:
    return RecordSet(RecordKey(WWW, "TXT"), 300, values)


def add(existing: RecordSet, *words: str) -> Ended:
    return called("set", WWW, existing.key.type, *words, "--add", "--namespace=dns", "--dry-run=server", "-ojson")


@pytest.mark.parametrize(
    ("provider", "existing", "options", "ttl", "kept"),
    [
        ("route53", ADDRESS, (), 3600, None),
        ("route53", ADDRESS, ("--ttl=60",), 60, None),
        ("bridge", replace(ADDRESS, ttl=None), (), 300, None),
        ("cloudflare", PROXIED, (), None, {"ttl": "Auto", "proxied": True}),
        ("cloudflare", COMMENTED, ("--ttl=60",), 60, {"comment": "shop"}),
    ],
)
def test_the_values_the_ttl_and_the_options_stay(
    monkeypatch: pytest.MonkeyPatch,
    provider: str,
    existing: RecordSet,
    options: tuple[str, ...],
    ttl: int,
    kept: object,
) -> None:
    MemoryCluster(monkeypatch, *make_listing_zone(provider, [existing]))

    spec = json.loads(add(existing, "192.0.2.2", *options).out)["spec"]

    assert (spec["a"], spec.get("ttl"), spec.get("options")) == ({"addresses": ["192.0.2.1", "192.0.2.2"]}, ttl, kept)


@pytest.mark.parametrize(
    ("existing", "value"),
    [
        (RecordSet(RecordKey(WWW, "CNAME"), 300, ("old.example.net.",)), "new.example.net"),
        (RecordSet(RecordKey(WWW, "A"), None, (), AliasRecord("lb.example.net", "Z1", False)), "192.0.2.2"),
        (with_texts('"v=DMARC1; p=reject"'), "v=DMARC1; p=none"),
        (with_texts('"a=1" "b=2"'), "c=3"),
    ],
)
def test_what_cannot_be_kept_gets_no_record_set(
    monkeypatch: pytest.MonkeyPatch, existing: RecordSet, value: str
) -> None:
    MemoryCluster(monkeypatch, *make_listing_zone("route53", [existing]))

    done = add(existing, value)

    assert (done.status, json.loads(done.out)["kind"]) == (1, "Error")
    assert "kubectl dns import --zone dns/public" in done.err


def test_the_console_warns_of_the_policy_that_a_takeover_removes(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, *make_listing_zone("route53", [with_texts('"v=spf1 mx -all"')]))

    with run_consoles() as start:
        seen = start(cluster, home="dns").submit("preview", name=WWW, type="TXT", values="vendor=77")

    assert 'With a takeover, this removes the SPF policy "v=spf1 mx -all".' in seen.text
