"""A hand-made record has an address in another spelling than the name server, or than a source object."""

from collections.abc import Callable

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.shared.problems.installation import Installation, explain, ingress, list_problems
from tests.kubectl_dns.whole_zone.running import ZONE, record_set, stranger

pytestmark = pytest.mark.slow
HOST = "app.example.com"
WITH_ZEROS = "2001:0db8::0001"
RULE = {
    "namespaces": {"selector": {"matchLabels": {"team": "yes"}}},
    "records": [{"name": {"pattern": ".*"}, "types": ["AAAA"]}],
}


@pytest.mark.parametrize(("target", "reasons"), [("2001:db8::1", []), ("2001:db8::2", ["ProviderConflict"])])
def test_an_unmanaged_address_answers_for_an_object(
    target: str, reasons: list[str], install: Callable[..., Installation]
) -> None:
    cluster = install(stranger("app", "AAAA", WITH_ZEROS), allowedRecordSets=[RULE])
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    cluster.put(ingress(HOST, target=target))

    assert [problem["reason"] for problem in list_problems()["problems"]] == reasons


def test_an_unmanaged_wildcard_explains_the_answer(install: Callable[..., Installation]) -> None:
    install(stranger("*", "AAAA", WITH_ZEROS))

    with serving({(HOST, "AAAA"): ["2001:db8::1"]}) as server:
        explained = explain(HOST, f"--name-server={server}")

    assert "answers AAAA 2001:db8::1, from *.example.com" in explained.err


@pytest.mark.parametrize(("wanted", "warns"), [(WITH_ZEROS, False), ("2001:db8::2", True)])
def test_activate_takes_no_spelling_for_a_replaced_value(
    wanted: str, install: Callable[..., Installation], *, warns: bool
) -> None:
    active = stranger("_dnsapi-active-prod", "TXT", '"v=1 ledger=0123456789abcdef turn=1 name=blue"')
    existing = [stranger(name, "AAAA", "2001:db8::1") for name in ("www", "forgotten")]
    cluster = install(active, *existing, activePassive={"group": "prod"}, protection={}, allowedRecordSets=[RULE])
    cluster.put(record_set("team-a", "www", "AAAA", wanted))

    listed = called("activate", str(ZONE), "--dry-run")

    assert "forgotten.example.com" in listed.out + listed.err, listed
    assert ("It keeps 2001:db8::1" in listed.out) is warns
