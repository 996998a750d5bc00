"""Decides which RecordSets the open Challenges of one namespace need at one name. Pure."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from libdnsapi.acme.challenge import CHALLENGES, SOLVER, Challenge
from libdnsapi.acme.placement import MAX_TOKENS, TOKEN_TTL, ChallengeRecord, PlacedRecord, Unsolvable, record_of
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet
from libdnsapi.api.meta import JsonObject, ObjectKey
from libdnsapi.api.names import ACME_CHALLENGE_LABEL

FQDN_ANNOTATION = f"{SOLVER.group}/fqdn"
"""On a RecordSet that was made from Challenges: its full name, by which it is found even without its Zone."""


@dataclass(frozen=True, slots=True)
class CreateTokens:
    """Create a RecordSet."""

    key: ObjectKey
    body: JsonObject
    place: PlacedRecord
    owners: tuple[Challenge, ...]


@dataclass(frozen=True, slots=True)
class UpdateTokens:
    """Change the values or owners of a RecordSet."""

    key: ObjectKey
    patch: JsonObject


@dataclass(frozen=True, slots=True)
class DeleteTokens:
    """Delete a RecordSet that no Challenge needs."""

    key: ObjectKey
    resource_version: str


TokenAction = CreateTokens | UpdateTokens | DeleteTokens


def plan_tokens(
    challenges: Sequence[tuple[Challenge, PlacedRecord | Unsolvable]], existing: Sequence[RecordSet]
) -> Iterator[TokenAction]:
    """Yield the writes that ACME Challenges need. A RecordSet that is being deleted is recreated once it is gone."""
    places = {place.key: place for _, place in challenges if isinstance(place, PlacedRecord)}
    owners = _assign_challenges(challenges, existing)
    for found in existing:
        places.pop(found.key, None)
        if not found.metadata.deleting:
            yield from _correct(found, owners[found.key])
    for key, place in places.items():
        yield CreateTokens(key, _body(place, owners[key]), place, tuple(owners[key]))


def _assign_challenges(
    challenges: Sequence[tuple[Challenge, PlacedRecord | Unsolvable]], existing: Sequence[RecordSet]
) -> defaultdict[ObjectKey, list[Challenge]]:
    """Return the Challenges whose tokens each RecordSet gets."""
    published_in = {}
    for record_set in existing:
        for uid in _owner_uids(record_set):
            published_in[uid] = record_set.key

    # A published token stays when the set is full, so its Challenge comes first.
    published = [(challenge, place) for challenge, place in challenges if challenge.metadata.uid in published_in]
    new = [(challenge, place) for challenge, place in challenges if challenge.metadata.uid not in published_in]
    owners = defaultdict[ObjectKey, list[Challenge]](list)
    for challenge, place in (*published, *new):
        # It also stays while no Zone can be chosen for its Challenge.
        key = place.key if isinstance(place, PlacedRecord) else published_in.get(challenge.metadata.uid)
        if key is not None and len(owners[key]) < MAX_TOKENS:
            owners[key].append(challenge)
    return owners


def _owner_uids(found: RecordSet) -> set[str]:
    return {owner.uid for owner in found.metadata.owner_references}


def _correct(found: RecordSet, owners: Sequence[Challenge]) -> Iterator[TokenAction]:
    version, content = found.metadata.resource_version, _content(owners)
    has_content = content.items() <= found.spec.to_json().items()
    if not owners:
        yield DeleteTokens(found.key, version)
    elif not has_content or _owner_uids(found) != {owner.metadata.uid for owner in owners}:
        yield UpdateTokens(found.key, {"metadata": {"resourceVersion": version, **_owned_by(owners)}, "spec": content})


def _content(owners: Sequence[Challenge]) -> JsonObject:
    """Return the tokens with the longest TTL of their issuers, because providers refuse TTLs that are too short."""
    ttls = (record.ttl for record in map(record_of, owners) if isinstance(record, ChallengeRecord))
    return {"ttl": max(ttls, default=TOKEN_TTL), "txt": {"values": [*sorted({owner.spec.key for owner in owners})]}}


def _owned_by(owners: Sequence[Challenge]) -> JsonObject:
    kind: JsonObject = {"apiVersion": CHALLENGES.api_version, "kind": CHALLENGES.kind}
    return {"ownerReferences": [kind | {"name": owner.metadata.name, "uid": owner.metadata.uid} for owner in owners]}


def _body(place: PlacedRecord, owners: Sequence[Challenge]) -> JsonObject:
    return {
        "apiVersion": RECORD_SETS.api_version,
        "kind": RECORD_SETS.kind,
        "metadata": {
            **place.key._asdict(),
            "labels": {ACME_CHALLENGE_LABEL: "true"},
            "annotations": {FQDN_ANNOTATION: place.record.fqdn},
            **_owned_by(owners),
        },
        "spec": {
            "zoneRef": place.zone.key._asdict(),
            "provider": place.zone.spec.provider.to_json(),
            "type": "TXT",
            "name": place.name,
            **_content(owners),
        },
    }
