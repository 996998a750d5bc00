"""The warnings about a Zone's chain of trust."""

import pytest

from core_controller.zoneunit.plan.status.dnssec import signing_advice, signing_events
from libdnsapi.api.dns.zone import Zone
from tests.apiserver.manifests import ZONE, changed
from tests.libdnsapi.dns.keys import DS, KEY, OTHER

READY, UNSIGNED = {"state": "Ready", "keys": [KEY]}, {"state": "Unsigned", "keys": []}
DENIED = {"state": "Unknown", "waitsFor": {"cause": "Repair", "needsPerson": True}}
TOGETHER = {"state": "Settling", "waitsFor": {"cause": "Together", "needsPerson": True}}
PROGRAMMED = {"type": "Programmed", "status": "True", "reason": "Programmed", "message": "", "observedGeneration": 0}


@pytest.mark.parametrize(
    ("above", "ds", "asked", "own", "warnings"),
    [
        (READY, None, None, None, ["InsecureDelegation"]),
        (READY, None, {}, UNSIGNED, ["InsecureDelegation"]),
        (READY, None, {"state": "Signed"}, UNSIGNED, []),
        (UNSIGNED, None, None, None, []),
        (READY, [DS], {}, READY, []),
        (None, [OTHER], None, READY, ["DSMismatch"]),
        (READY, [DS], None, UNSIGNED, ["DSMismatch"]),
        (READY, [DS], None, DENIED, []),
        (READY, [DS], {}, DENIED, ["SigningStalled"]),
        (None, None, None, TOGETHER, ["SigningStalled"]),
    ],
)
@pytest.mark.spec("CORE-DS-009")
def test_a_child_is_warned_of_a_missing_or_wrong_ds(
    above: object, ds: object, asked: object, own: object, warnings: list[str]
) -> None:
    report = {"domainName": "example.net", "delegatedAt": "example.net", "nameServers": ["ns"], "dnssec": {"ds": ds}}
    conditions = [PROGRAMMED | {"lastTransitionTime": "2026-03-01T00:00:00Z"}]
    parent = Zone.model_validate(
        changed(ZONE, status={"conditions": conditions, "childZones": [report], "dnssec": above})
    )
    status = {"nameServers": ["NS."], "dnssec": own}
    child = Zone.model_validate(changed(ZONE, spec__domainName="example.net", spec__dnssec=asked, status=status))

    assert [one.reason for one in signing_advice(child, child.status, [parent])] == warnings


@pytest.mark.parametrize(
    ("old", "new", "warns"),
    [
        (None, UNSIGNED, []),
        (READY, READY | {"message": "Other words."}, []),
        (UNSIGNED, READY, [False]),
        (READY | {"ds": [OTHER]}, READY | {"ds": [DS]}, [False]),
        (READY, {"state": "Failing"}, [True]),
    ],
)
def test_another_state_or_ds_has_an_event(old: object, new: object, warns: list[bool]) -> None:
    before, after = (Zone.model_validate(changed(ZONE, status={"dnssec": one})) for one in (old, new))

    assert [one.warning for one in signing_events(before, after.status)] == warns


@pytest.mark.parametrize(
    ("provider", "asked", "step"),
    [
        ("route53", None, "Give this Zone spec.dnssec"),
        ("rfc2136", {}, "Turn on its signing."),
        ("route53", {"state": "Unsigned"}, "Set spec.dnssec.state to Signed."),
        ("azure", None, "rdata.values"),
    ],
)
def test_an_insecure_child_gets_the_step_that_is_left(provider: str, asked: object, step: str) -> None:
    report = {"domainName": "example.net", "delegatedAt": "example.net", "nameServers": ["ns"]}
    conditions = [PROGRAMMED | {"lastTransitionTime": "2026-03-01T00:00:00Z"}]
    parent = Zone.model_validate(
        changed(ZONE, status={"conditions": conditions, "childZones": [report], "dnssec": READY})
    )
    manifest = changed(ZONE, spec__domainName="example.net", spec__dnssec=asked, status={"nameServers": ["NS."]})
    child = Zone.model_validate(changed(manifest, spec__provider__name=f"{provider}.dns.appthrust.io"))

    [advice] = signing_advice(child, child.status, [parent])

    assert step in advice.message
