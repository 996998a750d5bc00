"""The object names of our RecordSets. Pure.

A name is made of the host name, the type and a hash of owner id, Zone and Provider. Two writers therefore conflict
instead of creating duplicates, and another Zone or owner gives another name. A set identifier is included in both
parts.

A deleted RecordSet keeps its name while its successor cannot be published. If it is wanted again in that time, deleting
the successor first would remove the record. So it comes back under a spare name, and keeps that.
A RecordSet that a pipeline has inherited keeps its name too.
"""

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace

from libdnsapi.api.dns.bodies import RecordType
from libdnsapi.api.dns.recordset import RecordSet
from libdnsapi.api.dns.references import ProviderRef
from libdnsapi.api.externaldns.dnsprovider import short_hash
from libdnsapi.api.meta import OBJECT_NAME_MAX_LENGTH, ObjectKey
from libdnsapi.api.source_metadata.generated import is_from_elsewhere
from libdnsapi.api.source_metadata.names import FIRST_OWNER_ANNOTATION, HOSTNAME_ANNOTATION, OWNER_ANNOTATION
from libdnsapi.sources.records.published import SetKey, competes, has_record, is_ready

_NOT_IN_NAMES = re.compile(r"[^a-z0-9.-]+")
_NOT_IN_WORDS = re.compile(r"[^a-z0-9]+")
_WORD_LENGTH = 24
_VARIANTS = ("", "|2", "|3", "|4")
"""The hash inputs for a RecordSet's usual and spare object names. Hashing keeps users from picking one by accident."""


@dataclass(frozen=True, slots=True)
class RecordIdentity:
    """All that the object name of a RecordSet depends on."""

    hostname: str
    type: RecordType
    owner: str
    zone: ObjectKey
    provider: ProviderRef
    identifier: str = ""

    def names(self) -> list[str]:
        """Return a RecordSet's usual object name, then its fallback names. Each is a readable part and a hash."""
        identity = f"{self.owner}|{self.zone}|{self.provider}|{self.hostname}|{self.type}"
        labels = _NOT_IN_NAMES.sub("", self.hostname.replace("*", "any")).split(".")
        readable = ".".join(filter(None, (label.strip("-") for label in labels))) or "record"
        words = [self.type.value.lower()]
        if self.identifier:
            # Hashed first, so that no identifier can end like a spare name.
            identity += f"|member {short_hash(self.identifier)}"
            words += filter(None, _NOT_IN_WORDS.split(self.identifier.lower()[:_WORD_LENGTH]))
        suffixes = (f"-{'-'.join(words)}-{short_hash(identity + variant)}" for variant in _VARIANTS)
        return [readable[: OBJECT_NAME_MAX_LENGTH - len(suffix)].rstrip(".-") + suffix for suffix in suffixes]


class ObjectNames:
    """Chooses the names of a host's wanted RecordSets."""

    def __init__(self, existing: Iterable[RecordSet]) -> None:
        """Index our RecordSets of the host name."""
        self._by_name = {record_set.metadata.name: record_set for record_set in existing}
        self._staying = {name: old for name, old in self._by_name.items() if not old.metadata.deleting}
        self._inherited: set[str] = set()
        self._inherited_for: dict[RecordIdentity, list[str]] = {}
        for name, old in self._staying.items():
            if FIRST_OWNER_ANNOTATION not in old.metadata.annotations:
                continue
            self._inherited.add(name)
            if has_own_name(old):  # a copy serves no identity
                self._inherited_for.setdefault(identity_of(old), []).append(name)

    def choose(self, identity: RecordIdentity) -> str:
        """Return the name of a wanted RecordSet."""
        by_name = self._by_name
        staying = self._staying
        # An inherited RecordSet has its first owner's name, but may belong to another pipeline now.
        names = [name for name in identity.names() if name not in self._inherited] or identity.names()

        in_use = list(self._inherited_for.get(identity, []))
        in_use += [name for name in names if name in staying]
        if in_use:
            # A creation whose answer was lost can leave two. The other one is deleted, so choose the one that answers.
            return max(in_use, key=lambda name: (is_ready(staying[name]), has_record(staying[name])))

        if _needs_spare_name(identity, [by_name[name] for name in names if name in by_name], staying.values()):
            for name in names:
                if name not in by_name:
                    return name
        return names[0]


def _needs_spare_name(identity: RecordIdentity, deleted: Iterable[RecordSet], staying: Iterable[RecordSet]) -> bool:
    """Return True if a deleted RecordSet of this identity keeps its record, and so its name, for a successor."""
    if not any(has_record(record_set) for record_set in deleted):
        return False
    # Without the identifier: a member may also wait for a successor that has another one.
    return any(competes(record_set, identity.zone, SetKey(identity.type)) for record_set in staying)


def has_own_name(record_set: RecordSet) -> bool:
    """Return True if a RecordSet has a name that we generate. A user's copy has a different name."""
    return record_set.metadata.name in replace(identity_of(record_set), owner=first_owner(record_set)).names()


def is_as_made(record_set: RecordSet) -> bool:
    """Return True unless a RecordSet is a user's copy.

    A copy has another name, or contributors in another namespace.
    """
    metadata = record_set.metadata
    return has_own_name(record_set) and not is_from_elsewhere(metadata.namespace, metadata.annotations)


def first_owner(record_set: RecordSet) -> str:
    """Return the owner id that a RecordSet's name was made from."""
    annotations = record_set.metadata.annotations
    return annotations.get(FIRST_OWNER_ANNOTATION) or annotations.get(OWNER_ANNOTATION, "")


def identity_of(record_set: RecordSet) -> RecordIdentity:
    """Return the identity of one of our RecordSets, with its present owner."""
    annotations, spec = record_set.metadata.annotations, record_set.spec
    hostname, owner = annotations.get(HOSTNAME_ANNOTATION, ""), annotations.get(OWNER_ANNOTATION, "")
    return RecordIdentity(hostname, spec.type, owner, record_set.zone_key, spec.provider, spec.set_identifier or "")
