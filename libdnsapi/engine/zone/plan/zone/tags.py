"""The tags of a zone: its owner, and the tags of its class. The tags of a shared zone are not changed."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from libdnsapi.api import names
from libdnsapi.api.conditions import ConditionStatus
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import Reason
from libdnsapi.engine.adapter import ZonePolicy
from libdnsapi.engine.zone.model.actions import ChangeTags, Notice
from libdnsapi.engine.zone.model.items import ConditionValue
from libdnsapi.engine.zone.model.observation import Observation
from libdnsapi.engine.zone.model.snapshot import ZoneSnapshot
from libdnsapi.engine.zone.model.work import ZoneWork, pause_message, paused, previewed


@dataclass(frozen=True, slots=True)
class TagChange:
    """Tags to set and keys to remove."""

    add: Mapping[str, str]
    remove: tuple[str, ...]


def work_on_tags(snapshot: ZoneSnapshot, observation: Observation, work: ZoneWork) -> ConditionValue | None:
    """Plan the change of the tags. Return why the zone is not programmed, if the tags are the reason."""
    parameters, observed = snapshot.parameters, observation.zone.tags
    if observed is None or not isinstance(parameters, ZonePolicy) or not snapshot.dialect.traits.tags_zones:
        return None
    if observation.zone.is_shared:
        return None
    zone = snapshot.unit.spec.zone
    desired = desired_tags(zone.ref.key, zone.zone_class_ref.key, parameters.tags)
    change = tag_change(desired, observed, snapshot.state.tag_keys)
    ours = frozenset(snapshot.state.tag_keys)
    if change is None:
        work.state = work.state.model_copy(update={"tag_keys": tuple(sorted(ours & desired.keys()))})
        return None
    if paused(snapshot) and not previewed(snapshot):
        message = pause_message(snapshot, "its tags differ and are not written")
        return ConditionValue(ConditionStatus.FALSE, Reason.PROVIDER_CHANGE_PENDING, message, snapshot.zone_generation)
    if observation.tagging is not None or previewed(snapshot):
        return None
    other = former_owner(observed, zone.ref.key)
    if other:
        work.notices.append(_taken_over(snapshot, other))
    ahead = ours | change.add.keys()
    work.state = work.state.model_copy(update={"tag_keys": tuple(sorted(ahead))})
    kept = tuple(sorted(ahead & desired.keys()))
    work.actions.append(ChangeTags(work.state.zone_id, change.add, change.remove, tag_keys=kept))
    return None


def _taken_over(snapshot: ZoneSnapshot, other: str) -> Notice:
    words = snapshot.dialect.words
    note = f"The {words.zone} had the tags of Zone {other}. They are replaced with the tags of this Zone."
    return Notice("Zone", snapshot.zone_key, f"{words.event}OwnershipTagsReplaced", note, "ReplaceTags", "Warning")


def desired_tags(zone: ObjectKey, zone_class: ObjectKey, class_tags: Mapping[str, str]) -> dict[str, str]:
    """Return all tags that we set on a zone."""
    return {
        **class_tags,
        names.TAG_MANAGED_BY: "dns-api",
        names.TAG_ZONE_NAMESPACE: zone.namespace,
        names.TAG_ZONE_NAME: zone.name,
        names.TAG_ZONE_CLASS_NAMESPACE: zone_class.namespace,
        names.TAG_ZONE_CLASS_NAME: zone_class.name,
    }


def tag_change(desired: Mapping[str, str], observed: Mapping[str, str], ours: Sequence[str]) -> TagChange | None:
    """Return the tags to change, or None. Only tags that we have set are ever removed.

    The tag for shared zones is never removed. It is set last, because no tag is written after it.
    """
    keys = sorted(desired, key=lambda key: key == names.SHARED_TAG)
    add = {key: desired[key] for key in keys if observed.get(key) != desired[key]}
    remove = tuple(sorted(key for key in ours if key not in desired and key in observed and key != names.SHARED_TAG))
    return TagChange(add, remove) if add or remove else None


def former_owner(observed: Mapping[str, str], zone: ObjectKey) -> str:
    """Return another Zone that the tags name as the owner, or ""."""
    if observed.get(names.TAG_MANAGED_BY) != "dns-api":
        return ""
    owner = ObjectKey(observed.get(names.TAG_ZONE_NAMESPACE, ""), observed.get(names.TAG_ZONE_NAME, ""))
    return "" if owner == zone else str(owner)
