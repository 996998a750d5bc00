"""In a protected Zone, a team's record waits if it would change the answers of a stranger's record of another type."""

import re
import shlex
from collections.abc import Iterator
from contextlib import closing, contextmanager

import pytest

from e2e.repetitions import repeated
from tests.simulation.actors import contents
from tests.simulation.helpers import WWW, answers, status
from tests.simulation.simulation import Simulation
from tests.simulation.sources.simulation import SourcesSimulation
from tests.simulation.stories.commands import take_over
from tests.simulation.world.providers import PROVIDERS

SIX, CNAME, HTTPS = "team-a/www-aaaa", "team-a/www-cname", "team-a/www-https"


@contextmanager
def in_use(theirs: str, provider: str = "rfc2136", *, protected: bool = True) -> Iterator[Simulation]:
    """A stranger has these types at www. The judge checks each step, but the long ending is left out."""
    s = Simulation(provider, protected=protected)
    with closing(s.time):
        s.time.wait(30)
        write_by_hand(s, "put", theirs)
        yield s


def write_by_hand(s: Simulation, action: str, types: str) -> None:
    for type_ in types.split():
        s.stranger.write(action, "www", type_)
    s.owner.ask_for_comparison()
    s.time.wait(45)


def want(s: Simulation, types: str, namespace: str = "team-a") -> None:
    for type_ in types.split():
        s.tenants.create(namespace, "www", type_)
    s.time.wait(90)


def list_types(s: Simulation) -> str:
    return " ".join(type_ for type_ in ("A", "AAAA", "CNAME", "HTTPS", "TXT") if answers(s, "www", type_))


def read_status(s: Simulation, claim: str) -> dict:
    return s.world.judge.objects.claims[tuple(claim.split("/"))].document["status"]


def read_warnings(s: Simulation, claim: str) -> str:
    return " ".join(
        f"{warning['reason']}: {warning['message']}" for warning in read_status(s, claim).get("warnings", ())
    )


def take_step(s: Simulation, message: str) -> None:
    """Run the `take-over` that a message names, and confirm its list."""
    (options,) = re.findall(r"`kubectl dns take-over ([^`]*)`", message)
    listed = take_over(s, *shlex.split(options), "--dry-run")
    take_over(s, *re.findall(r"kubectl dns take-over (.*--confirm .*)", listed.err)[0].split())
    s.time.wait(120)


@pytest.mark.parametrize("provider", repeated(PROVIDERS, first={"route53"}))
def test_both_families_wait_until_the_owner_takes_the_name_over(provider: str) -> None:
    with in_use("A", provider) as s:
        s.owner.allow_adoption(allowed=True)
        want(s, "A AAAA")
        assert (list_types(s), read_status(s, SIX)["waitsFor"]["cause"]) == ("A", "UnmanagedAddress")
        assert "192.0.9.1" not in status(s, SIX)
        assert "no confirmation solves this" not in take_over(s, "--dry-run").expect(0).out
        take_step(s, status(s, SIX))
        assert (answers(s), answers(s, "www", "AAAA")) == (["192.0.1.1"], ["2001:db8::1:1"])


@pytest.mark.parametrize("provider", repeated(PROVIDERS, first={"azure"}))
def test_one_family_waits_until_the_owner_has_the_other_removed(provider: str) -> None:
    with in_use("A", provider) as s:
        want(s, "AAAA")
        assert list_types(s) == "A"
        take_step(s, status(s, SIX))
        assert (list_types(s), read_warnings(s, SIX)) == ("AAAA", "")


def test_an_https_record_waits_until_its_team_has_the_address() -> None:
    with in_use("A") as s:
        want(s, "HTTPS")
        assert (list_types(s), "also ask for its A record" in status(s, HTTPS)) == ("A", True)
        want(s, "A")
        take_step(s, status(s, HTTPS))
        assert list_types(s) == "A HTTPS"


def test_the_wait_ends_when_the_other_record_is_deleted() -> None:
    with in_use("A") as s:
        want(s, "AAAA")
        write_by_hand(s, "delete", "A")
        assert (list_types(s), status(s, SIX).startswith("Programmed")) == ("AAAA", True)


def test_a_record_that_was_deleted_since_the_last_comparison_keeps_nobody_waiting() -> None:
    with in_use("A", "route53") as s:
        s.stranger.write("delete", "www", "A")
        want(s, "AAAA")
        assert list_types(s) == "AAAA"


@pytest.mark.parametrize("protected", [True, False])
def test_the_owner_does_not_wait(protected: bool) -> None:
    with in_use("A", protected=protected) as s:
        want(s, "AAAA", "dns")
        assert (list_types(s), read_warnings(s, "dns/www-aaaa")) == ("A AAAA", "")


def test_a_team_waits_in_a_zone_without_protection_too() -> None:
    with in_use("A", protected=False) as s:
        want(s, "AAAA", "team-a")
        assert (list_types(s), status(s, SIX).partition(":")[0]) == ("A", "ProviderConflict")


def test_a_marker_of_another_owner_frees_no_other_family() -> None:
    with in_use("A") as s:
        s.stranger.write("put", contents.marker_name("www", "A"), "TXT", value=contents.marker("green"))
        s.owner.allow_adoption(allowed=True)
        for claim in (WWW, SIX):
            s.tenants.take_over(claim, owner="blue")
        s.time.wait(90)
        assert (status(s).partition(":")[0], list_types(s)) == ("ExternalResourceNotMarked", "A")


def test_a_marked_record_is_taken_over_together_with_its_new_family() -> None:
    with in_use("A") as s:
        s.stranger.write("put", contents.marker_name("www", "A"), "TXT", value=contents.marker("blue"))
        s.owner.allow_adoption(allowed=True)
        for claim in (WWW, SIX):
            s.tenants.take_over(claim, owner="blue", preview=True)
        s.time.wait(60)
        assert status(s, SIX).startswith("WouldCreate")
        for claim in (SIX, WWW):
            s.tenants.end_preview(claim)
        s.time.wait(60)
        assert (answers(s), list_types(s)) == (["192.0.1.1"], "A AAAA")


def test_a_member_of_a_group_waits_too() -> None:
    with in_use("A", "route53") as s:
        s.tenants.join("team-a/www-aaaa-blue", weight=1)
        s.time.wait(90)
        assert not [record for record in s.world.zone.records.values() if record.key.type == "AAAA"]


def test_two_clusters_add_both_families_to_their_groups() -> None:
    s = Simulation("route53", clusters=2, protected=True)
    with closing(s.time):
        s.time.wait(30)
        s.green.owner.protect()
        s.green.owner.create_zone()
        s.owner.ask_for_comparison()
        s.tenants.join("team-a/www-a-blue", weight=1)
        s.time.wait(90)
        s.green.owner.ask_for_comparison()
        s.time.wait(30)
        for claim in ("team-a/www-aaaa-green", "team-a/www-a-green"):
            s.green.tenants.join(claim, series=2, weight=1)
        s.time.wait(120)
        s.tenants.join("team-a/www-aaaa-blue", weight=1)
        s.time.wait(90)
        said = [status(cluster, claim) for cluster in s.clusters for claim in cluster.claims]
        assert [text.partition(":")[0] for text in said] == ["Programmed"] * 4


def test_a_cname_waits_if_it_would_hide_a_text_and_the_proxy_ends_that() -> None:
    with in_use("TXT", "cloudflare") as s:
        want(s, "CNAME")
        assert (list_types(s), "Turn on the proxy" in status(s, CNAME)) == ("TXT", True)
        s.tenants.set_options(CNAME, proxied=True)
        s.time.wait(30)
        assert list_types(s) == "CNAME TXT"

        s.tenants.set_options(CNAME)
        s.time.wait(30)
        (published,) = (record for record in s.world.zone.records.values() if record.key.type == "CNAME")
        assert published.routing == (("proxied", True),)
        assert read_status(s, CNAME)["waitsFor"]["cause"] == "UnmanagedRecord"


def test_an_import_of_the_text_does_not_let_the_cname_hide_it() -> None:
    with in_use("TXT", "cloudflare") as s:
        want(s, "CNAME")
        s.tenants.adopt("dns", "www", "TXT")
        s.time.wait(60)
        assert (list_types(s), status(s, "dns/www-txt").startswith("Programmed")) == ("TXT", True)
        s.tenants.delete_at_once("dns/www-txt")
        s.time.wait(60)
        assert list_types(s) == "CNAME"


def test_the_cname_follows_when_its_own_team_takes_the_text_over() -> None:
    with in_use("TXT", "cloudflare") as s:
        want(s, "CNAME TXT")
        take_step(s, status(s, "team-a/www-txt"))
        assert list_types(s) == "CNAME TXT"


def test_an_address_stays_while_its_cname_would_hide_a_text() -> None:
    with in_use("TXT", "cloudflare") as s:
        want(s, "A")
        s.tenants.replace(WWW, "CNAME")
        s.time.wait(600)
        assert list_types(s) == "A TXT"


def test_a_cname_that_hides_a_text_already_follows_its_edits() -> None:
    with in_use("", "cloudflare") as s:
        want(s, "CNAME")
        write_by_hand(s, "put", "TXT")
        s.tenants.edit(CNAME, series=2)
        s.time.wait(30)
        assert answers(s, "www", "CNAME") == ["host-2-1.example.net"]
        assert read_warnings(s, CNAME).startswith("HidesRecordSets: ")


def test_a_marker_keeps_no_cname_waiting() -> None:
    with in_use("", "cloudflare") as s:
        s.stranger.write("put", "www", "TXT", value=contents.marker("blue"))
        write_by_hand(s, "put", "")
        want(s, "CNAME")
        assert (list_types(s), read_status(s, CNAME).get("warnings")) == ("CNAME TXT", None)


@pytest.mark.parametrize("theirs", ["A TXT", "CNAME TXT"])
def test_nothing_is_offered_for_a_cname_that_would_still_wait(theirs: str) -> None:
    with in_use(theirs, "cloudflare") as s:
        want(s, "CNAME")
        assert (s.owner.list_takeovers(other_types=True) == []) == (theirs == "A TXT")
        assert list_types(s) == theirs


def test_an_unmanaged_https_record_keeps_no_address_waiting() -> None:
    with in_use("A HTTPS") as s:
        want(s, "A")
        take_step(s, status(s))
        want(s, "AAAA")
        assert list_types(s) == "A AAAA HTTPS"
        s.tenants.delete_at_once(WWW, SIX)
        s.time.wait(60)
        want(s, "A")
        assert list_types(s) == "A HTTPS"


def test_a_published_address_is_repaired_and_edited_beside_a_new_stranger() -> None:
    with in_use("") as s:
        want(s, "AAAA")
        s.stranger.write("delete", "www", "AAAA")
        write_by_hand(s, "put", "A")
        assert list_types(s) == "A AAAA"
        s.tenants.edit(SIX, series=2)
        s.time.wait(30)
        assert answers(s, "www", "AAAA") == ["2001:db8::2:1"]


def test_a_published_cname_is_repaired_beside_a_new_text() -> None:
    with in_use("", "cloudflare") as s:
        want(s, "CNAME")
        s.stranger.write("delete", "www", "CNAME")
        write_by_hand(s, "put", "TXT")
        assert list_types(s) == "CNAME TXT"


@pytest.mark.parametrize("also_wanted", ["", "AAAA"])
def test_a_published_address_beside_a_stranger_has_a_warning_whose_step_works(also_wanted: str) -> None:
    with in_use("") as s:
        want(s, "A")
        write_by_hand(s, "put", "AAAA")
        want(s, also_wanted)
        assert read_warnings(s, WWW).startswith("SharedName: www.example.com also has an unmanaged AAAA")
        take_step(s, read_warnings(s, WWW))
        assert (read_warnings(s, WWW), "2001:db8::9:1" in answers(s, "www", "AAAA")) == ("", False)


def want_what_was_just_taken(provider: str) -> str:
    with in_use("", provider) as s:
        s.stranger.write("put", "www", "A", new_version=False)
        want(s, "A AAAA")
        return list_types(s)


def test_nothing_more_is_created_at_a_name_that_turns_out_to_be_taken() -> None:
    assert want_what_was_just_taken("route53") == "A"


@pytest.mark.parametrize("provider", [provider for provider in PROVIDERS if provider != "route53"])
def test_no_other_provider_gets_the_second_family_either(provider: str) -> None:
    assert want_what_was_just_taken(provider) == "A"


def test_an_ingress_cannot_edit_its_way_to_the_clients_of_an_equal_alias() -> None:
    s = SourcesSimulation("route53", pipeline="cluster", protected=True)
    with closing(s.time):
        s.stranger.write_alias("www", "A", "cdn")
        s.machine.kill("engine")
        s.teams.apply("Ingress/team-a/web", balancer="cdn")
        s.time.wait(120)
        assert "cloudfront.net" in s.answer("www", "AAAA")[0]
        s.teams.apply("Ingress/team-a/web", balancer="dual")
        s.time.wait(120)
        assert "cloudfront.net" in s.answer("www", "AAAA")[0]


def test_an_ingress_is_followed_beside_the_ipv6_alias_that_external_dns_has_left() -> None:
    s = SourcesSimulation("route53", pipeline="cluster", protected=True)
    with closing(s.time):
        s.stranger.write_alias("www", "AAAA", "elb")
        s.machine.kill("engine")
        s.teams.apply("Ingress/team-a/web", balancer="elb")
        s.time.wait(120)
        assert "web-123" in s.answer("www")[0]
        assert not any("SharedName" in str(made.document["status"]) for made in s.world.judge.published.made.values())
        s.teams.apply("Ingress/team-a/web", balancer="other-elb")
        s.time.wait(120)
        assert "web-456" in s.answer("www")[0]


def test_a_list_for_another_name_reveals_a_strangers_new_address_at_azure() -> None:
    with Simulation("azure") as s:
        s.time.wait(5)
        s.stranger.write("put", "api", "A")
        s.tenants.create("dns", "shop", "TXT")
        s.time.wait(5)
        s.tenants.create("team-a", "api", "AAAA")
        s.time.wait(30)
        assert answers(s, "api", "AAAA") == []
        assert status(s, "team-a/api-aaaa").startswith("ProviderConflict")
