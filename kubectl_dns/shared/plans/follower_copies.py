"""Predicts what core copies into a follower, and what it finds about overrides."""

from collections.abc import Iterator
from dataclasses import dataclass

from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.objects.claims import Document
from kubectl_dns.shared.plans.manifests import Key
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from kubectl_dns.shared.plans.surroundings import Surroundings
from libdnsapi.api._followers import REPLACES_ANNOTATION, copy_name
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.meta import ObjectKey
from libdnsapi.contract._follower_copies import BEHIND_CNAME, NotCopied, ZonePair, alias_target, as_cname
from libdnsapi.contract._follower_overrides import can_replace, describe_removal, find_mismatch
from libdnsapi.contract._specs.versions import served_version
from libdnsapi.contract.targets import Target
from libdnsapi.dns.names import fqdn
from libdnsapi.dns.policy import policy_refusal

Specs = dict[str, dict[Key, RecordSetSpec]]
"""The RecordSets of one Zone, by owner name."""


@dataclass(frozen=True, slots=True)
class Copier:
    """A leader and one follower, as they are after the plan."""

    leader: Zone
    follower: Zone
    originals: Specs
    overrides: Specs
    existing: set[Key]
    """The RecordSets that the follower has met before the plan, with the copies that may be read."""
    providers: ProviderContracts
    around: Surroundings

    def gaps(self, only: set[Key] | None) -> Iterator[tuple[Key, str, Document]]:
        """Yield each original that gets no copy, with a note and the fields that scripts read."""
        for name, specs in sorted(self.originals.items()):
            full, has_proposal = fqdn(name, self.leader.spec.domain_name), False
            for key, spec in sorted(specs.items(), key=lambda pair: (pair[1].type, pair[0])):
                if (only is not None and key not in only) or (gap := self._gap(key, spec)) is None:
                    continue
                if gap.instead and has_proposal:
                    gap = NotCopied(gap.cause, "The CNAME that is proposed for this name replaces it too.")
                has_proposal |= gap.instead is not None
                home, zone = self._namespace(key[1], gap.instead), self.follower.key
                note = f"{full} {spec.type} ({key[1]}/{key[2]}) is not copied to Zone {zone}: {gap.cause}."
                entry = {"zone": as_reference(zone), "original": as_reference(key[1:]), "name": full, "type": spec.type}
                yield key, f"{note} {gap.remedy(home)}", entry | {"cause": gap.cause, "instead": gap.manifest(home)}

    def find_removal(self, key: Key, name: str) -> str | None:
        """Return why a new override is refused, if it excludes records that it cannot replace."""
        if (new := self.overrides.get(name, {}).get(key)) is None:
            return None
        rivals = [one for other, one in self.overrides[name].items() if other != key]
        wanted = self.originals.get(name, {})
        if alias := self._find_copied_alias(name, self.existing):
            wanted = {alias: as_cname(wanted[alias])}
        lost = [
            (one.type, ObjectKey(*other[1:]))
            for other, one in wanted.items()
            if self._pair(one).needs(one) and not can_replace(new.type, one.type) and self._excludes(new, one)
            if not any(self._excludes(rival, one) for rival in rivals)
        ]
        return describe_removal(new.type, lost) if lost else None

    def find_mismatches(self, changed: set[Key]) -> list[tuple[Key, str]]:
        """Return a note for each change after which an override may not answer like a record that has no copy."""
        notes = []
        for key, spec in (pair for name in self.overrides for pair in self.originals.get(name, {}).items()):
            found = {
                other: one for other, one in self._overrides(key, spec).items() if can_replace(one.type, spec.type)
            }
            owner = next((one for one in (*found, key) if one in changed), None)
            if not (found and owner and self._refusal(spec)):
                continue
            at_name = [*self.originals[spec.name].values()]
            if mismatch := find_mismatch(self._pair(spec), spec, at_name, [*found.values()], set()):
                text = (
                    f"RecordSet {'/'.join(min(found)[1:])} has other values than the leader. Zone {self.follower.key} "
                    f"is Behind unless that RecordSet has the annotation {REPLACES_ANNOTATION}: {mismatch.token}"
                )
                notes.append((owner, text))
        return list(dict.fromkeys(notes))

    def _gap(self, key: Key, spec: RecordSetSpec) -> NotCopied | None:
        pair, overrides = self._pair(spec), self._overrides(key, spec)
        if not pair.needs(spec) or any(can_replace(one.type, spec.type) for one in overrides.values()):
            return None
        if overrides:
            return NotCopied.hidden_by(ObjectKey(*min(overrides)[1:]))
        if self.overrides.get(spec.name):
            return self._refusal(spec)
        specs = self.originals[spec.name]
        if alias := self._find_copied_alias(spec.name, self.existing) or self._find_copied_alias(spec.name, {*specs}):
            return None if pair.fits_cname(spec) and alias_target(spec) == alias_target(specs[alias]) else BEHIND_CNAME
        return self._refusal(spec)

    def _find_copied_alias(self, name: str, known: set[Key]) -> Key | None:
        """Return the alias whose CNAME the follower has, given only the `known` RecordSets."""
        specs, zone = {key: one for key, one in self.originals.get(name, {}).items() if key in known}, self.follower.key
        has_cname = ("RecordSet", zone.namespace, copy_name(zone.name, name, "CNAME")) in known
        for key, one in sorted(specs.items(), key=lambda pair: pair[1].type):
            if (has_cname and self._pair(one).fits_cname(one)) or self._pair(one).gets_cname(one, [*specs.values()]):
                return key
        return None

    def _refusal(self, spec: RecordSetSpec) -> NotCopied | None:
        pair = self._pair(spec)
        if isinstance(copy := pair.copy_of(spec, [*self.originals[spec.name].values()]), NotCopied):
            return copy
        contract = self.providers.contract(pair.provider.name)
        version = served_version(pair.provider, Target.RECORD_SET, contract).version if contract else None
        return pair.refusal(copy, version) if version else None

    def _overrides(self, key: Key, spec: RecordSetSpec) -> dict[Key, RecordSetSpec]:
        rightful, own = {key[1], self.follower.key.namespace}, self.overrides.get(spec.name, {})
        return {other: one for other, one in own.items() if other[1] in rightful and self._excludes(one, spec)}

    def _excludes(self, override: RecordSetSpec, original: RecordSetSpec) -> bool:
        zone = self.follower.key
        rules, key = PairRules(self.providers, {zone: self.follower.to_json()}), ("RecordSet", *zone)
        is_same_type = override.type is original.type
        return is_same_type or rules.exclude(zone, (key, original.to_json()), (key, override.to_json()))

    def _pair(self, spec: RecordSetSpec) -> ZonePair:
        return ZonePair(self.leader, self.follower, spec.provider)

    def _namespace(self, team: str, spec: RecordSetSpec | None) -> str:
        """Return the original's namespace if the follower admits a RecordSet from there, else the follower's."""
        rules = self.follower.spec.allowed_record_sets or ()
        is_admitted = spec and not policy_refusal(rules, self.around.labels(team).known, spec.name, spec.type, team)
        return team if is_admitted else self.follower.key.namespace
