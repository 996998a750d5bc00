"""`import` writes what the provider takes, and names what it guesses, changes or leaves out."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from kubectl_dns.commands.import_.fitting import CLOUDFLARE_COMMENT, CLOUDFLARE_TTLS
from tests.apiserver.manifests import ABSENT, RECORD_SET, ZONE, changed
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.import_.provider_files import EXPORT, FILES
from tests.kubectl_dns.imported import imported

PROXIED = {"ttl": "Auto", "proxied": True}
AT_CLOUDFLARE = {
    ("app", "A"): {"a": {"addresses": ["192.0.2.10"]}, "options": PROXIED},
    ("vpn", "A"): {
        "a": {"addresses": ["192.0.2.11"]},
        "options": {"ttl": "Auto", "comment": "office", "tags": ["team:net"]},
    },
    ("@", "MX"): {"ttl": 300, "mx": {"records": [{"preference": 10, "exchange": "mail.example.net"}]}},
    ("@", "CNAME"): {"cname": {"target": "pages.example.net"}, "options": PROXIED},
}
ORIGIN = "$ORIGIN example.com.\n$TTL 300\n"
CDN, BALANCER = "d1.cloudfront.net", "lb-1.eu-west-2.elb.amazonaws.com"
CLOUDFLARE = {"name": "cloudflare.dns.appthrust.io", "version": "v1alpha1"}


def alias(target: str, zone: str, *, evaluate: bool = False) -> dict[str, Any]:
    return {"options": {"alias": {"dnsName": f"{target}.", "hostedZoneID": zone, "evaluateTargetHealth": evaluate}}}


@pytest.mark.parametrize("form", FILES)
def test_cloudflares_records_are_the_same_from_every_format_and_the_guess_is_named(form: str, tmp_path: Path) -> None:
    done = imported(tmp_path, FILES[form], "--domain=example.com", "--strict")

    assert (done.status, done.specs) == (0, AT_CLOUDFLARE)
    assert done.answer["notes"] == ["the provider cloudflare is a guess; if the Zone has another, give --provider"]


@pytest.mark.parametrize("provider", ["route53", "rfc2136.dns.appthrust.io", "other.example/v1"])
@pytest.mark.parametrize("form", FILES)
def test_another_provider_never_gets_the_origin_of_a_proxied_record(form: str, provider: str, tmp_path: Path) -> None:
    done = imported(tmp_path, FILES[form], "--domain=example.com", f"--provider={provider}", "--strict")

    assert (done.status, set(done.specs)) == (1, {("vpn", "A"), ("@", "MX")})
    assert "would publish its origin" in done.left["app", "A"]
    assert done.specs["vpn", "A"] == {"ttl": 3600 if form == "octodns" else 300, "a": {"addresses": ["192.0.2.11"]}}
    assert done.changed["vpn", "A"] == "Cloudflare's comment and tags cannot be kept"


@pytest.mark.parametrize("provider", ["route53", "cloudflare", "rfc2136"])
def test_plan_accepts_all_that_import_writes(provider: str, tmp_path: Path) -> None:
    more = f"a 5 A 192.0.2.1\na 5 NS ns.example.net.\nb 60 ALIAS {CDN}.\nb 60 TXT x\nc 999999 LOC 1 N 2 E 3m\n"
    done = imported(tmp_path, EXPORT + more, f"--provider={provider}")
    (tmp_path / "written.yaml").write_text(yaml.safe_dump_all(done.manifests))
    planned = called("plan", "--offline", "-f", tmp_path / "written.yaml")

    assert len(done.manifests) > len(AT_CLOUDFLARE)
    assert planned.status == 0, planned.out


@pytest.mark.parametrize(
    ("remark", "options"),
    [
        ('cf_tags=a,b:2,c:"x,y",d:"say \\"x\\""', {"tags": ["a", "b:2", "c:x,y", 'd:say "x"']}),
        ("only; a comment", {"comment": "only; a comment"}),
        ("has cf_tags= as text cf_tags=", {"comment": "has cf_tags= as text"}),
        ('x cf_tags=a:"b cf_tags=c"', {"comment": "x", "tags": ["a:b cf_tags=c"]}),
        ("cf_tags=a, CF-Proxied:True", {**PROXIED, "tags": ["a"]}),
        ("CF_PROXY_ON", PROXIED),
        ("x" * CLOUDFLARE_COMMENT, {"comment": "x" * CLOUDFLARE_COMMENT}),
    ],
)
def test_the_comment_of_a_record_has_cloudflares_attributes(remark: str, options: object, tmp_path: Path) -> None:
    done = imported(tmp_path, f"{ORIGIN}x A 192.0.2.1 ; {remark}\n", "--provider=cloudflare")

    assert (done.specs["x", "A"]["options"], done.changed) == (options, {})


@pytest.mark.parametrize(
    ("lines", "fields", "said"),
    [
        ("x 5 A 192.0.2.1", {"ttl": CLOUDFLARE_TTLS[0]}, "its TTL 5 becomes 60"),
        ("x 1w A 192.0.2.1", {"ttl": CLOUDFLARE_TTLS[1]}, "its TTL 604800 becomes 86400"),
        (f"x A 192.0.2.1 ; {'x' * 101}", {"options": None}, "its comment is dropped"),
        ("x CNAME a.example. ; cf_tags=cf-flatten-cname", {"options": None}, "flattening of this CNAME is dropped"),
        ("x A 192.0.2.1\nx A 192.0.2.2 ; cf_tags=cf-proxied:true", {"options": PROXIED}, "differ in proxied, ttl"),
        ("x ALIAS www", {"cname": {"target": "www.example.com"}}, "ALIAS becomes a CNAME"),
    ],
)
def test_a_change_for_cloudflare_is_named(lines: str, fields: dict[str, object], said: str, tmp_path: Path) -> None:
    done = imported(tmp_path, ORIGIN + lines, "--provider=cloudflare")
    ((key, spec),) = done.specs.items()

    assert {name: spec.get(name) for name in fields} == fields
    assert said in done.changed[key]


@pytest.mark.parametrize(
    ("provider", "lines", "why"),
    [
        ("cloudflare", "x TXT a ; cf_tags=cf-proxied:true", "proxied may be true only when"),
        ("cloudflare", "x A 192.0.2.1 ; cf_tags=cf-proxied:maybe", "must be cf-proxied:true or"),
        ("cloudflare", "x NS ns.example.net.\nx A 192.0.2.1", "beside the NS record set"),
        ("route53", "x LOC 1 N 2 E 3m", "this provider has no LOC records"),
        ("route53", "x CNAME a.example.\nx TXT a", "beside the CNAME record set"),
        ("route53", "@ ALIAS a.example.", "only to AWS services and to address records of the zone"),
        ("route53", "x A 192.0.2.1\n@ ALIAS x", "give the id of that zone with --zone-id"),
        ("rfc2136", f"@ ALIAS {CDN}.", f"write A and AAAA records with the addresses of {CDN}"),
        ("rfc2136", "@ CNAME a.example.", "this provider has no aliases"),
    ],
)
def test_what_a_provider_does_not_take_is_left_out(provider: str, lines: str, why: str, tmp_path: Path) -> None:
    (reason,) = imported(tmp_path, ORIGIN + lines, f"--provider={provider}").left.values()

    assert why in reason


def test_alias_becomes_an_alias_of_route_53_for_each_type_that_the_target_has(tmp_path: Path) -> None:
    lines = f"@ CNAME {CDN}.\nlb ALIAS {BALANCER}.\nsix AAAA 2001:db8::1\nown ANAME six\n"
    done = imported(tmp_path, ORIGIN + lines, "--zone-id=/hostedzone/ZOWN")

    assert {key: done.specs[key] for key in done.changed} == {
        ("@", "A"): alias(CDN, "Z2FDTNDATAQYW2"),
        ("@", "AAAA"): alias(CDN, "Z2FDTNDATAQYW2"),
        ("lb", "A"): alias(BALANCER, "ZHURV8PSTC4K8"),
        ("own", "AAAA"): alias("six.example.com", "ZOWN"),
    }


def test_the_aliases_of_octodns_are_read_for_each_provider(tmp_path: Path) -> None:
    content = f"""\
cdn:
  type: Route53Provider/ALIAS
  values:
    - {{type: A, name: {CDN}., hosted-zone-id: ZCDN}}
    - {{type: AAAA, name: {CDN}., hosted-zone-id: ZCDN}}
www: {{type: Route53Provider/ALIAS, value: {{type: A, name: '', hosted-zone-id: null, evaluate-target-health: true}}}}
"""
    at_cloudflare = imported(tmp_path, content, "--provider=cloudflare")

    assert imported(tmp_path, content, "--zone-id=ZOWN").specs == {
        ("cdn", "A"): alias(CDN, "ZCDN"),
        ("cdn", "AAAA"): alias(CDN, "ZCDN"),
        ("www", "A"): alias("example.com", "ZOWN", evaluate=True),
    }
    assert "--zone-id" in imported(tmp_path, content).left["www", "A"]
    assert at_cloudflare.specs["cdn", "CNAME"] == {"cname": {"target": CDN}, "options": {"ttl": "Auto"}}
    assert (set(at_cloudflare.changed), at_cloudflare.left) == (set(at_cloudflare.specs), {})
    assert imported(tmp_path, content, "--provider=rfc2136").specs == {}


def claim(name: str, **changes: object) -> dict[str, Any]:
    own = {"metadata": {"namespace": "dns", "name": name}, "spec__zoneRef": {"name": "z"}, "spec__name": name}
    return changed(RECORD_SET, **{**own, "spec__provider": CLOUDFLARE, **changes})


def test_manifests_keep_their_provider_and_all_else(tmp_path: Path) -> None:
    apex = claim("apex", spec__name="@", spec__type="CNAME", spec__a=ABSENT, spec__cname={"target": "a.example"})
    claims = [apex, claim("www", spec__ttl=ABSENT, spec__options=PROXIED)]
    other = claim("other", spec__zoneRef={"name": "other"})
    done = imported(tmp_path, yaml.safe_dump_all([*claims, other]), "--domain=example.com", "--no-adopt")

    assert done.manifests == claims
    assert done.answer["notes"] == ["skipped 1 RecordSet of other Zones"]


def test_a_change_of_the_manifests_provider_is_named(tmp_path: Path) -> None:
    auto = claim("www", spec__ttl=ABSENT, spec__options={"ttl": "Auto"}, spec__adoption={"recordIDs": ["a" * 32]})
    done = imported(tmp_path, auto, "--domain=example.com", "--provider=rfc2136")

    assert [(one["spec"]["ttl"], one["spec"]["adoption"]) for one in done.manifests] == [(300, {"enabled": True})]
    assert done.answer["notes"] == ["the file names the provider cloudflare; --provider replaces it"]


@pytest.mark.parametrize(
    ("changes", "why"),
    [
        ({"spec__option": PROXIED}, "spec.option: there is no such field"),
        ({"spec__provider": CLOUDFLARE | {"version": "v9"}}, "spec.provider.version: write v1alpha1"),
        ({"metadata__name": 404}, "metadata.name: must be a text"),
        ({"spec__name": "_a", "metadata__namespace": "team"}, "only the Zone's own namespace"),
    ],
)
def test_a_manifest_that_would_be_refused_is_left_out(changes: dict[str, object], why: str, tmp_path: Path) -> None:
    (reason,) = imported(tmp_path, claim("www", **changes), "--domain=example.com").left.values()

    assert reason.startswith(why)


def test_a_manifest_with_another_provider_than_its_zone_is_counted(tmp_path: Path) -> None:
    done = imported(tmp_path, yaml.safe_dump_all([ZONE, claim("www")]))

    assert done.answer["notes"][-1] == "1 RecordSet named another provider than the rest"


def test_comments_of_an_ordinary_zone_file_go_only_to_cloudflare_and_are_counted(tmp_path: Path) -> None:
    content = f"{ORIGIN}x A 192.0.2.1 ; office\ny TXT ( a ; within\n)\n"

    assert imported(tmp_path, content, "--provider=rfc2136").changed == {}
    assert imported(tmp_path, content, "--provider=cloudflare").answer["notes"] == [
        "1 comment after records will be comments at Cloudflare"
    ]


def test_a_zone_in_the_file_gives_domain_and_provider_to_its_endpoints(tmp_path: Path) -> None:
    entries = [{"dnsName": "www.example.com", "recordType": "A", "targets": [f"192.0.2.{last}"]} for last in (1, 2)]
    metadata = {"annotations": {"external-dns.alpha.kubernetes.io/cloudflare-proxied": "true"}}
    objects = [{"kind": "DNSEndpoint", "metadata": metadata, "spec": {"endpoints": [one]}} for one in entries]
    done = imported(tmp_path, yaml.safe_dump_all([changed(ZONE, spec__provider=CLOUDFLARE), *objects]))

    assert done.specs == {("www", "A"): {"a": {"addresses": ["192.0.2.1", "192.0.2.2"]}, "options": PROXIED}}
    assert done.answer["notes"] == []


def test_an_endpoint_becomes_an_alias_only_if_it_says_so_and_the_doubt_is_named(tmp_path: Path) -> None:
    entry = {"dnsName": "a.example.com", "recordType": "CNAME", "recordTTL": 60, "targets": [BALANCER]}
    asked = entry | {"dnsName": "b.example.com", "providerSpecific": [{"name": "alias", "value": "true"}]}
    content = {"kind": "DNSEndpoint", "spec": {"endpoints": [entry, asked]}}
    done = imported(tmp_path, content, "--domain=example.com", "--provider=route53")

    assert list(done.specs) == [("a", "CNAME"), ("b", "A")]
    assert done.answer["notes"] == [
        "1 CNAME to AWS services: if Route 53 has aliases there, import its listing instead"
    ]


def test_a_short_ttl_that_octodns_would_raise_at_cloudflare_is_named(tmp_path: Path) -> None:
    done = imported(
        tmp_path, "a: {type: A, ttl: 60, value: 192.0.2.1}", "--domain=example.com", "--provider=cloudflare"
    )

    assert done.specs["a", "A"]["ttl"] == CLOUDFLARE_TTLS[0]
    assert "octoDNS raises TTLs to 120 at Cloudflare" in done.said


@pytest.mark.parametrize("provider", ["aws", "cloudflare/v2", "a/b/c"])
def test_a_wrong_provider_is_refused(provider: str, tmp_path: Path) -> None:
    assert imported(tmp_path, EXPORT, f"--provider={provider}").said.startswith(f"error: --provider {provider}: ")


@pytest.mark.parametrize(("provider", "ttl"), [("route53", 1), ("rfc2136", 1), ("cloudflare", 60)])
def test_ttl_zero_becomes_the_lowest_that_the_provider_takes(provider: str, ttl: int, tmp_path: Path) -> None:
    done = imported(tmp_path, "$ORIGIN example.com.\nwww 0 IN A 192.0.2.1\n", f"--provider={provider}", name="zone")

    assert done.specs == {("www", "A"): {"ttl": ttl, "a": {"addresses": ["192.0.2.1"]}}}
    assert done.changed["www", "A"].startswith(f"its TTL 0 becomes {ttl}")


@pytest.mark.parametrize("option", ["--adopt", "--no-adopt"])
def test_the_summary_names_no_adopt_if_the_record_sets_adopt(option: str, tmp_path: Path) -> None:
    done = imported(tmp_path, "$ORIGIN example.com.\nwww 60 IN A 192.0.2.1\n", option, name="zone")

    assert (done.status, "--no-adopt" in done.said) == (0, option == "--adopt")
