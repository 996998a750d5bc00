"""Lets demos and tests delete from protected Zones without waiting for minutes."""

from functools import partial

from e2e.claims import DNS, condition, is_true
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
            eventually(partial(_try_to_unprotect, kube, key), what=f"the end of the protection of {key}")


def _try_to_unprotect(kube: Kube, key: tuple[str, str]) -> bool:
    """Return True if status and ledger have followed, and nothing is left to confirm."""
    unit = kube.find(DNS, "ZoneUnit", *key)
    if (zone := kube.find(DNS, "Zone", *key)) is None:
        return True
    if "protection" in zone["spec"]:  # a pipeline that was just deleted can set it once more
        kube.merge_patch(DNS, "Zone", *key, {"spec": {"protection": None}})
        return False
    confirm(kube, zone)
    is_served = is_true(zone, "Accepted") and "deletionTimestamp" not in zone["metadata"]
    if is_served and unit and "protection" in unit["spec"]["zone"]:
        return False
    return bool(condition(zone, "Accepted")) and "waitingDeletions" not in zone["status"]


def _key(zone: Document) -> tuple[str, str]:
    return zone["metadata"]["namespace"], zone["metadata"]["name"]
