"""Each cause of SERVFAIL that a provider shows raises the alert. The providers' own code reads their answers."""

import asyncio
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

import pytest

from google_controller import dnssec as google
from libdnsapi.engine.dnssec import Signing
from rfc2136_controller import dnssec as server
from route53_controller import dnssec as route53
from route53_controller.aws.api import Dnssec, SigningKey
from tests.charts.incidents.prometheus import SimulatedPrometheus, alert
from tests.cloudflare_controller.builders import without_sockets
from tests.rfc2136_controller.dnssec_answers import EXPIRY, ZSK, answer
from tests.simulation.dnssec.provider import PLAIN
from tests.simulation.dnssec.simulation import DnssecSimulation

BROKEN = alert("DnsapiDnssecBroken", "critical", zone="dns/blue")
KEY, NEW = "257 3 13 AQID", "257 3 13 BAUG"


def at_route53(status: str = "SIGNING", key_status: str = "ACTIVE", key: str = KEY) -> Signing:
    return route53.signing_of(Dnssec(status, (SigningKey("ksk", key_status, key, "", ""),)))


def at_cloudflare(status: str = "active") -> Signing:
    here = without_sockets()
    here.zone.dnssec = status
    return asyncio.run(here.service.signing(here.zone.id))


def at_google(key: str = KEY, inactive: str = "") -> Signing:
    types = ("keySigning", "zoneSigning")
    keys = [google.ApiKey(one, "ecdsap256sha256", key.rpartition(" ")[2], is_active=one != inactive) for one in types]
    return google.signing_of("on", keys)


def on_server(key: str = KEY, signers: tuple[str, ...] = (ZSK,), now: int = 1, inception: int = 1) -> Signing:
    soa = answer("SOA", [". . 1 1 1 1 1"], [*signers])
    soa = server.Answer(soa.records, tuple(one.replace(inception=inception) for one in soa.signatures))
    return server.signing_of(answer("CDS", [], []), answer("DNSKEY", [key, ZSK], [key]), soa, now)


CAUSES: dict[Callable[..., Signing], list[dict[str, object]]] = {
    at_route53: [
        {"status": "NOT_SIGNING"},
        {"status": "DELETING"},
        {"status": "INTERNAL_FAILURE"},
        {"key_status": "ACTION_NEEDED"},
        {"key": NEW},
    ],
    at_cloudflare: [{"status": ""}, {"status": "error"}],
    at_google: [{"inactive": "keySigning"}, {"inactive": "zoneSigning"}, {"key": NEW}],
    on_server: [{"signers": ()}, {"signers": (NEW,)}, {"now": EXPIRY + 1}, {"inception": 1000}, {"key": NEW}],
}


@contextmanager
def watch(s: DnssecSimulation, rules: Path, folder: Path) -> Iterator[SimulatedPrometheus]:
    s.end = lambda: None  # an incident ends as it is
    with s, SimulatedPrometheus(s.time, s.world.below.processes, rules, folder) as prometheus:
        yield prometheus


@pytest.mark.parametrize("read", CAUSES)
def test_each_cause_fires_below_a_registry(read: Callable[..., Signing], all_rules: Path, tmp_path: Path) -> None:
    answers = [pair for cause in CAUSES[read] for pair in ((read(), ()), (read(**cause), (BROKEN,)))]
    with watch(s := DnssecSimulation(PLAIN, registry=True), all_rules, tmp_path) as prometheus:
        s.blue.create(None)
        s.time.wait(60)
        s.signer.start()
        s.registrar.paste()
        for seen, alerts in answers:

            async def signing(_: str, seen: Signing = seen) -> Signing:
                return seen

            s.world.provider.signing = signing
            s.blue.ask("")
            s.blue.compare()
            prometheus.wait(3)
            prometheus.expect(*alerts)


def test_a_lost_key_fires_until_it_is_confirmed_also_while_reads_fail(all_rules: Path, tmp_path: Path) -> None:
    with watch(s := DnssecSimulation(PLAIN, registry=True), all_rules, tmp_path) as prometheus:
        s.secure()
        s.signer.stop()
        prometheus.wait(15)
        for trouble in ("denied", ""):
            s.signer.trouble(trouble)
            s.blue.compare()
            prometheus.expect_for(2, BROKEN)
        s.blue.confirm()
        prometheus.expect_for(2)


def test_a_wrong_ds_in_a_parent_zone_fires(all_rules: Path, tmp_path: Path) -> None:
    with watch(s := DnssecSimulation(PLAIN), all_rules, tmp_path) as prometheus:
        s.blue.create("Signed")
        s.parent.delegate()
        prometheus.expect_for(1)
        s.registrar.paste("green")
        prometheus.wait(15)
        prometheus.expect(BROKEN)
