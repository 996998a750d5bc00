"""Decides which copies of wildcards to write and to delete. Pure."""

from collections.abc import Collection, Container, Iterable, Iterator, Mapping
from dataclasses import dataclass

from libdnsapi.api._acme import WILDCARD_COPY_LABEL
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.externaldns.names import YIELDS_TO_ANNOTATION
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.dns.visibility import ancestors
from sources_controller.acme.wildcards.copies import (
    CHALLENGES_ANNOTATION,
    Copy,
    CoveredToken,
    is_decided,
    relying_on,
)


@dataclass(frozen=True, slots=True)
class CopiesSnapshot:
    """All tokens below wildcards, and all copies."""

    tokens: tuple[CoveredToken, ...]
    """Those that are wanted, and those whose RecordSet is not gone yet."""
    copies: Mapping[ObjectKey, RecordSet]
    successors: Mapping[ObjectKey, str]
    """For a copy whose name another RecordSet waits for: that RecordSet's namespace."""
    refused: Container[ObjectKey] = ()
    """The copies that the API server has refused to write."""


@dataclass(frozen=True, slots=True)
class CreateCopy:
    """Create a RecordSet."""

    key: ObjectKey
    body: JsonObject


@dataclass(frozen=True, slots=True)
class UpdateCopy:
    """Change a RecordSet."""

    key: ObjectKey
    patch: JsonObject


@dataclass(frozen=True, slots=True)
class DeleteCopy:
    """Delete a RecordSet."""

    key: ObjectKey
    resource_version: str


CopyAction = CreateCopy | UpdateCopy | DeleteCopy


def plan_copies(snapshot: CopiesSnapshot) -> Iterator[CopyAction]:
    """Yield the writes. Hosts get their copies from the top down, and lose them from the bottom up."""
    wanted: dict[ObjectKey, Copy] = {}
    relying: dict[ObjectKey, set[str]] = {}
    due: set[ObjectKey] = set()
    for token in (token for token in snapshot.tokens if token.is_switched_on):
        is_due = True
        for level in _levels(token, snapshot.copies):
            for copy in level:
                wanted[copy.key] = copy
                relying.setdefault(copy.key, set()).update(token.challenges)
            keys = [copy.key for copy in level if copy.can_be_written]
            due.update(keys if is_due else ())
            is_due = is_due and all(key in snapshot.refused or is_decided(snapshot.copies.get(key)) for key in keys)
    for key, copy in wanted.items():
        if (found := snapshot.copies.get(key)) is not None:
            yield from _correct(found, copy, relying[key])
        elif key in due:
            yield CreateCopy(key, _body(copy, relying[key]))
    yield from _remove([found for key, found in snapshot.copies.items() if key not in wanted], snapshot.successors)


def _levels(token: CoveredToken, copies: Mapping[ObjectKey, RecordSet]) -> Iterator[list[Copy]]:
    """Yield the copies that a token needs now.

    A deletion cannot be taken back, so a Challenge lets all copies of a host go once one of them is being deleted.
    """
    for level in token.levels():
        found = (copies.get(copy.key) for copy in level)
        if token.challenges and any(one is not None and one.metadata.deleting for one in found):
            return
        yield level


def _correct(found: RecordSet, copy: Copy, challenges: set[str]) -> Iterator[CopyAction]:
    if found.metadata.deleting:
        return
    spec = _difference(_content(found), _content(copy.source)) if copy.can_be_written else {}
    has_owner = [one.uid for one in found.metadata.owner_references] == [copy.source.metadata.uid]
    if spec or not has_owner or not challenges <= relying_on(found):
        metadata = {"resourceVersion": found.metadata.resource_version, **_metadata(copy, challenges)}
        yield UpdateCopy(found.key, {"metadata": metadata, "spec": spec})


def _remove(unwanted: Collection[RecordSet], successors: Mapping[ObjectKey, str]) -> Iterator[CopyAction]:
    above = {(one.zone_key, name) for one in unwanted for name in ancestors(_host(one))}
    for found in (one for one in unwanted if not one.metadata.deleting):
        version, successor = found.metadata.resource_version, successors.get(found.key)
        if successor not in (None, found.key.namespace, found.metadata.annotations.get(YIELDS_TO_ANNOTATION)):
            # Core then lets the other namespace replace the record without a gap.
            metadata: JsonObject = {"resourceVersion": version, "annotations": {YIELDS_TO_ANNOTATION: successor}}
            yield UpdateCopy(found.key, {"metadata": metadata})
        elif successor or (found.zone_key, _host(found)) not in above:
            yield DeleteCopy(found.key, version)


def _host(found: RecordSet) -> str:
    return found.spec.name.removeprefix("*.")


def _content(found: RecordSet) -> JsonObject:
    fixed = ("zoneRef", "provider", "type", "name", "setIdentifier", "adoption")
    return {field: value for field, value in found.spec.to_json().items() if field not in fixed}


def _difference(old: JsonObject, new: JsonObject) -> JsonObject:
    """Return the JSON merge patch from one object to another (RFC 7386)."""
    patch: JsonObject = dict.fromkeys(old.keys() - new.keys())
    for field, value in new.items():
        if (before := old.get(field)) != value:
            patch[field] = _difference(before, value) if isinstance(before, dict) and isinstance(value, dict) else value
    return patch


def _metadata(copy: Copy, challenges: Iterable[str]) -> JsonObject:
    kind: JsonObject = {"apiVersion": RECORD_SETS.api_version, "kind": RECORD_SETS.kind}
    return {
        "annotations": {CHALLENGES_ANNOTATION: " ".join(sorted(challenges))},
        "ownerReferences": [kind | {"name": copy.source.metadata.name, "uid": copy.source.metadata.uid}],
    }


def _body(copy: Copy, challenges: Iterable[str]) -> JsonObject:
    spec = {field: value for field, value in copy.source.spec.to_json().items() if field != "adoption"}
    return {
        "apiVersion": RECORD_SETS.api_version,
        "kind": RECORD_SETS.kind,
        "metadata": {**copy.key._asdict(), "labels": {WILDCARD_COPY_LABEL: "true"}, **_metadata(copy, challenges)},
        "spec": spec | {"name": copy.name},
    }
