"""The record sets and zones that a Zone's owner can take over. The provider's controller has compared them. Pure."""

from collections import defaultdict
from collections.abc import Collection, Container, Iterable, Iterator, Sequence
from dataclasses import dataclass
from hashlib import sha256

from kubectl_dns.objects import claims, ledgers, members, rivals
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.objects.ledgers import Ledger
from libdnsapi.api._lifecycle import ItemState, state_of
from libdnsapi.api.condition_types import ConditionType
from libdnsapi.api.states import State, Summary, summarise
from libdnsapi.dns.exclusions import dns_excludes

CODE_DIGITS = 12


@dataclass(frozen=True, slots=True)
class Takeover:
    """One status field `adoptable`. `owner` is the RecordSet that would get it, or None for the zone itself."""

    zone: ZoneKey
    owner: ZoneKey | None
    name: str
    title: str
    token: str
    found: str
    """Empty if there is nothing to take over, only `removals`."""
    wanted: str = ""
    """Empty if the provider has what is wanted."""
    marker_owners: tuple[str, ...] = ()
    rivals: tuple[ZoneKey, ...] = ()
    """The other RecordSets or Zones that ask for the same."""
    is_preview: bool = False
    removals: tuple[tuple[str, str], ...] = ()
    """The token and description of each record set of another type that goes."""
    is_over_quota: bool = False
    """True if a quota refuses the RecordSet until this is confirmed."""

    @property
    def tokens(self) -> tuple[str, ...]:
        """All that the Zone's annotation needs for it."""
        return self.token, *(token for token, _ in self.removals)

    @property
    def code(self) -> str:
        """What a person types to confirm it. The tokens cover all that is shown, except the rivals."""
        return make_code(*self.tokens, *map("/".join, self.rivals))

    @property
    def is_doubtful(self) -> bool:
        """True if somebody else may have a right to it, so that it needs a confirmation of its own."""
        return bool(self.rivals or self.marker_owners)


def code_of_list(listed: Iterable[Takeover]) -> str:
    """Return the code that confirms all takeovers of this list that are not doubtful."""
    return make_code("list", *sorted(one.code for one in listed if not one.is_doubtful))


def named_by(codes: Collection[str], listed: Sequence[Takeover]) -> tuple[list[Takeover], list[str]]:
    """Return the takeovers that these codes confirm, and the codes that confirm nothing."""
    whole = code_of_list(listed)
    chosen = [one for one in listed if one.code in codes or (whole in codes and not one.is_doubtful)]
    return chosen, sorted(set(codes) - {whole, *(one.code for one in chosen)})


def in_ledgers(
    found: Sequence[Ledger], record_sets: Iterable[Document], replacing: Container[ZoneKey] = ()
) -> list[Takeover]:
    """Return all takeovers, sorted by Zone and name. The `replacing` RecordSets also remove other types."""
    waiting = defaultdict[object, list[Document]](list)
    without_room = defaultdict[object, list[Document]](list)
    for claim in record_sets:
        if rivals.waits(claim):
            waiting[rivals.place(claim)].append(claim)
        elif claims.read_quota_refusal(claim):
            without_room[rivals.place(claim)].append(claim)
    listed = [*_zones(found)]
    for ledger, item, offer in find_offers(found):
        others = offer.get("otherTypes", ()) if ledgers.owner(item) in replacing else ()
        if offer["found"] or others:
            place = ledger.key, item["name"]
            contesting = [claim for claim in without_room[place] if _wants_same_record(claim["spec"], item)]
            listed.append(_record_set(ledger, item, offer, others, [*waiting[place], *contesting]))
    return sorted(listed, key=lambda one: (one.zone, one.name.split(".")[::-1], one.title))


def find_offers(found: Sequence[Ledger]) -> Iterator[tuple[Ledger, Document, Document]]:
    """Yield each item that has a current `adoptable`, with its ledger and that field."""
    for ledger in found:
        for item, entry in ledger.pairs():
            if "adoptable" in entry and is_wanted(item) and _is_current(item, entry):
                yield ledger, item, entry["adoptable"]


def summary_of(item: Document, entry: Document) -> Summary:
    """Return the provider's result for an item."""
    shaped = {"metadata": {"generation": item.get("observedGeneration", 0)}, "status": entry}
    accepted = summarise(shaped, [ConditionType.ACCEPTED])
    return accepted if accepted.state is State.REFUSED else summarise(shaped, [ConditionType.PROGRAMMED])


def is_over_quota(item: Document) -> bool:
    """Return True if an item is a preview only because a quota refuses its RecordSet."""
    return bool(item.get("overQuota")) and is_wanted(item)


def zone_status(ledger: Ledger) -> Document:
    """Return the provider's result for the zone itself, which may be empty."""
    return (ledger.unit.get("status") or {}).get("zone") or {}


def is_wanted(item: Document) -> bool:
    """Return True if an item's RecordSet exists and is not deleted."""
    return state_of(item) in {ItemState.ACTIVE, ItemState.SUSPENDED, ItemState.RESTORED, ItemState.REVOKED}


def _wants_same_record(spec: Document, item: Document) -> bool:
    if spec["type"] != item["type"]:
        return dns_excludes(spec["type"], item["type"])
    identifiers = {members.identifier(spec), members.identifier(item)}
    return len(identifiers) == 1 or "" in identifiers


def _is_current(item: Document, entry: Document) -> bool:
    return bool(ledgers.programmed(entry).get("observedGeneration") == item.get("observedGeneration"))


def _zones(found: Sequence[Ledger]) -> Iterator[Takeover]:
    offers = {one.key: (one.domains[one.key], offer) for one in found if (offer := zone_status(one).get("adoptable"))}
    for key, (domain, offer) in offers.items():
        same = (other for other, (name, its) in offers.items() if (name, its["found"]) == (domain, offer["found"]))
        others = tuple(sorted(set(same) - {key}))
        yield Takeover(key, None, domain, "zone", offer["token"], offer["found"], rivals=others)


def _record_set(
    ledger: Ledger, item: Document, offer: Document, others: Sequence[Document], waiting: Iterable[Document]
) -> Takeover:
    claim = ledger.as_claim(item)
    record = claims.record(claim, ledger.domains)
    return Takeover(
        ledger.key,
        ledgers.owner(item),
        record.name,
        record.title,
        offer["token"],
        offer["found"],
        offer.get("wanted", ""),
        tuple(sorted({owner for one in (offer, *others) for owner in one.get("markerOwners", ())})),
        tuple(sorted(set(map(claims.key_of, waiting)) - {ledgers.owner(item)})),
        claims.is_preview(claim) and not is_over_quota(item),
        tuple((one["token"], one["found"]) for one in others),
        is_over_quota(item),
    )


def make_code(*parts: str) -> str:
    """Return the code that stands for these texts."""
    return sha256(" ".join(parts).encode()).hexdigest()[:CODE_DIGITS]
