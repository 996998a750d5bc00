# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""The scenarios that are part of `make test-all`."""

import dns.flags
import dns.query
import dns.rcode
import dns.tsig
import dns.update
import pytest

from e2e.claims import is_true
from e2e.dnssec.judges import FAILED, INSECURE, PARENT, SECURE, TTL, ds_at
from e2e.dnssec.site import SIGNED, UNSIGNED, Site, with_dnssec
from e2e.kube import KubeError
from e2e.nameservers.bind import Bind
from e2e.nameservers.knot import Knot
from e2e.nameservers.server import HOST
from e2e.polling import eventually

WRONG = f"21167 13 2 {'ab' * 32}"


def test_control_both_judges_answer_servfail_when_a_stranger_publishes_a_wrong_ds(site: Site) -> None:
    zone, parent = site.on_server(site.server(Knot), None), site.judges.tree.parent
    site.delegate(zone)
    assert not site.judges.failures

    update = dns.update.UpdateMessage(PARENT, keyring=dns.tsig.Key(parent.key.name, parent.key.secret))
    update.add(site.name, TTL, "DS", WRONG)
    dns.query.tcp(update, HOST, port=parent.port, timeout=30)

    site.judges.agree(FAILED, rounds=1)
    site.started.close()
    assert [one.rcode() for one in site.judges.answers("www", "A")] == [dns.rcode.SERVFAIL] * 2
    site.judges.failures.clear()
    site.compare(site.parent)  # the serial does not reveal a write that comes right after one of ours
    site.wait(zone, lambda status: "DSMismatch" in str(status.get("warnings")))
    assert site.published("DS") == [WRONG]


def test_a_zone_at_route53_is_signed_and_unsigned_again(site: Site) -> None:
    zone = site.at_route53(UNSIGNED)
    site.delegate(zone)
    site.apply(site.following("DS", zone), with_dnssec(zone, SIGNED))
    site.judges.agree(SECURE, rounds=1)
    assert site.published("DS") == site.reaches(zone, "Ready")["ds"]

    site.apply(zone)
    site.reaches(zone, "Unsigned")
    site.judges.agree(INSECURE)
    assert site.published("DS") == []


@pytest.mark.nightly("Real resolvers wait for TTLs.")
def test_the_policy_insecure_of_bind_removes_the_ds(site: Site) -> None:
    server = site.server(Bind, policy="quick", inline=False)
    zone = site.on_server(server, {})
    site.secure(zone)
    assert site.published("DS") == ds_at(server, site.domain)
    with pytest.raises(KubeError, match=r"spec\.dnssec\.state must be absent"):
        site.apply(with_dnssec(zone, UNSIGNED))

    server.policy = "insecure"
    server.reload()

    site.reaches(zone, "Leaving")
    eventually(lambda: not site.published("DS"), pause=1, what="no DS")
    # That policy raises the TTL of the keys to an hour, and a resolver may go on validating with them.
    site.judges.agree(SECURE, INSECURE, rounds=3 * TTL)


@pytest.mark.nightly("Real resolvers wait for TTLs.")
def test_a_pasted_ds_does_not_return_above_a_child_with_other_keys(site: Site) -> None:
    old, new = site.server(Knot, "old"), site.server(Knot, "new")
    zone, ds = site.on_server(old, None), site.pasted(ds_at(old, site.domain))
    site.delegate(zone)
    site.program(ds)
    site.judges.agree(SECURE, rounds=1)

    site.delete_delegated(zone)
    site.on_server(new, None)

    site.judges.agree(INSECURE)
    site.wait(ds, lambda status: "fits none of its keys" in str(status))
    assert not is_true(site.get(ds), "Programmed")
    assert site.published("DS") == []
