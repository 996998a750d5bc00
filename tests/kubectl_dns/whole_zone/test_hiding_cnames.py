"""At Cloudflare, a CNAME waits if it would hide somebody else's record. If it hides its team's, that is a problem."""

from contextlib import closing
from pathlib import Path

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import CLOUDFLARE_PROVIDER, DELETION_POLICY_ANNOTATION
from tests.kubectl_dns.calls import called
from tests.kubectl_dns.shared.problems.other_zones import AtCloudflare
from tests.kubectl_dns.whole_zone.running import TEAMS, ZONE, read_json, record_set

TEAM = TEAMS[0]
TARGET = "lb.example.net"


def at_cloudflare(namespace: str, type_: str, value: str, **fields: object) -> Document:
    return record_set(
        namespace, "help", type_, value, provider={"name": CLOUDFLARE_PROVIDER, "version": "v1alpha1"}, **fields
    )


@pytest.mark.parametrize("is_managed", [False, True])
def test_a_cname_beside_a_text_needs_the_proxy(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, is_managed: bool
) -> None:
    def plan(manifest: Document) -> tuple[int, bool]:
        file = tmp_path / "manifest.yaml"
        file.write_text(yaml.safe_dump(manifest))
        ended = called("plan", "-f", file, f"--namespace={TEAM}")
        return ended.status, "This CNAME would hide it" in ended.out

    running = AtCloudflare(monkeypatch, protection={})
    with closing(running.clock):
        text = at_cloudflare(ZONE.namespace, "TXT", "verify")
        text["metadata"]["annotations"] = {DELETION_POLICY_ANNOTATION: "Retain"}
        running.apply(text)
        if not is_managed:
            running.run(running.api.delete(RECORD_SETS, ObjectKey(ZONE.namespace, "help-txt")))
            running.compare()
        plain = at_cloudflare(TEAM, "CNAME", TARGET)
        proxied = at_cloudflare(TEAM, "CNAME", TARGET, options={"proxied": True, "ttl": "Auto"})
        del proxied["spec"]["ttl"]

        assert (plan(plain), plan(proxied)) == ((1, True), (0, False))
        running.apply(proxied)
        assert TARGET in running.answer("help.example.com")
        assert plan(plain) == (1, True)


def list_problems() -> list[tuple[str, str]]:
    return [(problem["type"], problem["reason"]) for problem in read_json("records", "--problems", "-A")["problems"]]


@pytest.mark.parametrize("first", ["TXT", "CNAME"])
def test_a_cname_that_hides_its_teams_text_is_published_and_is_a_problem(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, first: str
) -> None:
    manifests = {"TXT": at_cloudflare(TEAM, "TXT", "verify"), "CNAME": at_cloudflare(TEAM, "CNAME", TARGET)}
    file = tmp_path / "manifest.yaml"
    running = AtCloudflare(monkeypatch, protection={})
    with closing(running.clock):
        running.apply(manifests.pop(first))
        (second,) = manifests.values()
        file.write_text(yaml.safe_dump(second))
        planned = called("plan", "-f", file, f"--namespace={TEAM}")
        assert (planned.status, "turn its proxy on" in planned.out) == (0, True)

        running.apply(second)
        cname = ObjectKey(TEAM, "help-cname")
        (warning,) = running.api.read(RECORD_SETS, cname)["status"]["warnings"]
        assert {record["state"] for record in read_json("records", "-A")["items"]} == {"Live"}
        assert (list_problems(), warning["reason"]) == ([("TXT", "HiddenByCNAME")], "HidesRecordSets")
        assert called("wait", "help.example.com", f"--namespace={TEAM}").status == 1

        proxied = {"ttl": None, "options": {"proxied": True, "ttl": "Auto"}}
        running.run(running.api.merge_patch(RECORD_SETS, cname, {"spec": proxied}))
        assert (list_problems(), running.api.read(RECORD_SETS, cname)["status"].get("warnings")) == ([], None)


def test_a_cname_at_the_apex_hides_nothing(monkeypatch: pytest.MonkeyPatch) -> None:
    manifests = [at_cloudflare(ZONE.namespace, "TXT", "verify"), at_cloudflare(ZONE.namespace, "CNAME", TARGET)]
    running = AtCloudflare(monkeypatch)
    with closing(running.clock):
        running.apply(*(manifest | {"spec": manifest["spec"] | {"name": "@"}} for manifest in manifests))
        assert [record["state"] for record in read_json("records", "-A")["items"]] == ["Live", "Live"]
        assert list_problems() == []
