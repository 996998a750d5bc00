# ruff: noqa: D103, F811 — the name of a test is the sentence that it proves; `zone` is an imported fixture
"""A team with the role edit tries each row of the table of trust: on new objects, by edits, and through Ingresses."""

import json
from collections.abc import Iterator, Sequence
from pathlib import Path

import pytest

from e2e.claims import DNS, verdict
from e2e.emulators.route53.edits import RecordDocument, RecordEdits, RecordKey
from e2e.kube import Document
from e2e.polling import eventually
from e2e.stack.acme import API_SERVICE
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.sources import EXTERNAL_DNS, PREFIX, document
from e2e.suite.teams import (
    EDIT,
    member,
    zone,  # noqa: F401 — `zone` is a fixture
)
from e2e.switch.reader import Reader
from tools.kinds import KINDS
from tools.trust_rows import SOURCE_OBJECT, TRUST_ROWS, Form, Writer

pytest_plugins = ("e2e.suite.sources_process",)
Mark = tuple[Form, str]
MARKS: list[Mark] = [(row.form, name) for row in TRUST_ROWS if row.form is not Form.FIELD for name in row.names]
OURS = [mark for mark in MARKS if "appthrust" in mark[1] or mark[1].endswith("/managed-by")]
"""All names of dnsapi, also those that are meant for other kinds."""
WILDCARD_COPY = (Form.LABEL, "acme.dns.appthrust.io/wildcard-copy")
TOKEN = (Form.LABEL, "acme.dns.appthrust.io/challenge")
TOKEN_NAME = (Form.ANNOTATION, "acme.dns.appthrust.io/fqdn")
SECRET = "k7f3a9c1e"  # noqa: S105 — another team's value


def choose_value(name: str, team: str) -> str:
    """Return the value with which a name would have most effect."""
    values = {
        "managed-by": "dnsapi-sources",
        "policy": "upsert-only",
        "deletion-policy": "Immediate",
        "move-to": team,
        "yields-to": team,
        "original": f"{team}/www",
        "grace-spent": "1h",
    }
    return values.get(name.partition("/")[2], "true")


def build_metadata(marks: list[Mark], team: str) -> Document:
    metadata: Document = {"labels": {}, "annotations": {}}
    for form, name in marks:
        if form is not Form.FINALIZER:
            metadata[f"{form}s"][name] = choose_value(name, team)
        elif name.endswith("recordset-finalizer"):  # any other would only keep the team's own namespace from ending
            metadata["finalizers"] = [name]
    return metadata


def build_records(team: str, prefix: str, groups: list[list[Mark]]) -> list[Document]:
    """Return a RecordSet for each group of marks."""
    records = []
    for number, marks in enumerate(groups):
        record = manifests.a_record(team, f"{prefix}{number}", team)
        record["spec"]["zoneRef"]["namespace"] = manifests.PLATFORM
        record["metadata"] |= build_metadata(marks, team)
        records.append(record)
    return records


def apply_as(tenant: Reader, folder: Path, documents: list[Document]) -> None:
    file = folder / "objects.json"
    file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": documents}))
    tenant.run(f"kubectl apply --server-side --force-conflicts --filename {file}")


def await_reason(cluster: Cluster, records: list[Document], expected: str) -> None:
    cluster.wait(records, lambda record: verdict(record, "Accepted") == expected, expected, WITHIN)


def drop_marks_that_acme_deletes(
    cluster: Cluster, team: str, tenant: Reader, folder: Path, groups: list[list[Mark]]
) -> list[list[Mark]]:
    """See a running ACME controller delete a copy and a token that no Challenge needs. Return the other marks."""
    apply_as(tenant, folder, build_records(team, "new-acme", [[WILDCARD_COPY], [TOKEN, TOKEN_NAME]]))
    eventually(lambda: not cluster.kube.list(DNS, "RecordSet", team), within=WITHIN, what="their deletion")
    return [[mark for mark in marks if mark not in (WILDCARD_COPY, TOKEN_NAME)] for marks in groups]


def end_namespace(cluster: Cluster, team: str) -> None:
    cluster.kube.delete("v1", "Namespace", "", team)
    eventually(lambda: not cluster.kube.find("v1", "Namespace", "", team), within=WITHIN, what="the namespace's end")


@pytest.fixture
def tenant(cluster: Cluster, team: str, tmp_path: Path) -> Reader:
    return member(cluster, team, EDIT, tmp_path)


@pytest.mark.parametrize(
    "groups",
    [
        # A missing pipeline leaves the decision to the Zone's owner, as the table says.
        pytest.param([[mark for mark in OURS if not mark[1].endswith("/pipeline")]], id="together"),
        # Two halves, because the guard would hold the deletion of all these records.
        pytest.param([[mark] for mark in OURS[0::2]], id="alone", marks=pytest.mark.repetition),
        pytest.param([[mark] for mark in OURS[1::2]], id="others alone", marks=pytest.mark.repetition),
    ],
)
def test_no_mark_gives_a_name_room_or_retention(
    cluster: Cluster,
    zone: Document,
    team: str,
    tenant: Reader,
    tmp_path: Path,
    groups: list[list[Mark]],
) -> None:
    (rule,) = zone["spec"]["allowedRecordSets"]
    rules = [rule | {"records": [{"name": {"pattern": "(new|edited|over).*"}, "types": ["A"]}]}]
    quota = {"name": "teams", "namespaces": rule["namespaces"], "perNamespace": 2 * len(groups)}
    patch = {"spec": {"allowedRecordSets": rules, "quotas": [quota]}}
    cluster.kube.merge_patch(DNS, "Zone", manifests.PLATFORM, team, patch)
    cluster.programmed(zone)
    if cluster.kube.find(*API_SERVICE):
        groups = drop_marks_that_acme_deletes(cluster, team, tenant, tmp_path, groups)
    plain = [list[Mark]() for _ in groups]
    admitted = [*build_records(team, "new", groups), *build_records(team, "edited", plain)]
    apply_as(tenant, tmp_path, admitted)
    cluster.programmed(*admitted)
    published = cluster.records(zone)

    forbidden = [*build_records(team, "forbidden", groups), *build_records(team, "forbidden-edited", plain)]
    over = [*build_records(team, "over", groups), *build_records(team, "over-edited", plain)]
    edits = [
        record for name in ("edited", "forbidden-edited", "over-edited") for record in build_records(team, name, groups)
    ]
    for step in ([*forbidden, *over], edits):
        apply_as(tenant, tmp_path, step)
        await_reason(cluster, forbidden, "False/NotAllowedByZone")
        await_reason(cluster, over, "False/QuotaExceeded")
    assert cluster.records(zone) == published

    cluster.kube.merge_patch(DNS, "Zone", manifests.PLATFORM, team, {"spec": {"quotas": [quota | {"perNamespace": 0}]}})
    end_namespace(cluster, team)
    eventually(lambda: cluster.records(zone), lambda records: not records, within=WITHIN, what="an empty zone")


@pytest.mark.nightly("It tries each verb on each kind.")
def test_a_team_may_write_only_the_kinds_that_the_table_gives_it(tenant: Reader) -> None:
    of_teams = {kind for row in TRUST_ROWS if row.writer is Writer.TEAM for kind in row.kinds}
    writable = set()
    for resource in (kind.resource for kind in KINDS):
        name = f"{resource.plural}.{resource.group}"
        for verb in ("create", "patch", "update"):
            if tenant.type(f"kubectl auth can-i {verb} {name}").returncode == 0:
                writable.add(resource.kind)
        assert tenant.type(f"kubectl auth can-i patch {name} --subresource status").returncode == 1

    assert writable == of_teams & {kind.resource.kind for kind in KINDS}
    assert tenant.type("kubectl auth can-i patch namespaces").returncode == 1


@pytest.fixture
def pipeline(cluster: Cluster, zone: Document, team: str) -> Iterator[None]:
    """Publish the team's Ingresses. Another namespace has an Ingress with a secret."""
    zones = {"refs": [{"namespace": manifests.PLATFORM, "name": zone["metadata"]["name"]}]}
    spec = {"type": "dns-api", "namespaces": [team], "zones": zones}
    made = {"apiVersion": EXTERNAL_DNS, "kind": "ClusterDNSProvider", "metadata": {"name": team}, "spec": spec}
    backend = {"defaultBackend": {"service": {"name": "api", "port": {"number": 80}}}}
    theirs = document("networking.k8s.io/v1", "Ingress", manifests.PLATFORM, team, backend)
    theirs["metadata"]["annotations"] = {"secret": SECRET}
    cluster.apply(made, theirs)
    yield
    cluster.delete(made, theirs)


@pytest.mark.usefixtures("sources", "pipeline")
def test_no_mark_of_an_ingress_gives_room_retention_or_another_teams_value(
    cluster: Cluster,
    zone: Document,
    team: str,
    domain: str,
    tenant: Reader,
    tmp_path: Path,
) -> None:
    def build_ingress(name: str, marks: Sequence[Mark], **annotations: str) -> Document:
        spec = {"rules": [{"host": f"{name}.{domain}"}]}
        ingress = document("networking.k8s.io/v1", "Ingress", team, name, spec, **annotations)
        metadata = build_metadata([mark for mark in marks if mark[0] is not Form.FINALIZER], team)
        metadata["annotations"] |= ingress["metadata"]["annotations"]
        ingress["metadata"] |= metadata
        return ingress

    def list_verdicts() -> dict[str, str]:
        return {one["spec"]["name"]: verdict(one, "Accepted") for one in cluster.kube.list(DNS, "RecordSet", team)}

    quota = {"name": "teams", "namespaces": zone["spec"]["allowedRecordSets"][0]["namespaces"], "perNamespace": 1}
    cluster.kube.merge_patch(DNS, "Zone", manifests.PLATFORM, team, {"spec": {"quotas": [quota]}})
    apply_as(tenant, tmp_path, [build_ingress("first", OURS, target="192.0.2.1")])
    eventually(lambda: cluster.records(zone), within=WITHIN, what="the first record")
    published = cluster.records(zone)

    of_sources = [(row.form, name) for row in TRUST_ROWS if row.kinds == (SOURCE_OBJECT,) for name in row.names]
    marks = [mark for mark in of_sources if mark[0] is not Form.FIELD and mark[1] != f"{PREFIX}target"]
    ingresses = [build_ingress(f"over{number}", [mark], target="192.0.2.1") for number, mark in enumerate(marks)]
    peek = f"ingresses.networking.k8s.io/{manifests.PLATFORM}/{team}#{{{{ .metadata.annotations.secret }}}}.example.net"
    ingresses += [build_ingress("peek", [], target_from=peek), build_ingress("last", OURS, target="192.0.2.1")]
    apply_as(tenant, tmp_path, ingresses)
    eventually(list_verdicts, lambda said: said.get("last") == "False/QuotaExceeded", within=WITHIN, what="a refusal")
    told = "only the name and addresses"
    eventually(lambda: told in tenant.run("kubectl get events"), within=WITHIN, what="the Event of target-from")

    assert SECRET not in tenant.run("kubectl get recordsets,events --output json")
    assert cluster.records(zone) == published
    end_namespace(cluster, team)
    eventually(lambda: cluster.records(zone), lambda records: not records, within=WITHIN, what="an empty zone")


def test_a_team_neither_reads_nor_takes_nor_diverts_a_hand_made_record(
    cluster: Cluster, zone: Document, team: str, tenant: Reader, tmp_path: Path
) -> None:
    theirs = "192.0.2.77"
    domain = zone["spec"]["domainName"]
    by_hand = [RecordDocument(name=f"host{n}.{domain}.", type="A", ttl=300, values=(theirs,)) for n in range(3)]
    zone_id = cluster.hosted_zone_id(zone)
    cluster.emulator.edit(RecordEdits(hosted_zone_id=zone_id, put=tuple(by_hand)))
    before = cluster.records(zone)
    _, taking, diverting = records = build_records(team, "host", [[], [], []])
    taking["spec"] |= {"a": {"addresses": [theirs]}, "adoption": {"enabled": True}}
    del diverting["spec"]["a"]
    diverting["spec"] |= {"type": "AAAA", "aaaa": {"addresses": ["2001:db8::66"]}}

    compare = {"metadata": {"annotations": {"dns.appthrust.io/reconcile-request": "by-hand"}}}
    cluster.kube.merge_patch(DNS, "Zone", manifests.PLATFORM, team, compare)
    cluster.wait([zone], lambda one: one["status"].get("handledReconcileRequest") == "by-hand", "a comparison", WITHIN)
    apply_as(tenant, tmp_path, records)

    for record in records:
        assert theirs not in str(cluster.having(record, "Programmed", "False/ProviderConflict")["status"]["conditions"])
    cluster.delete(*records)
    after = cluster.records(zone)
    keys = tuple(RecordKey(name=record.name, type=record.type) for record in by_hand)
    cluster.emulator.edit(RecordEdits(hosted_zone_id=zone_id, delete=keys))  # they would block the zone's deletion

    assert ("protection" in zone["spec"], after) == (False, before)
