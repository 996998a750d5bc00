"""`keep` beside the real controllers, whose statuses are late after many deletions."""

from collections.abc import Callable

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.whole_zone.publishing import Publishing
from tests.kubectl_dns.whole_zone.running import OLD, ZONE, record_set


@pytest.mark.slow
def test_an_owner_who_cannot_list_a_team_keeps_its_own_records(publish: Callable[..., Publishing]) -> None:
    running = publish()
    own = [record_set(ZONE.namespace, f"own-{number}", "A", OLD) for number in range(110)]
    documents = [*own, record_set("team-a", "shop", "A", OLD)]
    running.apply(*documents)
    running.run(seconds=300)
    keys = [ObjectKey(**document["metadata"]) for document in documents]
    running.run(*(running.api.delete(RECORD_SETS, key) for key in keys))
    running.tenant = ZONE.namespace

    ended = called("keep", str(ZONE), "--dry-run")

    assert "that can take two minutes" in ended.err
    assert ended.status == 0
    assert ended.out.count("kind: RecordSet") == len(own)
