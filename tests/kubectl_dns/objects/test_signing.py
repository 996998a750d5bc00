"""How the commands show a Zone's signing, and a DS that follows its child Zone."""

import json

import pytest

from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import PUBLIC, MemoryCluster
from tests.kubectl_dns.signed import RIGHT, child


@pytest.mark.parametrize(
    ("state", "ds", "notices"), [("Ready", [RIGHT], []), ("Unsigned", [], []), ("Leaving", [], ["DNSSEC Leaving"])]
)
def test_zones_has_the_signing_and_a_notice_while_it_is_not_at_rest(
    monkeypatch: pytest.MonkeyPatch, state: str, ds: list[str], notices: list[str]
) -> None:
    MemoryCluster(monkeypatch, PUBLIC, child(state, status__dnssec__waitsFor={"needsPerson": bool(notices)}))

    unwatched, found = json.loads(called("zones", "-A", "-ojson").out)["items"]

    assert unwatched["dnssec"] is None
    assert found["dnssec"] == {"state": state, "ds": ds, "message": f"It is {state}.", "needsPerson": bool(notices)}
    assert found["notices"] == notices
