"""The steps of the migration page, each with the wait that a person would have between two commands."""

import re
from collections import Counter
from dataclasses import replace

import yaml

from e2e.claims import DNS, verdict
from e2e.kube import Document
from e2e.polling import eventually
from e2e.stack import charts
from e2e.suite.cluster import Cluster
from e2e.switch.installation import NAME
from e2e.switch.reader import Reader
from e2e.switch.zones import TAGS, Key, ProviderZone, Records
from libdnsapi.api.externaldns.dnsprovider import DEFAULT_TTL
from libdnsapi.api.source_metadata.names import PIPELINE_ANNOTATION, PIPELINE_LABEL

PROGRAMMED, NOT_MARKED = "True/Programmed", "False/ExternalResourceNotMarked"


def record_sets(cluster: Cluster, pipeline: str = NAME) -> list[Document]:
    """Return the RecordSets of a pipeline."""
    return [
        one
        for one in cluster.kube.list(DNS, "RecordSet")
        if one["metadata"].get("annotations", {}).get(PIPELINE_ANNOTATION, "").endswith(f"/{pipeline}")
    ]


def verdicts(cluster: Cluster, pipeline: str = NAME) -> dict[Key, str]:
    """Return `status/reason` of the condition Programmed for each name of a pipeline."""
    return {
        (one["spec"]["name"], one["spec"]["type"]): verdict(one, "Programmed") for one in record_sets(cluster, pipeline)
    }


def await_verdicts(cluster: Cluster, wanted: dict[Key, str], pipeline: str = NAME) -> None:
    """Wait until a pipeline has exactly these RecordSets."""
    eventually(lambda: verdicts(cluster, pipeline), wanted.__eq__, what=f"RecordSets {wanted}")


def preview(cluster: Cluster, reader: Reader, wanted: dict[Key, str]) -> None:
    """Follow the page until the preview has these results. The chart must accept the values."""
    report = reader.follow("Translate the Deployment")
    charts.render(yaml.safe_load((reader.folder / "migrate-values.yaml").read_text()), reader.folder / "values.json")
    reader.run(*re.findall(r"^ *(kubectl get secret .*)$", report, re.MULTILINE))
    reader.follow("Start the preview")
    await_verdicts(cluster, wanted)


def previews(records: Records) -> dict[Key, str]:
    """Return what a preview says about marked records whose values are right."""
    corrected = ttl_corrections(records)
    return {key: "False/WouldCorrect" if key in corrected else "False/WouldAdopt" for key in records}


def ttl_corrections(records: Records) -> Records:
    """Return the records that the switch must write, as they are afterwards: dnsapi has no TTL 0."""
    return {key: replace(one, ttl=DEFAULT_TTL) for key, one in records.items() if one.ttl == 0}


def written_records(zone: ProviderZone, since: Counter[Key] | None = None) -> set[Key]:
    """Return the records that were written, ever or after these writes."""
    return set(zone.writes() - (since or Counter())) - {TAGS}


def pipeline_label(cluster: Cluster) -> str:
    """Return what the page calls ID."""
    return str(record_sets(cluster)[0]["metadata"]["labels"][PIPELINE_LABEL])


def zones_of(cluster: Cluster, label: str) -> list[Document]:
    """Return the Zones that a pipeline has created."""
    return [one for one in cluster.kube.list(DNS, "Zone") if label in one["metadata"].get("labels", {}).values()]


def leave(cluster: Cluster, reader: Reader, heading: str) -> None:
    """Follow a section that removes the pipeline, until none of its RecordSets and Zones is left."""
    label = pipeline_label(cluster)
    assert label in reader.follow("Find a pipeline's objects")
    reader.saying({"=ID": f"={label}"}).follow(heading)
    eventually(lambda: record_sets(cluster) + zones_of(cluster, label), [].__eq__, what="no objects of the pipeline")
