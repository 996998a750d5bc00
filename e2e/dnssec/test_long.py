# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""Rollovers, moves and known outages. Some TTLs are long, so that a missing wait would reach the judges."""

from collections.abc import Callable
from functools import partial

import dns.flags
import dns.name
import dns.query
import dns.rcode
import dns.rdata
import dns.tsig
import dns.update
import pytest

from e2e.dnssec.clouds import at_cloudflare, at_google
from e2e.dnssec.judges import INSECURE, SECURE, TTL, ds_at
from e2e.dnssec.site import SIGNED, UNSIGNED, Site, address_of, record, with_dnssec, www
from e2e.emulators.route53.faults import Fault
from e2e.kube import Document
from e2e.nameservers.bind import Bind
from e2e.nameservers.knot import Knot
from e2e.nameservers.powerdns import PowerDns
from e2e.nameservers.queries import ask
from e2e.nameservers.server import NameServer
from e2e.polling import eventually
from e2e.stack.layout import ROOT
from e2e.suite.values import asked
from libdnsapi.testing.conformance._types import _BODIES, declared_types

LONG = 30
SERVERS: dict[str, Callable[..., NameServer]] = {
    "bind": partial(Bind, policy="quick"),
    "knot": Knot,
    "powerdns": partial(PowerDns, metadata={"PUBLISH-CDS": "2"}),
}


def test_the_ds_waits_for_unsigned_answers_and_a_rollback_does_not_stop_signing(site: Site) -> None:
    zone = site.at_route53(None)
    site.program(www(zone, ttl=LONG))
    site.delegate(zone)
    site.apply(site.following("DS", zone), with_dnssec(zone, SIGNED))
    site.reaches(zone, "Settling", "CachedAnswers")
    assert site.published("DS") == []
    site.judges.agree(SECURE)

    site.program(zone)
    site.judges.agree(SECURE, rounds=LONG)
    assert site.published("DS") == site.reaches(zone, "Ready")["ds"]


def test_signing_outlasts_a_ds_that_is_deleted_in_the_same_apply(site: Site) -> None:
    """Slack's outage of 2021."""
    zone = site.at_route53(SIGNED)
    site.secure(zone, ds_ttl=LONG)

    site.apply(with_dnssec(zone, UNSIGNED))
    site.delete(site.following("DS", zone))

    site.reaches(zone, "Unsigned")
    site.judges.agree(INSECURE)


@pytest.mark.parametrize("publish", [at_cloudflare, at_google])
def test_a_zone_whose_keys_outlast_their_ds_is_signed_and_unsigned(
    site: Site, publish: Callable[[Site], Document]
) -> None:
    zone = publish(site)
    site.delegate(zone)
    site.apply(site.following("DS", zone), with_dnssec(zone, SIGNED))
    site.reaches(zone, "Ready")
    site.judges.agree(SECURE, rounds=1)
    site.apply(zone)
    site.reaches(zone, "Unsigned")
    site.judges.agree(INSECURE)
    assert not any(one.flags & dns.flags.AD for one in site.judges.answers("never-asked", "A"))


def test_a_move_waits_until_no_resolver_trusts_the_old_keys(site: Site) -> None:
    """Unbound keeps validated keys for their own TTL, also after the DS has expired."""
    old = site.on_server(site.server(Knot, key_ttl=LONG), {}, f"{site.name}-old")
    new = site.at_route53(UNSIGNED)
    site.secure(old)
    site.program(site.following("NS", new), site.following("DS", new))
    site.judges.agree(INSECURE)


def roll(site: Site, server: Knot) -> None:
    """Roll the key, and wait until the old one has left both zones."""
    eventually(lambda: not ask(server, site.domain, "CDS"), pause=1, what="a server that has seen its DS")
    (old,) = site.published("DS")
    server.roll_key(site.domain)
    new = eventually(partial(ds_at, server, site.domain), lambda ds: old not in ds, pause=1, what="only a new key")
    assert site.published("DS") == new
    site.judges.agree(SECURE)


def test_every_answer_is_secure_while_knot_rolls_its_key_three_times(site: Site) -> None:
    server = site.server(Knot, parent=site.judges.tree.parent)
    site.secure(site.on_server(server, {}))
    before = site.judges.counts[INSECURE]
    for _ in range(3):
        roll(site, server)
    assert site.judges.counts[INSECURE] == before


@pytest.mark.parametrize("ttl", [2 * LONG, TTL], ids=["kept", "lowered"])
def test_the_old_key_outlives_the_ttl_of_its_ds(site: Site, ttl: int) -> None:
    """The outage of .nz in 2023. Knot keeps the old key only for the TTL that it sees at the parent."""
    server = site.server(Knot, parent=site.judges.tree.parent)
    zone = site.on_server(server, {})
    site.secure(zone, ds_ttl=2 * LONG)
    before = site.judges.counts[INSECURE]
    site.program(site.following("DS", zone, ttl))
    roll(site, server)
    assert site.judges.counts[INSECURE] == before


def test_a_child_that_is_deleted_and_created_again_gets_its_new_ds(site: Site) -> None:
    zone = site.at_route53(SIGNED)
    site.secure(zone, ds_ttl=LONG)
    old = site.published("DS")

    site.delete(www(zone), zone)
    assert site.published("DS") == site.published("NS") == []
    site.at_route53(SIGNED)

    new = eventually(partial(site.published, "DS"), pause=1, what="a new DS")
    site.judges.agree(SECURE, rounds=3 * TTL)
    assert new == site.reaches(zone, "Ready")["ds"] != old
    assert all(one.answer for one in site.judges.answers("www", "A"))


@pytest.mark.parametrize(("ns_ttl", "ds_ttl"), [(TTL, LONG), (2 * LONG, TTL)])
def test_a_delegation_moves_to_another_provider(site: Site, ns_ttl: int, ds_ttl: int) -> None:
    server = site.server(Knot)
    old, new = site.at_route53(SIGNED), site.on_server(server, {}, f"{site.name}-new")
    site.delegate(old, ns_ttl)
    site.apply(site.following("DS", old, ds_ttl))
    site.judges.agree(SECURE, rounds=1)

    site.apply(site.following("NS", new), site.following("DS", new))

    eventually(lambda: site.published("DS") == ds_at(server, site.domain), pause=1, what="the new DS")
    site.judges.agree(SECURE)


def test_a_pasted_ds_holds_a_move_back_and_a_wrong_one_waits(site: Site) -> None:
    first, second = site.server(Knot, "old"), site.server(Knot, "new")
    old, new = site.on_server(first, None), site.on_server(second, None, f"{site.name}-new")
    site.delegate(old)
    site.program(site.pasted(ds_at(first, site.domain)))
    before = site.published("NS"), site.published("DS")

    site.apply(wrong := site.pasted(ds_at(second, site.domain)))
    site.wait(wrong, lambda status: "fits none of its keys" in str(status))
    site.apply(moved := site.following("NS", new))
    site.wait(moved, lambda status: "the published DS fits no key" in str(status))
    site.judges.agree(SECURE)
    assert (site.published("NS"), site.published("DS")) == before

    site.delete(wrong)
    site.program(moved)
    site.judges.agree(INSECURE)


def test_without_the_field_and_the_right_to_read_keys_no_condition_turns_and_the_ds_stays(site: Site) -> None:
    """Released IAM policies have no DNSSEC action. The zone was signed before its Zone adopts it."""
    first, emulator = site.at_route53(SIGNED, "Retain"), site.controllers.stack.emulator
    values = site.reaches(first, "Ready")["ds"]
    zone_id = site.get(first)["status"]["provider"]["data"]["hostedZoneID"]
    site.delete(www(first), first)
    emulator.arm(Fault(action="GetDNSSEC", kind="deny", hosted_zone_id=zone_id, for_seconds=3600))
    zone, ds, start = with_dnssec(first, None), site.pasted(values), emulator.journal()[-1].sequence
    zone["spec"]["adoption"] = {"hostedZoneId": zone_id}
    site.program(zone, www(zone))
    site.delegate(zone)
    before = site.get(zone)["status"]["conditions"]

    site.program(ds)
    site.reaches(zone, "Unknown")
    of_ds = site.get(ds)["status"]["conditions"]
    site.compare(zone)
    site.judges.agree(SECURE, rounds=LONG)

    assert [site.get(one)["status"]["conditions"] for one in (zone, ds)] == [before, of_ds]
    assert not any(site.get(one)["status"].get("warnings") for one in (zone, ds))
    site.program(www(zone, "192.0.2.2"))
    assert site.published("DS") == values
    actions = {one.action for one in emulator.journal(start) if one.hosted_zone_id == zone_id}
    assert {one for one in actions if "DNSSEC" in one or "Key" in one} == {"GetDNSSEC"}


def is_served(site: Site, server: NameServer, spec: Document) -> bool:
    """Return True if both judges have validated a RecordSet's values. Nobody signs the NS of a delegation."""
    name, type_ = spec["name"], spec["type"]
    if type_ == "NS":
        return set(ask(server, f"{name}.{site.domain}", type_)) == asked(spec)
    wanted = {
        dns.rdata.from_text("IN", type_, one, dns.name.root, relativize=False).to_text().lower()
        for one in spec.get("rdata", {}).get("values") or asked(spec)
    }
    answers = site.judges.answers(name, type_)
    return all(
        one.flags & dns.flags.AD and {each.to_text().lower() for each in one.answer[0]} == wanted for one in answers
    )


@pytest.mark.parametrize("kind", SERVERS)
def test_every_type_is_created_edited_and_replaced_in_a_signed_zone(site: Site, kind: str) -> None:
    server = site.server(SERVERS[kind])
    zone = site.on_server(server, {})
    site.secure(zone)
    names = {one: one.lower() for one in declared_types(ROOT / "providers/rfc2136_controller/provider.yaml")}
    names |= {"DS": "ns", "SRV": "_sip._tcp", "TLSA": "_25._tcp"}
    created, edited = ([record(zone, names[one], one, _BODIES[one][step]) for one in names] for step in (0, 1))
    others = [record(zone, name, "CNAME", {"target": f"www.{site.domain}"}) for name in {*names.values()} - {"cname"}]
    others.append(record(zone, "cname", "A", _BODIES["A"][0]))

    for going, coming in (([], created), ([], edited), (edited, others)):
        for one in going:
            site.kube.delete(*address_of(one))
        site.program(*coming)
        for one in coming:
            eventually(partial(is_served, site, server, one["spec"]), pause=1, what=str(one["spec"]))
    site.judges.agree(SECURE)
