"""Protected Zones, and what `plan` says of changes in them."""

from pathlib import Path

import pytest
import yaml

from tests.apiserver.manifests import ABSENT, Document, changed
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.memory_cluster import MemoryCluster, claim
from tests.kubectl_dns.protected import PROTECTED

TEAMS = {"matchExpressions": [{"key": "kubernetes.io/metadata.name", "operator": "Exists"}]}
RULES = [{"namespaces": {"selector": TEAMS}, "records": [{"name": {"pattern": ".*"}, "types": ["A", "AAAA", "CNAME"]}]}]
ZONE = changed(PROTECTED, spec__allowedRecordSets=RULES)
WWW, RENAMED, THEIRS = claim("www"), claim("next"), claim("www", metadata__namespace="team-b")
IPV6 = changed(THEIRS, spec__type="AAAA", spec__a=ABSENT, spec__aaaa={"addresses": ["2001:db8::1"]})
MANY = [claim(f"n{number}", spec__name=f"n{number}") for number in range(6)]


def online(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, new: list, *stored: Document) -> Ended:
    MemoryCluster(monkeypatch, *stored)
    (tmp_path / "new.yaml").write_text(yaml.safe_dump_all(new))
    return called("plan", "-f", tmp_path / "new.yaml", "-n=dns")
