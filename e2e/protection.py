"""Lets demos and tests delete from protected Zones without waiting for minutes."""

from functools import partial

from e2e.claims import DNS, condition
from e2e.kube import Document, Kube
from e2e.polling import eventually
from libdnsapi.api.names import CONFIRM_DELETIONS_ANNOTATION, END_DELAY_ANNOTATION


def confirm(kube: Kube, *zones: Document) -> None:
    """End the delay and the hold of the deletions that these Zones show in their status."""
    for zone in zones:
        status = zone.get("status", {})
        found = {
            END_DELAY_ANNOTATION: status.get("waitingDeletions", {}).get("newestSince"),
            CONFIRM_DELETIONS_ANNOTATION: status.get("heldDeletions", {}).get("token"),
        }
        if annotations := {name: value for name, value in found.items() if value}:
            kube.merge_patch(DNS, "Zone", *_key(zone), {"metadata": {"annotations": annotations}})


def unprotect(kube: Kube, *documents: Document) -> None:
    """Remove the protection of the Zones among these objects. Return when core knows it and no record waits."""
    for key in (_key(one) for one in documents if one["kind"] == "Zone"):
        if (zone := kube.find(DNS, "Zone", *key)) and "protection" in zone["spec"]:
            kube.merge_patch(DNS, "Zone", *key, {"spec": {"protection": None}})
            eventually(partial(_confirm_the_rest, kube, key), what=f"the end of the protection of {key}")


def _confirm_the_rest(kube: Kube, key: tuple[str, str]) -> bool:
    """Return True if the Zone's status is current, and has nothing left to confirm."""
    if (zone := kube.find(DNS, "Zone", *key)) is None:
        return True
    confirm(kube, zone)
    return bool(condition(zone, "Accepted")) and "waitingDeletions" not in zone["status"]


def _key(zone: Document) -> tuple[str, str]:
    return zone["metadata"]["namespace"], zone["metadata"]["name"]
