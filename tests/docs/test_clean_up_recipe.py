"""The recipe for cleaning up after a team gives its room back, and prints what the page shows."""

import json
import re
from pathlib import Path

import pytest
import yaml

from e2e.pages import words
from libdnsapi.api.dns.zone import ZONES
from libdnsapi.api.externaldns.dnsprovider import CLUSTER_DNS_PROVIDERS
from libdnsapi.api.meta import NAMESPACES, ObjectKey
from libdnsapi.api.source_metadata.names import POLICY_ANNOTATION
from tests.apiserver.manifests import changed
from tests.docs.many_teams import GUIDE, read_section
from tests.docs.pages import YAML, make_records, translate
from tests.kubectl_dns.many_teams import publish, share_zone
from tests.simulation.world.world import ZONE

RECIPE = read_section("quotas.md", "Clean up after a team")
LABELS = {"example.com/dns": "true", "example.com/preview": "true"}


@pytest.mark.slow
def test_the_owner_deletes_the_kept_records_of_previews(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    rule, _, _, (previews,) = map(yaml.safe_load, YAML.findall(GUIDE)[:4])
    of_team, of_owner = re.findall(r"\$ kubectl dns (.*?)\n(.*?)```", RECIPE, re.DOTALL)[:2]
    pipeline = {"type": "dns-api", "policy": "upsert-only", "zones": {"refs": [ZONE._asdict()]}}
    with share_zone(monkeypatch) as (s, cluster):

        def add_namespace(name: str, labels: dict[str, str] = LABELS) -> None:
            created = s.world.clock.now().isoformat()
            metadata = {"name": name, "labels": labels, "finalizers": ["kubernetes"], "creationTimestamp": created}
            s.world.api.seed(NAMESPACES, {"metadata": metadata})

        def type_example(command: str, shown: str, team: str = "") -> None:
            cluster.team = team
            done = cluster.run(*words(translate(command)))
            assert translate(done.out + done.err) == translate(shown)

        def list_states() -> dict[str, str]:
            listed = json.loads(cluster.run("records", "--all-namespaces", "-o=json").out)
            return {record["name"].removesuffix(".apps.example.com"): record["state"] for record in listed["items"]}

        s.world.api.seed(CLUSTER_DNS_PROVIDERS, {"metadata": {"name": "previews"}, "spec": pipeline})
        s.world.patch(ZONES, ZONE, {"spec": rule["spec"] | {"quotas": [previews | {"total": 2}]}})
        add_namespace("pr-17")
        generated = make_records("pr-17", "api", "www")
        publish(s, *(changed(one, metadata__annotations={POLICY_ANNOTATION: "upsert-only"}) for one in generated))
        s.tenants.delete_namespace("pr-17")
        s.time.wait(60)
        add_namespace("pr-17", labels={})  # until it is labelled, no quota selects it
        add_namespace("pr-18")
        s.time.wait(1)  # until the webhook knows it
        unlabelled = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "pr-17"}}
        labelled = unlabelled | {"metadata": {"name": "pr-18", "labels": LABELS}}
        (tmp_path / "new.yaml").write_text(yaml.safe_dump_all([unlabelled, labelled, *make_records("pr-18", "www")]))
        assert 'The quota "previews"' in cluster.run("plan", "-f", tmp_path / "new.yaml").out
        publish(s, *make_records("pr-18", "www"))
        s.world.patch(NAMESPACES, ObjectKey("", "pr-17"), {"metadata": {"labels": LABELS}})
        s.time.wait(60)
        assert list_states() == {"api.pr-17": "Live", "www.pr-17": "Live", "www.pr-18": "Refused"}
        assert "RecordsLeftBehind" in cluster.run("zones", "--all-namespaces").out

        type_example(*of_team, team="pr-17")
        explained = cluster.run("explain", "api.pr-17.apps.example.com", "-n=pr-17", "--no-dns")
        assert "2 kept records among your names" in explained.err
        type_example(*of_owner)
        command = words(translate(of_owner[0]))
        token = json.loads(cluster.run(*command, "-o=json").out)["token"]
        cluster.writable = ["zones"]
        assert cluster.run(*command[:-1], "--yes", f"--held={token}").status == 0
        s.time.wait(60)

        assert list_states() == {"www.pr-18": "Live"}
        assert "RecordsLeftBehind" not in cluster.run("zones", "--all-namespaces").expect(0).out
