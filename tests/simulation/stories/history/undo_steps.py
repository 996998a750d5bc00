"""People change a Zone, run `kubectl dns undo`, and do what it prints. Nothing here uses the code of undo."""

import random
import shlex
from copy import deepcopy

import pytest
import yaml

from kubectl_dns.client.cluster import Document
from libdnsapi.api.dns.recordset import RECORD_SETS
from libdnsapi.api.meta import ObjectKey
from tests.kubectl_dns.calls import Ended, called
from tests.kubectl_dns.connection.stores import ComputedStore
from tests.simulation.actors import contents
from tests.simulation.simulation import Simulation
from tests.simulation.stories.commands import dns
from tests.simulation.world.records import Key
from tests.simulation.world.terminal import Terminal

State = dict[Key, Document]
"""TTL, body and options of each record set."""
NAMES = ("www", "api", "shop")
SETTLED = 70


class People:
    """`wanted` is what their manifests say, as Git would know it."""

    def __init__(self, s: Simulation, seed: int = 0) -> None:
        self.s, self.random, self.api = s, random.Random(seed), s.world.api  # noqa: S311 — a repeatable story
        self._regrets = random.Random(f"back {seed}")  # noqa: S311 — apart, so that a seed keeps its other steps
        self.wanted: State = {}
        self._before: State = {}
        self.owners: dict[Key, str] = {}
        self.told: list[str] = []
        self.is_paused, self._count = False, 10
        self._edits: dict[str, tuple[Document, str]] = {}
        self.api.watchers.append(self._note_edit)

    @property
    def now(self) -> str:
        return f"{self.s.time.clock.now():%Y-%m-%dT%H:%M:%SZ}"

    @property
    def published(self) -> State:
        records = self.s.world.zone.records.values()
        return {key: contents.copy_of([one for one in records if one.key == key]) for key in {r.key for r in records}}

    def at(self, name: str) -> list[Key]:
        return sorted(key for key in self.wanted if key.name.startswith(f"{name}."))

    def fresh(self, type_: str) -> Document:
        self._count += 1
        return contents.body(type_, 300, contents.values(type_, self._count, 1))

    def put(self, key: Key, content: Document, namespace: str = "team-a") -> None:
        self._count += 1
        name = key.name.partition(".")[0]
        owner = self.owners.setdefault(key, f"{namespace}/{name}-{self._count}")
        self.wanted[key] = content
        spec = self.s.tenants.spec(name, key.type, content | ({"setIdentifier": key.member} if key.member else {}))
        self.told.append(f"{self.now} apply {owner} {key} {content}")
        self._apply(ObjectKey(*owner.split("/")), spec)

    def create(self, name: str, form: str, namespace: str = "team-a") -> None:
        for member, weight in {"blue": 100, "green": 0}.items() if form == "group" else [("", 0)]:
            key = contents.key(name, "A" if member else form, member)
            self.put(key, self.fresh(key.type) | ({"options": {"weight": weight}} if member else {}), namespace)

    def edit(self, name: str) -> None:
        for key in self._one(name):
            self._before[key] = self.wanted[key]
            self.put(key, self.wanted[key] | self.fresh(key.type))

    def edit_back(self) -> None:
        """Take back the last edit of a record that still exists. An edit that waits then writes nothing."""
        if self._before:
            key, content = self._before.popitem()
            self.put(key, content | {name: one for name, one in self.wanted[key].items() if name == "options"})

    def shift(self, name: str, seconds: float = 4) -> None:
        keys = [key for key in self.at(name) if key.member]
        for key in self.random.sample(keys, len(keys)):
            self.put(key, self.wanted[key] | {"options": {"weight": 100 - self.wanted[key]["options"]["weight"]}})
            self.s.time.wait(seconds)

    def delete(self, name: str) -> None:
        for key in self.at(name):
            del self.wanted[key]
            self._before.pop(key, None)
            self.s.tenants.delete(self.owners.pop(key))

    def replace(self, name: str, form: str = "") -> None:
        self.delete(name)
        self.s.time.wait(self.random.choice([0, 30]))
        forms = ["A", "CNAME", *["group"] * (self.s.world.provider.chart == "route53")]
        self.create(name, form or self.random.choice(forms), self.random.choice(["team-a"] * 4 + ["team-b"]))

    def hand_over(self, name: str) -> None:
        for key in self._one(name):
            old = self.owners.pop(key)
            self.put(key, self.wanted[key] | self.random.choice([{}, self.fresh(key.type)]), old.partition("/")[0])
            self.s.tenants.delete(old)

    def drift(self, name: str) -> None:
        """Change only a record that is ours: any other would rightly stay the stranger's."""
        for key in (key for key in self._one(name) if self.published.get(key) == self.wanted[key]):
            said = self.api.read(RECORD_SETS, ObjectKey(*self.owners[key].split("/")))["status"]["conditions"]
            if any((one["type"], one["status"]) == ("Programmed", "True") for one in said):
                self.s.stranger.write_member(self.random.choice(["edit", "delete"]), name, key.type, key.member)
                self.s.owner.ask_for_comparison()

    def pause(self, _name: str = "") -> None:
        """Pause the Zone, or resume it."""
        (self.s.owner.resume if self.is_paused else self.s.owner.pause)()
        self.is_paused = not self.is_paused

    def act(self, *, edits_back: bool) -> None:
        weights = {self.edit: 6, self.shift: 4, self.hand_over: 3, self.drift: 4, self.pause: 4}
        weights |= {self.delete: 2, self.replace: 2}
        (action,), name = self.random.choices(list(weights), list(weights.values())), self.random.choice(NAMES)
        self.told.append(f"{self.now} {action.__name__} {name}")
        action(name)
        self.s.time.wait(self.random.choice([8, SETTLED, SETTLED, 330]))
        if edits_back and self._before and self._regrets.random() < 1 / 4:
            self.edit_back()
            self.s.time.wait(self._regrets.choice([8, SETTLED]))

    def undo(self, typed: str) -> Ended:
        with pytest.MonkeyPatch.context() as monkeypatch:
            cluster = Terminal(self.s.world)
            cluster.store = ComputedStore(cluster.store, recordsets=self._list_with_edit_times)
            cluster.serve_commands(monkeypatch)
            return called("undo", *typed.split(), "-n=dns")

    def _list_with_edit_times(self) -> list[Document]:
        """The simulation's API server keeps no managedFields."""
        record_sets = [self.api.read(RECORD_SETS, key) for key in self.api.keys(RECORD_SETS)]
        for record_set in record_sets:
            metadata = record_set["metadata"]
            metadata["managedFields"] = [{"time": self._edits[metadata["uid"]][1], "fieldsV1": {"f:spec": {}}}]
        return record_sets

    def follow(self, ended: Ended) -> None:
        """Apply the manifests, type the commands, and resume the Zone."""
        for one in yaml.safe_load_all(ended.out):
            self._apply(ObjectKey(one["metadata"]["namespace"], one["metadata"]["name"]), one["spec"])
        for words in (shlex.split(line) for line in ended.err.splitlines() if line.startswith("  kubectl ")):
            if words[1] == "apply":  # done above
                continue
            self.s.time.wait(5)
            if words[1] == "delete":
                self._delete(words)
            elif words[2] != "resume":
                dns(self.s, f"{' '.join(words[2:])} --yes")
        self.s.time.wait(5)
        self.s.owner.resume()
        self.s.time.wait(450)

    def _delete(self, words: list[str]) -> None:
        flag = words.index("--namespace")
        claims = {f"{words[flag + 1]}/{name}" for name in words[3:flag]}
        self.s.tenants.delete(*sorted(claims))
        if "--wait=false" not in words:
            self.s.time.wait(SETTLED)
            assert claims.isdisjoint(self.s.claims), f"{shlex.join(words)} hangs"

    def _one(self, name: str) -> list[Key]:
        return [self.random.choice(keys)] if (keys := self.at(name)) else []

    def _apply(self, key: ObjectKey, spec: Document) -> None:
        self.s.world.patch(RECORD_SETS, key, {"spec": spec})
        self.s.tenants.put(key, spec)

    def _note_edit(self, kind: str, _event: str, new: Document) -> None:
        """Keep the time that a real API server has in managedFields."""
        if kind == "RecordSet" and self._edits.get(uid := new["metadata"]["uid"], [None])[0] != new["spec"]:
            self._edits[uid] = deepcopy(new["spec"]), self.now
