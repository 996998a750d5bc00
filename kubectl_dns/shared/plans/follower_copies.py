"""Predicts what core copies into a follower, and what it finds about overrides."""

from collections.abc import Container, Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import NamedTuple

from kubectl_dns.client.cluster import Document
from kubectl_dns.objects.claimed_record import as_reference
from kubectl_dns.shared.plans.changes import KeyedSpec
from kubectl_dns.shared.plans.context import PlanContext
from kubectl_dns.shared.plans.manifests import ManifestKey
from kubectl_dns.shared.plans.pairs import PairRules
from kubectl_dns.shared.plans.providers import ProviderContracts
from libdnsapi.api.dns.recordset import RecordSetSpec
from libdnsapi.api.dns.zone import Zone
from libdnsapi.api.status.followers import REPLACES_ANNOTATION, copy_name
from libdnsapi.contract.follower_copies import BEHIND_CNAME, NotCopied, ZonePair, alias_target, as_cname
from libdnsapi.contract.follower_overrides import can_replace, describe_removal, find_mismatch
from libdnsapi.contract.specs.versions import served_version
from libdnsapi.contract.targets import Target
from libdnsapi.dns.names import fqdn
from libdnsapi.rules.access.permissions import may_override
from libdnsapi.rules.access.policy import policy_refusal

type Specs = dict[str, dict[ManifestKey, RecordSetSpec]]
"""The RecordSets of one Zone, by owner name."""


class Gap(NamedTuple):
    """An original that gets no copy."""

    original: ManifestKey
    note: str
    fields: Document
    """What scripts read."""


@dataclass(frozen=True)
class Copier:
    """A leader and one follower, as they are after the plan."""

    leader: Zone
    follower: Zone
    originals: Specs
    overrides: Specs
    existing: set[ManifestKey]
    """The RecordSets that the follower has met before the plan, with the copies that may be read."""
    providers: ProviderContracts
    context: PlanContext

    def list_gaps(self, only: Container[ManifestKey] | None) -> Iterator[Gap]:
        """Yield each original that gets no copy, among these or, for None, among all."""
        for _, specs in sorted(self.originals.items()):
            has_proposal = False
            for key in sorted(specs, key=lambda key: (specs[key].type, key)):
                if only is not None and key not in only:
                    continue
                reason = self._find_gap(key, specs[key])
                if reason is None:
                    continue
                if reason.instead and has_proposal:
                    reason = NotCopied(reason.cause, "The CNAME that is proposed for this name replaces it too.")
                has_proposal |= reason.instead is not None
                yield self._describe_gap(key, specs[key], reason)

    def _describe_gap(self, key: ManifestKey, spec: RecordSetSpec, reason: NotCopied) -> Gap:
        name = fqdn(spec.name, self.leader.spec.domain_name)
        zone = self.follower.key
        home = self._choose_namespace(key.namespace, reason.instead)
        note = f"{name} {spec.type} ({key.object_key}) is not copied to Zone {zone}: {reason.cause}."
        fields = {
            "zone": as_reference(zone),
            "original": as_reference(key.object_key),
            "name": name,
            "type": spec.type,
            "cause": reason.cause,
            "instead": reason.manifest(home),
        }
        return Gap(key, f"{note} {reason.remedy(home)}", fields)

    def find_removal(self, key: ManifestKey, name: str) -> str | None:
        """Return why a new override is refused, if it excludes records that it cannot replace."""
        new = self.overrides.get(name, {}).get(key)
        if new is None:
            return None
        rivals = [spec for other, spec in self.overrides[name].items() if other != key]
        originals = self.originals.get(name, {})
        if alias := self._find_copied_alias(name, self.existing):
            originals = {alias: as_cname(originals[alias])}

        removed = []
        for other, original in originals.items():
            if not self._make_pair(original).needs(original) or can_replace(new.type, original.type):
                continue
            # The follower does not lose an original that another override hides already.
            if self._excludes(new, original) and not any(self._excludes(rival, original) for rival in rivals):
                removed.append((original.type, other.object_key))
        return describe_removal(new.type, removed) if removed else None

    def find_mismatches(self, changed: set[ManifestKey]) -> list[tuple[ManifestKey, str]]:
        """Return a note for each change after which an override may not answer like a record that has no copy."""
        notes = []
        for name in self.overrides:
            for key, original in self.originals.get(name, {}).items():
                overrides = self._find_overrides(key, original)
                replacing = {other: spec for other, spec in overrides.items() if can_replace(spec.type, original.type)}
                warned = next((other for other in (*replacing, key) if other in changed), None)
                if replacing and warned and (note := self._describe_mismatch(original, replacing)):
                    notes.append((warned, note))
        return list(dict.fromkeys(notes))

    def _describe_mismatch(self, original: RecordSetSpec, overrides: dict[ManifestKey, RecordSetSpec]) -> str:
        if not self._find_refusal(original):
            return ""
        at_name = list(self.originals[original.name].values())
        mismatch = find_mismatch(self._make_pair(original), original, at_name, list(overrides.values()), set())
        if mismatch is None:
            return ""
        return (
            f"RecordSet {min(overrides).object_key} has other values than the leader. Zone {self.follower.key} "
            f"is Behind unless that RecordSet has the annotation {REPLACES_ANNOTATION}: {mismatch.token}"
        )

    def _find_gap(self, key: ManifestKey, spec: RecordSetSpec) -> NotCopied | None:
        pair = self._make_pair(spec)
        overrides = self._find_overrides(key, spec)
        if not pair.needs(spec) or any(can_replace(override.type, spec.type) for override in overrides.values()):
            return None
        if overrides:
            return NotCopied.hidden_by(min(overrides).object_key)
        if self.overrides.get(spec.name):
            return self._find_refusal(spec)

        at_name = self.originals[spec.name]
        alias = self._find_copied_alias(spec.name, self.existing) or self._find_copied_alias(spec.name, at_name)
        if alias is None:
            return self._find_refusal(spec)
        is_answered = pair.fits_cname(spec) and alias_target(spec) == alias_target(at_name[alias])
        return None if is_answered else BEHIND_CNAME

    def _find_copied_alias(self, name: str, known: Container[ManifestKey]) -> ManifestKey | None:
        """Return the alias whose CNAME the follower has, given only the `known` RecordSets."""
        specs = {key: spec for key, spec in self.originals.get(name, {}).items() if key in known}
        zone = self.follower.key
        has_cname = ManifestKey("RecordSet", zone.namespace, copy_name(zone.name, name, "CNAME")) in known
        for key in sorted(specs, key=lambda key: specs[key].type):
            spec = specs[key]
            pair = self._make_pair(spec)
            if (has_cname and pair.fits_cname(spec)) or pair.gets_cname(spec, list(specs.values())):
                return key
        return None

    def _find_refusal(self, spec: RecordSetSpec) -> NotCopied | None:
        pair = self._make_pair(spec)
        copy = pair.copy_of(spec, list(self.originals[spec.name].values()))
        if isinstance(copy, NotCopied):
            return copy
        contract = self.providers.contract(pair.provider.name)
        version = served_version(pair.provider, Target.RECORD_SET, contract).version if contract else None
        return pair.refusal(copy, version) if version else None

    def _find_overrides(self, key: ManifestKey, original: RecordSetSpec) -> dict[ManifestKey, RecordSetSpec]:
        overrides = {}
        for other, spec in self.overrides.get(original.name, {}).items():
            is_rightful = may_override(other.namespace, key.namespace, self.follower.key.namespace)
            if is_rightful and self._excludes(spec, original):
                overrides[other] = spec
        return overrides

    def _excludes(self, override: RecordSetSpec, original: RecordSetSpec) -> bool:
        if override.type is original.type:
            return True
        zone = self.follower.key
        key = ManifestKey("RecordSet", *zone)
        return self._rules.exclude(zone, KeyedSpec(key, original.to_json()), KeyedSpec(key, override.to_json()))

    @cached_property
    def _rules(self) -> PairRules:
        return PairRules(self.providers, {self.follower.key: self.follower.to_json()})

    def _make_pair(self, spec: RecordSetSpec) -> ZonePair:
        return ZonePair(self.leader, self.follower, spec.provider)

    def _choose_namespace(self, team: str, spec: RecordSetSpec | None) -> str:
        """Return the original's namespace if the follower admits a RecordSet from there, else the follower's."""
        rules = self.follower.spec.allowed_record_sets or ()
        if spec is None or policy_refusal(rules, self.context.labels(team).known, spec.name, spec.type, team):
            return self.follower.key.namespace
        return team
