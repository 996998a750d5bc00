"""What application teams do. A RecordSet is written as `namespace/name`; a step that is impossible does nothing."""

import asyncio
import re

from pydantic import JsonValue

from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import NAMESPACES, JsonObject, ObjectKey
from tests.simulation.actors import contents
from tests.simulation.judge.quota_disposables import LABEL
from tests.simulation.judge.rules import NAME_LABEL
from tests.simulation.world.records import at
from tests.simulation.world.world import World

LABELS: dict[str, str] = {}
"""Those of each new RecordSet."""
NAMESPACE_GRACE = 5
"""Seconds after which Kubernetes begins to empty a deleted namespace."""


class Tenants:
    """The object's name is its DNS name and type, such as www-a; `twin` adds a suffix."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._api = world.api

    def create(self, namespace: str, name: str, type_: str, *, series: int = 1, size: int = 1, twin: str = "") -> None:
        self._create(namespace, name, type_, contents.body(type_, 300, contents.values(type_, series, size)), twin)

    def point(self, namespace: str, name: str, target: str) -> None:
        """Create a CNAME that leads to a name of the same zone."""
        self._create(namespace, name, "CNAME", contents.body("CNAME", 300, [contents.key(target, "A").name]), "")

    def join(self, claim: str, *, series: int = 1, ttl: int = 300, **routing: JsonValue) -> None:
        """Create a member of a group. The end of its name is the set identifier, as in team-a/www-a-blue."""
        namespace, name, type_, member, twin = re.fullmatch(r"(.+)/(\w+)-(\w+)-(\w+)(-b|)", claim).groups()
        body = contents.body(type_.upper(), ttl, contents.values(type_.upper(), series, 1))
        options = contents.with_health_check(routing)
        self._create(namespace, name, type_.upper(), {**body, "setIdentifier": member, "options": options}, twin)

    def route(self, claim: str, *, ttl: int = 0, **routing: JsonValue) -> None:
        """Give a member another TTL, or other options."""
        if (spec := self._spec(claim)) and "options" in spec:
            options = dict.fromkeys(spec["options"]) | contents.with_health_check(routing) if routing else {}
            self._world.patch(RECORD_SETS, _key(claim), {"spec": {"ttl": ttl or spec["ttl"], "options": options}})

    def adopt(self, namespace: str, name: str, type_: str, *, member: str = "", twin: str = "") -> None:
        """Create a RecordSet that adopts what the provider has."""
        if found := at(self._world.zone.records, contents.key(name, type_, member)):
            # Cloudflare has both forms. The names choose one, so that a story can be repeated.
            by_id = self._world.provider.chart == "cloudflare" and sum(f"{namespace}{name}{type_}".encode()) % 2 == 0
            adoption = {"recordIDs": [record.id for record in found]} if by_id else {"enabled": True}
            body = contents.copy_of(found) | ({"setIdentifier": member} if member else {})
            self._create(namespace, name, type_, {**body, "adoption": adoption}, twin)

    def probe(self, namespace: str, name: str, type_: str, adoption: JsonValue) -> None:
        """Create a RecordSet with this adoption. If the provider has a record, it asks for an equal one."""
        found = at(self._world.zone.records, contents.key(name, type_))
        body = contents.copy_of(found) if found else contents.body(type_, 300, contents.values(type_, 1, 1))
        self._create(namespace, name, type_, {**body, "adoption": adoption}, "")

    def take_over(
        self,
        claim: str,
        *,
        owner: str = "",
        overwrite: bool = True,
        preview: bool = False,
        series: int = 1,
        size: int = 1,
    ) -> None:
        """Create a RecordSet that takes whatever is there, or only what is marked for this owner id."""
        namespace, name, type_, twin = re.fullmatch(r"(.+)/(\w+)-(\w+)(-b|)", claim).groups()
        adoption = {"enabled": True, "whenMissing": "Create", "whenDifferent": "Overwrite" if overwrite else "Fail"}
        adoption |= ({"marker": {"txtOwnerId": owner}} if owner else {}) | ({"preview": True} if preview else {})
        body = contents.body(type_.upper(), 300, contents.values(type_.upper(), series, size))
        self._create(namespace, name, type_.upper(), {**body, "adoption": adoption}, twin)

    def end_preview(self, claim: str) -> None:
        if "preview" in (self._spec(claim) or {}).get("adoption", {}):
            self._world.patch(RECORD_SETS, _key(claim), {"spec": {"adoption": {"preview": None}}})

    def forge_marker(self, namespace: str, name: str, type_: str, owner: str) -> None:
        """Publish a TXT record that looks like the marker of a record."""
        body = contents.body("TXT", 300, [contents.marker(owner)])
        self._create(namespace, contents.marker_name(name, type_), "TXT", body, "")

    def edit(self, claim: str, *, series: int = 1, size: int = 1, ttl: int = 300) -> None:
        if spec := self._spec(claim):
            body = contents.body(spec["type"], ttl, contents.values(spec["type"], series, size))
            self._world.patch(RECORD_SETS, _key(claim), {"spec": body if "ttl" in spec else body | {"ttl": None}})

    def set_options(self, claim: str, **options: JsonValue) -> None:
        """Replace Cloudflare's options. A proxied record has no TTL of its own."""
        if (spec := self._spec(claim)) and not (options.get("proxied") and spec["type"] == "TXT"):
            options |= {"ttl": "Auto"} if options.get("proxied") else {}
            new = dict.fromkeys(spec.get("options", ())) | options if options else None
            ttl = None if "ttl" in options else spec.get("ttl", 300)
            self._world.patch(RECORD_SETS, _key(claim), {"spec": {"ttl": ttl, "options": new}})

    def copy_from_provider(self, claim: str) -> None:
        """Edit a RecordSet so that it equals what the provider has."""
        spec = self._spec(claim)
        if spec and (
            found := at(
                self._world.zone.records, contents.key(spec["name"], spec["type"], spec.get("setIdentifier", ""))
            )
        ):
            body = {"ttl": None} | contents.copy_of(found)
            if "options" in spec:
                body["options"] = dict.fromkeys(spec["options"]) | body.get("options", {})
            self._world.patch(RECORD_SETS, _key(claim), {"spec": body})

    def delete(self, *claims: str) -> None:
        for claim in claims:
            self._world.delete(RECORD_SETS, _key(claim))

    def delete_later(self, claim: str, seconds: float) -> None:
        """Delete a RecordSet during a later step."""
        loop = self._world.clock.loop
        loop.call_later(seconds, lambda: loop.create_task(self._api.delete(RECORD_SETS, _key(claim))))

    def delete_while_admitted(self, claim: str, *, lasts: float) -> None:
        """Begin a deletion just before core adds the finalizer, which then does not stop it.

        For the judge it is an ordinary deletion that must be over in two minutes.
        """
        while not self._api.read(RECORD_SETS, _key(claim))["metadata"].get("finalizers"):
            self._world.run(self._api.changed[RECORD_SETS].wait())
        self._world.wait(lasts)
        last = self._api.drop(RECORD_SETS, _key(claim))
        last = {**last, "metadata": {**last["metadata"], "deletionTimestamp": "now"}}
        self._world.judge.object_changed("RecordSet", "MODIFIED", last)
        self._world.wait(120)
        self._world.judge.object_changed("RecordSet", "DELETED", last)

    def retain(self, claim: str, *, policy: str | None = "Retain") -> None:
        self._world.annotate(RECORD_SETS, _key(claim), "deletion-policy", policy)

    def delete_at_once(self, *claims: str) -> None:
        for claim in claims:
            self.retain(claim, policy="Immediate")
        self.delete(*claims)

    def abandon(self, claim: str) -> None:
        """Delete a RecordSet and keep its record."""
        self.retain(claim)
        self.delete(claim)

    def replace(self, claim: str, type_: str, *, series: int = 2, pause: float = 0) -> None:
        """Create a successor of any type in the same namespace, then delete the RecordSet."""
        if spec := self._spec(claim):
            twin = "-b" if type_ == spec["type"] and not claim.endswith("-b") else ""
            self.create(_key(claim).namespace, spec["name"], type_, series=series, twin=twin)
            self._world.wait(pause)
            self.delete(claim)

    def recreate(self, claim: str, name: str, *, retain: bool = False) -> None:
        """Delete a RecordSet and create it for another DNS name, as `kubectl replace --force` does."""
        if spec := self._spec(claim):
            (self.abandon if retain else self.delete)(claim)
            self.put_when_gone(_key(claim), {**spec, "name": contents.owner_name(name)})

    def apply_again(self, claim: str, *, to: str = "") -> None:
        """Apply the last manifest of a deleted RecordSet, or a copy of it."""
        versions = (each for _, _, each in reversed(self._api.changes[RECORD_SETS]))
        if last := next((each for each in versions if "{namespace}/{name}".format(**each["metadata"]) == claim), None):
            self.put(_key(to or claim), last["spec"])

    def put_when_gone(self, key: ObjectKey, spec: JsonObject) -> None:
        for pause in (0.1, 1, 10, 100):
            self._world.wait(pause)
            if self._api.read(RECORD_SETS, key) is None:
                self.put(key, spec)
                return

    def move(self, claim: str, namespace: str) -> None:
        """Move a record to another namespace, as the manual says."""
        if spec := self._spec(claim):
            self.retain(claim)
            self.adopt(namespace, spec["name"], spec["type"], member=spec.get("setIdentifier", ""))
            self.delete(claim)

    def hand_over(self, claim: str, namespace: str) -> None:
        """Move a record to this namespace and no other, as `kubectl dns move` does."""
        self._world.annotate(RECORD_SETS, _key(claim), "move-to", namespace)
        self.move(claim, namespace)

    def label(self, namespace: str, *, disposable: bool = True) -> None:
        """Set or remove the label of previews. A missing namespace is created first."""
        key = ObjectKey("", namespace)
        if self._api.read(NAMESPACES, key) is None:
            self._add_namespace(namespace)
        self._world.patch(NAMESPACES, key, {"metadata": {"labels": {LABEL: "yes" if disposable else None}}})

    def _add_namespace(self, name: str) -> None:
        labels = {"dns": "yes", NAME_LABEL: name}
        self._api.seed(NAMESPACES, {"metadata": {"name": name, "labels": labels, "finalizers": ["kubernetes"]}})

    def delete_namespace(self, namespace: str, *, pace: float = 0.1) -> None:
        """Delete a namespace. Kubernetes then deletes its RecordSets, with `pace` seconds between two."""
        found = self._api.read(NAMESPACES, ObjectKey("", namespace))
        if found is not None and "deletionTimestamp" not in found["metadata"]:
            self._world.delete(NAMESPACES, ObjectKey("", namespace))
            self._world.clock.loop.create_task(self._empty(namespace, pace))

    async def _empty(self, namespace: str, pace: float) -> None:
        await asyncio.sleep(NAMESPACE_GRACE)
        for key in self._api.keys(RECORD_SETS):
            if key.namespace == namespace and self._api.read(RECORD_SETS, key) is not None:
                await self._api.delete(RECORD_SETS, key)
                await asyncio.sleep(pace)
        while any(key.namespace == namespace for key in self._api.keys(RECORD_SETS)):
            await self._api.changed[RECORD_SETS].wait()
        await self._api.merge_patch(NAMESPACES, ObjectKey("", namespace), {"metadata": {"finalizers": None}})

    def _create(self, namespace: str, name: str, type_: str, body: JsonObject, twin: str) -> None:
        member = f"-{body['setIdentifier']}" if "setIdentifier" in body else ""
        key = ObjectKey(namespace, f"{contents.label(name)}-{type_.lower()}{member}{twin}")
        self.put(key, self.spec(name, type_, body))

    def spec(self, name: str, type_: str, body: JsonObject) -> JsonObject:
        place = {"zoneRef": self._world.key._asdict(), "provider": self._world.reference}
        return {**place, "name": contents.owner_name(name), "type": type_, **body}

    def put(self, key: ObjectKey, spec: JsonObject) -> None:
        """Create a RecordSet, unless it exists or the API server refuses it."""
        if (spec["name"], spec["type"]) == ("@", "CNAME") or self._world.network.admission.is_down:
            return
        found = self._api.read(NAMESPACES, ObjectKey("", key.namespace))
        if found is None:
            self._add_namespace(key.namespace)
        elif "deletionTimestamp" in found["metadata"]:
            return
        if self._api.read(RECORD_SETS, key) is None:
            document = {"metadata": {"name": key.name} | ({"labels": dict(LABELS)} if LABELS else {}), "spec": spec}
            self._world.run(self._api.create(RECORD_SETS, key.namespace, document))

    def _spec(self, claim: str) -> JsonObject | None:
        """Return the spec of a RecordSet that is not being deleted."""
        found = self._api.read(RECORD_SETS, _key(claim))
        return None if found is None or "deletionTimestamp" in found["metadata"] else found["spec"]


def _key(claim: str) -> ObjectKey:
    return ObjectKey(*claim.split("/"))
