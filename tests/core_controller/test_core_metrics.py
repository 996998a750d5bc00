"""Core counts the RecordSets that have a warning."""

import orjson
from prometheus_client import CollectorRegistry

from core_controller.metrics import CoreMetrics
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.runtime.store import Store
from tests.apiserver.manifests import RECORD_SET, changed


def test_a_record_set_counts_once_while_it_has_a_known_warning() -> None:
    registry, store = CollectorRegistry(), Store(RecordSet)
    store.add_listener(CoreMetrics(registry).record_set)

    def counts() -> dict[str, float]:
        return {each.labels["reason"]: each.value for one in registry.collect() for each in one.samples if each.value}

    for version, reasons in enumerate((["OnlyStandbys"], ["DanglingTarget", "DanglingTarget", "Invented"]), 1):
        status = {"warnings": [{"reason": reason, "message": ""} for reason in reasons]}
        store.observe(orjson.dumps(changed(RECORD_SET, metadata__resourceVersion=str(version), status=status)))
        assert counts() == {reasons[0]: 1}
    store.forget(*store.keys())
    assert counts() == {}
