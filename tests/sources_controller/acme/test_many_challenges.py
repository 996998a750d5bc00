"""The work for many Challenges below one wildcard."""

import pytest

from libdnsapi.acme.challenge import CHALLENGES
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import RECORDSET_FINALIZER
from libdnsapi.runtime.store import Store
from tests.libdnsapi.acme.objects import challenge, rule, zone
from tests.libdnsapi.acme.world import AcmeWorld

HOSTS = 100


async def test_a_new_token_reads_only_its_own_copies(world: AcmeWorld, monkeypatch: pytest.MonkeyPatch) -> None:
    open_zone = zone(rules=[rule(types=("TXT", "A"), pattern=".*")])
    world.put(ZONES, open_zone)
    wildcard = {
        "zoneRef": {"namespace": open_zone["metadata"]["namespace"], "name": "main"},
        "provider": open_zone["spec"]["provider"],
        "type": "A",
        "name": "*.team-a",
        "ttl": 60,
        "a": {"addresses": ["192.0.2.1"]},
    }
    metadata = {"namespace": "team-a", "name": "wildcard", "finalizers": [RECORDSET_FINALIZER]}
    world.put(RECORD_SETS, {"metadata": metadata, "spec": wildcard})
    for number in range(HOSTS):
        world.put(CHALLENGES, challenge(f"host-{number}", dns_name=f"host-{number}.team-a.example.com"))

    reads = []
    fitting = Store.fitting

    def counting(store: Store, key: ObjectKey) -> object:
        reads.append(key)
        return fitting(store, key)

    monkeypatch.setattr(Store, "fitting", counting)
    await world.start(alone=True)
    await world.settle(8)

    assert len(world.record_sets()) == 1 + 2 * HOSTS  # each host and its wildcard have a copy
    assert len(reads) < 100 * HOSTS
