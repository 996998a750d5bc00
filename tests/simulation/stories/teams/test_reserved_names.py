"""A Zone has the rules that `kubectl dns init` prints: all names are free, but some are reserved for one team."""

import pytest

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.rules.access.team_names import NAME_LABEL
from tests.kubectl_dns.commands.init.options import AWS, printed
from tests.simulation.acme.answers import resolve
from tests.simulation.acme.judge import token
from tests.simulation.acme.simulation import ChallengeSimulation
from tests.simulation.helpers import answers, repeated_everywhere
from tests.simulation.world.records import full_name
from tests.simulation.world.world import ZONE

OPTIONS = "--all-namespaces --owner shop=www --owner 'edge=@,*'"
TEAMS = "shop edge blog"
WILDCARDS_ADDRESS, OWN_ADDRESS = ["192.0.1.1"], ["192.0.7.1"]


def apply_init(s: ChallengeSimulation, options: str = OPTIONS) -> None:
    for team in TEAMS.split():
        s.world.patch(NAMESPACES, ObjectKey("", team), {"metadata": {"labels": {NAME_LABEL: team}}})
    rules = printed(f"{AWS} {options}")["Zone"]["spec"]["allowedRecordSets"]
    s.world.patch(ZONES, ZONE, {"spec": {"allowedRecordSets": rules}})
    s.time.wait(10)


def address(s: ChallengeSimulation, host: str) -> list[str]:
    return resolve(s.world.zone.records, full_name(host), "A")


def read_verdict(s: ChallengeSimulation, claim: str) -> str:
    conditions = s.world.api.read(RECORD_SETS, ObjectKey.parse(claim))["status"]["conditions"]
    return next(f"{one['reason']}: {one['message']}" for one in conditions if one["type"] == "Accepted")


def test_no_other_namespace_takes_a_reserved_name_before_its_owner() -> None:
    with ChallengeSimulation("rfc2136", teams=TEAMS, protected=True) as s:
        apply_init(s)
        s.wildcard.create("edge", "A")  # the judge now demands the wildcard's answer for www
        s.tenants.create("blog", "www", "A", series=3)
        s.tenants.create("edge", "www", "A", series=4)
        s.time.wait(60)
        verdicts = {read_verdict(s, f"{team}/www-a") for team in ("blog", "edge")}

    (verdict,) = verdicts
    assert verdict.startswith("NotAllowedByZone: ")
    assert "has an exception for it" in verdict


def test_the_owner_gets_its_name_although_others_asked_first_and_other_names_are_free() -> None:
    with ChallengeSimulation("rfc2136", teams=TEAMS, protected=True) as s:
        apply_init(s)
        s.tenants.create("blog", "www", "A", series=3)
        s.tenants.create("blog", "news", "A", series=3)
        s.time.wait(60)
        s.tenants.create("shop", "www", "A", series=7)
        s.time.wait(60)

        assert (answers(s, "www"), answers(s, "news")) == (OWN_ADDRESS, ["192.0.3.1"])


@pytest.mark.parametrize("team", ["blog", "edge"])
@pytest.mark.parametrize("options", [OPTIONS, "--all-namespaces --owner shop=www --owner 'edge=**'"])
def test_no_other_namespace_gets_a_token_for_a_reserved_name(team: str, options: str) -> None:
    with ChallengeSimulation("rfc2136", teams=TEAMS, protected=True) as s:
        apply_init(s, options)
        s.tenants.create(team, "_acme-challenge.www", "CNAME")
        s.cert_manager.begin(f"{team}/certificate", "_acme-challenge.www")
        s.time.wait(120)

        assert answers(s, "_acme-challenge.www", "TXT") + answers(s, "_acme-challenge.www", "CNAME") == []
        s.cert_manager.finish(f"{team}/certificate")


def renew_below_the_wildcard(provider: str, options: str, challenge: str, host: str) -> None:
    """The judge asks for the host, and for a name below it, after each write."""
    with ChallengeSimulation(provider, teams=TEAMS, protected=True) as s:
        apply_init(s, options)
        s.wildcard.create("edge", "A")
        s.cert_manager.begin(challenge, f"_acme-challenge.{host}")
        s.time.wait(240)
        assert answers(s, f"_acme-challenge.{host}", "TXT") == [token(challenge)]
        assert (address(s, host), address(s, f"below.{host}")) == (WILDCARDS_ADDRESS, WILDCARDS_ADDRESS)

        s.cert_manager.finish(challenge)
        s.time.wait(240)
        assert (s.claims, address(s, host)) == (["edge/any-a"], WILDCARDS_ADDRESS)


@pytest.mark.parametrize("host", ["www", "api.shop"], ids=["reserved", "free"])
def test_the_wildcards_answers_last_through_a_renewal(host: str) -> None:
    renew_below_the_wildcard("rfc2136", OPTIONS, f"{ZONE.namespace}/renewal", host)


@repeated_everywhere
def test_the_wildcards_answers_last_through_the_renewal_of_a_team_that_has_its_challenge(provider: str) -> None:
    renew_below_the_wildcard(provider, f"{OPTIONS} --owner shop=_acme-challenge.www", "shop/renewal", "www")


def test_a_name_that_becomes_excepted_keeps_its_record_until_its_record_set_is_deleted() -> None:
    with ChallengeSimulation("rfc2136", teams=TEAMS) as s:
        apply_init(s, "--all-namespaces")
        s.tenants.create("blog", "www", "A", series=3)
        s.time.wait(30)

        apply_init(s)
        s.tenants.edit("blog/www-a", series=4)
        s.tenants.create("shop", "www", "A", series=7)
        s.time.wait(60)
        assert answers(s, "www") == ["192.0.3.1"]
        assert read_verdict(s, "blog/www-a").startswith("NotAllowedByZone")

        s.tenants.delete("blog/www-a")
        s.time.wait(60)
        assert answers(s, "www") == OWN_ADDRESS
