"""At Cloudflare, a plan says which CNAMEs wait because they would hide somebody else's record."""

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
from tests.kubectl_dns.whole_zone.running import TEAMS, ZONE, record_set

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
