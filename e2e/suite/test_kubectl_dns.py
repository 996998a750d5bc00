# ruff: noqa: D103 — the name of a test is the sentence that it proves
"""`kubectl dns` with real controllers, for the owner of a Zone and for a tenant who may read one namespace only."""

import json
import re
import shlex
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest

from e2e.claims import DNS
from e2e.emulators.route53.edits import RecordDocument, RecordEdits, RecordKey
from e2e.kube import Document
from e2e.polling import eventually
from e2e.suite import manifests
from e2e.suite.cluster import WITHIN, Cluster
from e2e.suite.users import claim, dns

TENANT = "e2e-tenant"
CAA = {"records": [{"flags": 0, "tag": "issue", "value": "ca.example.net"}]}
WHOLE = ("api", "webhook", "dnsapi-core", "dnsapi-route53", "accounts", "certificate")
"""What `kubectl dns check` finds in order on every cluster where the suite runs."""


@pytest.fixture
def zone(cluster: Cluster, team: str, domain: str) -> Iterator[Document]:
    """Yield a Zone of the platform that admits the team, but no CAA; its tenant has the RecordSets of one namespace."""
    found = manifests.zone(manifests.PLATFORM, team, domain, shared=True)
    found["spec"]["allowedRecordSets"][0]["records"][0]["types"].remove("CAA")
    api, metadata = "rbac.authorization.k8s.io/v1", {"namespace": team, "name": TENANT}
    rules = [{"apiGroups": ["dns.appthrust.io"], "resources": ["recordsets"], "verbs": ["*"]}]
    subjects = [{"kind": "User", "name": TENANT, "apiGroup": "rbac.authorization.k8s.io"}]
    role = {"kind": "Role", "name": TENANT, "apiGroup": "rbac.authorization.k8s.io"}
    cluster.apply({"apiVersion": api, "kind": "Role", "metadata": metadata, "rules": rules})
    cluster.apply(
        {"apiVersion": api, "kind": "RoleBinding", "metadata": metadata, "subjects": subjects, "roleRef": role}
    )
    cluster.apply(found)
    cluster.programmed(found)
    yield found
    for one in cluster.kube.list(found["apiVersion"], "RecordSet", team):
        cluster.delete({**found, "kind": "RecordSet", "metadata": one["metadata"]})
    cluster.delete(found)


def explained(name: str, team: str) -> list[tuple[int, str, str | None, list[str]]]:
    """Return exit status, state, the step that stops the name and who can act, for the Zone's owner and a tenant."""
    found = []
    for viewer in ([], [f"--as={TENANT}"]):
        done = dns("explain", name, "--no-dns", "--output=json", "--namespace", team, *viewer)
        record = json.loads(done.stdout)
        actors = [action["who"] for action in record.get("actions", ())]
        found.append((done.returncode, record.get("state", done.stderr), record.get("stoppedAt"), actors))
    return found


def test_each_state_is_explained_to_the_owner_and_to_a_tenant(
    cluster: Cluster, zone: Document, team: str, domain: str
) -> None:
    zone_id = cluster.hosted_zone_id(zone)
    taken = RecordDocument(name=f"taken.{domain}.", type="A", ttl=60, values=("203.0.113.5",))
    cluster.emulator.edit(RecordEdits(hosted_zone_id=zone_id, put=(taken,)))
    labs = claim(zone, team, "labs", type="NS", ns={"nameServers": ["ns1.example.net"]}, a=None)
    live, stranger, hidden, leaving = (claim(zone, team, name) for name in ("live", "taken", "below", "leaving"))
    hidden["spec"]["name"] = "below.labs"
    leaving["metadata"]["finalizers"] = ["e2e.example.org/stays"]
    alias = {"dnsName": f"absent.{domain}.", "hostedZoneID": zone_id, "evaluateTargetHealth": False}
    failed = claim(zone, team, "failed", options={"alias": alias}, ttl=None, a=None)
    refused = claim(zone, team, "refused", type="CAA", a=None, caa=CAA)
    cluster.apply(labs, live, stranger, leaving, failed, refused)
    cluster.programmed(labs, live, leaving)
    cluster.delete(leaving, wait=False)
    cluster.apply(hidden, claim(zone, team, "second", "live", a={"addresses": ["192.0.2.2"]}))
    cluster.programmed(hidden)
    cluster.having(stranger, "Programmed", "False/ProviderConflict")
    cluster.having(failed, "Programmed", "False/ProviderInvalidRequest")
    cluster.having(refused, "Accepted", "False/NotAllowedByZone")
    waited = dns("wait", "second", "--namespace", team)
    expected = {
        "live": (0, "Live", None, []),
        "taken": (1, "Conflict", "provider", ["owner of the Zone"]),
        "below.labs": (1, "Live", "hidden", ["author"]),
        "refused": (1, "Refused", "policy", ["owner of the Zone"]),
        "failed": (1, "Failed", "provider", ["author"]),
        "leaving": (1, "Leaving", "deletion", []),
    }
    found = {name: explained(f"{name}.{domain}", team) for name in expected}
    cluster.kube.merge_patch(DNS, "RecordSet", team, "leaving", {"metadata": {"finalizers": None}})
    gone = RecordKey(name=taken.name, type=taken.type)
    cluster.emulator.edit(RecordEdits(hosted_zone_id=zone_id, delete=(gone,)))

    assert waited.returncode == 1
    assert "RecordSetConflict" in waited.stdout
    assert found == {name: [one, one] for name, one in expected.items()}


@pytest.mark.usefixtures("cluster")
def test_a_check_of_a_whole_installation_finds_nothing_missing() -> None:
    done = dns("check", "--no-dns", "--output=json")
    found = {one["id"]: one["result"] for one in json.loads(done.stdout)["findings"]}

    assert {name: found.get(name) for name in WHOLE} == dict.fromkeys(WHOLE, "ok")


def test_a_zone_moves_out_and_in_again_and_a_record_to_its_owner_without_a_change_at_route_53(
    cluster: Cluster, zone: Document, team: str, domain: str
) -> None:
    key = f"{manifests.PLATFORM}/{team}"
    records = [claim(zone, team, name) for name in ("one", "two")]
    cluster.apply(*records)
    cluster.programmed(*records)
    last = max(batch.sequence for batch in cluster.emulator.log())
    exported = dns("export", key, "--output=bind")
    permissions = {"dns.appthrust.io/allow-retain": "true", "dns.appthrust.io/allow-adoption": "true"}
    allow = {"metadata": {"annotations": permissions}}
    cluster.kube.merge_patch(zone["apiVersion"], "Zone", manifests.PLATFORM, team, allow)
    retain = {"metadata": {"annotations": {"dns.appthrust.io/deletion-policy": "Retain"}}}
    for one in records:
        cluster.kube.merge_patch(one["apiVersion"], "RecordSet", team, one["metadata"]["name"], retain)
    cluster.delete(*records)
    imported = dns("import", "-", f"--zone={key}", "--namespace", team, "--output=json", given=exported.stdout)
    again = json.loads(imported.stdout)["recordSets"]
    cluster.apply(*again)
    cluster.programmed(*again)
    moved = dns("move", f"{team}/one.{domain}-a", f"--to={manifests.PLATFORM}")
    owned = {**again[0], "metadata": {"namespace": manifests.PLATFORM, "name": f"one.{domain}-a"}}
    zone_id = cluster.hosted_zone_id(zone)
    written = [batch for batch in cluster.emulator.log(last) if batch.hosted_zone_id == zone_id]
    cluster.delete(owned)

    assert moved.returncode == 0, moved.stderr
    assert len(again) == len(records)
    assert written == []


def test_a_group_is_planned_explained_and_moved_whole_without_a_change_at_route_53(
    cluster: Cluster, zone: Document, team: str, domain: str
) -> None:
    group = [claim(zone, team, name, "shop", setIdentifier=name, options={"weight": 1}) for name in ("blue", "green")]
    cluster.apply(*group)
    cluster.programmed(*group)
    last = max(batch.sequence for batch in cluster.emulator.log())
    third = claim(zone, team, "red", "shop", setIdentifier="red", options={"weight": 2})
    planned = dns("plan", "--filename=-", given=json.dumps(third))
    told = json.loads(dns("explain", f"shop.{domain}", "--no-dns", "--output=json").stdout)
    allow = {"metadata": {"annotations": {"dns.appthrust.io/allow-retain": "true"}}}
    cluster.kube.merge_patch(zone["apiVersion"], "Zone", manifests.PLATFORM, team, allow)
    moved = dns("move", f"{team}/blue", "--group", f"--to={manifests.PLATFORM}", "--timeout=60s")
    zone_id = cluster.hosted_zone_id(zone)
    written = [batch for batch in cluster.emulator.log(last) if batch.hosted_zone_id == zone_id]
    cluster.delete(*({**one, "metadata": {**one["metadata"], "namespace": manifests.PLATFORM}} for one in group))

    assert "blue 50% -> 25%, green 50% -> 25%, red 0% -> 50%" in planned.stdout
    assert [(one["setIdentifier"], one["live"]) for one in told["records"]] == [("blue", True), ("green", True)]
    assert moved.returncode == 0, moved.stderr
    assert written == []


def test_a_team_sees_what_it_may_use_until_the_rule_goes(
    cluster: Cluster, zone: Document, team: str, domain: str
) -> None:
    def patterns() -> list[str]:
        grants = json.loads(dns("zones", "--namespace", team, "--output=json").stdout)["grants"]
        return [entry["name"]["pattern"] for one in grants if one["domainName"] == domain for entry in one["records"]]

    eventually(patterns, what="a grant")
    zone["spec"]["allowedRecordSets"][0]["records"] = [{"name": {"pattern": "first"}, "types": ["A"]}]
    cluster.apply(zone)
    eventually(patterns, lambda found: found == ["first"], what="the new rule")

    done = dns("create", f"first.{domain}", "A", "192.0.2.10", "--wait", "--namespace", team)

    assert done.returncode == 0, done.stderr
    assert (f"first.{domain}.", "A") in cluster.records(zone)
    zone["spec"]["allowedRecordSets"] = []
    cluster.apply(zone)
    eventually(patterns, lambda found: not found, what="the end of the grant")


def run_printed(done: subprocess.CompletedProcess[str], verb: str) -> None:
    """Run the command of kubectl that a tenant was offered."""
    (line,) = re.findall(rf"kubectl {verb} .*--as={TENANT}$", done.stderr, re.MULTILINE)
    subprocess.run(shlex.split(line), check=True, timeout=WITHIN)  # noqa: S603 — kubectl


def test_a_team_adopts_a_policy_as_advised_and_two_members_add_to_it_at_once(
    cluster: Cluster, zone: Document, team: str, domain: str
) -> None:
    name, tenant = f"mail.{domain}", (f"--as={TENANT}", f"--namespace={team}", "--wait")
    policy = RecordDocument(name=f"{name}.", type="TXT", ttl=300, values=('"v=spf1 mx -all"',))
    cluster.emulator.edit(RecordEdits(hosted_zone_id=cluster.hosted_zone_id(zone), put=(policy,)))
    allow = {"metadata": {"annotations": {"dns.appthrust.io/allow-adoption": "true"}}}
    cluster.kube.merge_patch(zone["apiVersion"], "Zone", manifests.PLATFORM, team, allow)
    place = (f"--zone={manifests.PLATFORM}/{team}", f"--domain={domain}", "--provider=route53", "--name=mail")

    refused = dns("create", name, "TXT", "v=spf1 mx -all", *place, *tenant)
    run_printed(refused, "patch")
    cluster.programmed(claim(zone, team, "mail"))
    with ThreadPoolExecutor() as pool:
        added = list(pool.map(lambda text: dns("set", name, "TXT", text, "--add", *tenant), ("v=spf1 a", "code=1")))

    assert [done.returncode for done in added] == [0, 0], added
    assert set(cluster.records(zone)[policy.name, "TXT"].values) == {'"v=spf1 mx a -all"', '"code=1"'}
    run_printed(refused, "delete")
    assert cluster.records(zone) == {}
