"""Which RecordSets count as deleted although they went with core's finalizer."""

import json
from datetime import timedelta

import pytest

from core_controller.zoneunit.indexes.late_finalizers import LateFinalizers
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import DELETION_POLICY_ANNOTATION, RECORDSET_FINALIZER
from libdnsapi.runtime.store import Store
from libdnsapi.testing.clock import FakeClock
from tests.core_controller.zoneunit.objects import condition

KEY = ObjectKey("team-a", "www")
GONE, UNLISTED = "gone", "unlisted"


def claim(*, spec: dict | None = None, status: dict | None = None, **metadata: object) -> dict:
    body = {
        "zoneRef": {"name": "example-com"},
        "provider": {"name": "route53.dns.appthrust.io", "version": "v1alpha1"},
        "name": "www",
        "type": "A",
        "ttl": 300,
        "a": {"addresses": ["192.0.2.1"]},
    }
    return {"metadata": {**KEY._asdict(), "uid": "1", **metadata}, "spec": body | (spec or {}), "status": status or {}}


def held(**changes: object) -> dict:
    return claim(finalizers=[RECORDSET_FINALIZER], **changes)


PUBLISHED = {"conditions": [condition("Programmed", "True", "Programmed")]}
LIVES = {
    "it goes right after it got the finalizer": ([claim(), held(), GONE], True),
    "it goes within a minute": ([claim(), held(), 59, GONE], True),
    "it goes later": ([claim(), held(), 61, GONE], False),
    "it went long ago": ([claim(), held(), GONE, 61], False),
    "a list does not have it": ([claim(), held(), UNLISTED], False),
    "it still exists": ([claim(), held()], False),
    "it had the finalizer when core first saw it": ([held(), GONE], False),
    "it got its finalizer back": ([claim(status=PUBLISHED), held(status=PUBLISHED), GONE], False),
    "somebody removed the finalizer": ([claim(), held(), claim(), GONE], False),
    "somebody forced its deletion": ([claim(), held(), held(deletionTimestamp="2026-01-01T00:00:00Z"), GONE], False),
    "it asks for Retain": ([claim(), held(annotations={DELETION_POLICY_ANNOTATION: "Retain"}), GONE], False),
    "it adopts": ([claim(), held(spec={"adoption": {"enabled": True}}), GONE], False),
    "it was created again": ([claim(), held(), GONE, claim(uid="2")], False),
    "another one of its name goes": ([claim(), held(), held(uid="2"), GONE], False),
}


@pytest.mark.parametrize(("life", "is_deleted"), LIVES.values(), ids=LIVES)
async def test_only_one_that_goes_right_after_its_admission_counts_as_deleted(life: list, is_deleted: bool) -> None:
    clock, store = FakeClock(), Store(RecordSet)
    late = LateFinalizers(clock)
    store.add_listener(lambda change: late.note(change, from_list=store.is_replacing))
    for version, step in enumerate(life, 1):
        if step is GONE:
            assert store.remove(KEY, version)
        elif step is UNLISTED:
            await store.replace([], version)
        elif isinstance(step, int):
            await clock.advance(timedelta(seconds=step))
        else:
            metadata = step["metadata"] | {"resourceVersion": str(version)}
            store.observe(json.dumps(step | {"metadata": metadata}).encode())
            assert store.get(KEY) is not None

    assert (late.deleted(KEY) is not None) is is_deleted
