"""A Zone with quotas, and the RecordSets that core and `plan` refuse in it."""

import json
from pathlib import Path

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.claims import read_quota_refusal
from kubectl_dns.objects.models import RecordSet
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.dns.zone import ZONES
from tests.kubectl_dns.many_teams import SharedCluster
from tests.simulation.simulation import Simulation
from tests.simulation.world.world import ZONE

TEAMS = {"name": "teams", "namespaces": {"selector": {"matchLabels": {"dns": "yes"}}}}


def plan(cluster: SharedCluster, folder: Path, new: list, old: list, *more: str) -> str:
    for name, files in {"new.yaml": new, "old.yaml": old}.items():
        (folder / name).write_text("---\n" + "\n---\n".join(map(json.dumps, files)))
    done = cluster.run("plan", "-f", folder / "new.yaml", "--old", folder / "old.yaml", "-n=team-a", *more)
    assert done.out, done.err
    return done.out


def edit_zone(s: Simulation, **limits: object) -> Document:
    stored = s.world.api.read(ZONES, ZONE)
    spec = stored["spec"] | {"quotas": [TEAMS | limits] if limits else []}
    return {"apiVersion": stored["apiVersion"], "kind": "Zone", "metadata": ZONE._asdict(), "spec": spec}


def list_refused(s: Simulation) -> set[str]:
    api = s.world.api
    return {key.name for key in api.keys(RECORD_SETS) if read_quota_refusal(RecordSet.read(api.read(RECORD_SETS, key)))}
