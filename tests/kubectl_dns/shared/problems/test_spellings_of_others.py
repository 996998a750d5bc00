"""A hand-made record has an address in another spelling than the name server, or than a source object."""

from collections.abc import Callable

import pytest

from tests.kubectl_dns.name_server import serving
from tests.kubectl_dns.shared.problems.installation import Installation, explain, ingress, list_problems
from tests.kubectl_dns.whole_zone.running import stranger

pytestmark = pytest.mark.slow
HOST = "app.example.com"
WITH_ZEROS = "2001:0db8::0001"


@pytest.mark.parametrize(("target", "reasons"), [("2001:db8::1", []), ("2001:db8::2", ["ProviderConflict"])])
def test_an_unmanaged_address_answers_for_an_object(
    target: str, reasons: list[str], install: Callable[..., Installation]
) -> None:
    records = [{"name": {"pattern": ".*"}, "types": ["AAAA"]}]
    rule = {"namespaces": {"selector": {"matchLabels": {"team": "yes"}}}, "records": records}
    cluster = install(stranger("app", "AAAA", WITH_ZEROS), allowedRecordSets=[rule])
    cluster.run_sources(["ingress"])
    cluster.add_pipeline()
    cluster.put(ingress(HOST, target=target))

    assert [problem["reason"] for problem in list_problems()["problems"]] == reasons


def test_an_unmanaged_wildcard_explains_the_answer(install: Callable[..., Installation]) -> None:
    install(stranger("*", "AAAA", WITH_ZEROS))

    with serving({(HOST, "AAAA"): ["2001:db8::1"]}) as server:
        explained = explain(HOST, f"--name-server={server}")

    assert "answers AAAA 2001:db8::1, from *.example.com" in explained.err
