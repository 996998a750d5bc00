"""The console sums a hold up by namespace."""

import pytest

from tests.apiserver.manifests import changed
from tests.kubectl_dns.commands.ui.clients import Start
from tests.kubectl_dns.histories import RecordedCluster
from tests.kubectl_dns.protected import HOLD, HOLDING, ledger


def test_the_pages_name_the_largest_shares_of_a_hold(start: Start, monkeypatch: pytest.MonkeyPatch) -> None:
    shares = {"namespaces": [{"name": "ci", "count": 30}, {"name": "shop", "count": 1}], "namespaceCount": 5}
    zone = changed(HOLDING, status__heldDeletions=HOLD | shares)
    client = start(RecordedCluster(monkeypatch, zone, ledger(held=True)))

    for page in ("", "deletions"):
        assert "Held by namespace: ci (30), shop (1) and 3 more." in client.get(page).text
