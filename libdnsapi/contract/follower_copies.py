"""Turns a leader's record set into its copy for a follower, or says why there is none. Core and `plan` share it."""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from libdnsapi.api.dns.bodies import CONTENT_FIELDS, CNAMEBody, RecordType
from libdnsapi.api.dns.recordset import RECORD_SETS, RecordSet, RecordSetSpec
from libdnsapi.api.dns.references import LocalRef, ProviderRef
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.dns.zoneunit import RecordSetItem
from libdnsapi.api.meta import JsonObject, ObjectKey, ObjectMeta
from libdnsapi.api.status.active_passive import is_active_record
from libdnsapi.api.status.followers import copy_name
from libdnsapi.contract.cel.engine import unlimited
from libdnsapi.contract.content import read_content
from libdnsapi.contract.record_sets import own_problems
from libdnsapi.contract.specs.payloads import payload_problems
from libdnsapi.contract.targets import Target
from libdnsapi.contract.versions import VersionContract
from libdnsapi.dns.names import fqdn, fqdn_problem
from libdnsapi.rules.zones.other_zones import ZoneVisibility, visibility_of

AUTOMATIC_TTL = 300
ALIAS_TTL = 60
"""The TTL of the CNAME for an alias. Load balancers answer with the same."""
HOST_TYPES = frozenset({RecordType.A, RecordType.AAAA, RecordType.CNAME})
"""The types that lead clients to a host."""
_DROPPED_OPTIONS = frozenset({"comment", "tags", "ttl", "proxied"})
"""Options that another provider can do without, unless the record is proxied. Any other may change the answer."""
_COPIED_FIELDS = ("name", "type", "set_identifier", *(field for field in CONTENT_FIELDS if field != "adoption"))
_WRITE_ONE = "Write a RecordSet for the follower"

Original = RecordSetItem | RecordSetSpec


class NotCopied(NamedTuple):
    """Why a follower cannot have a copy."""

    cause: str
    """A few words, such as "alias". They contain no value of a proxied record."""
    advice: str = f"{_WRITE_ONE} that it accepts."
    """A sentence that says what to do."""
    instead: RecordSetSpec | None = None
    """A RecordSet for the follower that would do, if one can be derived."""

    @classmethod
    def hidden_by(cls, override: ObjectKey) -> NotCopied:
        """Return the cause for a record that an override of another type keeps out."""
        return cls(f"hidden by RecordSet {override}", "Replace that with a type that can share the name, or delete it.")

    def manifest(self, namespace: str) -> JsonObject | None:
        """Return `instead` as an object of this namespace."""
        if (spec := self.instead) is None:
            return None
        name = copy_name(spec.zone_ref.name, spec.name, spec.type).removeprefix("copy-")
        metadata: JsonObject = {"namespace": namespace, "name": name}
        return {
            "apiVersion": RECORD_SETS.api_version,
            "kind": "RecordSet",
            "metadata": metadata,
            "spec": spec.to_json(),
        }

    def remedy(self, namespace: str) -> str:
        """Return the advice in one line, with the manifest if there is one."""
        manifest = self.manifest(namespace)
        return self.advice if manifest is None else f"{self.advice} Apply: {json.dumps(manifest)}"


BEHIND_CNAME = NotCopied(
    "the alias of this name is a CNAME there",
    "A CNAME allows no other record. Use another name, or override the alias with fixed addresses.",
)


@dataclass(frozen=True, slots=True)
class ZonePair:
    """A leader and one of its followers."""

    leader: Zone
    follower: Zone
    written_for: ProviderRef
    """The Provider version of the originals' options."""

    @property
    def provider(self) -> ProviderRef:
        """The Provider version of the copies."""
        own = self.follower.spec.provider
        return self.written_for if own.name == self.written_for.name else own

    @property
    def has_one_domain(self) -> bool:
        """True if both Zones have the same domain."""
        return self.leader.spec.domain_name == self.follower.spec.domain_name

    @property
    def has_same_clients(self) -> bool:
        """True for a public follower of the same domain. Its answers must be the leader's."""
        return self.has_one_domain and visibility_of(self.follower) is not ZoneVisibility.PRIVATE

    @property
    def copies_aliases(self) -> bool:
        """True if the follower asks for CNAMEs in the place of aliases."""
        return self.follower.spec.follows is not None and self.follower.spec.follows.aliases == "CNAME"

    def fits_cname(self, original: Original) -> bool:
        """Return True for an alias that the follower's provider cannot have, and whose addresses a CNAME can give."""
        is_simple = original.name != "@" and original.set_identifier is None
        is_address = original.type in (RecordType.A, RecordType.AAAA)
        return is_simple and is_address and bool(alias_target(original)) and self.provider != self.written_for

    def gets_cname(self, original: Original, at_name: Sequence[Original]) -> bool:
        """Return True if an alias is first copied as a CNAME. `at_name` has the leader's record sets of its name."""
        is_possible = self.copies_aliases and self.fits_cname(original)
        return is_possible and not self._stays_inside(original) and not self._hidden_types(original, at_name)

    def needs(self, original: Original) -> bool:
        """Return False for ACME tokens, delegations and records of roles that would mean nothing at the follower."""
        domain = self.follower.spec.domain_name
        if is_active_record(fqdn(original.name, domain), original.type, domain):
            return False
        if isinstance(original, RecordSetItem) and original.acme_tokens:
            return self.has_same_clients
        return self.has_one_domain or original.type not in (RecordType.NS, RecordType.DS)

    def copy_of(self, original: Original, at_name: Sequence[Original] = ()) -> RecordSetSpec | NotCopied:
        """Return the spec of a record set's copy. `refusal` checks it against the follower's Provider."""
        key, options = self.follower.key, original.options or {}
        spec = RecordSetSpec(
            zone_ref=LocalRef(namespace=key.namespace, name=key.name),
            provider=self.provider,
            **{field: getattr(original, field) for field in _COPIED_FIELDS},
        )
        alias = options.get("alias")
        if self.provider == self.written_for:
            return self._with_alias(spec, alias) if isinstance(alias, dict) else spec
        if options.get("proxied"):
            return NotCopied("proxied", f"A copy would reveal the origin. {_WRITE_ONE} with a public target.")
        if spec.set_identifier is not None:
            return NotCopied("routing group", f"{_WRITE_ONE} with the values that all its clients should get.")
        if isinstance(alias, dict):
            return self._for_alias(spec, at_name)
        if unknown := sorted(options.keys() - _DROPPED_OPTIONS):
            return NotCopied(f"option {unknown[0]}")
        return spec.model_copy(update={"options": None, "ttl": spec.ttl or AUTOMATIC_TTL})

    def refusal(self, spec: RecordSetSpec, version: VersionContract) -> NotCopied | None:
        """Return why the follower's Provider version would refuse a copy, or None."""
        if spec.type not in version.supported_types:
            return NotCopied("type not supported", "Delete the record, or choose a provider that has this type.")
        if too_long := fqdn_problem(spec.name, self.follower.spec.domain_name):
            return NotCopied(f"spec.name: {too_long}", "Use a shorter name.")
        claim = RecordSet(metadata=ObjectMeta(namespace=self.follower.key.namespace), spec=spec)
        problems = [*own_problems(claim, version)]
        problems = problems or [*payload_problems(version, Target.RECORD_SET, claim.to_json(), unlimited)]
        return NotCopied(str(problems[0])) if problems else None

    def _with_alias(self, spec: RecordSetSpec, alias: JsonObject) -> RecordSetSpec | NotCopied:
        """Point an alias to a record of its own zone at that record's copy. No alias can leave its zone for another."""
        domain = self.leader.spec.domain_name
        if f"/dnszones/{domain}/" in str(alias.get("resourceID", "")).lower():
            return self._for_alias(spec, ())  # the new id would need the follower's account
        if "hostedZoneID" not in alias or alias["hostedZoneID"] != _zone_id(self.leader):
            return spec
        prefix = str(alias.get("dnsName")).lower().removesuffix(".").removesuffix(domain)
        target = {"dnsName": f"{prefix}{self.follower.spec.domain_name}.", "hostedZoneID": _zone_id(self.follower)}
        return spec.model_copy(update={"options": {**(spec.options or {}), "alias": alias | target}})

    def _for_alias(self, spec: RecordSetSpec, at_name: Sequence[Original]) -> NotCopied:
        advice = f"{_WRITE_ONE} with fixed values, or with an alias of its own provider."
        if spec.name == "@" or not alias_target(spec) or spec.type not in HOST_TYPES:
            return NotCopied("alias", advice)
        if hidden := self._hidden_types(spec, at_name):
            return NotCopied("alias", f"A CNAME would hide this name's {', '.join(hidden)}. {advice}")
        if self._stays_inside(spec):
            advice = "A CNAME can replace it if the follower has the target, but also gives the target's other types."
        elif self.copies_aliases:
            return NotCopied("alias", f"The follower has another record at this name, so it gets no CNAME. {advice}")
        else:
            advice = "A CNAME can replace it, but hides the name's other types."
        return NotCopied("alias", advice, as_cname(spec))

    def _hidden_types(self, alias: Original, at_name: Sequence[Original]) -> list[str]:
        others = (original for original in at_name if original.type is not alias.type and self.needs(original))
        target = alias_target(alias)
        return sorted(
            {original.type for original in others if not self.fits_cname(original) or alias_target(original) != target}
        )

    def _stays_inside(self, alias: Original) -> bool:
        return f".{alias_target(alias)}".endswith(f".{self.leader.spec.domain_name}")


def _zone_id(zone: Zone) -> str:
    """Return a Zone's id. For one that does not exist yet, `plan` needs any valid id."""
    data = zone.status.provider.data if zone.status.provider is not None else None
    return str((data or zone.spec.adoption or {}).get("hostedZoneID", "ZUNKNOWN"))


def alias_target(record_set: Original) -> str:
    """Return the host name that an alias leads to, or "". Azure's aliases have none."""
    # Without the body, a CNAME's own target does not count.
    return read_content({"options": record_set.options}).host


def as_cname[OriginalT: (RecordSetItem, RecordSetSpec)](alias: OriginalT) -> OriginalT:
    """Return an alias as a CNAME to its target."""
    body = CNAMEBody(target=alias_target(alias))
    return alias.model_copy(update={"type": RecordType.CNAME, "ttl": ALIAS_TTL, "cname": body, "options": None})
