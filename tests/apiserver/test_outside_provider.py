"""`release`, `check` and `plan` on a real API server, with the outside provider of `examples/provider`."""

from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest
import yaml

from e2e.controlplane import ControlPlane
from e2e.kube import Document, Kube, load_documents
from e2e.polling import eventually
from e2e.stack import installation
from libdnsapi.api.names import API_VERSION
from tests.apiserver.definitions import install
from tests.apiserver.emptying import empty
from tests.apiserver.manifests import changed
from tests.apiserver.program import Program, condition, needs_kubectl, tell

pytestmark = pytest.mark.apiserver
ROOT = Path(__file__).parents[2]
DEFINITION, PROVIDER = load_documents((ROOT / "examples/provider/definitions.yaml").read_text())
_, FOLDER, CLASS, ZONE, RECORD_SET = load_documents((ROOT / "examples/provider/zone.yaml").read_text())
GROUP, NAMESPACE = "zonefiles.example.com", "zonefiles"
FOREIGN = ["backup.example.org/in-use", f"{GROUP}/backup"]
UNIT: Document = {
    "apiVersion": API_VERSION,
    "kind": "ZoneUnit",
    "metadata": ZONE["metadata"],
    "spec": {
        "provider": ZONE["spec"]["provider"],
        "zone": {
            "ref": {**ZONE["metadata"]},
            "domainName": "files.example",
            "zoneClassRef": CLASS["metadata"],
        },
    },
}
FINALIZED = ((UNIT, f"{GROUP}/zoneunit-finalizer"), (CLASS, f"{GROUP}/in-use"), (FOLDER, f"{GROUP}/in-use"))
LEASE = ("coordination.k8s.io/v1", "Lease")


@pytest.fixture(scope="module")
def definitions(kube: Kube) -> Iterator[None]:
    needs_kubectl()
    install(kube, namespaces=(NAMESPACE,))
    installation.definitions(kube, [DEFINITION])
    yield
    empty(kube)
    kube.delete(DEFINITION["apiVersion"], DEFINITION["kind"], "", DEFINITION["metadata"]["name"])


@pytest.fixture
def dns(definitions: None, kube: Kube, kubeconfig: Path) -> Iterator[Program]:
    """The Provider and its objects, with its finalizers and with some of others."""
    del definitions
    kube.apply(PROVIDER)
    for document, finalizer in FINALIZED:
        kube.apply(changed(document, metadata__finalizers=[finalizer, *FOREIGN]))
    yield Program(kubeconfig)
    empty(kube)
    for lease in kube.list(*LEASE, NAMESPACE):
        kube.delete(*LEASE, NAMESPACE, lease["metadata"]["name"])


def stored(kube: Kube, document: Document) -> Document:
    return kube.get(document["apiVersion"], document["kind"], NAMESPACE, document["metadata"]["name"])


def finalizers(kube: Kube) -> list[list[str]]:
    return [stored(kube, document)["metadata"]["finalizers"] for document, _ in FINALIZED]


def limited(control_plane: ControlPlane, kube: Kube, folder: Path, *resources: str) -> Program:
    """Return the program for an account that may list and patch only these kinds of ours, and leases."""
    api, metadata = "rbac.authorization.k8s.io/v1", {"name": "limited"}
    groups = ["dns.appthrust.io", "coordination.k8s.io"]
    rules = [{"apiGroups": groups, "resources": [*resources, "leases"], "verbs": ["list", "patch"]}]
    subject = {"kind": "ServiceAccount", "namespace": NAMESPACE, "name": "limited"}
    role = {"kind": "ClusterRole", "name": "limited", "apiGroup": "rbac.authorization.k8s.io"}
    kube.apply({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {**metadata, "namespace": NAMESPACE}})
    kube.apply({"apiVersion": api, "kind": "ClusterRole", "metadata": metadata, "rules": rules})
    binding = {"apiVersion": api, "kind": "ClusterRoleBinding", "metadata": metadata}
    kube.apply({**binding, "subjects": [subject], "roleRef": role})
    path = control_plane.kubeconfig_for(NAMESPACE, "limited", folder / "kubeconfig")
    account = Kube(path)
    eventually(lambda: account.list(API_VERSION, "ZoneClass"), what="the role is in force")
    account.close()
    return Program(path)


@pytest.mark.parametrize("installed", [True, False], ids=["with its Provider", "after its Provider is uninstalled"])
def test_release_removes_the_finalizers_of_the_provider_and_no_others(
    dns: Program, kube: Kube, installed: bool
) -> None:
    if not installed:
        kube.delete(API_VERSION, "Provider", "", GROUP)
    done = dns("release", "--namespace", NAMESPACE, "--yes")

    assert (done.status, done.out.splitlines()[-1]) == (0, "Released 3 objects."), done.err
    assert finalizers(kube) == [FOREIGN] * 3
    assert "the finalizer backup.example.org/in-use stays" in done.err


def test_release_does_what_its_rights_allow_and_names_the_kind_that_is_left(
    dns: Program, control_plane: ControlPlane, kube: Kube, tmp_path: Path
) -> None:
    kinds = ("recordsets", "zones", "zoneunitslices", "zoneunits", "zoneclasses")
    done = limited(control_plane, kube, tmp_path, *kinds)("release", "--all-namespaces", "--yes")
    partly = finalizers(kube)
    rest = dns("release", "--all-namespaces", "--yes")

    assert done.status == 1
    assert f"error: you may not list zonefolders.{GROUP}, so they keep their finalizers" in done.err
    assert "warning: you may not list Providers" in done.err
    assert partly == [FOREIGN, FOREIGN, [f"{GROUP}/in-use", *FOREIGN]]
    assert (rest.status, finalizers(kube)) == (0, [FOREIGN] * 3)


def checked(dns: Program) -> dict[str, Document]:
    done = dns("check", "--no-dns", "--namespace", NAMESPACE, "--output=json")
    return {one["id"]: one for one in done.document["findings"]}


def lease(kube: Kube, name: str, renewed: datetime) -> None:
    spec = {"holderIdentity": "pod", "leaseDurationSeconds": 3600, "renewTime": f"{renewed:%Y-%m-%dT%H:%M:%S.%f}Z"}
    kube.apply(
        {"apiVersion": LEASE[0], "kind": LEASE[1], "metadata": {"namespace": NAMESPACE, "name": name}, "spec": spec}
    )


def test_check_looks_at_the_identities_of_the_provider(dns: Program, kube: Kube) -> None:
    accepted = condition("Accepted", "True", "Accepted")
    tell(kube, stored(kube, FOLDER), conditions=[accepted, condition("Ready", "False", "ProviderAccessDenied")])
    broken = checked(dns)["accounts"]
    tell(kube, stored(kube, FOLDER), conditions=[condition("Ready", "True", "Ready")])
    mended = checked(dns)["accounts"]

    assert (broken["result"], broken["page"]) == ("fail", "troubleshooting.md")
    assert broken["message"] == "1 of 1 are not ready: zonefiles/public ProviderAccessDenied"
    assert (mended["result"], mended["message"]) == ("ok", "1 of 1 are ready")


def test_check_looks_for_the_controllers_of_the_installed_providers_only(dns: Program, kube: Kube) -> None:
    absent = checked(dns)
    lease(kube, "dnsapi-zonefiles", datetime(2020, 1, 1, tzinfo=UTC))
    ended = checked(dns)
    lease(kube, "dnsapi-zonefiles", datetime.now(UTC))
    running = checked(dns)

    assert [one["dnsapi-zonefiles"]["result"] for one in (absent, ended, running)] == ["unknown", "fail", "ok"]
    assert "dnsapi-route53" not in running


def test_check_misses_a_built_in_controller_only_if_a_class_needs_it(dns: Program, kube: Kube) -> None:
    kube.apply(yaml.safe_load((ROOT / "charts/dnsapi/charts/cloudflare/files/provider.yaml").read_text()))
    unused = checked(dns)["dnsapi-cloudflare"]
    kube.apply(changed(CLASS, metadata__name="other", spec__provider__name="cloudflare.dns.appthrust.io"))
    needed = checked(dns)["dnsapi-cloudflare"]

    assert unused["result"] == "info"
    assert (needed["result"], needed["page"]) == ("fail", "alerts.md#dnsapicloudflareabsent")


def test_check_fails_without_any_provider(dns: Program, kube: Kube) -> None:
    kube.delete(API_VERSION, "Provider", "", GROUP)

    assert checked(dns)["providers"]["result"] == "fail"


def test_check_names_the_identity_kind_that_may_not_be_read(
    dns: Program, control_plane: ControlPlane, kube: Kube, tmp_path: Path
) -> None:
    del dns
    found = checked(limited(control_plane, kube, tmp_path, "providers", "zoneclasses"))["accounts"]

    assert (found["result"], found["message"]) == ("unknown", "you may not list ZoneFolder")


def test_plan_follows_the_rules_of_the_provider_for_types_at_one_name(dns: Program, kube: Kube) -> None:
    rules = {
        "disableValidations": [{"name": "forbid-cname-coexistence", "when": "other.type == 'TXT'"}],
        "validationRules": [{"rule": "self.ttl == other.ttl", "message": "one TTL for a name"}],
    }
    kube.apply(changed(PROVIDER, spec__versions=[{**PROVIDER["spec"]["versions"][0], "zoneUnit": rules}]))
    plain = {name: value for name, value in RECORD_SET["spec"].items() if name != "a"}
    text = {**plain, "type": "TXT", "txt": {"values": ["x"]}}
    specs = {
        "alias": {**plain, "name": "alias", "type": "CNAME", "cname": {"target": "other.example"}},
        "alias-text": {**text, "name": "alias"},
        "www": RECORD_SET["spec"],
        "www-text": {**text, "ttl": 60},
    }
    manifests = [ZONE, *(changed(RECORD_SET, metadata__name=name, spec=spec) for name, spec in specs.items())]
    done = dns("plan", "--filename=-", "--output=json", given=yaml.safe_dump_all(manifests))

    assert [one["object"]["name"] for one in done.document["changes"] if one["verdict"] != "accepted"] == ["www-text"]
