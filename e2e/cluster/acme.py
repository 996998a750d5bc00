"""Plays cert-manager for one Challenge. Its calls reach the webhook's pod through the chart's APIService."""

import secrets
from contextlib import closing

from e2e.acme.objects import ACCOUNT, ACME_API, DOMAIN, address, call, example, payload, set_status
from e2e.cluster.layout import ROUTE53_PORT, Layout
from e2e.emulators.program import HOST
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.route53_records import Route53Reader
from e2e.stack import demo

_TEAM = "team-a"
_NAME = f"{_TEAM}.{DOMAIN}"
_RECORD = f"_acme-challenge.{_NAME}."


def solve(layout: Layout, kube: Kube) -> None:
    """Apply the Zone of examples/certificates, and check that a token appears at Route 53 and disappears again."""
    (zone_class,) = example("ZoneClass")
    zone_class["spec"]["parameters"]["sameNameZonePolicy"] = "Allow"  # an uninstall leaves the hosted zone
    demo.apply_and_wait(kube, [*example("Namespace", "Route53Identity"), zone_class, *example("Zone")])
    zone = kube.get(*address(*example("Zone")))
    challenge = kube.create(_challenge())
    set_status(kube, challenge, processing=True, state="pending")
    present, clean_up = (payload(action, challenge, _RECORD, f"{DOMAIN}.") for action in ("Present", "CleanUp"))
    with closing(Kube(layout.kubeconfig(ACCOUNT))) as caller:
        eventually(lambda: call(caller, present), lambda refusal: not refusal, what="a successful Present")
        assert challenge["spec"]["key"] in _tokens(zone)
        set_status(kube, challenge, state="valid")
        assert call(caller, clean_up) == ""
    kube.delete(*address(challenge))
    eventually(lambda: not _tokens(zone), what="the end of the token")


def _challenge() -> Document:
    (issuer,) = example("ClusterIssuer")
    spec = {
        "type": "DNS-01",
        "dnsName": _NAME,
        "key": secrets.token_urlsafe(32),
        "issuerRef": {"kind": issuer["kind"], "name": issuer["metadata"]["name"]},
        "solver": issuer["spec"]["acme"]["solvers"][0],
    }
    return {"apiVersion": ACME_API, "kind": "Challenge", "metadata": {"namespace": _TEAM, "name": _NAME}, "spec": spec}


def _tokens(zone: Document) -> str:
    with closing(Route53Reader(f"http://{HOST}:{ROUTE53_PORT}")) as reader:
        found = reader.records(zone["status"]["provider"]["data"]["hostedZoneID"]).get((_RECORD, "TXT"))
    return " ".join(found.shown()) if found else ""
