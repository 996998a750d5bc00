# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Whoever does what a Challenge says gets the certificate. With a played or the real cert-manager."""

import pytest

from e2e.acme.objects import DOMAIN, address, certificate, example, issuer
from e2e.acme.site import Site
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.kube import Document
from e2e.polling import eventually
from e2e.stack.demo import apply_and_wait
from e2e.suite.manifests import record_set
from libdnsapi.api.names import RECONCILE_REQUEST_ANNOTATION

ZONE_REF = {"namespace": "dns-platform", "name": "apps"}


def test_a_hand_written_record_set_is_deleted_and_the_challenge_goes_on(site: Site) -> None:
    name = f"manual.team-a.{DOMAIN}"
    spec = {"name": "_acme-challenge.manual.team-a", "type": "TXT", "ttl": 60, "txt": {"values": ["old"]}}
    manual = record_set("team-a", "manual", ZONE_REF, spec)
    apply_and_wait(site.kube, [manual])
    wanted = certificate("team-a", site.issuer, name)
    site.cert_manager.request(wanted)
    reason = site.await_reason(wanted, "RecordSet team-a/manual holds this name")
    assert ("delete it" in reason, "add yours" in reason) == (True, False)

    site.kube.delete(*address(manual))
    site.await_issued(wanted)
    site.await_clean(name)


@pytest.mark.parametrize("kept_by", ["provider", "recordset"])
def test_a_delegation_by_cname_is_kept_and_the_issuer_follows_it(site: Site, kept_by: str) -> None:
    name, target = f"{kept_by}.team-a.{DOMAIN}", f"_acme-challenge.for-{kept_by}.team-a.{DOMAIN}"
    if kept_by == "provider":
        zone_id = site.kube.get(*address(*example("Zone")))["status"]["provider"]["data"]["hostedZoneID"]
        cname = RecordDocument(name=f"_acme-challenge.{name}", type="CNAME", values=(f"{target}.",))
        site.stack.emulator.edit(RecordEdits(hosted_zone_id=zone_id, put=(cname,)))
        compare_now = {"metadata": {"annotations": {RECONCILE_REQUEST_ANNOTATION: "cname"}}}  # saves a minute
        site.kube.merge_patch(*address(*example("Zone")), compare_now)
    else:
        spec = {"name": f"_acme-challenge.{kept_by}.team-a", "type": "CNAME", "ttl": 60, "cname": {"target": target}}
        apply_and_wait(site.kube, [record_set("dns-platform", "delegation", ZONE_REF, spec)])
    first = certificate("team-a", site.kube.apply(issuer(site.pebble, "direct", "team-a")), name)
    site.cert_manager.request(first)
    reason = site.await_reason(first, "Keep it.")
    assert all(words in reason for words in ("cnameStrategy: Follow", "config.recordName")), reason

    _issued_instead(site, first, {"zoneRef": ZONE_REF, "recordName": target})


def test_a_name_in_another_zone_is_explained_and_that_zone_gets_the_token(site: Site) -> None:
    (zone,) = example("Zone")
    child = f"child.team-a.{DOMAIN}"
    zone["metadata"] = {"namespace": "dns-platform", "name": "child"}
    zone["spec"]["domainName"] = child
    zone["spec"]["allowedRecordSets"][0]["records"][0]["name"] = {"pattern": "_acme-challenge"}
    del zone["spec"]["protection"]
    apply_and_wait(site.kube, [zone])
    checking = issuer(site.pebble, "checking", "team-a")
    del checking["spec"]["acme"]["solvers"][0]["waitInsteadOfSelfCheck"]
    first = certificate("team-a", site.kube.apply(checking), child)
    site.cert_manager.request(first)
    reason = site.await_reason(first, f"in the zone {child}, but the token is in {DOMAIN} (Zone dns-platform/apps)")
    assert all(words in reason for words in ("config.zoneRef", "--dns01-recursive-nameservers")), reason

    _issued_instead(site, first, {"zoneRef": zone["metadata"]})
    site.kube.delete(*address(zone))
    eventually(lambda: site.kube.find(*address(zone)) is None, what="the end of the Zone")


def _issued_instead(site: Site, refused: Document, config: Document) -> None:
    """Ask for the same names again, from an Issuer with this config."""
    site.cert_manager.withdraw(refused)
    site.await_clean()
    corrected = site.kube.apply(issuer(site.pebble, "corrected", "team-a", config))
    wanted = certificate("team-a", corrected, *refused["spec"]["dnsNames"])
    site.cert_manager.request(wanted)
    site.await_issued(wanted)
    site.await_clean(*wanted["spec"]["dnsNames"])
