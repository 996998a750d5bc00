"""What the state of dnsapi in the cluster changes."""

from collections.abc import Sequence
from pathlib import Path

import pytest
import yaml

from kubectl_dns.commands.migrate.external_dns import chart_values, target
from kubectl_dns.commands.migrate.external_dns.drafting import drafted
from kubectl_dns.commands.migrate.external_dns.notes import SettingOutcome
from kubectl_dns.commands.migrate.external_dns.reading.search import find_in_files
from kubectl_dns.commands.migrate.external_dns.request import Request
from kubectl_dns.objects.models import Zone
from kubectl_dns.objects.pipelines import ClusterDNSProvider
from kubectl_dns.shared.installation.kinds import Pod
from kubectl_dns.terminal.errors import CommandError
from libdnsapi.api.meta import ResourceType
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.migrate.external_dns.installations import AWS, deployment, with_sidecar
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.kinds import INSTALLED
from tests.kubectl_dns.connection.stores import DictionaryStore


def connect_without_rights(schema: str, served: Sequence[ResourceType] = INSTALLED) -> Connection:
    cluster = Connection(DictionaryStore(), rights=[], served=served)
    cluster.schema = schema
    return cluster


def test_an_older_crd_stops_the_translation_also_for_a_user_without_rights() -> None:
    with pytest.raises(CommandError) as told:
        target.look(connect_without_rights('{"adoption": {}}'))

    assert (told.value.code, told.value.hints[0]) == (1, "The CRD of ClusterDNSProvider has no spec.takeOver.")


def test_what_may_not_be_listed_is_named() -> None:
    assert (
        "You may not list pods, so they were not checked"
        in target.look(connect_without_rights('{"takeOver": {}}')).unchecked
    )


def test_a_cluster_without_dnsapi_has_no_upgrade_to_wait_for() -> None:
    assert not target.look(connect_without_rights("", ())).is_installed


def test_without_a_cluster_a_file_is_translated_and_the_report_says_what_was_not_checked(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    (file := tmp_path / "in.yaml").write_text(yaml.safe_dump(deployment(*AWS)))
    done = called("migrate", "external-dns", "-f", file)

    assert (done.status, yaml.safe_load(done.out)["spec"]["type"]) == (0, "aws")
    assert "No cluster was asked, so this was not checked: that dnsapi's upgrade has finished" in done.err


def running(*arguments: str) -> target.Target:
    metadata = {"labels": {"app.kubernetes.io/component": "sources"}}
    return target.Target(pods=[Pod.read({"metadata": metadata, "spec": {"containers": [{"args": [*arguments]}]}})])


OTHER = target.Target(
    pipelines=[ClusterDNSProvider.read({"metadata": {"name": "other"}, "spec": {"sources": ["ingress"]}})]
)


@pytest.mark.parametrize(
    ("arguments", "installed", "is_wider"),
    [
        ((), running("--fqdn-template={{.Name}}.a.example"), True),
        (("--fqdn-template={{.Name}}.a.example",), running("--fqdn-template={{.Name}}.a.example"), False),
        (("--fqdn-template={{.Name}}.a.example",), OTHER, True),
        ((), OTHER, False),
        ((), running("--combine-fqdn-annotation"), True),
        ((), running("--no-combine-fqdn-annotation"), False),
    ],
)
def test_a_template_that_would_also_hold_for_others_is_a_warning(
    arguments: tuple[str, ...], installed: target.Target, is_wider: bool
) -> None:
    drafts = drafted(find_in_files([deployment(*AWS, *arguments)], None, Request()), Request(), installed)
    chart_values.joined(drafts, installed)

    assert drafts[0].has(SettingOutcome.WIDER) is is_wider


def zone(name: str) -> Zone:
    spec = {"domainName": "example.com", "provider": {"name": "route53.dns.appthrust.io"}}
    status = {"visibility": "Private"} if name.startswith("private") else {}
    return Zone.read({"metadata": {"namespace": "dns", "name": name}, "spec": spec, "status": status})


@pytest.mark.parametrize(
    ("zone_type", "existing", "named", "outcome", "words"),
    [
        ("private", "public", False, None, ""),
        ("public", "private", False, None, ""),
        ("private", "public private", False, SettingOutcome.REFUSED, "Add --zone dns/private. "),
        ("", "public private", False, SettingOutcome.REFUSED, "Add --zone dns/public --zone dns/private. "),
        ("", "public private", True, None, ""),
        ("", "public", True, SettingOutcome.REMARK, "One that has no Zone here gets no more updates"),
        ("public", "private", True, SettingOutcome.REFUSED, "this Zone is private, and --aws-zone-type excludes it"),
        ("private", "private-a private-b", True, SettingOutcome.REFUSED, "Translate once for each"),
    ],
)
def test_existing_zones_count_only_if_external_dns_served_their_type(
    zone_type: str, existing: str, outcome: SettingOutcome | None, words: str, *, named: bool
) -> None:
    request = Request(zones=tuple(f"dns/{name}" for name in existing.split() if named))
    installed = target.Target(is_installed=True, zones=[zone(name) for name in existing.split()])
    (draft,) = drafted(
        find_in_files([deployment(*AWS, f"--aws-zone-type={zone_type}")], None, request), request, installed
    )

    assert draft.has(SettingOutcome.REFUSED) == (outcome is SettingOutcome.REFUSED)
    assert outcome is None or any(one.outcome is outcome and words in one.text for one in draft.notes)


@pytest.mark.parametrize(
    ("flags", "is_found"),
    [
        ("--domain-filter=k8s.example.com", False),
        ("--domain-filter=k8s.example.com --aws-zone-match-parent", True),
        ("--domain-filter=k8s.example.org --aws-zone-match-parent", False),
        ("--regex-domain-filter=^k8s --aws-zone-match-parent", True),
    ],
)
def test_an_existing_zone_above_the_domains_counts_if_parents_match(flags: str, *, is_found: bool) -> None:
    found = find_in_files([deployment(*AWS, *flags.split())], None, Request())
    (draft,) = drafted(found, Request(), target.Target(is_installed=True, zones=[zone("public")]))

    assert any("Add --zone dns/public" in one.text for one in draft.notes) == is_found


@pytest.mark.parametrize(("lease", "is_named"), [("dnsapi-bridge-external-dns", True), ("dnsapi-bridge-other", False)])
def test_an_instance_that_the_values_would_change_is_named(lease: str, is_named: bool) -> None:
    request, installed = Request(witnesses=["example.com=@/A"]), target.Target(leases=[lease])
    drafts = drafted(find_in_files([with_sidecar()], None, request), request, installed)
    chart_values.joined(drafts, installed)

    assert ("the instance external-dns" in [one.subject for one in drafts[0].notes]) is is_named


def test_a_bridged_zone_that_exists_gets_no_second_one() -> None:
    spec = {"domainName": "example.com", "provider": {"name": "bridge.dns.appthrust.io"}}
    installed = target.Target(zones=[Zone.read({"metadata": {"namespace": "dns", "name": "home"}, "spec": spec})])
    requests = [Request(witnesses=[f"{domain}=@/A"]) for domain in ("example.com", "example.org")]
    drafts = [drafted(find_in_files([with_sidecar()], None, one), one, installed)[0] for one in requests]

    assert [one.has(SettingOutcome.REFUSED) for one in drafts] == [True, False]
