# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The API server refuses an impossible follower, and names the field."""

from uuid import uuid4

from e2e.followers.site import NS_TTL, PAUSE, Site, with_spec
from e2e.followers.twins import private_class
from e2e.kube import Document, KubeError
from e2e.nameservers.knot import Knot
from e2e.polling import eventually
from e2e.stack.layout import ACCOUNT_ID
from e2e.suite import manifests


def is_refused(site: Site, zone: Document, path: str, words: str) -> bool:
    """Repeat a dry run until the webhook's cache has the other Zones. Raises DeadlineError."""

    def refusal() -> str:
        try:
            site.kube.apply(zone, dry_run=True)
        except KubeError as error:
            return error.message
        return ""

    return bool(eventually(refusal, lambda text: words in text.partition(f"{path}:")[2], pause=PAUSE, what=path))


def test_loops_chains_other_namespaces_and_private_leaders_are_refused(site: Site) -> None:
    leader, third = (site.hosted(name, Knot).zone for name in ("first", "third"))
    private = site.zone("private", private_class(site))
    public = site.zone("public", site.kube.apply(manifests.zone_class(site.name, "Retain")))
    site.program(leader, third, private)
    follower = site.follower(leader).zone

    for zone, follows, path, words in (
        (third, {"name": "third"}, "spec.follows.name", "itself"),
        (leader, {"name": "knot"}, "spec.follows.name", "must not follow"),
        (third, {"name": "knot"}, "spec.follows.name", "must not follow"),
        (leader, {"name": "third"}, "spec.follows.name", "knot"),
        (third, {"name": "first", "namespace": site.team}, "spec.follows.namespace", "this Zone's namespace"),
        (public, {"name": "private"}, "spec.follows.name", "private"),
        (follower, {"name": "third"}, "spec.follows.name", "cannot be changed"),
        (with_spec(third, protection=None), {"name": "first"}, "spec.protection", "required"),
        (private, {"name": "first", "serve": "Together"}, "spec.follows.serve", "private"),
    ):
        assert is_refused(site, with_spec(zone, follows=follows), path, words)
    site.kube.apply(with_spec(public, follows={"name": "first"}), dry_run=True)


def test_together_with_a_signed_zone_is_refused_in_either_order(site: Site) -> None:
    zone_class = manifests.zone_class(site.name, "Retain")
    zone_class["spec"]["parameters"]["dnssec"] = {"kmsKeyARN": f"arn:aws:kms:us-east-1:{ACCOUNT_ID}:key/{uuid4()}"}
    unsigned = site.zone("route53", site.kube.apply(zone_class))
    signed, server = with_spec(unsigned, dnssec={"state": "Signed"}), site.hosted("knot", Knot, NS_TTL).zone
    together = with_spec(server, follows={"name": "route53", "serve": "Together"})
    site.program(server)
    follower = with_spec(signed, follows={"name": "knot", "serve": "Together"})
    assert is_refused(site, follower, "spec.follows.serve", "signed")

    site.program(unsigned, together)
    site.reaches(together, "Serving")
    assert is_refused(site, signed, "spec.dnssec.state", "Together")

    site.apply(with_spec(server, follows={"name": "route53"}))
    site.reaches(server, "Equal")
    eventually(lambda: site.apply(signed), pause=PAUSE, what="a signed leader")
    assert is_refused(site, together, "spec.follows.serve", "signed")
