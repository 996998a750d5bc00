# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""No team gets another's certificate from the ACME account that they share. With a played or the real cert-manager."""

import pytest

from e2e.acme.objects import ACME_API, DENIED, DOMAIN, address, certificate, issued_names, issuer
from e2e.acme.site import Site
from e2e.kube import Document, KubeError
from e2e.polling import eventually

HTTP = {"http01": {"ingress": {"ingressClassName": "none"}}}


def test_a_second_issuer_with_the_same_key_gives_no_certificate_for_another_teams_name(site: Site) -> None:
    names = (f"shared.team-a.{DOMAIN}", f"*.shared.team-a.{DOMAIN}")
    own = certificate("team-a", site.issuer, *names)
    site.cert_manager.request(own)
    site.await_issued(own)
    site.await_clean(names[0])
    second = issuer(site.pebble, "second")
    second["spec"]["acme"]["solvers"] = [HTTP]
    site.kube.apply(second)

    # The CA does remember: HTTP-01 cannot prove a wildcard, and the owner gets it all the same.
    again, copy = (certificate(team, second, *names) for team in ("team-a", "team-b"))
    site.cert_manager.request(again)
    site.await_issued(again)
    site.cert_manager.request(copy)
    reason = site.await_reason(copy, DENIED)
    assert all(words in reason for words in ("second shares its ACME account", "namespace team-b")), reason
    assert issued_names(site.kube, copy) == []
    site.cert_manager.withdraw(copy)

    # With a key of its own, as the refusal advises, the second issuer is no longer checked.
    second["spec"]["acme"]["privateKeySecretRef"] = {"name": "second-account"}
    site.kube.apply(second)
    eventually(lambda: _refusal(site, _order("ClusterIssuer", "second", *names)), lambda said: not said)
    site.kube.delete(*address(second))


def test_an_order_cannot_be_edited_to_use_the_cluster_issuer(site: Site) -> None:
    order = site.kube.create(_order("Issuer", site.issuer["metadata"]["name"], f"*.team-a.{DOMAIN}"))
    with pytest.raises(KubeError, match="does not allow namespace team-b"):
        site.kube.merge_patch(*address(order), {"spec": {"issuerRef": {"kind": "ClusterIssuer"}}})
    site.kube.delete(*address(order))


def _order(kind: str, issuer_name: str, *names: str) -> Document:
    spec = {"request": "eA==", "dnsNames": list(names), "issuerRef": {"kind": kind, "name": issuer_name}}
    return {"apiVersion": ACME_API, "kind": "Order", "metadata": {"namespace": "team-b", "name": "own"}, "spec": spec}


def _refusal(site: Site, order: Document) -> str:
    try:
        site.kube.apply(order, dry_run=True)
    except KubeError as error:
        return error.message
    return ""
