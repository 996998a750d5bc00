"""`kubectl dns create`: values as a shell leaves them, and the choice of the Zone."""

import shlex
from dataclasses import replace

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects import claims, grants, inventory
from kubectl_dns.objects.models import RecordSet
from kubectl_dns.shared.diagnosis.offers import SAMPLES
from libdnsapi.api.advice.admission_warnings import NOT_ACCEPTED_NOW
from libdnsapi.api.dns.zonegrant import ZoneGrantSpec
from libdnsapi.dns import quoting, rdata
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.rights import ADMIN, Right, make_team_rights
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.memory_cluster import PRIVATE, PUBLIC, MemoryCluster, claim, member, zone

OFFLINE = "--zone dns/public --domain example.com --provider rfc2136 --dry-run=client -o yaml"


def create(typed: str) -> Ended:
    return called("create", "--namespace=team-a", *shlex.split(typed))


def spec(typed: str) -> Document:
    done = create(typed)
    assert done.status == 0, done.err
    return yaml.safe_load(done.out)["spec"]


def test_with_three_options_the_manifest_needs_no_cluster() -> None:
    done = create(f"WWW.Example.com. a 192.0.2.10 192.0.2.11 192.0.2.10 {OFFLINE} --kubeconfig /absent")

    assert yaml.safe_load(done.out) == {
        "apiVersion": "dns.appthrust.io/v1alpha1",
        "kind": "RecordSet",
        "metadata": {"namespace": "team-a", "name": "www.example.com-a"},
        "spec": {
            "zoneRef": {"namespace": "dns", "name": "public"},
            "provider": {"name": "rfc2136.dns.appthrust.io", "version": "v1alpha1"},
            "type": "A",
            "name": "www",
            "ttl": 300,
            "a": {"addresses": ["192.0.2.10", "192.0.2.11"]},
        },
    }


@pytest.mark.parametrize("type_", rdata.TYPES)
def test_every_type_is_read_as_a_zone_file_writes_it(type_: str) -> None:
    field = rdata.body_field(type_)
    writer = rdata.writer(string=quoting.zone_string, strings=quoting.zone_strings, name=lambda name: f"{name}.")
    (value,) = rdata.TYPES[type_].texts(SAMPLES[type_][field], writer)

    assert spec(f"x.example.com {type_} {shlex.quote(value)} {OFFLINE}")[field] == SAMPLES[type_][field]


@pytest.mark.parametrize(
    ("typed", "values"),
    [
        ('TXT "v=spf1 mx -all"', ["v=spf1 mx -all"]),
        ("""TXT '"v=spf1 mx -all"'""", ["v=spf1 mx -all"]),
        ("TXT 'v=DMARC1; p=none (x)'", ["v=DMARC1; p=none (x)"]),
        (r"""TXT 'say "a\b"'""", [r'say "a\b"']),
        (r"""TXT '"say \"a\059\""'""", ['say "a;"']),
        ("""TXT '( "v=DKIM1; "\n "p=abc" )'""", ["v=DKIM1; p=abc"]),
        ("""TXT '"one"' '"two"'""", ["one", "two"]),
        (f"TXT {'k' * 600}", ["k" * 600]),
        ("TXT 089", ["089"]),
        ("MX 10 Mail.example.com", [{"preference": 10, "exchange": "mail.example.com"}]),
        (
            "MX '1 a.example.' '2 b.example'",
            [{"preference": n, "exchange": f"{x}.example"} for n, x in [(1, "a"), (2, "b")]],
        ),
        ("MX 0 .", [{"preference": 0, "exchange": "."}]),
        ('CAA 0 issue "ca.example; id=1"', [{"flags": 0, "tag": "issue", "value": "ca.example; id=1"}]),
        ('CAA 0 issue ";"', [{"flags": 0, "tag": "issue", "value": ";"}]),
        ("SRV 10 5 5060 sip.example.com", ["10 5 5060 sip.example.com."]),
        ("HTTPS 1 . alpn=h2,h3", ['1 . alpn="h2,h3"']),
        ('NAPTR 1 1 "S" "SIP+D2U" "" _sip.example.com.', ['1 1 "S" "SIP+D2U" "" _sip.example.com.']),
        ("CNAME bücher.example", "xn--bcher-kva.example"),
    ],
)
def test_values_mean_what_was_typed_into_the_shell(typed: str, values: object) -> None:
    made = spec(f"x.example.com {typed} {OFFLINE}")

    assert list(made[rdata.body_field(made["type"])].values()) == [values]


@pytest.mark.parametrize(
    ("typed", "name", "ttl"),
    [("example.com", "@", 300), ("'*.a.example.com' --ttl 1h", "*.a", 3600), ("ü.example.com --ttl=60", "xn--tda", 60)],
)
def test_the_name_becomes_relative_and_the_ttl_seconds(typed: str, name: str, ttl: int) -> None:
    made = spec(f"{typed} A 192.0.2.1 {OFFLINE}")

    assert (made["name"], made["ttl"]) == (name, ttl)


@pytest.mark.parametrize(
    ("typed", "told"),
    [
        ("x.example.com TXT v=spf1 mx ~all", "could be one text or several"),
        ('x.example.com TXT "v=DKIM1; p=ab" "cd"', "could be one text or several"),
        ("""x.example.com TXT '"open'""", "a quote is not closed"),
        ("x.example.com TXT ä", "ASCII"),
        ("x.example.com CAA '0 issue ca.example; id=1'", "semicolon"),
        ("x.example.com A 192.0.2.300", "is not a value of type A"),
        ("x.example.com A '192.0.2.1\n192.0.2.2'", "line break"),
        ("x.example.com A ''", "it is empty"),
        ("x.example.com MX 10 a.example 20 b.example", "MX '10 mail.example.com'"),
        ("x.example.com SRV '1 2 sip.example.com'", "SRV '10 5 5060 sip.example.com.'"),
        ("x.example.com CNAME www", "full name in place of www"),
        ("x.example.com MX 10 @", "full name in place of @"),
        ("x.example.com CNAME a.example b.example", "may have only one"),
        ("x.example.com 300 IN A 192.0.2.1", "a TTL with --ttl"),
        ("x.example.com A 192.0.2.1 --ttl soon", "--ttl soon is not a TTL"),
        ("x.example.com A 192.0.2.1 --name X", "--name X"),
        ("@.example.com A 192.0.2.1", "not a full name"),
        ("x..example.com A 192.0.2.1", "not a domain name"),
        ("www A 192.0.2.1", "www is not in example.com"),
        ("notexample.com A 192.0.2.1", "is not in example.com"),
    ],
)
def test_what_is_wrong_or_could_mean_two_things_is_refused(typed: str, told: str) -> None:
    done = create(f"{typed} {OFFLINE}")

    assert (done.status, done.out) == (2, "")
    assert told in done.err


@pytest.mark.parametrize(
    ("objects", "typed", "place"),
    [
        ([PUBLIC, zone("apps", "apps.example.com")], "a.apps.example.com", ("apps", "a")),
        ([PUBLIC, zone("apps", "apps.example.com")], "a.apps.example.com --domain example.com", ("public", "a.apps")),
        ([PUBLIC, PRIVATE], "a.example.com --zone dns/inside", ("inside", "a")),
        ([PUBLIC, PRIVATE], "a.example.com --zone inside", ("inside", "a")),
        ([claim("www")], "a.example.com", ("public", "a")),
    ],
)
def test_the_zone_is_found(
    monkeypatch: pytest.MonkeyPatch, objects: list[Document], typed: str, place: tuple[str, str]
) -> None:
    cluster = MemoryCluster(monkeypatch, *objects)

    made = spec(f"{typed} A 192.0.2.1 --dry-run=server -o yaml")

    assert (made["zoneRef"]["name"], made["name"], cluster.writes) == (*place, [])


@pytest.mark.parametrize(
    ("objects", "typed", "status", "told"),
    [
        ([PUBLIC, PRIVATE], "", 2, "--zone dns/public  (example.com)\n  --zone dns/inside  (example.com, private)"),
        ([claim("a"), claim("b", "inside")], "", 2, "matches 2 Zones"),
        ([], "", 2, "--zone NAMESPACE/ZONE --domain DOMAIN --provider PROVIDER"),
        ([claim("refused", status__conditions=[])], "", 2, "in no Zone that you can see"),
        ([PUBLIC], "--zone dns/public --domain www.example.com", 2, "has the domain example.com"),
        ([PUBLIC], "--provider cloudflare", 2, "has the provider"),
        ([PUBLIC], "--zone dns/absent", 2, "not found"),
        ([PUBLIC, claim("old")], "", 1, "kubectl dns set rset/old A VALUE... --namespace team-a"),
        ([PUBLIC, member("blue", weight=1)], "", 1, "member of a group"),
    ],
)
def test_nothing_is_written_in_doubt(
    monkeypatch: pytest.MonkeyPatch, objects: list[Document], typed: str, status: int, told: str
) -> None:
    cluster = MemoryCluster(monkeypatch, *objects)

    done = create(f"www.example.com A 192.0.2.1 {typed}")

    assert (done.status, cluster.writes) == (status, [])
    assert told in done.err


def test_a_name_can_be_created_in_the_public_and_in_the_private_zone(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, PRIVATE, claim("www.example.com-a"))

    done = create("www.example.com A 10.0.0.1 --zone dns/inside --dry-run=server")

    assert done.out == "recordset.dns.appthrust.io/www.example.com-a-inside created (server dry run)\n"


def report_status(cluster: MemoryCluster, status: Document) -> None:
    """Let the controllers give a new RecordSet this status at once."""

    def settle() -> None:
        for (resource, _, _), stored in cluster.objects.items():
            if resource == "recordsets":
                stored["status"] = status

    cluster.settle = settle


def test_a_conflict_at_the_provider_says_how_to_adopt_the_record(monkeypatch: pytest.MonkeyPatch) -> None:
    conflict = {"type": "Programmed", "status": "False", "reason": "ProviderConflict", "observedGeneration": 1}
    permits = PUBLIC["metadata"] | {"annotations": {"dns.appthrust.io/allow-adoption": "true"}}
    cluster = MemoryCluster(monkeypatch, PUBLIC | {"metadata": permits})
    answer = claim("www", status__conditions=[LIVE[0], conflict])
    report_status(cluster, answer["status"])

    done = create("www.example.com A 192.0.2.1")

    assert done.status == 1
    assert "kubectl patch recordset www.example.com-a --namespace team-a" in done.err
    assert """--patch '{"spec":{"adoption":{"enabled":true}}}'""" in done.err


@pytest.mark.parametrize(
    ("protection", "namespace", "existing", "step", "has_patch"),
    [
        (None, "team-a", "A", "Namespace team-a cannot adopt a record by itself. Ask the owner", False),
        ({}, "team-a", "A", "Namespace team-a cannot adopt a record by itself. Ask the owner", False),
        ({}, "dns", "A", "To adopt an existing record", True),
        (None, "team-a", "CNAME", "An adoption cannot replace the unmanaged CNAME record. Ask the owner", False),
        (None, "dns", "CNAME", "An adoption cannot replace the unmanaged CNAME record. Delete it", False),
    ],
)
def test_a_conflict_at_the_provider_begins_with_a_step_that_works(
    *,
    protection: Document | None,
    namespace: str,
    existing: str,
    step: str,
    has_patch: bool,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    conflict = {"type": "Programmed", "status": "False", "reason": "ProviderConflict", "observedGeneration": 1}
    answer = claim("www", metadata__namespace=namespace, status__conditions=[LIVE[0], conflict])
    cluster = MemoryCluster(monkeypatch, PUBLIC | {"spec": PUBLIC["spec"] | {"protection": protection}})
    report_status(cluster, answer["status"])
    record = replace(claims.describe_record(RecordSet.read(answer), {}, {}), name="www.example.com", type=existing)
    monkeypatch.setattr(inventory, "read_inventory", lambda *_: inventory.Inventory([inventory.Unmanaged(record, {})]))

    done = create(f"www.example.com A 192.0.2.1 --namespace={namespace}")

    assert done.err.splitlines()[1].lstrip().startswith(step), done.err
    assert (done.status, "kubectl patch" in done.err) == (1, has_patch)


def test_grants_tell_a_public_from_a_private_zone(monkeypatch: pytest.MonkeyPatch) -> None:
    shared = {"domainName": "example.com", "provider": PUBLIC["spec"]["provider"], "records": []}
    specs = [
        shared | {"zoneRef": {"namespace": "dns", "name": one.lower()}, "visibility": one}
        for one in ("Public", "Private")
    ]
    MemoryCluster(monkeypatch, claim("www", "private"))
    monkeypatch.setattr(grants, "read_granted", lambda *_: list(map(ZoneGrantSpec.model_validate, specs)))

    done = create("api.example.com A 192.0.2.1")

    assert done.err.splitlines()[1:] == [
        "  --zone dns/public  (example.com)",
        "  --zone dns/private  (example.com, private)",
    ]


def test_a_cname_beside_an_own_record_is_told_to_be_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC, claim("www"), admit=lambda _: (f"{NOT_ACCEPTED_NOW}no",))

    done = create("www.example.com CNAME a.example")

    assert (done.status, "A CNAME must be alone at its name" in done.err) == (1, True)
    assert "kubectl delete rset www --namespace team-a" in done.err


def test_a_relative_name_with_a_dot_is_told_the_domains(monkeypatch: pytest.MonkeyPatch) -> None:
    MemoryCluster(monkeypatch, PUBLIC)

    hint = create("x.web A 192.0.2.1").err.splitlines()[1]

    assert hint == "NAME is a full name, so it ends with its Zone's domain. You can see example.com."


@pytest.mark.parametrize("rights", [ADMIN, make_team_rights("team-a")], ids=["owner", "team"])
@pytest.mark.parametrize("option", ["", "--zone dns/public"])
def test_a_record_takes_four_round_trips(monkeypatch: pytest.MonkeyPatch, rights: list[Right], option: str) -> None:
    """They are the reads, the dry run, the write, and one look at the result."""
    cluster = MemoryCluster(monkeypatch, PUBLIC, claim("www"), rights=rights)
    report_status(cluster, {"conditions": [one for one in LIVE if one["type"] == "Accepted"]})

    done = create(f"api.example.com A 192.0.2.1 {option}")

    assert (done.status, cluster.rounds) == (0, 4), done.err


AT_CLOUDFLARE = OFFLINE.replace("rfc2136", "cloudflare")


@pytest.mark.parametrize("typed", ["A 192.0.2.10 --proxied", "CNAME 0a1b.cfargotunnel.com"])
def test_a_record_gets_the_proxy_on_request_and_for_a_tunnel(typed: str) -> None:
    made = spec(f"www.example.com {typed} {AT_CLOUDFLARE}")

    assert (made["options"], made.get("ttl")) == ({"ttl": "Auto", "proxied": True}, None)


@pytest.mark.parametrize(
    ("typed", "message"),
    [
        (f"A 192.0.2.10 {OFFLINE}", "is not at Cloudflare"),
        (f"TXT hello {AT_CLOUDFLARE}", "type TXT cannot be proxied"),
        (f"A 192.0.2.10 --ttl 300 {AT_CLOUDFLARE}", "the proxy chooses the TTL"),
    ],
)
def test_a_proxy_that_cannot_be_had_is_refused(typed: str, message: str) -> None:
    assert message in create(f"www.example.com --proxied {typed}").expect(2).err
