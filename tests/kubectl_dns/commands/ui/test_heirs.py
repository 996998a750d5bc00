"""Before a confirmation, the console and `confirm` say who gets a name."""

import pytest

from kubectl_dns.client.cluster import Document
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.commands.ui.records import ZONE, record, refusal
from tests.kubectl_dns.histories import at
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.kubectl_dns.protected import DELAYING, HOLDING, ledger

IPV6 = {"spec__type": "AAAA", "spec__aaaa": {"addresses": ["2001:db8::1"]}}
GOES_TO_B = "www.example.com then goes to namespace team-b: its RecordSet www waits for this name, and publishes"


def rival(namespace: str = "team-b", minute: int = 1, reason: str = "RecordSetConflict", **changes: object) -> Document:
    place = {"metadata__namespace": namespace, "metadata__creationTimestamp": at(minute)}
    return record("www", "198.51.100.9", status__conditions=refusal(reason), **place, **changes)


CASES = {
    "the same type": ([rival()], "A 198.51.100.9."),
    "another type of address": ([rival(**IPV6)], "AAAA 2001:db8::1."),
    "a CNAME": ([rival(spec__type="CNAME", spec__cname={"target": "b.example.net"})], "CNAME b.example.net."),
    "the older of two": ([rival("a-team", minute=2), rival()], "A 198.51.100.9."),
    "nobody waits": ([], ""),
    "the Zone refuses it": ([rival(reason="NotAllowedByZone")], ""),
    "another name": ([rival(spec__name="api")], ""),
    "the team keeps an address": ([rival(), record("www", metadata__name="www-6", **IPV6)], ""),
}


@pytest.mark.parametrize("case", CASES)
def test_a_review_names_the_record_that_takes_the_place(
    start: Start, monkeypatch: pytest.MonkeyPatch, case: str
) -> None:
    objects, published = CASES[case]
    seen = start(MemoryCluster(monkeypatch, DELAYING, ledger(), *objects)).get(
        "confirm", zone=ZONE, name="www.example.com"
    )

    for text in (seen.text, " ".join(seen.run(0, "--dry-run").err.split())):
        assert text.count("then goes to") == bool(published)
        assert not published or f"{GOES_TO_B} {published}" in text


@pytest.mark.parametrize("options", [[], ["--only", "team-a"]])
def test_held_deletions_name_it_too(monkeypatch: pytest.MonkeyPatch, options: list[str]) -> None:
    MemoryCluster(monkeypatch, HOLDING, ledger(held=True), rival())

    assert GOES_TO_B in " ".join(called("confirm", ZONE, "--dry-run", *options).err.split())
