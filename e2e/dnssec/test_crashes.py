# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Killed controllers and a restored ledger. This runs alone, because a restart would hide a missed wake-up."""

from datetime import UTC, datetime

from e2e.dnssec.judges import INSECURE, SECURE
from e2e.dnssec.site import SIGNED, UNSIGNED, Site, address_of, with_dnssec, www
from e2e.emulators.route53.faults import Fault
from e2e.kube import Document
from e2e.polling import eventually

LONG = 30


def crash_in(site: Site, zone: Document, state: str, cause: str = "") -> Document:
    """Kill the controllers in a state, and return `status.dnssec` of that moment."""
    site.reaches(zone, state, cause)
    with site.controllers.killed():
        signing: Document = site.get(zone)["status"]["dnssec"]
    assert signing["state"] == state
    return signing


def restore(site: Site, saved: list[Document]) -> None:
    """Lose objects and bring them back as Velero does: with new uids, and with the saved status."""
    for one in reversed(saved):
        site.kube.merge_patch(*address_of(one), {"metadata": {"finalizers": None}})
        site.kube.delete(*address_of(one))
    for one in saved:
        metadata = {name: one["metadata"].get(name) for name in ("namespace", "name", "labels", "finalizers")}
        created = site.kube.create(one | {"metadata": metadata})
        site.kube.request("PUT", f"{site.kube.path(*address_of(one))}/status", created | {"status": one["status"]})


def test_the_controllers_are_killed_in_every_state_and_a_ledger_is_restored_in_leaving(site: Site) -> None:
    zone, emulator = site.at_route53(UNSIGNED), site.controllers.stack.emulator
    site.delegate(zone)
    site.apply(site.following("DS", zone, LONG))
    crash_in(site, zone, "Unsigned")
    site.apply(with_dnssec(zone, SIGNED))
    crash_in(site, zone, "Settling")
    ds = crash_in(site, zone, "Ready")["ds"]
    site.judges.agree(SECURE)
    insecure = site.judges.counts[INSECURE]

    emulator.settings(disabledKmsKeys=[site.kms_key])
    site.compare(zone)
    crash_in(site, zone, "Failing")
    site.judges.agree(SECURE)
    emulator.arm(Fault(action="GetDNSSEC", kind="deny", for_seconds=3600))
    emulator.settings(disabledKmsKeys=[])
    site.compare(zone)
    crash_in(site, zone, "Unknown")
    site.judges.agree(SECURE)
    assert (site.published("DS"), site.judges.counts[INSECURE]) == (ds, insecure)
    emulator.disarm()

    site.apply(zone)
    site.reaches(zone, "Leaving", "CachedDS")
    backup = [site.get(one) for one in (zone | {"kind": "ZoneUnit"}, zone, www(zone))]
    deadline = datetime.fromisoformat(crash_in(site, zone, "Leaving")["until"])
    site.apply(with_dnssec(zone, SIGNED))
    eventually(lambda: site.published("DS") == ds and datetime.now(UTC) > deadline, pause=1, what="an old backup")
    site.judges.agree(SECURE)

    with site.controllers.killed():  # the backup says that signing may stop now, but resolvers have the DS again
        restore(site, backup)
    site.reaches(zone, "Unsigned")
    site.judges.agree(INSECURE)
    assert site.published("DS") == []
