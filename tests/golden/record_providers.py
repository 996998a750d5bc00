"""`python -m tests.golden.record_providers [SITE...]` runs the last release, and writes what it stores at each site.

`scenes.py` describes the moments. Each site has a cluster of its own, so that its Zone has the name that the worlds
of the tests use. `pipelines`, `everyday`, `withheld`, `signed` and `followers` are clusters with several sites.
`printed` is the output of `init` and `migrate`.
"""

import json
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from e2e import releases
from e2e.claims import DNS, title
from e2e.kube import Document, Kube
from e2e.polling import eventually
from e2e.stack.layout import SYSTEM_NAMESPACE
from e2e.stack.stack import Stack
from e2e.toolchain import daemons
from libdnsapi.api.names import ACME_CHALLENGE_LABEL
from tests.golden import dnssec as signed
from tests.golden import everyday, followers, pipelines, printed, sites, withheld
from tests.golden.backends import Backend, Route53, with_options
from tests.golden.cluster import GRANTS, HISTORIES, IDENTITIES, Kinds, at_rest, await_word, claim, made
from tests.golden.relay import GARBLED, Relay
from tests.golden.scenes import ANSWERED, GUARD, HELD, HERE, RECORDED, TOKEN, UNANSWERED, WAITING, Call

RELEASE, FOLDER = releases.NINTH, "c18899d0"
ZONE = (DNS, "Zone", "dns", "example-com")


@dataclass
class Recording:
    """A running cluster with one site, and the files that are written of it."""

    stack: Stack
    kube: Kube
    site: sites.Site
    relay: Relay
    settled: list[Document] = field(default_factory=list)

    def run(self) -> None:
        """Go through all moments."""
        sites.settle(self.kube, [self.site])
        if self.site.backend.stores_refusals:
            rejected = self.kube.apply(self.site.own(claim("rejected", a={"addresses": [GARBLED]})))
            await_word(self.kube, rejected, "False/ProviderInvalidRequest")
        self.write("settled", self.moment())
        if RECORDED[f"{FOLDER}/{self.site.name}"] == ("settled",):
            return

        changed = self.prepare(ANSWERED)
        with self.relay.holding("after", self.start):
            self.write("answered", self.moment())
        self.finish(ANSWERED, changed)

        changed = self.prepare(UNANSWERED.at(self.site.name))
        with self.relay.holding("before", self.start):
            moment = self.moment()
        self.write("unanswered", moment | {"arrived": self.finish(UNANSWERED, changed)})

        self.prepare(HELD)
        self.start()
        eventually(lambda: self.kube.get(*ZONE)["status"]["heldDeletions"], what="held deletions")
        self.write("held", self.moment())

        token = self.kube.get(*ZONE)["status"]["heldDeletions"]["token"]
        confirmation = {"metadata": {"annotations": {"dns.appthrust.io/confirm-deletions": token}}}
        with self.relay.holding("before", lambda: self.kube.merge_patch(*ZONE, confirmation)):
            moment = self.moment()
        self.write("confirmed", moment | {"arrived": self.finish(HELD, [])})

        self.protect()
        self.write("waiting", self.moment())

        restore = ["-m", "dnsapi", "restore", "--in-cluster", "--kubeconfig", self.stack.control_plane.kubeconfig]
        subprocess.run([self.stack.runner.python, *restore], cwd=self.stack.runner.source, check=True)  # noqa: S603 — the release's command
        self.write("restored", self.moment())

    def protect(self) -> None:
        """Protect the Zone, publish a token as the solver does, and delete a RecordSet."""
        protected = self.kube.merge_patch(*ZONE, {"spec": {"protection": {"deletionDelay": "1h"}}})
        await_word(self.kube, protected, "True/Programmed")
        token = self.site.own(claim(TOKEN, "TXT", at="_acme-challenge.shop", ttl=60, txt={"values": ["t" * 43]}))
        token["metadata"]["labels"] = {ACME_CHALLENGE_LABEL: "true"}
        await_word(self.kube, self.kube.apply(token), "True/Programmed")
        self.kube.delete(DNS, "RecordSet", "app", WAITING)
        eventually(lambda: not self.kube.find(DNS, "RecordSet", "app", WAITING), what="a record that waits")

    def start(self) -> None:
        self.stack.runner.start(self.site.backend.service)

    def prepare(self, call: Call) -> list[Document]:
        """Stop the controller and change RecordSets, so that one call has it all. Return those that stay."""
        daemons.stop_recorded(self.site.backend.service.name, self.stack.layout.pids)
        body = {"addresses": ["203.0.113.7", "203.0.113.8"]}
        changed = self.kube.apply_all(self.site.own(claim(name, ttl=60, a=body)) for name in call.written)
        for name in call.copies:
            original = self.kube.get(DNS, "RecordSet", "app", name.removeprefix("copy-"))
            changed.append(self.kube.apply(made(DNS, "RecordSet", "app", name, original["spec"] | {"name": name})))
        for name in call.deleted:
            self.kube.delete(DNS, "RecordSet", "app", name)
        at_rest(self.kube)
        return changed

    def finish(self, call: Call, changed: Sequence[Document]) -> Document:
        """Wait for the end of a call; return the provider's zone."""
        for one in changed:
            await_word(self.kube, one, "True/Programmed")
        eventually(lambda: not any(self.kube.find(DNS, "RecordSet", "app", name) for name in call.deleted))
        return self.site.backend.recorded()

    def moment(self) -> Document:
        """Return what the API server stores and what the provider has."""
        found = at_rest(self.kube, (self.site.identity_kind, HISTORIES))
        ours = [
            one for one in found if one["kind"] != "Provider" or one["metadata"]["name"] == self.site.provider["name"]
        ]
        return {"recordedAt": _now(), "objects": ours, "zone": self.site.backend.recorded()}

    def write(self, name: str, moment: Document) -> None:
        """Write a moment. Objects that are as in the first moment are only named."""
        found = [title(one) if one in self.settled else one for one in moment["objects"]]
        self.settled = self.settled or moment["objects"]
        _write(f"{self.site.name}/{name}", moment | {"objects": found})


def _now() -> str:
    return datetime.now(UTC).isoformat(timespec="seconds")


def _write(name: str, moment: Document) -> None:
    """Write a file with one object on each line."""
    parts = [f'"{key}":{_line(value)}' for key, value in moment.items() if key != "objects"]
    parts.append('"objects":[\n' + ",\n".join(map(_line, moment["objects"])) + "\n]")
    file = HERE / FOLDER / f"{name}.json"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text("{\n" + ",\n".join(parts) + "\n}\n")


def _line(value: object) -> str:
    return json.dumps(value, sort_keys=True, separators=(",", ":"))


def record(kind: type[Backend]) -> None:
    """Record all moments of one site."""
    with (
        tempfile.TemporaryDirectory(prefix="dnsapi-golden-") as folder,
        releases.stack_of(RELEASE, Path(folder)) as stack,
        closing(stack.kube()) as kube,
        kind(stack, "example.com").running() as backend,
        Relay(backend.port, backend.is_change).running() as relay,
    ):
        releases.stop_services(stack)  # they start again with the relay and the guard
        site = sites.Site(backend, relay.port, RELEASE)
        guard = (f"--{name.replace('_', '-')}={value}" for name, value in GUARD.items())
        Recording(sites.serving(with_options(stack, backend.service, *guard), kube, [site]), kube, site, relay).run()


def record_pipelines() -> None:
    """Record one cluster whose pipelines publish at all providers."""
    with (
        tempfile.TemporaryDirectory(prefix="dnsapi-golden-") as folder,
        sites.side_by_side(RELEASE, Path(folder)) as (stack, kube, found),
    ):
        sites.create_zones(kube, found)
        pipelines.settle(stack, kube, found)
        objects = at_rest(kube, (*pipelines.KINDS, *sorted({site.identity_kind for site in found})))
        _write("pipelines", {"recordedAt": _now(), "objects": objects})


@contextmanager
def _run_sites(
    domains: Mapping[type[Backend], str], specs: Mapping[str, Document]
) -> Iterator[tuple[Stack, Kube, list[sites.NamedSite]]]:
    """Run the release with the controllers of these sites, which have no objects yet."""
    with (
        tempfile.TemporaryDirectory(prefix="dnsapi-golden-") as folder,
        releases.stack_of(RELEASE, Path(folder)) as stack,
        closing(stack.kube()) as kube,
        ExitStack() as running,
    ):
        backends = [running.enter_context(kind(stack, domain).running()) for kind, domain in domains.items()]
        found = [sites.NamedSite(one, one.port, RELEASE, f"{one.name()}-", specs[one.name()]) for one in backends]
        yield sites.serving(stack, kube, found), kube, found


def _write_sites(name: str, kube: Kube, found: Sequence[sites.NamedSite], more: Kinds = ()) -> None:
    """Write a cluster, with the zones at all its providers."""
    identities = sorted({site.identity_kind for site in found})
    objects = at_rest(kube, (GRANTS, HISTORIES, *identities, *more))
    zones = {site.name: site.backend.recorded() for site in found}
    _write(name, {"recordedAt": _now(), "objects": objects, "zones": zones})


def record_related(
    domains: Mapping[type[Backend], str],
    specs: Mapping[str, Document],
    moments: Callable[[Kube, Sequence[sites.NamedSite]], Iterator[str]],
) -> None:
    """Record one cluster whose Zones depend on each other."""
    with _run_sites(domains, specs) as (_, kube, found):
        for moment in moments(kube, found):
            _write_sites(f"related/{moment}", kube, found)


def record_everyday() -> None:
    """Record the cluster with the output of `init`, quotas and roles."""
    with _run_sites(everyday.DOMAINS, everyday.SPECS) as (stack, kube, found):
        everyday.settle(stack, kube, found)
        _write_sites("everyday", kube, found, everyday.KINDS)


def record_withheld() -> None:
    """Record the cluster with `except`, records that wait for dependent names, and probes."""
    with _run_sites(withheld.DOMAINS, withheld.SPECS) as (stack, kube, found):
        for moment in withheld.moments(stack, kube, found):
            objects = at_rest(kube, (GRANTS, HISTORIES, *IDENTITIES, *withheld.KINDS))
            zones = {site.name: site.backend.recorded() for site in found}
            (migrated,) = kube.list(DNS, "Zone", SYSTEM_NAMESPACE)
            zones[migrated["metadata"]["name"]] = Route53(stack, withheld.MIGRATED).recorded()
            _write(f"withheld/{moment}", {"recordedAt": _now(), "objects": objects, "zones": zones})


def record_printed() -> None:
    """Record the output of `init` and `migrate`."""
    with tempfile.TemporaryDirectory(prefix="dnsapi-golden-") as folder:
        releases.unpack(RELEASE, Path(folder) / "source")
        printed.record(Path(folder) / "source", HERE / FOLDER / "printed")


if __name__ == "__main__":
    kinds = (*sites.BACKENDS[RELEASE], *sites.ALONE)
    recorders = {kind.name(): partial(record, kind) for kind in kinds if f"{FOLDER}/{kind.name()}" in RECORDED}
    recorders["pipelines"] = record_pipelines
    recorders["everyday"] = record_everyday
    recorders["withheld"] = record_withheld
    recorders["printed"] = record_printed
    recorders["signed"] = partial(record_related, signed.DOMAINS, signed.SPECS, signed.moments)
    recorders["followers"] = partial(record_related, followers.DOMAINS, followers.SPECS, followers.moments)
    for chosen in sys.argv[1:] or recorders:
        recorders[chosen]()
