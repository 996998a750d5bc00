"""`kubectl dns` on a real API server, for the owner of a Zone and for a tenant who may read one namespace only."""

import signal
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psutil
import pytest
import yaml

from e2e.kube import Kube
from e2e.polling import eventually
from libdnsapi.api.provider_table import BUILT_IN
from tests.apiserver.charts import render
from tests.apiserver.definitions import install
from tests.apiserver.manifests import RECORD_SET, ZONE, changed
from tests.apiserver.program import Program, await_right, condition, needs_kubectl, tell, tenant

pytestmark = pytest.mark.apiserver
OWNER, TEAM = "dns-listed", "team-listed"
ACCEPTED, PROGRAMMED = condition("Accepted", "True", "Accepted"), condition("Programmed", "True", "Programmed")
HELD = {"count": 2, "since": "2026-01-01T10:00:00Z", "token": "0123456789ab"}


@pytest.fixture(scope="module")
def dns(kube: Kube, kubeconfig: Path) -> Program:
    """A Zone with two RecordSets of another namespace: one live, one in conflict."""
    needs_kubectl()
    install(kube, namespaces=(OWNER, TEAM))
    zone = kube.apply(changed(ZONE, metadata__namespace=OWNER, spec__domainName="listed.example"))
    tell(kube, zone, conditions=[ACCEPTED, PROGRAMMED], heldDeletions=HELD)
    taken = condition("Accepted", "False", "RecordSetConflict")
    for name, conditions in {"www": [ACCEPTED, PROGRAMMED], "api": [taken]}.items():
        reference = {"namespace": OWNER, "name": "example-com"}
        claim = changed(RECORD_SET, metadata__name=name, metadata__namespace=TEAM, spec__name=name)
        stored = kube.apply(changed(claim, spec__zoneRef=reference))
        tell(kube, stored, conditions=conditions, fqdn=f"{name}.listed.example")
    return Program(kubeconfig)


def test_an_owner_sees_how_the_records_of_a_zone_are(dns: Program) -> None:
    done = dns("zones", "--namespace", OWNER, "--output=json")
    (zone,) = done.document["items"]

    assert (done.status, zone["domain"], zone["state"]) == (0, "listed.example", "Live")
    assert zone["records"] == {"live": 1, "conflict": 1}
    target = f"{OWNER}/example-com --kubeconfig={dns.kubeconfig}"
    assert zone["notices"] == [f"2 deletions held: kubectl dns confirm {target}, or kubectl dns keep {target}"]


def test_a_tenant_sees_full_names_without_reading_the_zone(dns: Program, kube: Kube) -> None:
    ada = tenant(kube, TEAM)
    done = dns("records", "--namespace", TEAM, ada)
    beyond = dns("records", "--all-namespaces", ada)

    assert [line.split() for line in done.out.splitlines()] == [
        ["NAME", "TYPE", "TTL", "VALUE", "OWNER", "STATE"],
        ["api.listed.example", "A", "300", "192.0.2.1", f"{TEAM}/api", "Conflict"],
        ["www.listed.example", "A", "300", "192.0.2.1", f"{TEAM}/www", "Live"],
    ]
    assert done.err == f"2 record sets of 2 in {TEAM}.\n"
    assert (beyond.status, beyond.out) == (2, "")
    assert 'User "ada" cannot list resource "recordsets"' in beyond.err


def test_records_can_be_found_by_what_they_point_to_and_by_their_problems(dns: Program) -> None:
    found = dns("records", "-A", "--points-to=192.0.2.0/24", "--problems", "--zone", f"{OWNER}/example-com", "-o=name")

    assert found.out == f"{TEAM}/api\n"


CONNECTED = """
import sys, time
from kubectl_dns.client.proxy import Proxy
with Proxy(sys.argv[1:]) as socket:
    print(socket, flush=True)
    time.sleep(600)
"""


def test_a_program_that_is_killed_leaves_no_process_behind(dns: Program) -> None:
    command = [sys.executable, "-c", CONNECTED, f"--kubeconfig={dns.kubeconfig}"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as child:  # noqa: S603 — ours
        assert child.stdout is not None
        socket = child.stdout.readline().strip()
        before = processes(socket)
        child.send_signal(signal.SIGKILL)

    assert before
    eventually(lambda: not processes(socket) and not Path(socket).parent.exists())


def processes(argument: str) -> list[int]:
    """Return the processes that have a text in their command line."""
    found = []
    for process in psutil.process_iter(["cmdline"], ad_value=[]):
        if argument in " ".join(process.info["cmdline"]):
            found.append(process.pid)
    return found


def test_a_tenant_is_told_why_a_name_is_not_live_and_who_can_act(dns: Program, kube: Kube) -> None:
    ada = tenant(kube, TEAM)
    live = dns("explain", "www.listed.example", "--namespace", TEAM, "--no-dns", ada)
    taken = dns("explain", "API.listed.example.", "A", "--namespace", TEAM, "--no-dns", "--output=json", ada)
    absent = dns("explain", "other.listed.example", "--namespace", TEAM, ada)
    (record,) = taken.document["records"]

    assert (live.status, live.out.splitlines()[0]) == (
        0,
        f"www.listed.example A is live. RecordSet {TEAM}/www asks for it.",
    )
    assert [line.split()[1] for line in live.out.splitlines()[2:-1]] == ["zone", "claim", "policy", "provider"]
    assert (taken.status, record["state"], record["stoppedAt"]) == (1, "Conflict", "policy")
    assert (taken.document["state"], taken.document["live"]) == ("Conflict", False)
    assert [one["owner"]["name"] for one in taken.document["claims"]] == ["api"]
    assert [action["who"] for action in record["actions"]] == ["author"]
    assert (absent.status, absent.out) == (2, "")
    assert "you may not read the others" in absent.err


def test_a_tenant_is_told_of_a_refusal_although_the_zone_does_not_tell_its_domain(dns: Program, kube: Kube) -> None:
    claim = changed(RECORD_SET, metadata__name="no", metadata__namespace=TEAM, spec__name="no")
    refused = condition("Accepted", "False", "NotAllowedByZone")
    tell(kube, kube.apply(changed(claim, spec__zoneRef={"namespace": "other", "name": "z"})), conditions=[refused])
    ada = tenant(kube, TEAM)
    done = dns("explain", "no.elsewhere.example", "--no-dns", "--namespace", TEAM, "--output=json", ada)
    kube.delete(ZONE["apiVersion"], "RecordSet", TEAM, "no")

    assert (done.status, done.document["state"], done.document["stoppedAt"]) == (1, "Refused", "policy")


def test_a_zone_can_be_chosen_and_a_name_that_is_in_none_has_no_answer(dns: Program, kube: Kube) -> None:
    asked = ("www.listed.example", "--no-dns", "--namespace", TEAM)
    chosen = dns("explain", *asked, "--zone", f"{OWNER}/example-com", "--output=yaml")
    missing = dns("explain", *asked, "--zone", f"{OWNER}/other")
    outside = dns("explain", "www.elsewhere.example", "--no-dns")
    tenants = dns("explain", *asked, "--zone", f"{OWNER}/example-com", tenant(kube, TEAM))
    absent = dns("explain", "recordset/absent", "--namespace", TEAM)

    assert (chosen.status, yaml.safe_load(chosen.out)["live"], tenants.status) == (0, True, 0)
    assert (missing.status, missing.err) == (2, 'error: zones.dns.appthrust.io "other" not found\n')
    assert outside.status == 2
    assert "It is not in any Zone that you may read (listed.example)." in outside.err
    assert absent.err == f"error: there is no RecordSet {TEAM}/absent that you may read\n"


def test_without_a_webhook_a_plan_goes_by_the_rules_of_the_zone_or_says_that_it_cannot(
    dns: Program, kube: Kube
) -> None:
    team = {"selector": {"matchLabels": {"kubernetes.io/metadata.name": TEAM}}}
    rules = [{"namespaces": team, "records": [{"name": {"pattern": "new.*"}, "types": ["A"]}]}]
    kube.merge_patch(ZONE["apiVersion"], "Zone", OWNER, "example-com", {"spec": {"allowedRecordSets": rules}})
    reference = {"namespace": OWNER, "name": "example-com"}
    claims = [
        changed(RECORD_SET, metadata__name=name, metadata__namespace=TEAM, spec__name=name, spec__zoneRef=reference)
        for name in ("new", "old")
    ]
    verdicts = []
    for viewer in ([], [tenant(kube, TEAM)]):
        done = dns("plan", "--filename=-", "--output=json", *viewer, given=yaml.safe_dump_all(claims))
        verdicts.append((done.status, [one["verdict"] for one in done.document["changes"]]))

    assert verdicts == [(1, ["accepted", "refused"]), (2, ["unknown", "unknown"])]


def test_waiting_ends_at_once_where_time_does_not_help(dns: Program) -> None:
    met = dns("wait", "recordset/www", "--namespace", TEAM)
    refused = dns("wait", "www", "api", "--namespace", TEAM, "--output=json")
    late = dns("wait", "absent", "--namespace", TEAM, "--timeout=0s")

    assert (met.status, met.out) == (0, f"{TEAM}/www: Live\n")
    assert (refused.status, refused.document["result"]) == (1, "refused")
    assert [(one["state"], one["reason"]) for one in refused.document["objects"]] == [
        ("Live", ""),
        ("Conflict", "RecordSetConflict"),
    ]
    assert (late.status, late.out) == (4, f"{TEAM}/absent: absent, it does not exist\n")


def test_waiting_takes_the_files_that_were_applied(dns: Program, tmp_path: Path) -> None:
    live = changed(RECORD_SET, metadata__name="www", metadata__namespace=TEAM)
    (tmp_path / "www.yaml").write_text(yaml.safe_dump(live))

    assert dns("wait", "--filename", str(tmp_path)).out == f"{TEAM}/www: Live\n"


def test_what_a_sign_in_program_says_is_seen(dns: Program, tmp_path: Path) -> None:
    """It tells people which page to open."""
    config = yaml.safe_load(dns.kubeconfig.read_text())
    program = tmp_path / "sign-in"
    program.write_text("#!/bin/sh\necho 'open https://sign-in.example' >&2\nexit 1\n")
    program.chmod(0o755)
    api = "client.authentication.k8s.io/v1"
    sign_in = {"apiVersion": api, "command": str(program), "interactiveMode": "Never"}
    config["users"] = [{"name": one["name"], "user": {"exec": sign_in}} for one in config["users"]]
    (tmp_path / "kubeconfig").write_text(yaml.safe_dump(config))
    done = Program(tmp_path / "kubeconfig")("records", "--all-namespaces")

    assert done.status == 2
    assert "open https://sign-in.example" in done.err


def test_an_error_is_an_object_too_for_scripts(dns: Program, kube: Kube) -> None:
    done = dns("records", "-A", "-o", "json", tenant(kube, TEAM))

    assert (done.status, done.document["kind"], done.document["code"]) == (2, "Error", 2)


def test_held_deletions_are_confirmed_only_as_they_were_seen(dns: Program, kube: Kube) -> None:
    zone = f"{OWNER}/example-com"
    shown = dns("confirm", zone, "--dry-run", "--output=json")
    unseen = dns("confirm", zone, "--yes")
    outdated = dns("confirm", zone, "--yes", "--held=other")
    asked = dns("confirm", zone, given="y\n")
    before = kube.get(ZONE["apiVersion"], "Zone", OWNER, "example-com")["metadata"].get("annotations")
    confirmed = dns("confirm", zone, "--yes", f"--held={shown.document['token']}")
    after = kube.get(ZONE["apiVersion"], "Zone", OWNER, "example-com")["metadata"]["annotations"]

    assert (shown.status, shown.document["count"]) == (0, 2)
    assert [unseen.status, outdated.status, asked.status, before] == [2, 2, 2, None]
    assert (confirmed.status, after) == (0, {"dns.appthrust.io/confirm-deletions": HELD["token"]})


def test_a_zone_is_paused_resumed_and_compared(dns: Program, kube: Kube) -> None:
    def annotations() -> dict[str, str]:
        metadata = kube.get(ZONE["apiVersion"], "Zone", OWNER, "example-com")["metadata"]
        return dict(metadata.get("annotations") or {})

    assert dns("pause", "example-com", "--namespace", OWNER).status == 0
    assert annotations()["dns.appthrust.io/paused"] == "true"
    assert dns("resume", f"{OWNER}/example-com").status == 0
    assert "dns.appthrust.io/paused" not in annotations()
    assert dns("reconcile", f"{OWNER}/example-com", "--no-wait").status == 0
    assert "dns.appthrust.io/reconcile-request" in annotations()


def test_a_comparison_is_waited_for(dns: Program, kube: Kube) -> None:
    key, annotation = (ZONE["apiVersion"], "Zone", OWNER, "example-com"), "dns.appthrust.io/reconcile-request"
    late = dns("reconcile", f"{OWNER}/example-com", "--timeout=0s")
    before = kube.get(*key)["metadata"]["annotations"][annotation]
    with ThreadPoolExecutor() as others:
        compared = others.submit(dns, "reconcile", f"{OWNER}/example-com")
        eventually(lambda: kube.get(*key)["metadata"]["annotations"][annotation] != before)
        zone = kube.get(*key)
        request = zone["metadata"]["annotations"][annotation]
        tell(kube, zone, **{**zone["status"], "handledReconcileRequest": request})

    assert (late.status, "Timed out" in late.err) == (4, True)
    assert (compared.result().status, "was compared" in compared.result().err) == (0, True)


def test_a_check_names_what_is_missing_and_the_page_that_helps(dns: Program, kube: Kube) -> None:
    checked = dns("check", "--no-dns", "--namespace", TEAM, "--output=json")
    partly = dns("check", "--no-dns", "--namespace", TEAM, "--output=json", tenant(kube, TEAM))
    found = {one["id"]: one for one in checked.document["findings"]}

    assert checked.status == 1
    assert found["api"]["result"] == "ok"
    assert (found["webhook"]["result"], found["webhook"]["page"]) == ("fail", "alerts.md#dnsapiwebhookabsent")
    assert (found["dnsapi-core"]["result"], found["records"]["result"]) == ("fail", "warn")
    assert {one["id"]: one["result"] for one in partly.document["findings"]} == {
        "api": "ok",
        "webhook": "unknown",
        "dnsapi-core": "unknown",
        **{row.process: "unknown" for row in BUILT_IN},
        "accounts": "unknown",
        "zones": "unknown",
        "records": "warn",
        "unseen": "unknown",
        "selectors": "unknown",
        "certificate": "unknown",
        "forbidden": "unknown",
    }


def test_before_an_installation_rights_and_names_are_checked(dns: Program, kube: Kube) -> None:
    names = {"kind": "Ruleset", "plural": "rulesets", "shortNames": ["rset"]}
    schema = {"openAPIV3Schema": {"type": "object"}}
    version = {"name": "v1", "served": True, "storage": True, "schema": schema}
    spec = {"group": "other.example", "names": names, "scope": "Namespaced", "versions": [version]}
    extensions, kind = "apiextensions.k8s.io/v1", "CustomResourceDefinition"
    before = dns("check", "--pre", "--output=json")
    kube.apply({"apiVersion": extensions, "kind": kind, "metadata": {"name": "rulesets.other.example"}, "spec": spec})
    after = dns("check", "--pre")
    kube.delete(extensions, kind, "", "rulesets.other.example")
    partly = dns("check", "--pre", "--output=json", tenant(kube, TEAM))

    assert [one["result"] for one in before.document["findings"]] == ["ok", "ok", "ok"]
    assert "other projects use these short names: rset (rulesets.other.example)" in after.out
    assert after.status == 0
    assert [one["result"] for one in partly.document["findings"]] == ["ok", "fail", "unknown", "unknown"]


def test_a_record_moves_to_another_namespace_once_the_zone_permits_it(dns: Program, kube: Kube) -> None:
    api, zone = ZONE["apiVersion"], ("Zone", OWNER, "example-com")
    claim = changed(RECORD_SET, metadata__name="moved", metadata__namespace=TEAM, spec__name="moved")
    reference = {"namespace": OWNER, "name": "example-com"}
    stored = kube.apply(changed(claim, spec__zoneRef=reference, metadata__finalizers=["x.y/z"]))
    move = ("move", f"{TEAM}/moved", "--to", OWNER)
    pending = dns(*move)
    tell(kube, stored, conditions=[ACCEPTED, PROGRAMMED])
    refused = dns(*move)
    kube.merge_patch(api, *zone, {"metadata": {"annotations": {"dns.appthrust.io/allow-retain": "true"}}})
    interrupted = dns(*move, "--timeout=0s")
    old = kube.get(api, "RecordSet", TEAM, "moved")
    waiting = kube.get(api, "RecordSet", OWNER, "moved")
    kube.merge_patch(api, "RecordSet", TEAM, "moved", {"metadata": {"finalizers": None}})
    tell(kube, waiting, conditions=[ACCEPTED, PROGRAMMED])
    finished = dns(*move)

    assert (pending.status, "is not live" in pending.err) == (2, True)
    assert (refused.status, "does not let RecordSets of other namespaces" in refused.err) == (2, True)
    assert (interrupted.status, waiting["spec"]["adoption"]) == (4, {"enabled": True})
    assert old["metadata"]["annotations"] == {
        "dns.appthrust.io/deletion-policy": "Retain",
        "dns.appthrust.io/move-to": OWNER,
    }
    assert old["metadata"]["deletionTimestamp"]
    assert finished.status == 0, finished.err
    assert "adoption" not in kube.get(api, "RecordSet", OWNER, "moved")["spec"]


def test_the_platform_role_is_enough_to_move_a_record_to_a_team(dns: Program, kube: Kube, tmp_path: Path) -> None:
    api, rbac = ZONE["apiVersion"], "rbac.authorization.k8s.io"
    (role,) = (one for one in render({}, tmp_path) if one["metadata"]["name"] == "dnsapi-platform")
    binding = {"apiVersion": role["apiVersion"], "kind": "ClusterRoleBinding", "metadata": {"name": "owners"}}
    reference = {"kind": "ClusterRole", "name": "dnsapi-platform", "apiGroup": rbac}
    kube.apply_all([role, binding | {"roleRef": reference, "subjects": [{"kind": "User", "name": "olga"}]}])
    await_right(kube, "olga", TEAM)
    selector = {"matchLabels": {"kubernetes.io/metadata.name": TEAM}}
    rule = {"namespaces": {"selector": selector}, "records": [{"name": {"pattern": "www"}, "types": ["A"]}]}
    kube.apply(changed(ZONE, metadata__namespace=OWNER, metadata__name="giver", spec__allowedRecordSets=[rule]))
    claim = changed(RECORD_SET, metadata__name="given", metadata__namespace=OWNER, spec__zoneRef={"name": "giver"})
    tell(kube, kube.apply(changed(claim, metadata__annotations={"a": "b"})), conditions=[ACCEPTED, PROGRAMMED])
    move = ("move", f"{OWNER}/given", "--to", TEAM, "--as=olga", "--timeout=0s")
    waiting = dns(*move)
    assert waiting.status == 4, waiting.err
    tell(kube, kube.get(api, "RecordSet", TEAM, "given"), conditions=[ACCEPTED, PROGRAMMED])
    done = dns(*move)
    moved = kube.get(api, "RecordSet", TEAM, "given")
    kube.delete(api, "RecordSet", TEAM, "given")
    kube.delete(api, "Zone", OWNER, "giver")

    assert (done.status, moved["metadata"]["annotations"]) == (0, {"a": "b"}), done.err


def test_the_steps_of_a_move_are_shown_and_do_the_same(dns: Program, kube: Kube, tmp_path: Path) -> None:
    api, reference = ZONE["apiVersion"], {"namespace": OWNER, "name": "example-com"}
    allow = {"metadata": {"annotations": {"dns.appthrust.io/allow-retain": "true"}}}
    kube.merge_patch(api, "Zone", OWNER, "example-com", allow)
    claim = changed(RECORD_SET, metadata__name="shown", metadata__namespace=TEAM, spec__name="shown")
    tell(kube, kube.apply(changed(claim, spec__zoneRef=reference)), conditions=[ACCEPTED, PROGRAMMED])
    shown = dns("move", f"{TEAM}/shown", "--to", OWNER, "--dry-run", "--token=secret")
    untouched = kube.find(api, "RecordSet", OWNER, "shown") is None
    (tmp_path / "steps").write_text(shown.out)
    with ThreadPoolExecutor() as others:
        steps = others.submit(subprocess.run, ["/bin/sh", "-e", tmp_path / "steps"], capture_output=True, check=False)
        eventually(lambda: kube.find(api, "RecordSet", OWNER, "shown") is not None)
        tell(kube, kube.get(api, "RecordSet", OWNER, "shown"), conditions=[ACCEPTED, PROGRAMMED])
        done = steps.result()
    moved = kube.get(api, "RecordSet", OWNER, "shown")

    assert (shown.status, untouched, "secret" in shown.out) == (0, True, False)
    assert done.returncode == 0, done.stderr
    assert kube.find(api, "RecordSet", TEAM, "shown") is None
    assert moved["spec"] == changed(claim, spec__zoneRef=reference)["spec"]


def test_a_record_that_is_being_deleted_may_still_answer(dns: Program, kube: Kube) -> None:
    claim = changed(RECORD_SET, metadata__name="leaving", metadata__namespace=TEAM, spec__name="leaving")
    reference = {"namespace": OWNER, "name": "example-com"}
    stored = kube.apply(changed(claim, spec__zoneRef=reference, metadata__finalizers=["x.y/z"]))
    tell(kube, stored, conditions=[ACCEPTED, PROGRAMMED], fqdn="leaving.listed.example")
    kube.delete(ZONE["apiVersion"], "RecordSet", TEAM, "leaving")
    done = dns("explain", "leaving.listed.example", "--no-dns", "--namespace", TEAM)
    kube.merge_patch(ZONE["apiVersion"], "RecordSet", TEAM, "leaving", {"metadata": {"finalizers": None}})

    assert done.status == 1
    assert done.out.splitlines()[0] == (
        f"leaving.listed.example A is being deleted, and may still answer. RecordSet {TEAM}/leaving asks for it."
    )
