"""The common output of `undo` fits a screen, and ends with a step that suits the kind of object."""

import contextlib
from pathlib import Path

import pytest

from kubectl_dns.client.cluster import Document
from libdnsapi.api.source_metadata.names import CONTRIBUTORS_ANNOTATION, PIPELINE_ANNOTATION
from tests.kubectl_dns.histories import OLD_ZONE, RecordedCluster, a, live, page, ref, write
from tests.kubectl_dns.screen import shown
from tests.kubectl_dns.teams import TeamCluster, deletion, edited, grant

UNDO = ("undo", "www.example.com", "--namespace=team-a")
OF_INGRESS = {PIPELINE_ANNOTATION: "ClusterDNSProvider//main", CONTRIBUTORS_ANNOTATION: "Ingress/team-a/web"}
GENERATED = live(a(2), metadata__annotations=OF_INGRESS)
EDITED_BY_SOURCES = live(a(2), metadata__annotations=OF_INGRESS, metadata__generation=2)
APPLY = "Printed 1 manifest. To undo the change, apply the output: kubectl apply --filename earlier.yaml"
CHANGE_BACK = "apply the earlier version of Ingress team-a/web. The record had 192.0.2.1 (ttl 300)"
APPLY_AGAIN = "DNSEndpoint that asked for it in team-a. The record had 192.0.2.1 (ttl 300)"
CREATION, EDIT = write(1, None, a(1)), write(11, a(1), a(2))
OWNER = {
    "an edited RecordSet": ([page(CREATION, EDIT), live(a(2))], 0, APPLY),
    "a deleted RecordSet": ([page(CREATION, write(11, a(1), None))], 0, APPLY),
    "an edited Ingress": ([page(CREATION, EDIT), GENERATED], 1, CHANGE_BACK),
    "a deleted Ingress": ([page(write(11, a(1), None, recordSet=ref(source="p")))], 1, APPLY_AGAIN),
    "a new Ingress": ([page(write(11, None, a(2))), GENERATED], 1, "is new: remove it from Ingress team-a/web"),
}
TENANT = {
    "an edited RecordSet": ([grant(), edited(live(a(2)), 11, a(1))], 0, APPLY),
    "a deleted RecordSet": ([grant(deletion())], 0, APPLY),
    "an edited Ingress": ([grant(), EDITED_BY_SOURCES], 1, "apply the earlier version of Ingress team-a/web"),
    "a deleted Ingress": ([grant(deletion(recordSetName="www.example.com-a-0123456789abcdef"))], 1, APPLY_AGAIN),
}


def check_undo(folder: Path, status: int, ending: str) -> None:
    """Run `undo > earlier.yaml` in a folder."""
    with contextlib.chdir(folder), Path("earlier.yaml").open("w") as file, contextlib.redirect_stdout(file):
        screen = shown(*UNDO, redirected=True)

    screen.assert_fits(ending)
    assert screen.status == status
    assert "helm" not in screen.text.lower()


@pytest.mark.parametrize(("objects", "status", "ending"), OWNER.values(), ids=OWNER)
def test_an_owner_gets_one_next_step(
    objects: list[Document], status: int, ending: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    RecordedCluster(monkeypatch, OLD_ZONE, *objects)

    check_undo(tmp_path, status, ending)


@pytest.mark.parametrize(("objects", "status", "ending"), TENANT.values(), ids=TENANT)
def test_a_tenant_gets_one_next_step(
    objects: list[Document], status: int, ending: str, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    TeamCluster(monkeypatch, *objects)

    check_undo(tmp_path, status, ending)


def test_a_manifest_on_the_terminal_must_be_saved_first(monkeypatch: pytest.MonkeyPatch) -> None:
    RecordedCluster(monkeypatch, OLD_ZONE, page(CREATION, EDIT), live(a(2)))

    assert shown(*UNDO).text.endswith("save the output as undo.yaml and apply it: kubectl apply --filename undo.yaml")
