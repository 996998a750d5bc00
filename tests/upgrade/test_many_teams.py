"""A rollback to 0.5.0 deletes no record and grants no more names. Quotas end, and the check says so before."""

import json
from contextlib import closing
from pathlib import Path

import pytest

from e2e import releases
from e2e.claims import DNS
from e2e.polling import eventually
from e2e.stack.stack import Stack
from tests.golden.backends import Route53
from tests.golden.cluster import NAMESPACES, at_rest, await_word, claim
from tests.golden.sites import Site, create_zones
from tests.kubectl_dns.calls import called

TEAMS = {"selector": {"matchLabels": {"publishes": "yes"}}}
PATTERNS = (r"(.+\.)?{namespace}\.apps", r"{label:publishes}\.teams", "plain.*")
RULE = {"namespaces": TEAMS, "records": [{"name": {"pattern": one}, "types": ["A", "TXT"]} for one in PATTERNS]}
QUOTA = {"name": "teams", "namespaces": TEAMS, "perNamespace": 4, "total": 9, "disposable": True}
LIVE, REFUSED = "True/Programmed", "False/NotAllowedByZone"


def check_rollback(stack: Stack) -> tuple[int, list[str]]:
    ended = called("check", "--rollback-to=0.5.0", "--no-dns", "-ojson", "--kubeconfig", stack.control_plane.kubeconfig)
    return ended.status, [f"{one['result']} {one['id']}" for one in json.loads(ended.out)["findings"]]


@pytest.mark.repetition
def test_a_rollback_keeps_all_records_ends_quotas_and_grants_no_more(tmp_path: Path) -> None:
    with (
        releases.stack_of(releases.FIFTH, tmp_path) as stack,
        closing(stack.kube()) as kube,
        Route53(stack, "route53.example").running() as backend,
    ):
        site = Site(backend, backend.port, releases.FIFTH)

        def apply(word: str, *names: str, ttl: int = 300) -> None:
            for one in kube.apply_all(site.own(claim(name, ttl=ttl)) for name in names):
                await_word(kube, one, word)

        releases.hand_over(stack)
        kube.apply_all(NAMESPACES)
        create_zones(kube, [site])
        spec = {"allowedRecordSets": [RULE], "quotas": [QUOTA], "protection": {"deletionDelay": "1h"}}
        await_word(kube, kube.merge_patch(DNS, "Zone", "dns", site.zone_ref["name"], {"spec": spec}), LIVE)
        apply(LIVE, "app.apps", "yes.teams", "plain", "plain-deleted")
        kube.delete(DNS, "RecordSet", "app", "plain-deleted")
        eventually(lambda: kube.find(DNS, "RecordSet", "app", "plain-deleted") is None, what="the deletion")
        apply("False/QuotaExceeded", "plain-late")
        apply(REFUSED, "other.apps")
        before = backend.ttls()
        findings = ["fail placeholder", "fail placeholder", "fail waits-for-quota", "warn quotas", "info rollback"]
        assert check_rollback(stack) == (1, findings)

        releases.take_back(stack)

        apply(LIVE, "plain-late")
        apply(REFUSED, "app.apps", "yes.teams", "other.apps", "new.app.apps", "namespace.apps", ttl=60)
        token = claim("token", "TXT", at="_acme-challenge.app.apps", txt={"values": ["token"]})
        await_word(kube, kube.apply(site.own(token)), REFUSED)
        apply(LIVE, "plain", ttl=60)
        at_rest(kube)
        assert backend.ttls() == before | {"plain": 60, "plain-late": 300}
