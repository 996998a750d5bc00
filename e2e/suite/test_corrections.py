"""Who makes a mistake in an immutable field, and does what the messages say, gets a published record."""

from pathlib import Path

import pytest
import yaml

from e2e.kube import Document
from e2e.suite import manifests
from e2e.suite.cluster import Cluster
from e2e.suite.teams import zone
from e2e.switch.reader import Reader

__all__ = ["zone"]

APPLY, DELETE = "kubectl apply --filename object.yaml", "kubectl delete --filename object.yaml"


def save(reader: Reader, manifest: Document) -> None:
    (reader.folder / "object.yaml").write_text(yaml.safe_dump(manifest))


def correct(reader: Reader, manifest: Document, condition: str) -> None:
    """Apply the corrected manifest, and follow the first sentence of the refusal."""
    save(reader, manifest)
    refusal = reader.type(APPLY)

    assert refusal.returncode == 1
    assert f"{condition}, delete it and apply the corrected one" in refusal.stdout.partition("Otherwise")[0]
    reader.run(DELETE, APPLY)


@pytest.mark.parametrize("field", ["zoneRef", "name"])
def test_a_corrected_record_set_is_published(
    cluster: Cluster, zone: Document, team: str, tmp_path: Path, field: str
) -> None:
    domain = zone["spec"]["domainName"]
    zone["spec"]["allowedRecordSets"][0]["records"][0]["name"] = {"pattern": "www"}
    cluster.programmed(*cluster.apply(zone))
    right = manifests.a_record(team, "www", team)
    right["spec"]["zoneRef"]["namespace"] = manifests.PLATFORM
    mistakes = {
        "zoneRef": ({"name": team}, "delete this RecordSet and create it again"),
        "name": (
            f"www.{domain}",
            "write www. The name cannot be edited: if you have applied this RecordSet, delete it",
        ),
    }
    value, warning = mistakes[field]
    reader = Reader(cluster.kube.kubeconfig, tmp_path)
    save(reader, right | {"spec": right["spec"] | {field: value}})
    assert warning in reader.run(APPLY)

    correct(reader, right, "if this RecordSet was never published")

    cluster.programmed(right)
    assert list(cluster.records(zone)) == [(f"www.{domain}.", "A")]


def test_a_protected_zone_that_lacks_the_namespace_of_its_class_can_be_corrected(
    cluster: Cluster, team: str, domain: str, tmp_path: Path
) -> None:
    right, www = manifests.zone(team, "zone", domain), manifests.a_record(team, "www", "zone")
    right["spec"]["protection"] = {}
    wrong = right | {"spec": right["spec"] | {"zoneClassRef": {"name": manifests.DELETE}}}
    reader = Reader(cluster.kube.kubeconfig, tmp_path)
    save(reader, wrong)
    reader.run(APPLY)
    cluster.apply(www)
    cluster.having(wrong, "Accepted", "Unknown/ZoneClassNotResolved")

    correct(reader, right, "if this Zone was never accepted")

    cluster.programmed(right, www)
    assert list(cluster.records(right)) == [(f"www.{domain}.", "A")]
