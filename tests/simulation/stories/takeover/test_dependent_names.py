"""A team's new record waits if it would change the answers of other people's names."""

import re
import shlex
from collections.abc import Iterator
from contextlib import closing, contextmanager
from unittest.mock import patch

import pytest
import yaml

from e2e.repetitions import repeated
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.meta import ObjectKey
from tests.core_controller.zoneunit.objects import allow
from tests.kubectl_dns.calls import called
from tests.simulation.actors import contents
from tests.simulation.actors.owner import ALLOWED
from tests.simulation.helpers import answers, status
from tests.simulation.judge.objects import Claim
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.commands import take_over

CLOUDS_AND_SERVERS = ("route53", "cloudflare", "azure", "google", "rfc2136")
MAIL = (("*.apps", "A"), ("@", "MX", "10 mx.apps.example.com"))
"""The domain's mail host gets its address from a wildcard."""


@contextmanager
def zone_with(
    *records: tuple[str, ...], pattern: str = ".+", provider: str = "route53", protected: bool = True
) -> Iterator[Simulation]:
    """A stranger has written these records. The judge checks each step, but the long ending is left out."""
    s = Simulation(provider, protected=protected)
    with closing(s.time):
        s.time.wait(30)
        s.owner.allow(pattern)
        write_by_hand(s, *records)
        yield s


def write_by_hand(s: Simulation, *records: tuple[str, ...], action: str = "put") -> None:
    for name, type_, *value in records:
        s.stranger.write(action, name, type_, value="".join(value))
    s.owner.ask_for_comparison()
    s.time.wait(45)


def want(
    s: Simulation, name: str, type_: str = "A", namespace: str = "team-a", *, series: int = 1, wait: float = 60
) -> str:
    key = ObjectKey(namespace, f"{name.replace('*', 'any').replace('_', 'u')}-{type_.lower()}")
    s.tenants.put(key, s.tenants.spec(name, type_, contents.body(type_, 300, contents.values(type_, series, 1))))
    s.time.wait(wait)
    return str(key)


def read_claim(s: Simulation, claim: str) -> Claim:
    return s.world.judge.objects.claims[tuple(claim.split("/"))]


def waits(s: Simulation, claim: str) -> bool:
    return read_claim(s, claim).document["status"].get("waitsFor", {}).get("cause") == "UnmanagedName"


def ask_owner(s: Simulation, claim: str) -> str:
    """Run the command that a RecordSet's message names, confirm the first row of its list, and return that list."""
    (options,) = re.findall(r"Ask the Zone's owner.*`kubectl dns take-over ([^`]*)`", status(s, claim))
    listed = take_over(s, *shlex.split(options), "--dry-run").out
    code = re.findall(r"^  ([0-9a-f]{12})  ", listed, re.MULTILINE)[0]
    take_over(s, *shlex.split(options), f"--confirm={code}")
    s.time.wait(90)
    return listed


def test_a_delegation_waits_for_the_hosts_of_others() -> None:
    with zone_with(("intranet", "A"), ("db.eu", "A")) as s:
        want(s, "shop", namespace="team-b")
        claims = [want(s, name, "NS", wait=0) for name in ("eu", "intranet", "shop")]
        s.time.wait(60)
        assert [waits(s, claim) for claim in claims] == [True] * 3
        assert "db.eu" not in status(s, claims[0])

        assert "hides db.eu.example.com A" in ask_owner(s, claims[0])
        assert [bool(answers(s, name, "NS")) for name in ("eu", "intranet", "shop")] == [True, False, False]
        assert answers(s, "db.eu") == ["192.0.9.1"]


def test_a_delegation_does_not_wait_for_the_owners_ds_that_waits_for_it() -> None:
    with zone_with() as s:
        want(s, "eu", "DS", "dns")
        want(s, "eu", "NS", wait=120)
        assert answers(s, "eu", "NS")
        assert answers(s, "eu", "DS")


def test_a_delegation_waits_for_a_host_that_comes_with_it() -> None:
    with zone_with() as s:
        s.owner.pause()
        want(s, "shop.eu", namespace="team-b", wait=0)
        claim = want(s, "eu", "NS")
        s.owner.resume()
        s.time.wait(60)
        assert (waits(s, claim), answers(s, "shop.eu")) == (True, ["192.0.1.1"])

        s.tenants.delete_at_once("team-b/shop.eu-a")
        s.time.wait(120)
        assert answers(s, "eu", "NS")


@pytest.mark.parametrize("provider", repeated(CLOUDS_AND_SERVERS, first={"route53"}))
def test_one_confirmation_gives_a_team_the_target_of_an_unmanaged_record(provider: str) -> None:
    with zone_with(("*.apps", "A"), ("portal", "CNAME", "mx.apps.example.com"), provider=provider) as s:
        claims = want(s, "mx.apps", wait=0), want(s, "mx.apps", "AAAA", wait=0), want(s, "blog.apps")
        assert [waits(s, claim) for claim in claims] == [True, True, False]
        assert "portal" not in status(s, claims[0])

        assert "the target of portal.example.com CNAME" in ask_owner(s, claims[0])
        assert (answers(s, "mx.apps"), answers(s, "mx.apps", "AAAA")) == (["192.0.1.1"], ["2001:db8::1:1"])


def test_a_confirmation_covers_only_the_harm_that_the_owner_saw() -> None:
    with zone_with(*MAIL) as s:
        claim = want(s, "mx.apps")
        s.owner.list_takeovers()
        write_by_hand(s, ("portal", "CNAME", "mx.apps.example.com"))
        s.owner.confirm_takeovers()
        s.time.wait(60)
        assert waits(s, claim)


def test_a_delegation_whose_call_was_lost_waits_for_a_host_that_came_meanwhile() -> None:
    with zone_with() as s:
        s.provider.lose_call("write")
        claim = want(s, "eu", "NS", wait=2)
        want(s, "shop.eu", namespace="team-b", wait=120)
        assert (waits(s, claim), answers(s, "eu", "NS"), answers(s, "shop.eu")) == (True, [], ["192.0.1.1"])


def test_a_record_whose_answer_was_lost_stays_although_a_pointer_came_meanwhile() -> None:
    with zone_with() as s:
        s.provider.lose_answer()
        s.provider.lag(100)
        claim = want(s, "app", wait=2)
        write_by_hand(s, ("www", "CNAME", "app.example.com"))
        s.time.wait(900)
        assert status(s, claim).startswith("Programmed")
        s.end()


def test_a_team_does_not_reach_the_target_of_an_alias_by_way_of_another_type() -> None:
    with zone_with() as s:
        s.stranger.point("cdn", "A", "app")
        s.stranger.point("cdn", "AAAA", "api")
        write_by_hand(s)
        claims = want(s, "app", "AAAA"), want(s, "app"), want(s, "api", "CNAME")
        assert [waits(s, claim) for claim in claims] == [True] * 3


def test_an_ingress_is_told_whom_to_ask() -> None:
    s = SourcesSimulation("route53", pipeline="cluster", protected=True)
    with closing(s.time):
        s.stranger.write("put", "old", "CNAME", value="www.example.com")
        s.machine.kill("engine")
        s.teams.apply("Ingress/team-a/web", balancer="dual")
        s.time.wait(120)
        assert not s.answer("www")
        assert not s.answer("www", "AAAA")
        told = [event.note for event in s.world.events if event.regarding.kind == "Ingress"][-1]
        assert "Ask the Zone's owner" in told
        assert "old.example.com" not in told


@pytest.mark.parametrize("provider", repeated(CLOUDS_AND_SERVERS, first={"azure"}))
def test_a_published_target_is_edited_repaired_and_replaced_without_a_wait(provider: str) -> None:
    with zone_with(provider=provider) as s:
        claim = want(s, "app")
        write_by_hand(s, ("www", "CNAME", "app.example.com"))
        s.tenants.edit(claim, series=2)
        s.time.wait(60)
        write_by_hand(s, ("app", "A"), action="delete")
        s.time.wait(60)
        assert answers(s, "app") == ["192.0.2.1"]

        s.tenants.replace(claim, "CNAME")
        s.time.wait(700)
        assert answers(s, "app", "CNAME")


@pytest.mark.parametrize("protected", [True, False])
def test_another_team_does_not_inherit_the_target_of_an_unmanaged_record(protected: bool) -> None:
    with zone_with(protected=protected) as s:
        old = want(s, "app")
        write_by_hand(s, ("www", "CNAME", "app.example.com"))
        new = want(s, "app", namespace="team-b", series=2)
        s.tenants.delete(old)
        s.time.wait(120)
        assert answers(s, "app") == (["192.0.1.1"] if protected else [])
        s.time.wait(780)
        assert (waits(s, new), answers(s, "app")) == (True, [])

        ask_owner(s, new)
        assert answers(s, "app") == ["192.0.2.1"]


def test_another_team_does_not_inherit_a_target_from_a_delegation() -> None:
    with zone_with(protected=False) as s:
        old = want(s, "app", "NS")
        write_by_hand(s, ("www", "CNAME", "app.example.com"))
        new = want(s, "app", "CNAME", "team-b")
        s.tenants.delete(old)
        s.time.wait(120)
        assert (waits(s, new), answers(s, "app", "CNAME")) == (True, [])


def test_a_team_that_waits_for_the_owner_does_not_extend_the_delay_of_a_deleted_record() -> None:
    with zone_with() as s:
        old = want(s, "app", namespace="dns")
        write_by_hand(s, ("www", "CNAME", "app.example.com"))
        want(s, "app", series=2)
        s.tenants.delete(old)
        s.time.wait(280)
        assert answers(s, "app") == ["192.0.1.1"]

        s.time.wait(60)
        assert answers(s, "app") == []


def test_an_import_does_not_give_a_target_away() -> None:
    with zone_with(("*.apps", "A"), ("portal", "CNAME", "sso.apps.example.com")) as s:
        claim = want(s, "sso.apps")
        s.tenants.adopt("dns", "portal", "CNAME")
        s.time.wait(90)
        assert status(s, "dns/portal-cname").startswith("Programmed")
        assert waits(s, claim)

        ask_owner(s, claim)
        assert answers(s, "sso.apps")


def test_a_delegation_that_waits_hides_nothing() -> None:
    with zone_with() as s:
        host = want(s, "shop.eu", namespace="team-b")
        delegation = want(s, "eu", "NS")
        assert "warnings" not in read_claim(s, host).document["status"]

        ask_owner(s, delegation)
        assert "HiddenByDelegation" in str(read_claim(s, host).document["status"]["warnings"])


@pytest.mark.parametrize("step", ["RecordSet", "by hand", "rule"])
def test_previews_below_an_unmanaged_wildcard_need_one_step_once(step: str) -> None:
    with zone_with(("*", "A")) as s:
        first = want(s, "pr-1.preview")
        assert waits(s, first)
        assert "answers for preview.example.com" in status(s, first)

        if step == "RecordSet":
            want(s, "preview", namespace="dns")
        elif step == "by hand":
            write_by_hand(s, ("preview", "A"))
        else:
            s.owner.allow(r"([a-z0-9-]+\.)+preview")
        s.time.wait(120)
        assert answers(s, "pr-1.preview")

        s.tenants.delete_at_once(first)
        s.time.wait(120)
        want(s, "api.pr-2.preview", namespace="team-b")
        assert answers(s, "api.pr-2.preview")


def test_a_host_is_sent_after_the_address_of_its_parent() -> None:
    with zone_with(("*", "A")) as s:
        s.owner.pause()
        deep = want(s, "api.shop", wait=0)
        want(s, "shop")
        assert status(s, deep).startswith("ProviderChangeDeferred: This record is sent after the address of shop.")
        s.owner.resume()
        s.time.wait(90)
        assert (answers(s, "shop"), answers(s, "api.shop")) == (["192.0.1.1"], ["192.0.1.1"])


@pytest.mark.parametrize(
    ("options", "name"),
    [("--owner team-a", "www.team-a"), ("--subdomains apps", "www.team-a.apps"), ("--all-namespaces", "blog")],
)
def test_the_rules_of_init_work_at_once_beside_an_unmanaged_wildcard(options: str, name: str) -> None:
    printed = called(
        "init", "example.com", "--provider", "route53", "--aws-account-id", "1" * 12, *shlex.split(options)
    )
    (zone,) = (document for document in yaml.safe_load_all(printed.out) if document["kind"] == "Zone")
    pattern = zone["spec"]["allowedRecordSets"][0]["records"][0]["name"]["pattern"]
    with zone_with(("*", "A"), pattern=pattern) as s:
        want(s, name, wait=5)
        assert answers(s, name) == ["192.0.1.1"]


@pytest.mark.parametrize("type_", ["A", "AAAA", "CNAME"])
@pytest.mark.parametrize("is_excepted", [False, True])
def test_the_owner_can_publish_a_name_for_which_a_team_waits(type_: str, is_excepted: bool) -> None:
    with zone_with(*MAIL) as s:
        theirs = want(s, "mx.apps")
        if is_excepted:
            rule = allow(".+", *ALLOWED)
            rule["records"][0]["name"]["except"] = [r"mx\.apps"]
            s.world.patch(ZONES, s.world.key, {"spec": {"allowedRecordSets": [rule]}})
            s.time.wait(30)
        own = want(s, "mx.apps", type_, "dns", series=2, wait=120)
        assert status(s, own).startswith("Programmed")
        assert answers(s, "mx.apps", type_) == contents.values(type_, 2, 1)
        refusal = read_claim(s, theirs).condition("Accepted")["reason"]
        assert refusal == ("NotAllowedByZone" if is_excepted else "RecordSetConflict")


@pytest.mark.parametrize("type_", ["A", "CNAME"])
def test_the_owner_gets_a_name_that_it_confirms_for_a_team_in_the_same_moment(type_: str) -> None:
    with zone_with(*MAIL, provider="ids-only") as s:
        want(s, "mx.apps")
        s.owner.list_takeovers()
        want(s, "mx.apps", type_, "dns", series=2, wait=0)
        s.owner.confirm_takeovers()
        s.time.wait(120)
        assert answers(s, "mx.apps", type_) == contents.values(type_, 2, 1)
        s.end()


def test_the_owner_gets_the_name_although_another_record_comes_while_the_team_is_stopped() -> None:
    with Simulation("no-promises", protected=True) as s:
        s.stranger.point("_sip._tcp", "SRV", "app")
        s.owner.ask_for_comparison()
        s.time.wait(30)
        s.tenants.point("team-b", "app", "apps")
        s.tenants.create("team-a", "any", "A")
        s.time.wait(90)
        s.tenants.create("dns", "any", "A")
        s.time.wait(90)

        s.tenants.create("dns", "app", "TXT")
        s.tenants.create("team-a", "eu", "TXT")
        s.time.wait(30)

        assert answers(s, "app", "TXT")


def test_a_waiting_team_keeps_its_place_against_other_teams_and_other_types() -> None:
    with zone_with(*MAIL) as s:
        first = want(s, "mx.apps")
        second = want(s, "mx.apps", namespace="team-b")
        want(s, "mx.apps", "TXT", "dns")
        assert waits(s, first)
        assert read_claim(s, second).condition("Accepted")["reason"] == "RecordSetConflict"


def test_a_waiting_record_costs_no_call() -> None:
    def count_calls(*names: str) -> int:
        with zone_with(*MAIL) as s:
            with patch.object(s.world.network, "send", wraps=s.world.network.send) as send:
                for name in names:
                    want(s, name, wait=0)
                s.time.wait(1800)
            return sum(call.args[0] in ("read", "write") for call in send.call_args_list)

    assert count_calls("mx.apps", "a.b.apps") == count_calls() > 0


def test_a_confirmation_covers_only_the_address_that_the_owner_saw() -> None:
    with zone_with(*MAIL) as s:
        claim = want(s, "mx.apps")
        s.owner.list_takeovers()
        s.tenants.edit(claim, series=6)
        s.time.wait(10)
        s.owner.confirm_takeovers()
        s.time.wait(60)
        assert answers(s, "mx.apps") == []
