"""Zones and RecordSets are found by the names that people type."""

import pytest

from kubectl_dns.inputs import typed_names
from kubectl_dns.inputs.options import ConnectionOptions
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.terminal.errors import CommandError
from tests.apiserver.manifests import changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, MemoryCluster, claim, member, zone

ELSEWHERE = changed(zone("shop", "xn--bcher-kva.example"), metadata__namespace="shop")


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        *((one, "dns/public") for one in ("public", "dns/public", "zone/public", "Zone/dns/public", "dnszone/public")),
        *((one, "dns/public") for one in ("example.com", "Example.COM.", "zone/example.com", "dns/example.com")),
        ("zones.dns.appthrust.io/public", "dns/public"),
        ("b\u00fccher.example", "shop/shop"),
        ("shop/example.com", "shop/example.com"),
        ("zone/absent", "dns/absent"),
        ("example.org", "dns/example.org"),
        ("zone/odd", "zone/odd"),
    ],
)
def test_a_zone_is_found_and_its_own_name_comes_first(typed: str, meant: str, monkeypatch: pytest.MonkeyPatch) -> None:
    others = zone("example.org", "a.example"), zone("org", "example.org"), zone("odd", "b.example")
    odd = changed(zone("odd", "c.example"), metadata__namespace="zone")
    cluster = MemoryCluster(monkeypatch, PUBLIC, ELSEWHERE, odd, *others)

    assert "/".join(typed_names.find_zone(cluster, typed, "dns")) == meant


def test_a_domain_is_not_looked_for_outside_a_given_namespace(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, PUBLIC)

    assert typed_names.zone(cluster, "example.com", ConnectionOptions((), "shop")) == ("shop", "example.com")


def test_record_sets_tell_the_domain_of_a_zone_that_cannot_be_read(monkeypatch: pytest.MonkeyPatch) -> None:
    found = typed_names.find_zone(
        MemoryCluster(monkeypatch), "example.com", "team-a", listed=[RecordSet.read(claim("www"))]
    )

    assert found == ("dns", "public")


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        *((one, "web") for one in ("web", "team-a/web", "rset/web", "RecordSet/team-a/web", "recordsets/web")),
        *((one, "web") for one in ("www.example.com", "WWW.example.com.", "team-a/www.example.com")),
        ("rset/www.example.com", "www.example.com"),
        ("api.example.com", "api.example.com"),
        ("new.example.com", "new"),
    ],
)
def test_a_record_set_is_found_and_its_own_name_comes_first(
    typed: str, meant: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    api = claim("api", status__fqdn="api.example.com"), claim("api.example.com", status__fqdn="x.example.com")
    new = changed(claim("new", spec__name="new"), status={})
    cluster = MemoryCluster(monkeypatch, PUBLIC, claim("web"), new, *api)

    assert typed_names.record_set(cluster, typed, "team-a") == ("team-a", meant)


def test_a_name_of_several_objects_gives_the_choice(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = MemoryCluster(monkeypatch, PUBLIC, PRIVATE, member("blue"), claim("inner", "inside"))
    with pytest.raises(CommandError) as zones:
        typed_names.find_zone(cluster, "example.com.", "dns")
    with pytest.raises(CommandError) as records:
        typed_names.record_set(cluster, "www.example.com", "team-a")

    assert zones.value.hints[1:] == ("  dns/inside  Private", "  dns/public  Public")
    assert records.value.hints[1:] == (
        "  team-a/inner  A  in Zone dns/inside",
        "  team-a/blue  A [blue]  in Zone dns/public",
    )


@pytest.mark.parametrize("typed", ["", ".", "..", "dns/", "/public", "zone/", "a/b/c"])
def test_what_is_no_name_is_refused(typed: str, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(CommandError, match="is not a name"):
        typed_names.find_zone(MemoryCluster(monkeypatch, PUBLIC), typed, "dns")


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        *((f"wait {one}", "team-a/web: Live") for one in ("rset/web", "www.example.com", "WWW.example.com.")),
        *((f"explain --no-dns {one}", "A is live") for one in ("rset/web", "web", "team-a/web", "WWW.example.com.")),
        ("explain --no-dns www.example.com --zone example.com", "A is live"),
        *((f"records --zone {one}", "team-a/web") for one in ("example.com", "Example.com.", "zone/dns/public")),
        *((f"records --owner {one}", "team-a/web") for one in ("rset/web", "www.example.com.")),
        ("records rset/web", "team-a/web"),
        ("records --zone public", "Do you mean --zone dns/public?"),
        *((f"{one} dns/example.com.", "Zone dns/public") for one in ("pause", "resume", "confirm")),
        ("export zone/dns/public", "1 RecordSet of example.com"),
    ],
)
def test_commands_take_names_as_people_type_them(typed: str, shown: str, monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, claim("web"))
    done = called(*typed.split(), "-n", "team-a")

    assert (done.status, shown in done.out + done.err) == (0, True)


@pytest.mark.parametrize(
    ("typed", "status", "waited"),
    [
        ("www.example.com", 4, ["team-a/old", "team-a/blue"]),
        ("www.example.com --for gone", 4, ["team-a/old"]),
        ("www.example.com. --for gone", 4, ["team-a/old", "team-a/blue"]),
        ("api.example.com --for gone", 0, ["team-a/api.example.com"]),
    ],
)
def test_waiting_for_a_name_that_may_be_a_deleted_object_leaves_out_those_that_stay(
    typed: str, status: int, waited: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    old = claim("old", metadata__deletionTimestamp="2026-01-01T00:00:00Z")
    MemoryCluster(monkeypatch, PUBLIC, old, member("blue"), claim("api", status__fqdn="api.example.com"))
    done = called("wait", *typed.split(), "-n", "team-a", "--timeout=0s")

    assert (done.status, [line.partition(":")[0] for line in done.out.splitlines()]) == (status, waited)
