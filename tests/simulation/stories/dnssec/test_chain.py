"""The parent's NS and DS change only in ways that validating resolvers accept."""

from unittest.mock import patch

import pytest

from libdnsapi.api.dns.zonehistory import ZONE_HISTORIES
from libdnsapi.engine.errors import Failure, ServiceError
from tests.simulation.dnssec.provider import MANUAL, PLAIN, SLOW
from tests.simulation.dnssec.simulation import HOUR, DnssecSimulation


@pytest.mark.spec("CORE-DS-001")
def test_the_ds_follows_three_rollovers() -> None:
    with DnssecSimulation(MANUAL) as s:
        seen = {s.secure()}
        for _ in range(3):
            s.signer.roll()
            s.rest()
            seen.add(s.ds)
        assert len(seen) == 4


def test_the_history_names_the_child_of_a_ds() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure()
        pages = [s.world.api.read(ZONE_HISTORIES, key) for key in s.world.api.keys(ZONE_HISTORIES)]
        assert str(pages).count("childZone") == len(["NS", "DS"])


def test_a_rollover_waits_for_a_ds_that_is_cached_with_a_higher_ttl() -> None:
    with DnssecSimulation(MANUAL) as s:
        ds = s.secure(ttl=HOUR)
        s.parent.follow(ttl=60)
        s.signer.roll()
        s.rest()
        assert s.ds != ds


def test_a_rollover_keeps_the_ttl_that_the_same_edit_lowers() -> None:
    with DnssecSimulation(MANUAL) as s:
        ds = s.secure(ttl=HOUR)
        s.parent.pause()
        s.parent.follow(ttl=60)
        s.signer.roll()
        s.time.wait(HOUR)
        s.rest()
        assert (s.ds != ds, s.said("ds")) == (True, "Programmed")


def test_a_refused_rollover_with_the_old_ttl_is_not_sent_again_at_once() -> None:
    with DnssecSimulation(MANUAL) as s:
        s.secure(ttl=600)
        s.signer.roll()
        s.parent.pause()
        s.time.wait(200)
        s.parent.paste(ttl=60)
        with patch.object(s.world.provider, "submit", side_effect=ServiceError(Failure.BATCH_REFUSED, "No.")) as submit:
            s.parent.resume()
            s.time.wait(60)
        assert 0 < submit.call_count < 5


def test_the_ttl_of_a_ds_is_not_lowered_while_its_old_values_are_cached() -> None:
    with DnssecSimulation(MANUAL) as s:
        ds = s.secure(ttl=HOUR)
        s.signer.roll()
        s.time.wait(900)
        assert s.ds != ds
        s.parent.follow(ttl=60)


@pytest.mark.spec("CORE-DS-016")
def test_no_cds_means_no_change_and_the_cds_for_deletion_removes_the_ds() -> None:
    with DnssecSimulation(MANUAL) as s:
        ds = s.secure()
        s.signer.set(hides_cds=True)
        s.rest()
        assert s.ds == ds
        s.signer.set(deletes_ds=True)
        s.rest()
        assert not s.ds


@pytest.mark.spec("CORE-DS-003")
def test_a_cds_of_an_unpublished_key_is_not_followed() -> None:
    with DnssecSimulation(MANUAL) as s:
        ds = s.secure()
        s.signer.set(offered=(s.world.provider.new_key(),))
        s.rest()
        assert (s.ds, set(s.objects.status("blue")["ds"])) == (ds, ds)


@pytest.mark.spec("CORE-DS-002")
def test_an_unreadable_or_missing_child_changes_no_ds() -> None:
    with DnssecSimulation(PLAIN) as s:
        ds = s.secure()
        s.signer.trouble("denied")
        s.time.wait(HOUR)
        assert (s.state(), s.said("ds")) == ("Unknown Repair", "Programmed")
        s.parent.follow("green")
        s.rest()
        assert s.ds == ds


def test_a_pasted_ds_that_begins_to_follow_a_failing_child_stays() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure()
        s.parent.paste()
        s.signer.roll()
        s.rest()
        ds = s.ds
        s.signer.set(fails=True)
        s.rest()
        s.parent.follow()
        s.rest()
        assert s.ds == ds


@pytest.mark.spec("CORE-DS-004")
def test_a_strangers_ds_makes_a_zone_without_the_field_watched() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.blue.create(None)
        s.parent.delegate()
        s.rest()
        assert not s.state()
        s.registrar.paste()
        s.rest()
        assert s.objects.warnings("blue") == {"DSMismatch"}


def test_a_delegation_moves_between_signed_zones() -> None:
    with DnssecSimulation(SLOW, zone_ttl=120) as s:
        s.green.create("Signed")
        ds = s.secure()
        s.parent.move("green")
        s.rest()
        assert s.ds not in (ds, set())


@pytest.mark.spec("CORE-DS-005")
def test_a_delegation_does_not_move_away_from_its_ds() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.green.create(None)
        s.secure()
        s.parent.delegate("green")
        s.rest()
        assert s.said("ns") == "DSMismatch"


def test_a_ds_waits_while_the_delegation_leads_to_servers_of_no_zone() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.green.create("")
        s.until("Unsigned", "green")
        s.registrar.delegate("green")
        s.green.delete()
        s.blue.create("Signed")
        s.parent.follow()
        s.rest()
        assert s.said("ds") == "DSMismatch"


def test_a_child_that_is_created_anew_does_not_meet_the_old_ds() -> None:
    with DnssecSimulation(PLAIN, protected=True) as s:
        ds = s.secure(ttl=HOUR)
        s.blue.delete()
        s.time.wait(10)
        assert not s.ds
        s.blue.create("Signed", adopts=False)
        s.time.wait(1800)
        assert s.said("ns") == "CachedDelegation"
        s.rest()
        assert s.ds not in (ds, set())


@pytest.mark.spec("CORE-DS-006")
def test_a_pasted_ds_that_fits_no_key_waits() -> None:
    with DnssecSimulation(PLAIN) as s:
        ds = s.secure()
        s.parent.paste("green")
        s.rest()
        assert (s.said("ds"), s.ds) == ("DSMismatch", ds)


def test_a_pasted_ds_waits_while_the_child_settles() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.blue.create("Signed")
        s.parent.delegate()
        s.until("Settling")
        s.parent.paste()
        s.rest()
        assert s.ds


def test_a_rollback_of_the_field_releases_no_ds_that_waits() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.blue.create("Signed")
        s.parent.delegate()
        s.until("Settling")
        s.parent.paste()
        s.time.wait(10)
        s.blue.ask(None)
        s.signer.trouble("denied")
        s.blue.compare()
        s.time.wait(60)
        s.rest()
        assert s.ds


def test_a_pasted_ds_needs_no_cds() -> None:
    with DnssecSimulation(MANUAL) as s:
        s.blue.create("")
        s.parent.delegate()
        s.until("Unsigned")
        s.signer.set(hides_cds=True)
        s.signer.start()
        s.parent.paste()
        s.rest()
        assert s.state() == "Ready"


def test_a_pasted_ds_does_not_overtake_the_call_that_stops_signing() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.secure()
        s.child_provider.apply_late(25)
        s.blue.ask("Unsigned")
        s.until("Leaving Provider")
        s.parent.paste()
        s.rest()
        assert not s.ds


def _resume_above_a_child_that_stopped_signing(trouble: str) -> None:
    with DnssecSimulation(MANUAL, interval=4 * HOUR) as s:
        s.secure()
        s.parent.prune("ds")
        s.rest()
        s.parent.pause()
        s.parent.paste()
        s.time.wait(60)
        s.signer.trouble(trouble)
        s.signer.stop()
        s.time.wait(60)
        s.parent.resume()
        s.time.wait(600)
        assert not s.ds


def test_the_keys_are_read_again_after_a_ds_has_waited() -> None:
    _resume_above_a_child_that_stopped_signing("")


def test_keys_that_cannot_be_read_again_get_no_ds() -> None:
    _resume_above_a_child_that_stopped_signing("denied")


def test_a_ds_is_not_programmed_without_values_once_the_child_is_ready() -> None:
    with DnssecSimulation(SLOW) as s:
        s.secure()
        s.blue.ask("Unsigned")
        s.until("Leaving CachedDS")
        s.machine.kill("engine", down_for=100)
        s.blue.ask("")
        s.until("Ready")
        s.time.wait(1)
        assert s.said("ds") != "Programmed"


@pytest.mark.parametrize("trouble", ["denied", "hang"])
@pytest.mark.parametrize("was_readable", [False, True])
def test_a_zone_without_the_field_needs_no_dnssec_calls(trouble: str, *, was_readable: bool) -> None:
    with DnssecSimulation(PLAIN) as s:
        s.signer.trouble("" if was_readable else trouble)
        s.blue.create(None)
        s.parent.delegate()
        s.time.wait(60)
        s.signer.start()
        s.time.wait(HOUR)
        before = s.objects.zone("blue")["status"]["conditions"]
        s.parent.paste()
        s.time.wait(1.1 * HOUR if was_readable else 125 if trouble == "hang" else 1)
        assert (ds := s.ds)
        s.signer.trouble(trouble)
        s.time.wait(HOUR)
        assert (s.objects.zone("blue")["status"]["conditions"], s.objects.warnings("blue")) == (before, set())
        assert (s.ds, s.said("ds")) == (ds, "Programmed")
        s.blue.publish()
        s.time.wait(1)
        assert s.said("blue") == "Programmed"
        s.signer.roll()
        s.time.wait(200)
        s.parent.paste()
        s.time.wait(1)
        assert s.ds != ds


def test_the_ds_of_a_zone_without_the_field_waits_for_the_move_although_the_old_child_is_deleted() -> None:
    with DnssecSimulation(PLAIN) as s:
        s.blue.create("Signed")
        s.time.wait(1500)
        s.green.create("Signed")
        s.time.wait(0.2)
        s.parent.move("green")
        s.blue.ask(None)
        s.rest()
        s.parent.move("blue")
        s.time.wait(0.05)
        s.green.delete()
