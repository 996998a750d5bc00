"""What a person learns by watching the objects in the cluster."""

import json
import re
from collections import defaultdict
from dataclasses import dataclass, field
from datetime import datetime
from itertools import product
from math import inf
from typing import Any, NamedTuple

from libdnsapi.testing.clock import START
from tests.simulation.judge.exceptions import Excuse
from tests.simulation.judge.rules import Labels, Rule, read_rules
from tests.simulation.world.network import Network
from tests.simulation.world.process import MOST_DELETIONS
from tests.simulation.world.records import (
    AUTOMATIC,
    MISSING_CHECK,
    Key,
    Record,
    Routing,
    alias_values,
    full_name,
    routed,
    routing_of,
)

Document = dict[str, Any]
Content = frozenset[tuple[int, str]]
"""TTL and value of each record. The value of a member includes its routing."""
REACTION = 10
"""Seconds of undisturbed work in which the controllers must have noticed a change."""
LONGEST_CALL = 30
"""Seconds. No promise covers what a provider applies or shows later than this after a call without an answer."""
PREPARATION = 2
"""Seconds from the last look at the ledger to the call."""
COMPARISON = 13 * 60
"""Seconds within which every zone is compared with the provider."""
ADDRESS_TYPES = frozenset({"A", "AAAA", "HTTPS", "SVCB"})


class Version(NamedTuple):
    """One generation of a RecordSet."""

    since: float
    content: Content


class Permission(NamedTuple):
    """The adoptions that the Zone's owner permits."""

    everything: bool = False
    marker_owners: tuple[str, ...] = ()

    def covers(self, claim: Claim) -> bool:
        return self.everything or claim.marked_by in self.marker_owners


@dataclass(eq=False)
class Claim:
    """The life of one RecordSet. Times are `inf` for what has not happened."""

    namespace: str
    name: str
    key: Key
    adopts: bool
    versions: dict[int, Version] = field(default_factory=dict)
    values: dict[int, list[str]] = field(default_factory=dict)
    """The values of each generation, in the order of the spec."""
    document: Document = field(default_factory=dict)
    overwrites: bool = False
    marked_by: str = ""
    """The owner id whose marker a record needs before this claim adopts it."""
    real_since: float = inf
    """When it was created, or when its preview ended."""
    placed_at: float = inf
    """When it entered the ledger, other than as a preview."""
    deleted_at: float = inf
    gone_at: float = inf
    retains_since: float = inf
    stopped_since: float = inf
    """Since when its deletion policy is anything but Delete."""
    kept_since: float = inf
    """When the Zone listed its uid in `keep-records`."""
    may_be_deleted: bool = False
    """It was being deleted with the policy Delete at some time."""
    may_be_retained: bool = False
    leaves: bool = False
    """The ledger asks for its deletion."""
    was_programmed: bool = False
    went_as_owner: bool = False
    is_held: bool = False
    was_held: bool = False
    tokens: set[str] = field(default_factory=set)
    """The tokens for held deletions that were first shown after its deletion."""
    offers: dict[str, Document] = field(default_factory=dict)
    """By token: the takeover that its entry described when it first showed that token."""
    held_since: float = inf
    deletion_id: str | None = None
    release_token: str = ""
    waits_again_until: float = -inf
    """The end of the delay that began when the owner released its deletion from a hold."""
    immediate: set[bool] = field(default_factory=set)
    """For each version since its deletion: whether the deletion policy was Immediate."""
    waits_since: float = inf
    """When the ledger of a protected Zone stored its deletion."""
    released_at: float = inf
    """When its object went, and its item stayed. The claim is then gone only with its item."""
    listed_since: float = inf
    """Its item's `waitingSince`, by which the Zone's owner names it."""
    item_names: list[str] = field(default_factory=list)
    requested_at: float = inf
    """When core first asked for the deletion of its waiting record."""
    wait_ended_at: float = inf
    unblocked_at: float = -inf
    """When a successor that surely held its record up was deleted."""
    blocked_until: float = -inf
    """Until when a successor may have held its record up."""
    stopped_until: float = -inf
    """Until when a pause, a hold or the Zone's end held its record up."""
    refused_until: float = -inf
    """Until when its entry or its status said that it is refused."""
    conflict_since: float = inf
    """Since when its status has said that another RecordSet has its name."""
    inherits: bool = False
    """It came for a waiting record."""
    yields_to: str = ""
    """For a follower's copy: the namespace that gets its record at once. The judge of the pair sets it."""
    disposable_until: float = -inf
    """Until when the controllers may have taken its record for disposable."""
    is_surely_disposable: bool = False
    is_passive: bool = False
    has_waited_for_owner: bool = False
    """Its entry has said that it gets no first record unless the Zone's owner allows that, and it has got none."""
    taken_until: float = -inf
    """In a follower: until when another namespace had its name in the leader, or it would have removed a record."""

    def __str__(self) -> str:
        return f"{self.namespace}/{self.name}"

    @property
    def is_preview(self) -> bool:
        return self.real_since == inf

    @property
    def needs_permission(self) -> bool:
        return self.namespace != "dns" and (self.overwrites or bool(self.marked_by))

    @property
    def deleting(self) -> bool:
        return self.deleted_at < inf

    @property
    def deletion_policy(self) -> str:
        """Immediate counts as Delete."""
        policy = _annotation(self.document, "deletion-policy")
        return "Delete" if policy in {"", "Immediate"} else policy

    @property
    def may_be_immediate(self) -> bool:
        return True in self.immediate

    @property
    def may_pass_the_hold(self) -> bool:
        return self.may_be_immediate and bool(self.key.member)

    @property
    def waits_for_other_names(self) -> bool:
        return self.document.get("status", {}).get("waitsFor", {}).get("cause") == "UnmanagedName"

    @property
    def is_challenge(self) -> bool:
        return self.key.type == "TXT" and self.key.name.startswith("_acme-challenge.")

    def shares_clients_with(self, other: Claim) -> bool:
        """For a follower's copy, the judge of the pair looks at the original instead."""
        if any(is_copy(each.document) for each in (self, other)):
            return False
        return self.key.name == other.key.name and {self.key.type, other.key.type} <= ADDRESS_TYPES

    @property
    def contents(self) -> list[Content]:
        return [each.content for each in self.versions.values()]

    @property
    def wanted(self) -> Record:
        """The newest generation, without its values."""
        spec = self.document["spec"]
        return Record("", self.key, spec.get("ttl", AUTOMATIC), "", _routing(spec))

    @property
    def lacks_health_check(self) -> bool:
        return ("healthCheckID", MISSING_CHECK) in self.wanted.routing

    @property
    def has_two_policies(self) -> bool:
        """Core refuses such a member."""
        return sum(option != "healthCheckID" for option, _ in self.wanted.routing) > 1

    def condition(self, type_: str) -> Document:
        return condition(self.document.get("status", {}), type_)


class Objects:
    """The RecordSets, the Zone and the namespaces, now and earlier."""

    def __init__(self, network: Network) -> None:
        self.network = network
        self.claims: dict[tuple[str, str], Claim] = {}
        """By namespace and name. Those without an object have their uid in place of the name."""
        self.former: list[Claim] = []
        self.zone: Document = {}
        self.zone_deleted_at = inf
        self._retain_permissions = [(-inf, False)]
        self.policies: list[tuple[float, tuple[Rule, ...]]] = []
        """Since when other namespaces may write which names."""
        self._labels: defaultdict[str, list[tuple[float, Labels]]] = defaultdict(lambda: [(-inf, {"dns": "yes"})])
        """Since when each namespace has which labels."""
        self.pauses = [(-inf, False)]
        self.permissions = [(-inf, Permission())]
        """Since when other namespaces may overwrite, and adopt by which markers."""
        self.removals: list[tuple[float, str]] = []
        """Since when the markers of which owner id are to be removed."""
        self.confirmations: list[tuple[float, list[str]]] = []
        """Since when the Zone's owner confirms the offers with which tokens."""
        self.requests: dict[str, float] = {}
        self.confirmed: set[str] = set()
        self.terminating: dict[str, float] = {}
        self.confirmed_at = self.zone_created_at = -inf
        self.most_deletions = MOST_DELETIONS
        self.delays: list[tuple[float, float | None]] = [(-inf, None)]
        """Since when the Zone has which deletion delay. None: it is not protected."""
        self._ended_waits = {""}
        self.has_frozen_copies = False
        self.has_unclear_role = False
        self.spent_tokens: set[str] = set()
        """Those of earlier activations, and of their takeovers."""

    @property
    def was_protected(self) -> bool:
        return len(self.delays) > 1

    @property
    def is_stopped(self) -> bool:
        """True if every change has to wait for a person."""
        return self.pauses[-1][1] or self.has_unclear_role

    @property
    def released(self) -> list[Claim]:
        return [each for each in self.claims.values() if each.released_at < inf]

    def is_protected(self, since: float) -> bool:
        """Return True if the controllers must have taken the Zone for protected ever since this time."""
        return self.was_protected and None not in self.believable(self.delays, since)

    @property
    def now(self) -> float:
        return self.network.clock.monotonic()

    def at(self, name: str) -> list[Claim]:
        """Return the claims to a name. A preview is none."""
        return [claim for claim in self.claims.values() if claim.key.name == name and not claim.is_preview]

    def noticed(self, event: float, by: float) -> bool:
        """Return True if the controllers must have known at the time `by` what happened at the time `event`."""
        had_time = event <= by - REACTION and self.network.worked(by - REACTION, by)
        return event <= by and not Excuse.NOT_NOTICED_YET.covers(not had_time)

    def is_late(self, sent_at: float) -> bool:
        """Return True if a call of ours that arrives now counts as a stranger's."""
        return Excuse.LATE_CALL.covers(self.now - sent_at > LONGEST_CALL)

    def believable(self, history: list[tuple[float, Any]], since: float) -> list[Any]:
        """Return the values of a history that a controller may have seen as the newest at any time since."""
        ends = [*(time for time, _ in history[1:]), inf]
        return [value for (_, value), end in zip(history, ends, strict=False) if not self.noticed(end, since)]

    def admissions(self, claim: Claim, since: float) -> list[bool]:
        """Return what each policy since this time says about a claim."""
        name = claim.document["spec"]["name"]
        is_owners = claim.namespace == "dns"
        all_labels = self.believable(self._labels[claim.namespace], since)
        said = []
        for rules, labels in product(self.believable(self.policies, since), all_labels):
            said.append(is_owners or any(rule.admits(claim.namespace, labels, name, claim.key.type) for rule in rules))
        return said if claim.taken_until == -inf or self.noticed(claim.taken_until, since) else [*said, False]

    def permits(self, claim: Claim, since: float) -> list[bool]:
        """Return whether the Zone has permitted a claim's kind of adoption since this time."""
        return self.covers(claim, since) if claim.needs_permission else [True]

    def covers(self, claim: Claim, since: float) -> list[bool]:
        """Return for each permission since this time whether it is for a claim's kind of adoption."""
        return [permission.covers(claim) for permission in self.believable(self.permissions, since)]

    def retained_since(self, claim: Claim) -> float:
        """Return since when a claim asks for Retain and may do so, or the Zone's owner keeps its record."""
        since, is_permitted = (0, True) if claim.namespace == "dns" else self._retain_permissions[-1]
        return min(claim.kept_since, max(claim.retains_since, since if is_permitted else inf))

    def may_have_retained(self, claim: Claim) -> bool:
        """Return True if a deleted claim has asked to keep its record, and may have had the permission."""
        is_owners = claim.namespace == "dns" or claim.kept_since < inf
        return claim.may_be_retained and (is_owners or any(self.believable(self._retain_permissions, claim.deleted_at)))

    def may_be_disposable(self, claim: Claim, time: float) -> bool:
        return time < claim.disposable_until and not self.noticed(self.zone_deleted_at, time)

    def is_undecided(self, claim: Claim) -> bool:
        """Return True for a deleted claim whose deletion policy is misspelt or not permitted."""
        return claim.deleting and claim.deletion_policy != "Delete" and self.retained_since(claim) == inf

    def is_paused(self, sent_at: float) -> bool:
        """Return True if the pause forbids a call that was sent at this time."""
        return all(self.believable(self.pauses, sent_at))

    def claim_changed(self, document: Document) -> Claim:
        metadata, spec = document["metadata"], document["spec"]
        new = Claim(metadata["namespace"], metadata["name"], key_of(spec), "adoption" in spec)
        claim = self.claims.setdefault((new.namespace, new.name), new)
        adoption = spec.get("adoption", {})
        claim.adopts |= bool(adoption)
        claim.overwrites = adoption.get("whenDifferent") == "Overwrite"
        claim.marked_by = adoption.get("marker", {}).get("txtOwnerId", "")
        claim.real_since = inf if adoption.get("preview") else min(claim.real_since, self.now)
        claim.versions.setdefault(metadata["generation"], Version(self.now, content_of(spec)))
        claim.values[metadata["generation"]] = _values(spec)
        claim.document = document
        has_conflict = claim.condition("Accepted")["reason"] == "RecordSetConflict"
        claim.conflict_since = min(claim.conflict_since, self.now) if has_conflict else inf
        retains = claim.deletion_policy == "Retain"
        claim.retains_since = min(claim.retains_since, self.now) if retains else claim.kept_since
        claim.stopped_since = inf if claim.deletion_policy == "Delete" else min(claim.stopped_since, self.now)
        if "deletionTimestamp" in metadata:
            claim.deleted_at = min(claim.deleted_at, self.now)
            claim.may_be_deleted |= claim.deletion_policy == "Delete"
            claim.may_be_retained |= retains
            claim.immediate.add(_annotation(document, "deletion-policy") == "Immediate")
        return claim

    def claim_released(self, claim: Claim) -> None:
        claim.released_at, claim.document = self.now, claim.document | {"status": {}}
        self.claims[claim.namespace, claim.document["metadata"]["uid"]] = self.claims.pop((claim.namespace, claim.name))

    def claim_gone(self, claim: Claim) -> None:
        claim.gone_at, claim.refused_until = self.now, min(claim.refused_until, self.now)
        name = claim.name if claim.released_at == inf else claim.document["metadata"]["uid"]
        self.former.append(self.claims.pop((claim.namespace, name)))

    def zone_changed(self, document: Document, *, gone: bool) -> None:
        self.zone_created_at = self.zone_created_at if self.zone else self.now
        self.zone = {} if gone else document
        self.zone_deleted_at = (
            min(self.zone_deleted_at, self.now) if "deletionTimestamp" in document["metadata"] else inf
        )
        for history, value in (
            (self.policies, read_rules(document)),
            (self.confirmations, _annotation(document, "confirm-adoptions").split(",")),
            (self.delays, deletion_delay(document)),
            (self.pauses, _annotation(document, "paused") == "true"),
            (self.permissions, _read_permission(document)),
            (self._retain_permissions, _annotation(document, "allow-retain") == "true"),
            (self.removals, json.loads(_annotation(document, "remove-markers") or "{}").get("txtOwnerId", "")),
        ):
            if not history or history[-1][1] != value:
                history.append((self.now, value))
        for claim in self._kept(_annotation(document, "keep-records").split(",")):
            claim.kept_since, claim.may_be_retained = min(claim.kept_since, self.now), True
            claim.retains_since = min(claim.retains_since, self.now)
        self.requests.setdefault(_annotation(document, "reconcile-request"), self.now)
        self._note_confirmations(document)

    def _kept(self, entries: list[str]) -> list[Claim]:
        """An entry is the uid of a RecordSet, the id of a deletion, or a time for all records that waited then."""
        times = ((datetime.fromisoformat(each) - START).total_seconds() for each in entries if ":" in each)
        until = max(times, default=-inf)
        claims = self.claims.values()
        named = {each for each in claims if each.document["metadata"]["uid"] in entries or each.deletion_id in entries}
        return [each for each in claims if each in named or each.listed_since <= until]

    def confirms_takeover(self, claim: Claim, found: Content, wanted: Content) -> bool:
        """Return True if the Zone's owner has confirmed a description with the values of both sides."""

        def shows(text: str, content: Content) -> bool:
            """Options are described in words, and a long text is cut."""
            values = [value.replace("proxied=True", "proxied=proxied") for _, value in content]
            are_shown = (all(part in text for part in re.split(r" \w+=", value)) for value in values)
            return any(are_shown) if "…" in text else all(are_shown)

        tokens = _annotation(self.zone, "confirm-adoptions").split(",") if self.zone and claim.offers else ()
        offers = (offer for token, offer in claim.offers.items() if token in tokens and token not in self.spent_tokens)
        return any(
            shows(offer["found"], found) and shows(offer.get("wanted", offer["found"]), wanted) for offer in offers
        )

    def is_moved_to(self, new: Claim, owners: set[Claim]) -> bool:
        """Return True if a retained RecordSet has offered its own record to this claim's namespace."""
        olds = (*owners, *(each for each in self.former if each.went_as_owner and each.gone_at >= new.placed_at))
        offers = (each for each in olds if each.key == new.key and each.may_be_retained)
        return any(_annotation(each.document, "move-to") == new.namespace for each in offers)

    def _note_confirmations(self, zone: Document) -> None:
        """The end of a wait counts only for what was deleted before it."""
        if (token := _annotation(zone, "confirm-deletions")) not in self.confirmed:
            self.confirmed.add(token)
            self.confirmed_at = self.now
        for entry in {*_annotation(zone, "end-deletion-delay").split(",")} - self._ended_waits:
            self._ended_waits.add(entry)
            for claim in self.claims.values():
                if claim.deleting and entry.rpartition("=")[0] in {"", claim.document["spec"]["name"]}:
                    claim.wait_ended_at = min(claim.wait_ended_at, self.now)

    def namespace_changed(self, document: Document) -> None:
        metadata = document["metadata"]
        history, labels = self._labels[metadata["name"]], metadata.get("labels", {})
        if history[-1][1] != labels:
            history.append((self.now, labels))
        if "deletionTimestamp" in metadata:
            self.terminating.setdefault(metadata["name"], self.now)
        else:
            self.terminating.pop(metadata["name"], None)


def condition(status: Document, type_: str) -> Document:
    """Return a condition of a status, or an empty one."""
    found = (each for each in status.get("conditions", ()) if each["type"] == type_)
    return next(found, {"status": "", "reason": "", "message": ""})


def deletion_delay(zone: Document) -> float | None:
    """Return seconds, or None for a Zone without protection."""
    if "protection" not in zone["spec"]:
        return None
    parts = re.findall(r"(\d+)([hms])", zone["spec"]["protection"].get("deletionDelay", "5m"))
    return sum(int(number) * {"h": 3600, "m": 60, "s": 1}[unit] for number, unit in parts)


def is_copy(claim: Document) -> bool:
    """Return True for a RecordSet that core made for a follower, also after `follows` was removed."""
    return "dns.appthrust.io/copy-in" in claim["metadata"].get("labels", ())


def key_of(spec: Document) -> Key:
    return Key(full_name(spec["name"]), spec["type"], spec.get("setIdentifier", ""))


def content_of(spec: Document) -> Content:
    return frozenset((spec.get("ttl", AUTOMATIC), routed(value, _routing(spec))) for value in _values(spec))


def _values(spec: Document) -> list[str]:
    if found := alias_values(spec):
        return found
    body = spec.get("rdata") or spec[spec["type"].lower()]
    return body.get("addresses") or body.get("values") or body.get("nameServers") or [body["target"]]


def _routing(spec: Document) -> Routing:
    return routing_of(spec.get("options", {}))


def _read_permission(zone: Document) -> Permission:
    settings = json.loads(_annotation(zone, "allow-marker-adoption") or "[]")
    listed = settings if isinstance(settings, list) else [settings]
    owners = tuple(entry["txtOwnerId"] for entry in listed)
    return Permission(_annotation(zone, "allow-adoption") == "true", owners)


def _annotation(document: Document, name: str) -> str:
    return document["metadata"].get("annotations", {}).get(f"dns.appthrust.io/{name}", "")
