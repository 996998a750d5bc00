"""What the leader has published and deleted, from its ledger and its provider's log."""

from collections import defaultdict
from math import inf

from tests.simulation.followers.world import Side
from tests.simulation.judge.objects import ADDRESS_TYPES, Content, Document, condition, content_of, key_of
from tests.simulation.judge.ownership import changed_keys, content
from tests.simulation.world.records import Key, at
from tests.simulation.world.zone import Write


class Timeline(list[tuple[float, object]]):
    """Since when something has had which value."""

    def __init__(self, *, first: object = False) -> None:
        super().__init__([(-inf, first)])

    def note(self, now: float, *, value: object) -> None:
        if value != self.last:
            self.append((now, value))

    @property
    def last(self) -> object:
        return self[-1][1]


def is_deleted(document: Document) -> bool:
    return "deletionTimestamp" in document["metadata"]


def following(zone: Document) -> Document:
    return zone.get("status", {}).get("following", {})


def competes(one: Key, other: Key) -> bool:
    return one.name == other.name and (one.type == other.type or "CNAME" in {one.type, other.type})


def removes(override: Key, other: Key) -> bool:
    """Return True if an override leaves no room for a record set, and does not serve its clients either."""
    types = {override.type, other.type}
    return competes(override, other) and len(types) > 1 and not types <= {"A", "AAAA", "CNAME"}


def as_cname(spec: Document) -> Document | None:
    """Return the CNAME that answers like an alias, or None for any other spec."""
    alias = spec.get("options", {}).get("alias")
    return alias and {"name": spec["name"], "type": "CNAME", "ttl": 60, "cname": {"target": alias["dnsName"][:-1]}}


def contests(one: Key, other: Key) -> bool:
    """Return True for two record sets that a protected Zone gives to one namespace."""
    return competes(one, other) or (one.name == other.name and {one.type, other.type} <= ADDRESS_TYPES)


def _list_former_addresses(items: list[Document]) -> set[Key]:
    addresses = [item for item in items if item["type"] in {"A", "AAAA"}]
    waiting = [item for item in addresses if "deletionDueAt" in item or item.get("deletionRequested")]
    former = set()
    for old in waiting:
        forms = [as_cname(item) for item in addresses if item["name"] == old["name"] and item not in waiting]
        if forms and as_cname(old) not in forms:
            former.add(key_of(old))
    return former


class Originals:
    """A record set is published from our first write or report until its last item leaves the ledger."""

    def __init__(self, leader: Side, follower: Side) -> None:
        self._leader, self._follower = leader, follower
        self.contents: dict[Key, set[Content | None]] = defaultdict(set)
        """What a copy may contain."""
        self.namespaces: dict[Key, Timeline] = defaultdict(lambda: Timeline(first=set()))
        """Who has a record set, or had it last."""
        self.deleted: dict[Key, Timeline] = defaultdict(Timeline)
        """Whether a record set was deleted on request, and has not been published again."""
        self.published = Timeline(first=set())
        self.answering = Timeline(first=set())
        """The published record sets that the provider has."""
        self.copyable = Timeline(first=set())
        """Those that can be copied."""
        self.reported = Timeline(first=set())
        """Those that the ledger shows as live."""
        self.aliases = Timeline(first=set())
        """The published aliases, once the follower has asked for their CNAMEs."""
        self.former_addresses = Timeline(first=set())
        """The addresses that wait for their deletion, while one of another form stays at their name."""
        self.copies_aliases = False
        self._published: set[Key] = set()
        self._our_records: set[str] = set()
        self._is_restored = False

    def is_needed(self, key: Key) -> bool:
        return self._follower.domain == self._leader.domain or key.type not in {"NS", "DS"}

    def copied(self, spec: Document) -> Content | None:
        """Return the content of a copy, or None if there must be none."""
        if not self.is_needed(key_of(spec)):
            return None
        if self._leader.reference == self._follower.reference:
            return content_of(spec)
        version = self._follower.provider.document["spec"]["versions"][0]["recordSet"]
        is_supported = spec["type"] in {*version["supportedTypes"], *version.get("rdataTypes", ())}
        if "setIdentifier" in spec or spec.get("options", {}).get("proxied") or as_cname(spec) or not is_supported:
            return None
        return content_of({"ttl": 300} | spec | {"options": {}})

    def is_taken(self, key: Key, namespace: str) -> bool:
        """Return True if the leader has given this name to another namespace than this one and the Zone's."""
        owners = ((key_of(item), item["recordSetNamespace"]) for item, _ in self._leader.items())
        rivals = (other for other, owner in owners if namespace not in {owner, "dns"})
        return any(contests(key, other) for other in rivals)

    def would_remove(self, key: Key) -> bool:
        """Return True if an override excludes a record set of the leader, or a copy, that it does not replace."""
        copies = (item for item, _ in self._follower.items() if item["recordSetName"].startswith("copy-"))
        keys = map(key_of, (*copies, *(item for item, _ in self._leader.items())))
        excludes = self._follower.provider.excludes  # at Cloudflare, a delegation excludes addresses too
        lost = (other for other in keys if removes(key, other) or (excludes(key, other) and not competes(key, other)))
        return any(map(self.is_needed, lost))

    def may_be_retained(self, key: Key) -> bool:
        objects = self._leader.judge.objects
        claims = (*objects.claims.values(), *objects.former)
        return any(claim.key == key and objects.may_have_retained(claim) for claim in claims)

    def restored(self, today: list[Document]) -> None:
        """From now on, only these specs may be copied, and those that the leader reports as live."""
        self._is_restored, earlier = True, self.contents
        self.contents = defaultdict(set)
        for spec in today:
            self.contents[key_of(spec)] |= {self.copied(spec)} & earlier[key_of(spec)]

    def written(self, write: Write) -> None:
        for key in changed_keys(write):
            if not write.ours:
                spared = at(write.after, key) if self._leader.provider.has_ids else ()
                self._our_records -= {each.id for each in at(write.before, key) if each not in spared}
            elif new := set(at(write.after, key)) - set(write.before.values()):
                self._published.add(key)
                self._our_records.update(each.id for each in new)
            elif key not in write.creates and not self._has_our_record(key):
                self._note_deletion(key)
        self.look()

    def look(self) -> None:
        zone = self._leader.zone
        items = [(key_of(item), item, entry) for item, entry in self._leader.items()]
        for each in items:
            self._read_entry(*each)
        staying = [(key, item) for key, item, entry in items if not entry.get("deletionCompleted")]
        self._published &= {key for key, _ in staying}
        self.published.note(zone.now, value={*self._published})
        self.copies_aliases |= "aliases" in self._follower.document.get("spec", {}).get("follows", ())
        answering, copyable, aliases = set(), set(), set()
        for key in self._published:
            own = [item for other, item in staying if other == key]
            contents = {*map(self.copied, own)}
            self.contents[key] |= set() if self._is_restored else contents
            self.namespaces[key].note(zone.now, value={each["recordSetNamespace"] for each in own})
            for cname in filter(None, map(as_cname, own if self.copies_aliases else ())):
                aliases.add(key)
                self.contents[key_of(cname)].add(content_of(cname))
                self.namespaces[key_of(cname)].note(zone.now, value=self.namespaces[key].last)
            if self.is_needed(key) and self._has_our_record(key):
                answering.add(key)
            if None not in contents:
                copyable.add(key)
        self.aliases.note(zone.now, value=aliases)
        published = [item for key, item in staying if key in self._published]
        self.former_addresses.note(zone.now, value=_list_former_addresses(published) if aliases else set())
        self.copyable.note(zone.now, value=answering & copyable)
        self.answering.note(zone.now, value=answering)
        live = {key for key, _, entry in items if condition(entry, "Programmed")["status"] == "True"}
        self.reported.note(zone.now, value={*filter(self.is_needed, live & self._published)})

    def _read_entry(self, key: Key, item: Document, entry: Document) -> None:
        zone = self._leader.zone
        if entry.get("deletionCompleted"):
            if key in self._published and not self._has_our_record(key):
                self._note_deletion(key)
        elif "restored" in item and condition(entry, "Programmed")["reason"] == "ProviderConflict":
            # A restored item owns only known content, so this record now counts as a stranger's.
            self._our_records -= {each.id for each in at(zone.records, key)}
        elif condition(entry, "Programmed")["status"] == "True" and not item.get("deletionRequested"):
            self._published.add(key)
            if content(there := at(zone.records, key)) == content_of(item):
                self._our_records.update(each.id for each in there)
                self.contents[key].add(self.copied(item))
                self.deleted[key].note(zone.now, value=False)
        elif "recordName" in entry.get("provider", {}).get("state", {}) and at(zone.records, key):
            # After a call without an answer, a record can become ours without a write or a report.
            is_staying = item.get("allowed", True) and not item.get("deletionRequested")
            if is_staying and self._leader.judge.ownership.owners[key]:
                self._published.add(key)

    def _note_deletion(self, key: Key) -> None:
        """A record that goes with the leader's Zone must stay at the follower."""
        objects = self._leader.judge.objects
        if not objects.noticed(objects.zone_deleted_at, objects.now):
            self.deleted[key].note(objects.now, value=True)

    def _has_our_record(self, key: Key) -> bool:
        return any(each.id in self._our_records for each in at(self._leader.zone.records, key))
