"""Says what a plan means for DNSSEC: for the signing of a Zone, and for the chain between parent and child."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

from kubectl_dns.objects import claims, ledgers, sharing, zone_facts
from kubectl_dns.objects.claimed_record import ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.shared.plans import differences, holds
from kubectl_dns.shared.plans.changes import Place, PlannedAction, PlannedChange, PlanVerdict, values_of
from kubectl_dns.shared.plans.surroundings import Absent, Surroundings
from libdnsapi.api._dnssec import SIGNED, UNSIGNED
from libdnsapi.api._domains import is_below, relative_name
from libdnsapi.api.dns._child_report import server_names
from libdnsapi.api.names import DS_REMOVED_ANNOTATION
from libdnsapi.dns._dnssec import fits
from libdnsapi.dns.names import fqdn

EFFECTS = {
    SIGNED: "The provider signs the zone. When status.dnssec is Ready, the parent or registrar needs its DS.",
    UNSIGNED: (
        "This zone and all below it become insecure. Signing stops when no resolver has the DS. At a registrar, remove "
        "the DS yourself; signing stops 49 hours after you confirm that."
    ),
    None: "Without spec.dnssec.state, signing is only watched: it neither starts nor stops.",
}
REMOVED = "Removing spec.dnssec does not stop signing, and cancels a stop in progress. To stop, set state: Unsigned."
DS_REMOVED = "If ds-removed has the token of status.dnssec, signing stops 49 hours later. The DS must be gone already."
DELETED = "This Zone is signed. A new zone with other keys cannot be delegated until no resolver has its DS or keys."
NO_STATE = "A {} Zone cannot have spec.dnssec.state, so it has no effect. Remove it."
UNWATCHED = "The child Zone needs spec.dnssec, even an empty one. Until then, this DS waits."
UNFIT = "This DS fits no key of the Zone of this name, so it waits while that Zone is delegated. Use rdata.fromZone."
DELAYED = "The protected Zone keeps this DS for its delay. Those TTLs begin only then."
DS_GOES = "Names at and below this one become insecure. Keep them signed for the TTL of the DS plus that of their keys."
NS_WAITS = "Unless the published DS fits the new Zone, this NS waits until that DS is gone and its TTL has passed."
DS_STAYS = "Delete the DS, or let its rdata.fromZone name the new Zone."
INSECURE = "{} is signed, but names that move to {} become insecure until that zone is signed and has a DS."


def noted(
    changes: Sequence[PlannedChange], domains: Mapping[ZoneKey, str], around: Surroundings
) -> list[PlannedChange]:
    """Add the notes about DNSSEC. The verdicts must be final."""
    chains = _Chains([one for one in changes if one.verdict is PlanVerdict.ACCEPTED], domains, around)
    return [chains.noted(one) if one.verdict is PlanVerdict.ACCEPTED and not one.is_passive else one for one in changes]


def _state(spec: Document) -> str | None:
    return (spec.get("dnssec") or {}).get("state")


def _token(zone: Document | None) -> str | None:
    return ledgers.annotations(zone).get(DS_REMOVED_ANNOTATION) if zone else None


def _signs(zone: Document | None) -> bool:
    """Return True if a Zone is known to be signed after the plan."""
    state = zone and _state(zone["spec"])
    return state == SIGNED if state else zone_facts.is_signed(zone)


def _fits(ds: Sequence[str], zone: Document) -> bool | None:
    """Return whether DS values fit a Zone, or None if its keys are unknown."""
    signing = zone_facts.signing(zone)
    return None if signing is None or signing.keys is None else fits(zone["spec"]["domainName"], ds, signing.keys)


class _Chains:
    """The accepted changes of a plan. It reads other objects only for changes that can concern DNSSEC."""

    def __init__(self, changes: Sequence[PlannedChange], domains: Mapping[ZoneKey, str], around: Surroundings) -> None:
        self._domains, self._around, self._planned = domains, around, {one.key: one for one in changes}
        self._ds, self._left = defaultdict[Place, list[PlannedChange]](list), dict[str, ZoneKey]()
        for one in changes:
            if (place := one.place) and place[2] == "DS":
                self._ds[place].append(one)
            elif place and one.action is PlannedAction.DELETE and place[0] in domains:
                self._left[self._name(place)] = place[0]

    def noted(self, one: PlannedChange) -> PlannedChange:
        if one.key[0] == "Zone":
            return self._of_zone(one)
        if one.action is PlannedAction.NONE or (place := one.place) is None:
            return one
        if place[2] == "DS":
            return self._of_ds(one, place)
        if one.action is PlannedAction.CREATE and place[0] in self._domains:
            if place[2] == "NS":
                one = one.noted(*self._insecure(place[0], self._name(place), one.key[1]))
            elif parent := self._left.get(self._name(place)):
                one = one.noted(*self._insecure(parent, self._domains[place[0]], one.key[1]))
        return self._of_ns(one, place, one.after) if place[2] == "NS" and one.after else one

    def _of_zone(self, one: PlannedChange) -> PlannedChange:
        if (spec := one.after) is None:
            return one.noted(DELETED) if zone_facts.is_signed(one.stored) else one
        if _state(spec) == UNSIGNED and _token(self._around.zone(one.key[1:])) not in (None, _token(one.stored)):
            one = one.warned(DS_REMOVED)
        if spec.get("dnssec") == (one.before or {}).get("dnssec"):
            return one
        if _state(spec) and (obstacle := self._obstacle(one, spec)):
            return one.warned(NO_STATE.format(obstacle))
        return one.noted(REMOVED if spec.get("dnssec") is None else EFFECTS[_state(spec)])

    def _obstacle(self, one: PlannedChange, spec: Document) -> str:
        key = "ZoneClass", spec["zoneClassRef"].get("namespace") or one.key[1], spec["zoneClassRef"]["name"]
        found = {"spec": self._planned[key].after or {}} if key in self._planned else self._around.stored(key)
        parameters = {} if isinstance(found, Absent) else found["spec"].get("parameters") or {}
        if zone_facts.is_private(one.stored) or parameters.get("zoneType") == zone_facts.PRIVATE:
            return "private"
        return "shared" if sharing.has_shared_tag(parameters) else ""

    def _of_ds(self, one: PlannedChange, place: Place) -> PlannedChange:
        if one.after is None:
            if one.is_replaced or not holds.has_record(one, self._around):
                return one
            stays = self._around.protected_zone(place[0]) and holds.is_delayed(one, self._around)
            policy = claims.deletion_policy(one.stored) if one.stored else "Delete"
            return one if policy == "Retain" else one.noted(DS_GOES, *[DELAYED] * bool(stays and policy != "Immediate"))
        if key := claims.child_of(one.after, one.key[1]):
            child = self._around.zone(key)
            is_unwatched = child and child["spec"].get("dnssec") is None and not zone_facts.signing(child)
            return one.warned(UNWATCHED) if is_unwatched and one.before is None else one
        results = {_fits(values_of(one.after), child) for child in self._zones(self._name(place), one.key[1])}
        return (
            one.warned(UNFIT) if results == {False} and differences.values(one.before or {}, one.after).added else one
        )

    def _of_ns(self, one: PlannedChange, place: Place, spec: Document) -> PlannedChange:
        name, namespace = self._name(place), one.key[1]
        old = self._targets(one.before or {}, name, namespace)
        child = next((zone for zone in self._targets(spec, name, namespace) if zone not in old), None)
        if child is None:
            return one
        key, (before, after) = claims.key_of(child), self._ds_at((place[0], place[1], "DS"), namespace)
        reports = ((self._around.zone(place[0]) or {}).get("status") or {}).get("childZones") or ()
        ds = [value for each in reports if each["domainName"] == name for value in each.get("dnssec", {}).get("ds", ())]
        ds = ds or [value for each in before if each.from_zone != key for value in each.values]
        if not ds or _fits(ds, child):
            return one
        goes = key in after or (before and not after)
        return one.noted(NS_WAITS) if goes else one.warned(NS_WAITS, DS_STAYS)

    def _insecure(self, parent: ZoneKey, domain: str, namespace: str) -> Iterator[str]:
        above = self._domains[parent]
        if is_below(domain, above) and _signs(self._around.zone(parent)):
            _, after = self._ds_at((parent, relative_name(domain, above), "DS"), namespace)
            if not any(child is None or _signs(self._around.zone(child)) for child in after):
                yield INSECURE.format(above, domain)

    def _ds_at(self, place: Place, namespace: str) -> tuple[list[ClaimedRecord], list[ZoneKey | None]]:
        """Return the DS RecordSets before the plan, and for those after it the child Zone that they follow, if any."""
        listed = (one for one in self._around.record_sets(*place[:2], namespace) if one["spec"]["type"] == "DS")
        stay = [
            one for one in listed if ("RecordSet", *claims.key_of(one)) not in self._planned and claims.has_name(one)
        ]
        old = [one.stored for one in self._ds[place] if one.stored and holds.has_record(one, self._around)]
        after = [claims.child_of(one.after, one.key[1]) for one in self._ds[place] if one.after]
        return claims.records(stay + old, {}), after + [one.from_zone for one in claims.records(stay, {})]

    def _targets(self, spec: Document, name: str, namespace: str) -> list[Document]:
        """Return the known Zones that an NS RecordSet leads to."""
        if child := claims.child_of(spec, namespace):
            return [*filter(None, [self._around.zone(child)])]
        servers = server_names(values_of(spec))
        return [one for one in self._zones(name, namespace) if servers & server_names(zone_facts.name_servers(one))]

    def _zones(self, name: str, namespace: str) -> list[Document]:
        domains = {**self._around.own_domains(namespace), **self._domains}
        found = (self._around.zone(key) for key, domain in domains.items() if domain == name)
        return [one for one in found if one and not zone_facts.is_private(one)]

    def _name(self, place: Place) -> str:
        return fqdn(place[1], self._domains.get(place[0], ""))
