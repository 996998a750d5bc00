"""Rules for Providers: their spec, and that versions in use are not removed."""

from collections.abc import Iterator

from libdnsapi.api.deletions.retain_advice import KEEP_ZONE_RECORDS
from libdnsapi.api.dns.bodies import RDATA_TYPES
from libdnsapi.api.dns.provider import Provider
from libdnsapi.api.meta import JsonObject
from libdnsapi.contract.admission import provider_problems
from libdnsapi.contract.specs.payloads import size_problems
from libdnsapi.dns.problems import Problem
from webhook.answer import ALLOWED, AdmissionAnswer, in_use
from webhook.documents import object_at, text_at, value_at
from webhook.review import Operation, Review
from webhook.validators import shape
from webhook.validators.outline import first_problem
from webhook.validators.snapshot import Snapshot, Usage

MAX_VALUES = 10_000
"""The maximum number of nested values in one Provider. Most of them are in its schemas."""


def validate_spec(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Check a new or edited Provider. An edit must not remove anything that other objects use."""
    problems = _outline_problems(review) or provider_problems(review.object) or _shape_problems(review)
    warnings = () if problems else tuple(_unknown_types(review.object))
    if review.operation is Operation.UPDATE:
        problems = (*problems, *_version_problems(review, snapshot), *_storage_problems(review, snapshot))
    return AdmissionAnswer(problems, warnings)


def _unknown_types(provider: JsonObject) -> Iterator[str]:
    """Yield a warning for entries of `rdataTypes` that have no effect. A later release may know them."""
    for position, version in enumerate(_versions(provider).values()):
        listed = value_at(version, "recordSet", "rdataTypes")
        types = listed if isinstance(listed, list) else ()
        if unknown := [str(type_) for type_ in types if type_ not in RDATA_TYPES]:
            path = f"spec.versions[{position}].recordSet.rdataTypes"
            yield f"{path}: ignored: {', '.join(unknown)}; this release knows {', '.join(RDATA_TYPES)}"


def _outline_problems(review: Review) -> tuple[Problem, ...]:
    """Yield a problem if the document is too large or too wrong for a complete check."""
    if not review.bulky:
        return ()
    first = first_problem(Provider, review.object)
    return (first,) if first else size_problems({"spec": review.object.get("spec")}, MAX_VALUES)


def _shape_problems(review: Review) -> tuple[Problem, ...]:
    """Yield wrong fields that the contract does not check, such as invalid metadata, but that no reader could parse."""
    found = shape.read(Provider, review.object)
    return found if isinstance(found, tuple) else ()


def validate_delete(review: Review, snapshot: Snapshot) -> AdmissionAnswer:
    """Refuse to delete a Provider that is in use."""
    users = Usage()
    for usage in snapshot.usage.values():
        users = users.plus(usage)
    if not users.count:
        return ALLOWED
    refusal = f"Provider {review.name} is still used by {_described(users)}"
    return in_use(f"{refusal}; delete or move them first. {KEEP_ZONE_RECORDS}")


def _version_problems(review: Review, snapshot: Snapshot) -> Iterator[Problem]:
    """Yield a problem for each version that is in use and would be removed or no longer served."""
    before, after = _versions(review.old), _versions(review.object)
    for name, old in before.items():
        users = snapshot.usage.get(name, Usage())
        if not users.count:
            continue
        if name not in after:
            yield Problem("spec.versions", f'version "{name}" cannot be removed: it is used by {_described(users)}')
        elif old.get("served") is True and after[name].get("served") is not True:
            text = f'version "{name}" must stay served: it is used by {_described(users)}'
            yield Problem(f"spec.versions[{list(after).index(name)}].served", text)


def _storage_problems(review: Review, snapshot: Snapshot) -> Iterator[Problem]:
    before, after = _storage(review.old), _storage(review.object)
    if before and after and before != after and snapshot.ledgers.count:
        yield Problem(
            "spec.versions",
            f'storage cannot move from "{before}" to "{after}": {_described(snapshot.ledgers)} '
            "would keep the old version, which is immutable there",
        )


def _versions(provider: JsonObject) -> dict[str, JsonObject]:
    """Return the versions by name, in order. Invalid entries are left out."""
    found = value_at(provider, "spec", "versions")
    items = found if isinstance(found, list) else []
    return {text_at(item, "name"): object_at(item) for item in items if isinstance(item, dict)}


def _storage(provider: JsonObject) -> str:
    return next((name for name, version in _versions(provider).items() if version.get("storage") is True), "")


def _described(users: Usage) -> str:
    return f"{users.count} object{'' if users.count == 1 else 's'}, such as {users.example}"
