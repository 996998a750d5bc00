"""The plugin's connection in memory answers as a real API server does. Both get the same requests."""

from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from functools import partial
from pathlib import Path

import pytest

from e2e.kube import Kube
from e2e.polling import eventually
from kubectl_dns.client.cluster import Cluster, Document, collection, connect
from kubectl_dns.objects import unclaimed_slices
from kubectl_dns.terminal.errors import RequestError
from libdnsapi.ledger.lifecycle import UNCLAIMED_FIELDS
from tests.apiserver.definitions import install
from tests.apiserver.manifests import ABSENT, ITEM, RECORD_SET, ZONE_UNIT_SLICE, changed
from tests.apiserver.program import TENANT, condition, needs_kubectl, tenant
from tests.kubectl_dns.connection.connection import Connection
from tests.kubectl_dns.connection.kinds import BUILT_IN, INSTALLED
from tests.kubectl_dns.connection.rights import Right
from tests.kubectl_dns.connection.stores import DictionaryStore
from tests.kubectl_dns.connection.writes import JSON_PATCH, MERGE_PATCH

TEAM = "team-contract"
HERE = collection("recordsets", TEAM)
WWW = f"{HERE}/www"
EVENTS = collection("events", TEAM, "v1")
TTL = {"spec": {"ttl": 60}}
STATUS = {"status": {"conditions": [condition("Accepted", "True", "Accepted")]}}
OF_THE_SOURCES_CHART = ("dnsendpoints", "DNSEndpoint", True)
STALE = "99"
"""Neither server has an object with this version when the scenarios use it."""


@dataclass(frozen=True)
class Step:
    """A request, and the status that both servers must answer with. 200 stands for any success."""

    status: int
    method: str
    path: str
    body: object = None
    content_type: str = "application/json"


def record_set(name: str = "www", **changes: object) -> Document:
    return changed(RECORD_SET, **{"metadata__name": name, "metadata__namespace": TEAM, **changes})


def create(name: str = "www", **changes: object) -> Step:
    return Step(200, "POST", HERE, record_set(name, **changes))


def create_event(name: str, reason: str, kind: str) -> Step:
    about = {"kind": kind, "namespace": TEAM, "name": "www", "uid": name}
    return Step(200, "POST", EVENTS, {"metadata": {"name": name}, "involvedObject": about, "reason": reason})


def patch(status: int, body: object, path: str = WWW) -> Step:
    return Step(status, "PATCH", path, body, JSON_PATCH if isinstance(body, list) else MERGE_PATCH)


def review_access(verb: str, resource: str, namespace: str) -> Step:
    asked = {"group": "dns.appthrust.io", "verb": verb, "resource": resource, "namespace": namespace}
    path = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"
    return Step(200, "POST", path, {"spec": {"resourceAttributes": asked}})


SCENARIOS = {
    "paths": [
        Step(404, "GET", WWW),
        Step(404, "GET", "/api/v1/namespaces/absent"),
        Step(404, "GET", collection("absents", TEAM)),
        Step(404, "GET", collection("recordsets", TEAM, "dns.appthrust.io/v9")),
        Step(404, "GET", collection("providers", TEAM)),
        Step(404, "GET", "/apis/absent.example"),
        Step(404, "GET", "/apis/absent.example/v1"),
        create(),
        Step(404, "GET", f"{collection('recordsets', '')}/www"),
        Step(404, "GET", f"{WWW}/absent"),
        Step(200, "GET", collection("recordsets", "")),
        Step(200, "GET", collection("recordsets", "absent")),
    ],
    "creations": [
        create(status=STATUS["status"], metadata__generation=7, metadata__labels=None),
        Step(409, "POST", HERE, record_set()),
        Step(422, "POST", HERE, record_set("Not_a_name")),
        Step(400, "POST", HERE, record_set("api", metadata__namespace="default")),
        Step(400, "POST", HERE, record_set("api", kind=ABSENT)),
        Step(500, "POST", HERE, record_set("api", metadata__resourceVersion=STALE)),
        create("api", metadata__namespace=ABSENT),
    ],
    "patches": [
        patch(404, TTL),
        create(),
        patch(409, TTL | {"metadata": {"resourceVersion": STALE}}),
        patch(200, TTL | STATUS),
        patch(200, {"spec": {"ttl": 30}} | STATUS, f"{WWW}/status"),
        patch(200, {"metadata": {"labels": {"a": "b", "c": "d"}}}),
        patch(200, {"metadata": {"labels": {"a": None}}}),
        patch(200, [{"op": "replace", "path": "/spec/ttl", "value": 120}]),
        patch(422, [{"op": "test", "path": "/spec/ttl", "value": 1}]),
        Step(415, "PATCH", WWW, TTL),
        Step(415, "PATCH", WWW, TTL, "application/strategic-merge-patch+json"),
    ],
    "replacements": [
        create(),
        Step(422, "PUT", WWW, record_set()),
        Step(409, "PUT", WWW, record_set(metadata__resourceVersion=STALE)),
        Step(400, "PUT", WWW, record_set("api", metadata__resourceVersion=STALE)),
    ],
    "deletions": [
        Step(404, "DELETE", WWW),
        create(metadata__finalizers=["example.com/a"]),
        Step(409, "DELETE", WWW, {"preconditions": {"uid": "another"}}),
        Step(409, "DELETE", WWW, {"preconditions": {"resourceVersion": STALE}}),
        Step(200, "DELETE", WWW),
        patch(422, {"metadata": {"finalizers": ["example.com/a", "example.com/b"]}}),
        patch(200, {"metadata": {"finalizers": None}}),
        Step(404, "GET", WWW),
    ],
    "dry runs": [
        Step(200, "POST", f"{HERE}?dryRun=All", record_set()),
        Step(422, "POST", f"{HERE}?dryRun=true", record_set()),
        patch(404, TTL, f"{WWW}?dryRun=All"),
        create(),
        Step(409, "POST", f"{HERE}?dryRun=All", record_set()),
        patch(200, TTL, f"{WWW}?dryRun=All"),
        Step(200, "DELETE", f"{WWW}?dryRun=All"),
    ],
    "selectors": [
        create("c"),
        create("b", metadata__labels={"tier": "web"}),
        create("a", metadata__labels={"tier": "db", "old": ""}),
        *(Step(200, "GET", f"{HERE}?labelSelector={text}") for text in ("tier", "!tier", "tier%3Dweb", "tier!%3Dweb")),
        *(Step(200, "GET", f"{HERE}?labelSelector={text}") for text in ("tier+in+(db,web),!old", "tier+notin+(db)")),
        Step(400, "GET", f"{HERE}?labelSelector=tier+web"),
        Step(200, "GET", f"{HERE}?fieldSelector=metadata.name%3Db"),
        *(Step(200, "GET", f"{HERE}?fieldSelector={text}") for text in ("status.fqdn%3D", "status.fqdn%3D*.a%5C,b")),
        *(Step(200, "GET", f"{HERE}?fieldSelector={text}") for text in ("spec.name%3Dwww", "spec.zoneRef.name!%3Da")),
        Step(400, "GET", f"{HERE}?fieldSelector=spec.ttl%3D300"),
        Step(200, "GET", f"{HERE}?limit=2"),
        Step(200, "GET", f"{HERE}?limit=3"),
        Step(200, "GET", f"{HERE}?limit=1&labelSelector=tier"),
        Step(400, "GET", f"{HERE}?limit=1&continue=made-up"),
    ],
    "events": [
        create_event("first", "Drift", "RecordSet"),
        create_event("second", "Created", "Zone"),
        Step(200, "GET", f"{EVENTS}?fieldSelector=reason%3DDrift"),
        Step(200, "GET", f"{EVENTS}?fieldSelector=involvedObject.kind%3DZone,involvedObject.uid%3Dsecond"),
        Step(200, "GET", f"{EVENTS}?fieldSelector=reportingComponent%3Dabsent,type%3DWarning"),
        Step(400, "GET", f"{EVENTS}?fieldSelector=message%3Dx"),
    ],
}
AS_A_TENANT = [
    create(),
    Step(403, "GET", collection("recordsets", "")),
    Step(403, "GET", f"{collection('zones', TEAM)}/absent"),
    Step(403, "GET", collection("absents", TEAM)),
    Step(403, "GET", f"/api/v1/namespaces/{TEAM}"),
    Step(403, "POST", f"{collection('recordsets', 'default')}?dryRun=All", record_set()),
    review_access("patch", "recordsets", TEAM),
    review_access("patch", "zones", TEAM),
    review_access("list", "recordsets", ""),
]


@dataclass(frozen=True)
class RealServer:
    admin: Cluster
    tenant: Cluster


@pytest.fixture(scope="module")
def connected(kube: Kube, kubeconfig: Path) -> Iterator[RealServer]:
    needs_kubectl()
    install(kube, namespaces=(TEAM,))
    flag = f"--kubeconfig={kubeconfig}"
    with ExitStack() as stack:
        yield RealServer(stack.enter_context(connect([flag])), stack.enter_context(connect([flag, tenant(kube, TEAM)])))


@pytest.fixture
def real(connected: RealServer) -> Iterator[RealServer]:
    yield connected
    for stored in connected.admin.list("recordsets", TEAM):
        path = f"{HERE}/{stored['metadata']['name']}"
        connected.admin.request("DELETE", path)
        if "finalizers" in stored["metadata"]:
            connected.admin.request("PATCH", path, {"metadata": {"finalizers": None}}, MERGE_PATCH)


def summarize(document: Document) -> Document:
    """Return what commands rely on, without the values that each server chooses itself."""
    metadata = document.get("metadata", {})
    if "items" in document:
        page = {"has more": bool(metadata.get("continue")), "remaining": metadata.get("remainingItemCount")}
        return page | {"items": [summarize(item) | {"kind": item.get("kind")} for item in document["items"]]}
    if "allowed" in document.get("status", {}):
        return {"allowed": document["status"]["allowed"]}

    summary = {name: document.get(name) for name in ("spec", "reason")}
    summary["conditions"] = document.get("status", {}).get("conditions")
    summary |= {name: metadata.get(name) for name in ("name", "namespace", "labels", "finalizers")}
    summary |= {name: name in metadata for name in ("uid", "creationTimestamp", "deletionTimestamp")}
    if "spec" in document:
        summary["generation"] = metadata["generation"]
    return summary


def send(cluster: Cluster, step: Step) -> tuple[int, object]:
    try:
        answer = cluster.request(step.method, step.path, step.body, step.content_type)
    except RequestError as error:
        if error.status == 404:
            return error.status, error.object_name == step.path.partition("?")[0].rpartition("/")[2]
        # Other refusals may come without a Status object, and so without a reason.
        return error.status, error.reason if error.status in {403, 409, 422} else None
    ends_an_object = step.method == "DELETE" or step.body == {"metadata": {"finalizers": None}}
    return 200, None if ends_an_object else summarize(answer.document)


def compare(real: Cluster, fake: Cluster, steps: list[Step]) -> None:
    for step in steps:
        expected = send(real, step)
        assert expected[0] == step.status, (step, expected)
        assert send(fake, step) == expected, step
        everything = Step(200, "GET", HERE)
        assert send(fake, everything) == send(real, everything), step


@pytest.mark.parametrize("name", SCENARIOS)
def test_both_servers_give_the_same_answers_and_store_the_same(name: str, real: RealServer) -> None:
    compare(real.admin, Connection(DictionaryStore()), SCENARIOS[name])


def test_both_servers_refuse_a_tenant_alike(real: RealServer) -> None:
    fake = Connection(DictionaryStore(), rights=[Right(TEAM, ["recordsets"])])
    fake.user = TENANT

    compare(real.tenant, fake, AS_A_TENANT)

    review = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}
    for cluster in (real.tenant, fake):
        answer = cluster.request("POST", "/apis/authentication.k8s.io/v1/selfsubjectreviews", review)
        assert answer.document["status"]["userInfo"]["username"] == TENANT


def test_only_a_change_makes_a_version_stale(real: RealServer) -> None:
    for cluster in (real.admin, Connection(DictionaryStore())):
        created = cluster.request("POST", HERE, record_set()).document
        stored = cluster.request("PUT", WWW, created).document  # this stores the default of the status
        edit = Step(200, "PUT", WWW, changed(stored, spec__ttl=60))

        statuses = [send(cluster, step)[0] for step in (Step(200, "PUT", WWW, stored), edit, edit)]

        assert statuses == [200, 200, 409]


def test_pages_have_each_object_once(real: RealServer, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("kubectl_dns.client.cluster.PAGE", 2)
    for cluster in (real.admin, Connection(DictionaryStore())):
        for name in "edcba":
            cluster.request("POST", HERE, record_set(name))

        assert [stored["metadata"]["name"] for stored in cluster.list("recordsets", TEAM)] == [*"abcde"]


def test_the_table_of_slices_shows_those_with_an_item_that_may_lack_a_record_set(real: RealServer) -> None:
    values = dict.fromkeys(UNCLAIMED_FIELDS.values(), True) | {"deletionDueAt": "2030-01-01T00:00:00Z"}
    items = {field.lower(): ITEM | {"recordSetName": "old", field: value} for field, value in values.items()}
    for cluster in (real.admin, Connection(DictionaryStore())):
        for name in ("claimed", *items):
            both = [ITEM, items[name]] if name in items else [ITEM]
            piece = changed(ZONE_UNIT_SLICE, metadata__namespace=TEAM, metadata__name=name, spec__recordSets=both)
            cluster.request("POST", collection("zoneunitslices", TEAM), piece)

        # The table comes from the server's cache.
        eventually(partial(list_unclaimed_slices, cluster), sorted(items).__eq__, what="only the unclaimed slices")


def list_unclaimed_slices(cluster: Cluster) -> list[str]:
    return [stored["metadata"]["name"] for stored in unclaimed_slices.list_slices(cluster, TEAM)]


def test_the_real_server_has_each_kind_that_the_fake_discovers(real: RealServer) -> None:
    fake = Connection(DictionaryStore(), rights=[])
    for api_version in {kind.api_version for kind in (*BUILT_IN, *INSTALLED)}:
        path = collection("", "", api_version).rstrip("/")
        assert list_resources(fake, path) - {OF_THE_SOURCES_CHART} <= list_resources(real.tenant, path)

    real_groups = real.tenant.request("GET", "/apis").document["groups"]
    for group in fake.request("GET", "/apis").document["groups"]:
        assert group in real_groups
        for cluster in (real.tenant, fake):
            assert cluster.request("GET", f"/apis/{group['name']}").document["versions"] == group["versions"]


def list_resources(cluster: Cluster, path: str) -> set[tuple[str, str, bool]]:
    resources = cluster.request("GET", path).document["resources"]
    return {(resource["name"], resource["kind"], resource["namespaced"]) for resource in resources}
