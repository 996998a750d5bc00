# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Knot leads and BIND follows. The CA's resolver knows only BIND, and cert-manager makes no check of its own."""

from pathlib import Path

import pytest

from e2e.acme.objects import address, certificate, example, issuer
from e2e.acme.site import Site
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.knot import Knot
from e2e.nameservers.queries import ask
from e2e.nameservers.server import running
from e2e.polling import eventually
from e2e.stack.demo import apply_and_wait
from e2e.stack.providers import rfc2136
from libdnsapi.api.names import PAUSED_ANNOTATION

DOMAIN = "pair.test"


@pytest.mark.nightly("It starts a second provider.")
def test_the_ca_issues_a_certificate_while_it_asks_only_the_follower(site: Site, bind: Bind, tmp_path: Path) -> None:
    follower, by = _zone("follower", follows={"name": "leader"}), issuer(site.pebble, "pair", config={})
    moved, both = f"moved.team-a.{DOMAIN}", f"both.team-a.{DOMAIN}"
    with running(Knot(tmp_path, zones=[DOMAIN])) as knot, rfc2136.controller(site.stack):
        platforms = [*rfc2136.platform(knot, "leader"), *rfc2136.platform(bind, "follower")]
        apply_and_wait(site.kube, [by, *platforms, _zone("leader"), follower])
        site.cert_manager.request(wanted := certificate("team-a", by, moved))
        site.await_issued(wanted)
        site.await_clean(moved)

        # A paused follower is late for certain, so the CA would fail unless the solver waits.
        paused = {"metadata": {"annotations": {PAUSED_ANNOTATION: "true"}}}
        site.kube.merge_patch(*address(follower), {**paused, "spec": {"follows": {"serve": "Together"}}})
        site.cert_manager.request(wanted := certificate("team-a", by, both))
        eventually(lambda: "paused" in str(site.record_sets(rfc2136.NAMESPACE)), what="a copy that waits")
        assert (len(ask(knot, f"_acme-challenge.{both}", "TXT")), site.tokens(both)) == (1, [])
        site.kube.merge_patch(*address(follower), {"metadata": {"annotations": {PAUSED_ANNOTATION: None}}})
        site.await_issued(wanted)
        site.await_clean(both)


def _zone(name: str, **spec: object) -> Document:
    (zone,) = example("Zone")
    zone["metadata"] |= {"namespace": rfc2136.NAMESPACE, "name": name}
    zone["spec"] |= {"domainName": DOMAIN, "provider": rfc2136.PROVIDER, "zoneClassRef": {"name": name}, **spec}
    return zone
