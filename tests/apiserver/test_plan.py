"""`kubectl dns plan` on a real API server with the webhook, by an account that can try changes and make none."""

import subprocess
from collections.abc import Callable, Iterator
from functools import partial
from itertools import count, product
from pathlib import Path

import pytest
import yaml

from e2e.controlplane import ControlPlane
from e2e.kube import Document, Kube, KubeError, load_documents
from e2e.polling import eventually
from e2e.stack import installation
from e2e.toolchain import gateway
from libdnsapi.api.names import RECORDSET_FINALIZER
from tests.apiserver.definitions import install
from tests.apiserver.manifests import changed
from tests.apiserver.program import Program, needs_kubectl
from tests.apiserver.webhooks import NAMESPACE, admission, placed
from tests.webhook import objects

pytestmark = pytest.mark.apiserver
ROOT = Path(__file__).parents[2]
TEAM, ACCOUNT = "team-planned", "dns-platform"


@pytest.fixture(scope="module")
def kube_with_zone(control_plane: ControlPlane, kube: Kube, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Kube]:
    """The webhook in force, a Zone that admits the types A and CNAME of one team, and a record set in it."""
    needs_kubectl()
    install(kube, namespaces=(ACCOUNT,))
    kube.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": TEAM, "labels": {"dns": "yes"}}})
    with admission(control_plane, kube, tmp_path_factory.mktemp("webhook")):
        kube.apply(objects.provider())
        zone = placed(objects.zone(spec__zoneClassRef={"name": "public"}))
        for document in (placed(objects.zone_class()), zone, claim("www")):
            eventually(partial(kube.apply, document))
        yield kube


@pytest.fixture(scope="module")
def dns(kube_with_zone: Kube, control_plane: ControlPlane, tmp_path_factory: pytest.TempPathFactory) -> Program:
    """The program with the account of `examples/ci`, which is in force."""
    for document in yaml.safe_load_all((ROOT / "examples/ci/account.yaml").read_text()):
        kube_with_zone.apply(document)
    path = control_plane.kubeconfig_for(ACCOUNT, "dns-plan", tmp_path_factory.mktemp("account") / "kubeconfig")
    account = Kube(path)
    eventually(lambda: refused(account, kube_with_zone), what="the policy is in force")
    account.close()
    return Program(path)


def refused(account: Kube, administrator: Kube) -> bool:
    """Whether the account cannot write in earnest; what it could still write is taken away by another one."""
    try:
        account.create(claim("tried"))
    except KubeError as error:
        return "This account only tries changes" in error.message
    administrator.delete("dns.appthrust.io/v1alpha1", "RecordSet", TEAM, "tried")
    return False


def claim(name: str, **spec: object) -> Document:
    reference = {"namespace": NAMESPACE, "name": "example-com"}
    found: Document = objects.record_set(metadata__namespace=TEAM, metadata__name=name, spec__zoneRef=reference)
    del found["metadata"]["generation"]
    return {**found, "spec": {**found["spec"], "name": name, **spec}}


def test_each_change_is_judged_as_the_server_would(dns: Program, kube_with_zone: Kube) -> None:
    text = {"type": "TXT", "txt": {"values": ["x"]}}
    refused_by_zone = claim("text", **text)
    del refused_by_zone["spec"]["a"]
    manifests = [claim("www", ttl=60), claim("api"), refused_by_zone, claim("typo", tttl=60), claim("huge", ttl=10**30)]
    done = dns("plan", "--filename=-", "--output=json", given=yaml.safe_dump_all(manifests))
    found = {one["object"]["name"]: one for one in done.document["changes"]}

    assert done.status == 1, done.err
    assert {name: (one["action"], one["verdict"]) for name, one in found.items()} == {
        "www": ("change", "accepted"),
        "api": ("create", "accepted"),
        "text": ("create", "refused"),
        "typo": ("create", "refused"),
        "huge": ("create", "refused"),
    }
    assert "RecordSet type is not allowed" in found["text"]["notes"][0]
    assert "tttl" in found["typo"]["notes"][0]
    assert [one["metadata"]["name"] for one in kube_with_zone.list("dns.appthrust.io/v1alpha1", "RecordSet", TEAM)] == [
        "www"
    ]


@pytest.mark.parametrize(
    ("spec", "said"),
    [
        ({"zoneRef": {"name": "example-com"}}, [f"spec.zoneRef: Zone {TEAM}/example-com does not exist"]),
        ({"name": "x1.example.com"}, ["RecordSet name is not allowed", "spec.name is relative to the Zone"]),
        ({"name": "a b", "a": {"addresses": ["192.0.2.1"] * 2}}, ["spec.name: ", "spec.a.addresses[1]: "]),
    ],
)
def test_each_mistake_gets_a_line_with_its_field(dns: Program, spec: Document, said: list[str]) -> None:
    wrong = claim("wrong")
    done = dns("plan", "--filename=-", given=yaml.safe_dump({**wrong, "spec": wrong["spec"] | spec}))
    line, *notes = done.out.splitlines()

    assert (done.status, line[:4]) == (1, "  ! ")
    assert [note.strip()[: len(start)] for note, start in zip(notes, said, strict=True)] == said


def test_a_new_zone_is_judged_by_its_own_rules(dns: Program) -> None:
    name = {"metadata__name": "new", "spec__domainName": "new.example", "spec__zoneClassRef": {"name": "public"}}
    zone = placed(objects.zone(**name))
    reference = {"namespace": NAMESPACE, "name": "new"}
    manifests = [zone, claim("one", zoneRef=reference), claim("x1", zoneRef=reference)]
    done = dns("plan", "--filename=-", "--output=json", given=yaml.safe_dump_all(manifests))
    verdicts = {one["object"]["name"]: one["verdict"] for one in done.document["changes"]}

    assert verdicts == {"new": "accepted", "one": "accepted", "x1": "refused"}


def test_a_new_namespace_is_judged_by_the_labels_that_it_comes_with(dns: Program) -> None:
    labels = {"admitted": {"dns": "yes"}, "stranger": {}}
    namespaces = [
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name, "labels": found}}
        for name, found in labels.items()
    ]
    claims = [
        changed(claim(name), metadata__namespace=namespace)
        for name, namespace in {"one": "admitted", "two": "stranger", "three": "forgotten"}.items()
    ]
    done = dns("plan", "--filename=-", "--output=json", given=yaml.safe_dump_all([*namespaces, *claims]))
    verdicts = {one["object"]["namespace"]: one["verdict"] for one in done.document["changes"]}

    assert verdicts == {"admitted": "accepted", "stranger": "refused", "forgotten": "unknown"}


def test_an_explanation_says_whether_a_free_name_can_be_had(dns: Program) -> None:
    free = dns("explain", "free.example.com", "--namespace", TEAM)
    text = dns("explain", "free.example.com", "txt", "--namespace", TEAM, "--output=json")

    assert free.err.splitlines()[0] == "No RecordSet asks for free.example.com in all namespaces."
    assert free.err.splitlines()[1].startswith(f"Namespace {TEAM} may use this name: ")
    assert "RecordSet type is not allowed" in text.document["offer"]
    assert (free.status, text.status) == (1, 1)


def test_what_has_a_label_and_no_manifest_is_pruned(dns: Program, kube_with_zone: Kube) -> None:
    kube_with_zone.merge_patch(
        "dns.appthrust.io/v1alpha1", "RecordSet", TEAM, "www", {"metadata": {"labels": {"app": "shop"}}}
    )
    done = dns("plan", "--filename=-", "--prune=app=shop", given=yaml.safe_dump(claim("api")))

    assert done.err == "1 to create, 1 to delete, 0 unchanged.\n"


def test_what_is_missing_from_new_manifests_is_deleted(dns: Program, tmp_path: Path) -> None:
    for name, documents in {"old": [claim("www"), claim("never")], "new": [claim("api")]}.items():
        (tmp_path / f"{name}.yaml").write_text(yaml.safe_dump_all(documents))
    arguments = ("plan", "--filename", str(tmp_path / "new.yaml"), "--old", str(tmp_path / "old.yaml"))
    done = dns(*arguments, "--exit-code", "--output=markdown")

    assert done.status == 3, done.err
    assert done.err == "1 to create, 1 to delete, 0 unchanged.\n"
    assert "**Deleted**\n\n- `www" in done.out


def typed(name: str, type_: str, **body: object) -> Document:
    """Return a RecordSet at the name `swap`, in the Zone's own namespace, where all types are allowed."""
    found = changed(claim(name), metadata__namespace=NAMESPACE, spec__name="swap", spec__type=type_)
    return {**found, "spec": {**{key: value for key, value in found["spec"].items() if key != "a"}, **body}}


def test_a_cname_that_replaces_an_address_is_refused_while_another_type_has_the_name(
    dns: Program, kube_with_zone: Kube, tmp_path: Path
) -> None:
    v4, v6 = (
        typed("swap-4", "A", a={"addresses": ["192.0.2.1"]}),
        typed("swap-6", "AAAA", aaaa={"addresses": ["2001:db8::1"]}),
    )
    new = yaml.safe_dump(typed("swap", "CNAME", cname={"target": "other.example"}))

    def planned(*old: Document) -> Document:
        (tmp_path / "old.yaml").write_text(yaml.safe_dump_all(old))
        deleted = [f"--old={tmp_path / 'old.yaml'}"] if old else []
        found: Document = dns("plan", "--filename=-", *deleted, "--output=json", given=new).document["changes"][0]
        return found

    for document in (v4, v6):
        kube_with_zone.apply(changed(document, metadata__finalizers=[RECORDSET_FINALIZER]))
    eventually(planned, lambda found: "swap-4" in "".join(found["notes"]), what="the webhook knows the address")
    blocked, free = planned(v4), planned(v4, v6)

    assert blocked["verdict"] == "refused"
    assert blocked["notes"] == [f"AAAA swap in Zone {NAMESPACE}/example-com belongs to RecordSet {NAMESPACE}/swap-6."]
    assert (free["verdict"], free["notes"]) == ("accepted", [])


def make_ingress(name: str) -> Document:
    backend = {"service": {"name": "web", "port": {"number": 80}}}
    rule = {"host": f"{name}.example.com", "http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": backend}]}}
    metadata = {"namespace": TEAM, "name": name, "annotations": {"external-dns.kubernetes.io/ttl": "60"}}
    return {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": metadata, "spec": {"rules": [rule]}}


def make_service(name: str) -> Document:
    annotations = {"external-dns.kubernetes.io/hostname": f"{name}.example.com"}
    metadata = {"namespace": TEAM, "name": name, "annotations": annotations}
    spec = {"type": "LoadBalancer", "ports": [{"port": 80}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": spec}


def make_route(name: str) -> Document:
    spec = {"parentRefs": [{"name": "public"}], "hostnames": [f"{name}.example.com"]}
    head = {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute"}
    return head | {"metadata": {"namespace": TEAM, "name": name}, "spec": spec}


SLIPS = [
    ("pathType", "pathtype"),
    ("k8s.io/v1", "k8s.io/v1alpha9"),
    ("apiVersion: v1", "apiVersion: v2"),
    (".example.com", ".Example.com"),
    (".example.com", ".example.com."),
    ("name: slip", "name: Slip_"),
    ("rules:", "rule:"),
    ("host:", "hosts:"),
    ("hostnames:", "hostname:"),
    ("parentRefs:", "parentRef:"),
    ("LoadBalancer", "Loadbalancer"),
    ("port: 80", "port: http"),
    ("number: 80", "number: 8080"),
    ("name: public", "name: pubilc"),
    ("'60'", "60"),
    ("annotations:", "annotation:"),
]
"""A text in a manifest, and what somebody types in its place. Some do no harm."""


@pytest.fixture(scope="module")
def gateway_api(kube_with_zone: Kube) -> Iterator[None]:
    definitions = [load_documents(file.read_text())[0] for file in gateway.definition_files()]
    installation.definitions(kube_with_zone, definitions)
    yield
    for definition in definitions:
        kube_with_zone.delete(definition["apiVersion"], definition["kind"], "", definition["metadata"]["name"])


@pytest.mark.usefixtures("gateway_api")
@pytest.mark.parametrize("make", [make_ingress, make_service, make_route])
def test_a_plan_refuses_exactly_the_source_objects_that_kubectl_rejects(
    dns: Program, kube_with_zone: Kube, control_plane: ControlPlane, make: Callable[[str], Document]
) -> None:
    texts = []
    for number, ((right, typed), is_stored) in enumerate(product(SLIPS, (False, True))):
        manifest = make(f"slip{number}")
        if right in (text := yaml.safe_dump(manifest)):
            texts.append(text.replace(right, typed))
            if is_stored:
                kube_with_zone.apply(manifest)

    done = dns("plan", "--filename=-", "--output=json", given="---\n".join(texts))

    refused_by_plan = {line["object"]["name"] for line in done.document["changes"] if not line["name"]}
    rejected = set()
    for text in texts:
        command = ["kubectl", f"--kubeconfig={control_plane.kubeconfig}", "apply", "--dry-run=server", "--filename=-"]
        if subprocess.run(command, input=text, text=True, capture_output=True, check=False).returncode:  # noqa: S603 — our texts
            rejected.add(yaml.safe_load(text)["metadata"]["name"])
    assert refused_by_plan == rejected, done.out
    assert 0 < len(rejected) < len(texts)
    assert "not checked" not in done.err


def test_an_ingress_keeps_the_default_class_that_its_manifest_does_not_name(dns: Program, kube_with_zone: Kube) -> None:
    default = {"name": "planned", "annotations": {"ingressclass.kubernetes.io/is-default-class": "true"}}
    head = {"apiVersion": "networking.k8s.io/v1", "kind": "IngressClass"}
    kube_with_zone.apply(head | {"metadata": default, "spec": {"controller": "example.net/ingress"}})
    manifests = (make_ingress(f"classless{number}") for number in count())

    def create_with_default() -> Document | None:
        manifest = next(manifests)
        return manifest if "ingressClassName" in kube_with_zone.create(manifest)["spec"] else None

    try:
        manifest = eventually(create_with_default)
    finally:
        kube_with_zone.delete(*head.values(), "", "planned")
    zones = {"refs": [{"namespace": NAMESPACE, "name": "example-com"}]}
    pipeline = {"apiVersion": "externaldns.k8s.io/v1alpha1", "kind": "ClusterDNSProvider", "metadata": {"name": "plan"}}
    pipeline["spec"] = {"type": "dns-api", "zones": zones, "ingressClassNames": ["planned"]}

    done = dns("plan", "--filename=-", "--output=json", given=yaml.safe_dump_all([manifest, pipeline]))

    lines = [line for line in done.document["changes"] if line["object"]["name"] == manifest["metadata"]["name"]]
    assert [line["action"] for line in lines] == ["create"], done.out
