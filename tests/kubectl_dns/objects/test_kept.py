"""What the commands say about records that `keep` has reserved in a protected Zone."""

import pytest

from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import MemoryCluster
from tests.kubectl_dns.objects.claims import EXPLAIN, deleted
from tests.kubectl_dns.protected import DUE, HOLD, PROTECTED, RESERVED

ZONE = deleted(changed(PROTECTED, status__heldDeletions=HOLD))
ENDING = changed(RESERVED, metadata__deletionTimestamp=DUE)
HELD = ENDING["status"]["recordSets"][0] | {"waitsFor": {"cause": "Confirmation", "needsPerson": True}}
CONFIRM = ("confirm", "dns/public", "--dry-run")


@pytest.mark.parametrize(
    ("command", "status", "said"),
    [
        (CONFIRM, 0, "www.example.com  A  192.0.2.1  team-a/www"),
        (("keep", "dns/public", "--yes"), 1, "zoneDeletionPolicy: Retain"),
        (EXPLAIN, 1, "zoneDeletionPolicy: Retain"),
        (EXPLAIN, 1, "goes with the deleted Zone"),
    ],
)
def test_a_kept_record_that_goes_with_its_zone_is_a_held_deletion(
    command: tuple, status: int, said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = MemoryCluster(monkeypatch, ZONE, changed(ENDING, status__recordSets=[HELD]))
    ended = called(*command)
    assert (ended.status, said in ended.out + ended.err, cluster.writes) == (status, True, []), ended


def test_confirm_lists_no_kept_record_that_stays(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, ZONE, ENDING)
    assert "www" not in called(*CONFIRM).expect(0).out
