"""The filters on the page on upgrades find the records that the upgrade changes, in what 0.9.0 prints and stores."""

import json
import re
import subprocess

import pytest

from e2e.kube import Document
from e2e.pages import commands, section
from libdnsapi.sources.objects.targets import is_private
from tests.docs.pages import ROOT

PAGE = ROOT / "docs" / "how-to" / "upgrade.md"
STEPS = "Find the records that will change"
RECORDS = """\
NAME                    TYPE    TTL   VALUE                                            OWNER         STATE   PROBLEM
both.apps.example.com   A       300   10.1.2.3, 192.0.2.1                              team-a/both   Live
elb.apps.example.com    A             ALIAS internal-a-1.us-east-1.elb.amazonaws.com   team-a/elb    Live
eu.apps.example.com     CNAME   300   a-1.eusc-de-east-1.elb.amazonaws.eu              team-a/eu     Live
pub.apps.example.com    A       300   172.32.0.1, 192.0.2.1                            team-a/pub    Live
v6.apps.example.com     AAAA    300   2001:db8::1, fd00::1                             team-a/v6     Live
tun.cf.example          CNAME   300   0a1b.cfargotunnel.com                            team-a/tun    Live
"""
"""From `records --all-namespaces --output wide` of 0.9.0, with shorter owners."""
TARGETS = (
    "10.0.0.1 110.0.0.1 192.168.0.1 192.169.0.1 169.254.0.1 172.15.0.1 172.16.0.1 172.31.0.1 172.32.0.1 100.63.0.1 "
    "100.64.0.1 100.127.0.1 100.128.0.1 192.0.2.10 fc00::1 fe80::1 2001:db8::fd00:1 lb.internal lb.local lb.home.arpa "
    "lb.internal.example.net internal-a.us-east-1.elb.amazonaws.com a.us-east-1.elb.amazonaws.com"
)


def run_filter(word: str, printed: str) -> list[str]:
    """Type the page's command that has this word, with a kubectl that prints this text. Return the lines."""
    (command,) = (line for line in commands(PAGE, STEPS) if word in line)
    done = subprocess.run(  # noqa: S603 — a line of our own page
        ["bash", "-c", f"kubectl() {{ cat; }}; {command}"],  # noqa: S607 — the reader's shell
        input=printed,
        capture_output=True,
        text=True,
        check=True,
    )
    return done.stdout.splitlines()


def list_objects(*objects: Document) -> str:
    return json.dumps({"items": objects})


def make_annotated(kind: str, name: str, annotation: str) -> Document:
    return {"kind": kind, "metadata": {"namespace": "team-a", "name": name, "annotations": {annotation: "1"}}}


def make_dns_endpoint(name: str, *properties: str) -> Document:
    entry = {"providerSpecific": [{"name": property_, "value": "true"} for property_ in properties]}
    return {"metadata": {"namespace": "team-a", "name": name}, "spec": {"endpoints": [{}, entry]}}


def test_each_step_begins_with_whom_it_concerns() -> None:
    steps = re.findall(r"^\d+\. (.*)", section(PAGE.read_text(), STEPS), re.MULTILINE)

    assert steps
    assert [step for step in steps if not step.startswith("**Only if you ")] == []


@pytest.mark.parametrize(
    ("word", "found"), [("internal-", ["both", "elb", "v6"]), ("cfargotunnel", ["tun"]), ("amazonaws.eu", ["eu"])]
)
def test_a_filter_finds_its_records(word: str, found: list[str]) -> None:
    assert [line.partition(".")[0] for line in run_filter(word, RECORDS)] == found


def test_the_filter_and_the_sources_agree_on_private_targets() -> None:
    targets = TARGETS.split()
    listed = "".join(f"www.example.com   A   300   {target}   team-a/www   Live\n" for target in targets)

    assert [line.split()[3] for line in run_filter("internal-", listed)] == list(filter(is_private, targets))


def test_the_parents_whose_routes_inherit_a_setting_are_found() -> None:
    listed = list_objects(
        make_annotated("Gateway", "short", "external-dns.alpha.kubernetes.io/ttl"),
        make_annotated("ListenerSet", "proxied", "external-dns.kubernetes.io/cloudflare-proxied"),
        make_annotated("Gateway", "targeted", "external-dns.kubernetes.io/target"),
        make_annotated("HTTPRoute", "route", "external-dns.kubernetes.io/ttl"),
        {"kind": "Gateway", "metadata": {"namespace": "team-a", "name": "plain"}},
    )

    assert run_filter("gateway-api", listed) == ["team-a/short", "team-a/proxied"]


def test_only_the_exclusions_of_managed_pipelines_are_listed() -> None:
    listed = list_objects(
        {"spec": {"domainFilter": {"exclude": ["corp.example.com"]}}},
        {"spec": {"domainFilter": {"exclude": ["corp.example.net"]}, "zones": {"refs": []}}},
        {"spec": {"type": "aws"}},
    )

    assert run_filter("clusterdnsproviders", listed) == ["corp.example.com"]


def test_only_properties_that_had_no_effect_are_found() -> None:
    listed = list_objects(
        make_dns_endpoint("newer", "cloudflare/proxied"),
        make_dns_endpoint("prefixed", "my.example/cloudflare-proxied"),
        make_dns_endpoint("older", "external-dns.alpha.kubernetes.io/cloudflare-proxied"),
        make_dns_endpoint("plain"),
    )

    assert run_filter("dnsendpoints", listed) == ["team-a/newer", "team-a/prefixed"]
