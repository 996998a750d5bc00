"""Random changes of a repository with one Zone. It has few names, so that its RecordSets meet."""

import os
from collections.abc import Container
from copy import deepcopy
from itertools import count
from random import Random

from kubectl_dns.client.cluster import Document
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.names import ALLOW_ADOPTION_ANNOTATION, API_VERSION
from tests.core_controller.zoneunit.objects import allow
from tests.simulation.actors import contents
from tests.simulation.world.world import ZONE

TEAMS = ("team-a", "team-b")
NAMES = ("www", "api")
ADOPTS = {"enabled": True, "whenMissing": "Create"}
OVERWRITES = ADOPTS | {"whenDifferent": "Overwrite"}
PREVIEW = ADOPTS | {"preview": True}
MOST_RECORD_SETS = 6
SEED = int(os.environ.get("PLAN_SEED", "0"))


class Repository:
    """The manifests, in the order in which they are applied."""

    def __init__(self, random: Random, zone_spec: Document, *, members: float) -> None:
        self._random, self._members, self._numbers = random, members, count(1)
        self.files = {ZONE: _manifest("Zone", ZONE, zone_spec)}
        self._pruned: dict[ObjectKey, Document] = {}
        self._changes_zone = False
        self._existing: Container[str] = ()

    def change(self, existing: Container[str]) -> None:
        """Make the edits of one pull request. No revert brings back a RecordSet that is still among `existing`."""
        self._existing = existing
        old, self.files = self.files, deepcopy(self.files)
        if self._random.random() < 0.2:
            self._random.choice((self._set_policy, self._set_permission))()
        self._changes_zone = old != self.files
        if self._random.random() < 0.3:
            self._shift()
        for _ in range(self._random.randint(2, 4)):
            keys = [key for key in self.files if key != ZONE]
            if len(keys) > MOST_RECORD_SETS:
                self._prune(self._random.choice(keys))
            elif keys and self._random.random() < 0.6:
                steps = (self._edit, self._edit, self._prune, self._rename, self._replace, self._extend)
                self._random.choice(steps)(self._random.choice(keys))
            else:
                self._random.choice((self._add, self._add, self._add, self._revert))()
        self._pruned |= {key: one for key, one in old.items() if key not in self.files}

    def _add(self, namespace: str = "", name: str = "") -> Document:
        pick, is_member = self._random.choice, self._random.random() < self._members
        type_ = "A" if is_member else pick(("A", "A", "AAAA", "CNAME", "TXT"))
        spec = {"zoneRef": ZONE._asdict(), "provider": self.files[ZONE]["spec"]["provider"]}
        spec |= {"name": name or pick(NAMES), "type": type_, **self._content(type_)}
        if is_member:
            spec |= {"setIdentifier": pick(("blue", "green", "red")), "options": {"weight": pick((0, 1, 1))}}
        if self._random.random() < 0.3:
            spec["adoption"] = pick((ADOPTS, OVERWRITES, PREVIEW, PREVIEW))
        self._put(namespace or pick((*TEAMS, *TEAMS, TEAMS[0], ZONE.namespace)), spec)
        return spec

    def _edit(self, key: ObjectKey) -> None:
        spec, chance = self.files[key]["spec"], self._random.random()
        if spec.get("adoption") == PREVIEW and chance < 0.7:
            spec["adoption"] = ADOPTS
        elif chance < 0.3 and not self._changes_zone:  # or core may publish the old spec first
            spec["adoption"] = self._random.choice((ADOPTS, OVERWRITES, PREVIEW))
        elif chance < 0.4:
            spec["name"] = self._random.choice(NAMES)
        else:
            spec |= self._content(spec["type"])

    def _shift(self) -> None:
        for spec in (one["spec"] for one in self.files.values() if "options" in one["spec"]):
            spec["options"] = {"weight": spec["options"]["weight"] + 1}

    def _prune(self, key: ObjectKey) -> Document:
        return self.files.pop(key)["spec"]

    def _rename(self, key: ObjectKey) -> None:
        self._put(self._random.choice((key.namespace, *TEAMS)), self._prune(key))

    def _replace(self, key: ObjectKey) -> None:
        self._add(key.namespace, self._prune(key)["name"])

    def _extend(self, key: ObjectKey) -> None:
        added = self._add(key.namespace, self.files[key]["spec"]["name"])
        if "options" in added and self._random.random() < 0.3:
            added["adoption"] = OVERWRITES

    def _revert(self) -> None:
        if gone := [key for key in self._pruned if str(key) not in self._existing]:
            self.files[gone[-1]] = deepcopy(self._pruned.pop(gone[-1]))

    def _set_policy(self) -> None:
        every = contents.TYPES
        rules = ([".*", *every], [".*", *every], ["www", *every], [".*", "A", "TXT"])
        self.files[ZONE]["spec"]["allowedRecordSets"] = [allow(*self._random.choice(rules), team=one) for one in TEAMS]

    def _set_permission(self) -> None:
        self.files[ZONE]["metadata"]["annotations"] = {
            ALLOW_ADOPTION_ANNOTATION: self._random.choice(("true", "false"))
        }

    def _content(self, type_: str) -> Document:
        return contents.body(type_, 300, contents.values(type_, self._random.randint(1, 3), 1))

    def _put(self, namespace: str, spec: Document) -> None:
        key = ObjectKey(namespace, f"r{next(self._numbers)}")
        self.files[key] = _manifest("RecordSet", key, spec)


def _manifest(kind: str, key: ObjectKey, spec: Document) -> Document:
    return {"apiVersion": API_VERSION, "kind": kind, "metadata": key._asdict(), "spec": spec}
