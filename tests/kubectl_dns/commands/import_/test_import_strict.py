"""With --strict and exit status 0, nothing of a file's meaning is missing."""

import json
from pathlib import Path

import pytest

from tests.kubectl_dns.imported import imported, state

HEAD = "$ORIGIN example.com.\n$TTL 60\nmail A 192.0.2.25\n"
STRICT = ("--strict", "--domain=example.com")
CDN, CHECK = "d1.cloudfront.net.", "11111111-2222-3333-4444-555555555555"
FORMS = ["route53", "google", "azure", "octodns", "endpoint", "aws-state", "cloudflare-state", "azure-state"]


def resource(type_: str, values: dict[str, object]) -> dict[str, object]:
    return {"type": type_, "values": values}


def text_record(form: str, name: str, **more: object) -> object:
    full = f"{name}.example.com"
    shared = {"name": full, "type": "TXT", "ttl": 60, **more}
    at_azure = {"name": name, "fqdn": full, "ttl": 60, **more}
    endpoint = {"dnsName": full, "recordType": "TXT", "targets": ["x"], **more}
    return {
        "route53": [{"Name": full, "Type": "TXT", "TTL": 60, "ResourceRecords": [{"Value": '"x"'}], **more}],
        "google": [{**shared, "rrdatas": ["x"]}],
        "azure": [{**at_azure, "type": "Microsoft.Network/dnszones/TXT", "TXTRecords": [{"value": ["x"]}]}],
        "octodns": {name: {"type": "TXT", "value": "x", **more}},
        "endpoint": {"kind": "DNSEndpoint", "spec": {"endpoints": [endpoint]}},
        "aws-state": state(resource("aws_route53_record", {**shared, "records": ["x"]})),
        "cloudflare-state": state(resource("cloudflare_record", {**shared, "content": "x"})),
        "azure-state": state(
            resource("azurerm_dns_txt_record", {**at_azure, "zone_name": "example.com", "record": [{"value": "x"}]})
        ),
    }[form]


@pytest.mark.parametrize("form", FORMS)
def test_an_acme_token_is_left_out_and_named(form: str, tmp_path: Path) -> None:
    done = imported(tmp_path, text_record(form, "_ACME-challenge.www"), *STRICT)

    assert (done.status, done.manifests) == (1, [])
    assert "ACME" in done.left["_acme-challenge.www", "TXT"]


def test_delegations_of_challenges_stay_and_their_tokens_do_not(tmp_path: Path) -> None:
    lines = "_acme-challenge CNAME a\na CNAME b\nb TXT t\n_acme-challenge.x NS ns.example.net.\n"
    lines += "_h._acme-challenge.y TXT t\n"
    done = imported(tmp_path, HEAD + lines)

    assert (len(done.specs), set(done.left)) == (4, {("b", "TXT"), ("_h._acme-challenge.y", "TXT")})


def test_a_challenge_that_is_a_record_set_already_keeps_its_manifest(tmp_path: Path) -> None:
    (manifest,) = imported(tmp_path, text_record("octodns", "a")).manifests
    manifest["spec"]["name"] = "_acme-challenge"
    done = imported(tmp_path, manifest, *STRICT)

    assert (done.status, done.manifests) == (0, [manifest])
    assert "ACME" in done.said


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize(("value", "status"), [(0, 1), ({"unused": None}, 0)])
def test_an_unknown_field_fails_if_it_is_set(form: str, value: object, status: int, tmp_path: Path) -> None:
    done = imported(tmp_path, text_record(form, "a", steering=value), *STRICT)

    assert (done.status, "steering" in done.said, len(done.specs)) == (status, bool(status), 1)


@pytest.mark.parametrize(
    ("content", "said"),
    [
        (f"{HEAD};shop IN ALIAS shops.example.net.", "remove the semicolon"),
        (f"{HEAD}; example.com. 60 IN URL https://example.net/(", "URL records"),
        (f"{HEAD};@ IN CF_WORKER_ROUTE a/*,b", "CF_WORKER_ROUTE records"),
        (f"{HEAD};a          90    IN NEW_KIND a b", "NEW_KIND records"),
        (f"{HEAD};a IN R53_ALIAS {CDN} atype=A weight=3", "R53_ALIAS records"),
        (f"{HEAD};mail IN R53_ALIAS {CDN} atype=A zone_id=", "an alias and another value"),
        (f"{HEAD};a IN ALIAS b\n TXT x", "may belong to a.example.com"),
        (f"{HEAD}; a.example.com. A {CDN} (an alias of the provider, which", "only the target"),
        (f"{HEAD}; Left out: a.example.com A, because it has an invalid name or value.", "invalid name"),
        (f"{HEAD}a CNAME b ; CF_CNAME_FLATTEN_ON", "flattening"),
        (f"{HEAD}a CNAME b ; cf_tags=cf-flatten-cname", "flattening"),
        (f"{HEAD}a A 192.0.2.1\na A 192.0.2.2 ; CF_PROXY_ON CF_NEW", "CF_NEW"),
        (f'{HEAD}a TXT "a=1" "b=2"', "joined"),
        (f'{HEAD}a A 192.0.2.1 ; AWS routing="NEW" identifier="a"', "cannot be read"),
        (f'{HEAD}a A 192.0.2.1 ; AWS routing="WEIGHTED" weight=1 bias=2 identifier="a"', "cannot be read"),
        (f"; <<>> DiG 9 <<>> example.com AXFR\n@ 60 SOA a b 1 2 3 4 5\n{HEAD}", "does not end"),
        (text_record("octodns", "a", octodns={"cloudflare": {"region": "eu"}}), "octodns.cloudflare.region"),
        (text_record("octodns", "a", values=["y"]), "`value` is dropped"),
        (text_record("endpoint", "a", providerSpecific=[{"name": "alias", "value": "A"}]), "alias=A"),
        ([text_record("endpoint", "a"), {"kind": "RecordSet", "apiVersion": "other/v1"}], "the kind RecordSet"),
        ([text_record("endpoint", "a"), {"kind": "DNSEndpoint", "spec": {"endpoint": [1]}}], "spec.endpoint"),
    ],
)
def test_meaning_that_is_not_carried_over_fails(content: object, said: str, tmp_path: Path) -> None:
    done = imported(tmp_path, content, *STRICT)

    assert done.status == 1
    assert said in done.said


@pytest.mark.parametrize(("zone", "status"), [("Z1", 1), ("Z2", 0)])
def test_an_unread_resource_fails_unless_it_is_in_another_zone(zone: str, status: int, tmp_path: Path) -> None:
    content = json.loads(json.dumps(text_record("aws-state", "a", zone_id="Z1")))
    content["values"]["root_module"]["resources"].append(resource("aws_route53_records_exclusive", {"zone_id": zone}))

    assert imported(tmp_path, content, *STRICT).status == status


@pytest.mark.parametrize("provider", ["route53", "cloudflare"])
def test_ordinary_comments_do_not_fail(provider: str, tmp_path: Path) -> None:
    lines = [
        ";old              IN A     192.0.2.9",
        ";hosts IN US_EAST only",
        "; not IN ALIAS form any more",
        "a A 192.0.2.1 ; AWS load balancer, routing=manual",
        f"b A 192.0.2.1 ; AWS account=1 CF_TICKET {'x' * 200}",
        'c TXT "v=spf1 " "-all"',
    ]
    done = imported(tmp_path, HEAD + "\n".join(lines), *STRICT, f"--provider={provider}")

    assert (done.status, [name for name, _ in done.specs]) == (0, ["mail", "a", "b", "c"])


@pytest.mark.parametrize(
    ("line", "type_", "target", "zone"),
    [
        (
            f";a IN R53_ALIAS {CDN} atype=A zone_id=Z2FDTNDATAQYW2 evaluate_target_health=false",
            "A",
            CDN,
            "Z2FDTNDATAQYW2",
        ),
        (";a IN R53_ALIAS mail.example.com. atype=A zone_id=", "A", "mail.example.com.", "Z1"),
        (f"a 86400 AWS ALIAS HTTPS {CDN} Z2FDTNDATAQYW2 false", "HTTPS", CDN, "Z2FDTNDATAQYW2"),
        (r"a 86400 AWS ALIAS MX \052._b $self false", "MX", "*._b.example.com.", "Z1"),
    ],
)
def test_an_alias_is_read_and_names_the_next_line(
    line: str, type_: str, target: str, zone: str, tmp_path: Path
) -> None:
    done = imported(tmp_path, f"{HEAD}{line}\n  IN TXT x\nb TXT y", *STRICT, "--zone-id=Z1")

    assert (done.status, list(done.specs)[2:]) == (0, [("a", "TXT"), ("b", "TXT")])
    assert done.specs["a", type_] == {
        "options": {"alias": {"dnsName": target, "hostedZoneID": zone, "evaluateTargetHealth": False}}
    }


def test_an_alias_for_mail_never_becomes_a_cname(tmp_path: Path) -> None:
    done = imported(tmp_path, f"{HEAD}a AWS ALIAS MX b $self false", "--provider=cloudflare")

    assert "write the MX records of b.example.com" in done.left["a", "MX"]


@pytest.mark.parametrize("line", [";a IN AZURE_ALIAS {} atype=A", "a 60 AZURE ALIAS A {}"])
def test_an_alias_of_azure_is_read(line: str, tmp_path: Path) -> None:
    id_ = f"/subscriptions/{CHECK}/resourceGroups/g/providers/Microsoft.Network/publicIPAddresses/a"

    assert imported(tmp_path, HEAD + line.format(id_)).specs["a", "A"] == {"options": {"alias": {"resourceID": id_}}}


def test_dnscontrols_attributes_are_read_also_in_an_included_file(tmp_path: Path) -> None:
    lines = 'a A 192.0.2.1 ; CF_PROXY_ON CF_COMMENT="a \\"b\\"" CF_TAGS=t:a b,u:c\n'
    lines += 'b A 192.0.2.1 ; CF_COMMENT="no CF_PROXY_ON"'
    (tmp_path / "part").write_text(lines)
    done = imported(tmp_path, f"{HEAD}$INCLUDE part")

    assert done.specs["a", "A"]["options"] == {
        "ttl": "Auto",
        "proxied": True,
        "comment": 'a "b"',
        "tags": ["t:a b", "u:c"],
    }
    assert done.specs["b", "A"]["options"] == {"comment": "no CF_PROXY_ON"}


@pytest.mark.parametrize(
    ("policy", "options"),
    [
        ('"WEIGHTED" weight=0', {"weight": 0}),
        (f'"FAILOVER" failover="PRIMARY" healthCheckId="{CHECK}"', {"failover": "Primary", "healthCheckID": CHECK}),
        ('"LATENCY" region="us-east-1"', {"latencyRegion": "us-east-1"}),
        (
            '"GEOLOCATION" countryCode="US" subdivisionCode="CA"',
            {"geolocation": {"country": "US", "subdivision": "CA"}},
        ),
        ('"MULTIVALUE"', {"multiValueAnswer": True}),
    ],
)
def test_cli53s_policies_make_members(policy: str, options: object, tmp_path: Path) -> None:
    spec = imported(tmp_path, f'{HEAD}a A 192.0.2.1 ; AWS routing={policy} identifier="a b"').specs["a", "A"]

    assert (spec["setIdentifier"], spec["options"]) == ("a b", options)


@pytest.mark.parametrize(("check", "written"), [(CHECK, [["192.0.2.1"], ["192.0.2.2"]]), ("wrong!", [])])
def test_a_standby_is_neither_joined_with_its_primary_nor_alone(check: str, written: object, tmp_path: Path) -> None:
    primary = f'a A 192.0.2.1 ; AWS routing="FAILOVER" failover="PRIMARY" healthCheckId="{check}" identifier="p"'
    standby = 'a A 192.0.2.2 ; AWS routing="FAILOVER" failover="SECONDARY" identifier="s"'
    done = imported(tmp_path, f"{HEAD}{primary}\n{standby}")

    assert [one["spec"]["a"]["addresses"] for one in done.manifests[1:]] == written


def test_a_suffix_gives_a_second_zone_its_own_names_and_is_added_once(tmp_path: Path) -> None:
    content = f"{HEAD}{'.'.join(['a' * 59] * 4)} A 192.0.2.1"
    done = imported(tmp_path, content, "--name-suffix=private")
    short, long = (one["metadata"]["name"] for one in done.manifests)

    assert (short, len(long), long[-8:]) == ("mail.example.com-a.private", 253, ".private")
    assert imported(tmp_path, done.manifests, *STRICT, "--name-suffix=private").manifests == done.manifests
    assert imported(tmp_path, content, "--name-suffix=a/b").status == 2


@pytest.mark.parametrize(("other", "status"), [("b-_" * 14 + "A", 0), ("verification", 1)])
def test_left_over_tokens_fail_only_beside_another_text(other: str, status: int, tmp_path: Path) -> None:
    done = imported(tmp_path, f"{HEAD}_acme-challenge TXT {'a' * 43}\n TXT {other}", *STRICT)

    assert (done.status, list(done.left)) == (status, [("_acme-challenge", "TXT")])


@pytest.mark.parametrize(("more", "status"), [({}, 0), ({"dynamic": {}}, 1)])
def test_octodns_health_check_matters_only_for_dynamic_records(
    more: dict[str, object], status: int, tmp_path: Path
) -> None:
    settings = {"healthcheck": {"path": "/"}, "route53": {"healthcheck": {"request_interval": 10}}}

    assert imported(tmp_path, text_record("octodns", "a", octodns=settings, **more), *STRICT).status == status


@pytest.mark.parametrize(
    ("type_", "value", "status"),
    [
        ("CAA", {"flag": 128, "tag": "issue", "value": "ca.example.net"}, 1),
        ("HTTPS", {"svcpriority": 1, "targetname": ".", "params": {"port": 8443}}, 1),
        ("HTTPS", {"svcpriority": 1, "targetname": ".", "svcparams": {"port": 8443}}, 0),
        ("MX", {"priority": 1, "value": "mail.example.net."}, 0),
    ],
)
def test_an_unknown_field_in_a_value_fails(type_: str, value: object, status: int, tmp_path: Path) -> None:
    done = imported(tmp_path, {"a": {"type": type_, "value": value}}, *STRICT)

    assert (done.status, len(done.specs)) == (status, 1)


def test_an_empty_record_set_is_left_out_only_in_azures_export(tmp_path: Path) -> None:
    text = f"{HEAD}a 60 IN A \n  60 IN TXT x\nb 60 IN CNAME \n"
    done = imported(tmp_path, f"\n; Exported zone file from Azure DNS\n{text}")

    assert done.left == {("a", "A"): "it has no value", ("b", "CNAME"): "it has no value"}
    assert list(done.specs) == [("mail", "A"), ("a", "TXT")]
    assert imported(tmp_path, text).status == 2


@pytest.mark.parametrize("alias", [f"A {CDN} Z2FDTNDATAQYW2", f"A\N{NO-BREAK SPACE}{CDN} Z2FDTNDATAQYW2 false"])
def test_a_standby_is_left_out_with_a_primary_whose_alias_cannot_be_read(alias: str, tmp_path: Path) -> None:
    primary = f'a AWS ALIAS {alias} ; AWS routing="FAILOVER" failover="PRIMARY" identifier="p"'
    standby = 'a A 192.0.2.2 ; AWS routing="FAILOVER" failover="SECONDARY" identifier="s"'
    done = imported(tmp_path, f"{HEAD}{primary}\n{standby}")

    assert list(done.specs) == [("mail", "A")]
    assert "its alias cannot be read" in done.said
