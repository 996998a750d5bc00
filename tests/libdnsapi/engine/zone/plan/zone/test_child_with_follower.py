"""A child Zone that has a follower: which DS its parent publishes, and which NS the history takes for its own."""

from datetime import UTC, datetime, timedelta

import pytest

from libdnsapi.api.dns.fields.dnssec import DSReport, SigningReport
from libdnsapi.api.dns.fields.followers import ApexServers
from libdnsapi.api.dns.zoneunit import ZoneTargetStatus, ZoneUnit
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.engine.adapter import RecordKey, RecordSet
from libdnsapi.engine.zone.history.recorder import _leads_to
from libdnsapi.engine.zone.model.dnssec import RelatedZone
from libdnsapi.engine.zone.plan.names.dnssec_guard import _Delegation, _find_ds_wait
from libdnsapi.engine.zone.plan.names.draft import NameDraft
from tests.apiserver.manifests import ZONE_UNIT, changed
from tests.libdnsapi.dns.keys import DS, KEY

NOW, DOMAIN = datetime(2026, 3, 1, tzinfo=UTC), "example.net"
READY = SigningReport(state="Ready", keys=(KEY,), ds=(DS,), answers=(NOW,))
UNSIGNED, UNKNOWN = SigningReport(state="Unsigned", keys=(), answers=(NOW,)), SigningReport(state="Unknown")


def delegation(servers: str) -> RecordSet:
    return RecordSet(RecordKey(DOMAIN, "NS"), 60, tuple(servers))


@pytest.mark.parametrize(
    ("delegated", "leader", "server", "follower", "waits"),
    [
        ("a", READY, "b", UNSIGNED, False),
        ("a", READY, "a", UNSIGNED, False),
        ("b", READY, "b", UNSIGNED, True),
        ("ab", READY, "b", UNSIGNED, True),
        ("ab", UNSIGNED, "b", READY, True),
        ("a", UNSIGNED, "a", UNKNOWN, True),
    ],
)
def test_a_ds_must_fit_the_leader_on_server_a_and_its_follower(
    delegated: str, leader: SigningReport, server: str, follower: SigningReport, waits: bool
) -> None:
    zones = [
        RelatedZone("1", DOMAIN, frozenset("a"), signing=leader, is_followed=True),
        RelatedZone("2", DOMAIN, frozenset(server), signing=follower),
    ]
    name = _Delegation(NameDraft(DOMAIN, (delegation(delegated),)), DSReport(asked_at=NOW), zones, [], NOW)

    wait = _find_ds_wait(name, RecordSet(RecordKey(DOMAIN, "DS"), 60, (DS,)))

    assert (wait and wait.cause) == (WaitCause.DS_MISMATCH if waits else None)


@pytest.mark.parametrize(("servers", "leads"), [("a", True), ("ab", True), ("b", False), ("ac", False)])
def test_the_history_recognises_a_delegation_to_both_providers(servers: str, leads: bool) -> None:
    zone = ZoneTargetStatus(name_servers=("a",), apex_servers=ApexServers(added=("b",)))
    assert _leads_to(delegation(servers), zone) is leads


@pytest.mark.parametrize(
    ("provider", "dnssec", "cause"),
    [("azure", {}, WaitCause.UNREPORTED_KEYS), ("azure", None, None), ("google", {}, WaitCause.CHILD_KEYS)],
)
def test_a_written_ds_enters_once_a_child_without_reports_has_no_spec_dnssec(
    provider: str, dnssec: object, cause: WaitCause | None
) -> None:
    unit = changed(
        ZONE_UNIT,
        spec__provider__name=f"{provider}.dns.appthrust.io",
        spec__zone__dnssec=dnssec,
        status={"zone": {"nameServers": ["a"]}},
    )
    zones = [RelatedZone.of(ZoneUnit.model_validate(unit))]
    name = _Delegation(
        NameDraft(DOMAIN, (delegation("a"),)), DSReport(asked_at=NOW), zones, [], NOW + timedelta(hours=1)
    )

    wait = _find_ds_wait(name, RecordSet(RecordKey(DOMAIN, "DS"), 60, (DS,)))

    assert (wait and wait.cause) == cause
