"""Tells whether the RecordSets of a request show the present version of its object.

The list of problems overlooks a small difference, such as a second address, because the name works. `wait` must not.
"""

from collections.abc import Sequence
from datetime import datetime

from kubectl_dns.objects.claims import Document
from kubectl_dns.objects.source_kinds import Source
from libdnsapi._sources.forecast.outcomes import Outcome
from libdnsapi._sources.objects.annotations import Annotations, spelled_out, ttl_seconds, yes_or_no
from libdnsapi._sources.records.published import targets_of
from libdnsapi._sources.records.recordsets import DesiredRecordSet
from libdnsapi.api.dns.recordset import RecordSet

_PROXIED = "cloudflare-proxied"


def is_followed(source: Source, outcome: Outcome, *, is_assumed: bool) -> bool:
    """Return True if the sources have nothing left to write. With `is_assumed`, the pipeline's defaults are unknown."""
    if outcome.entries:  # the RecordSets of a DNSEndpoint carry a digest of its entries
        zones = {stored.zone_key for stored in outcome.stored}
        has_all_zones = is_assumed or all(wanted.zone in zones for wanted in outcome.wanted)
        return has_all_zones and all(map(outcome.is_followed_by, outcome.stored))

    for wanted in outcome.wanted:
        in_zone = [stored for stored in outcome.stored if stored.zone_key == wanted.zone]
        if in_zone and wanted.pipeline.policy == "create-only":
            continue
        if not any(_is_written(wanted, stored, source, is_assumed=is_assumed) for stored in in_zone):
            return False

    is_synced = bool(outcome.wanted) and all(wanted.pipeline.policy == "sync" for wanted in outcome.wanted)
    types = {wanted.type for wanted in outcome.wanted}
    return not is_synced or all(stored.spec.type in types for stored in outcome.stored)


def _is_written(wanted: DesiredRecordSet, stored: RecordSet, source: Source, *, is_assumed: bool) -> bool:
    old: Document = stored.spec.to_json()
    new: Document = wanted.spec
    if old == new:
        return True
    if stored.spec.type is not wanted.type or targets_of(stored) != targets_of(RecordSet.model_validate(wanted.body())):
        return False

    old_options = old.get("options") or {}
    new_options = new.get("options") or {}
    asked = [name for name, value in new_options.items() if value and name != "alias"]
    annotations = Annotations(source.document["metadata"].get("annotations") or {})
    if not is_assumed or _chooses_proxy(annotations):
        asked.append("proxied")
    if any((old_options.get(name) or None) != (new_options.get(name) or None) for name in asked):
        return False

    # A proxied record has the provider's TTL, whatever the object says.
    knows_ttl = not is_assumed or (_chooses_ttl(annotations) and not old_options.get("proxied"))
    return not knows_ttl or old.get("ttl") == new.get("ttl")


def _chooses_proxy(annotations: Annotations) -> bool:
    """Return False also for an invalid value, because the pipeline's default then applies."""
    return yes_or_no(spelled_out(_PROXIED, annotations.get(_PROXIED) or "")) is not None


def _chooses_ttl(annotations: Annotations) -> bool:
    return ttl_seconds(annotations.get("ttl") or "") is not None


def is_written_after(record_sets: Sequence[Document], source: Source) -> bool:
    """Return True if the sources wrote a spec after the object's last change, so that they have seen this version.

    What still differs then comes from a setting that the user cannot see. The times have only whole seconds.
    """
    changed = find_last_change(source)
    written = []
    for record_set in record_sets:
        entries = record_set["metadata"].get("managedFields") or ()
        written += [entry["time"] for entry in entries if "time" in entry and "f:spec" in entry.get("fieldsV1", ())]
    return changed is not None and any(datetime.fromisoformat(time) >= changed for time in written)


def find_last_change(source: Source) -> datetime | None:
    """Return when an object or its status was last written, if the API server has noted that."""
    entries = source.document["metadata"].get("managedFields") or ()
    return max((datetime.fromisoformat(entry["time"]) for entry in entries if "time" in entry), default=None)
