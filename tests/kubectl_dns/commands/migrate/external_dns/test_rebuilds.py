"""`migrate` says that a rebuild needs a command, and `--rebuildable` makes that unnecessary."""

import json
import re
from pathlib import Path

import pytest

from kubectl_dns.commands.migrate.external_dns import report
from kubectl_dns.commands.migrate.external_dns.drafting import drafted
from kubectl_dns.commands.migrate.external_dns.reading.search import find_in_files
from kubectl_dns.commands.migrate.external_dns.rebuilds import derive_group
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.commands.migrate.external_dns.target import Target
from kubectl_dns.objects.models import Zone
from kubectl_dns.shared.installation.kinds import Pod
from libdnsapi.api.dns.fields.active_passive import ActivePassive
from libdnsapi.api.externaldns.dnsprovider import pipeline_name, short_hash
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.source_metadata.names import PIPELINE_LABEL
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.migrate.external_dns.installations import (
    AWS,
    BASES,
    CLOUDFLARE,
    WEBHOOK,
    WITNESS,
    Document,
    deployment,
    translated,
)

OWNER = "--txt-owner-id=home"
FIELD = {"group": "home", "activation": "Automatic"}
LOSS = "a rebuilt cluster: ExternalDNS takes its records back by itself"


def build_zone(field: Document | None, labels: dict[str, str] | None = None) -> Zone:
    spec = {"domainName": "example.com", "provider": {"name": "route53.dns.appthrust.io"}, "activePassive": field}
    return Zone.read({"metadata": {"namespace": "dns", "name": "main", "labels": labels or {}}, "spec": spec})


def report_in(installed: Target, request: Request) -> str:
    drafts = drafted(find_in_files([deployment(*AWS, OWNER)], None, request), request, installed)
    return " ".join(" ".join(report.lines(drafts, {}, [])).split())


@pytest.mark.parametrize("provider", [name for name in BASES if name != "webhook"])
def test_the_option_adds_only_the_field_and_admission_accepts_it(provider: str, tmp_path: Path) -> None:
    plain = translated(deployment(*BASES[provider], OWNER))
    assert LOSS in plain.report
    assert "add --rebuildable" in plain.report
    assert "clusterName" not in plain.report

    done = translated(deployment(*BASES[provider], OWNER), options="--rebuildable")
    assert (done.status, done.spec, done.values) == (0, plain.spec | {"activePassive": FIELD}, plain.values)
    assert LOSS not in done.report
    assert "--set-string global.clusterName=NAME" in done.report
    assert "the same cluster name takes the names" in done.report
    assert "That includes a test copy" in done.report
    assert "spec.activePassive.group" not in done.report

    (manifests := tmp_path / "pipeline.yaml").write_text(done.out)
    assert called("plan", "--offline", "--filename", str(manifests)).status == 0


def test_each_owner_id_gets_a_valid_group_of_its_own() -> None:
    cluster = "arn:aws:eks:eu-central-1:123456789012:cluster/production-"
    owners = ["a-b", "A-b", "a_b", "a.b", "-a-b", "/hostedzone/Z1", "_", "ü", "x" * 48, f"{cluster}1", f"{cluster}2"]
    groups = [ActivePassive(group=derive_group(owner)).group for owner in owners]

    assert len(set(groups)) == len(owners)
    assert groups[0] == "a-b"


@pytest.mark.parametrize("owner", [(), ("--txt-owner-id=default",)])
def test_the_default_owner_id_gets_a_warning(owner: tuple[str, ...]) -> None:
    done = translated(deployment(*AWS, *owner), options="--rebuildable")

    assert (done.status, done.spec["activePassive"]["group"]) == (0, "default")
    assert "WARNING: external-dns could publish less than ExternalDNS: see spec.activePassive.group" in done.report


def test_the_bridge_is_told_to_take_over() -> None:
    plain = translated(deployment(*WEBHOOK), options=WITNESS)
    assert LOSS in plain.report
    assert "--rebuildable" not in plain.report

    done = translated(deployment(*WEBHOOK), options=f"{WITNESS} --rebuildable")
    assert (done.status, done.out) == (1, "")
    assert "--rebuildable: is not for the provider bridge" in done.report


def test_of_two_pipelines_with_the_same_zones_only_their_maker_has_the_field() -> None:
    done = translated(*(deployment(*CLOUDFLARE, OWNER, name=name) for name in "ab"), options="--rebuildable")

    assert [pipeline["spec"].get("activePassive") for pipeline in done.pipelines] == [FIELD, None]


def test_the_next_call_keeps_the_option() -> None:
    done = translated(deployment("--provider=aws", "--source=ingress"), options="--rebuildable")

    assert "--rebuildable" in done.report.partition("and run:")[2]


def test_a_cluster_that_has_a_name_keeps_it() -> None:
    metadata = {"labels": {"app.kubernetes.io/component": "cloudflare"}}
    pod = Pod.read({"metadata": metadata, "spec": {"containers": [{"args": ["--cluster-name=lab"]}]}})

    assert "clusterName" not in report_in(Target(pods=[pod]), Request(rebuildable=True))


def test_an_existing_zone_gets_the_field_from_its_owner() -> None:
    request = Request(zones=["dns/main"], rebuildable=True)
    text = report_in(Target(is_installed=True, zones=[build_zone(None)]), request)
    (field,) = re.findall(r"dns/main: .*? After the switch, set spec.activePassive to (\{.*?\})", text)
    assert json.loads(field) == FIELD

    prepared = Target(is_installed=True, zones=[build_zone(FIELD)])
    assert "activePassive" not in report_in(prepared, request)
    assert LOSS not in report_in(prepared, Request(zones=["dns/main"]))


@pytest.mark.parametrize(("field", "is_refused"), [(None, True), (FIELD, False)])
def test_the_zones_of_an_earlier_preview_must_have_the_field(field: Document | None, *, is_refused: bool) -> None:
    labels = {PIPELINE_LABEL: short_hash(pipeline_name(ObjectKey("", "external-dns")))}
    installed = Target(is_installed=True, zones=[build_zone(field, labels)])

    assert ("Abandon that preview first" in report_in(installed, Request(rebuildable=True))) is is_refused
