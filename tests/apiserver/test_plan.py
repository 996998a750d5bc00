"""`kubectl dns plan` on a real API server with the webhook, by an account that can try changes and make none."""

from collections.abc import Iterator
from functools import partial
from pathlib import Path

import pytest
import yaml

from e2e.controlplane import ControlPlane
from e2e.kube import Document, Kube, KubeError
from e2e.polling import eventually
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
