"""A ledger of an earlier release looks restored after a restore, and not after an upgrade."""

import pytest

from libdnsapi.api.dns.zoneunit import ZONE_UNITS, ZoneUnit
from libdnsapi.api.dns.zoneunitslice import ZoneUnitSlice
from libdnsapi.ledger.restores import is_from_backup
from tests.golden.scenes import LEDGER_KINDS, SCENES
from tests.simulation.actors.backups import without_generations


@pytest.mark.slow
@pytest.mark.parametrize("name", SCENES)
def test_restored_items_are_recognised_with_any_status_and_an_upgrade_is_no_restore(name: str) -> None:
    ledger = [(kind, body) for kind, body in SCENES[name]().objects if kind in LEDGER_KINDS]
    assert ledger
    for kind, body in ledger:
        model, saved = ZoneUnit if kind is ZONE_UNITS else ZoneUnitSlice, body.get("status", {})
        assert not is_from_backup(model.model_validate(body))
        created = body | {"metadata": body["metadata"] | {"uid": "new", "generation": 1, "ownerReferences": []}}
        for status in ({}, saved, without_generations(saved)) if body["spec"].get("recordSets") else ():
            assert is_from_backup(model.model_validate(created | {"status": status}))
