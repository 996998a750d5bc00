"""Compares the entries of one namespace's DNSEndpoints with their RecordSets, or else with the earlier entries."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from kubectl_dns.endpoints import reading, stored
from kubectl_dns.endpoints.destinations import Destination, Destinations
from kubectl_dns.endpoints.reading import Asked
from kubectl_dns.explain.availability import Place
from kubectl_dns.objects import claims, grants
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.plans import differences
from kubectl_dns.plans.changes import PlannedAction, PlannedChange, PlanVerdict
from kubectl_dns.plans.manifests import Key
from libdnsapi.api._domains import relative_name
from libdnsapi.api.externaldns.dnsprovider import DEFAULT_TTL
from libdnsapi.api.externaldns.names import POLICY_ANNOTATION
from libdnsapi.api.names import API_VERSION
from libdnsapi.dns._alias_zones import alias_zone
from libdnsapi.dns._endpoint_entries import TYPES, family

SetKey = tuple[str, str, str]
"""Full name, type and set identifier."""
_ADDRESS: Document = {"type": "A", "a": {"addresses": ["192.0.2.1"]}}
"""Stands in for an alias, which needs the same name and type."""
_COMES_BACK = "To get the RecordSet back, put the entry back into the DNSEndpoint."
_UNSEEN = "you can see no Zone for this name. Ask the Zone's owner whether this namespace may use it."


@dataclass(frozen=True, slots=True)
class Draft:
    """An entry's change, and the RecordSet whose verdict it shares. Without `manifest`, that one is deleted."""

    change: PlannedChange
    record_set: Key | None = None
    manifest: Document | None = None

    def judged(self, found: PlannedChange | None) -> PlannedChange:
        """Return the change with the verdict and the notes of its RecordSet."""
        if found is None:
            return self.change
        notes = (f"{self.change.entry}: {note}" if self.change.entry else note for note in found.notes)
        change = replace(self.change, verdict=found.verdict, needs_care=found.needs_care).noted(*notes)
        return change.noted(_COMES_BACK) if found.notes and self.manifest is None else change


class Entries:
    """The record sets that some DNSEndpoints of one namespace ask for, before and after."""

    def __init__(
        self, new: Mapping[Key, Document | None], old: Mapping[Key, Document], record_sets: Sequence[Document] | None
    ) -> None:
        """Take the objects, with None for a deleted one. `record_sets` are the namespace's, or None offline."""
        self._is_online = record_sets is not None
        self._planned = {stored.contributor(key[1:]): key for key in new}
        self._before: dict[SetKey, tuple[Key, Asked]] = {}
        self._after: dict[SetKey, tuple[Key, Asked]] = {}
        self._bad: list[tuple[Key, Asked]] = []
        self._stored: dict[SetKey, list[Document]] = {}
        self.domains = claims.domains((), record_sets or ())
        for key, document in new.items():
            with suppress(ValueError):  # then it has published nothing that is known
                _add(self._before, key, reading.asked(old[key]) if key in old else [])
            entries = _read(document) if document is not None else []
            _add(self._after, key, entries)
            self._bad += [(key, one) for one in entries if one.problems]
        for one in record_sets or ():
            if stored.contributors(one) and not stored.is_deleted(one):
                name = stored.hostname(one), stored.entry_type(one), one["spec"].get("setIdentifier", "")
                self._stored.setdefault(name, []).append(one)

    def drafts(self, destinations: Destinations) -> Iterator[Draft]:
        """Yield a change for each record set in each Zone, for each bad entry, and for each removed record set."""
        for key, entry in self._bad:
            yield Draft(self._refusal(key, entry, destinations))
        for name, (key, entry) in self._after.items():
            destination, found = destinations.of(entry), self._stored.get(name, [])
            self.domains |= {one.zone: one.domain for one in destination.zones}
            zones = {one.zone: one for one in destination.zones}
            existing = {claims.zone_of(one): one for one in found}
            if destinations.pipelines is None and existing:  # they show which Zones the pipeline uses
                zones = {zone: zones.get(zone) or self._place(one) for zone, one in existing.items()}
            for place in zones.values() or [None]:
                yield self._written(key, entry, destination, place, existing.get(place.zone) if place else None)
        for name in dict.fromkeys([*self._before, *self._stored]):
            yield from self._removed(name) if name not in self._after else ()

    def _refusal(self, key: Key, entry: Asked, destinations: Destinations) -> PlannedChange:
        after = {"name": entry.name, "type": entry.type} if entry.name else None
        change = PlannedChange(PlannedAction.CREATE, key, after=after, entry=entry.path, notes=entry.notes)
        if entry.lacks_targets and self._is_current(entry):
            return replace(change, action=PlannedAction.NONE)
        if entry.lacks_targets and destinations.of(entry).has_default_targets:
            return change.noted(f"{entry.path}: it gets the pipeline's default targets.")
        return change.refused(*entry.problems)

    def _is_current(self, entry: Asked) -> bool:
        near = (one for type_ in TYPES for one in self._stored.get((entry.name, type_, entry.identifier), ()))
        return any(stored.follows(one, entry.digest) for one in near)

    def _place(self, record_set: Document) -> Place:
        zone, name = claims.zone_of(record_set), record_set["spec"]["name"]
        self.domains[zone] = stored.hostname(record_set).removeprefix(f"{name}.")
        return Place(self.domains[zone], zone, record_set["spec"]["provider"])

    def _specs(
        self, entry: Asked, default_ttl: int | None, place: Place | None, found: Document | None
    ) -> tuple[Document | None, Document]:
        """Return a record set before and after. An alias or a shared RecordSet does not show the earlier entry."""
        _, earlier = self._before.get((entry.name, entry.type, entry.identifier), (None, None))
        own = found["spec"] if found and stored.contributors(found) <= self._planned.keys() else {}
        is_plain = entry.content.keys() <= own.keys()
        ttl = own.get("ttl") if is_plain and earlier and earlier.ttl is None else default_ttl or DEFAULT_TTL
        after = _spec(entry, place, ttl)
        before = _spec(earlier, place, ttl) if earlier and (found or not self._is_online) else None
        if found and stored.follows(found, entry.digest):  # whatever the pipeline has made of it
            return after, after
        if is_plain:
            before = (before or after) | {name: own.get(name) for name in ("ttl", *entry.content)}
        return before, after

    def _written(
        self, key: Key, entry: Asked, destination: Destination, place: Place | None, found: Document | None
    ) -> Draft:
        before, after = self._specs(entry, destination.default_ttl, place, found)
        others = sorted(stored.contributors(found) - self._planned.keys()) if found else []
        action = differences.action(before, after)
        change = PlannedChange(action, key, before, after, entry=entry.path, notes=entry.notes)
        if place is None:
            if destination.refusal or not self._is_online:
                return Draft(change.refused(destination.refusal) if destination.refusal else change)
            return Draft(replace(change, verdict=PlanVerdict.UNKNOWN).noted(f"{entry.path}.dnsName: {_UNSEEN}"))
        is_alias = found["spec"]["type"] != entry.type if found else _may_be_alias(entry)
        if others:
            change = change.noted(f"{entry.path}: the record also has the values of {', '.join(others)}.")
        elif is_alias:
            change = change.noted(f"{entry.path}: the pipeline may publish this host name as an alias.")
            if not (found or entry.identifier):
                return _with_record_set(change, entry, place, None, _ADDRESS)
        elif not entry.identifier:
            return _with_record_set(change, entry, place, found)
        wrong = place.grant and grants.refusal(place.grant, after["name"], "A" if is_alias else entry.type)
        return Draft(change.refused(f"{entry.path}: {wrong}.") if wrong else change)

    def _removed(self, name: SetKey) -> Iterator[Draft]:
        keeping = {stored.contributor(key[1:]) for key, entry in self._bad if _keeps(entry, name)}
        key, earlier = self._before.get(name, (None, None))
        if key and earlier and not self._is_online and stored.contributor(key[1:]) not in keeping:
            yield Draft(PlannedChange(PlannedAction.DELETE, key, _spec(earlier, None, DEFAULT_TTL)))
        for one in self._stored.get(name, ()):
            own = sorted(stored.contributors(one) & self._planned.keys())
            if not own or keeping.intersection(own):
                continue
            change = PlannedChange(PlannedAction.DELETE, self._planned[own[0]], one["spec"])
            place = self._place(one)
            if others := sorted(stored.contributors(one) - self._planned.keys()):
                change = replace(change, before=_spec(earlier, place, one["spec"].get("ttl"))) if earlier else change
                yield Draft(change.noted(f"The record stays, with the values of {', '.join(others)}."))
            elif policy := stored.annotations(one).get(POLICY_ANNOTATION):
                if earlier:
                    yield Draft(change.warned(f"The record stays, because the pipeline's policy is {policy}."))
            else:
                yield Draft(change, ("RecordSet", *claims.key_of(one)))


def _read(document: Document) -> list[Asked]:
    """Return the entries. An object that cannot be read is like one bad entry without a name."""
    try:
        return reading.asked(document)
    except ValueError as error:
        return [Asked("", "", "", (), "", problems=(str(error),))]


def _add(found: dict[SetKey, tuple[Key, Asked]], key: Key, entries: Sequence[Asked]) -> None:
    for one in (one for one in entries if not one.problems):
        name = one.name, one.type, one.identifier
        first_key, first = found.get(name, (key, None))
        found[name] = first_key, replace(first.joined(one), indexes=first.indexes, digest="-") if first else one


def _keeps(bad: Asked, name: SetKey) -> bool:
    """Return True if a bad entry may have published a record set, so that the sources keep it."""
    is_known = bad.type in TYPES or not bad.type
    return not bad.name or (bad.name == name[0] and (not is_known or family(bad.type) == family(name[1])))


def _spec(entry: Asked, place: Place | None, default_ttl: int | None) -> Document:
    """Return an entry in the form of a RecordSet's spec. Without a Zone, it has the full name."""
    spec: Document = {"name": entry.name, "type": entry.type, "ttl": entry.ttl or default_ttl, **entry.content}
    if place is not None:
        relative = relative_name(entry.name, place.domain)
        spec |= {"zoneRef": _reference(place.zone), "name": relative}
    more = {"setIdentifier": entry.identifier, "providerSpecific": entry.properties}
    return spec | {name: value for name, value in more.items() if value}


def _reference(zone: ZoneKey) -> Document:
    return {"namespace": zone[0], "name": zone[1]}


def _may_be_alias(entry: Asked) -> bool:
    asked = entry.properties.get("alias", "").lower()
    return entry.type == "CNAME" and asked != "false" and bool(asked or alias_zone(entry.texts[0]))


def _with_record_set(
    change: PlannedChange, entry: Asked, place: Place, found: Document | None, content: Document | None = None
) -> Draft:
    """Return a change with the RecordSet that the sources would write for it, or with one of this `content`."""
    spec = {name: value for name, value in (change.after or {}).items() if name != "providerSpecific" and value}
    if content is not None:
        spec = {name: spec[name] for name in ("zoneRef", "name", "ttl")} | content
    spec |= {"provider": place.provider}
    if found is not None:
        spec = found["spec"] if change.action is PlannedAction.NONE else found["spec"] | spec
    words = (change.key[2][:100], "entry", str(entry.indexes[0]), entry.type.lower(), *place.zone)
    name = found["metadata"]["name"] if found else "-".join(words)[:240].rstrip("-.")
    metadata = {"namespace": change.key[1], "name": name}
    manifest = {"apiVersion": API_VERSION, "kind": "RecordSet", "metadata": metadata, "spec": spec}
    return Draft(change, ("RecordSet", change.key[1], name), manifest)
