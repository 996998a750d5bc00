# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Certificates from the request to the Secret. The same tests run with a played and with the real cert-manager."""

from collections.abc import Iterator
from contextlib import contextmanager

import dns.query
import dns.tsig
import dns.update
import pytest

from e2e.acme import demo
from e2e.acme.objects import DENIED, DOMAIN, address, certificate, example, issued_names, issuer
from e2e.acme.site import Site
from e2e.emulators.route53.edits import RecordDocument, RecordEdits
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.server import HOST
from e2e.polling import eventually
from e2e.stack import CORE, ROUTE53, WEBHOOK, Service, await_service
from e2e.stack.demo import apply_and_wait
from e2e.stack.layout import SYSTEM_NAMESPACE
from e2e.stack.providers import rfc2136
from e2e.stack.services import ACME

ZONE_REF = {"namespace": "dns-platform", "name": "apps"}


def test_the_demo_gets_a_name_and_its_wildcard_at_route_53(site: Site) -> None:
    demo.run(site, print)
    assert issued_names(site.kube, *example("Certificate")) == [f"*.team-a.{DOMAIN}", f"team-a.{DOMAIN}"]


@pytest.mark.nightly("It starts a second provider.")
def test_a_team_gets_a_name_and_its_wildcard_at_bind(site: Site, bind: Bind) -> None:
    (zone,) = example("Zone")
    zone["metadata"]["namespace"] = rfc2136.NAMESPACE
    zone["spec"] |= {"domainName": "corp.test", "provider": rfc2136.PROVIDER, "zoneClassRef": {"name": rfc2136.CLASS}}
    any_zone = issuer(site.pebble, "any-zone", config={})
    wanted = certificate("team-a", any_zone, "team-a.corp.test", "*.team-a.corp.test")
    with rfc2136.controller(site.stack):
        apply_and_wait(site.kube, [any_zone, *rfc2136.platform(bind), zone])
        site.cert_manager.request(wanted)
        site.await_issued(wanted)
        site.await_clean("team-a.corp.test")


def test_another_namespace_cannot_use_an_authorization_that_the_ca_remembers(site: Site) -> None:
    name = f"reused.team-a.{DOMAIN}"
    own, other = (certificate(team, site.issuer, name) for team in ("team-a", "team-b"))
    site.cert_manager.request(own)
    site.await_issued(own)
    site.await_clean(name)
    changes = site.stack.emulator.log()

    site.cert_manager.request(other)
    reason = site.await_reason(other, DENIED)
    assert all(words in reason for words in ("_acme-challenge.reused.team-a", "dns-platform/apps", "team-b")), reason
    assert issued_names(site.kube, other) == []
    site.cert_manager.withdraw(other)

    # The CA does remember: the owner's next certificate needs no record.
    again = own | {"metadata": own["metadata"] | {"name": "again"}, "spec": own["spec"] | {"secretName": "again"}}
    site.cert_manager.request(again)
    site.await_issued(again)
    assert site.stack.emulator.log() == changes


def test_another_namespace_with_its_own_issuer_reads_the_refusal_on_its_challenge(site: Site) -> None:
    changes = site.stack.emulator.log()
    wanted = certificate("team-b", site.kube.apply(issuer(site.pebble, "own", "team-b")), f"team-a.{DOMAIN}")
    site.cert_manager.request(wanted)
    reason = site.await_reason(wanted, "dns-platform/apps")
    assert all(words in reason for words in ("_acme-challenge.team-a", "team-b", "allowedRecordSets")), reason
    site.cert_manager.withdraw(wanted)
    site.await_clean()
    assert (issued_names(site.kube, wanted), site.stack.emulator.log()) == ([], changes)


def test_a_token_of_a_stranger_stays_and_the_challenge_says_why_it_waits(site: Site) -> None:
    name = f"taken.team-a.{DOMAIN}"
    token = RecordDocument(name=f"_acme-challenge.{name}", type="TXT", values=('"stranger"',))
    zone_id = _zone_status(site)["provider"]["data"]["hostedZoneID"]
    site.stack.emulator.edit(RecordEdits(hosted_zone_id=zone_id, put=(token,)))
    changes = site.stack.emulator.log()
    wanted = certificate("team-a", site.issuer, name)
    site.cert_manager.request(wanted)
    site.await_reason(wanted, "Conflict")
    site.cert_manager.withdraw(wanted)
    site.await_clean()
    assert (site.tokens(name), site.stack.emulator.log()) == (["stranger"], changes)


def test_two_names_of_a_foreign_zone_are_delegated_to_one_name_of_a_protected_zone(site: Site, bind: Bind) -> None:
    names, target = ("shop.test", "www.shop.test"), f"_acme-challenge.shop.team-a.{DOMAIN}"
    key = dns.tsig.Key(bind.key.name, bind.key.secret, bind.key.algorithm)
    update = dns.update.UpdateMessage("shop.test", keyring=key)
    for name in names:
        update.add(f"_acme-challenge.{name}.", 60, "CNAME", f"{target}.")
    dns.query.tcp(update, HOST, port=bind.port, timeout=30)
    delegated = site.kube.apply(issuer(site.pebble, "delegated", config={"zoneRef": ZONE_REF, "recordName": target}))
    wanted = [certificate("team-a", delegated, name) for name in names]
    with _changes_stay_pending(site):
        for count, one in enumerate(wanted, start=1):
            site.cert_manager.request(one)
            _await_tokens(site, names[0], count)
    for one in wanted:
        site.await_issued(one)
    site.await_clean(*names)
    assert not _zone_status(site).keys() & {"waitingDeletions", "heldDeletions"}


@pytest.mark.nightly("Each component restarts during an order.")
@pytest.mark.parametrize("service", [ACME, CORE, ROUTE53, WEBHOOK], ids=lambda service: service.name)
def test_a_component_is_killed_during_a_challenge_and_no_token_remains(site: Site, service: Service) -> None:
    name = f"{service.component}.team-a.{DOMAIN}"
    wanted = certificate("team-a", site.issuer, name)
    with _changes_stay_pending(site):
        site.stack.emulator.reset_counters()
        site.cert_manager.request(wanted)
        _await_tokens(site, name, 1)
        eventually(lambda: "GetChange" in site.stack.emulator.calls(), what="a controller that waits for its change")
        site.stack.kill(service)
    if service is ACME:  # it misses the end of the Challenge
        site.await_issued(wanted)
    # Without the Lease, the next process leads at once.
    lease = f"dnsapi-{service.own_name or service.component}"
    site.kube.delete("coordination.k8s.io/v1", "Lease", SYSTEM_NAMESPACE, lease)
    site.stack.runner.start(service)
    await_service(site.stack.runner, service)
    site.await_issued(wanted)
    site.await_clean(name)


@contextmanager
def _changes_stay_pending(site: Site) -> Iterator[None]:
    before = site.stack.emulator.settings().insync_delay_seconds
    site.stack.emulator.settings(insyncDelaySeconds=3600)
    try:
        yield
    finally:
        site.stack.emulator.settings(insyncDelaySeconds=before)


def _await_tokens(site: Site, name: str, count: int) -> None:
    eventually(lambda: site.tokens(name), lambda tokens: len(tokens) == count, what=f"{count} tokens")


def _zone_status(site: Site) -> Document:
    return dict(site.kube.get(*address(*example("Zone")))["status"])
