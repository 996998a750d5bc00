"""The warning InsecureDelegation gives a step. After it the parent has the child's DS, and the warning ends."""

import pytest

from core_controller.zoneunit.plan.status import dnssec
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.engine.adapter import RecordKey, RecordSet
from tests.simulation.dnssec.objects import PARENT, key
from tests.simulation.dnssec.provider import MANUAL, PLAIN, Keys
from tests.simulation.dnssec.simulation import DnssecSimulation
from tests.simulation.world.records import DOMAIN


def delegate_unsigned(s: DnssecSimulation, state: str | None) -> str:
    """Sign the parent, let it delegate to an unsigned child, and return the message of the child's warning."""
    provider = s.world.provider
    soa = RecordSet(RecordKey(DOMAIN, "SOA"), 600, ("ns.example.net. a.example. 1 1 1 1 1",))
    provider.put(s.world.parent_id, soa)
    own = (provider.new_key(),)
    provider.keys[s.world.parent_id] = Keys(f"{s.world.parent_id}.example.net", made=own, offered=own, signs=True)
    s.world.patch(ZONES, key(PARENT), {"spec": {"dnssec": {}}})
    s.blue.create(state)
    s.parent.delegate()
    s.rest()
    (warning,) = s.objects.zone("blue")["status"]["warnings"]
    assert warning["reason"] == "InsecureDelegation"
    return str(warning["message"])


def expect_secure_delegation(s: DnssecSimulation) -> None:
    s.rest()
    assert s.ds
    assert (s.said("ds"), s.objects.warnings("blue")) == ("Programmed", set())


@pytest.mark.parametrize(
    ("state", "step"),
    [
        (None, "Give this Zone spec.dnssec"),
        pytest.param("Unsigned", "Set spec.dnssec.state to Signed", marks=pytest.mark.repetition),
    ],
)
def test_the_zone_asks_for_signing_and_the_ds_follows_it(state: str | None, step: str) -> None:
    with DnssecSimulation(PLAIN) as s:
        message = delegate_unsigned(s, state)
        assert step in message
        assert "DS RecordSet with rdata.fromZone" in message

        s.blue.ask("Signed")
        s.parent.follow()

        expect_secure_delegation(s)


def test_an_administrator_turns_on_the_signing_that_the_zone_only_watches() -> None:
    with DnssecSimulation(MANUAL) as s:
        assert "Turn on its signing. The parent needs a DS RecordSet with rdata.fromZone" in delegate_unsigned(s, "")

        s.signer.start()
        s.parent.follow()

        expect_secure_delegation(s)


def test_the_ds_is_written_by_hand_for_a_provider_without_reports(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(dnssec, "lacks_signing_reports", lambda _: True)
    with DnssecSimulation(MANUAL) as s:
        assert "Sign the zone at its provider, and add a DS RecordSet with rdata.values" in delegate_unsigned(s, None)

        s.signer.start()
        s.parent.paste()

        expect_secure_delegation(s)
