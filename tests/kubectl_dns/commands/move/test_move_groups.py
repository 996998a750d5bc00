"""`move` keeps a group together, and refuses before it touches anything."""

import pytest

from kubectl_dns.client.cluster import Document
from tests.apiserver.manifests import changed
from tests.apiserver.program import condition
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.commands.explain.records import BLUE, DELEGATION, GREEN
from tests.kubectl_dns.commands.move.clusters import ADOPTION, cluster_with, move
from tests.kubectl_dns.exported import LIVE
from tests.kubectl_dns.memory_cluster import SHARED_CLASS


def test_a_group_moves_whole_and_keeps_its_identifiers(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = cluster_with(monkeypatch, BLUE, GREEN)

    assert move("--group").status == 0
    assert cluster.writes[:2] == ["POST dns/blue", "POST dns/green"]
    assert [one["spec"] for key, one in cluster.objects.items() if key[0] == "recordsets"] == [
        BLUE["spec"],
        GREEN["spec"],
    ]


def test_an_interrupted_move_of_a_group_goes_on(monkeypatch: pytest.MonkeyPatch) -> None:
    copies = [
        changed(one, metadata__namespace="dns", spec__adoption={"enabled": True}, status={}) for one in (BLUE, GREEN)
    ]
    cluster = cluster_with(monkeypatch, GREEN, *copies)

    assert move("--group").status == 0
    assert cluster.writes == ["PATCH team-a/green", "DELETE team-a/green", "PATCH dns/blue", "PATCH dns/green"]


def test_the_script_deletes_all_members_before_it_waits(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = cluster_with(monkeypatch, BLUE, GREEN)
    verbs = [line.split()[1] for line in move("--group", "--dry-run").out.splitlines() if line.startswith("kubectl")]

    assert (verbs, cluster.writes) == (["create"] * 2 + ["annotate", "delete"] * 2 + ["wait", "patch"] * 2, [])


@pytest.mark.parametrize(
    ("objects", "options", "said"),
    [
        ([BLUE, GREEN], [], "To move it together with green, add --group."),
        ([BLUE, changed(GREEN, status__conditions=LIVE[:1])], ["--group"], "RecordSet team-a/green is not live"),
        ([changed(BLUE, metadata__labels={"app.kubernetes.io/managed-by": "dnsapi-sources"})], [], "made by a source"),
        (
            [
                changed(
                    BLUE, metadata__labels={"acme.dns.appthrust.io/challenge": "true"}, spec__txt={"values": ["t" * 43]}
                )
            ],
            [],
            "Move the Certificate",
        ),
        ([BLUE, SHARED_CLASS], [], f"{ADOPTION}=true"),
        (
            [changed(DELEGATION, metadata__name="blue", spec__ns__fromZone={"name": "c"})],
            ["--to=b"],
            "spec.ns.fromZone",
        ),
    ],
)
def test_a_move_that_cannot_end_well_touches_nothing(
    objects: list[Document], options: list[str], said: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = cluster_with(monkeypatch, *objects)
    done = move(*options)

    assert (done.status, said in done.err, cluster.writes) == (2, True, [])


def test_in_a_shared_zone_the_owner_can_permit_a_move(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = cluster_with(monkeypatch, BLUE, SHARED_CLASS)
    cluster.objects["zones", "dns", "public"]["metadata"]["annotations"][ADOPTION] = "true"

    assert move().status == 0


def test_a_tag_that_only_the_provider_shows_ends_the_wait(monkeypatch: pytest.MonkeyPatch) -> None:
    released = f'To adopt it, the Zone needs the annotation {ADOPTION}: "true", in one cluster at a time.'
    refused = condition("Programmed", "False", "ProviderConflict", released)
    cluster_with(monkeypatch, BLUE, conditions=[LIVE[0], refused])
    done = move()

    assert (done.status, "The record stays in DNS. Set the annotation" in done.err) == (1, True)


def test_a_moved_delegation_follows_the_same_child(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = cluster_with(monkeypatch, changed(DELEGATION, spec__ns__fromZone={"name": "child"}))

    assert move(name="delegation").status == 0
    moved = cluster.objects["recordsets", "dns", "delegation"]
    assert moved["spec"]["ns"] == {"fromZone": {"namespace": "team-a", "name": "child"}}


def test_a_move_keeps_an_unknown_field_of_the_zone_reference(monkeypatch: pytest.MonkeyPatch) -> None:
    before = changed(BLUE, spec__zoneRef__later="later")
    cluster = cluster_with(monkeypatch, before)

    assert move().status == 0
    assert cluster.objects["recordsets", "dns", "blue"]["spec"]["zoneRef"] == before["spec"]["zoneRef"]


@pytest.mark.parametrize("kept", [{"note": "a: b"}, {"dns.appthrust.io/deletion-policy": "Retain"}])
def test_labels_and_annotations_move_along_and_none_is_added(
    kept: dict[str, str], monkeypatch: pytest.MonkeyPatch
) -> None:
    annotations = kept | {"kubectl.kubernetes.io/last-applied-configuration": "{}"}
    cluster = cluster_with(monkeypatch, changed(BLUE, metadata__labels={"a": "b"}, metadata__annotations=annotations))

    assert move().status == 0
    moved = cluster.objects["recordsets", "dns", "blue"]["metadata"]
    assert (moved["labels"], moved["annotations"]) == ({"a": "b"}, kept)


@pytest.mark.parametrize("name", ["rset/blue", "team-a/blue", "WWW.example.com."])
def test_a_record_set_is_named_as_people_type_it(name: str, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = cluster_with(monkeypatch, BLUE)

    assert called("move", name, "-n", "team-a", "--to", "dns").status == 0
    assert ("recordsets", "dns", "blue") in cluster.objects


def test_what_a_deleted_pipeline_left_moves_without_its_labels(monkeypatch: pytest.MonkeyPatch) -> None:
    labels = {"app.kubernetes.io/managed-by": "dnsapi-sources", "sources.dns.appthrust.io/orphaned": "true", "a": "b"}
    cluster = cluster_with(monkeypatch, changed(BLUE, metadata__labels=labels))

    assert move().status == 0
    assert cluster.objects["recordsets", "dns", "blue"]["metadata"]["labels"] == {"a": "b"}
